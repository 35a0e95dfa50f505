/** The dictionaries of all statements. Only `sentence.ts` reads them. */

import type { Kinds, Sentences } from '../../../sim/diagnosis/finding.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { DIAGNOSES } from '../addon-rules.ts';
import { aheadEnglish } from '../ahead/words-en.ts';
import { aheadSpanish } from '../ahead/words-es.ts';
import { beliefsEnglish } from '../beliefs/words-en.ts';
import { beliefsSpanish } from '../beliefs/words-es.ts';
import { controlPlaneEnglish } from '../control-plane/words-en.ts';
import { controlPlaneSpanish } from '../control-plane/words-es.ts';
import { evidenceEnglish } from '../evidence/words-en.ts';
import { evidenceSpanish } from '../evidence/words-es.ts';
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

export const DICTIONARIES: Bilingual<readonly Partial<Sentences<Kinds>>[]> = {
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
