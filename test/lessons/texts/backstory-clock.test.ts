import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLesson } from '../../../src/lessons/format/load/load.ts';
import { boot, enter, prepare } from '../../../src/lessons/start/prepare.ts';
import { nextMoment, sleepUntil } from '../../../src/lessons/texts/backstory-clock.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';

describe("a time in a lesson's backstory", () => {
  const now = Date.parse('2026-01-01T09:02:30Z');
  it.each([
    ['09:15', '2026-01-01T09:15:00Z'],
    ['08:20', '2026-01-02T08:20:00Z'],
    ['09:02', '2026-01-01T09:02:00Z'],
    ['Tue 10:00', '2026-01-06T10:00:00Z'],
    ['2026-12-31 09:00', '2026-12-31T09:00:00Z'],
  ])('finds the next time a clock shows %s', (clock, moment) => {
    expect(new Date(nextMoment(clock, now)).toISOString()).toBe(moment.replace('Z', '.000Z'));
  });
});

it('no node looks silent after a suspension, whenever it begins', async () => {
  const booted = await boot('small', 1);
  // Ten starts cover the ten seconds between two heartbeats.
  for (let start = 0; start < 10; start++) {
    booted.advance(1_000_000);
    const prepared = enter(booted.fork());
    await sleepUntil('09:45', prepared.gateway, prepared.shell);
    prepared.world.advance(10_000_000);
    const reasons = objectsOf(prepared.world.kernel.state, 'events').map(({ reason }) => reason);
    expect(reasons).toContain('RegisteredNode');
    expect(reasons).not.toContain('NodeNotReady');
  }
}, 60_000);

it('objects have the age the backstory needs, and controllers continue after each suspension', async () => {
  const folder = fileURLToPath(new URL('../../../lessons-content/apiserver/03-absent-guard', import.meta.url));
  const { shell } = await prepare(loadLesson(nodeFiles, folder, [])!);
  const run = async (command: string) => (await shell.runScript(command)).stdout.trim();
  expect(await run('date +%H:%M')).toBe('10:25');
  expect(await run('kubectl get nodes node-1 --no-headers')).toMatch(/ 85m +v/);
  // Ten minutes ago the replicas were raised from two to four, and the controller has retried ever since.
  expect(await run('kubectl describe replicaset -l app=web --show-events')).toMatch(
    /FailedCreate +\d+s \(x\d+ over 10m\)/,
  );
  expect(await run('kubectl get events --all-namespaces')).not.toMatch(/ (6[1-9]|[7-9]\d)m /);
}, 60_000);
