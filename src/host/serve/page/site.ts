/** The files of the site. Its scripts are the package's own: the Web Worker runs the same bundle as the terminal. */

import { createHash } from 'node:crypto';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import {
  bodyName,
  builtInLessonHeads,
  builtInLessons,
  lessonAssets,
  readBuildOutput,
  SEARCH_ASSET,
} from '../../../lessons/format/load/build-output.ts';
import { indexLessons } from '../../../lessons/format/search/search-index.ts';
import { CATALOGUE_ASSET } from '../../../lessons/incidents/catalogue.ts';
import type { Catalogue } from '../../../lessons/incidents/incident.ts';
import type { Files } from '../../../platform/files.ts';
import type { WebsiteViews } from '../../../ui/tutor/modes/website/website.ts';
import { WEBSITE_ASSET } from '../../../ui/tutor/modes/website/website-world.ts';
import type { RenderPage } from '../../../ui/web/frame/frame.ts';
import { CHAPTERS_ASSET, chapterPictures } from '../../../ui/web/screens/pages/chapter-pictures.ts';
import { findCompressed, packagedSnapshots } from '../../nodejs/snapshots/snapshot-places.ts';
import { appManifest, pngIcons, svgIcon } from './app-manifest.ts';
import { browserCheck } from './browser-check.ts';
import { docsPages, readDocs } from './docs/docs-pages.ts';
import { documentOf, type Page } from './document.ts';
import { firstPaint } from './first-paint.ts';
import { notFoundPage } from './not-found-page.ts';
import { drawPreview } from './preview/image.ts';
import { readFonts } from './preview/lesson-previews.ts';
import { SNAPSHOTS_FOLDER } from './site-snapshots.ts';
import { SITEMAP_PATH, sitemapOf } from './sitemap.ts';
import { type TutorPageOptions, tutorPages } from './tutor-pages.ts';

type Content = string | Uint8Array;

/** File contents by relative path. Pages and their preview images are made only when they are needed. */
export type Site = ReadonlyMap<string, Content | (() => Content)>;

export interface SiteOptions extends TutorPageOptions {
  /** Replace the built-in lessons. */
  readonly lessons?: readonly WrittenLesson[] | undefined;
  /** Replaces the built-in systems and causes. */
  readonly catalogue?: Catalogue | undefined;
}

export function contentOf(site: Site, path: string): Content | undefined {
  const content = site.get(path);
  return typeof content === 'function' ? content() : content;
}

export async function createSite(files: Files, options: SiteOptions): Promise<Site> {
  const asset = (name: string) => {
    const text = files.asset(name);
    if (text === undefined) throw new Error(`the package has no file ${name}`);
    return text;
  };
  const names: readonly string[] = JSON.parse(asset('page-files.json'));
  const replaced = new Set(options.lessons && builtInLessonHeads(files)?.map(({ id }) => bodyName(id)));
  const chapters = chapterPictures(files);
  const app = new Map([
    ...names.filter((name) => !replaced.has(name)).map((name) => [name, asset(name)] as const),
    ...Object.entries(options.lessons ? lessonAssets(options.lessons, builtInLessonHeads(files)) : {}),
    ...(options.lessons ? [[SEARCH_ASSET, JSON.stringify(indexLessons(options.lessons))] as const] : []),
    ...(options.catalogue ? [[CATALOGUE_ASSET, JSON.stringify(options.catalogue)] as const] : []),
    [CHAPTERS_ASSET, JSON.stringify(chapters)],
    ['browser-check.js', browserCheck],
    ['first-paint.js', firstPaint],
    ['icon.svg', svgIcon],
    ['manifest.json', appManifest],
    ['NOTICE.txt', asset('../NOTICE')],
    ['THIRD_PARTY_LICENSES.txt', asset('../THIRD_PARTY_LICENSES')],
  ]);
  // Each version has a folder of its own, so that browsers may cache it for ever and never mix two versions.
  const hash = createHash('sha256');
  const sources = readDocs();
  for (const text of [...app.values(), ...sources.texts.values()]) hash.update(text);
  const folder = `app-${hash.digest('hex').slice(0, 12)}`;
  const docs = docsPages(sources, folder);
  const versioned = [
    ...[...app, ...pngIcons].map(([name, content]) => [`${folder}/${name}`, content] as const),
    docs.search,
  ];
  /** What the service worker keeps. */
  const paths = [...versioned.map(([path]) => path), ...docs.pages.map(({ path }) => path)];

  const { render }: { render: RenderPage } = await import(new URL('render.js', import.meta.url).href);
  const fonts = readFonts(files);
  const website = readBuildOutput(files, WEBSITE_ASSET) as WebsiteViews;
  const pages = tutorPages(options.lessons ?? builtInLessons(files) ?? [], website, chapters, options);
  const html = (page: Page) => [page.path, () => documentOf(page, render, folder, options)] as const;
  const { address } = options;
  // `web --out --link` replaces the previews of the lessons when it has played them.
  const previewOf = (page: Page) =>
    drawPreview(page, (page.preview.startsWith('es/') ? website.es : website.en).picture, fonts);
  return new Map<string, Content | (() => Content)>([
    ...versioned,
    ...packagedSnapshots().map((name) => [SNAPSHOTS_FOLDER + name, () => findCompressed(name) ?? ''] as const),
    ['offline.js', `const site = ${JSON.stringify({ folder, paths })};\n${asset('offline.js')}`],
    ...sources.images,
    ...pages.map((page) => [page.preview, () => previewOf(page)] as const),
    ...(address === undefined ? [] : [[SITEMAP_PATH, sitemapOf([...pages, ...docs.pages], address)] as const]),
    ...[...docs.pages, notFoundPage(options), ...pages].map(html),
  ]);
}
