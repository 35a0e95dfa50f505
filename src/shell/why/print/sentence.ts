/** Turns a statement into a sentence. */

import type { Ref } from '../../../sim/diagnosis/refs.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { type Finding, isRef, isStatement, type Stated, type Statement } from '../core/finding.ts';
import { shorten } from '../words/shorten.ts';
import { DICTIONARIES } from './statement-words.ts';

export function sentenceOf(found: Stated & Partial<Finding>, language: Language): string {
  const { subject, inSeconds, hasNamesake } = found;
  let sentence = bareSentenceOf(found, language);
  if (inSeconds !== undefined) sentence = bareSentenceOf({ kind: 'foreseen', seconds: inSeconds, sentence }, language);
  const namespace = hasNamesake === true && subject?.type === 'object' ? subject.namespace : undefined;
  return namespace === undefined
    ? sentence
    : bareSentenceOf({ kind: 'inNamespaceCalled', namespace, sentence }, language);
}

function bareSentenceOf(statement: Stated | Statement, language: Language): string {
  const { kind, error } = statement;
  const sentence = DICTIONARIES[language].find((each) => kind in each)?.[kind] ?? kind;
  if (typeof sentence === 'string') return sentence;
  const fields = Object.entries(statement).filter(([field]) => field !== 'because' && field !== 'hop');
  const evidence = Object.fromEntries(fields.map(([field, value]) => [field, worded(value, language)]));
  // The type of each dictionary ties a sentence to the evidence of its kind.
  return Reflect.apply(sentence, undefined, [{ ...evidence, error: error && shorten(error) }]);
}

function worded(value: unknown, language: Language): unknown {
  if (Array.isArray(value)) return value.map((each) => worded(each, language));
  if (isStatement(value)) return sentenceOf(value, language);
  return isRef(value) ? labelOf(value) : value;
}

/** `deployment/web`, `cp-1/etcd`, `node-1` */
function labelOf(ref: Ref): string {
  if (ref.type === 'object') return `${ref.kind.toLowerCase()}/${ref.name}`;
  return ref.type === 'component' && ref.host !== undefined ? `${ref.host}/${ref.name}` : ref.name;
}
