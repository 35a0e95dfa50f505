const SHORT_ESCAPES: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\b': '\\b',
  '\f': '\\f',
  '\v': '\\v',
  '\x07': '\\a',
};

/** Go's `unicode.IsPrint`: the only space that it accepts is U+0020. */
export const isPrintable = (character: string): boolean => /[ \p{L}\p{M}\p{N}\p{P}\p{S}]/u.test(character);

/** Go's `%q`. */
export function goQuote(text: string): string {
  let quoted = '"';
  for (const char of text) {
    const code = char.codePointAt(0) ?? 0;
    if (char === '"' || char === '\\') quoted += `\\${char}`;
    else if (code >= 0x20 && code < 0x7f) quoted += char;
    else if (SHORT_ESCAPES[char] !== undefined) quoted += SHORT_ESCAPES[char];
    // A byte that is not valid UTF-8 is a lone surrogate; see bytes.ts.
    else if (code < 0x80 || (code >= 0xdc80 && code <= 0xdcff))
      quoted += `\\x${(code & 0xff).toString(16).padStart(2, '0')}`;
    else if (isPrintable(char)) quoted += char;
    else
      quoted += code > 0xffff ? `\\U${code.toString(16).padStart(8, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`;
  }
  return `${quoted}"`;
}
