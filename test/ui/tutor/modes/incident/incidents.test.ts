/** Where an incident comes from, and what its late proof decides. The snapshots are made up, so no incident is set up. */
import { expect, test, vi } from 'vitest';
import { CATALOGUE_ASSET } from '../../../../../src/lessons/incidents/catalogue.ts';
import { draftOf } from '../../../../../src/lessons/incidents/draft.ts';
import type { Incident } from '../../../../../src/lessons/incidents/incident.ts';
import { incidentId } from '../../../../../src/lessons/incidents/plan.ts';
import { AT_START } from '../../../../../src/lessons/run/run-state.ts';
import { Incidents, type OpenedIncident } from '../../../../../src/ui/tutor/modes/incident/incidents.ts';
import { shareLessonFile } from '../../../../../src/ui/tutor/saving/clusters/saved-lesson.ts';
import { fixedCatalogue } from '../../../../lessons/incidents/fixed-catalogue.ts';
import { bareWorld } from '../../../../lessons/tiny-lesson.ts';
import { memoryFiles } from '../../../../support/memory-platform.ts';

const PATH = '/state/progress.json';
const catalogue = JSON.parse(JSON.stringify(fixedCatalogue('shop', 'store-selector')));
const [plan, other] = [
  { seed: 1, level: 1 },
  { seed: 2, level: 1 },
];
const drawn = { ...draftOf(catalogue, plan, 0), plan, symptom: { kind: 'slow' }, changeLog: [] } as Incident;
const different = { ...drawn, changes: [] };
const snapshotOf = (incident: Incident) => `${JSON.stringify({ incident, seed: 1 })}\n`;

function providing(cached = drawn) {
  const snapshots = {
    cached: vi.fn(async () => snapshotOf(cached)),
    make: vi.fn(async () => snapshotOf(drawn)),
    prepare: vi.fn(async (_recipes: readonly string[]) => {}),
  };
  const asset = (name: string) => (name === CATALOGUE_ASSET ? JSON.stringify(catalogue) : undefined);
  const files = { ...memoryFiles(), asset, snapshots: snapshots as never };
  const incidents = new Incidents(files, PATH, [], {});
  return { files, incidents, snapshots, open: () => incidents.open(plan, () => {}) };
}

/** @returns the incident's lesson as it would be saved */
async function saved({ begin }: OpenedIncident) {
  const run = { state: AT_START, typed: [], witness: { evidence: {}, outcomes: {}, commands: [] } };
  const lesson = { seed: 1, describedAs: '', beganAtUs: 0, inputsBefore: 0, commands: [], run };
  return { ...lesson, run: (await begin({ lesson, world: bareWorld(), lost: [] })).keep() };
}

async function continuing(incident: Incident, isProved: boolean) {
  const lesson = await saved(await providing(incident).open());
  const provider = providing();
  const run = { ...lesson.run, ...(!isProved && { isUnproved: true as const }) };
  shareLessonFile(provider.files, PATH, incidentId(plan), () => {}).save(bareWorld(), { ...lesson, run });
  return provider;
}

test('an incident from the cache is proved, and is read once', async () => {
  const { incidents, open, snapshots } = providing();
  await open();
  const opened = await open();
  await incidents.prepare([plan]);
  expect([opened.lesson.id, opened.isRedrawn, opened.isRefused()]).toEqual(['incident-1-1', false, false]);
  expect([
    (await saved(opened)).run.isUnproved,
    snapshots.cached.mock.calls.length,
    snapshots.make.mock.calls.length,
  ]).toEqual([undefined, 1, 0]);
});

test('a failure to draw an incident is not remembered', async () => {
  const { open, snapshots } = providing();
  snapshots.cached.mockRejectedValueOnce(new Error('unreadable'));
  await expect(open()).rejects.toThrow('unreadable');
  expect((await open()).lesson.id).toBe('incident-1-1');
});

test.each([
  ['was proved', drawn, true],
  ['cannot be drawn any more', different, false],
])('a saved incident that %s needs no proof, and only others are prepared', async (_, incident, isProved) => {
  const { incidents, open, snapshots } = await continuing(incident, isProved);
  await open();
  await incidents.prepare([plan, other]);
  expect([snapshots.cached.mock.calls, snapshots.make.mock.calls]).toEqual([[], []]);
  expect(snapshots.prepare.mock.calls.flat(2).map((recipe) => JSON.parse(recipe).plan)).toEqual([other]);
});

test('an incident is saved as unproved until its proof has passed, which runs once', async () => {
  const { incidents, open, snapshots } = await continuing(drawn, false);
  const opened = await open();
  await incidents.prepare([other]);
  expect([opened.isRefused(), (await saved(opened)).run.isUnproved]).toEqual([false, true]);
  await open();
  for (let count = 0; count < 2; count++) await incidents.prepare([other, plan]);
  expect([opened.isRefused(), (await saved(opened)).run.isUnproved, snapshots.make.mock.calls.length]).toEqual([
    false,
    undefined,
    1,
  ]);
  expect((await open()).isRedrawn).toBe(false);
});

test('an incident whose proof draws another is refused, and opens as that one', async () => {
  const { incidents, open, snapshots } = await continuing(drawn, false);
  snapshots.make.mockResolvedValue(snapshotOf(different));
  const opened = await open();
  await incidents.prepare([plan]);
  const again = await open();
  expect([opened.isRefused(), again.isRedrawn, again.isRefused()]).toEqual([true, true, false]);
});

test('an incident whose proof fails is refused, and its error shows when it is opened again', async () => {
  const { incidents, open, snapshots } = await continuing(drawn, false);
  snapshots.make.mockRejectedValue(new Error('no incident'));
  const opened = await open();
  await incidents.prepare([plan]);
  expect(opened.isRefused()).toBe(true);
  await expect(open()).rejects.toThrow('no incident');
  expect((await incidents.open(other, () => {})).isRefused()).toBe(false);
});

test('without a thread, only the first incident is drawn ahead', async () => {
  const { incidents, snapshots } = providing();
  Object.assign(snapshots, { prepare: undefined });
  await incidents.prepare([other, plan]);
  expect(snapshots.cached).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('{"plan":{"seed":2,'));
});
