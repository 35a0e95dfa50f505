/** The sentences that all incidents share. Those of a system or a cause are in its file. */
import type { Bilingual } from '../../sim/lib/language.ts';
import { localizer } from '../texts/localized-text.ts';
import { english, type IncidentWords } from './words-en.ts';
import { spanish } from './words-es.ts';

export const incidentWords: Bilingual<IncidentWords> = { en: english, es: spanish };

export const localized = localizer(incidentWords);
