/** Gives each problem its moment: whether its cause is still there, and which edit has mended it. */
import { chooseRepair, type NetEdit, netEdits } from './choose-repair.ts';
import type { Difference } from './differences.ts';
import type { Edit } from './edit.ts';
import type { Moment, Problem, Repair } from './moment.ts';
import { describeChange } from './repair-text.ts';
import { isPartOf, shortName } from './target.ts';

/** When a problem stopped being present. */
export interface End {
  readonly inputs: number;
  readonly atUs: number;
}

/** @param ends  by the key of the problem */
export function momentsOf(
  problems: readonly Problem[],
  edits: readonly Edit[],
  ends: ReadonlyMap<string, End>,
): Moment[] {
  const taken: Edit[] = [];
  const inputsOf = ({ key }: Problem) => ends.get(key)?.inputs ?? Number.MAX_SAFE_INTEGER;
  const moments = new Map<Problem, Moment>();
  for (const problem of problems.toSorted((a, b) => inputsOf(a) - inputsOf(b))) {
    const { task, at, words } = problem;
    const others = problems.filter((other) => other.task === task && other !== problem);
    const end = ends.get(problem.key);
    const candidates = candidatesFor(problem, edits, inputsOf(problem));
    const isOfOthers = ({ edit }: NetEdit) =>
      taken.some(({ id, inputs }) => id === edit.id && inputs === edit.inputs) ||
      (!isAt(problem, edit) && others.some((other) => isAt(other, edit)));
    const free = candidates.filter((each) => !isOfOthers(each));
    // One edit may mend several problems. A goal without a cause is most likely met by the edit that met the goal before it.
    const chosen = end && (chooseRepair(words ? free : candidates, at) ?? chooseRepair(candidates, at));
    if (chosen) taken.push(chosen.edit);
    const repair = end && isMended(problem, chosen) ? repairOf(problem, chosen, end) : undefined;
    const isHidden = others.some(({ state, words }) => state === 'present' && words !== undefined);
    const isInDoubt = candidates.some((each) => isAt(problem, each.edit) && (isHidden || contradicts(problem, each)));
    moments.set(problem, { task, at, words, repair, isPresent: !repair && !chosen && !isInDoubt });
  }
  return problems.flatMap((problem) => moments.get(problem) ?? []);
}

function isAt({ at }: Problem, edit: Edit): boolean {
  return at !== undefined && isPartOf(edit.at, at);
}

function candidatesFor(problem: Problem, edits: readonly Edit[], inputs: number): NetEdit[] {
  const net = netEdits(edits.filter((edit) => edit.task === problem.task && edit.inputs < inputs));
  const isWanted = ({ edit }: NetEdit) =>
    edit.kind === 'object'
      ? isAt(problem, edit) || problem.wanted.includes(shortName(edit.id))
      : problem.wanted.includes(edit.name);
  return net.filter((each) => each.edit.isScratch !== true || isWanted(each));
}

function tokensOf(text: string | undefined): string[] {
  return text?.match(/\w+/g) ?? [];
}

/** A cause of an incident is also gone if a wrong value has replaced the wrong value. */
function isMended({ state, cure }: Problem, chosen: NetEdit | undefined): boolean {
  if (state === 'solved') return true;
  if (state === 'met') return chosen !== undefined;
  const known = tokensOf(cure);
  const isAsInCure = ({ before, after }: Difference) =>
    (before !== '' || after !== '') &&
    tokensOf(after).every((token) => [...known, ...tokensOf(before)].includes(token));
  return cure !== undefined && chosen?.differences.every(isAsInCure) === true;
}

/** Whether the words of a cause name a value that this difference has removed. */
function isNamed({ words }: Problem, { label, before, after }: Difference): boolean {
  const kept = tokensOf(after === undefined ? '' : `${label} ${after}`);
  const removed = tokensOf(before === undefined ? '' : `${label} ${before}`).filter((token) => !kept.includes(token));
  return removed.some((token) => tokensOf(words?.en).includes(token));
}

function contradicts(problem: Problem, { edit, differences }: NetEdit): boolean {
  const isMadeOrGone = edit.kind === 'object' && differences.length === 0;
  return isMadeOrGone || differences.some((difference) => isNamed(problem, difference));
}

function repairOf(problem: Problem, chosen: NetEdit | undefined, { atUs }: End): Repair {
  if (!chosen) return { at: undefined, text: { en: '', es: '' }, owner: '', atUs };
  const { edit, differences } = chosen;
  const named = differences.filter((difference) => isNamed(problem, difference));
  const text = describeChange(edit, named.length > 0 ? named : differences);
  const owner = edit.kind === 'file' && edit.at.startsWith('node/') ? edit.name : shortName(edit.at);
  return { at: edit.at, text, owner: differences.length > 0 && !text.en.includes(edit.name) ? owner : '', atUs };
}
