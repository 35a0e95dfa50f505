/** Exactly which pieces the readers find in a demo, and which steps these make. In the texts, ´ is a backtick and ¶ ends a line. */
import { describe, expect, test } from 'vitest';
import { textOfDemo } from '../../../../src/lessons/format/demo/demo-text.ts';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import type { Piece, Warn } from '../../../../src/lessons/format/demo/pieces.ts';
import { readMarkdown } from '../../../../src/lessons/format/demo/read-markdown.ts';
import { readScript } from '../../../../src/lessons/format/demo/read-script.ts';
import { formatSchemaError, type SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const plain = (text: string) => text.replaceAll('´', '`').replaceAll('¶', '\n');
const sh = (...lines: string[]) => ['´´´sh', ...lines, '´´´'].join('¶');

function inShort(piece: Piece): string {
  if (piece.kind === 'text') return piece.markdown;
  if (piece.kind === 'command') return `${piece.line}${piece.isOffstage ? ' unseen' : ''}$ ${piece.text}`;
  return Object.values(piece).join(' ');
}

/** @returns the pieces, and then the line and the first words of each warning */
function found(text: string, read: (lines: string[], warn: Warn) => Piece[]): string[] {
  const warnings: string[] = [];
  const pieces = read(plain(text).split('\n'), (line, message) =>
    warnings.push(`${line}! ${message.en.split(/[,;]/)[0]}`),
  );
  return [...pieces.map(inShort), ...warnings];
}

const [NOT_A_VOTE, NOT_PLAYED] = ['this list is shown as text', 'this block looks like commands'];
const OUTPUT = 'this line is taken for output';
const SPEAKER = 'this line begins a speaker note';

test.each<[string, string[]]>([
  ['One¶===¶Two¶---¶***¶### Three ##', ['heading 1 One', 'heading 2 Two', 'rule', 'heading 3 Three']],
  ['a¶b¶---¶- c¶---', ['a¶b', 'rule', '- c', 'rule']],
  ['¶  a¶   b¶ c¶[a]: b', ['a¶ b¶ c']],
  ['a <!-- one -->¶b¶¶c', ['a¶b', 'note one', 'c']],
  ['<!-- one -->¶a¶¶b <!---->', ['note one', 'a¶¶b']],
  ['Run ´ls´{{exec}}¶´id´{{exec}}', ['Run ´ls´', '1$ ls', '2$ id']],
  ['a¶    kubectl get¶¶    words¶¶kubectl get', ['a¶    kubectl get¶¶    words¶¶kubectl get']],
  [`${sh('ls')}¶´´´text¶NAME¶´´´¶´´´yaml¶a: b¶´´´`, ['2$ ls', '´´´yaml¶a: b¶´´´']],
  [`${sh('ls')}¶Text¶´´´text¶NAME¶´´´`, ['2$ ls', 'Text', '´´´text¶NAME¶´´´']],
  [`${sh('ls')}¶´´´text¶own --flag¶´´´`, ['2$ ls', '´´´text¶own --flag¶´´´', `4! ${NOT_PLAYED}`]],
  ['´´´text¶NAME¶kubectl get¶´´´¶´´´text¶words¶´´´', ['´´´text¶NAME¶kubectl get¶´´´', '´´´text¶words¶´´´']],
  ['´´´yaml¶own --flag¶# offstage¶´´´', ['´´´yaml¶own --flag¶# offstage¶´´´']],
  [sh('1-up.sh', 'ls'), ['2$ 1-up.sh', '3$ ls']],
  ['´´´¶1-up.sh¶´´´', ['´´´¶1-up.sh¶´´´', `1! ${NOT_PLAYED}`]],
  [sh('# Only words'), ['´´´¶# Only words¶´´´']],
  [`´´´´md¶${sh('$ ls')}¶´´´´`, ['´´´´md¶    ´´´sh¶    $ ls¶    ´´´¶´´´´']],
  [sh('# Before', '  ls', '', '# After'), ['Before', '3$ ls', 'After']],
  [sh('# A', '$ ls', 'output', '# of the output', '', '# B', '$ id'), ['A', '3$ ls', 'B', '8$ id', `4! ${OUTPUT}`]],
  [sh('words', '$ ls'), ['3$ ls', `2! ${OUTPUT}`]],
  [sh('own --flag', '$ ls'), ['2$ own --flag', '3$ ls']],
  [sh('echo a \\', '> b'), ['2$ echo a \\¶> b']],
  [sh('$ echo a \\', 'b \\', '> c'), ['2$ echo a \\¶b \\¶> c']],
  ['´´´console¶# Words¶# ls¶´´´', ['Words', '3$ ls']],
  [sh('# <!-- one -->', 'ls', '# A <!-- slowly -->'), ['note one', '3$ ls', 'A']],
  [sh('ls # slowly'), ['2$ ls # slowly']],
  [`<!-- offstage -->¶${sh('# Words', 'ls')}¶${sh('id')}`, ['4 unseen$ ls', '7$ id']],
  [
    '<!-- offstage -->¶¶## A',
    [
      'heading 2 A',
      '1! this directive hides the first commands of the next step',
      '1! this directive hides no command',
    ],
  ],
  ['- [x] a', ['- [x] a', `1! ${NOT_A_VOTE}`]],
  ['Text¶- [ ] a¶- [ ] b¶More', ['Text¶- [ ] a¶- [ ] b¶More', `2! ${NOT_A_VOTE}`]],
  [`- [x] a${'¶- [ ] a'.repeat(8)}`, [`vote ${Array(9).fill('a')} 0`]],
  ['- [ ] a¶¶- [x] b¶  more¶Text', ['vote a,b more 1', 'Text']],
  ['- [x] a¶<!-- one -->¶- [ ] b¶Text¶- [x] c', ['vote a,b 0', 'note one', 'Text¶- [x] c', `5! ${NOT_A_VOTE}`]],
  ['- [ ] a¶<!-- one -->¶- [ ] b¶- [x] c', ['vote a,b,c 2', 'note one']],
  ['- [ ] a¶- [x] b¶<!-- one -->¶- [x] c¶- [ ] d', ['vote a,b 1', 'note one', 'vote c,d 0']],
  ['[a]: b "one"¶See [C].¶[c]: d "two"', ['note one', 'See [C].¶[c]: d "two"']],
  ['´´´md¶[a]: b "one"¶´´´', ['´´´md¶[a]: b "one"¶´´´']],
  ['<!--- a --->¶{/* -b- */}', ['note a', 'note -b-']],
  ['x {/* a */} <!-- b -->', ['x', 'note a', 'note b']],
  ['´<!-- a -->´ ´x <!-- b´ -->', ['´<!-- a -->´ ´x', 'note b´']],
  ['a¶<!-- b¶--> <!-- c¶d¶## E¶f', ['a', 'note b', 'note c¶d', 'heading 2 E', 'f', '3! this comment has no end']],
  ['<!-- a¶´´´¶# b¶´´´¶c', ['note a¶´´´¶# b¶´´´¶c', '1! this comment has no end']],
  ['<!-- a <!-- b -->¶{/* <!-- */}', ['note a <!-- b', 'note <!--', '1! this comment has no end before the next one']],
  [
    '´´´yaml¶<!-- a -->¶´´´sh¶´´´',
    ['´´´yaml¶¶    ´´´sh¶´´´', 'note a', '1! this block has no end before the next one'],
  ],
  ['## A¶Note: a¶### B¶b¶## C', ['heading 2 A', 'note a', 'heading 3 B', 'b', 'heading 2 C', `2! ${SPEAKER}`]],
  ['## A¶Note:¶a¶## C', ['heading 2 A', 'note a', 'heading 2 C']],
  ['Note:¶- [x] a¶- [ ] b', ['vote a,b 0', `1! ${SPEAKER}`]],
  ['Note: a¶´ls´{{exec}}', ['note a', '2$ ls', `1! ${SPEAKER}`]],
  ['## A¶???¶a¶### b¶## C', ['heading 2 A', 'note a¶### b', 'heading 2 C']],
  ['### A¶???¶#### b¶### C', ['heading 3 A', 'note #### b', 'heading 3 C']],
  ['---¶## A¶### B¶Note: a¶#### b', ['rule', 'heading 2 A', 'heading 3 B', 'note a¶#### b', `4! ${SPEAKER}`]],
  ['---¶## A¶## B¶Note: a', ['rule', 'heading 2 A', 'heading 2 B', 'note a', `4! ${SPEAKER}`]],
  ['Note: a¶b¶-----¶c', ['note a¶b', 'rule', 'c']],
  [
    `Note: <!-- slowly -->¶${sh('ls')}¶---`,
    [`note ${sh('ls')}`, 'slowly', 'rule', '2! this block is in a speaker note'],
  ],
])('the Markdown %j', (text, pieces) => {
  expect(found(text, (lines, warn) => readMarkdown(lines, 0, warn))).toEqual(pieces.map(plain));
});

test.each<[string, string[]]>([
  [
    '# clear¶clear¶# pe a¶ls # offstage',
    ['clear', 'rule', 'pe a', '4$ ls # offstage', '4! <!-- offstage --> has no effect among commands'],
  ],
  ['p " Text "¶p "# One"¶pe "# Two"¶pe clear¶p ""¶pe ls', ['Text', 'One', 'Two', '6$ ls']],
  ["pe ls #¶: 'a'¶id # b # c", ['1$ ls', 'note a', '3 unseen$ id', 'note b # c']],
  ['pe ls¶: <<E¶$(id)¶E', ['1$ ls', '2 unseen$ : <<E¶$(id)¶E']],
  ['# p a¶id¶pe ls; id', ['note p a', '2 unseen$ id', '3$ ls', '3 unseen$ id']],
  ['pe a¶quiet() { id; }¶loud() { pe id; }¶quiet¶loud now', ['1$ a', '2 unseen$ id', '3$ id']],
])('the script %j', (text, pieces) => {
  expect(found(text, readScript)).toEqual(pieces.map(plain));
});

describe('a demo', () => {
  const read = (text: string) => readDemo('talk.md', plain(text), [])!;

  test.each<[string, string[]]>([
    [`Text¶${sh('ls')}¶<!-- a -->¶<!-- slowly -->`, ['step slowly note:a']],
    [
      `## A¶<!-- slowly -->¶One¶***¶Two¶***¶Three¶## B¶One¶***¶Two`,
      ['a slowly', 'a-2 slowly', 'a-3 slowly', 'b', 'b-2'],
    ],
    [`## A¶***¶- [x] a¶- [ ] b¶${sh('ls')}¶Text¶## B`, ['a ask', 'a-2 typesAtOnce', 'a-3', 'b']],
    ['## A¶One¶¶***¶<!-- a -->¶<!-- picture: x -->¶## B¶Two¶¶***¶<!-- b -->', ['a', 'b picture note:b¶¶a']],
    ['<!-- a -->¶<!-- picture: x -->¶## 1 2 3 4 5 6 7 8 9', ['1-2-3-4-5-6-7-8 picture note:a']],
  ])('%j has the steps %j', (text, expected) => {
    const { steps, texts } = read(text);
    const flags = ['ask', 'picture', 'slowly', 'typesAtOnce'] as const;
    const noteOf = (id: string) => (texts.en.notes[id] ? `note:${texts.en.notes[id]}` : []);
    expect(
      steps.map((step) => [step.id, flags.filter((flag) => step[flag]), noteOf(step.id)].flat().join(' ')),
    ).toEqual(expected.map(plain));
  });

  test.each<[string, string, string, number]>([
    ['<!-- a -->¶# T¶Short¶## A', 'T', 'Short', 1],
    [`# T¶${'a'.repeat(240)}¶## A`, 'T', 'a'.repeat(240), 1],
    [`# T¶${'a'.repeat(241)}¶## A`, 'T', '', 2],
    [`# T¶Short¶${sh('ls')}`, 'T', '', 1],
    ['# T¶## A¶## B', 'T', '', 2],
    ['Text¶## A', 'A', '', 2],
    ['Text', 'talk.md', '', 1],
    ['---¶title: Own¶---¶# T¶Short¶## A', 'Own', '', 2],
    ['---¶cluster: ha¶---¶# T¶Short¶## A', 'T', 'Short', 1],
    ['---¶# T¶Short¶¶---¶## A', 'T', 'Short', 1],
    ['¶title: Own¶¶---¶Text', 'talk.md', '', 2],
    ['---¶title: Own¶¶Text', 'talk.md', '', 1],
  ])('has a title, a summary and steps (%#)', (text, title, summary, count) => {
    const { steps, texts } = read(text);
    expect([texts.en.title, texts.en.summary, steps.length]).toEqual([title, summary, count]);
  });

  test('has notes for its presenter only if it has any, and its warnings in the order of their lines', () => {
    expect(['Text', 'Text <!-- a -->'].map((text) => read(text).presenter.notes)).toEqual([false, true]);
    expect(read('- [x] a¶¶Text¶<!-- a').demo?.warnings.map(({ line }) => line)).toEqual([1, 4]);
  });

  test.each([
    ['a'.repeat(20_001), /^talk.md:1: this line has more/],
    ['¶<!-- a', /^talk.md:2: this comment has no end/],
    ['---¶a: b: c¶---¶Text', /^talk.md:2: /],
    ['---¶cluster: {workers: many}¶---¶Text', /^talk.md:2: cluster: (?!there is no cluster).*workers/],
  ])('is refused at its line (%#)', (text, complaint) => {
    const complaints: SchemaError[] = [];
    expect([readDemo('talk.md', plain(text), complaints), complaints.map(formatSchemaError)]).toEqual([
      undefined,
      [expect.stringMatching(complaint)],
    ]);
  });

  test('is written again as it was, without its notes', () => {
    const parts = [
      ...[
        '---¶cluster: "ha"¶---',
        '# T',
        'Short',
        '## A',
        '<!-- picture: x y -->',
        'One',
        '***',
        'Two',
        '- [ ] a¶- [x] b',
      ],
      ...['Three', sh('$ ls'), '<!-- offstage -->', sh('$ id'), '## B', 'Four', '<!-- slowly -->'],
    ];
    const text = `${parts.join('¶¶')}¶`;
    expect(textOfDemo(read(`${text}<!-- a note -->`))).toBe(plain(text));
    expect(textOfDemo(read('Text'))).toBe(plain('---¶cluster: "small"¶---¶¶# talk.md¶¶Text¶'));
  });
});

test.each([150, 2_400])(
  'a command with %i nested conditions gets one warning, and its ends are no commands',
  (depth) => {
    const nested = `${'if true; then¶'.repeat(depth)}ls¶${'fi¶'.repeat(depth)}`;
    expect(found(sh('pwd', nested), (lines, warn) => readMarkdown(lines, 0, warn)).slice(0, 2)).toEqual([
      '2$ pwd',
      '3! this command has too much nesting',
    ]);
  },
);
