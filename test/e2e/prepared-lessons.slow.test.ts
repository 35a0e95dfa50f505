/** Snapshots of lessons through the built program: the tutor's thread, `web` and `web --out`. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { checksumOf, LIST_NAME } from '../../src/host/serve/page/folder/written-list.ts';
import { OPENERS } from '../../src/lessons/format/lesson/course.ts';
import type { WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import { worldOfStage } from '../../src/lessons/format/lesson/project.ts';
import { loadLessons } from '../../src/lessons/format/load/load.ts';
import { openCatalogue } from '../../src/lessons/incidents/catalogue.ts';
import { healthyWorld } from '../../src/lessons/incidents/system-world.ts';
import { prepare } from '../../src/lessons/start/prepare.ts';
import { lessonRecipe } from '../../src/lessons/start/recipe.ts';
import { snapshotName } from '../../src/platform/snapshot-name.ts';
import { PACKAGED_CLUSTERS } from '../../src/shell/boot/booted-world.ts';
import { readBootSnapshot } from '../../src/sim/cluster/world.ts';
import { websiteLesson } from '../../src/ui/tutor/modes/website/website-world.ts';
import { lessons } from '../lessons/all-lessons.ts';
import { bin, dist } from '../support/built-program.ts';
import { VARIATION } from '../support/sweep.ts';
import { openTerminal } from './terminal.ts';

const patienceMs = 120_000;
const packaged = readdirSync(dist).filter((name) => name.endsWith('.image'));
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;
/** With the id of the build, which the sources do not know. */
const builtName = (recipe: string) => snapshotName(recipe).replace(/^\w+/, packaged[0]!.split('-')[0]!);
const nameOf = (lesson: Pick<WrittenLesson, 'world'>) => builtName(lessonRecipe(lesson));

function newHome() {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-snapshots-'));
  const env = { XDG_CACHE_HOME: home, XDG_STATE_HOME: home, K8SD_NO_CACHE: '' };
  const cache = join(home, 'k8s-descompuesto/images');
  const run = (...args: string[]) =>
    promisify(execFile)(process.execPath, [bin, ...args], { cwd: home, env: { ...process.env, ...env } });
  const tutor = (...args: string[]) => {
    const learner = openTerminal(process.execPath, [bin, ...args], { env });
    onTestFinished(() => learner.stop());
    return learner;
  };
  async function prepared(lesson: WrittenLesson): Promise<string> {
    const path = join(cache, nameOf(lesson));
    await vi.waitFor(() => expect(existsSync(path)).toBe(true), patienceMs);
    return path;
  }
  /** Writes a pack with one lesson, `broken`, whose cluster cannot be set up. */
  async function brokenPack(): Promise<WrittenLesson> {
    await run('new-lesson', 'broken');
    const [lesson] = loadLessons(nodeFiles, [join(home, 'broken')]).lessons;
    for (const { name } of lesson!.world.manifests)
      writeFileSync(join(lesson!.folder, name), 'apiVersion: v1\nkind: Nothing\nmetadata: { name: a }\n');
    return lesson!;
  }
  return { home, env, cache, run, tutor, prepared, brokenPack };
}

const systems = openCatalogue(nodeFiles).systems.map((system) => ({ world: healthyWorld(system) }));
const trials = lessons.flatMap(
  ({ world, project }) => project?.stages.map((stage) => ({ world: worldOfStage(world, stage) })) ?? [],
);

test('the package has the snapshots of the first lessons, the openers, the talk, the first page, trials, incidents, exercises and lab', () => {
  const expected = [
    websiteLesson,
    ...systems,
    ...trials,
    ...['first-look', 'first-pod', 'descomponiendo', ...OPENERS].map(lessonOf),
  ];
  expect(packaged.sort()).toEqual([...new Set(expected.map(nameOf)), ...PACKAGED_CLUSTERS.map(builtName)].sort());
});

test('the next lesson is prepared while the learner works, and opens from its snapshot', async () => {
  const { tutor, prepared } = newHome();
  const first = tutor('learn', 'first-pod');
  await first.sees(/ 1\/\d+ · /, patienceMs);
  const path = await prepared(lessonOf('inside-a-pod'));
  await first.stop();
  utimesSync(path, 1, 1);
  await tutor('learn', 'inside-a-pod').sees(/ 1\/\d+ · /, patienceMs);
  expect(statSync(path).mtimeMs).toBeGreaterThan(1_000);
});

test('web makes a snapshot when it is asked for, and knows no other', VARIATION, async () => {
  const { env, prepared } = newHome();
  const server = spawn(process.execPath, [bin, 'web', '--port', '0'], { env: { ...process.env, ...env } });
  onTestFinished(() => void server.kill());
  const [address] = /http:\S+/.exec(String(await once(server.stdout, 'data'))) ?? [];
  const lesson = lessonOf('first-labels');
  const get = (name: string) => fetch(`${address}images/${name}`);
  void get(nameOf(lesson)).catch(() => {});
  expect((await get(nameOf({ ...lesson, world: { ...lesson.world, seed: 99 } }))).status).toBe(404);
  await prepared(lesson);
  const { state } = readBootSnapshot(gunzipSync(await (await get(nameOf(lesson))).arrayBuffer()).toString());
  expect(state.hashLow).toBe((await prepare(lesson)).world.kernel.state.hashLow);
  server.kill('SIGINT');
  expect(await once(server, 'exit')).toEqual([0, null]);
});

test(
  'web --out takes snapshots from the cache, makes the others, and names a lesson that cannot be set up',
  VARIATION,
  async () => {
    const { home, cache, run, brokenPack } = newHome();
    const missing = lessonOf('first-labels');
    const cached = gzipSync('from the cache');
    mkdirSync(cache, { recursive: true });
    for (const lesson of lessons) if (lesson !== missing) writeFileSync(join(cache, nameOf(lesson)), cached);
    const { folder } = await brokenPack();
    const { stdout } = await run('web', '--out', 'site', '--lessons', folder);
    expect(stdout).toContain(`${lessons.length + 1} of ${lessons.length + 1}\nNot prepared: broken.`);
    const written = (lesson: Pick<WrittenLesson, 'world'>) => readFileSync(join(home, 'site/images', nameOf(lesson)));
    expect(readdirSync(join(home, 'site/images')).sort()).toEqual(
      [
        ...new Set([websiteLesson, ...systems, ...trials, ...lessons].map(nameOf)),
        ...PACKAGED_CLUSTERS.map(builtName),
      ].sort(),
    );
    expect(written(lessonOf('first-job'))).toEqual(cached);
    for (const lesson of [missing, ...systems, trials[0]!])
      expect(readBootSnapshot(gunzipSync(written(lesson)).toString()).state.hosts.has('cp-1')).toBe(true);
  },
);

test("web --out --link plays a demo for its previews, and lists them as the site's own", VARIATION, async () => {
  const { home, run } = newHome();
  const demo = fileURLToPath(new URL('../../examples/demo/drain.md', import.meta.url));
  const publish = async (...flags: string[]) => {
    await run('web', '--out', 'site', '--lessons', demo, ...flags);
    const { files } = JSON.parse(readFileSync(join(home, 'site', LIST_NAME), 'utf8'));
    const checksum = checksumOf(readFileSync(join(home, 'site/es/learn/drain-md.png')));
    expect(files['es/learn/drain-md.png']).toBe(checksum);
    return checksum;
  };
  expect(await publish('--link', 'https://example.org/')).not.toBe(await publish());
});
