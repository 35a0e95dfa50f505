import type { Language } from '../../sim/lib/language.ts';

/**
 * Chooses the language: the flag, else K8SD_LANG, else the one last `chosen` in the tutor, else the first supported one in LANGUAGE and the
 * locale, else English. LANGUAGE is ignored in the locale C, as in GNU gettext.
 * @returns undefined if the flag or K8SD_LANG names an unsupported language
 */
export function decideLanguage(
  flag: string | undefined,
  environment: Readonly<Record<string, string | undefined>>,
  chosen?: Language,
): Language | undefined {
  const asked = flag ?? environment['K8SD_LANG'];
  if (asked !== undefined && asked !== '') return asked === 'en' || asked === 'es' ? asked : undefined;
  if (chosen) return chosen;
  const locale = environment['LC_ALL'] || environment['LC_MESSAGES'] || environment['LANG'] || '';
  const isPlain = /^(C|POSIX)?(\.|$)/.test(locale);
  const wanted = [...(isPlain ? [] : (environment['LANGUAGE'] ?? '').split(':')), locale];
  const known = wanted.map((name) => /^(en|es)([_.@]|$)/i.exec(name)?.[1]?.toLowerCase()).find(Boolean);
  return known === 'es' ? 'es' : 'en';
}
