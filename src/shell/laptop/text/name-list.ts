/** Names files in a sentence. */

import type { Language } from '../../../sim/lib/language.ts';
import { cleanText } from './clean-text.ts';

const MORE = { en: (count: number) => ` and ${count} more`, es: (count: number) => ` y ${count} más` };

export function nameList(names: readonly string[], language: Language, most: number): string {
  const more = names.length > most ? MORE[language](names.length - most) : '';
  return cleanText(names.slice(0, most).join(', ')).replace(/\p{Cc}/gu, ' ') + more;
}

/** If the files are too many, those of a folder are counted: `cafe.yaml, src/ (120)`. */
export function fileList(paths: readonly string[], language: Language, most = 30): string {
  if (paths.length <= most) return nameList(paths, language, most);
  const groups = new Map<string, { readonly path: string; readonly count: number }>();
  for (const path of paths) {
    const top = path.replace(/\/.*/s, '/');
    groups.set(top, { path, count: (groups.get(top)?.count ?? 0) + 1 });
  }
  const names = [...groups].map(([top, { count, path }]) => (count === 1 ? path : `${top} (${count})`));
  return nameList(names, language, most);
}
