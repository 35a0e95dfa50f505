/** Runs a long computation in slices, so that the UI stays responsive. */

/** A computation in small steps; each `next()` does one and yields the completed share, 0…1. */
type Pieces<Result> = Generator<number, Result, void>;

/** Length of a slice; between slices, the event loop handles other work. */
const sliceMs = 30;

/** @param onShare  called after each slice with the completed share, 0…1 */
export async function inSlices<Result>(pieces: Pieces<Result>, onShare: (share: number) => void): Promise<Result> {
  for (;;) {
    const piece = oneSlice(pieces, performance.now() + sliceMs);
    if (piece.done === true) return piece.value;
    onShare(piece.value);
    await new Promise((resolve) => setTimeout(resolve, 0));
  }
}

/** Runs at least one step, and more until `endMs` (in `performance.now()`) or the end. */
export function oneSlice<Result>(pieces: Pieces<Result>, endMs: number): IteratorResult<number, Result> {
  let piece = pieces.next();
  while (piece.done !== true && performance.now() < endMs) piece = pieces.next();
  return piece;
}
