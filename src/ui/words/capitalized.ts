/** @returns the text with its first letter in upper case, unless a number comes before it, as in `10 s` */
export function capitalized(text: string): string {
  return text.replace(/[\p{L}\d]/u, (letter) => letter.toUpperCase());
}
