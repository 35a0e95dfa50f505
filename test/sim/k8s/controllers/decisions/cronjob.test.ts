import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, sync } from './bench.ts';
import {
  ago,
  annotated,
  condition,
  DELETING,
  labelled,
  NOW,
  NOW_MS,
  OTHER_APP,
  object,
  ownedBy,
  type Patch,
  SELECTOR,
  spec,
  status,
} from './objects.ts';

const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
/** It is due now, at 10:00. */
const cronJob = (...patches: Patch[]) =>
  object(
    'CronJob',
    'web',
    spec({ schedule: '0 * * * *', jobTemplate: { spec: {} } }),
    status({ lastScheduleTime: ago(3_600) }),
    ...patches,
  );
const job = (name: string, ...patches: Patch[]) =>
  object('Job', name, spec({ selector: SELECTOR }), ownedBy(cronJob()), ...patches);
const running = (name: string) => status({ active: [{ namespace: 'default', name, uid: `job-${name}` }] });
const ended = (type: string, secondsAgo = 60) =>
  status({ conditions: [condition(type)], startTime: ago(secondsAgo), completionTime: ago(secondsAgo) });
const DUE = `web-${NOW_MS / 60_000}`;
const CREATE = `POST jobs/${DUE}`;
const IDLE = spec({ suspend: true });
const run = (...objects: KubeObject[]) => sync('cronjob', objects);
const reasonsOf = (...objects: KubeObject[]) => run(...objects).events.map((event) => event.split(' ')[1]);

describe('a CronJob', () => {
  const policy = (concurrencyPolicy: string) => spec({ concurrencyPolicy });
  it.each<[string, KubeObject[], string[]]>([
    ['starts a Job beside a running one', [cronJob(running('a')), job('a')], [CREATE]],
    ['does not with Forbid', [cronJob(policy('Forbid'), running('a')), job('a')], []],
    [
      'does with Forbid once that has finished',
      [cronJob(policy('Forbid'), running('a')), job('a', ended('Failed'))],
      [CREATE],
    ],
    ['deletes it first with Replace', [cronJob(policy('Replace'), running('a')), job('a')], ['DELETE jobs/a', CREATE]],
    ['starts none while suspended', [cronJob(IDLE)], []],
    ['starts none while it is deleted', [cronJob(DELETING)], []],
    ['starts none twice, by its status', [cronJob(status({ lastScheduleTime: NOW }))], []],
    ['starts none twice, by the name', [cronJob(), job(DUE)], []],
  ])('%s', (_, objects, actions) => {
    expect(run(...objects).actions).toEqual(actions);
  });

  it.each<[string[], KubeObject[]]>([
    [[], [cronJob(IDLE, running('a')), job('a')]],
    [[], [cronJob(IDLE), job('a', ended('Complete')), job('b', ownedBy(cronJob(), { controller: false }))]],
    [['UnexpectedJob'], [cronJob(IDLE), job('a', annotated({ [SCHEDULED]: ago(3_600) }))]],
    [['SawCompletedJob'], [cronJob(IDLE, running('a')), job('a', ended('Complete'))]],
    [['SawCompletedJob'], [cronJob(IDLE), job('a', ended('Complete'), annotated({ [SCHEDULED]: NOW }))]],
    [['MissingJob'], [cronJob(IDLE, running('a'))]],
    [['UnparseableSchedule'], [cronJob(spec({ schedule: 'often' }))]],
    [['TooManyMissedTimes', 'SuccessfulCreate'], [cronJob(status({ lastScheduleTime: ago(200 * 3_600) }))]],
  ])('reports %j in case %#', (reasons, objects) => {
    expect(reasonsOf(...objects)).toEqual(reasons);
  });

  it('lists a new Job as active, and notes the latest success', () => {
    const jobs = [
      job('a', ended('Complete', 9)),
      job('b', ended('Complete', 20)),
      job('c', ended('Failed', 1)),
      job('d', annotated({ [SCHEDULED]: NOW })),
    ];
    expect(run(cronJob(IDLE), ...jobs).status).toMatchObject({
      active: [{ name: 'd' }],
      lastScheduleTime: NOW,
      lastSuccessfulTime: ago(9),
    });
    expect(run(cronJob(IDLE, status({ lastScheduleTime: undefined }), running('a'))).status).toStrictEqual({});
  });

  it('deletes the oldest Jobs beyond each history limit, and each only once', () => {
    const limits = spec({ successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 2 });
    const good = [
      job('b', ended('Complete', 5)),
      job('a', ended('Complete', 5)),
      job('c', ended('Complete', 9)),
      job('d', ended('Complete', 99), DELETING),
    ];
    const bad = [
      job('x', ended('Failed', 1)),
      job('y', ended('Failed', 9)),
      job('z', ended('Failed'), status({ startTime: undefined })),
    ];
    expect(run(cronJob(IDLE, limits), ...good, ...bad).actions).toEqual([
      'DELETE jobs/c',
      'DELETE jobs/a',
      'DELETE jobs/y',
    ]);
    expect(run(cronJob(IDLE), ...good, ...bad).actions).toEqual([]);
  });

  it.each<[Patch, string[]]>([
    [spec({ schedule: '*/30 * * * *' }), []],
    [spec({ timeZone: 'Asia/Tokyo' }), []],
    [OTHER_APP, [CREATE]],
  ])('waits for the next time only after a change of the schedule: %j', (patch, actions) => {
    const controller = bench('cronjob', [cronJob()]);
    controller.put(cronJob(patch));
    const outcome = controller.sync();
    expect(outcome.actions).toEqual(actions);
    expect(outcome.againSeconds).toBeCloseTo(JSON.stringify(patch).includes('*/30') ? 1_800 : 3_600, 0);
  });

  it("gives its Job the template's labels, and the scheduled time in its zone", () => {
    const { body } = run(cronJob(spec({ timeZone: 'Asia/Tokyo', jobTemplate: labelled({ a: 'b' }) })));
    expect(body?.metadata).toMatchObject({
      labels: { a: 'b' },
      annotations: { [SCHEDULED]: '2026-01-01T19:00:00+09:00' },
    });
  });
});
