import { expect, test } from 'vitest';
import { enter } from '../../src/lessons/prepare.ts';
import { createNodePlatform } from '../../src/node/platform.ts';
import { openSession } from '../../src/shell/open-session.ts';
import { sessionFromText, sessionToText } from '../../src/shell/session-text.ts';
import { objectNamed } from '../../src/sim/observe.ts';
import { createWorld, NAMED_CLUSTERS } from '../../src/sim/world.ts';

const { brotli } = createNodePlatform({});

test('a shared text restores the same session, and a damaged one is reported', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 8);
  world.advance(60_000_000);
  const { shell } = enter(world, { brotli });
  await shell.runScript('kubectl create deployment web --image=nginx:1.27; fault inject power node-1; sleep 50');
  const { stdout } = await shell.runScript('share');
  const text = stdout.trim();
  expect(text).toMatch(/^k8sd2\.[0-9a-f]{8}\.[\w-]+$/);

  // As copied from a terminal with borders.
  const copied = `│ ${text.replace(/(.{60})/g, '$1 │\n│ ')} │`;
  const read = sessionFromText(copied, brotli);
  if (!read.ok) throw new Error(read.problem);
  const { world: same, continued } = await openSession(read.session);
  expect(continued).toBeUndefined();
  expect(same.hashState()).toBe(world.hashState());

  // Another version of the simulator continues from the image.
  const { world: other } = await openSession({ ...read.session, simulator: 'another' } as typeof read.session);
  const uidOf = ({ kernel }: typeof world) => objectNamed(kernel.state, 'deployment/web')?.metadata.uid;
  expect(uidOf(other)).toBe(uidOf(world));
  expect(other.broken()).toEqual(world.broken());

  expect(sessionFromText(text.slice(0, -4), brotli)).toEqual({ ok: false, problem: 'damaged' });
  expect(sessionFromText(text.replace('k8sd2', 'k8sd4'), brotli)).toEqual({ ok: false, problem: 'newer' });
  expect(sessionFromText('hello there', brotli)).toEqual({ ok: false, problem: 'foreign' });
  expect(sessionFromText(JSON.stringify(world.save()), brotli).ok).toBe(true);
});

test('a browser, which has no Brotli, writes a text that opens everywhere, also as a link', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 8);
  world.advance(30_000_000);
  const text = await sessionToText(world.save(), undefined);
  expect(text).toMatch(/^k8sd3\./);
  for (const decoder of [brotli, undefined]) {
    const read = sessionFromText(`https://example.org/tutor/#lang=es&moment=${text}`, decoder);
    if (!read.ok) throw new Error(read.problem);
    expect((await openSession(read.session)).world.hashState()).toBe(world.hashState());
  }
});

test.each(['single', 'small', 'ha'] as const)('the text of a fresh cluster (%s) is short', async (name) => {
  const world = createWorld(NAMED_CLUSTERS[name], 3);
  world.advance(49_000_000);
  expect((await sessionToText(world.save(), brotli)).length).toBeLessThan(20_000);
});
