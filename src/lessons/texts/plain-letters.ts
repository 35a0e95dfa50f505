/** Lower case without accents; ñ is kept because it is a separate letter. */
export function plainLetters(text: string): string {
  // Fast path: most names are ASCII, and every key press searches thousands of them.
  return /^[\x00-\x7f]*$/.test(text)
    ? text.toLowerCase()
    : text
        .toLowerCase()
        .normalize('NFD')
        .replaceAll('n\u0303', 'ñ')
        .replace(/\p{Diacritic}/gu, '');
}
