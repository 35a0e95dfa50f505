/** The sentences about a night. */
import { localizer } from '../../texts/localized-text.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const localized = localizer({ en: english, es: spanish });
