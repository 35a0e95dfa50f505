import fc from 'fast-check';
import { expect, test } from 'vitest';
import { documentClick, drawDocument } from '../../../../../src/ui/ink/text-editor/draw-document.ts';
import { createTheme } from '../../../../../src/ui/ink/theme.ts';
import { moveCursor, openDocument } from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { cells } from '../../../../../src/ui/words/line.ts';
import { ctrl, keys, screenOf, type } from './editing.ts';

const theme = createTheme({ hasColour: true, isAscii: false });
const numbered = (count: number) => Array.from({ length: count }, (_, index) => `key${index + 1}: value\n`).join('');

test('the smallest editor shows the file, its state, and how to save and leave', () => {
  const document = type(openDocument('a: 1\n', '/root/web.yaml'), 'b');
  expect(screenOf(document, 40, 8)).toEqual([
    ' /root/web.yaml                modified',
    '  1 ba: 1',
    '  2',
    '',
    '',
    '',
    '',
    ' Ctrl-S save  Ctrl-X leave',
  ]);
  expect(screenOf(document, 40, 8, 'es').at(-1)).toBe(' Ctrl-S guardar  Ctrl-X salir');
  expect(screenOf(type(document, keys.esc), 40, 8, 'es').at(-1)).toBe(' ¿Guardar los cambios?  S sí  N no');
  expect(screenOf(type(document, `${ctrl('w')}zz\r`))[0]).toMatch(/Not found$/);
});

test('keys, values and comments of YAML have their own colours', () => {
  const [, , line] = drawDocument(openDocument('\n- url: "http://a#b" # why\n', 'a.yml'), 60, 10, theme, 'en');
  expect(line).toContain(
    `- ${theme.paint('accent', 'url:')}${theme.paint('good', ' "http://a#b" ')}${theme.paint('dim', '# why')}`,
  );
});

test('PageDown and PageUp move the view with the cursor', () => {
  const paged = type(openDocument(numbered(40), 'a.yaml'), keys.pageDown.repeat(2));
  expect(screenOf(paged)[1]).toBe(' 13 key13: value');
  expect(screenOf(type(paged, keys.pageUp))[1]).toBe('  7 key7: value');
});

test('a long line scrolls sideways to the cursor', () => {
  const document = openDocument(`start${'-'.repeat(200)}end\n`, 'a.txt');
  expect(screenOf(document)[1]).toMatch(/^ {2}1 start-+…$/);
  expect(screenOf(type(document, keys.end))[1]).toMatch(/^ {2}1 …-+end$/);
});

test('any text fills the editor exactly, shows one cursor that a click finds, and cannot control the terminal', () => {
  const piece = fc.constantFrom(
    'a',
    ': ',
    '世界',
    '😀',
    '\t',
    '\r',
    '\n',
    '\x1b[2J',
    '\x1b[31m',
    '\x9b',
    '\u202e',
    'x'.repeat(50),
  );
  const [size, place] = [fc.constantFrom([40, 8], [60, 10], [200, 55]), fc.nat(200)];
  fc.assert(
    fc.property(
      fc.array(piece, { maxLength: 60, size: 'max' }),
      size,
      fc.nat(3),
      place,
      (pieces, [width, height], line, column) => {
        const document = moveCursor(openDocument(pieces.join(''), 'a\x1b[2J.yaml'), line, column);
        const rows = drawDocument(document, width, height, theme, 'es');
        expect(rows.map(cells)).toEqual(Array(height).fill(width));
        expect(rows.join('').replace(/\x1b\[(?!31m)[\d;]+m/g, '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
        const row = rows.findLastIndex((each) => each.includes('\x1b[7m'));
        const clicked = documentClick(document, width, height, row, cells(rows[row]?.split('\x1b[7m')[0] ?? ''));
        expect(clicked && 'line' in clicked && moveCursor(document, clicked.line, clicked.column).cursor).toBe(
          document.cursor,
        );
      },
    ),
    { numRuns: 300 },
  );
});

test.each(['en', 'es'] as const)('a click on the foot presses the key that is written there (%s)', (language) => {
  const document = type(openDocument('', 'a.yaml'), 'a');
  const click = (shown: typeof document, label: string) =>
    documentClick(shown, 60, 10, 9, screenOf(shown, 60, 10, language)[9]?.indexOf(label) ?? -1, language);
  expect(click(document, 'Ctrl-X')).toEqual({ key: 'ctrl+x' });
  expect(click(type(document, keys.esc), 'N no')).toEqual({ key: 'n' });
});

test.each([
  ['many lines', numbered(60_000)],
  ['one line', `a: ${'世x'.repeat(500_000)}\n`],
])('typing at the end of 1 MB in %s stays quick', (_name, text) => {
  let document = moveCursor(openDocument(text, 'a.yaml'), text.split('\n').length - 2, text.length);
  const start = process.cpuUsage();
  for (const key of 'twenty typed letters') {
    document = type(document, key);
    screenOf(document, 200, 55);
  }
  expect(screenOf(document, 200, 55).join('')).toContain('letters');
  expect(process.cpuUsage(start).user / 20_000).toBeLessThan(100);
});
