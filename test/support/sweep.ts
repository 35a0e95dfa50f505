/**
 * A sweep tests many like cases. The stage `slow` of `.ci/run` tests a fixed sample of them, and every other run tests all.
 * `.ci/run full sweeps` runs the test files that import this one.
 */

export const isSampling = process.env['K8SD_SAMPLE'] === '1';

/** @returns the cases that this run tests */
export function sweep<Case>(cases: readonly Case[], isInSample: (each: Case, index: number) => boolean): Case[] {
  return cases.filter((each, index) => !isSampling || isInSample(each, index));
}

/** A sample of every nth case, from the first on. */
export const oneIn = (count: number) => (_each: unknown, index: number) => index % count === 0;

/** The options of a test or a `describe` that is outside the sample, because another test of its file shows the feature. */
export const VARIATION = isSampling ? { skip: true } : {};
