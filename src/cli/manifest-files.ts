/** Reads the files and folders that `check -f` names. */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { SourceFile } from '../check/documents.ts';
import { decodeText } from '../node/decode-text.ts';

const PROBLEMS: Readonly<Record<string, string>> = { ENOENT: 'does not exist', EACCES: 'may not be read' };

/** @returns each file once, even if several paths lead to it; or an error message */
export async function readManifestFiles(paths: readonly string[]): Promise<SourceFile[] | string> {
  const seen = new Set<string>();
  const files: SourceFile[] = [];
  for (const path of new Set(paths)) {
    try {
      if (path === '-') files.push({ file: 'STDIN', text: decodeText(await buffer(process.stdin)), isFound: false });
      else
        for (const file of filesAt(path, seen))
          files.push({ file, text: decodeText(readFileSync(file)), isFound: file !== path });
    } catch (error) {
      const { code = '', path: failed = path } = error as NodeJS.ErrnoException;
      if (/^https?:\/\//.test(path))
        return `check reads no URLs; download ${path} and name the file, or pipe it to -f -.`;
      return `${failed} ${PROBLEMS[code] ?? `cannot be read (${code})`}.`;
    }
  }
  return files;
}

function filesAt(path: string, seen: Set<string>): string[] {
  const stats = statSync(path);
  // A pipe, as from `<(helm template …)`, has no real path.
  const real = stats.isFile() || stats.isDirectory() ? realpathSync(path) : path;
  if (seen.has(real)) return [];
  seen.add(real);
  if (!stats.isDirectory()) return [path];
  return readdirSync(path)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .sort()
    .map((name) => join(path, name))
    .filter((child) => /\.(ya?ml|json)$/i.test(child) || statSync(child, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((child) => filesAt(child, seen));
}
