/** The dictionaries of all statements. Only `sentence.ts` reads them. */

import type { Kinds, Sentences } from '../../../sim/diagnosis/finding.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { changesEnglish } from '../changes/words-en.ts';
import { changesSpanish } from '../changes/words-es.ts';
import { DIAGNOSES } from '../core/addon-rules.ts';
import { generalEnglish } from '../core/words-en.ts';
import { generalSpanish } from '../core/words-es.ts';
import { beliefsEnglish } from '../rules/beliefs/words-en.ts';
import { beliefsSpanish } from '../rules/beliefs/words-es.ts';
import { controlPlaneEnglish } from '../rules/control-plane/words-en.ts';
import { controlPlaneSpanish } from '../rules/control-plane/words-es.ts';
import { memoryEnglish } from '../rules/memory/words-en.ts';
import { memorySpanish } from '../rules/memory/words-es.ts';
import { networkEnglish } from '../rules/network/words-en.ts';
import { networkSpanish } from '../rules/network/words-es.ts';
import { overloadEnglish } from '../rules/overload/words-en.ts';
import { overloadSpanish } from '../rules/overload/words-es.ts';
import { requestsEnglish } from '../rules/requests/words-en.ts';
import { requestsSpanish } from '../rules/requests/words-es.ts';
import { routesEnglish } from '../rules/routes/words-en.ts';
import { routesSpanish } from '../rules/routes/words-es.ts';
import { storageEnglish } from '../rules/storage/words-en.ts';
import { storageSpanish } from '../rules/storage/words-es.ts';
import { workloadsEnglish } from '../rules/workloads/words-en.ts';
import { workloadsSpanish } from '../rules/workloads/words-es.ts';
import { aheadEnglish } from '../steps/ahead/words-en.ts';
import { aheadSpanish } from '../steps/ahead/words-es.ts';
import { evidenceEnglish } from '../steps/evidence/words-en.ts';
import { evidenceSpanish } from '../steps/evidence/words-es.ts';
import { goneEnglish } from '../steps/gone/words-en.ts';
import { goneSpanish } from '../steps/gone/words-es.ts';
import { limitsEnglish } from '../steps/limits/words-en.ts';
import { limitsSpanish } from '../steps/limits/words-es.ts';
import { trialsEnglish } from '../steps/trials/words-en.ts';
import { trialsSpanish } from '../steps/trials/words-es.ts';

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
    changesEnglish,
    overloadEnglish,
    memoryEnglish,
    requestsEnglish,
    routesEnglish,
    storageEnglish,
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
    changesSpanish,
    overloadSpanish,
    memorySpanish,
    requestsSpanish,
    routesSpanish,
    storageSpanish,
    trialsSpanish,
    workloadsSpanish,
    ...DIAGNOSES.flatMap(({ words }) => words?.es ?? []),
  ],
};
