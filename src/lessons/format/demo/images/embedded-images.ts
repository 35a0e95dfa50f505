/** Takes the `data:` images out of a demo's lines, so that they do not count towards the limits of its text. */
import { blocksIn, isInBlock } from '../code-blocks.ts';
import { CODE_SPAN } from '../markdown-lines.ts';

/** The start of one, behind `](`, the label of a definition, or `src=`. A pattern for its data would overflow the stack on many megabytes. */
const EMBEDDED = /(?<=(?:\]\(|\]: ?|\bsrc=["'])<?)data:image\/[\w+.-]+;base64,(?=[\w+/=])/;
const CODE_OR_EMBEDDED = new RegExp(`${CODE_SPAN.source}|${EMBEDDED.source}`, 'g');
/** Enough of a line to tell whether it is a fence. */
const START_LENGTH = 200;

/** @returns the lines with a short address in the place of each image, and the images by those addresses */
export function withoutEmbeddedImages(file: readonly string[], isScript: boolean) {
  const embedded = new Map<string, string>();
  if (isScript || !file.some((line) => line.includes('data:image/'))) return { lines: file, embedded };
  const blocks = blocksIn(file.map((line) => line.slice(0, START_LENGTH)));
  const shortened = (line: string) => {
    let [result, end] = ['', 0];
    for (const { 0: start, index } of line.matchAll(CODE_OR_EMBEDDED)) {
      if (start.startsWith('`')) continue;
      const address = `data:${embedded.size}`;
      result += line.slice(end, index) + address;
      const length = line.slice(index + start.length).search(/[^\w+/=]|$/);
      end = index + start.length + length;
      embedded.set(address, line.slice(index, end));
    }
    return result + line.slice(end);
  };
  const lines = file.map((line, at) => (isInBlock(blocks, at) ? line : shortened(line)));
  return { lines, embedded };
}
