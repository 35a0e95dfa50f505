/** The rules by which a seed draws. `drawing.full.test.ts` has the statistics over many seeds. */
import { expect, test } from 'vitest';
import { draftOf, draftOfCause, solutionOf } from '../../../src/lessons/incidents/draft.ts';
import { markOf } from '../../../src/lessons/incidents/drawing/catalogue-mark.ts';
import { harmlessScript, hasHarmlessForm } from '../../../src/lessons/incidents/drawing/harmless-form.ts';
import { canCoexist, mustPrecede } from '../../../src/lessons/incidents/drawing/interference.ts';
import { chanceOf, ranked } from '../../../src/lessons/incidents/drawing/ranking.ts';
import type { Catalogue, Cause, Draft } from '../../../src/lessons/incidents/incident.ts';
import { both } from '../../support/both-languages.ts';
import { wholeCatalogue as all } from './fixed-catalogue.ts';
import { cause, incidentWith, innocent, kiosk } from './kiosk.ts';

const causeOf = (id: string) => all.causes.find((each) => each.id === id)!;
const draftsOf = (catalogue: Catalogue, level: number, count: number) =>
  Array.from({ length: count }, (_, seed) => draftOf(catalogue, { seed, level }, 0)!);

test('every line of a cause can also be innocent', () => {
  expect(all.causes.filter((cause) => cause.log && !hasHarmlessForm(cause)).map(({ id }) => id)).toEqual([]);
});

test('the default harmless form is the change and its cure, without restarts and waits', () => {
  const cure = [
    'fix',
    'sleep 40',
    'k rollout restart deployment a',
    'kubectl -n b delete pod c',
    'k delete pod d; more',
  ];
  expect(harmlessScript({ ...causeOf('cordoned'), breaks: 'break\n', cure })).toBe('break\nfix\nk delete pod d; more');
});

test('an entry comes first as often as its weight says', () => {
  const entries = [1, 3, 6].map((weight) => ({ id: `weighs ${weight}`, weight }));
  const winners = Array.from({ length: 3_000 }, (_, seed) => ranked(entries, chanceOf(seed, ''))[0]);
  for (const entry of entries)
    expect(winners.filter((winner) => winner === entry).length / 3_000).toBeCloseTo(entry.weight / 10, 1);
});

test('the mark follows scripts and weights, and not wording or order', () => {
  const markWith = (change: Partial<Cause>) =>
    markOf({ ...all, causes: all.causes.map((cause) => (cause.id === 'cordoned' ? { ...cause, ...change } : cause)) });
  expect(markWith({ en: 'Reworded.', log: { en: 'other', es: 'otra' } })).toBe(markOf(all));
  expect(markOf({ ...all, causes: all.causes.toReversed() })).toBe(markOf(all));
  for (const change of [{ weight: 9 }, { breaks: 'true' }, { log: undefined }])
    expect(markWith(change)).not.toBe(markOf(all));
});

test('a harmless form never follows a cause with its subject, and late attempts have none', () => {
  const catalogue = { ...all, causes: ['secret-key', 'secret-newline'].map(causeOf) };
  for (const draft of draftsOf(catalogue, 1, 20)) {
    const edits = draft.changes.filter(({ script }) => script.includes(' secret '));
    expect(edits.map(({ log }) => log === draft.causes[0]?.log)).toEqual([false, true]);
  }
  expect(draftOf(catalogue, { seed: 1, level: 1 }, 2)?.innocent).toHaveLength(2);
});

const develops = { run: 'onset', waitSeconds: 1 };
const about = (subject: string, fields: Partial<Cause> = {}) =>
  cause(subject, { subject, breaks: subject, log: both(subject), ...fields });
const [service, ingress, workload, secret] = [
  about('Service/a'),
  about('Ingress/a'),
  about('Deployment/a'),
  about('Secret/a'),
];
const [growing, stopping] = [about('Node/a', { develops }), about('Node/b', { stopsApi: true })];

test.each([
  [service, service, false],
  [workload, secret, true],
  [growing, service, true],
  [growing, workload, false],
  [growing, { ...service, develops }, false],
  [growing, { ...service, stopsApi: true }, false],
  [stopping, workload, true],
  [stopping, { ...workload, stopsApi: true }, false],
])('whether $0.subject and $1.subject can be in one draft: case %#', (one, other, expected) => {
  expect([canCoexist(one, other), canCoexist(other, one)]).toEqual([expected, expected]);
});

test.each([
  [service, service, true],
  [workload, secret, true],
  [workload, service, false],
  [secret, workload, false],
  [{ ...workload, harmless: 'true' }, secret, false],
])('whether the harmless form of $0.subject must come before $1.subject: case %#', (acquitted, guilty, expected) => {
  expect(mustPrecede(acquitted, guilty)).toBe(expected);
});

const changes = ['one', 'two', 'three', 'four', 'five'].map((id) => ({ ...innocent, id, log: both(id) }));
const catalogueOf = (...causes: Cause[]): Catalogue => ({ systems: [kiosk], causes, innocent: changes, sources: {} });
const linesOf = (draft: Draft) => draft.changes.flatMap(({ log }) => log?.en ?? []);
const scriptsOf = (draft: Draft | undefined) =>
  draft?.changes.map(({ script }) => script.replace(/^kubectl.*/, 'release'));

test('the log has three lines more than the level, and from level 2 on a third of the causes have none', () => {
  const catalogue = catalogueOf(service, ingress, workload, secret, about('ConfigMap/a'));
  const [first, third] = [draftsOf(catalogue, 1, 10), draftsOf(catalogue, 3, 30)];
  expect(new Set(first.map((draft) => `${linesOf(draft).length} lines, ${draft.innocent.length} to keep`))).toEqual(
    new Set(['4 lines, 1 to keep']),
  );
  expect(new Set(third.map((draft) => linesOf(draft).length))).toEqual(new Set([6]));
  const unlogged = (drafts: Draft[]) => drafts.flatMap(({ causes }) => causes.filter(({ log }) => !log)).length;
  expect([unlogged(first), Math.round(unlogged(third) / 30)]).toEqual([0, 1]);
  for (const draft of third) expect(new Set(linesOf(draft)).size).toBe(6);
});

test.each([
  ['comes with a cause that misdirects requests', [service, workload], 2, 'Service/a Node/a', []],
  ['gives way to causes that are enough for the level', [workload, secret], 2, 'Deployment/a Secret/a', []],
  ['comes alone if no other causes are enough', [workload], 2, 'Node/a', ['Deployment/a']],
  [
    'shares its subject with no harmless form',
    [about('Node/a', { id: 'same', log: both('same') }), secret],
    1,
    'Node/a',
    ['Secret/a'],
  ],
])('an outage that develops %s', (_, others, level, ids, acquitted) => {
  const draft = draftOf(catalogueOf({ ...growing, weight: 200, log: undefined }, ...others), { seed: 1, level }, 0)!;
  const guilty = draft.causes.map(({ id }) => id);
  expect(guilty.toSorted()).toEqual(ids.split(' ').sort());
  expect(linesOf(draft).filter((line) => /\/|same/.test(line) && !guilty.includes(line))).toEqual(acquitted);
});

test.each([
  [service, ['Service/a', 'release']],
  [about('StatefulSet/a/db'), ['StatefulSet/a/db\nsleep 1; kubectl -n a rollout restart statefulset db', 'release']],
  [stopping, ['release', 'Node/b']],
  [growing, ['Node/a', 'release', 'onset']],
  [{ ...growing, breaks: '', stopsApi: true }, ['release', 'onset']],
])('the backstory of $subject: case %#', (only, scripts) => {
  expect(scriptsOf(draftOfCause(catalogueOf(), only, 1))).toEqual(scripts);
});

test('the API is cured first, then the control plane and the nodes, and an outage that develops last', () => {
  const orderOf = (...causes: Cause[]) =>
    draftsOf(catalogueOf(...causes), 3, 4).map((draft) => draft.causes.map(({ id }) => id).join(' '));
  const [nodes, plane] = [{ ...workload, area: 'nodes' } as const, { ...secret, area: 'control-plane' } as const];
  expect(new Set(orderOf(nodes, plane, stopping))).toEqual(new Set(['Node/b Secret/a Deployment/a']));
  expect(new Set(orderOf({ ...growing, area: 'control-plane' }, service, { ...ingress, area: 'nodes' }))).toEqual(
    new Set(['Ingress/a Service/a Node/a']),
  );
});

test('a solution waits for the API, and ends with each restart once', () => {
  const restart = (names: string) => `kubectl rollout restart deploy ${names}`;
  const causes = [
    cause('a', { stopsApi: true, cure: [restart('a'), 'one'] }),
    cause('b', { cure: [restart('a'), restart('b'), 'two', 'two'] }),
  ];
  expect(solutionOf(incidentWith(causes))).toEqual([
    'one',
    expect.stringContaining('/readyz'),
    'two',
    'two',
    restart('a'),
    restart('b'),
  ]);
});

test('the incident of a day ignores the packs', () => {
  const withPack = { ...catalogueOf(service), builtIn: catalogueOf(secret) };
  expect([1, 20_261_231].map((seed) => draftOf(withPack, { seed, level: 1 }, 0)?.causes[0]?.id)).toEqual([
    'Service/a',
    'Secret/a',
  ]);
});
