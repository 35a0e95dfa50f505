/** What each component of Kubernetes does, in both languages. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import type { Accounts } from './accounts.ts';
import { accountsEnglish } from './words-en.ts';
import { accountsSpanish } from './words-es.ts';

export const accountsIn: Bilingual<Accounts> = { en: accountsEnglish, es: accountsSpanish };
