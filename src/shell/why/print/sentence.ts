/** Turns a statement into a sentence. No other module reads the dictionaries. */

import type { Kinds, Sentences } from '../../../sim/addons/finding.ts';
import type { Ref } from '../../../sim/addons/refs.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { DIAGNOSES } from '../addon-rules.ts';
import { aheadEnglish } from '../ahead/words-en.ts';
import { aheadSpanish } from '../ahead/words-es.ts';
import { beliefsEnglish } from '../beliefs/words-en.ts';
import { beliefsSpanish } from '../beliefs/words-es.ts';
import { controlPlaneEnglish } from '../control-plane/words-en.ts';
import { controlPlaneSpanish } from '../control-plane/words-es.ts';
import { evidenceEnglish } from '../evidence/words-en.ts';
import { evidenceSpanish } from '../evidence/words-es.ts';
import { type Finding, isRef, isStatement, type Stated, type Statement } from '../finding.ts';
import { goneEnglish } from '../gone/words-en.ts';
import { goneSpanish } from '../gone/words-es.ts';
import { limitsEnglish } from '../limits/words-en.ts';
import { limitsSpanish } from '../limits/words-es.ts';
import { memoryEnglish } from '../memory/words-en.ts';
import { memorySpanish } from '../memory/words-es.ts';
import { networkEnglish } from '../network/words-en.ts';
import { networkSpanish } from '../network/words-es.ts';
import { originsEnglish } from '../origins/words-en.ts';
import { originsSpanish } from '../origins/words-es.ts';
import { overloadEnglish } from '../overload/words-en.ts';
import { overloadSpanish } from '../overload/words-es.ts';
import { requestsEnglish } from '../requests/words-en.ts';
import { requestsSpanish } from '../requests/words-es.ts';
import { trialsEnglish } from '../trials/words-en.ts';
import { trialsSpanish } from '../trials/words-es.ts';
import { generalEnglish } from '../words-en.ts';
import { generalSpanish } from '../words-es.ts';
import { workloadsEnglish } from '../workloads/words-en.ts';
import { workloadsSpanish } from '../workloads/words-es.ts';
import { shorten } from './shorten.ts';

export const DICTIONARIES: Readonly<Record<Language, readonly Partial<Sentences<Kinds>>[]>> = {
  en: [
    generalEnglish,
    aheadEnglish,
    beliefsEnglish,
    controlPlaneEnglish,
    evidenceEnglish,
    goneEnglish,
    limitsEnglish,
    networkEnglish,
    originsEnglish,
    overloadEnglish,
    memoryEnglish,
    requestsEnglish,
    trialsEnglish,
    workloadsEnglish,
    ...DIAGNOSES.flatMap(({ words }) => words?.en ?? []),
  ],
  es: [
    generalSpanish,
    aheadSpanish,
    beliefsSpanish,
    controlPlaneSpanish,
    evidenceSpanish,
    goneSpanish,
    limitsSpanish,
    networkSpanish,
    originsSpanish,
    overloadSpanish,
    memorySpanish,
    requestsSpanish,
    trialsSpanish,
    workloadsSpanish,
    ...DIAGNOSES.flatMap(({ words }) => words?.es ?? []),
  ],
};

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
