import type { Files } from '../../../platform/files.ts';

/** @returns undefined if the file is missing or invalid */
export function readJson(files: Files, path: string): unknown {
  try {
    return JSON.parse(files.read(path) ?? '');
  } catch {
    return undefined;
  }
}
