/** How the reader of a printed lesson opens it. */
import type { WrittenLesson } from '../../../lessons/lesson.ts';
import { quotePath } from '../../../platform/path.ts';
import { type Language, textFor } from '../../../ui/tutor/text/language.ts';

export interface WayBack {
  readonly command: string;
  /** Markdown: the link to the web page, and what a pack's lesson needs. May be empty. */
  readonly remark: string;
}

/** @param site  address of a web page that has this lesson */
export function wayBack(
  { folder, id, isFromPack }: WrittenLesson,
  language: Language,
  site: string | undefined,
): WayBack {
  const { inBrowser, needsFolder } = textFor(language).learning.wayBack;
  const pack = isFromPack ? ` --lessons ${quotePath(folder)}` : '';
  const link = site && `${site.replace(/#.*/, '').replace(/[<>]/g, encodeURIComponent)}#lesson=${id}&lang=${language}`;
  return {
    command: `npx k8s-descompuesto learn ${id}${pack} --lang ${language}`,
    remark: [...(isFromPack ? [needsFolder] : []), ...(link ? [`[${inBrowser}](<${link}>)`] : [])].join(' '),
  };
}
