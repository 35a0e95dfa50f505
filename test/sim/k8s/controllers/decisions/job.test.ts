import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, conditionsIn, queued, sync } from './bench.ts';
import {
  ago,
  annotated,
  condition,
  conditions,
  created,
  DELETING,
  finalized,
  meta,
  NOW,
  ORPHANED,
  ownedBy,
  type Patch,
  patched,
  phase,
  pod,
  spec,
  status,
  times,
  UNREADY,
  workload,
} from './objects.ts';

const TRACKED = finalized('batch.kubernetes.io/job-tracking');
const INDEX = 'batch.kubernetes.io/job-completion-index';
const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED = 'batch.kubernetes.io/job-index-ignored-failure-count';
const job = (...patches: Patch[]) =>
  workload('Job', spec({ completions: 1 }), status({ startTime: ago(100) }), ...patches);
const worker = (name: string, ...patches: Patch[]) => pod(name, ownedBy(job()), TRACKED, ...patches);
const exit = (exitCode: number, secondsAgo = 900, name = 'main') => ({
  name,
  restartCount: 0,
  state: { terminated: { exitCode, finishedAt: ago(secondsAgo) } },
});
const failed = (name: string, secondsAgo = 900, ...patches: Patch[]) =>
  worker(name, status({ phase: 'Failed', containerStatuses: [exit(1, secondsAgo)] }), ...patches);
const done = (name: string, secondsAgo = 900, ...patches: Patch[]) =>
  worker(name, status({ phase: 'Succeeded', containerStatuses: [exit(0, secondsAgo)] }), ...patches);
const indexed = (completions: number, more: object = {}) =>
  spec({ completionMode: 'Indexed', completions, parallelism: completions, ...more });
const at = (index: number, more: object = {}) => annotated({ [INDEX]: String(index), ...more });
const run = (...objects: KubeObject[]) => sync('job', objects);
const reasonOf = (...objects: KubeObject[]) => conditionsIn(run(...objects).status)[0]?.split(' ')[2];
const newPods = (...objects: KubeObject[]) => {
  const { writes, bodies } = run(...objects);
  return bodies.filter((_, i) => writes[i] === 'POST pods');
};
const policy = (...rules: object[]) => spec({ podFailurePolicy: { rules } });
const onCodes = (action: string, operator: string, values: number[], containerName?: string) => ({
  action,
  onExitCodes: { operator, values, containerName },
});
const onDisruption = (value?: string) => ({
  action: 'FailJob',
  onPodConditions: [{ type: 'Other' }, { type: 'DisruptionTarget', status: value }],
});

describe('a failed pod', () => {
  const disrupted = (value: string) => conditions(condition('DisruptionTarget', value));
  const [FAILS, COUNTS] = ['PodFailurePolicy', 'BackoffLimitExceeded'];
  it.each<[string, object[], Patch, string | undefined]>([
    ['fails the Job by its exit code', [onCodes('FailJob', 'In', [1])], {}, FAILS],
    ['only counts with another code', [onCodes('FailJob', 'In', [2])], {}, COUNTS],
    ['matches NotIn with another code', [onCodes('FailJob', 'NotIn', [2])], {}, FAILS],
    ['does not match NotIn with a listed code', [onCodes('FailJob', 'NotIn', [1])], {}, COUNTS],
    [
      'never matches with the code 0',
      [onCodes('FailJob', 'NotIn', [1])],
      status({ containerStatuses: [exit(0)] }),
      COUNTS,
    ],
    ['matches by the named container', [onCodes('FailJob', 'In', [1], 'main')], {}, FAILS],
    ['does not match by another container', [onCodes('FailJob', 'In', [1], 'log')], {}, COUNTS],
    [
      'matches by an init container',
      [onCodes('FailJob', 'In', [2])],
      status({ initContainerStatuses: [exit(2)] }),
      FAILS,
    ],
    ['may be ignored', [onCodes('Ignore', 'In', [1])], {}, undefined],
    [
      'gets the first rule that matches',
      [onCodes('Ignore', 'In', [2]), onCodes('Count', 'In', [1]), onCodes('FailJob', 'In', [1])],
      {},
      COUNTS,
    ],
    ['matches by a true condition', [onDisruption()], disrupted('True'), FAILS],
    ['does not match by a false one', [onDisruption()], disrupted('False'), COUNTS],
    ['matches by a false one if the rule says so', [onDisruption('False')], disrupted('False'), FAILS],
    ['does not match by another condition', [onDisruption()], {}, COUNTS],
  ])('%s', (_, rules, patch, reason) => {
    expect(reasonOf(job(spec({ backoffLimit: 0 }), policy(...rules)), failed('a', 900, patch))).toBe(reason);
  });

  it.each<[string, KubeObject[], number | undefined]>([
    ['for 10 s', [failed('a', 3)], 7],
    ['no longer than that', [failed('a', 10)], undefined],
    ['twice as long after each failure', [failed('a'), failed('b', 3), failed('c', 50)], 37],
    ['for at most ten minutes', times(8, (i) => failed(`p${i}`, 3)), 597],
    ['not after a later success', [failed('a', 3), done('b', 3)], undefined],
    ['as if it were the first after an earlier success', [failed('a', 9), done('b', 5), failed('c', 3)], 7],
    [
      'from the end of its last container',
      [failed('a', 0, status({ containerStatuses: [exit(1, 8), exit(1, 2, 'log')] }))],
      8,
    ],
    [
      'from when it became unready, if a container has no end',
      [
        failed(
          'a',
          0,
          status({ containerStatuses: [exit(1, 8), { name: 'log' }] }),
          conditions(condition('Other', 'False'), condition('Ready', 'False', 4)),
        ),
      ],
      6,
    ],
    [
      'from when its deletion was requested',
      [worker('a', meta({ deletionTimestamp: ago(-25), deletionGracePeriodSeconds: 30 }))],
      5,
    ],
    ['from its creation, if nothing else is known', [worker('a', phase('Failed'), created(1))], 9],
  ])('delays its replacement %s', (_, pods, seconds) => {
    const { againSeconds, writes } = run(job(spec({ completions: 5, backoffLimit: 20 })), ...pods);
    expect([againSeconds, writes.includes('POST pods')]).toEqual([seconds, seconds === undefined]);
  });

  it('lengthens the delay only once, however often it is seen', () => {
    const controller = bench('job', [job(), failed('a', 3)]);
    expect([controller.sync().againSeconds, controller.sync().againSeconds]).toEqual([7, 7]);
  });
});

describe('the end of a Job', () => {
  const restarting = (backoffLimit: number, restartPolicy = 'OnFailure') =>
    spec({ backoffLimit, template: spec({ restartPolicy }) });
  const restarted = (restartCount: number, name = 'Running') =>
    worker('a', status({ phase: name, containerStatuses: [{ name: 'main', restartCount }] }));
  const succeeding = (...rules: object[]) => indexed(5, { successPolicy: { rules } });
  const perIndex = (more: object = {}) => indexed(3, { backoffLimitPerIndex: 0, ...more });
  const two = [done('a', 9, at(0)), done('b', 9, at(2))];
  it.each<[string, Patch, KubeObject[], string | undefined]>([
    ['is not at the sixth failure', status({ failed: 6 }), [], undefined],
    ['is at the seventh', status({ failed: 7 }), [], 'BackoffLimitExceeded'],
    ['is at backoffLimit restarts', restarting(2), [restarted(2)], 'BackoffLimitExceeded'],
    ['counts restarts of a pending pod', restarting(2), [restarted(2, 'Pending')], 'BackoffLimitExceeded'],
    ['counts no restarts of a failed pod', restarting(2), [restarted(2, 'Failed')], undefined],
    ['is not at fewer restarts', restarting(2), [restarted(1)], undefined],
    ['counts no restarts with restartPolicy Never', restarting(2, 'Never'), [restarted(2)], undefined],
    ['is not before the first restart with the limit 0', restarting(0), [restarted(0)], undefined],
    ['is at the first restart with the limit 0', restarting(0), [restarted(1)], 'BackoffLimitExceeded'],
    ['is at the deadline', spec({ activeDeadlineSeconds: 100 }), [], 'DeadlineExceeded'],
    ['is not before the deadline', spec({ activeDeadlineSeconds: 101 }), [], undefined],
    ['has no deadline while it is suspended', spec({ activeDeadlineSeconds: 1, suspend: true }), [], 'JobSuspended'],
    ['is at the last completion', {}, [done('a')], 'CompletionsReached'],
    ['is at the first success of a work queue', spec({ completions: undefined }), [done('a')], 'CompletionsReached'],
    ['waits for the other pods of a work queue', spec({ completions: undefined }), [done('a'), worker('b')], undefined],
    ['is not at the start of a work queue', spec({ completions: undefined, parallelism: 0 }), [], undefined],
    ['is at succeededCount', succeeding({ succeededCount: 2 }), two, 'SuccessPolicy'],
    ['is not below succeededCount', succeeding({ succeededCount: 3 }), two, undefined],
    [
      'is when all succeededIndexes are done',
      succeeding({ succeededCount: 3 }, { succeededIndexes: '0,2' }),
      two,
      'SuccessPolicy',
    ],
    ['is not when only some are', succeeding({ succeededIndexes: '0-2' }), two, undefined],
    [
      'is when succeededCount of them are',
      succeeding({ succeededIndexes: '0-2', succeededCount: 2 }),
      two,
      'SuccessPolicy',
    ],
    ['counts no other indexes for that', succeeding({ succeededIndexes: '0-1', succeededCount: 2 }), two, undefined],
    ['ignores indexes beyond completions', succeeding({ succeededIndexes: '7' }), two, undefined],
    [
      'is above maxFailedIndexes',
      perIndex({ maxFailedIndexes: 0 }),
      [failed('c', 9, at(1))],
      'MaxFailedIndexesExceeded',
    ],
    ['is not at maxFailedIndexes', perIndex({ maxFailedIndexes: 1 }), [failed('c', 9, at(1))], undefined],
    ['is a failure if all indexes ended and one failed', perIndex(), [...two, failed('c', 9, at(1))], 'FailedIndexes'],
    ['is a success if none failed', perIndex(), [...two, done('c', 9, at(1))], 'CompletionsReached'],
  ])('%s', (_, patch, pods, reason) => {
    expect(reasonOf(job(patch), ...pods)).toBe(reason);
  });

  it('is awaited with a timer only if the Job has started and has a deadline', () => {
    const deadline = spec({ activeDeadlineSeconds: 130 });
    const jobs = [job(deadline), job(), job(deadline, status({ startTime: undefined }))];
    expect(jobs.map((each) => run(each).againSeconds)).toEqual([30, undefined, undefined]);
  });

  it('is final only when no pod is terminating', () => {
    const doomed = job(conditions(condition('FailureTarget', 'True', 5, { reason: 'Why' })));
    expect(conditionsIn(run(doomed, worker('a', DELETING, finalized())).status)).toEqual(['FailureTarget True Why']);
    expect(conditionsIn(run(doomed).status)).toEqual(['FailureTarget True Why', 'Failed True Why']);
    expect(run(doomed).status).not.toHaveProperty('completionTime');
  });

  it.each([
    [1, ['Completed']],
    [2, ['Completed', 'TooManySucceededPods']],
  ])('after %i of 1 completions is reported as %j', (succeeded, reasons) => {
    const outcome = run(job(status({ succeeded })));
    expect(outcome.events.map((event) => event.split(' ')[1]).sort()).toEqual(reasons);
    expect(outcome.status).toMatchObject({ completionTime: NOW, succeeded });
  });
});

describe('the pods of a Job', () => {
  it.each<[string, Patch, KubeObject[], number]>([
    ['are limited by parallelism', spec({ parallelism: 2, completions: 5 }), [], 2],
    ['are limited by the missing completions', spec({ parallelism: 3, completions: 3 }), [done('a')], 2],
    ['are replaced while they terminate', {}, [worker('a', DELETING, finalized())], 1],
    ['are not with podReplacementPolicy Failed', spec({ podReplacementPolicy: 'Failed' }), [worker('a', DELETING)], 0],
    ['are not created while it is deleted', DELETING, [], 0],
    ['are left to another manager', spec({ managedBy: 'example.com/queue' }), [], 0],
    [
      'are created if managedBy names the built-in controller',
      spec({ managedBy: 'kubernetes.io/job-controller' }),
      [],
      1,
    ],
  ])('%s', (_, patch, pods, count) => {
    expect(newPods(job(patch), ...pods)).toHaveLength(count);
  });

  it('are deleted if their index is missing, too high or taken by a better pod', () => {
    const pods = [worker('a', at(0)), worker('b', at(0), UNREADY), worker('c', at(5)), worker('d'), worker('e', at(4))];
    const deletions = run(job(indexed(5)), ...pods).actions.filter((write) => write.startsWith('DELETE'));
    expect(deletions.sort()).toEqual(['DELETE pods/b', 'DELETE pods/c', 'DELETE pods/d']);
  });

  it.each<[string, Patch, KubeObject[], object | undefined]>([
    ['start without failures', {}, [], { [FAILURES]: '0' }],
    [
      'inherit the failures of their index',
      {},
      [failed('a', 20, at(0, { [FAILURES]: '1' })), failed('b', 1, at(0))],
      { [FAILURES]: '2' },
    ],
    ['wait for the back-off of their index', {}, [failed('a', 19, at(0, { [FAILURES]: '1' }))], undefined],
    [
      'count ignored failures apart',
      policy(onCodes('Ignore', 'In', [1])),
      [failed('a', 900, at(0, { [FAILURES]: '2' }))],
      { [FAILURES]: '2', [IGNORED]: '1' },
    ],
    ['are not replaced at the limit', {}, [failed('a', 900, at(0, { [FAILURES]: '2' }))], undefined],
    ['are not replaced after FailIndex', policy(onCodes('FailIndex', 'In', [1])), [failed('a', 900, at(0))], undefined],
  ])('with backoffLimitPerIndex %s', (_, patch, pods, counts) => {
    const [made] = newPods(job(indexed(1, { backoffLimitPerIndex: 2 }), patch), ...pods);
    expect(made?.metadata.annotations).toEqual(counts && { [INDEX]: '0', ...counts });
  });

  it.each<[string, Patch, boolean]>([
    ['while their Job exists', {}, false],
    ['without an owner', ORPHANED, true],
    ['if their Job is gone', ownedBy(job(), { uid: 'earlier' }), true],
    ['if the owner is of another kind', ownedBy(job(), { uid: 'x', kind: 'CronJob' }), false],
    ['if the owner is of another group', ownedBy(job(), { uid: 'x', apiVersion: 'example.com/v1' }), false],
    ['without the finalizer', patched(ORPHANED, finalized()), false],
  ])('are released from tracking, or not, %s', (_, patch, released) => {
    const controller = bench('job', [job()]);
    expect(controller.put(worker('a', patch)).includes('(pod)default/a')).toBe(released);
    expect(controller.sync('(pod)default/a').writes).toEqual(released ? ['PATCH pods/a'] : []);
  });
});

describe('ttlSecondsAfterFinished', () => {
  const ended = (ttlSecondsAfterFinished: number | undefined, ...patches: Patch[]) =>
    job(spec({ ttlSecondsAfterFinished }), conditions(condition('Complete', 'True', 60)), ...patches);
  it.each<[string, KubeObject, boolean, string[], number | undefined]>([
    ['deletes a Job when the time is up', ended(60), true, ['DELETE jobs/web'], undefined],
    ['waits until then', ended(61), true, [], 1],
    ['keeps a Job without it', ended(undefined), false, [], undefined],
    ['keeps a Job that has not finished', ended(0, conditions(condition('Failed', 'False'))), false, [], undefined],
    ['deletes a Job only once', ended(0, DELETING), false, [], undefined],
  ])('%s', (_, given, isQueued, writes, againSeconds) => {
    expect(queued('ttl-after-finished', [], given, 'added')).toHaveLength(Number(isQueued));
    expect(queued('ttl-after-finished', [], given, 'deleted')).toEqual([]);
    expect(sync('ttl-after-finished', [given])).toMatchObject({ writes, againSeconds });
  });
});
