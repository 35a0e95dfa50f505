/** The endings of the files that can be demos. */

export function isMarkdownName(path: string): boolean {
  return /\.(md|markdown|mdx)$/i.test(path);
}

export function isScriptName(path: string): boolean {
  return /\.(sh|bash|zsh)$/i.test(path);
}
