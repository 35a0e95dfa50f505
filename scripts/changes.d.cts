export const root: string;
export function lastChange(paths: readonly string[]): number;
export function isDistOutdated(options?: { withSnapshots?: boolean }): boolean;
