/** Everyday lines give the status and output that the releases gave, except for the listed corrections. `record.ts` made the recordings. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { program } from '../run-line.ts';
import { CORRECTIONS } from './corrections.ts';
import { FILES, linesOf, type Played, play } from './play.ts';

const folder = join(import.meta.dirname, 'recorded');
const releases = readdirSync(folder).map((name) => {
  const recorded: Readonly<Record<string, Played>> = JSON.parse(readFileSync(join(folder, name), 'utf8'));
  return { version: name.replace('.json', ''), recorded };
});

describe.each(FILES)('%s', (file) => {
  let today: Promise<Played> | undefined;
  // A file of corrections is recorded only from the release before them.
  const withFile = releases.filter(({ recorded }) => file in recorded);
  test.each(withFile)('gives what $version gave', { timeout: 180_000 }, async ({ version, recorded }) => {
    const expected = recorded[file]?.map((then, at) => {
      const correction = CORRECTIONS.find(({ line, wrongIn }) => then.line.includes(line) && wrongIn.includes(version));
      if (correction === undefined) return then;
      const { right } = correction;
      const corrected =
        typeof right === 'string'
          ? releases.find((each) => each.version === right)?.recorded[file]?.[at]
          : { line: then.line, ...right };
      expect(corrected, 'a correction that changes nothing').not.toEqual(then);
      return corrected;
    });
    today ??= play(program, file);
    expect(await today).toEqual(expected);
  });
});

test('each correction is about one line', () => {
  const lines = FILES.flatMap(linesOf);
  for (const { line } of CORRECTIONS)
    expect(
      lines.filter((each) => each.includes(line)),
      line,
    ).toHaveLength(1);
});
