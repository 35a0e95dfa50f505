/** Says a change in a few characters: `port 8888 → 8080`, `--policy-config-file removed`, `Secret cafe-ca created`. */
import type { LocalizedText } from '../texts/localized-text.ts';
import type { Change } from './edit.ts';
import type { Difference } from './text-differences.ts';

export const LONGEST_REPAIR = 44;
/** The most values that may be counted after the first one. */
const MOST_UNNAMED = 3;

const en = {
  added: 'added',
  removed: 'removed',
  changed: 'changed',
  created: 'created',
  deleted: 'deleted',
  started: 'stopped → running',
};

const es: typeof en = {
  added: 'añadido',
  removed: 'quitado',
  changed: 'cambiado',
  created: 'creado',
  deleted: 'borrado',
  started: 'parado → en marcha',
};

/** The lessons say "la NetworkPolicy", "la ServiceAccount", "la StorageClass" and "la ResourceQuota". */
const feminineKind = /^\w+(Policy|Account|Class|Quota) /;
const esFeminine: typeof en = { ...es, created: 'creada', deleted: 'borrada' };

/** @returns empty texts if the change is not one short value */
export function describeChange(change: Change, differences: readonly Difference[]): LocalizedText {
  const inWords = (words: typeof en) =>
    wordingsOf(change, differences, words).find((text) => fits(text.replace(/ \(\+\d\)$/, ''))) ?? '';
  return { en: inWords(en), es: inWords(feminineKind.test(change.name) ? esFeminine : es) };
}

function fits(text: string): boolean {
  return text.length <= LONGEST_REPAIR;
}

/** @returns the ways to say it, the most exact first */
function wordingsOf({ kind, name, before, after }: Change, differences: readonly Difference[], words: typeof en) {
  if (kind === 'action' || kind === 'restart') return [name];
  if (kind === 'start') return [`${name} ${words.started}`];
  if (kind === 'rename') return [`${before} → ${after}`, `→ ${after}`];
  if (before === undefined || after === undefined) {
    const [made, gone] = kind === 'file' ? [words.added, words.removed] : [words.created, words.deleted];
    return [name, ...name.split(' ')].map((part) => `${part} ${before === undefined ? made : gone}`);
  }
  return [...wordingsOfValues(name, differences, words), ...(kind === 'file' ? [`${name} ${words.changed}`] : [])];
}

function wordingsOfValues(name: string, differences: readonly Difference[], words: typeof en): string[] {
  const [{ label = '' } = {}] = differences;
  if (differences.length > 1 && differences.every((each) => each.label === label && !each.before && !each.after))
    return [`${label} ${words.changed}`];
  // A changed value tells most, and a removed one least. Replicas and requests often change along with the repair.
  const rankOf = ({ label: name, before, after }: Difference) =>
    (after === undefined ? 4 : before === undefined ? 2 : 0) + Number(/^(replicas$|requests\.)/.test(name));
  const each = differences
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap(
      (difference) =>
        [...wordingsOfDifference(difference, words), `${difference.within ?? name} ${words.changed}`].find(fits) ?? [],
    );
  const [first = '', ...others] = new Set(each);
  return [[first, ...others].join(', '), ...(others.length <= MOST_UNNAMED ? [`${first} (+${others.length})`] : [])];
}

function wordingsOfDifference({ label: whole, before, after }: Difference, words: typeof en): string[] {
  // The domain of a label or an annotation says little.
  const label = whole.slice(whole.lastIndexOf('/') + 1);
  if (before === undefined || after === undefined) {
    const [value, verb] = before === undefined ? [after, words.added] : [before, words.removed];
    const isFlag = label.startsWith('--');
    const setting = [label, value].filter(Boolean).join(isFlag ? '=' : value?.includes('=') ? ' ' : ': ');
    const forms = isFlag && after === undefined ? [label] : [setting, value?.includes('=') && value, label, value];
    return forms.flatMap((form) => (form ? `${form} ${verb}` : []));
  }
  if (before === '' || after === '') return label ? [`${label} ${words.changed}`] : [];
  const say = ([was, is]: readonly [string, string]) =>
    was && is ? `${was} → ${is}` : `${was || is} ${was ? words.removed : words.added}`;
  const narrowed = [/([\s,;]+)/, /([\s,;/=]+)/, /([\s,;/=:]+)/].map((gaps) => say(differingParts(before, after, gaps)));
  if (label === '') return narrowed;
  const values = [say([before, after]), ...narrowed];
  return [...values.map((text) => `${label} ${text}`), `${label} → ${after}`, ...values, `${label} ${words.changed}`];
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
