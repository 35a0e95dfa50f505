import { expect, test } from 'vitest';
import { breakCommands } from '../../../src/ui/ink/parts/exam/break-commands.ts';
import { codeLines } from '../../../src/ui/words/markdown-lines.ts';

test('a long command is continued with a backslash, outside its quotes', () => {
  expect(breakCommands("$ cat file | sed 's/a: b/a: c/' > new", 28)).toBe(
    "$ cat file | sed \\\n    's/a: b/a: c/' > new",
  );
});

test('a wrapped line of YAML keeps its indentation', () => {
  expect(codeLines('    - { name: cache, emptyDir: {} }', 26, { paint: (_style, text) => text })).toEqual([
    '      - { name: cache,',
    '        emptyDir: {} }',
  ]);
});
