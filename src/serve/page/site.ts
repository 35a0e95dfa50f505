/** The static files of the web page. They are the package's own files: the Web Worker runs the same bundle as the terminal. */
import { createHash } from 'node:crypto';
import type { Lesson } from '../../lessons/lesson.ts';
import { builtInLessonHeads, lessonAssets } from '../../lessons/start/build-output.ts';
import { packagedImages } from '../../node/image-places.ts';
import type { Files } from '../../platform/files.ts';
import { IMAGES_FOLDER } from './site-images.ts';

/** File contents by relative path. */
export type Site = ReadonlyMap<string, string | Uint8Array>;

export interface SiteOptions {
  /** The lesson that the page opens if the link names nothing. */
  readonly lesson?: string | undefined;
  /** The language for visitors who have not chosen one (default: that of their browser). */
  readonly language?: string | undefined;
  /** Replace the built-in lessons. */
  readonly lessons?: readonly Lesson[] | undefined;
  /** The page follows a speaker. */
  readonly hasRoom?: boolean;
}

/** WebAssembly is Ink's layout engine. `connect-src` keeps the page from talking to any other host. */
export const contentSecurityPolicy =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'";

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path d="M16 1l12 6 3 13-8 11H9L1 20 4 7z" fill="#326ce5"/><path d="M17 1l-4 11 7 5-5 14" fill="none" stroke="#fff" stroke-width="3"/></svg>`;

export function createSite(files: Files, options: SiteOptions): Site {
  const asset = (name: string) => {
    const text = files.asset(name);
    if (text === undefined) throw new Error(`the package has no file ${name}`);
    return text;
  };
  const names: readonly string[] = JSON.parse(asset('page-files.json'));
  const app = new Map([
    ...names.map((name) => [name, asset(name)] as const),
    ...Object.entries(options.lessons ? lessonAssets(options.lessons, builtInLessonHeads(files)) : {}),
    ['icon.svg', icon],
    ['NOTICE.txt', asset('../NOTICE')],
    ['THIRD_PARTY_LICENSES.txt', asset('../THIRD_PARTY_LICENSES')],
  ]);
  // Each version has a folder of its own, so that browsers may cache it for ever and never mix two versions.
  const hash = createHash('sha256');
  for (const text of app.values()) hash.update(text);
  const folder = `app-${hash.digest('hex').slice(0, 12)}`;
  const versioned = [...app].map(([name, text]) => [`${folder}/${name}`, text] as const);
  const paths = versioned.map(([path]) => path);
  return new Map<string, string | Uint8Array>([
    ...versioned,
    ...[...packagedImages()].map(([name, image]) => [IMAGES_FOLDER + name, image] as const),
    ['offline.js', `const site = ${JSON.stringify({ folder, paths })};\n${asset('offline.js')}`],
    ['index.html', indexPage(folder, options)],
  ]);
}

function indexPage(folder: string, { lesson, language, hasRoom }: SiteOptions): string {
  const data = Object.entries({ lesson, lang: language, room: hasRoom ? '' : undefined }).flatMap(([name, value]) =>
    value === undefined ? [] : ` data-${name}="${encodeURIComponent(value)}"`,
  );
  return `<!doctype html>
<html lang="${language ?? 'en'}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy}">
<meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
<title>k8s-descompuesto</title>
<link rel="icon" href="${folder}/icon.svg">
<link rel="stylesheet" href="${folder}/style.css">
<script type="module" src="${folder}/page.js"></script>
<body${data.join('')}>
<noscript>This tutor needs JavaScript. Este tutor necesita JavaScript.</noscript>
</body>
</html>
`;
}
