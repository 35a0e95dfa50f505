/**
 * Slow, independent cases take turns in `npm test`: each run tests an eighth of them, and the next commit another eighth. `npx vitest run` tests
 * all, and so does CI, except for half of `ALTERNATING_FILES`.
 */
export const PARTS = 8;

/**
 * @param index  of the case in its table
 * @param turn   the number of commits, which `vitest run --mode sample` sets; undefined in other runs
 */
export function isInSample(index: number, turn = process.env['K8SD_TURN']): boolean {
  return isWhole(turn) || (index + Number(turn)) % PARTS === 0;
}

/** Whether this run tests all cases. */
export function isWhole(turn = process.env['K8SD_TURN']): boolean {
  return turn === undefined || process.env['K8SD_PLAY'] === 'all';
}
