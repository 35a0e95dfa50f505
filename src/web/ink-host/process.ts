/** `node:process` for Ink and its dependencies: the real one in Node, an empty one in a browser. See `inkHost` in scripts/build.mjs. */
const ignore = () => {};

const host = globalThis.process ?? {
  env: {},
  argv: [],
  stdin: {},
  platform: 'browser',
  on: ignore,
  once: ignore,
  off: ignore,
};

export default host;
export const { env } = host;
export const cwd = (): string => '/';
