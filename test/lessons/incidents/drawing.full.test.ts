/** What hundreds of seeds draw from the catalogue: the change log, causes that develop, and the stability of a seed. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOf, draftOfCause, solutionOf } from '../../../src/lessons/incidents/draft.ts';
import { markOf } from '../../../src/lessons/incidents/drawing/catalogue-mark.ts';
import type { Catalogue, Cause, Draft } from '../../../src/lessons/incidents/incident.ts';
import { AREAS, type Area } from '../../../src/lessons/incidents/plan.ts';
import { proveHarmlessForms } from '../../../src/lessons/incidents/prove-harmless.ts';

const all = openCatalogue(nodeFiles);
const causeOf = (id: string) => all.causes.find((cause) => cause.id === id)!;
const draftsOf = (catalogue: Catalogue, level: number, count: number, area?: Area) =>
  Array.from({ length: count }, (_, seed) => draftOf(catalogue, { seed, level, area }, 0)!);
const linesOf = ({ changes }: Draft) => changes.flatMap(({ log }) => log?.en ?? []);
const backstoryOf = ({ system, changes }: Draft) => JSON.stringify([system.id, changes]);
const seeds = Array.from({ length: 200 }, (_, seed) => seed);
const first = draftsOf(all, 1, 150);
const third = draftsOf(all, 3, 100);

test.each(['storage', 'nodes', 'control-plane'] as const)('a line about %s is often innocent', (area) => {
  const lines = all.causes.flatMap((cause) => (cause.area === area && cause.log?.en) || []);
  const verdicts = draftsOf(all, 1, 60, area).flatMap((draft) =>
    linesOf(draft)
      .filter((line) => lines.includes(line))
      .map((line) => draft.causes[0]?.log?.en === line),
  );
  expect(verdicts.filter(Boolean).length / verdicts.length).toBeLessThan(0.6);
});

test('the length of the log depends only on the level, and from level 2 on some edits have no line', () => {
  expect(new Set(first.map((draft) => linesOf(draft).length))).toEqual(new Set([4]));
  expect(new Set(third.map((draft) => linesOf(draft).length))).toEqual(new Set([6]));
  const unlogged = (drafts: Draft[]) =>
    drafts.flatMap(({ causes }) => causes.filter(({ log, develops }) => !log && !develops)).length;
  expect(unlogged(first)).toBe(0);
  expect(unlogged(third)).toBeGreaterThan(50);
  for (const draft of third) for (const { log } of draft.causes) if (log) expect(linesOf(draft)).toContain(log.en);
});

test('verify fails a harmless form that does harm, and only warns of one from a pack', async () => {
  const cause = causeOf('service-selector');
  const harmful = draftOfCause(all, { ...cause, harmless: cause.breaks }, 1)!;
  expect(await proveHarmlessForms(draftOfCause(all, cause, 1)!, true)).toMatchObject([{ ok: true }]);
  expect(await proveHarmlessForms(harmful, true)).toMatchObject([
    { ok: false, detail: expect.stringContaining('has the symptom') },
  ]);
  const [{ ok, warning } = {}] = await proveHarmlessForms(harmful, false);
  expect([ok, warning]).toEqual([true, expect.stringContaining('has the symptom')]);
});

test('an outage that develops comes only with causes that misdirect requests', () => {
  const develops = { run: 'true', waitSeconds: 1 };
  const onsets = AREAS.map((area) => ({
    ...causeOf('cordoned'),
    id: area,
    area,
    subject: `Node/${area}`,
    weight: 10,
    develops,
  }));
  const catalogue = { ...all, causes: [...all.causes, ...onsets] };
  const drafts = [...draftsOf(catalogue, 3, 60), ...AREAS.flatMap((area) => draftsOf(catalogue, 2, 10, area))];
  const developing = drafts.filter(({ causes }) => causes.some(({ develops }) => develops));
  expect(developing.length).toBeGreaterThan(10);
  for (const { causes } of developing) {
    expect(causes.length).toBeGreaterThan(1);
    const others = causes.filter((cause) => cause !== causes.find(({ develops }) => develops));
    for (const { subject, develops } of others)
      expect([subject, develops]).toEqual([
        expect.stringMatching(/^(Service|Ingress|HTTPRoute|Gateway|Net)/),
        undefined,
      ]);
  }
});

test('a new cause changes only the drafts in which it appears', () => {
  const added: Cause = { ...causeOf('scaled-to-zero'), id: 'added', weight: 5, log: { en: 'added', es: 'nueva' } };
  const drafts = draftsOf({ ...all, causes: [added, ...all.causes] }, 1, first.length);
  const changed = drafts.filter((draft, seed) => backstoryOf(draft) !== backstoryOf(first[seed]!));
  expect(changed.filter((draft) => !linesOf(draft).includes('added'))).toEqual([]);
  expect(changed.length).toBeGreaterThan(0);
  expect(changed.length).toBeLessThan(first.length / 5);
});

test('a new system changes only the drafts that are set in it', () => {
  const drafts = draftsOf({ ...all, systems: [{ ...all.systems[0]!, id: 'added' }, ...all.systems] }, 1, 60);
  const changed = drafts.filter((draft, seed) => backstoryOf(draft) !== backstoryOf(first[seed]!));
  expect([...new Set(changed.map(({ system }) => system.id))]).toEqual(['added']);
  expect(changed.length).toBeLessThan(25);
});

test('a pack changes the mark, but not the incident of a day', () => {
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-causes-'));
  mkdirSync(join(pack, 'causes'));
  const cause = `{ study: [a], subject: Node/a, en: A., harmless: false, breaks: a, look: a, shows: a, solutions: [[a]] }`;
  writeFileSync(join(pack, 'causes/mine.yaml'), `area: storage\ncauses: { mine: ${cause} }`);
  const withPack = openCatalogue(nodeFiles, [pack]);
  expect(withPack.causes.at(-1)?.harmless).toBe(false);
  expect(draftOf(withPack, { seed: 1, level: 1 }, 0)?.catalogueMark).not.toBe(markOf(all));
  for (let seed = 20_261_201; seed <= 20_261_231; seed++) {
    const plan = { seed, level: 1, area: 'storage' } as const;
    expect(draftOf(withPack, plan, 0)).toEqual(draftOf(all, plan, 0));
  }
});

test('a draft has as many causes as its level, each with its own subject, and no placeholder', () => {
  for (const seed of seeds) {
    const level = 1 + (seed % 3);
    const draft = draftOf(all, { seed, level }, 0)!;
    expect(new Set(draft.causes.map(({ subject }) => subject)).size).toBe(level);
    expect(JSON.stringify([draft.causes, draft.innocent, draft.changes])).not.toMatch(/<[a-z]\w*>/);
    expect(solutionOf(draft).join('\n')).not.toMatch(/^k /m);
  }
});

test('the same seed gives the same draft, and other seeds give others', () => {
  const drawn = (seed: number) => JSON.stringify(draftOf(all, { seed, level: 2 }, 0)?.changes);
  expect(drawn(7)).toBe(drawn(7));
  expect(new Set(seeds.map(drawn)).size).toBe(seeds.length);
});

test.each(AREAS)('the area %s gives only its own causes', (area) => {
  const causes = seeds.slice(0, 20).flatMap((seed) => draftOf(all, { seed, level: 3, area }, 0)!.causes);
  expect([...new Set(causes.map((cause) => cause.area))]).toEqual([area]);
});
