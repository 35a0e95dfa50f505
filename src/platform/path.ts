/** Path functions: join with `/`, which every system accepts; split at `/` and `\`. */

/** Joins paths, without `.`, empty parts and trailing slash. */
export function joinPath(...parts: readonly string[]): string {
  const path = parts.filter((part) => part !== '').join('/');
  const names = path.split('/').filter((name) => name !== '' && name !== '.');
  return `${path.startsWith('/') ? '/' : ''}${names.join('/')}` || '.';
}

/** The folder of a file. */
export function folderOf(path: string): string {
  const end = endOfFolder(path);
  return end < 0 ? '.' : path.slice(0, Math.max(1, end));
}

/** The last name of a path. */
export function fileNameOf(path: string): string {
  return path.slice(endOfFolder(path) + 1);
}

/** A path as one word of a command that we suggest. Double quotes come first, because cmd.exe knows no others. */
export function quotePath(path: string): string {
  if (/^[\w@+=:./\u00c0-\u024f-]+$/.test(path)) return path;
  return /["$`!]|\\$/.test(path) ? `'${path.replaceAll("'", "'\\''")}'` : `"${path}"`;
}

/**
 * Names a copy such as `cafe.yaml.mine-1`. It has another ending than its file, so that it is not applied as a manifest.
 * @returns a free path, or one that has this text already
 */
export function copyPathOf(
  path: string,
  ending: string,
  text: string,
  textAt: (path: string) => string | undefined,
): string {
  let number = 1;
  while ((textAt(`${path}.${ending}-${number}`) ?? text) !== text) number++;
  return `${path}.${ending}-${number}`;
}

function endOfFolder(path: string): number {
  return Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\'));
}
