/** The words of the trace. */

import { traceInSpanish } from '../../shell/why/trace-es.ts';
import type { Bilingual } from '../../sim/lib/language.ts';

const english = { none: 'Nothing has been said yet.', yours: 'you', said: (what: string): string => what };

const spanish: typeof english = { none: 'Todavía nadie dijo nada.', yours: 'tú', said: traceInSpanish };

export const traceWords: Bilingual<typeof english> = { en: english, es: spanish };
