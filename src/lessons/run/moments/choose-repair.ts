/** Chooses, among the learner's edits, the one that has removed a cause. */
import { SECOND } from '../../../sim/lib/units.ts';
import { differencesOf } from './differences.ts';
import type { Edit } from './edit.ts';
import type { Problem } from './moment.ts';
import { isPartOf, shortName } from './target.ts';
import type { Difference } from './text-differences.ts';

/** An edit as a possible repair of one problem. */
export interface Candidate {
  /** `before` is from before the first edit of its thing, and `after` from after the last one. */
  readonly edit: Edit;
  /** The changes of this edit that later edits have left in place. If the cause's text names values of the edited thing, only the changes of those values. */
  readonly differences: readonly Difference[];
  /** The edit is at the place of the cause. */
  readonly isThere: boolean;
  /** The edit has removed a value or an object that the cause's text names. */
  readonly isNamed: boolean;
  /** The learner has taken the edit back since. */
  readonly isTemporary?: boolean;
}

/** If the cause outlasts an edit of its object by this long, and goes after a value is changed elsewhere, that edit did not fix it. */
const PATIENCE_US = 30 * SECOND;

export function isAt({ at }: Problem, edit: Edit): boolean {
  return at !== undefined && isPartOf(edit.at, at);
}

export function tokensOf(text: string | undefined): string[] {
  return text?.match(/[\w-]+/g) ?? [];
}

/** Leaves out the edits that later ones have taken back, and scratch work that the task does not name. @param edits  oldest first */
export function candidatesFor(problem: Problem, edits: readonly Edit[]): Candidate[] {
  return edits.flatMap((own) => {
    const ofThing = own.kind === 'object' || own.kind === 'file' ? edits.filter(({ id }) => id === own.id) : [own];
    const [first = own, last = own] = [ofThing[0], ofThing.at(-1)];
    const isWanted =
      own.kind === 'file'
        ? problem.wanted.includes(own.name)
        : isAt(problem, own) || problem.wanted.includes(shortName(own.at));
    if (first.isScratch && !isWanted) return [];
    const { before } = firstAfterGap(own, ofThing) ?? first;
    return candidateOf(problem, own, { ...own, before, after: last.after }) ?? [];
  });
}

/** Between two edits, something else may have changed a field that `own` changes, such as a command of the text. The values before that are outdated. */
function firstAfterGap(own: Edit, ofThing: readonly Edit[]): Edit | undefined {
  return ofThing.findLast(({ before }, index) => {
    const left = ofThing[index - 1]?.after;
    if (left === undefined || before === undefined || left === before) return false;
    const labels = differencesOf(own).map(({ label }) => label);
    return differencesOf({ ...own, before: left, after: before }).some(({ label }) => labels.includes(label));
  });
}

function candidateOf(problem: Problem, own: Edit, edit: Edit): Candidate | undefined {
  const isThere = isAt(problem, edit);
  // A small number may be in the words by chance.
  const words = tokensOf(problem.words?.en).filter((token) => isThere || !/^\d\d?$/.test(token));
  if (edit.kind !== 'object' && edit.kind !== 'file') return { edit, differences: [], isThere, isNamed: false };
  if (edit.before === edit.after) return undefined;
  if (edit.before === undefined || edit.after === undefined) {
    const isNamed = edit.after === undefined && spaced(problem.words?.en).includes(spaced(edit.name));
    return { edit, differences: [], isThere, isNamed };
  }
  const all = differencesOf(edit);
  const named = all.filter((difference) => removedBy(difference).some((token) => words.includes(token)));
  const labels = differencesOf(own).map(({ label }) => label);
  const left = all.filter(({ label }) => own.before === undefined || labels.includes(label));
  // A value that is added in the place of a removed value belongs to the same change.
  const isReplaced = named.some((difference) => difference.after === undefined && left.includes(difference));
  const added = left.filter(({ before }) => isReplaced && before === undefined);
  const differences = named.length > 0 ? [...added, ...named] : left;
  return differences.length > 0 ? { edit, differences, isThere, isNamed: named.length > 0 } : undefined;
}

/** With a space around each word, so that `web` is not found in `web-cache`. */
function spaced(text: string | undefined): string {
  return ` ${tokensOf(text).join(' ').toLowerCase()} `;
}

function removedBy({ label, before, after }: Difference): string[] {
  const kept = tokensOf(after === undefined ? '' : `${label} ${after}`);
  return tokensOf(before === undefined ? '' : `${label} ${before}`).filter((token) => !kept.includes(token));
}

/**
 * A cause goes after its repair, so that is the last edit. A repair may have further steps, so an edit that the cause names or that is at its place
 * is preferred. A restart counts only if nothing else explains the repair.
 * @param candidates  the edits that were made before the cause disappeared, oldest first
 */
export function chooseRepair(candidates: readonly Candidate[]): Candidate | undefined {
  const changes = candidates.filter(({ edit }) => !isRestart(edit));
  const there = changes.filter(({ isThere }) => isThere);
  const named = [there, changes].map((among) => among.findLast(({ isNamed }) => isNamed)).find(Boolean);
  if (named) return named;
  const [own, last] = [bestOfLastCommand(there), bestOfLastCommand(changes)];
  const isOverruled =
    own?.edit.kind === 'object' && last?.differences.length && last.edit.atUs - own.edit.atUs > PATIENCE_US;
  if (own && !isOverruled) return own;
  const later = candidates.filter(({ edit }) => isRestart(edit) && edit.inputs >= (last?.edit.inputs ?? 0));
  const start = later.findLast(({ edit }) => edit.kind === 'start');
  if (start && last?.edit.kind !== 'file') return start;
  const restart = later.findLast(({ isThere }) => isThere);
  return (last && (!restart || isReadAtStart(last.edit)) ? last : restart) ?? later.at(-1);
}

/** Of the things that one command has changed, a changed value is the most informative. An applied manifest yields to its object, and a new object to its release. */
function bestOfLastCommand(candidates: readonly Candidate[]): Candidate | undefined {
  const all = candidates.filter(({ edit }) => edit.inputs === candidates.at(-1)?.edit.inputs);
  const isApplied = all.some(({ edit }) => edit.kind === 'object');
  const ofCommand = all.filter(({ edit }) => !(isApplied && edit.kind === 'file' && edit.isScratch));
  const withValues = ofCommand.filter(({ differences }) => differences.length > 0);
  const made = ofCommand.filter(({ edit }) => edit.after !== undefined);
  const created = made.find(({ edit }) => edit.at.startsWith('release/')) ?? made.at(-1);
  return withValues.sort((a, b) => a.differences.length - b.differences.length)[0] ?? created ?? ofCommand.at(-1);
}

function isRestart({ kind }: Edit): boolean {
  return kind === 'restart' || kind === 'start';
}

export function isReadAtStart({ kind, at }: Edit): boolean {
  return kind === 'file' || /^(configmap|secret)\//.test(at);
}
