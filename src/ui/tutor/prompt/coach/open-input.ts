/** Says what keeps bash at its prompt `>`. */

export type Opening =
  | { readonly kind: 'backslash' | 'block' }
  /** `sign` closes it; of an operator, it is the operator. */
  | { readonly kind: 'bracket' | 'document' | 'operator' | 'quote'; readonly sign: string };

/** Escaped characters, comments, quoted text (closed or not), the start of a here-document, and brackets. */
const tokens = /\\.|(?<!\S)#[^\n]*|'[^']*'?|"(?:\\.|[^"\\])*"?|`[^`]*`?|(?<!<)<<-? *['"\\]?(\w+)['"]?|[(){}]/gs;

/** @param text  the lines of an unfinished command */
export function openingIn(text: string): Opening {
  const brackets: string[] = [];
  for (const [token, delimiter] of text.matchAll(tokens)) {
    const sign = token.charAt(0);
    if (delimiter !== undefined && !text.split('\n').includes(delimiter)) return { kind: 'document', sign: delimiter };
    if (`'"\``.includes(sign) && (token.length === 1 || !token.endsWith(sign))) return { kind: 'quote', sign };
    if (sign === '(' || sign === '{') brackets.push(sign === '(' ? ')' : '}');
    else if (sign === brackets.at(-1)) brackets.pop();
  }
  if (text.endsWith('\\')) return { kind: 'backslash' };
  const operator = ['||', '&&', '|'].find((each) => text.trimEnd().endsWith(each));
  if (operator !== undefined) return { kind: 'operator', sign: operator };
  const bracket = brackets.at(-1);
  return bracket === undefined ? { kind: 'block' } : { kind: 'bracket', sign: bracket };
}
