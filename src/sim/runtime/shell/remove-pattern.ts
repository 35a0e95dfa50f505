/** Removes a prefix or suffix: `${name#pattern}`, `${name%%pattern}`. */

import { byteLength, bytesOf, joinedBytes, textOfByte } from '../../api/bytes.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { patternRegex, sourceOf } from './pattern.ts';

export function removed(given: string, givenPattern: string, isFront: boolean, isGreedy: boolean): string {
  // These patterns match bytes, not characters; for ASCII text that is the same.
  const isPlain = byteLength(given) === given.length;
  const [value, pattern] = isPlain ? [given, givenPattern] : [asBytes(given), asBytes(givenPattern)];
  const cut = cutAt(value, pattern, isFront, isGreedy);
  if (cut === undefined) return given;
  const rest = isFront ? value.slice(cut) : value.slice(0, cut);
  return isPlain ? rest : joinedBytes(rest);
}

/** Position where the removed prefix ends or the removed suffix begins. */
function cutAt(value: string, pattern: string, isFront: boolean, isGreedy: boolean): number | undefined {
  const { length } = value;
  if (length > LONG) {
    // `#` removes the shortest match, so its stars must not be greedy.
    const source = sourceOf(pattern);
    const own = isGreedy || !isFront ? source : source.replaceAll('.*', '.*?');
    const isAnchored = isFront || (isGreedy && source.startsWith('.*'));
    const whole = isFront ? `^(?:${own})` : isGreedy ? `${isAnchored ? '^' : ''}(?:${own})$` : `^(.*)(?:${own})$`;
    const found = steadyRegex(whole, 's').exec(value);
    if (found === null) return undefined;
    return isFront ? found[0].length : isGreedy ? found.index : found[1]!.length;
  }
  const regex = patternRegex(pattern);
  for (let step = 0; step <= length; step++) {
    const size = isGreedy ? length - step : step;
    const piece = isFront ? value.slice(0, size) : value.slice(length - size);
    if (regex.test(piece)) return isFront ? size : length - size;
  }
  return undefined;
}

/** Texts longer than this are not tested prefix by prefix, which would be too slow. */
const LONG = 500;

function asBytes(text: string): string {
  return Array.from(bytesOf(text), textOfByte).join('');
}
