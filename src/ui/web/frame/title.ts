/** The title of the browser's tab. A search engine may read it before or after the page's script has run, so both must agree for a lesson. */
import { pageWords } from '../words/page-words.ts';
import type { Frame } from './frame.ts';

/** Most lessons have a playful title, so the subject and the word Kubernetes say what they are about. */
export function lessonTitle(title: string, subject: string): string {
  return [title, `${title} ${subject}`.includes('Kubernetes') ? '' : 'Kubernetes', subject].filter(Boolean).join(' · ');
}

export function titleOf({ header, language, page, place }: Frame): string {
  const title = header?.items[0]?.text ?? page?.title ?? pageWords[language].motto;
  if (!header || place?.lesson === undefined) return title;
  return lessonTitle(title, header.items.find(({ role }) => role === 'subject')?.text ?? '');
}
