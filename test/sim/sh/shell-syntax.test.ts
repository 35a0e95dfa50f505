import { describe, expect, it } from 'vitest';
import { isUnfinished } from '../../../src/sim/sh/parse/parse.ts';
import { placesFor } from './places.ts';

describe('a prompt', () => {
  it.each([
    'echo "a', "echo 'a", "echo $'a", 'echo `a', 'echo $(a', 'echo "$(a "b")', 'echo ${a', 'echo $((1 +', '((1 +', 'a=(1', 'cat <(a',
    'if a', 'if a; then b', 'for a in b', 'while a; do', 'case a in', 'case a in b) c;;', '{ a', '(a', 'f()', 'f() {', '[[ a &&',
    'a |', 'a &&', 'a || # comment', 'a \\', 'a; \\', '\\', 'a \\\\\\', '{ a; } \\',
    'cat <<E', 'cat <<E\n E', 'cat <<"a b"\na', 'cat <<A <<B\nA', 'cat <<END-1\nEND', 'x=$(cat <<E\na)',
  ])('asks for more after %j', (text) => expect(isUnfinished(`${text}\n`)).toBe(true)); // biome-ignore format: a list reads best as running text

  it.each([
    '', 'a &', 'cat <<< a', 'echo $((1<<2))', '((a<<2))', 'echo "<<E" \'<<E\'', 'a # <<E', "a # it's", 'a # \\', '# \\', 'a \\\\', 'a \\|',
    'cat <<E\n"\nE', 'cat <<-E\n\tE', 'echo if', 'fi', 'a >', 'if; then', 'a | | "', '[[ a == ]]', 'echo (', 'ls !(a)', 'a \\\n',
  ])('runs %j', (text) => expect(isUnfinished(`${text}\n`)).toBe(false)); // biome-ignore format: a list reads best as running text
});

describe('deep nesting', () => {
  const run = placesFor('syntax.txt')['a Debian pod']!;
  it.each([
    ['( ', ' )'], ['{ ', '; }'], ['echo $(', ')'], ['echo "$(', ')"'], ['${a:-', '}'], ['$((1+', '))'], ['{a,', '}'], ['if a; then ', '; fi'],
  ])('of %j is refused', async (open, close) => {
    const { stderr, status } = await run(`${open.repeat(3_000)}a${close.repeat(3_000)}`);
    expect([stderr, status]).toEqual(['not simulated: so much nesting in the text of a script\n', 64]);
  }); // biome-ignore format: a table reads best as running text
});
