/** The first page of the docs, for a reader who is in a browser and has installed nothing. */

import { posix } from 'node:path';
import type { Language } from '../../../../sim/lib/language.ts';
import { textFor } from '../../../../ui/tutor/app/text/text.ts';
import type { Block } from '../../../../ui/web/frame/frame.ts';
import { richOf } from '../../../../ui/web/frame/rich.ts';
import { pageWords } from '../../../../ui/web/words/page-words.ts';
import type { Chapter } from './docs-index.ts';
import { docsWords } from './words.ts';

export function startBlocks(lang: Language, chapters: readonly Chapter[]): Block[] {
  const { firstSteps, intro } = docsWords[lang];
  const words = pageWords[lang];
  const text = (markdown: string): Block => ({ kind: 'text', text: richOf(markdown, { resolve: (href) => href }) });
  return [
    text(intro),
    {
      kind: 'buttons',
      buttons: [
        {
          label: textFor(lang).home.firstRepair,
          action: { kind: 'open', link: { lesson: 'first-look', lang } },
          isPrimary: true,
        },
        { label: words.lessons, action: { kind: 'open', link: { view: 'lessons', lang } } },
      ],
    },
    text(firstSteps),
    ...chapters.map(
      ({ pages, title }): Block => ({
        kind: 'docsCards',
        title,
        links: pages.map(({ about, label, path }) => ({ label, about, href: posix.relative('docs', path) })),
      }),
    ),
  ];
}
