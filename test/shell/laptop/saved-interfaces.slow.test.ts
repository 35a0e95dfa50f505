import { expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { openLaptop, say } from './transcript.ts';

const run = (name: string) =>
  `kubectl run ${name} --image=nginx:alpine; kubectl wait --for=condition=Ready pod/${name}`;
const LOOK = `ssh node-1 'ip -o link; ip netns'; kubectl exec cut -- ip -o link`;

test('interfaces keep their numbers in a saved state, and a deleted veth stays deleted', async () => {
  const { world, shell, end } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  await say(shell, `${run('gone')}; ${run('kept')}; ${run('cut')}; kubectl delete pod gone`);
  const [, index, veth] = /^(\d+): (\w+)@/.exec(await say(shell, 'ssh node-1 ip -o link | tail -1')) ?? [];
  await say(shell, `ssh node-1 ip link delete ${veth}`);
  const before = await say(shell, LOOK);
  expect(before).not.toContain(veth);
  const read = sessionFromJson(JSON.stringify(world.save()));
  end();
  if (!read.ok) throw new Error(read.problem);

  const opened = createShell(createGateway((await openSession(read.session, { maxRows: 0 })).world));
  await say(opened, 'sleep 15');
  expect(await say(opened, LOOK)).toBe(before);
  await say(opened, run('next'));
  expect(await say(opened, 'kubectl exec next -- ip link show eth0')).toContain(`eth0@if${Number(index) + 1}:`);
});
