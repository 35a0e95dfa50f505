/** Whether a command of a text is the tutor's word `slowly`, which no shell knows. */
export function isSlowly(line: string): boolean {
  return /^\s*(slowly|despacio)\s*$/.test(line);
}
