export const ELSEWHERE: Readonly<Record<string, readonly string[]>>;
export function reachedTests(changed: readonly string[], files: readonly string[]): string[];
export function testsAt(start: string, tests: readonly string[]): string[];
