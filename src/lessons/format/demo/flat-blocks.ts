/** Takes each block out of its list or quote, so that it stays what it is when notes and markup around it are gone. */
import { blocksIn, type CodeBlock, fenceAround } from './code-blocks.ts';
import type { PublicLine } from './notes/comments.ts';
import type { Warn } from './pieces.ts';
import { inBoth } from './words.ts';

/** @returns lines in which each block has both its fences, without indentation. A quoted block is inside one that is only shown */
export function withFlatBlocks(source: readonly PublicLine[], warn: Warn): PublicLine[] {
  const lines: PublicLine[] = [];
  let at = 0;
  for (const block of blocksIn(source.map(({ outline, text }) => outline ?? text))) {
    const own = source.slice(block.start, block.end + 1);
    lines.push(...source.slice(at, block.start), ...flat(block, own));
    at = block.end + 1;
    warnOf(block, own[0]?.number ?? 0, warn);
  }
  return [...lines, ...source.slice(at)];
}

function flat(block: CodeBlock, own: readonly PublicLine[]): PublicLine[] {
  const { closing, info, isQuoted, language, lines } = block;
  const fence = fenceAround(lines, block.fence);
  const [first, last] = [own[0], own.at(-1)];
  if (!first || !last) return [];
  const inner = own
    .slice(isQuoted ? 0 : 1, closing === undefined || isQuoted ? undefined : -1)
    .map(({ marks, number, outline }, at) => ({ number, marks, text: outline ? '' : (lines[at] ?? '') }));
  const hasOwnEnd = closing !== undefined && !isQuoted;
  return [
    {
      number: first.number,
      marks: isQuoted ? [] : first.marks,
      outline: first.text,
      text: fence + (isQuoted ? language : info),
    },
    ...inner,
    { number: last.number, marks: hasOwnEnd ? last.marks : [], text: fence + (hasOwnEnd ? closing : '') },
  ];
}

function warnOf({ closing, fence, isQuoted, lines }: CodeBlock, line: number, warn: Warn): void {
  if (isQuoted && blocksIn(lines)[0]?.isShell)
    warn(
      line,
      inBoth((words) => words.quotedBlock),
      'note',
    );
  else if (!isQuoted && closing === undefined)
    warn(
      line,
      inBoth((words) => words.blockWithoutEnd(fence)),
    );
}
