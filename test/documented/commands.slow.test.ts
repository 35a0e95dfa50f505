/** Runs the documented command lines with the built program. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { commands, tutorCommand } from '../../src/host/cli/commands.ts';
import { removeTemporaryFolder, run } from '../support/run-line.ts';
import { COMMANDS } from './commands.ts';
import { misfits } from './shape.ts';

afterAll(removeTemporaryFolder);

describe.concurrent('command lines', () => {
  test.each(COMMANDS)('$line', async ({ line, status, prints = status === 0 ? 'text' : 'nothing' }) => {
    const { out, errors, ...ended } = await run(line);
    expect({ ...ended, errors }).toEqual({ status, errors: expect.any(String) });
    // `learn` lists the lessons that match an unknown id below its sentence.
    const sentence = errors.replace(/ These (?:match best|come nearest):\n( {2}\S.*\n)+Open one by its id: .*/, '');
    if (status === 2) expect(sentence).toMatch(/^k8s-descompuesto: .+\n$/);
    if (prints === 'text') expect(out).toMatch(/\S/);
    else if (prints === 'nothing') expect(out).toBe('');
    else expect(misfits(prints, JSON.parse(out))).toEqual([]);
  });
});

test('the table has each command, and the shape of what each prints with --json', () => {
  const missing = commands.filter(({ flags, name }) => {
    const rows = COMMANDS.filter(({ line }) => new RegExp(`k8s-descompuesto ${name}\\b`).test(line));
    const printsJson = flags.some((flag) => flag.name === 'json' || flag.name === 'output');
    return !rows.some(({ prints }) => !printsJson || typeof prints === 'object');
  });
  expect(missing.map(({ name }) => name)).toEqual([]);
});

test('each flag that the docs show exists', () => {
  const pages = [
    'README.md',
    'SECURITY.md',
    ...readdirSync('docs')
      .filter((name) => name.endsWith('.md'))
      .map((name) => `docs/${name}`),
  ];
  const names = commands.map(({ name }) => name).join('|');
  const shown = new RegExp(
    `(?:(?<=^|\`|npx |[$|] )k8s-descompuesto(?: (${names}))?|\`(${names}))((?: [^\\s\`|;&'"]+)*)`,
    'gm',
  );
  const used = pages.flatMap((page) =>
    [...readFileSync(page, 'utf8').matchAll(shown)].flatMap(([, afterProgram, alone, words = '']) =>
      [...words.matchAll(/ --([a-z-]+)/g)].map(([, flag]) => ({ page, name: afterProgram ?? alone, flag })),
    ),
  );
  const isKnown = ({ flag, name }: (typeof used)[number]) =>
    ['help', 'version'].includes(flag!) ||
    (commands.find((each) => each.name === name) ?? tutorCommand).flags.some((each) => each.name === flag);
  expect(used.length).toBeGreaterThan(100);
  expect(used.filter((each) => !isKnown(each))).toEqual([]);
});
