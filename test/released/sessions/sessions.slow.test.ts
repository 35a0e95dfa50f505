/** Sessions saved by version 0.1.0 open completely: NAME.expected is the summary that version 0.1.0 itself gave of NAME.k8sd or the shared text. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { brief, LIST } from './brief.ts';

const { brotli } = createNodePlatform({});

const read = (name: string) => readFileSync(join(import.meta.dirname, name), 'utf8');

async function open(text: string) {
  const session = await sessionFromText(text, brotli);
  if (!session.ok) throw new Error(session.problem);
  return openSession(session.session);
}

test.each([
  // A rollout that was undone, an annotation, and a deleted pod with a generated name.
  'rollout.k8sd',
  // The controller manager is frozen: three of six desired pods exist.
  'faults.k8sd',
  // A namespace stuck in Terminating, and a custom resource.
  'custom-resources.k8sd',
  // A node without power, a stopped kubelet, a frozen scheduler, an iptables rule.
  'nodes.k8sd',
  'shared.txt',
])('%s', async (name) => {
  const { world, continued } = await open(read(name));
  expect(continued).toEqual({ lost: [] });
  const { stdout } = await enter(world).shell.runScript(LIST);
  expect(brief(stdout)).toBe(read(name.replace(/\.\w+$/, '.expected')));
});

test('the summary shows a lost action, even one that leaves as many pods as before', async () => {
  const session = JSON.parse(read('rollout.k8sd'));
  for (const { input } of session.inputs) if (input.body?.method === 'DELETE') input.body.path += '-unknown';
  const { world } = await open(JSON.stringify(session));
  const pods = (summary: string) => summary.split('\n').filter((line) => line.includes('"Pod"'));
  const found = pods(brief((await enter(world).shell.runScript(LIST)).stdout));
  const expected = pods(read('rollout.expected'));
  expect(found).toHaveLength(expected.length);
  expect(found).not.toEqual(expected);
});

test('active faults are restored and can be healed', async () => {
  const { world } = await open(read('nodes.k8sd'));
  const { shell } = enter(world);
  const run = async (line: string) => (await shell.runScript(line)).stdout;
  expect(world.broken().map(({ fault }) => fault.kind)).toEqual(['power', 'pause']);
  expect(await run('ssh node-1 systemctl is-active kubelet')).toBe('inactive\n');
  expect(await run('ssh node-2 iptables -S FORWARD')).toContain('-A FORWARD -s 1.2.3.4/32 -j DROP');
  expect(await run('kubectl get nodes node-3 --no-headers')).toContain('NotReady');
  expect(
    await run('fault heal; ssh node-1 systemctl start kubelet; sleep 60; kubectl get deployment web --no-headers'),
  ).toMatch(/web +8\/8/);
});
