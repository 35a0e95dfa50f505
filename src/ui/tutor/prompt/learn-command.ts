/** The command that opens a lesson from a terminal. A post-mortem and an exam's result name a lesson with it. */

/** @returns the id in `learn ID`, with or without the program's name before it */
export function lessonIdIn(line: string): string | undefined {
  return /^(?:(?:npx )?k8s-descompuesto )?learn ([a-z][a-z\d-]*)$/.exec(line)?.[1];
}
