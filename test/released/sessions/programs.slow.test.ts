/**
 * Programs keep their data, scripts their place and fields their owners, whichever version saved the cluster. Both files were made by
 * `shell --cluster programs.yaml --state FILE programs.sh`; never make them again. programs.expected is what 91dc6d9f itself printed.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { withRelease } from '../../../src/shell/laptop/sessions/unrecorded-release.ts';
import type { Session, World } from '../../../src/sim/cluster/world.ts';

const { brotli } = createNodePlatform({});
const bytes = (name: string) => readFileSync(join(import.meta.dirname, name));
const session = (name: string) => withRelease(JSON.parse(String(gunzipSync(bytes(name)))) as Session);
const run = async (world: World, script: string) => (await enter(world).shell.runScript(script)).stdout;

async function expectWhole(saved: Session) {
  const { world, continued } = await openSession(saved);
  expect(continued?.lost ?? []).toEqual([]);
  expect(await run(world, String(bytes('programs.check.sh')))).toBe(String(bytes('programs.expected')));
  expect(world.crashes).toEqual([]);
}

test('a session of 91dc6d9f, whose image has neither memory nor owners', () => expectWhole(session('second.k8sd.gz')));

test('the same session in a simulator that generates other names, uids and addresses', () =>
  expectWhole({ ...session('second.k8sd.gz'), seed: 5 }));

test('an image with memory and owners needs no history', () =>
  expectWhole({ ...session('with-memory.k8sd.gz'), inputs: [], step: 0 }));

test('without a history, Helm still owns its objects, and each program that lost its memory is named', async () => {
  const { world, continued } = await openSession({ ...session('second.k8sd.gz'), inputs: [], step: 0 });
  const names = continued?.lost.filter((name) => name.startsWith('default/')).map((name) => name.split('/').at(-1));
  const scripts = ['client', 'counter', 'parent', 'slow', 'visitor', 'python', 'node'];
  expect(names?.sort()).toEqual([...scripts, 'cache', 'memo', 'redis', 'replica'].sort());
  expect(await run(world, 'helm upgrade site ./chart --set replicaCount=2')).toContain('STATUS: deployed');
});

test.each(['second-k8sd2.txt', 'second-k8sd3.txt', 'third-k8sd4.txt', 'third-k8sd5.txt'])(
  'the shared text %s',
  async (name) => {
    const read = await sessionFromText(String(bytes(name)), brotli);
    if (!read.ok) throw new Error(read.problem);
    const { world } = await openSession(read.session);
    expect(await run(world, 'kubectl exec cache -- redis-cli get basket')).toBe('3\n');
  },
);
