/** Makes every mistake of one line in the café's solutions, and reads what saving the file says. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import { isSampling, oneIn, sweep } from '../../../support/sweep.ts';
import { clusterWith } from './saving.ts';

const folder = fileURLToPath(new URL('../../../../lessons-content/projects/01-my-cafe', import.meta.url));
const files = loadLessons(nodeFiles, [folder]).lessons[0]!.project!.stages.flatMap(({ solution }) =>
  Object.values(solution),
);
const documents = [...new Set(files.flatMap((file) => file.split('---\n')))];

const otherCase = (letter: string) => (letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase());
const mistakes: Record<string, (line: string) => string[]> = {
  'indent by 1': (line) => [` ${line}`],
  'indent by 2': (line) => [`  ${line}`],
  'outdent by 1': (line) => [line.replace(/^ /, '')],
  'outdent by 2': (line) => [line.replace(/^ {2}/, '')],
  'drop the dash': (line) => [line.replace(/^( *)- /, '$1')],
  'blank the dash': (line) => [line.replace(/^( *)-/, '$1 ')],
  'drop the line': () => [],
  'case of the key': (line) => [line.replace(/[a-z]/i, otherCase)],
  'case of the value': (line) => [line.replace(/(?<=: \[?)[a-z]/i, otherCase)],
};

function* mistakesIn(document: string) {
  const lines = document.trimEnd().split('\n');
  for (const [index, line] of lines.entries())
    for (const [name, make] of Object.entries(mistakes))
      if (make(line)[0] !== line)
        yield {
          name: `${name}: ${line}`,
          line: index + 1,
          text: `${lines.toSpliced(index, 1, ...make(line)).join('\n')}\n`,
        };
}

const states: [string, boolean][] = [
  ['new', false],
  ['existing', true],
];

test.each(sweep(states, ([, exists]) => !exists))(
  'for %s objects, the message is within one line of the mistake, and has no structure of Go',
  async (name, exists) => {
    const refused = [];
    for (const document of documents) {
      const save = await clusterWith(exists ? document : '');
      for (const mistake of sweep([...mistakesIn(document)], oneIn(23))) {
        const said = await save(mistake.text);
        if (said)
          refused.push({ ...mistake, said: said.en, isNear: Math.abs((said.place?.line ?? -9) - mistake.line) <= 1 });
      }
    }
    const near = refused.filter(({ isNear }) => isNear).length;
    console.log(`${name} objects: ${near} of ${refused.length} refused mistakes are found within one line`);
    expect(refused.length).toBeGreaterThan(isSampling ? 45 : 100);
    expect(near / refused.length).toBeGreaterThan(0.9);
    expect(
      refused.filter(({ said }) => /map\[|Go struct|Go value|unmarshal|\w\.[A-Z]\w+\{|\{"|\(nil\)|regex/.test(said)),
    ).toEqual([]);
  },
  900_000,
);
