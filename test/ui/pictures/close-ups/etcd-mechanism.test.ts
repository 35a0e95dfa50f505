/** The pictures that read the disks of etcd's members, and so need a simulated cluster. */
import { beforeAll, expect, test } from 'vitest';
import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { apiServerMechanism } from '../../../../src/ui/pictures/close-ups/api-server/mechanism.ts';
import { etcdCloseUp } from '../../../../src/ui/pictures/close-ups/etcd/etcd.ts';
import { etcdMechanism } from '../../../../src/ui/pictures/close-ups/etcd/mechanism.ts';
import type { Subject } from '../../../../src/ui/pictures/subject/subject.ts';
import { watch } from './watched-cluster.ts';

let world: World;
let writtenAtUs: number;

beforeAll(async () => {
  world = createWorld({ ...NAMED_CLUSTERS.ha, workers: 0 }, 1);
  world.advance(15 * SECOND);
  await watch(etcdMechanism, world).type(
    'ssh cp-1 etcdctl put menu soup; timeout 0.1 ssh cp-1 etcdctl watch menu --rev=2',
  );
  writtenAtUs = world.inputs.find(({ input }) => JSON.stringify(input).includes('"Put"'))!.at;
});

const subjectOf = (entries: string[], beganAtUs = 0, shown = world): Subject => ({
  world: shown,
  language: 'en',
  entries: entries.map(parseEntry),
  focus: { beganAtUs } as never,
});
const controlsOf = (subject: Subject) =>
  etcdMechanism.controlsOf!(subject, etcdMechanism.pictureOf(subject)!).map(({ name }) => name);

test("the picture has the control plane's members, and the user's writes since the lesson began", () => {
  const named = (beganAtUs: number) =>
    etcdMechanism
      .pictureOf(subjectOf([], beganAtUs))
      ?.entries.some(({ what, isFiller }) => what === 'put menu' && !isFiller);
  expect([named(writtenAtUs), named(writtenAtUs + 1)]).toEqual([true, false]);
  expect(etcdMechanism.pictureOf(subjectOf([]))?.topic).toBe('log');
  expect(controlsOf(subjectOf([]))).toEqual(['Write', 'cp-1', 'cp-2', 'cp-3']);
  expect(etcdCloseUp(world.kernel.state, 'cp-2', 'en').members.map(({ name }) => name)).toEqual([
    'cp-1',
    'cp-2',
    'cp-3',
  ]);
});

test('before a lesson introduces terms, only a cluster in trouble shows them', () => {
  const fork = world.fork();
  const shown = () =>
    JSON.stringify(etcdMechanism.pictureOf({ ...subjectOf([], 0, fork), focus: { laterParts: ['terms'] } as never }));
  expect(shown()).not.toMatch(/term \d|"timer"/);
  fork.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-3' }, heal: false });
  expect(shown()).toMatch(/term \d/);
});

test("the revisions have the user's watch since the lesson began, and no controls", () => {
  const readers = (beganAtUs: number) =>
    etcdMechanism.pictureOf(subjectOf(['revisions'], beganAtUs))?.revisions.readers.map(({ text }) => text);
  expect([readers(writtenAtUs), readers(world.now + 1), controlsOf(subjectOf(['revisions']))]).toEqual([
    ['from 2'],
    [],
    [],
  ]);
});

test('a named machine may have no data', () => {
  expect(etcdMechanism.pictureOf(subjectOf(['machine/laptop', 'revisions']))?.headline).toEqual({
    health: 'off',
    text: 'etcd has no data on laptop',
  });
  expect(controlsOf(subjectOf(['machine/laptop']))).toEqual([]);
});

test("the API server's picture says when etcd has no majority, and when it has stopped", () => {
  const fork = world.fork();
  const faults = ['cp-1', 'cp-2', 'cp-3'].map((host) => {
    fork.inject({ type: 'fault', fault: { kind: 'power', host }, heal: false });
    const { storageFault, spoken } = apiServerMechanism.pictureOf(subjectOf([], 0, fork))!;
    return [storageFault, spoken.filter((each) => each.startsWith('etcd: '))];
  });
  expect(faults).toEqual([
    [undefined, []],
    ['no majority', ['etcd: no majority.']],
    ['stopped', ['etcd: stopped.']],
  ]);
});
