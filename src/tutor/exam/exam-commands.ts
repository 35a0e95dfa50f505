/** The command lines that a practice exam handles before the shell sees them. */

/** @returns what follows `exam` in a command line such as `exam next`; undefined for any other command */
export function examWordOf(line: string): string | undefined {
  return /^\s*exam(\s.*|)$/.exec(line)?.[1]?.trim();
}

/** Whether the line uses one of the simulator's own commands that reveal or remove a fault. */
export function isForbiddenAid(line: string): boolean {
  return /(^|[;&|(])\s*(why|fault|trace)\s*($|[\s;&|)])/m.test(line);
}
