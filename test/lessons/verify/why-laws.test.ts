/** How the laws of `why` judge answers. The answers are made up, and so is kubectl, which only logs its arguments. */
import { describe, expect, test } from 'vitest';
import { writeFiles } from '../../../src/lessons/projects/files.ts';
import { boot, enter } from '../../../src/lessons/start/prepare.ts';
import { checkLaws, type Judge, type LawTrial } from '../../../src/lessons/verify/why-laws/laws.ts';
import { type Answerer, ignoresNames, renamingOf } from '../../../src/lessons/verify/why-laws/renaming.ts';
import { type Finding, finding } from '../../../src/shell/why/core/finding.ts';
import { sentenceOf } from '../../../src/shell/why/print/sentence.ts';
import { fileOn } from '../../../src/sim/cluster/observe/machines.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { componentRef } from '../../../src/sim/diagnosis/refs.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { BARE } from './bare-lesson.ts';

const bare = await boot(BARE, 1);

/** @param refused  kubectl fails if its arguments contain this text */
function cluster(refused = 'nothing'): World {
  const { gateway, world } = enter(bare.fork());
  const kubectl = `#!/bin/sh\necho "$*" >> /root/log\ncase "$*" in *${refused}*) exit 1;; esac\n`;
  writeFiles(gateway, { kubectl }, 'laptop', '/usr/local/bin/');
  return world;
}

const logOf = ({ kernel }: World) => fileOn(kernel.state, 'laptop', '/root/log') ?? '';
const secondsOf = ({ now }: World) => (now - bare.now) / SECOND;
const fault = (name: string): Finding => finding({ kind: 'keepsSaying', subject: componentRef(name), error: 'oops' });
const [etcd, kubelet] = [fault('etcd'), fault('kubelet')];
const [ETCD, KUBELET] = [sentenceOf(etcd, 'en'), sentenceOf(kubelet, 'en')];

async function problems(trial: Partial<LawTrial>, faultsOf: (world: World) => Finding[]) {
  const judge: Judge = (world) => ({ faults: faultsOf(world), unfinished: [] });
  const results = await checkLaws({ turn: 1, period: 4, start: cluster, cured: cluster(), ...trial }, judge);
  return Object.fromEntries(results.map(({ law, problem }) => [law, problem ?? 'holds']));
}

test.each<[Finding[], string[], string]>([
  [[], [], 'holds'],
  [[{ ...etcd, isRemark: true }], [], 'holds'],
  [[{ ...etcd, because: [kubelet] }], [], `it says: ${ETCD} ← ${KUBELET}`],
  [[etcd, kubelet], ['etcd', 'kubelet'], 'holds'],
  [[etcd, kubelet], ['etcd'], `it says: ${KUBELET}`],
  [[etcd], ['etcd', 'cp-2'], 'it does not report cp-2, which staysBroken names'],
])('after the cure, only what stays broken may be reported (%#)', async (faults, staysBroken, Y2) => {
  expect(await problems({ staysBroken }, () => faults)).toEqual({ Y2 });
});

describe('a healthy change', () => {
  /** The change is to create a Job, and then to wait for it. */
  const turn = 6 * 4;

  test.each([
    ['never', 'holds'],
    ['create job', `during a Job it says: ${ETCD}`],
    ['wait job', `after a Job it says: ${ETCD}`],
  ])('is blamed from the command %s on: %s', async (command, Y1) => {
    expect(await problems({ turn }, (world) => (logOf(world).includes(command) ? [etcd] : []))).toEqual({
      Y1,
      Y2: 'holds',
    });
  });

  test('says nothing in a cluster that refuses it, or that has a fault', async () => {
    for (const refused of ['create?job', 'wait'])
      expect(await problems({ turn, cured: cluster(refused) }, () => [])).toEqual({ Y2: 'holds' });
    expect(await problems({ turn, staysBroken: ['etcd'] }, () => [etcd])).toEqual({ Y2: 'holds' });
  });
});

describe('an unrelated fault', () => {
  const Y3 = async (withBoth: Finding[], alone: (seconds: number) => Finding[], start = cluster) =>
    (await problems({ turn: 3, start }, (world) => (logOf(world) === '' ? alone(secondsOf(world)) : withBoth)))['Y3'];
  const WITH = 'with an image from an unknown registry, why says:';

  test.each<[string, Finding[], (seconds: number) => Finding[], string | undefined]>([
    ['keeps the answer', [kubelet, etcd], (seconds) => (seconds < 5 ? [etcd] : []), 'holds'],
    ['gives an answer that comes later without it', [kubelet], (seconds) => [seconds < 40 ? etcd : kubelet], 'holds'],
    ['hides the first', [], (seconds) => (seconds < 16 ? [etcd] : []), `${WITH} no fault; without it: ${ETCD}`],
    [
      'adds a cause',
      [{ ...etcd, because: [kubelet] }],
      () => [etcd],
      `${WITH} ${ETCD} ← ${KUBELET}; without it: ${ETCD}`,
    ],
    ['has no first fault', [kubelet], () => [], undefined],
    ['outlasts the first', [kubelet], (seconds) => (seconds < 5 ? [etcd] : []), undefined],
  ])('that %s', async (_, withBoth, alone, expected) => {
    expect(await Y3(withBoth, alone)).toBe(expected);
  });

  test('says nothing in a cluster that refuses it', async () => {
    expect(
      await Y3(
        [],
        () => [etcd],
        () => cluster('create'),
      ),
    ).toBeUndefined();
  });
});

describe('other names', () => {
  const line = (kind: string, text: string, more: object = {}) => ({ kind, text, depth: 0, ...more });
  const usual = [line('keepsSaying', 'usual')];

  function problemWith(awkward: (seconds: number) => object[], turn = 0, healthy = cluster(), plain = usual) {
    const answer = (world: World) => (logOf(world).includes('orchard') ? plain : awkward(secondsOf(world)));
    return ignoresNames(healthy, renamingOf(turn), answer as Answerer).then(({ problem }) => problem);
  }

  test('may change the words of an answer, and its moment', async () => {
    expect(await problemWith(() => [line('keepsSaying', 'other words')])).toBeUndefined();
    expect(await problemWith((seconds) => (seconds < 80 ? [] : usual))).toBeUndefined();
    expect(
      await problemWith(() => [line('namesake', 'a')], 0, cluster(), [line('pointsNowhere', 'b')]),
    ).toBeUndefined();
  });

  test('must not change its lines, or the steps that they blame', async () => {
    const cast = 'with a wrong image in blog/wordpress and a healthy rollout in blog/wordpress-mysql';
    expect(await problemWith(() => [...usual, line('denied', 'more', { depth: 1 })])).toBe(`${cast}, why adds: more`);
    expect(await problemWith(() => [line('keepsSaying', 'blamed', { atUs: bare.now })])).toBe(
      `${cast}, why adds: blamed It omits: usual`,
    );
    expect(await problemWith(() => [], 4)).toMatch(/, why statefulset jobs\/sync-29453760 omits: usual$/);
  });

  test.each(['orchard', 'blog'])('need a cluster that takes the case in %s', async (refused) => {
    expect(await problemWith(() => usual, 0, cluster(refused))).toBe('the cluster refuses a story');
  });
});
