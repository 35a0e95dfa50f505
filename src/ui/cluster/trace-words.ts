/** The words of the trace. */

import { traceInSpanish } from '../../shell/why/trace-es.ts';
import type { Bilingual } from '../../sim/lib/language.ts';

const english = { none: 'Nothing has been said yet.', yours: 'you', said: (what: string): string => what };

export type TraceWords = typeof english;

const spanish: TraceWords = { none: 'Todavía nadie dijo nada.', yours: 'tú', said: traceInSpanish };

export const traceWords: Bilingual<TraceWords> = { en: english, es: spanish };
