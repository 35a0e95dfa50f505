/**
 * The parts of Node's other modules that Ink and its dependencies import, so that one bundle of Ink runs in Node and in a browser. The tutor gives
 * Ink its own stream, reads keys itself and reports errors itself, so most of them are never used.
 */
export default { isatty: () => false, release: () => '' };

export const builtinModules: readonly string[] = [];
export const types = { isNativeError: (value: unknown) => value instanceof Error };
export const stripVTControlCharacters = (text: string): string => text.replace(/\x1b\[[\d;]*[a-z]/gi, '');

/** Ink's error screen looks for the source of an error. */
export const existsSync = (): boolean => false;
export const readFileSync = (): string => '';
export const relative = (_from: string, to: string): string => to;
export const fileURLToPath = (url: string): string => url;

export class Stream {}

/** Ink creates one for keys, which it never gets. */
export class EventEmitter {
  setMaxListeners(): void {}
  on(): void {}
  off(): void {}
}
