/** Says a change in a few characters: `port 8888 → 8080`, `--policy-config-file removed`, `Secret cafe-ca created`. */

import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Change } from './edit.ts';
import { type RepairWords, repairWords, spanishFeminine } from './repair-words.ts';
import type { Difference } from './text-differences.ts';

export const LONGEST_REPAIR = 44;
/** The most values that may be counted after the first one. */
const MOST_UNNAMED = 3;

/** The lessons say "la NetworkPolicy", "la ServiceAccount", "la StorageClass" and "la ResourceQuota". */
const feminineKind = /^\w+(Policy|Account|Class|Quota|Configuration) /;
/** @returns empty texts if the change is not one short value */
export function describeChange(change: Change, differences: readonly Difference[], isTemporary = false): LocalizedText {
  const inWords = (words: RepairWords) => {
    const text = wordingOf(change, differences, words);
    return text ? `${text}${isTemporary ? words.temporary : ''}` : '';
  };
  return {
    en: inWords(repairWords.en),
    es: inWords(feminineKind.test(change.name) ? spanishFeminine : repairWords.es),
  };
}

/** @param wordings  the most exact first */
function firstFitting(...wordings: string[]): string | undefined {
  return wordings.find(({ length }) => length <= LONGEST_REPAIR);
}

function wordingOf({ kind, name, before, after }: Change, differences: readonly Difference[], words: RepairWords) {
  if (kind === 'action' || kind === 'restart') return firstFitting(words.ran(name), name);
  if (kind === 'start') return firstFitting(`${name} ${words.started}`);
  if (kind === 'rename') return firstFitting(`${before} → ${after}`, `→ ${after}`);
  if (before === undefined || after === undefined) {
    if (kind === 'file') return firstFitting((before === undefined ? words.added : words.removed)(name));
    const verb = before === undefined ? words.created : words.deleted;
    return firstFitting(...[name, ...name.split(' ')].map((part) => `${part} ${verb}`));
  }
  return wordingOfValues(name, differences, words) ?? (kind === 'file' ? firstFitting(words.changed(name)) : undefined);
}

function wordingOfValues(name: string, differences: readonly Difference[], words: RepairWords): string | undefined {
  const [{ label = '' } = {}] = differences;
  // The single words of a command line mean nothing by themselves.
  const isUntold = ({ before, after }: Difference) => /^(command|args)$/.test(label) || (!before && !after);
  if (differences.length > 1 && differences.every((each) => each.label === label && isUntold(each)))
    return firstFitting((differences.every(({ before }) => before === undefined) ? words.added : words.changed)(label));
  // A changed value tells most, and a removed one least. Replicas and requests often change along with the repair.
  const rankOf = ({ label: name, before, after }: Difference) =>
    (after === undefined ? 4 : before === undefined ? 2 : 0) + Number(/^(replicas$|requests\.)/.test(name));
  const each = differences
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap(
      (difference) =>
        firstFitting(...wordingsOfDifference(difference, words), words.changed(difference.within ?? name)) ?? [],
    );
  const [first = '', ...others] = new Set(each);
  // The count of the others may exceed the longest repair.
  const firstOnly = others.length <= MOST_UNNAMED ? `${first}${words.more(others.length)}` : undefined;
  return firstFitting([first, ...others].join(', ')) ?? firstOnly;
}

function wordingsOfDifference({ label: whole, before, after }: Difference, words: RepairWords): string[] {
  // The domain of a label or an annotation says little.
  const label = whole.slice(whole.lastIndexOf('/') + 1);
  if (before === undefined || after === undefined) {
    const [value, verb] = before === undefined ? [after, words.added] : [before, words.removed];
    const isFlag = label.startsWith('--');
    const setting = [label, value].filter(Boolean).join(isFlag ? '=' : value?.includes('=') ? ' ' : ': ');
    const forms = isFlag && after === undefined ? [label] : [setting, value?.includes('=') && value, label, value];
    return forms.flatMap((form) => (form ? verb(form) : []));
  }
  if (before === '' || after === '') return label ? [words.changed(label)] : [];
  const say = ([was, is]: readonly [string, string]) =>
    was && is ? `${was} → ${is}` : (was ? words.removed : words.added)(was || is);
  const parts = [/([\s,;]+)/, /([\s,;/=]+)/, /([\s,;/=:]+)/].map((gaps) => differingParts(before, after, gaps));
  if (label === '') return parts.map(say);
  const pairs = [[before, after] as const, ...parts];
  const labelled = pairs.map(([was, is]) =>
    was && is ? `${label} ${was} → ${is}` : say([was && `${label} ${was}`, is && `${label} ${is}`]),
  );
  const values = pairs.map(say);
  return [...labelled, `${label} → ${after}`, ...values, words.changed(label)];
}

/** Leaves out the words with which both texts begin and end. */
function differingParts(before: string, after: string, gaps: RegExp): readonly [string, string] {
  const [was, is] = [before.split(gaps), after.split(gaps)];
  for (const end of [0, -1])
    while (was.length > 0 && is.length > 0 && was.at(end) === is.at(end))
      for (const parts of [was, is]) parts.splice(end, 1);
  const joined = (parts: readonly string[]) => parts.join('').replace(/^[\s,;]+|[\s,;]+$/g, '');
  return [joined(was), joined(is)];
}
