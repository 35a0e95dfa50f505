/** Chooses, among the learner's edits, the one that has removed a cause. */
import { SECOND } from '../../sim/lib/units.ts';
import { type Difference, differencesOf } from './differences.ts';
import type { Edit } from './edit.ts';
import { isPartOf } from './target.ts';

/** An edit, with what is left of it after the edits before and after it. */
export interface NetEdit {
  /** `before` is from before the first edit of its thing, and `after` from after the last one. */
  readonly edit: Edit;
  readonly differences: readonly Difference[];
}

/** If the cause outlasts an edit at its place by this long, and goes after a value is changed elsewhere, that edit did not mend it. */
const PATIENCE_US = 30 * SECOND;

/** Leaves out the edits that later ones have taken back. @param edits  oldest first */
export function netEdits(edits: readonly Edit[]): NetEdit[] {
  return edits.flatMap((own): NetEdit[] => {
    if (!hasContent(own)) return [{ edit: own, differences: [] }];
    const ofThing = edits.filter(({ id }) => id === own.id);
    const [first = own, last = own] = [ofThing[0], ofThing.at(-1)];
    const edit = { ...own, before: first.before, after: last.after, isScratch: first.isScratch };
    if (edit.before === edit.after) return [];
    if (edit.before === undefined || edit.after === undefined) return [{ edit, differences: [] }];
    const labels = differencesOf(own).map(({ label }) => label);
    const isRecreation = own.before === undefined;
    const differences = differencesOf(edit).filter(
      ({ label }) => isRecreation || label === '' || labels.includes(label),
    );
    return differences.length > 0 ? [{ edit, differences }] : [];
  });
}

/**
 * A cause goes after its repair, so that is the last edit. An edit at the place of the cause is preferred, because a repair may have further steps.
 * @param edits  those before the cause went, oldest first
 * @param place  of the cause; undefined if the lesson names none
 */
export function chooseRepair(edits: readonly NetEdit[], place: string | undefined): NetEdit | undefined {
  const isThere = ({ edit }: NetEdit) => place !== undefined && isPartOf(edit.at, place);
  const changes = edits.filter(({ edit }) => !isRestart(edit));
  const [own, last] = [bestOfLastCommand(changes.filter(isThere)), bestOfLastCommand(changes)];
  const isOverruled = own && last && last.differences.length > 0 && last.edit.atUs - own.edit.atUs > PATIENCE_US;
  if (own && !isOverruled) return own;
  const later = edits.filter(({ edit }) => isRestart(edit) && edit.inputs >= (last?.edit.inputs ?? 0));
  const start = later.findLast(({ edit }) => edit.kind === 'start');
  if (start && last?.edit.kind !== 'file') return start;
  const restart = later.findLast(isThere);
  return (last && (!restart || isReadAtStart(last.edit)) ? last : restart) ?? later.at(-1);
}

/** Of the things that one command has changed, a changed value tells most. */
function bestOfLastCommand(edits: readonly NetEdit[]): NetEdit | undefined {
  const ofCommand = edits.filter(({ edit }) => edit.inputs === edits.at(-1)?.edit.inputs);
  const withValues = ofCommand.filter(({ differences }) => differences.length > 0);
  const created = ofCommand.findLast(({ edit }) => edit.after !== undefined);
  return withValues.sort((a, b) => a.differences.length - b.differences.length)[0] ?? created ?? ofCommand.at(-1);
}

function hasContent({ kind }: Edit): boolean {
  return kind === 'object' || kind === 'file';
}

function isRestart({ kind }: Edit): boolean {
  return kind === 'restart' || kind === 'start';
}

function isReadAtStart({ kind, at }: Edit): boolean {
  return kind === 'file' || /^(configmap|secret)\//.test(at);
}
