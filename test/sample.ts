/**
 * Slow, independent cases take turns in `npm test`: each run tests a third of them, and the next commit another third. CI and `npx vitest run FILE`
 * test all.
 */
const PARTS = 3;
/** Set by `vitest run --mode sample`: the number of commits. */
const turn = process.env['K8SD_TURN'];
const isWhole = turn === undefined || process.env['K8SD_PLAY'] === 'all';

/** @param index  of the case in its table */
export function isInSample(index: number): boolean {
  return isWhole || (index + Number(turn)) % PARTS === 0;
}

/** True in `npm test`, which leaves the tests in a browser to CI. */
export const isSampled = !isWhole;
