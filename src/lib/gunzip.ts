/** Decompression with a limit, because a few kilobytes can expand to gigabytes. */
import { Inflate } from 'pako';
import { bytesOf, textOf } from './bytes.ts';
import { LimitError } from './limit.ts';

const MOST_BYTES = 128 * 2 ** 20;

/** Both texts stand for bytes. @returns undefined if the data is damaged @throws LimitError */
export function gunzip(packed: string): string | undefined {
  const inflate = new Inflate();
  let size = 0;
  inflate.onData = (piece) => {
    size += piece.length;
    if (size > MOST_BYTES) throw new LimitError(`more than ${MOST_BYTES / 2 ** 20} MiB out of a compressed file`);
    inflate.chunks.push(piece);
  };
  inflate.push(bytesOf(packed), true);
  return inflate.err === 0 && inflate.ended ? textOf(inflate.result) : undefined;
}
