/** The words of the trace. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = { none: 'Nothing has been said yet.', yours: 'you' };

const spanish: typeof english = { none: 'Todavía nadie dijo nada.', yours: 'tú' };

export const traceWords: Bilingual<typeof english> = { en: english, es: spanish };
