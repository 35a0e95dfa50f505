import { normalPath } from '../sim/kernel/paths.ts';

/** Makes a path absolute, relative to `base`. */
export function resolvePath(base: string, path: string): string {
  return normalPath(path.startsWith('/') ? path : `${base}/${path}`);
}
