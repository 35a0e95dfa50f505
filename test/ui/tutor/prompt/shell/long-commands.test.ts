/** Commands of several lines, and other Markdown of tutorials, in the renderers of all media. */
import { expect, test } from 'vitest';
import { html } from '../../../../../src/host/cli/export/html.ts';
import { safeMarkdown } from '../../../../../src/host/cli/export/markdown.ts';
import { commandBlock } from '../../../../../src/lessons/texts/commands-in.ts';
import { laptopPrompt } from '../../../../../src/shell/laptop/prompt/laptop-prompt.ts';
import { createTheme } from '../../../../../src/ui/ink/theme.ts';
import { paginate } from '../../../../../src/ui/ink/work/pages.ts';
import { spoken } from '../../../../../src/ui/plain/plain-screen.ts';
import { splitQuestion } from '../../../../../src/ui/tutor/modes/lesson/view/sentences.ts';
import {
  firstLineOf,
  withContinuedPrompts,
  withShortCommands,
} from '../../../../../src/ui/tutor/prompt/shell/long-commands.ts';
import { richOf } from '../../../../../src/ui/web/frame/rich.ts';
import { blocksOf } from '../../../../../src/ui/web/screens/shell.ts';
import { composeMarkdown } from '../../../../../src/ui/words/markdown-lines.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const note = 'cat <<-END\n\t> quoted\n\n$ no command\n\tEND';
const block = commandBlock([note, 'ls']);
const manifest = ['kubectl apply -f - <<END', ...Array.from({ length: 30 }, (_, at) => `  field${at}: value`), 'END'];
const printed = (command: string) => (laptopPrompt + withContinuedPrompts(command)).split('\n');

test('a click or a tap takes the whole command, with its tabs and empty lines', () => {
  const [page] = paginate(block, { width: 40, rows: 20, lastRows: 20 }, theme);
  expect(page?.rows.map(({ command }) => [command?.index, command?.line])).toEqual([
    ...Array.from({ length: 5 }, () => [0, note]),
    [1, 'ls'],
  ]);
  expect(richOf(block)).toEqual([{ command: note }, { command: 'ls' }]);
});

test('a handout, an export and a screen reader have the command without the second prompt', () => {
  expect(html(block)).toContain('$ cat &lt;&lt;-END\n\t&gt; quoted\n\n$ no command\n\tEND\n$ ls');
  expect(safeMarkdown(block)).toBe(`\`\`\`sh\n$ ${note}\n$ ls\n\`\`\``);
  expect(spoken(block).map((line) => line.trim())).toEqual(['$ cat <<-END', '> quoted', '$ no command', 'END', '$ ls']);
});

test('a long manifest fills the pages below its heading, and is offered on the last one', () => {
  const pages = paginate(
    `### Apply\n\n${commandBlock([manifest.join('\n')])}`,
    { width: 40, rows: 12, lastRows: 12 },
    theme,
  );
  expect(pages.map(({ commands, rows }) => [rows.length, commands])).toEqual([
    [12, 0],
    [12, 0],
    [9, 1],
  ]);
});

test('a button names a command by its first line, with the lines that a backslash joins to it', () => {
  expect([note, 'ls \\\n  -l \\\n  /tmp'].map(firstLineOf)).toEqual(['cat <<-END …', 'ls -l /tmp']);
});

test('the big screen shows a long manifest in five rows, and leaves short commands and output alone', () => {
  const shown = withShortCommands([...printed(manifest.join('\n')), 'pod/web created']);
  expect(shown).toHaveLength(7);
  expect(shown[1]).toMatch(/^> field0: value · field1: value/);
  const quotes = ['diff', ...manifest.map((line) => `> ${line}`)];
  for (const lines of [printed(note), quotes]) expect(withShortCommands(lines)).toEqual(lines);
});

test('the page’s output tells the lines of a command from what it prints', () => {
  expect(blocksOf([...printed('cat <<END\na\nEND'), 'a'], '')).toMatchObject([
    { command: '$ cat <<END\na\nEND', text: 'a' },
  ]);
});

test('the terminal wraps a wide table and shows HTML as text', () => {
  const table = '| Field | Meaning |\n|-|-|\n| replicas | how many pods keep running |';
  expect(composeMarkdown(`<div>Hello</div>\n\n${table}`, 26, theme).map((line) => line.trimEnd())).toEqual([
    '<div>Hello</div>',
    '',
    'Field     Meaning',
    'replicas  how many pods',
    '          keep running',
  ]);
});

test('a heading that asks is the question of its step', () => {
  expect(['### What now?', '### Now'].map(splitQuestion)).toEqual([
    ['', 'What now?'],
    ['### Now', ''],
  ]);
});
