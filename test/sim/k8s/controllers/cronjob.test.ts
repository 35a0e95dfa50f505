import { describe, expect, it } from 'vitest';
import { dueTime, untilNextMs } from '../../../../src/sim/k8s/api/cronjob-schedule.ts';
import type { CronJob } from '../../../../src/sim/k8s/api/types.ts';
import { nextCronTime, parseCron } from '../../../../src/sim/lib/time/cron-schedule.ts';
import { createCluster, type TestCluster } from './cluster.ts';

function cronJob(spec: object = {}, image = 'exit-0'): object {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image }] } };
  const jobTemplate = { spec: { template } };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'tick' },
    spec: { schedule: '* * * * *', jobTemplate, ...spec },
  };
}
const status = (c: TestCluster) => c.get<CronJob>('cronjob/tick')?.status ?? {};
const jobs = (c: TestCluster) =>
  c
    .list('jobs')
    .map((job) => job.metadata.name)
    .sort();

describe('a CronJob', () => {
  it('starts a Job every minute, records it in the status, and keeps the last three', () => {
    const c = createCluster();
    c.create(cronJob());
    c.until(() => jobs(c).length === 1, 65);
    c.run(1);
    const minute = Math.floor(Date.parse('2026-01-01T09:01:00Z') / 60_000);
    expect(jobs(c)).toEqual([`tick-${minute}`]);
    expect(status(c)).toMatchObject({
      active: [{ kind: 'Job', name: `tick-${minute}` }],
      lastScheduleTime: '2026-01-01T09:01:00Z',
    });
    c.run(20);
    expect(status(c).active).toBeUndefined();
    expect(status(c).lastSuccessfulTime).toBeDefined();
    expect(c.events('cronjob/tick')).toEqual([
      `Normal SuccessfulCreate Created job tick-${minute}`,
      `Normal SawCompletedJob Saw completed job: tick-${minute}, condition: Complete`,
    ]);
    c.run(240);
    expect(jobs(c)).toHaveLength(3);
    expect(jobs(c).at(-1)).toBe(`tick-${minute + 4}`);
  });

  it('warns of a date that never comes', () => {
    const c = createCluster();
    c.create(cronJob({ schedule: '0 0 31 4 *' }));
    c.run(2);
    expect(c.events('cronjob/tick')).toEqual([
      'Warning InvalidSchedule invalid schedule: 0 0 31 4 * : time difference between two schedules is less than 1 second',
    ]);
  });

  it('concurrencyPolicy forbids a parallel run or replaces the running one', () => {
    const c = createCluster();
    c.create(cronJob({ concurrencyPolicy: 'Forbid' }, 'sleeper'));
    c.run(200);
    expect(jobs(c)).toHaveLength(1);
    expect(
      c
        .events('cronjob/tick')
        .some((text) => text.startsWith('Normal JobAlreadyActive Not starting job because prior execution is running')),
    ).toBe(true);
    c.patch('cronjob/tick', { spec: { concurrencyPolicy: 'Replace' } });
    const [first] = jobs(c);
    c.run(70);
    expect(jobs(c)).toHaveLength(1);
    expect(jobs(c)[0]).not.toBe(first);
  });

  it('starts nothing while suspended, then catches up with a single run', () => {
    const c = createCluster();
    c.create(cronJob({ suspend: true }));
    expect(c.writesIn(200)).toEqual([]);
    c.patch('cronjob/tick', { spec: { suspend: false } });
    c.until(() => jobs(c).length > 0, 2);
    c.run(5);
    expect(jobs(c)).toHaveLength(1);
  });

  it('its Jobs are deleted with it', () => {
    const c = createCluster();
    c.create(cronJob({}, 'sleeper'));
    c.until(() => jobs(c).length === 1 && c.pods().length === 1, 65);
    c.delete('cronjob/tick');
    c.until(() => jobs(c).length === 0 && c.pods().length === 0, 30);
  });

  it('computes the scheduled times', () => {
    const parsed = parseCron('0 3 * * *');
    if (!parsed.ok) throw new Error(parsed.error);
    const at = (text: string) => Date.parse(text);
    const job = { metadata: { creationTimestamp: '2026-01-01T00:00:00Z' }, spec: {} } as CronJob;
    expect(dueTime(job, parsed.schedule, at('2026-01-01T02:59:00Z')).atMs).toBeUndefined();
    expect(dueTime(job, parsed.schedule, at('2026-01-01T03:00:01Z')).atMs).toBe(at('2026-01-01T03:00:00Z'));
    expect(dueTime(job, parsed.schedule, at('2026-06-01T04:00:00Z'))).toEqual({
      atMs: at('2026-06-01T03:00:00Z'),
      missedMany: true,
    });
  });

  it('counts an interval from the last start, whenever the controller looks', () => {
    const job = { metadata: { creationTimestamp: '2026-01-01T00:00:00Z' }, spec: {} } as CronJob;
    const until = (now: string) => untilNextMs(job, { everyMs: 600_000 }, Date.parse(now));
    expect(until('2026-01-01T00:04:00Z')).toBe(360_100);
    expect(until('2026-01-01T00:39:00Z')).toBe(60_100);
  });

  it('follows the clocks of its time zone, daylight saving time included', () => {
    const next = (cron: string, after: string, zone: string) => {
      const parsed = parseCron(cron, zone);
      if (!parsed.ok) throw new Error(parsed.error);
      return new Date(nextCronTime(parsed.schedule, Date.parse(after)) ?? 0).toISOString().slice(0, 16);
    };
    expect(next('0 3 * * *', '2026-01-10T00:00:00Z', 'Europe/Madrid')).toBe('2026-01-10T02:00');
    expect(next('0 3 * * *', '2026-07-10T00:00:00Z', 'Europe/Madrid')).toBe('2026-07-10T01:00');
    expect(next('0 3 1 7 *', '2026-01-10T00:00:00Z', 'Europe/Madrid')).toBe('2026-07-01T01:00');
    expect(next('30 9 * * *', '2026-01-10T00:00:00Z', 'Asia/Kolkata')).toBe('2026-01-10T04:00');
    // 02:30 does not exist on 29 March; on 25 October it comes twice.
    expect(next('30 2 * * *', '2026-03-28T12:00:00Z', 'Europe/Madrid')).toBe('2026-03-30T00:30');
    expect(next('30 2 * * *', '2026-10-24T12:00:00Z', 'Europe/Madrid')).toBe('2026-10-25T00:30');
    expect(next('30 2 * * *', '2026-10-25T00:30:00Z', 'Europe/Madrid')).toBe('2026-10-25T01:30');
  });

  it('is refused with a time zone that does not exist', () => {
    const c = createCluster();
    expect(() => c.create(cronJob({ timeZone: 'Europe/Atlantis' }))).toThrow('unknown time zone Europe/Atlantis');
  });

  it.each(['PST', 'IST', 'Europe/MADRID', 'America/Port_Of_Spain', 'US/Pacific-New', 'Etc/Utc'])(
    'is refused with the time zone %s, which only JavaScript knows',
    (timeZone) => {
      expect(() => createCluster().create(cronJob({ timeZone }))).toThrow(`unknown time zone ${timeZone}`);
    },
  );

  it.each(['EST', 'America/Port_of_Spain', 'Asia/Kolkata', 'Etc/GMT+5', 'Factory'])(
    'may have the time zone %s',
    (timeZone) => {
      expect(() => createCluster().create(cronJob({ timeZone }))).not.toThrow();
    },
  );
});
