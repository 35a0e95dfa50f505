/** The package's docs as pages of the site, with an index at the side and a search. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { LANGUAGES, type Language } from '../../../../sim/lib/language.ts';
import { addressInSource } from '../../../../sim/lib/project-address.ts';
import type { DocsSection } from '../../../../ui/web/frame/docs-search.ts';
import type { Block } from '../../../../ui/web/frame/frame.ts';
import { type DocsOptions, richOf, textOf } from '../../../../ui/web/frame/rich.ts';
import { docsAddress } from '../../../../ui/web/site/link.ts';
import { pageWords } from '../../../../ui/web/words/page-words.ts';
import { programFolder } from '../../../nodejs/program-folder.ts';
import type { Page } from '../document.ts';
import { type Chapter, chaptersOf, indexOf, outlineOf } from './docs-index.ts';
import { blocksOf } from './mermaid-chart.ts';
import { sectionsOf } from './sections.ts';
import { startBlocks } from './start-page.ts';
import { docsWords } from './words.ts';

const longestDescription = 200;
const readmes = { en: 'README.md', es: 'README.es.md' };
/** They have no page of their own: the start page shows their tables as cards. */
const indexes = { en: 'docs/README.md', es: 'docs/README.es.md' };

/** File contents by path in the package. */
export interface DocsSources {
  readonly texts: ReadonlyMap<string, string>;
  readonly images: ReadonlyMap<string, Uint8Array>;
}

interface Doc {
  readonly source: string;
  readonly path: string;
  readonly language: Language;
  readonly title: string;
  readonly markdown: string;
}

export function readDocs(): DocsSources {
  const read = (source: string) => readFileSync(join(programFolder, '..', source));
  const docs = readdirSync(join(programFolder, '../docs'), { recursive: true, encoding: 'utf8' })
    .map((name) => `docs/${name.replaceAll('\\', '/')}`)
    .sort();
  const texts = [
    ...Object.values(readmes),
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'SECURITY.md',
    'test/README.md',
    ...docs,
  ];
  return {
    texts: new Map(texts.filter((source) => source.endsWith('.md')).map((source) => [source, String(read(source))])),
    images: new Map(docs.filter((source) => /\.(png|svg)$/.test(source)).map((source) => [source, read(source)])),
  };
}

/** @param folder  of this version's files */
export function docsPages(
  { images, texts }: DocsSources,
  folder: string,
): { readonly pages: readonly Page[]; readonly search: readonly [path: string, content: () => string] } {
  const docs = [...texts]
    .filter(([source]) => !Object.values(indexes).includes(source))
    .map(([source, text]) => docOf(source, text));
  const searchPath = `${folder}/docs-search.json`;
  /** Paths in the site, by path in the package. */
  const paths = new Map([
    ['NOTICE', `${folder}/NOTICE.txt`],
    [indexes.en, docsAddress('en')],
    [indexes.es, docsAddress('es')],
    ...docs.map(({ path, source }) => [source, path] as const),
    ...[...images.keys()].map((source) => [source, source] as const),
  ]);
  const chaptersIn = (language: Language): Chapter[] =>
    chaptersOf(texts.get(indexes[language]) ?? '', (href) => paths.get(posix.join('docs', href)));
  const optionsOf = ({ path, source }: Doc): DocsOptions => ({
    resolve(href) {
      const [file = '', anchor] = href.split('#');
      const inPackage = posix.join(posix.dirname(source), file);
      const inSite = file === '' ? path : paths.get(inPackage);
      const target = inSite === undefined ? addressInSource(inPackage) : posix.relative(posix.dirname(path), inSite);
      return target && target + (anchor ? `#${anchor}` : '');
    },
  });
  const pageOf = (doc: Omit<Doc, 'source'>, content: () => Block[]): Page => {
    const { language, markdown, path, title } = doc;
    const { failed, none, search } = docsWords[language];
    const frame = () => {
      const blocks = content();
      const readme = paths.get(readmes[language]) ?? '';
      const index = indexOf(chaptersIn(language), docs, { language, path, readme, outline: outlineOf(blocks) });
      const field = { kind: 'docsSearch', label: search, none, failed, index: searchPath } as const;
      return { language, page: { id: 'docs', title, blocks: [field, ...blocks, index] } };
    };
    const description = textOf(richOf(firstParagraph(markdown)))
      .replace(/\s+/g, ' ')
      .slice(0, longestDescription);
    const preview = `${language}/index.png`;
    const script = 'docs-search.js';
    return { path, title, subject: '', description, preview, canonical: path, script, frame };
  };
  const startPage = (language: Language) =>
    pageOf(
      { language, path: docsAddress(language), title: pageWords[language].docs, markdown: docsWords[language].intro },
      () => startBlocks(language, chaptersIn(language)),
    );
  const searched = (doc: Doc): DocsSection[] => {
    const isForAll = doc.language === 'en' && !texts.has(doc.source.replace(/md$/, 'es.md'));
    return sectionsOf(richOf(doc.markdown.replace(/```mermaid\n[^`]*```/g, ''), optionsOf(doc))).map(
      ({ anchor, heading, text }) => ({
        address: anchor === '' ? doc.path : `${doc.path}#${anchor}`,
        page: doc.title,
        heading,
        text,
        languages: isForAll ? LANGUAGES : [doc.language],
      }),
    );
  };
  return {
    pages: [
      startPage('en'),
      startPage('es'),
      ...docs.map((doc) => pageOf(doc, () => blocksOf(doc.markdown, optionsOf(doc)))),
    ],
    search: [searchPath, () => JSON.stringify(docs.flatMap(searched))],
  };
}

function docOf(source: string, text: string): Doc {
  const [, heading = source, markdown = ''] = /^(?:# (.*)\n)?([\s\S]*)/.exec(text) ?? [];
  return {
    source,
    path: source.replace(/^(?:docs\/)?(.*)\.md$/, 'docs/$1.html').toLowerCase(),
    language: source.endsWith('.es.md') ? 'es' : 'en',
    title: textOf(richOf(heading)),
    markdown,
  };
}

/** Skips the link to the page in the other language, which is in italics. */
function firstParagraph(markdown: string): string {
  const paragraphs = markdown.trim().split('\n\n');
  return paragraphs.find((paragraph) => !paragraph.startsWith('*[')) ?? '';
}
