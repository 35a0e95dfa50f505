import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { clusterRemark } from '../../../src/ui/cluster/cluster-map.ts';
import { createTheme, decideAscii, decideColour } from '../../../src/ui/ink/theme.ts';
import { outputOf } from '../../../src/ui/ink/work/output.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { createScrollback, print, type Scrollback } from '../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { ProgressStore, readProgress } from '../../../src/ui/tutor/saving/progress/progress-store.ts';
import { cells, clip, neutralise, toWidth, wrap } from '../../../src/ui/words/line.ts';
import { composeMarkdown } from '../../../src/ui/words/markdown-lines.ts';

const plain = createTheme({ hasColour: false, isAscii: false });
const bare = (lines: readonly string[]) => lines.map((text) => text.replace(/\x1b\[[0-9;]*m/g, ''));
const visibleRows = (scrollback: Scrollback, width: number, height: number) =>
  outputOf(scrollback, width, height, plain).rows.map(({ text }) => text);

test('lines are cut and padded by cells, with wide characters and colours', () => {
  expect(toWidth('日本語', 5)).toBe('日本…');
  expect(cells(toWidth('\x1b[31m日本語 long\x1b[39m', 6))).toBe(6);
  expect(clip('short', 10)).toBe('short');
  expect(toWidth('', 3)).toBe('   ');
  expect(wrap('a long-word-that-does-not-fit b', 8)).toEqual(['a', 'long-wor', 'd-that-d', 'oes-not-', 'fit b']);
});

test('control characters become symbols; our own colours can be kept', () => {
  expect(neutralise('a\x1b]52;c;x\x07b\tc\x9bd')).toBe('a␛]52;c;x␇b     c␡d');
  expect(neutralise('\x1b[31mred\x1b[39m')).toBe('␛[31mred␛[39m');
  expect(neutralise('\x1b[31mred\x1b[39m\x1b[2J', true)).toBe('\x1b[31mred\x1b[39m␛[2J');
});

test('the scrollback wraps, scrolls and has a maximum length', () => {
  const scrollback = createScrollback();
  print(scrollback, 'one\r\ntwo');
  print(scrollback, ' more\nabcdefghij\n');
  expect(visibleRows(scrollback, 8, 10)).toEqual(['one', 'two more', 'abcdefgh', 'ij']);
  scrollback.offset = 1;
  expect(visibleRows(scrollback, 8, 2)).toEqual(['two more', 'abcdefgh']);
  for (let row = 0; row < 20_000; row++) print(scrollback, `row ${row}\n`);
  expect(scrollback.lines.length).toBeLessThanOrEqual(5_001);
  print(scrollback, '\x1b[H\x1b[2Jclean');
  expect(visibleRows(scrollback, 8, 5)).toEqual(['clean']);
});

describe('output that is wider than the pane', () => {
  const shown = (text: string, width: number) => {
    const scrollback = createScrollback();
    print(scrollback, text);
    return visibleRows(scrollback, width, 20).map((row) => row.trimEnd());
  };

  test('is cut at the edge if it has a frame, and its first column alone is too wide', () => {
    expect(shown('+------------+\n| NAME       |', 10)).toEqual(['+--------…', '| NAME   …']);
  });

  test('is wrapped between words if it is a sentence', () => {
    const event = '12s   Warning   FailedScheduling   0/4 nodes are available: insufficient cpu';
    expect(shown(event, 70)).toEqual([
      '12s  Warning  FailedScheduling  0/4 nodes are available: insufficient',
      '                                cpu',
    ]);
    expect(shown(event, 50)).toEqual([
      '12s  Warning  FailedScheduling  0/4 nodes are',
      '    available: insufficient cpu',
    ]);
    expect(shown('  - the server refused it', 16)).toEqual(['  - the server', '  refused it']);
    expect(shown('a'.repeat(12), 10)).toEqual(['a'.repeat(10), 'aa']);
  });

  test('tabs stop at every eighth column, even if the line was printed in pieces', () => {
    expect(shown('real\t0m1s\nsys\t0m0s', 40)).toEqual(['real    0m1s', 'sys     0m0s']);
    const scrollback = createScrollback();
    print(scrollback, 'Address:');
    print(scrollback, '\t10.96.0.10');
    expect(scrollback.lines).toEqual(['Address:        10.96.0.10']);
  });
});

test('Markdown is rendered: headings, styles inside words, lists, code, quotes, tables', () => {
  const lines = bare(
    composeMarkdown(
      '# Title\n\nA **bo**ld `kubectl get <x>` word.\n\n1. first item that wraps\n2. second\n\n- a\n- b\n\n```\n  code  here\n```\n\n> quoted\n\n| a | b |\n|---|---|\n| 1 | 2 |\n',
      22,
      plain,
    ),
  );
  expect(lines).toEqual([
    'Title',
    '',
    'A bold kubectl get <x>',
    'word.',
    '',
    '1. first item that',
    '   wraps',
    '2. second',
    '',
    '• a',
    '• b',
    '',
    '    code  here',
    '',
    '▌ quoted',
    '',
    'a  b',
    '1  2',
  ]);
});

test('a link shows its address once', () => {
  expect(bare(composeMarkdown('http://web and [this](http://a)', 40, plain))).toEqual([
    'http://web and this (http://a)',
  ]);
});

test('control characters in Markdown are made visible', () => {
  expect(composeMarkdown('a \x1b]0;title\x07 b', 40, plain).join('\n')).not.toMatch(/\x1b\]|\x07/);
});

test('NO_COLOR, FORCE_COLOR, CLICOLOR, TERM=dumb and pipes decide the colours', () => {
  expect(decideColour({}, true)).toBe(true);
  expect(decideColour({}, false)).toBe(false);
  expect(decideColour({ NO_COLOR: '1' }, true)).toBe(false);
  expect(decideColour({ NO_COLOR: '' }, true)).toBe(true);
  expect(decideColour({ FORCE_COLOR: '1', NO_COLOR: '1' }, false)).toBe(true);
  expect(decideColour({ FORCE_COLOR: '0' }, true)).toBe(false);
  expect(decideColour({ FORCE_COLOR: 'no' }, true)).toBe(false);
  expect(decideColour({ CLICOLOR: '0' }, true)).toBe(false);
  expect(decideColour({ CLICOLOR: '1' }, false)).toBe(false);
  expect(decideColour({ CLICOLOR_FORCE: '1', TERM: 'dumb' }, false)).toBe(true);
  expect(decideColour({ CLICOLOR_FORCE: '0' }, false)).toBe(false);
  expect(decideColour({ CLICOLOR_FORCE: '1', NO_COLOR: '1' }, true)).toBe(false);
  expect(decideColour({ TERM: 'dumb' }, true)).toBe(false);
  expect(decideAscii({ LANG: 'C' })).toBe(true);
  expect(decideAscii({ LANG: 'es_ES.UTF-8' })).toBe(false);
  expect(decideAscii({})).toBe(false);
  expect(['1', '0', ''].map((K8SD_ASCII) => decideAscii({ K8SD_ASCII, LANG: 'C.UTF-8' }))).toEqual([
    true,
    false,
    false,
  ]);
});

const someProgress = {
  version: 1,
  lessons: { 'first-look': { step: 2, done: false, unaided: [7] } },
  kept: 'whatever',
};

test('progress is saved and read back, including unknown fields', () => {
  const directory = join(mkdtempSync(join(tmpdir(), 'k8sd-')), 'deep', 'state');
  expect(readProgress(nodeFiles, directory).state).toBe('new');
  new ProgressStore(nodeFiles, directory).join(someProgress);
  expect(readProgress(nodeFiles, directory)).toEqual({ state: 'read', progress: someProgress });
});

test('a directory that cannot be written gives an error message, not an exception', () => {
  const store = new ProgressStore(nodeFiles, '/proc/nowhere');
  store.join(someProgress);
  const { problem } = store;
  expect(problem && textFor('en').save.problem(problem)).toMatch(
    /^\/proc\/nowhere\/progress\.json cannot be saved: .+\.$/,
  );
  expect(problem && textFor('es').save.problem(problem)).toMatch(/^No se puede guardar \/proc\/nowhere/);
});

test('a load balancer is not listed as a Kubernetes node', () => {
  const part = (host: string, name: string) => ({
    id: `${host}/${name}`,
    host,
    name,
    health: 'good' as const,
    state: 'running' as const,
  });
  const machine = (name: string, program: string) => ({
    name,
    role: 'control-plane' as const,
    health: 'good' as const,
    state: 'Ready' as const,
    parts: [part(name, program)],
  });
  const nodes = [machine('lb', 'haproxy'), machine('cp-1', 'kubelet')];
  const view = { name: 'ha', nodes, pods: [], services: 0 };
  expect(clusterRemark(view, 'en')).toMatch(/^1 node ·/);
});

test('invisible format characters take no cell', () => {
  expect(['e\u200b', 'e\u202e', 'e\u200d'].map(cells)).toEqual([1, 1, 1]);
});
