import { expect, test } from 'vitest';
import { commands, GLOBAL_FLAGS } from '../../../../src/shell/laptop/commands/helm/command-table.ts';
import { meaningOf } from '../../../../src/shell/laptop/commands/helm/flag-meanings.ts';
import { helpFor } from '../../../../src/shell/laptop/commands/helm/help.ts';
import { parseSpecs } from '../../../../src/sim/k8s/kubectl/flags.ts';

test('every flag in the help has a description', () => {
  const undescribed = [...commands].flatMap(([path, { flags }]) =>
    [...flags, ...parseSpecs(GLOBAL_FLAGS)]
      .filter(({ hidden, name }) => !hidden && meaningOf(path, name) === undefined)
      .map(({ name }) => `${path} --${name}`),
  );
  expect(undescribed).toEqual([]);
});

test.each([
  ['upgrade', /--version string +the chart's version, such as 1\.2\.3/],
  ['package', /--version string +replace the chart's version\n/],
  ['upgrade', /--history-max int +.* \(default 10\)\n/],
  ['upgrade', /--verify +.* \(not simulated\)\n/],
])('helm %s --help has %s', (path, line) => {
  expect(helpFor(path)).toMatch(line);
});
