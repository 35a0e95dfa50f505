/** The parts of a trial, on machines without Kubernetes, and the client and the limits with a made-up cluster. */
import { describe, expect, test } from 'vitest';
import type { ProjectFiles, StageResult } from '../../../src/lessons/format/lesson/project.ts';
import { Client } from '../../../src/lessons/projects/client.ts';
import { Programs } from '../../../src/lessons/projects/programs.ts';
import { ProjectRun } from '../../../src/lessons/projects/project-run.ts';
import { Traps } from '../../../src/lessons/projects/traps.ts';
import { TrialLimits } from '../../../src/lessons/projects/trial-limits.ts';
import { type TryOptions, tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { bareLesson, exists } from '../verify/bare-lesson.ts';

function projectWith(steps: { id: string; stage?: object }[], settings: object = {}) {
  const solutions = Object.fromEntries(steps.map(({ id }) => [`${id}/solution/a`, '']));
  return bareLesson({ project: { start: 'true', ...settings }, steps }, {}, solutions).lesson;
}

async function tried(
  trial: object[],
  settings: object = {},
  files: ProjectFiles = {},
  options: Partial<TryOptions> = {},
) {
  const lesson = projectWith([{ id: 'one', stage: { trial, success: 'Kept <a>, <b>.' } }], settings);
  const results: StageResult[] = [];
  for await (const news of tryStages(lesson, files, { stages: ['one'], seed: 1, ...options }))
    if (news.kind === 'result') results.push(news.result);
  return results[0]!;
}

describe('a trial', () => {
  const later = (seconds: number) => ({ run: `echo $(($(date +%s) + ${seconds})) > then` });
  const [IS_LATER, IS_EARLIER] = ['[ $(date +%s) -ge $(cat then) ]', '[ $(date +%s) -lt $(cat then) ]'];
  const FAILS = 'A command of the trial ended with status 1.';
  const power = { kind: 'power', host: 'cp-1' };

  test.each<[object[], unknown]>([
    [[{ run: 'false; true' }], FAILS],
    [[{ run: 'false', failure: 'Wrong.' }], 'Wrong.'],
    [[{ run: 'echo a >&2; echo b >&2; echo command terminated >&2; false', failure: 'Wrong.' }], 'Wrong.\nb'],
    [[{ run: 'echo b >&2; false', failure: 'Found <found>.' }], 'Found b.'],
    [[{ run: 'sleep 9', within: '2s' }], 'A command of the trial had not ended after 2 s.'],
    [[later(4), { until: IS_LATER, within: '5s' }], ''],
    [[later(9), { until: IS_LATER, within: '5s' }], FAILS],
    [[later(4), { wait: '5s' }, { run: IS_LATER }], ''],
    [[later(4), { expect: { succeeds: IS_LATER, stableFor: '5s' }, within: '5s' }], ''],
    [[later(9), { expect: { succeeds: IS_LATER }, within: '5s', failure: 'Late.' }], expect.stringMatching(/^Late\./)],
    [
      [later(3), { expect: { succeeds: IS_EARLIER, stableFor: '5s' }, within: '9s', failure: 'Brief.' }],
      expect.stringMatching(/^Brief\./),
    ],
    [[{ expect: { succeeds: 'true', and: [exists('nope')] }, within: '1s' }], expect.stringContaining('/root/nope')],
    [
      [
        { fault: power, until: '! ssh cp-1 true' },
        { heal: power, until: 'ssh cp-1 true' },
      ],
      '',
    ],
    [
      [{ client: { from: 'pod/none', to: 'http://web/' } }],
      expect.stringMatching(/^pod\/none asked for http:\/\/web\/\. \S/),
    ],
    [[{ wait: '61m' }], "The trial was stopped after 60 minutes of the cluster's time."],
  ])('%j ends with %j', async (trial, detail) => {
    expect(await tried(trial)).toMatchObject({ ok: detail === '', detail: { en: detail } });
  });

  test('keeps the words of an output, and has no figures without programs', async () => {
    expect(await tried([{ run: 'echo one two three', keep: 'a b' }])).toMatchObject({
      success: { en: 'Kept one, two three.' },
      effort: undefined,
    });
  });

  test.each([
    [{ exists: 'pod/a' }, 'pod/a'],
    [{ podsReady: { selector: 'a=b', count: 1, of: 'deployment/a' } }, 'deployment/a'],
    [{ reach: { from: 'pod/shop/a', to: 'http://web/' } }, 'service/shop/web'],
    [{ reach: { from: 'pod/shop/a', to: 'http://web.other/' } }, 'service/other/web'],
    [{ nodesReady: 1 }, undefined],
  ])('that fails at %j is about %s', async (goal, subject) => {
    const trial = [
      { doing: 'Waiting', run: 'echo x', keep: 'a' },
      { expect: goal, within: '0s', failure: 'No <a>-new.' },
    ];
    expect((await tried(trial)).failure).toMatchObject({ subject, doing: { en: 'Waiting' }, names: ['x-new'] });
  });

  test.each([
    [[{ run: 'cat started' }, { run: 'cat started' }, { run: 'test $(wc -l < started) = 1' }], 'echo >> started', ''],
    [[{ run: '! cat started' }, { start: true, run: 'cat started' }], 'echo >> started', ''],
    [[{ run: 'true' }], 'echo oops >&2; false', 'Your files could not be started: oops'],
    [[{ run: 'true' }], 'false', 'Your files could not be started: "false" ended with status 1.'],
  ])('%j runs the start script %j once, in its part', async (trial, start, detail) => {
    expect((await tried(trial, { start })).detail.en).toBe(detail);
  });

  test('runs a program on each of its machines, and acts only on those that are meant', async () => {
    const programs = [{ file: 'a.sh', hosts: ['laptop', 'cp-1'] }, { file: 'b.sh' }];
    const trial = [
      { wait: '1s' },
      { program: { do: 'stop', file: 'a.sh', host: 'laptop' } },
      { program: { do: 'pause', host: 'cp-1' } },
      { program: { do: 'start', file: 'b.sh' } },
      { program: { do: 'stop', file: 'b.sh' } },
      { program: { do: 'start', file: 'b.sh' } },
    ];
    const files = { 'a.sh': 'sleep 99', 'b.sh': 'sleep 99' };
    const { copies = [] } = await tried(trial, { programs }, files);
    expect(copies.map(({ file, host, state }) => `${file} ${host} ${state}`)).toEqual([
      ...['a.sh laptop stopped', 'a.sh cp-1 paused', 'b.sh laptop running', 'b.sh laptop running'],
    ]);
    await expect(tried([{ program: { do: 'kill', host: 'none' } }], { programs }, files)).rejects.toThrow(
      'no program matches',
    );
  });

  test('has no result if it is aborted before it begins', async () => {
    expect(await tried([{ run: 'true' }], {}, {}, { signal: AbortSignal.abort() })).toBeUndefined();
  });
});

test('a stage is done once it is passed, and the learner arrives at it once', async () => {
  const stage = { trial: [{ run: 'true' }] };
  const lesson = projectWith([{ id: 'intro' }, { id: 'a', stage }, { id: 'b', stage }, { id: 'end' }]);
  const [passed, arrivals] = [new Set<string>(), [] as string[]];
  const run = new ProjectRun(lesson, await prepare(lesson), passed);
  run.onArrival = ({ id }) => arrivals.push(id);
  const state = () => [
    run.stage?.id,
    run.stagesSoFar.length,
    run.firstOpenStage?.id,
    run.isStepDone(),
    run.isSolved(),
    run.isFinished(),
  ];
  expect(state()).toEqual([undefined, 1, 'a', true, false, false]);
  run.next();
  expect(state()).toEqual(['a', 1, 'a', false, false, false]);
  passed.add('a');
  run.back();
  run.next();
  expect(state()).toEqual(['a', 1, 'b', true, false, false]);
  run.next();
  passed.add('b');
  expect(state()).toEqual(['b', 2, undefined, true, true, false]);
  run.next();
  expect(state()).toEqual([undefined, 2, undefined, true, true, true]);
  passed.clear();
  expect([run.isFinished(), arrivals]).toEqual([false, ['a', 'b']]);
});

test.each([
  [0, 30_000, false],
  [9, 30_001, true],
  [10, 30_001, false],
  [100, 300_000, false],
  [100, 300_001, true],
  [3_600, 0, false],
  [3_601, 0, true],
])('a trial has reached its limit after %d s and %d events: %s', async (seconds, steps, isDue) => {
  const world = { now: SECOND, kernel: { state: { steps: 7 } } };
  const limits = new TrialLimits(world as never);
  limits.isDue();
  Object.assign(world, { now: (1 + seconds) * SECOND, kernel: { state: { steps: 7 + steps } } });
  expect(limits.isDue()).toBe(isDue);
  await limits.catchUp();
  expect([limits.isDue(), limits.signal.aborted]).toEqual([false, true]);
  expect(limits.exceeded?.en).toContain(seconds > 3_600 ? 'after 60 minutes' : 'far more to do');
});

test('the client loses each request without the right answer, and counts anew after a count', async () => {
  const { world } = await prepare(projectWith([{ id: 'a', stage: { trial: [{ run: 'true' }] } }]));
  const page = (status: number, body: string) => ({ ok: true, body: { status, body } });
  const answers = [page(200, 'tea'), page(200, 'coffee'), page(503, '<b>tea</b>'), { ok: false, error: 'timeout' }];
  const [sent, alarms] = [[] as object[], [] as [number, () => void][]];
  const made = {
    now: 5 * SECOND,
    kernel: world.kernel,
    inject: (input: object) =>
      sent.push(input) > answers.length ? { ok: false, error: 'no route' } : { ok: true, call: sent.length },
    onAnswer(call: number, listen: (event: unknown) => void) {
      queueMicrotask(() => [{ type: 'STREAM' }, answers[call - 1]].forEach(listen));
      return () => {};
    },
  };
  const waits: boolean[] = [];
  const gateway = {
    world: made,
    alarm: (atUs: number, ring: () => void) => alarms.push([atUs, ring]),
    async wait(isDone: () => boolean) {
      waits.push(isDone());
      await Promise.resolve();
      waits.push(isDone());
    },
  };
  const client = new Client(gateway as never);
  await client.start({ from: 'laptop', to: 'http://10.0.0.1:81/menu', host: 'cafe', says: 'tea', everySeconds: 0.5 });
  for (const index of answers.keys()) alarms[index]![1]();
  const { losses, sent: count } = await client.count(AbortSignal.abort());
  expect([count, waits, alarms[0]![0]]).toEqual([5, [false, true], 5.5 * SECOND]);
  expect(losses.map(({ outcome }) => outcome)).toEqual(['no route', 'HTTP 200 coffee', 'HTTP 503 tea', 'timeout']);
  expect(sent[0]).toMatchObject({ address: '10.0.0.1:81', body: { path: '/menu', headers: { host: 'cafe' } } });
  expect(await client.count(AbortSignal.abort())).toEqual({ sent: 0, open: 0, losses: [] });
});

describe('a trap', () => {
  /** @param during  is called in each wait, with its number */
  function traps(scripts: object[], during = (_wait: number, _programs: Programs) => {}) {
    const seconds: number[] = [];
    const gateway = {
      world: { now: SECOND },
      async wait(isDone: () => boolean, _signal: unknown, fromUs: number, toUs: number) {
        during(seconds.length, programs);
        seconds.push(isDone() ? 0 : (toUs - fromUs) / SECOND);
      },
      sleep: async (ms: number) => seconds.push(ms / 1_000),
    };
    const programs = new Programs(gateway as never);
    const given = { scripts, requests: programs.requests };
    return { seconds, programs, traps: new Traps(gateway as never, given as never, AbortSignal.abort()) };
  }

  const READ = { method: 'GET', path: '/api/v1/pods' };

  test.each<[string, (wait: number, programs: Programs) => unknown, number[], string[]]>([
    ['never reads', () => {}, [3, 30], ['Failed reads were not tested']],
    [
      'watches',
      (_, { requests }) => requests.add('a', { ...READ, query: { watch: 'true' } }, 0),
      [3, 5],
      ['Failed reads were not tested'],
    ],
    ['reads at once', (_, { requests }) => requests.add('a', READ, 0), [0, 0, 0, 3], []],
    [
      'repeats a read that has failed before',
      (wait, { requests }) => (requests.lastReadUs = wait),
      [3, 0, 3],
      ['Failed reads were not tested'],
    ],
  ])('for a failed read waits as long as needed for a program that %s', async (_, during, seconds, remarks) => {
    const made = traps([], during);
    const trap = made.traps.failRequest('read', 1);
    await trap.settle?.();
    trap.remove();
    expect([made.seconds, made.traps.untested.map(({ en }) => en.split(',')[0])]).toEqual([seconds, remarks]);
  });

  test('for a failed read begins anew in the first round of a part', () => {
    const made = traps([]);
    const hasClosed = (round: number) => {
      const trap = made.traps.failRequest('read', round);
      for (const _ of [1, 2]) made.programs.requests.add('a', READ, 0);
      return trap.remove() !== undefined;
    };
    expect([1, 2, 3, 1].map(hasClosed)).toEqual([true, true, false, true]);
  });

  test.each([
    [['paused', 'stopped'], 0, undefined],
    [['paused', 'running'], 9, undefined],
    [['running'], 9, 'No request with "bind" came within 9 s.'],
  ])('for a pause waits for the copies %j for %d s', async (states, seconds, problem) => {
    const made = traps([{ state: 'running' }, ...states.map((state) => ({ state, pausesBefore: 'bind' }))]);
    expect([(await made.traps.awaitPause(9))?.en, made.seconds]).toEqual([problem, [seconds]]);
  });

  test('for a late watch is named only if it has held an event back', () => {
    const made = traps([]);
    const remarkAfter = (lateUntilUs: number) => {
      const trap = made.traps.delayWatch({ resource: 'pods', bySeconds: 3 });
      made.programs.requests.faults.lateUntilUs = lateUntilUs;
      return trap.remove()?.en;
    };
    expect([SECOND, 2 * SECOND].map(remarkAfter)).toEqual([undefined, 'The watch of pods was 3 s late.']);
  });
});
