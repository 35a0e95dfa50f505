/** A demo plays the shell blocks that CommonMark finds, and no others. In the texts, ´ is a backtick and ¶ ends a line. */
import fc from 'fast-check';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { textOfDemo } from '../../../../src/lessons/format/demo/demo-text.ts';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { commandsIn } from '../../../../src/lessons/texts/commands-in.ts';

const plain = (text: string) => text.replaceAll('´', '`').replaceAll('¶', '\n');
const read = (text: string) => readDemo('talk.md', `## A\n\n${plain(text)}`, [])!;
const played = (text: string) => Object.values(read(text).texts.en.steps).flatMap(commandsIn);

test.each<[string, string[], string[]?]>([
  ['´´´sh¶cat <<E¶    ´´´sh¶    id¶    ´´´¶E¶ls¶´´´', ['cat <<E¶    ´´´sh¶    id¶    ´´´¶E', 'ls']],
  ['  ´´´sh¶  cat <<E¶    ´´´¶  > ´´´¶  E¶   ´´´', ['cat <<E¶  ´´´¶> ´´´¶E']],
  ['- ´´´sh¶  cat <<-E¶  \ta¶  \tE¶  ´´´', ['cat <<-E¶\ta¶\tE']],
  ['10. a¶¶    ´´´sh¶    ls¶    ´´´{{exec}}', ['ls']],
  ['> 1. a¶>    ~~~sh¶>    ls¶>    ~~~', ['ls']],
  ['> ´´´sh¶> ls¶¶id', ['ls'], ['3 warning']],
  ['!!! tip¶¶    ´´´sh¶    ls¶    ´´´', ['ls']],
  ['<Tabs>¶  <TabItem value="a">¶    ´´´sh¶    ls¶    ´´´¶  </TabItem>¶</Tabs>', ['ls']],
  ['    ´´´sh¶    $ id¶    ´´´', [], ['3 note']],
  ['\t´´´sh¶\tid¶\t´´´{{exec}}', [], ['3 note']],
  ['a¶    ´´´sh¶    $ id¶    ´´´', [], ['4 note']],
  ['- a¶¶      ´´´sh¶      id¶      ´´´', [], ['5 note']],
  ['- a¶¶<!-- b -->¶¶    ´´´sh¶    id¶    ´´´', [], ['7 note']],
  ['<pre>¶´´´sh¶$ id¶´´´¶</pre>¶¶´´´sh¶ls¶´´´', ['ls']],
  ['~~~md¶´´´sh¶$ id¶~~~¶´´´sh¶ls¶´´´', ['ls']],
])('%j plays %j, and so does its handout', (text, commands, named = []) => {
  const lesson = read(text);
  expect(played(text)).toEqual(commands.map(plain));
  expect(played(textOfDemo(lesson).replace(/^[^#]*/, ''))).toEqual(commands.map(plain));
  expect(lesson.demo?.warnings.map(({ isNote, line }) => `${line} ${isNote ? 'note' : 'warning'}`)).toEqual(named);
});

test('a quoted block is shown with its fences, unless it is offstage', () => {
  const quoted = '    ´´´sh¶    echo WORD¶    ´´´';
  expect(read(quoted).texts.en.steps['a']).toMatch(/```sh\n *echo WORD/);
  expect(JSON.stringify(read(`<!-- offstage -->¶${quoted}`).texts)).not.toContain('WORD');
});

const indented = (lines: readonly string[], first: string, others = first) =>
  lines.map((line, at) => ((at === 0 ? first : others) + line).trimEnd());
const spaces = (most: number) => fc.nat(most).map((count) => ' '.repeat(count));
/** `@` becomes a number of its own. */
const { blocks } = fc.letrec<{ blocks: string[]; block: string[] }>((tie) => ({
  blocks: fc.array(tie('block'), { minLength: 1, maxLength: 3 }).map((all) => all.flatMap((each) => [...each, ''])),
  block: fc.oneof(
    { maxDepth: 3 },
    fc
      .tuple(fc.constantFrom('```', '````', '~~~'), fc.constantFrom('sh', 'md'), spaces(3), spaces(3), fc.boolean())
      .map(([fence, language, before, beforeEnd, hasText]) => [
        ...(hasText ? ['Words'] : []),
        ...indented([fence + language, '$ echo @'], before),
        ...['    ```', '    ~~~', '> ```', '$ echo @'].map((line) => before + line),
        beforeEnd + fence,
      ]),
    fc.constant('Words').map((line) => [line]),
    tie('blocks').map((lines) => ['### Code', ...indented(lines, '    ')]),
    tie('blocks').map((lines) => ['~~~~~~md', ...indented(lines, '    '), '~~~~~~']),
    tie('blocks').map((lines) => indented(lines, '> ')),
    fc
      .tuple(tie('blocks'), fc.constantFrom('- ', '*   ', '1. ', ' 12) '))
      .map(([lines, marker]) => indented(['Item', '', ...lines], marker, ' '.repeat(marker.length))),
  ),
}));

test('random lists, quotes and indented code play the commands of the blocks that marked finds', () => {
  const agrees = (lines: string[], hasTabs: boolean) => {
    let count = 0;
    const spaced = lines.join('\n').replaceAll('@', () => String(count++));
    // marked counts a tab as four spaces wherever it stands, so it gets the same columns in spaces.
    const text = hasTabs ? spaced.replace(/^(?: {4})+/gm, ({ length }) => '\t'.repeat(length / 4)) : spaced;
    const expected: string[] = [];
    marked.walkTokens(marked.lexer(spaced), (token) => {
      if (token.type === 'code' && token.lang === 'sh') expected.push(...(token.text.match(/echo \d+/g) ?? []));
    });
    expect(played(text), text).toEqual(expected);
  };
  fc.assert(fc.property(blocks, fc.boolean(), agrees), { seed: 13, numRuns: 300 });
});
