/** An incident opens before its proof has ended, and at once if it is in the cache. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { lessonAssets } from '../../../../src/lessons/format/load/build-output.ts';
import {
  cachedIncident,
  makeIncidentSnapshot,
  provedIncident,
} from '../../../../src/lessons/incidents/ahead/snapshot.ts';
import { CATALOGUE_ASSET, openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { draftOf } from '../../../../src/lessons/incidents/draft.ts';
import { incidentId } from '../../../../src/lessons/incidents/plan.ts';
import type { Snapshots } from '../../../../src/platform/snapshots.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { openTutor } from '../open-tutor.ts';

const all = openCatalogue(nodeFiles);
const good = all.causes.find(({ id }) => id === 'ingress-exact')!;
/** Visitors notice it, so only the late proof finds that its cure fails. */
const incurable = { ...good, id: 'incurable', cure: ['false'] };
const catalogue = {
  ...all,
  systems: all.systems.filter(({ id }) => id === 'tickets'),
  causes: [good, incurable],
  innocent: [],
};
const drafted = (seed: number) =>
  [0, 1].map((attempt) => draftOf(catalogue, { seed, level: 1 }, attempt)?.causes[0]?.id).join();
const seeds = Array.from({ length: 200 }, (_, seed) => seed);
const plan = { seed: seeds.find((seed) => drafted(seed) === 'incurable,ingress-exact')!, level: 1 };
const builtLessons = lessonAssets(lessons);
const patience = { timeout: 120_000 };

/** A cache in memory, and a thread that is this one. */
const cache = new Map<string, string>();
const snapshots = {
  read: async () => undefined,
  cached: async (recipe) => cache.get(recipe),
  async make(recipe) {
    cache.set(recipe, cache.get(recipe) ?? (await makeIncidentSnapshot(JSON.parse(recipe), nodeFiles)));
    return cache.get(recipe);
  },
} satisfies Snapshots;
const neverEnds = () => new Promise<undefined>(() => {});
const newHome = () => mkdtempSync(join(tmpdir(), 'k8sd-incident-'));

async function open(own: Snapshots, home = newHome(), drawnFrom = catalogue) {
  const assets = { ...builtLessons, [CATALOGUE_ASSET]: JSON.stringify(drawnFrom) };
  const asset = (name: string) => new Map(Object.entries(assets)).get(name);
  const files = { asset, lessonSources: undefined, snapshots: own };
  const app = await openTutor(1, 'en', { lessonId: incidentId(plan) }, { XDG_STATE_HOME: home }, files);
  onTestFinished(app.close);
  return app;
}

test('the system and the change log are read during the set-up, and the prompt does not wait for the proof', async () => {
  const prepare = vi.fn(async (_recipes: readonly string[]) => {});
  const make = vi.fn((_recipe: string) => neverEnds());
  const app = await open({ read: snapshots.read, make, prepare });
  expect(app.screen()).toContain(`Incident ${plan.seed}, level 1`);
  await app.sees(/On call for.*Recent changes.*routine release.*Setting up the cluster… \d+ %/s);
  await app.settled();
  expect(app.screen()).toContain('laptop:~$');
  await expect.poll(() => make.mock.calls.map(([recipe]) => JSON.parse(recipe).plan), patience).toEqual([plan]);
  expect(prepare.mock.lastCall).toEqual([[]]);
});

test('an incident that was saved before its proof failed is drawn again, but not while a command is typed', async () => {
  const home = newHome();
  const first = await open({ read: snapshots.read, make: neverEnds }, home);
  await first.settled();
  await first.run('kubectl create configmap mine');
  first.tutor.options.lessons.keep();
  first.close();

  const second = await open({ ...snapshots, prepare: async () => {} }, home);
  await second.settled();
  const saved = second.tutor.run;
  expect(saved?.arrival).toBe('back');
  second.press('k');
  await expect.poll(() => saved?.isRefused?.(), patience).toBe(true);
  second.tutor.workspaces.replaceIfRefused();
  expect(second.tutor.model().isLoading).toBe(false);
  second.press('backspace');
  await second.sees('That task failed its check.');
  expect(second.tutor.run).toMatchObject({ id: incidentId(plan), arrival: 'new' });
  expect(second.tutor.run?.isRefused?.()).toBe(false);
  await second.run('kubectl get configmap mine');
  await second.sees('NotFound');
  expect(second.bug()).toBeUndefined();
});

test('an incident that another version saved before its proof is not compared with the one that this version draws', async () => {
  const home = newHome();
  const first = await open({ read: snapshots.read, make: neverEnds }, home);
  await first.settled();
  first.tutor.options.lessons.keep();
  first.close();

  const [make, prepare] = [vi.fn(neverEnds), vi.fn(async () => {})];
  const reworded = { ...catalogue, causes: [good, { ...incurable, en: 'In other words.' }] };
  const second = await open({ read: snapshots.read, make, prepare }, home, reworded);
  await second.settled();
  prepare.mockClear();
  second.tutor.options.lessons.prepare?.([incidentId(plan)]);
  await vi.waitFor(() => expect(prepare).toHaveBeenCalled(), patience);
  expect(second.tutor.run?.arrival).toBe('back');
  expect(make).not.toHaveBeenCalled();
});

test('a proved incident comes from the cache, but not for another catalogue', async () => {
  const files = { ...nodeFiles, snapshots };
  await snapshots.make(JSON.stringify({ plan, catalogue }));
  const { incident } = await provedIncident(catalogue, plan, files);
  expect(incident.causes).toMatchObject([{ id: 'ingress-exact' }]);
  const edited = { ...catalogue, causes: [{ ...good, en: 'In other words.' }, incurable] };
  expect(await cachedIncident(edited, plan, files)).toBeUndefined();

  const make = vi.fn(neverEnds);
  const app = await open({ ...snapshots, make });
  await app.settled();
  await app.tutor.options.lessons.prepare?.([incidentId(plan)]);
  await app.run('kubectl get ingress -o yaml | grep pathType');
  await app.sees('pathType: Exact');
  expect(app.tutor.state.lesson?.changeLog).toEqual(incident.changeLog.map(({ en }) => en));
  expect(make).not.toHaveBeenCalled();
});
