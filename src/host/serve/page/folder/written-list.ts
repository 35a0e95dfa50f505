/** The list of the files that `web --out` has written into a folder. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { attempt } from '../../../nodejs/attempt.ts';
import { saveFile } from '../../../nodejs/save-file.ts';

export const LIST_NAME = '.k8s-descompuesto.json';
const VERSION = 1;

/** The checksum of each file, by its path in the site. It is empty for a file that is listed before its content is known. While a file is replaced, it has both checksums, with a space between. */
export type WrittenList = ReadonlyMap<string, string>;

export function checksumOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/** Git may have changed the line endings of a text. */
export function hasChecksum(content: Buffer, listed: string): boolean {
  const unix = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  const sums = listed.split(' ');
  return sums.includes(checksumOf(content)) || sums.includes(checksumOf(unix));
}

/** @returns undefined if the folder has no list, or a damaged one */
export function readWrittenList(folder: string): WrittenList | undefined {
  const list = attempt((): unknown => JSON.parse(readFileSync(join(folder, LIST_NAME), 'utf8')));
  const files = isRecord(list) && list['version'] === VERSION ? list['files'] : undefined;
  return isRecord(files) ? new Map(Object.entries(files).map(([path, sum]) => [path, String(sum)])) : undefined;
}

export function saveWrittenList(folder: string, list: WrittenList): SaveProblem | undefined {
  const text = JSON.stringify({ version: VERSION, files: Object.fromEntries(list) }, undefined, 2);
  return saveFile(join(folder, LIST_NAME), `${text}\n`, { makesFolders: true });
}
