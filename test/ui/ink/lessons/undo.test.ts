/** `undo` takes back a change, but never deletes a text that the learner has written. */
import { expect, test } from 'vitest';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';

const booted = createWorld(NAMED_CLUSTERS.single, 1);
booted.advance(60_000_000);

/** @returns the output of the last line, and the files that each `undo` has named */
async function play(lines: readonly string[]) {
  const { gateway, shell, world } = enter(booted.fork());
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  const named: (string[] | undefined)[] = [];
  let output = '';
  for (const line of lines) {
    output = '';
    if (line === 'undo') named.push(cluster.undo()?.kept.map(({ path }) => path));
    else await cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
  }
  return [output, named];
}

test.each<[string[], string, (string[] | undefined)[]]>([
  [['mkdir kept', 'mkdir notes && touch notes/a', 'undo', 'ls'], 'kept\n', [[]]],
  [
    ['fault inject power node-1', 'ls', 'mkdir d; echo mine > d/a', 'undo', 'undo', 'undo', 'cat d/a; fault heal 1'],
    'mine\nNo injected fault is active.\n',
    [['~/d/a'], [], undefined],
  ],
  [
    ['echo one > a', 'echo two >> a', 'undo', 'tail a*'],
    '==> a <==\none\n\n==> a.undone-1 <==\none\ntwo\n',
    [['~/a.undone-1']],
  ],
  [['echo one > a', 'echo two > a', 'undo', 'undo', 'cat a*'], 'one\ntwo\n', [['~/a.undone-1'], ['~/a']]],
  [['echo one > a', 'rm a', 'undo', 'cat a*'], 'one\n', [[]]],
  [['echo one > a', 'mv a b', 'undo', 'ls'], 'a\n', [[]]],
  [['echo one > a; mv a b', 'undo', 'ls'], 'b\n', [['~/b']]],
  [['echo "echo ran" > s; chmod +x s', 'undo', './s'], 'ran\n', [['~/s']]],
  [
    ['echo one > a; kubectl create cm a --from-file=a', 'undo', 'cat a; kubectl get cm a -o name --ignore-not-found'],
    'one\n',
    [['~/a']],
  ],
  [
    [
      'ssh node-1 "echo mine > /etc/kubernetes/manifests/p.yaml"',
      'undo',
      'ssh node-1 ls /etc/kubernetes/manifests; cat p.yaml.undone-1',
    ],
    'mine\n',
    [['~/p.yaml.undone-1']],
  ],
  [
    ['kubectl config set-context --current --namespace=x', 'undo', 'ls; kubectl config view | grep -c namespace'],
    '0\n',
    [[]],
  ],
])('after %j, the output is %j', async (lines, output, named) => {
  expect(await play(lines)).toEqual([output, named]);
});
