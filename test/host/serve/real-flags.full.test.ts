/** The commands of kubectl and helm declare the flags that the real ones list in their help. */
import { expect, test } from 'vitest';
import { commands, GLOBAL_FLAGS } from '../../../src/shell/laptop/commands/helm/command-table.ts';
import { flagsOf } from '../../../src/sim/k8s/kubectl/commands.ts';
import { type FlagSpec, globalFlags, parseSpecs } from '../../../src/sim/k8s/kubectl/flags.ts';
import { kubectlPaths } from '../../rules/support/tool-commands.ts';
import { NEWER_FLAGS } from './kubectl-versions.ts';
import { runReal } from './real-tools.ts';

async function differences(tool: 'kubectl' | 'helm', words: string, specs: readonly FlagSpec[]): Promise<string[]> {
  const { stdout } = await runReal(tool, words.split(' '), '/dev/null');
  const list = stdout.split(/^(?:Options|Flags|The following options).*$/m)[1] ?? '';
  const real = [...list.matchAll(/^\s+(?:-(\w), )?--([\w-]+)/gm)].map(([, short = '', name]) => `${short} --${name}`);
  const spelling = ({ short, name }: FlagSpec) => `${short} --${name}`;
  const shown = specs.filter(({ hidden, name }) => !hidden && name !== 'help').map(spelling);
  return [
    ...real.filter((flag) => !specs.map(spelling).includes(flag)).map((flag) => `${words}: lacks ${flag}`),
    ...shown.filter((flag) => !real.includes(flag)).map((flag) => `${words}: invents ${flag}`),
  ];
}

test('kubectl', { timeout: 180_000 }, async () => {
  const found = await differences('kubectl', 'options', parseSpecs(globalFlags));
  const paths = kubectlPaths().filter((each) => each !== 'options' && each !== 'alpha');
  for (const path of paths) found.push(...(await differences('kubectl', `${path} --help`, flagsOf(path))));
  expect(found).toEqual(NEWER_FLAGS);
});

test('helm', { timeout: 180_000 }, async () => {
  const found: string[] = [];
  for (const [path, { flags }] of commands)
    found.push(...(await differences('helm', `${path} --help`, [...flags, ...parseSpecs(GLOBAL_FLAGS)])));
  expect(found).toEqual([]);
});
