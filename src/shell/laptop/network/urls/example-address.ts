/** The addresses under which kubernetes.io and its repository publish the example files. */
import { percentDecoded } from '../../../../sim/lib/network/percent-decode.ts';

export interface ExampleAddress {
  /** `en`, or the language of a translation. */
  readonly language: string;
  /** The path below `examples/`, decoded. */
  readonly path: string;
}

const BASES = [
  /^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/(?:([a-z]{2}(?:-[a-z]{2})?)\/)?examples\/([^?#]*)/,
  /^https:\/\/raw\.githubusercontent\.com\/kubernetes\/website\/(?:refs\/heads\/)?[\w.-]+\/content\/([a-z]{2}(?:-[a-z]{2})?)\/examples\/([^?#]*)/,
];

/** @returns undefined for any other URL */
export function exampleAddressOf(url: string): ExampleAddress | undefined {
  const [, language = 'en', path] = BASES.map((base) => base.exec(url)).find((found) => found !== null) ?? [];
  return path === undefined ? undefined : { language, path: percentDecoded(path) };
}
