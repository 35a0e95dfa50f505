import { expect, it } from 'vitest';
import { openLaptop, say } from './transcript.ts';

it('streams the output of a command in a pod and keeps stderr separate', async () => {
  const { shell, world } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  await say(shell, 'kubectl run b --image=busybox:1.36 -- sleep 3600; sleep 5');
  const heard: [text: string, seconds: number][] = [];
  const start = world.now;
  const write = (text: string) => {
    if (text !== '') heard.push([text, Math.round((world.now - start) / 1e6)]);
  };
  const signal = new AbortController().signal;
  await shell.run(`kubectl exec b -- sh -c 'echo one; sleep 4; echo two'`, write, signal);
  expect(heard).toEqual([
    ['one\n', 0],
    ['two\n', 4],
  ]);
  const command = `kubectl exec b -- sh -c 'echo err >&2; echo out'`;
  expect(await say(shell, `${command} 2>/dev/null`)).toBe('out');
  expect(await say(shell, `${command} >/dev/null`)).toBe('err');
  expect(await say(shell, 'kubectl exec b -- seq 1 5000 | wc -l')).toBe('5000');
});
