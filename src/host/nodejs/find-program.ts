import { existsSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

/**
 * Never looks in the current folder, as Windows does by itself, nor in the `node_modules` that npx puts into PATH. Both may be a stranger's.
 * @returns the path of the program, if it is in PATH
 */
export function findProgram(name: string, path = process.env['PATH'] ?? ''): string | undefined {
  const file = process.platform === 'win32' ? `${name}.exe` : name;
  return path
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !folder.includes('node_modules'))
    .map((folder) => join(folder, file))
    .find(existsSync);
}
