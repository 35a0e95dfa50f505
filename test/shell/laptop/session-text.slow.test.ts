import { expect, test } from 'vitest';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText, sessionToText } from '../../../src/shell/laptop/sessions/session-text.ts';
import dictionary from '../../../src/shell/released/dictionary.generated.json' with { type: 'json' };
import second from '../../../src/shell/released/second-dictionary.generated.json' with { type: 'json' };
import { objectNamed } from '../../../src/sim/cluster/observe/objects.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { hashText } from '../../../src/sim/kernel/hash.ts';
import { VARIATION } from '../../support/sweep.ts';

const { brotli } = createNodePlatform({});

test('a shared text restores the same session, and a damaged one is reported', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 8);
  world.advance(60_000_000);
  const { shell } = enter(world, { brotli });
  await shell.runScript('kubectl create deployment web --image=nginx:1.27; fault inject power node-1; sleep 50');
  const { stdout } = await shell.runScript('share');
  const text = stdout.trim();
  expect(text).toMatch(/^k8sd6\.[0-9a-f]{8}\.[\w-]+$/);

  // As copied from a terminal with borders.
  const copied = `│ ${text.replace(/(.{60})/g, '$1 │\n│ ')} │`;
  const read = await sessionFromText(copied, brotli);
  if (!read.ok) throw new Error(read.problem);
  const { world: same, continued } = await openSession(read.session);
  expect(continued).toBeUndefined();
  expect(same.hashState()).toBe(world.hashState());

  // Another version of the simulator continues from the image.
  const { world: other } = await openSession({ ...read.session, simulator: 'another' } as typeof read.session);
  const uidOf = ({ kernel }: typeof world) => objectNamed(kernel.state, 'deployment/web')?.metadata.uid;
  expect(uidOf(other)).toBe(uidOf(world));
  expect(other.broken()).toEqual(world.broken());

  expect(await sessionFromText(text.slice(0, -4), brotli)).toEqual({ ok: false, problem: 'damaged' });
  expect(await sessionFromText(text.replace('k8sd6', 'k8sd8'), brotli)).toEqual({ ok: false, problem: 'newer' });
  expect(await sessionFromText('hello there', brotli)).toEqual({ ok: false, problem: 'foreign' });
  expect((await sessionFromText(JSON.stringify(world.save()), brotli)).ok).toBe(true);
});

test('a browser, which has no Brotli, writes a text that opens everywhere, also as a link', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 8);
  world.advance(30_000_000);
  const text = await sessionToText(world.save(), undefined);
  expect(text).toMatch(/^k8sd7\./);
  for (const decoder of [brotli, undefined]) {
    const read = await sessionFromText(`https://example.org/tutor/#lang=es&moment=${text}`, decoder);
    if (!read.ok) throw new Error(read.problem);
    expect((await openSession(read.session)).world.hashState()).toBe(world.hashState());
  }
});

test.each([
  ['single', 1, 20_000],
  ['small', 1, 20_000],
  ['ha', 1, 23_000],
  // The dictionary has only the uids of seed 1.
  ['single', 3, 20_000],
  ['small', 3, 25_000],
  ['ha', 3, 31_000],
] as const)('the text of a fresh cluster (%s, seed %i) is short', VARIATION, async (name, seed, limit) => {
  const world = createWorld(NAMED_CLUSTERS[name], seed);
  world.advance(49_000_000);
  expect((await sessionToText(world.save(), brotli)).length).toBeLessThan(limit);
});

test('a text contains the whole session, so opening it needs no simulator of another version', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 2);
  await enter(world).shell.runScript("echo 'año 😀' > note");
  const read = await sessionFromText(await sessionToText(world.save(), brotli), brotli);
  expect(read.ok && JSON.stringify(read.session)).toBe(JSON.stringify(world.save()));
});

test.each([
  ['file', { files: { '/note': 'other' } }],
  ['log', { logs: { app: ['1 other'] } }],
])(
  'a session continues from its saved state if a replay by the same simulator gives another %s',
  VARIATION,
  async (_, change) => {
    const saved = createWorld(NAMED_CLUSTERS.single, 2).save();
    const host = saved.image.hosts['laptop']!;
    const image = { ...saved.image, hosts: { ...saved.image.hosts, laptop: { ...host, ...change } } };
    expect((await openSession(saved)).continued).toBeUndefined();
    const { world, continued } = await openSession({ ...saved, image });
    expect(continued).toBeDefined();
    expect(world.save().image.hosts['laptop']).toMatchObject(change);
  },
);

test('the dictionaries never change, because shared texts copy from them', () => {
  expect(hashText(dictionary)).toBe(4111242993);
  expect(hashText(second)).toBe(153495475);
});
