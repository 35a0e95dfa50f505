/**
 * The usual mistakes for which PCRE2 refuses a regular expression. JavaScript's parser cannot judge this, because it also refuses what only PCRE2 has.
 * @source nginx src/core/ngx_regex.c ngx_regex_compile
 */

/** Quoted text, an escape, a comment, a class that may lack its end, the start of a group, a count, or any other character. */
const TOKEN =
  /\\Q.*?(?:\\E|$)|\\.?|\(\?#[^)]*\)|\[\^?\]?(?:\[:\w{1,9}:\]|\\.|[^\]])*(?<end>\])?|\([?*]?|\{(?<least>\d+),(?<most>\d+)\}|./gs;

/** @returns the message after `[emerg] ` */
export function patternProblem(pattern: string): string | undefined {
  const failed = (reason: string, offset = pattern.length) =>
    `pcre2_compile() failed: ${reason} in "${pattern}"${offset < pattern.length ? ` at "${pattern.slice(offset)}"` : ''}`;
  let depth = 0;
  let previous = '(';
  for (const { 0: token, index, groups: { end, least, most } = {} } of pattern.matchAll(TOKEN)) {
    if (token.startsWith('[') && end === undefined) return failed('missing terminating ] for character class');
    if (/^[*+?]$/.test(token) && /^[(|^]$/.test(previous))
      return failed('quantifier does not follow a repeatable item', index);
    if (Number(least) > Number(most)) return failed('numbers out of order in {} quantifier', index + token.length - 1);
    if (/^\([?*]?$/.test(token)) depth++;
    if (token === ')' && --depth < 0) return failed('unmatched closing parenthesis', index);
    previous = token;
  }
  return depth > 0 ? failed('missing closing parenthesis') : undefined;
}
