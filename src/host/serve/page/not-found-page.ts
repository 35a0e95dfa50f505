/** The page for a wrong address. Static hosts look for it as `404.html`. */

import type { Button } from '../../../ui/web/frame/controls.ts';
import { pageWords } from '../../../ui/web/words/page-words.ts';
import type { DocumentOptions, Page } from './document.ts';

export const NOT_FOUND_PATH = '404.html';

const words = {
  en: { title: 'No page at this address', about: 'The link may be old or mistyped. The rest of the site is running.' },
  es: {
    title: 'No hay ninguna página en esta dirección',
    about: 'El enlace puede ser antiguo o estar mal escrito. El resto del sitio funciona.',
  },
};

/** It has no script to learn the visitor's language, so it speaks both. */
export function notFoundPage({ address = '/', language }: DocumentOptions): Page {
  const lang = language === 'es' ? 'es' : 'en';
  const other = lang === 'es' ? 'en' : 'es';
  const { about, title } = words[lang];
  const translation = { tag: 'p', children: [`${words[other].title}.`], attributes: { lang: other } };
  const buttons: Button[] = [
    { label: pageWords[lang].lessons, action: { kind: 'open', link: { view: 'lessons', lang } }, isPrimary: true },
    { label: pageWords[lang].otherLanguage, action: { kind: 'open', link: { lang: other } } },
  ];
  return {
    path: NOT_FOUND_PATH,
    // It is shown at any depth, so its links cannot be relative.
    root: address.replace(/^https?:\/\/[^/]*/, ''),
    title,
    subject: '',
    description: about,
    preview: `${lang}/index.png`,
    canonical: undefined,
    frame: () => ({
      language: lang,
      page: {
        id: 'notFound',
        title,
        remark: about,
        blocks: [{ kind: 'lostRequest' }, { kind: 'buttons', buttons }, { kind: 'text', text: [translation] }],
      },
    }),
  };
}
