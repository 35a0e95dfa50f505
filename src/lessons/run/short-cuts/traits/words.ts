/** The sentences about traits, in both languages. */
import { localizer } from '../../../texts/localized-text.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const inBoth = localizer({ en: english, es: spanish });
