/** Pathname expansion. */
import { listNames, stat } from './files.ts';
import { matches } from './pattern.ts';
import type { TaskContext } from './task.ts';

/** Paths that a pattern matches, sorted. */
export function glob(run: TaskContext, pattern: string): string[] {
  const parts = pattern.split('/');
  const isAbsolute = pattern.startsWith('/');
  let found = [isAbsolute ? '/' : ''];
  for (const [index, part] of parts.entries()) {
    if (part === '') continue;
    const isLast = index === parts.length - 1;
    const next: string[] = [];
    for (const directory of found) {
      const names = /[*?[]/.test(part)
        ? listNames(run, directory === '' ? '.' : directory).filter(
            (name) => (!name.startsWith('.') || part.startsWith('.')) && matches(name, part),
          )
        : [part.replace(/\\(.)/g, '$1')];
      for (const name of names) {
        const path = `${directory}${name}`;
        const info = stat(run, path, !isLast);
        if (info !== undefined && (isLast || info.kind === 'directory')) next.push(isLast ? path : `${path}/`);
      }
    }
    found = next;
  }
  return pattern.endsWith('/') ? found : found.sort();
}
