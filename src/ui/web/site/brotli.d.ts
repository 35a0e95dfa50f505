/** The parts of the package `brotli` that `unpack-brotli.ts` uses. */
declare module '*/brotli/dec/streams.js' {
  export class BrotliInput {
    constructor(bytes: Uint8Array);
  }
}

declare module '*/brotli/dec/decode.js' {
  interface Output {
    /** The decoder replaces a buffer that is too short by a longer one. */
    readonly buffer: { readonly length: number };
    write(bytes: Uint8Array, count: number): void;
  }

  export function BrotliDecompress(input: object, output: Output): void;
}
