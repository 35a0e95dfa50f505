/** Reads the images of a demo for a page, under the rules for files that other people get. Nothing is fetched. */
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf, folderOf } from '../../../../platform/path.ts';
import { MAX_FILE_BYTES, MAX_FOLDER_BYTES, type PublicFileReader } from '../../../../platform/shared-folder.ts';
import type { DemoImage, DemoSource, DemoWarning } from '../../lesson/lesson.ts';
import { isRemote } from './number-images.ts';
import { type ImageProblem, inBoth } from './words.ts';

export interface LoadedImages {
  /** Each has a `data:` address, or an empty one if it cannot be shown. */
  readonly images: readonly DemoImage[];
  /** One for each image that cannot be shown. */
  readonly problems: readonly DemoWarning[];
  /** One for each of the others. */
  readonly notes: readonly DemoWarning[];
  /** The files that were read. */
  readonly paths: readonly string[];
}

type Loaded = { readonly base64: string; readonly path?: string } | ImageProblem;

/** By media type, how a file begins. Its name does not count, so that no other file travels as an image. */
const SIGNATURES = {
  png: /^\x89PNG/,
  jpeg: /^\xff\xd8\xff/,
  gif: /^GIF8/,
  webp: /^RIFF.{4}WEBP/s,
  avif: /^.{4}ftypavi[fs]/s,
  'svg+xml': /^(?:\xef\xbb\xbf)?\s*(?:<svg[\s>]|<(?:\?xml|!--|!DOCTYPE svg).*<svg[\s>])/s,
};
/** In characters of base64. An SVG may begin with a licence. */
const START_LENGTH = 4_000;
/** Slidev and Hugo serve these folders as the root of their site. */
const SITE_ROOTS = ['public', 'static'];
const MAX_NAME_LENGTH = 80;

export function loadImages({ file, images: written = [] }: DemoSource, files: Files): LoadedImages {
  const read = written.length > 0 ? files.openPublicFiles?.(folderOf(file)) : undefined;
  const [problems, notes]: [DemoWarning[], DemoWarning[]] = [[], []];
  const paths: string[] = [];
  let bytesLeft = MAX_FOLDER_BYTES;
  const images = written.map(({ address, line }): DemoImage => {
    const name = address.startsWith('data:') ? 'data:…' : address.slice(0, MAX_NAME_LENGTH);
    const refuse = (cause: ImageProblem) => {
      const message = inBoth((words) => words.notShown(name, words.causes[cause]));
      problems.push({ file, line, message, ...(cause === 'remote' && { isNote: true }) });
      return { line, address: '' };
    };
    const loaded = load(address, read);
    if (typeof loaded === 'string') return refuse(loaded);
    const bytes = Math.floor((loaded.base64.replace(/=?=$/, '').length * 3) / 4);
    if (bytes > Math.min(MAX_FILE_BYTES, bytesLeft)) return refuse('large');
    const type = typeOf(loaded.base64);
    if (type === undefined) return refuse('noImage');
    bytesLeft -= bytes;
    if (loaded.path !== undefined) paths.push(loaded.path);
    notes.push({ file, line, message: inBoth((words) => words.onlyInBrowser(fileNameOf(name))), isNote: true });
    return { line, address: `data:image/${type};base64,${loaded.base64}` };
  });
  return { images, problems, notes, paths };
}

function load(address: string, read: PublicFileReader | undefined): Loaded {
  if (isRemote(address)) return 'remote';
  if (address.startsWith('data:')) {
    // A pattern that repeats over the data would overflow the stack on many megabytes.
    const start = address.indexOf(',') + 1;
    const base64 = address.slice(start);
    const isBase64 = address.endsWith(';base64,', start) && !/^=|[^A-Za-z\d+/=]|=[^=]|===/.test(base64);
    return isBase64 && base64 !== '' ? { base64 } : 'noImage';
  }
  const plain = address.replace(/[?#].*/, '').replaceAll('\\', '/');
  const spellings = [...new Set([decodedPath(plain), plain])];
  const paths = spellings.flatMap((path) => ['.', ...SITE_ROOTS].map((root) => `${root}/${path}`));
  return paths.reduce<Loaded>((found, path) => (found === 'missing' ? (read?.(path) ?? found) : found), 'missing');
}

function decodedPath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function typeOf(base64: string): string | undefined {
  const unpadded = base64.slice(0, START_LENGTH).replace(/=+$/, '');
  const start = atob(unpadded.slice(0, unpadded.length - (unpadded.length % 4)));
  return Object.entries(SIGNATURES).find(([, signature]) => signature.test(start))?.[0];
}
