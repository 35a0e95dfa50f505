/** Quotation marks, which differ between the languages. */

import type { Language } from '../../sim/lib/language.ts';

export function inQuotes(label: string, language: Language): string {
  return language === 'es' ? `«${label}»` : `“${label}”`;
}
