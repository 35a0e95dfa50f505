import { lstatSync, type Stats } from 'node:fs';
import { attempt } from './attempt.ts';

/** @returns for a link, the status of the link itself; undefined if there is nothing at the path */
export function statusOf(path: string): Stats | undefined {
  return attempt(() => lstatSync(path));
}
