/** Reads a user's file on Node. */
import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '../../platform/decode-text.ts';
import { attempt } from './attempt.ts';

const MAX_UNASKED_BYTES = 16 * 2 ** 20;

/** @param file  a path, or 0 for stdin @throws the error of the file system */
export function readText(file: string | 0): string {
  return decodeText(readFileSync(file));
}

/** For a file that the user has not asked us to read. @returns an empty text if it is missing or huge, or a pipe, whose reading would never end */
export function textOfSmallFile(path: string): string {
  const status = attempt(() => statSync(path));
  return (status?.isFile() && status.size <= MAX_UNASKED_BYTES && attempt(() => readText(path))) || '';
}
