/** File helpers that just-bash leaves to the file system: paths, encodings, errors. */
import { bytesOf, textOf } from '../sim/api/bytes.ts';
import { normalPath } from '../sim/kernel/paths.ts';

export type FileContent = string | Uint8Array;

const BYTES = /[\udc80-\udcff]/u;

/** Files in the simulated world are stored as strings that stand for bytes. */
export function decodeContent(content: FileContent, options?: { readonly encoding?: string } | string): string {
  const encoding = typeof options === 'string' ? options : options?.encoding;
  if (typeof content !== 'string') return textOf(content);
  if (encoding !== 'binary' && encoding !== 'latin1') return content;
  return textOf(Buffer.from(content, 'latin1'));
}

/** Converts binary content to a string with one character per byte; text stays as it is. */
export function readable(text: string): string {
  return BYTES.test(text) ? Buffer.from(bytesOf(text)).toString('latin1') : text;
}

/** Creates an error in Node's format; just-bash reads the error code from the message. */
export function fsError(code: string, what: string, verb: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${what}, ${verb} '${path}'`), { code });
}

/** Makes a path absolute, relative to `base`. */
export function resolvePath(base: string, path: string): string {
  return normalPath(path.startsWith('/') ? path : `${base}/${path}`);
}
