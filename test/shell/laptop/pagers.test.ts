/** Without the tutor's pager, `less` and `more` are `cat`: for the reader, and for the simulation. */
import { expect, onTestFinished, test } from 'vitest';
import { openLaptop, say } from './transcript.ts';

async function session(tool: string) {
  const { end, shell, world } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  onTestFinished(end);
  const lines = [
    `seq 2 | ${tool}`,
    `ssh -t cp-1 ${tool} /etc/hostname`,
    'kubectl run box --image=busybox -it -- sh',
    `echo before; seq 2 | ${tool}; : | ${tool}; echo after`,
    'exit',
    'kubectl wait pod box --for=condition=Ready; sleep 20',
    `kubectl exec -it box -- ${tool} /etc/hostname`,
    `kubectl exec -it box -- ${tool} /etc/hostname | wc -l`,
    `kubectl exec -t box -- ${tool} /etc/hostname`,
  ];
  const outputs: string[] = [];
  for (const line of lines) outputs.push(await say(shell, line));
  return { outputs, now: world.now, inputs: world.inputCount };
}

test('less and more print what cat prints, and the cluster takes the same course', async () => {
  const withCat = await session('cat');
  expect(withCat.outputs[3]).toBe('before\n1\n2\nafter');
  expect(await session('less')).toEqual(withCat);
  expect(await session('more')).toEqual(withCat);
}, 60_000);
