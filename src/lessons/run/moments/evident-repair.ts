/**
 * Chooses the repair of an incident's cause. The order of the edits proves little there: a cause may be found gone only after further commands, and
 * also seems gone when another wrong value replaces it. So an edit counts only if its content ties it to the cause.
 */
import { parentOf } from '../../../sim/lib/paths.ts';
import { type Candidate, chooseRepair, isAt, tokensOf } from './choose-repair.ts';
import type { Edit } from './edit.ts';
import type { Problem } from './moment.ts';
import { shortName } from './target.ts';
import type { Difference } from './text-differences.ts';

/** Many cures have these words, whatever they change. */
const GENERAL_LABELS = ['', 'containers', 'name', 'spec'];

/**
 * @param candidates  all edits of the incident, oldest first
 * @param others      the problems of the other causes
 * @returns           undefined if it is not clear which edit has removed the cause
 */
export function evidentRepair(
  cure: string,
  candidates: readonly Candidate[],
  others: readonly Problem[],
): Candidate | undefined {
  // A program that starts after its file was edited was repaired by that edit.
  const isReconfigured = ({ at }: Edit) => candidates.some(({ edit }) => edit.kind === 'file' && edit.at === at);
  const changes = candidates.filter(({ edit }) =>
    edit.kind === 'start' ? !isReconfigured(edit) : edit.kind !== 'restart',
  );
  const free = changes.filter(({ edit }) => !others.some((other) => isAt(other, edit)));
  const best = (among: readonly Candidate[]) => chooseRepair(among.flatMap((each) => partLikeCure(cure, each) ?? []));
  return (
    best(changes.filter(({ isThere }) => isThere)) ??
    best(free.filter(({ edit }) => isInCure(cure, edit))) ??
    onlyChange(free)
  );
}

/** @returns the candidate with only the values that the cause names or its cure sets; undefined if it has none */
function partLikeCure(cure: string, candidate: Candidate): Candidate | undefined {
  const { edit, differences, isNamed, isThere } = candidate;
  if (isNamed) return candidate;
  if (differences.length === 0)
    return (edit.kind === 'object' && isThere) || isInCure(cure, edit) ? candidate : undefined;
  const isSetByCure = ({ label, before = '' }: Difference) => {
    const field = label === 'label' ? before.replace(/=.*/, '') : label;
    return !GENERAL_LABELS.includes(field) && hasWords(cure, field);
  };
  const alike = differences.filter(isSetByCure);
  return alike.length > 0 ? { ...candidate, differences: alike } : undefined;
}

/** Whether the cure names the edited object or file, or has the same command. */
function isInCure(cure: string, { kind, id, at, name, before, after }: Edit): boolean {
  if (kind === 'object')
    return hasWords(cure, before === undefined || after === undefined ? name.toLowerCase() : shortName(at));
  if (kind === 'file') {
    const [host = '', path = ''] = id.split(':');
    return hasWords(cure, host) && cure.includes(parentOf(path)) && cure.includes(name);
  }
  const host = at.startsWith('node/') ? shortName(at) : at.split('/')[0];
  return hasWords(cure, `${host} ${name}`);
}

function hasWords(cure: string, text: string): boolean {
  const wordsOf = (each: string) => tokensOf(each).map((token) => token.replace(/^--|-$/g, ''));
  const known = new Set(wordsOf(cure));
  return wordsOf(text).every((word) => known.has(word));
}

/** The edit at the place of the cause, if the learner has changed one value and nothing else, perhaps in several objects. */
function onlyChange(candidates: readonly Candidate[]): Candidate | undefined {
  const changed = candidates.flatMap(({ edit, differences }) =>
    differences.length === 0 ? [edit.id] : differences.map((difference) => JSON.stringify(difference)),
  );
  return new Set(changed).size === 1 ? candidates.findLast(({ isThere }) => isThere) : undefined;
}
