/** Gives each problem its moment: whether its cause is still there, and which edit has fixed it. */
import { type Candidate, candidatesFor, chooseRepair, isAt, isReadAtStart, tokensOf } from './choose-repair.ts';
import { differencesOf } from './differences.ts';
import type { Edit } from './edit.ts';
import { evidentRepair } from './evident-repair.ts';
import type { Moment, Problem, Repair } from './moment.ts';
import { describeChange } from './repair-text.ts';
import { shortName } from './target.ts';
import type { Difference } from './text-differences.ts';

/** When a problem stopped being present. */
export interface End {
  readonly inputs: number;
  readonly atUs: number;
}

/**
 * @param ends      by the key of the problem
 * @param reverted  the edits that the learner has taken back since
 */
export function momentsOf(
  problems: readonly Problem[],
  edits: readonly Edit[],
  ends: ReadonlyMap<string, End>,
  reverted: readonly Edit[] = [],
): Moment[] {
  const inputsOf = ({ key }: Problem) => ends.get(key)?.inputs ?? Number.MAX_SAFE_INTEGER;
  const taken: Edit[] = [];
  const moments = new Map<Problem, Moment>();
  for (const problem of problems.toSorted((a, b) => inputsOf(a) - inputsOf(b))) {
    const { task, at, words, cure } = problem;
    const others = problems.filter((other) => other.task === task && other !== problem && other.at !== undefined);
    const earlier = edits.filter(
      (edit) => edit.task === task && (cure !== undefined || edit.inputs < inputsOf(problem)),
    );
    const candidates = candidatesFor(problem, earlier);
    const isFree = ({ edit, isNamed, isThere }: Candidate) =>
      (isThere && isNamed) ||
      (!taken.some(({ id, inputs }) => id === edit.id && inputs === edit.inputs) &&
        (isThere || !others.some((other) => isAt(other, edit))));
    const end = ends.get(problem.key);
    const choose = () => {
      // One edit may fix several problems.
      if (cure === undefined) {
        const lasting = chooseRepair(candidates.filter(isFree)) ?? chooseRepair(candidates);
        return temporaryRepair(problem, earlier, lasting) ?? lasting;
      }
      const ofOtherCauses = others.filter((other) => other.cure !== cure);
      return evidentRepair(cure, candidates, ofOtherCauses);
    };
    const chosen = end && choose();
    const seemsGone = chosen !== undefined || (cure !== undefined && end !== undefined);
    if (chosen && at !== undefined) taken.push(chosen.edit);
    const isReverted = reverted.some(({ id, inputs }) => id === chosen?.edit.id && inputs === chosen.edit.inputs);
    const repair = end && !isReverted && isMended(problem, chosen) ? repairOf(chosen, end) : undefined;
    moments.set(problem, {
      task,
      at,
      words,
      repair,
      isPresent: !repair && !seemsGone && !isInDoubt(problem, candidates, others),
      isDated: cure === undefined && earlier.some(({ isScratch }) => !isScratch),
    });
  }
  return problems.flatMap((problem) => moments.get(problem) ?? []);
}

/**
 * The words of a cause may be outdated once an edit has met one of its goals, has changed a value that they name, or has changed its place in a way
 * that has no values to compare. While another cause may keep its goal open, any edit there may have removed it.
 */
function isInDoubt({ isPartlyMet }: Problem, candidates: readonly Candidate[], others: readonly Problem[]): boolean {
  if (isPartlyMet && candidates.length > 0) return true;
  const mayBeHidden = others.some(({ state }) => state === 'present');
  const hasNoValues = ({ edit, differences }: Candidate) => edit.kind !== 'restart' && differences.length === 0;
  return candidates.some((each) => each.isThere && (mayBeHidden || each.isNamed || hasNoValues(each)));
}

/** A cause of an incident also seems gone if another wrong value has replaced the wrong one. */
function isMended({ state, cure }: Problem, chosen: Candidate | undefined): boolean {
  if (state === 'solved') return true;
  if (chosen === undefined || cure === undefined) return chosen !== undefined && state === 'met';
  const isAsInCure = ({ before, after }: Difference) =>
    (before !== '' || after !== '') && tokensOf(after).every((token) => tokensOf(`${cure} ${before}`).includes(token));
  return chosen.differences.every(isAsInCure);
}

function repairOf(chosen: Candidate | undefined, { atUs }: End): Repair {
  if (!chosen) return { at: undefined, text: { en: '', es: '' }, owner: '', atUs };
  const { edit, differences, isTemporary } = chosen;
  const text = describeChange(edit, differences, isTemporary);
  const isUnnamed = differences.length > 0 && !text.en.includes(edit.name);
  // A file on the laptop is drawn at kubectl, but its own name says more.
  const owner = edit.kind === 'file' && edit.at === 'kubectl' ? edit.name : shortName(edit.at);
  return { at: edit.at, text, owner: isUnnamed ? owner : '', atUs };
}

/**
 * Finds a repair that the learner has taken back after it had done its work, such as a webhook that was switched off until its pod ran.
 * A change of an object acts at once, so a restart somewhere else has not removed a cause in that object.
 * @param edits   those from before the cause went, oldest first
 * @param chosen  the best of the edits that are still in place
 */
function temporaryRepair(
  problem: Problem,
  edits: readonly Edit[],
  chosen: Candidate | undefined,
): Candidate | undefined {
  if (chosen && (chosen.isThere || chosen.edit.kind !== 'restart')) return undefined;
  const there = edits.filter((edit) => edit.kind === 'object' && isAt(problem, edit) && !isReadAtStart(edit));
  const last = there.at(-1);
  const first = there.find(({ id }) => id === last?.id);
  if (!first || !last || first.before !== last.after) return undefined;
  // The last state before the return is the one that has worked.
  const edit = { ...last, before: last.after, after: last.before };
  return { edit, differences: differencesOf(edit), isThere: true, isNamed: false, isTemporary: true };
}
