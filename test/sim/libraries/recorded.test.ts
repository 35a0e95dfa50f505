/** Compares our cron, semver and JSONPath with the recorded answers of the real libraries. */
import { beforeAll, describe, expect, test } from 'vitest';
import { nextCronTime, parseCron } from '../../../src/sim/lib/time/cron-schedule.ts';
import { formatTime } from '../../../src/sim/lib/time/time.ts';
import { offlineHelm } from '../../shell/laptop/helm/offline-helm.ts';
import { startCluster } from '../k8s/kubectl/cluster.ts';
import { answerOf, type Programs, prepare, recorded, TOPICS } from './topics.ts';

/** The API server of 1.34 names the type of the object when a rule fails; 1.36 does not. */
const TYPE_IN_1_34 = /\\"object\\": (?=new|[<>]=)/g;

let ours: Programs;

beforeAll(async () => {
  ours = { kubectl: (await startCluster()).kubectl, helm: offlineHelm };
  await prepare(ours);
}, 60_000);

describe.each(Object.entries(TOPICS))('%s', (topic, ask) => {
  test.each(recorded(topic))('$question', async ({ question, answer }) => {
    expect(answerOf(await ask(ours, question))).toBe(answer.replaceAll(TYPE_IN_1_34, ''));
  });
});

test.each(recorded('cron-times'))('the next three times of $question', ({ question, answer }) => {
  const [schedule = '', after = ''] = question;
  const parsed = parseCron(schedule);
  if (!parsed.ok) throw new Error(parsed.error);
  const times: string[] = [];
  let at = nextCronTime(parsed.schedule, Date.parse(after));
  for (; at !== undefined && times.length < 3; at = nextCronTime(parsed.schedule, at)) times.push(formatTime(at));
  expect(JSON.stringify(times)).toBe(answer);
});

test('a time zone without a schedule is an error in 1.36, where the API server of 1.34 panics', () => {
  const error = 'invalid schedule format: runtime error: slice bounds out of range [:-1]';
  expect(parseCron('TZ=UTC')).toEqual({ ok: false, error });
});
