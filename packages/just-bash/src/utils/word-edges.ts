/** Translates GNU's `\<` and `\>`, the start and the end of a word, for JavaScript. */
export function withWordEdges(pattern: string): string {
  return pattern.replace(/\\./gs, (pair) =>
    pair === "\\<" ? "\\b(?=\\w)" : pair === "\\>" ? "\\b(?<=\\w)" : pair,
  );
}
