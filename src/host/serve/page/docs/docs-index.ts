/** The index of the docs. It follows from the tables of `docs/README.md`, so a new page needs only its row there. */

import { posix } from 'node:path';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Block } from '../../../../ui/web/frame/frame.ts';
import type { DocsLink, PageBlock } from '../../../../ui/web/frame/page-blocks.ts';
import { inlineOf, textOf } from '../../../../ui/web/frame/rich.ts';
import { docsAddress } from '../../../../ui/web/site/link.ts';
import { docsWords } from './words.ts';

export interface Chapter {
  readonly title: string;
  readonly pages: readonly { readonly label: string; readonly path: string; readonly about: string }[];
}

/** The page that shows the index. */
interface Here {
  readonly language: Language;
  readonly path: string;
  /** The path of the README in its language. */
  readonly readme: string;
  readonly outline: readonly DocsLink[];
}

/** @param pathOf  gives the page that a link of the index leads to */
export function chaptersOf(index: string, pathOf: (href: string) => string | undefined): Chapter[] {
  return index
    .split(/^## /m)
    .map((part) => ({
      title: part.split('\n', 1)[0] ?? '',
      pages: [...part.matchAll(/^\| \[(.*?)\]\((.*?)\) \| (.*) \|$/gm)].flatMap(
        ([, label = '', href = '', about = '']) => {
          const path = pathOf(href);
          return path ? [{ label, path, about: textOf(inlineOf(about)) }] : [];
        },
      ),
    }))
    .filter(({ pages }) => pages.length > 0);
}

/** The open page lists its headings. A page such as `fidelity.html` lists the pages of its folder while the reader is among them. */
export function indexOf(
  chapters: readonly Chapter[],
  docs: readonly { readonly path: string; readonly title: string }[],
  here: Here,
): PageBlock {
  const words = docsWords[here.language];
  const linkTo = ({ label, path }: { readonly label: string; readonly path: string }): DocsLink => {
    const folder = path.replace(/\.html$/, '/');
    const isCurrent = path === here.path;
    const below = isCurrent || here.path.startsWith(folder) ? docs.filter((doc) => doc.path.startsWith(folder)) : [];
    return {
      label,
      href: posix.relative(posix.dirname(here.path), path),
      isCurrent,
      children: [...(isCurrent ? here.outline : []), ...below.map((doc) => linkTo({ ...doc, label: doc.title }))],
    };
  };
  const first = [
    { label: words.start, path: docsAddress(here.language) },
    { label: words.readme, path: here.readme },
  ];
  return {
    kind: 'docsIndex',
    label: words.index,
    groups: [{ title: '', pages: first }, ...chapters].map(({ pages, title }) => ({ title, links: pages.map(linkTo) })),
  };
}

/** @returns links to the main headings of a page */
export function outlineOf(blocks: readonly Block[]): DocsLink[] {
  return blocks
    .flatMap((block) => (block.kind === 'text' ? block.text : []))
    .flatMap((node) =>
      typeof node !== 'string' && 'tag' in node && node.tag === 'h2'
        ? [{ label: textOf(node.children), href: `#${node.attributes?.['id']}` }]
        : [],
    );
}
