/** Says a change in a few words: `port 8888 → 8080`, `you added the readiness probe`, `you created Secret cafe-ca`. */

import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Change } from './edit.ts';
import { resourceOf } from './parts.ts';
import { type RepairWords, repairWords } from './repair-words.ts';
import type { Difference } from './text-differences.ts';

/** What follows one verb. A value that has changed, `old → new`, has no verb. */
interface Clause {
  readonly verb?: keyof RepairWords['verbs'];
  readonly text: string;
}

/** With its sign and the name of its object, it fits a row of 80 columns. */
const LONGEST_REPAIR = 58;
/** The most values that may be counted after the first one. */
const MOST_UNNAMED = 3;

/** The scene has these names for them too. */
const shortKinds: ReadonlyMap<string, string> = new Map([
  ['CertificateSigningRequest', 'CSR'],
  ['CustomResourceDefinition', 'CRD'],
  ['HorizontalPodAutoscaler', 'HPA'],
  ['MutatingWebhookConfiguration', 'Webhook'],
  ['PersistentVolume', 'PV'],
  ['PersistentVolumeClaim', 'PVC'],
  ['PodDisruptionBudget', 'PDB'],
  ['ValidatingWebhookConfiguration', 'Webhook'],
]);

/** @returns empty texts if the change has no short form, or if all that is known is the command, which the shell shows already */
export function describeChange(change: Change, differences: readonly Difference[], isTemporary = false): LocalizedText {
  const inWords = (words: RepairWords) => {
    const text = wordingOf(change, differences, words);
    return text ? `${text}${isTemporary ? words.temporary : ''}` : '';
  };
  return { en: inWords(repairWords.en), es: inWords(repairWords.es) };
}

function wordingOf({ kind, name, before, after }: Change, differences: readonly Difference[], words: RepairWords) {
  const say = (verb: NonNullable<Clause['verb']>, ...texts: string[]) =>
    texts.map((text) => sentenceOf([{ verb, text }], words)).find(fits);
  if (kind === 'action' || kind === 'restart') return undefined;
  if (kind === 'start') return say('started', name);
  if (kind === 'rename') return [`${before} → ${after}`, `→ ${after}`].find(fits);
  if (before !== undefined && after !== undefined)
    return wordingOfValues(name, differences, words) ?? (kind === 'file' ? say('changed', name) : undefined);
  if (kind === 'file') return say(before === undefined ? 'added' : 'removed', name);
  const [type = '', own] = name.split(' ');
  const shown = words.kind(shortKinds.get(type) ?? type);
  return say(before === undefined ? 'created' : 'deleted', `${shown} ${own}`, shown);
}

function fits({ length }: string): boolean {
  return length <= LONGEST_REPAIR;
}

/** Says each verb once, and nothing twice: `you added A and B, you removed C`. */
function sentenceOf(clauses: readonly Clause[], words: RepairWords): string {
  const verbs = new Set(clauses.map(({ verb }) => verb));
  const groups = [...verbs].map((verb) => {
    const texts = [...new Set(clauses.filter((each) => each.verb === verb).map(({ text }) => text))];
    if (verb === undefined) return texts.join(', ');
    const [last = '', first] = [texts.at(-1), texts.slice(0, -1).join(', ')];
    return `${words.verbs[verb]} ${first && `${first} ${words.and(last)} `}${last}`;
  });
  return groups.join(', ');
}

/** Gives up the values before it gives up the name of anything that has changed. */
function wordingOfValues(name: string, all: readonly Difference[], words: RepairWords): string | undefined {
  const differences = all.filter((each) => !isImplied(each, all)).toSorted((a, b) => rankOf(a) - rankOf(b));
  const [{ label = '' } = {}] = differences;
  // The single words of a command line mean nothing by themselves.
  const isUntold = ({ before, after, part }: Difference) =>
    /^(command|args)$/.test(label) || (!before && !after && !part);
  if (differences.length > 1 && differences.every((each) => each.label === label && isUntold(each))) {
    const verb = differences.every(({ before }) => before === undefined) ? 'added' : 'changed';
    return [sentenceOf([{ verb, text: label }], words)].find(fits);
  }
  const exact = differences.flatMap((difference) => {
    const whole: Clause = { verb: 'changed', text: difference.within ?? name };
    return [...clausesOf(difference, words), whole].find((clause) => fits(sentenceOf([clause], words))) ?? [];
  });
  const named = namesOfParts(differences, words);
  const [first = '', ...others] = new Set(exact.map((clause) => sentenceOf([clause], words)));
  // The count of the others may exceed the longest repair.
  const firstOnly = others.length <= MOST_UNNAMED ? `${first}${words.more(others.length)}` : undefined;
  return [exact, ...named].map((clauses) => sentenceOf(clauses, words)).find(fits) ?? firstOnly;
}

/** A new volume comes with its mount. */
function isImplied({ part }: Difference, all: readonly Difference[]): boolean {
  return part?.kind === 'mount' && all.some((other) => other.part?.kind === 'volume' && other.part.name === part.name);
}

/** A changed value tells most, and a removed one least. Replicas and requests often change along with the repair. */
function rankOf({ label, before, after }: Difference): number {
  return (after === undefined ? 4 : before === undefined ? 2 : 0) + Number(/^(replicas$|requests\.)/.test(label));
}

function verbOf({ before, after, part }: Difference): NonNullable<Clause['verb']> {
  return part?.kind === 'source'
    ? 'changed'
    : before === undefined
      ? 'added'
      : after === undefined
        ? 'removed'
        : 'changed';
}

/** @returns the parts by their names, and then by their plurals; nothing unless every difference is in a known part */
function namesOfParts(differences: readonly Difference[], words: RepairWords): Clause[][] {
  const known = differences.flatMap((difference) => {
    const part = difference.part ?? resourceOf(difference.label);
    return part ? { part, verb: verbOf(difference) } : [];
  });
  if (known.length < differences.length) return [];
  return [
    known.map(({ part, verb }) => ({ verb, text: words.parts[part.kind][0](part) })),
    known.map(({ part, verb }) => ({ verb, text: words.parts[part.kind][1] })),
  ];
}

/** @returns the ways to say one difference, the most exact first */
function clausesOf(difference: Difference, words: RepairWords): Clause[] {
  const { before, after, part } = difference;
  const verb = verbOf(difference);
  if (part?.kind === 'source' && part.source) return [{ text: words.comesFrom(part.name, part.source) }];
  if (part) return namesOfParts([difference], words).flat();
  // The domain of a label or an annotation says little.
  const label = difference.label.slice(difference.label.lastIndexOf('/') + 1);
  if (before === undefined || after === undefined) {
    const value = before ?? after;
    const isFlag = label.startsWith('--');
    const setting = [label, value].filter(Boolean).join(isFlag ? '=' : value?.includes('=') ? ' ' : ': ');
    const forms = isFlag && after === undefined ? [label] : [setting, value?.includes('=') && value, label, value];
    return forms.flatMap((text) => (text ? { verb, text } : []));
  }
  if (before === '' || after === '') return label ? [{ verb, text: label }] : [];
  const say = ([was, is]: readonly [string, string], field = ''): Clause =>
    was && is
      ? { text: `${field} ${was} → ${is}`.trim() }
      : { verb: was ? 'removed' : 'added', text: `${field} ${was || is}`.trim() };
  const parts = [/([\s,;]+)/, /([\s,;/=]+)/, /([\s,;/=:]+)/].map((gaps) => differingParts(before, after, gaps));
  if (label === '') return parts.map((pair) => say(pair));
  const field = words.fields.get(label) ?? label;
  const pairs = [[before, after] as const, ...parts];
  return [
    ...pairs.map((pair) => say(pair, field)),
    { text: `${field} → ${after}` },
    ...pairs.map((pair) => say(pair)),
    { verb, text: label },
  ];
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
