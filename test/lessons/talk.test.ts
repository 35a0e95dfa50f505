/** The talk `descomponiendo`: what its texts claim about the website, its slides and its short version. */
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { demonstrate, demonstrationOf } from '../../src/lessons/demonstration.ts';
import { checkGoal } from '../../src/lessons/goals/goal-check.ts';
import { check } from '../../src/lessons/goals/goals.ts';
import { LANGUAGES, type WrittenLesson } from '../../src/lessons/lesson.ts';
import { loadLibrary } from '../../src/lessons/library.ts';
import { withIncludedText } from '../../src/lessons/schema/included-text.ts';
import { prepare } from '../../src/lessons/start/prepare.ts';
import type { Goal } from '../../src/lessons/task/goal.ts';
import { shortVersionOf, versionsFor, withShortVersions } from '../../src/lessons/texts/short-version.ts';
import { accountsIn } from '../../src/shell/laptop/accounts/accounts.ts';
import type { World } from '../../src/sim/cluster/world.ts';
import { beatsOf } from '../../src/ui/tutor/present/beats.ts';
import { slideOf } from '../../src/ui/tutor/present/slide.ts';
import { clientLogOf } from '../../src/ui/tutor/scene/client-log.ts';

const { lessons } = loadLibrary(nodeFiles);
const lessonOf = withShortVersions((id) => lessons.find((lesson) => lesson.id === id));
const talk = lessonOf('descomponiendo')!;

const SECOND = 1_000_000;

/** Lets time run until the goal has held for long enough. @returns false if two minutes are not enough */
async function reaches(world: World, goal: Goal): Promise<boolean> {
  for (let second = 0, held = 0; second < 120; second++) {
    const { met } = await checkGoal({ goals: { goal }, weak: [] }, 'goal', (predicate) => check(world, predicate));
    held = met ? held + 1 : 0;
    if (held > goal.stableForSeconds) return true;
    world.advance(SECOND);
  }
  return false;
}

/** @returns for each step, its answered and failed requests, whether what it waits for happened, and the pods with which it begins a part */
async function give(lesson: WrittenLesson, secondsPerStep: number) {
  const prepared = await prepare(lesson);
  const { shell, world } = prepared;
  const commands = demonstrationOf(lesson, 'en');
  const steps = [];
  for (const [index, { id, goals, waitFor }] of lesson.steps.entries()) {
    const isPart = lesson.presenter.checkpoints.includes(id);
    // The goals check the control plane, whose mirror pods return some time after it.
    const listing = 'kubectl get pods -A -l tier!=control-plane --no-headers';
    const pods = isPart ? (await shell.runScript(listing)).stdout : undefined;
    const before = clientLogOf(world, 'visitor', 1).count;
    for (const line of commands[index] ?? []) await demonstrate(prepared, line, () => {});
    let isReached = true;
    for (const goal of [waitFor, ...goals.map((name) => lesson.goals[name])])
      if (goal) isReached &&= await reaches(world, goal);
    world.advance(secondsPerStep * SECOND);
    const { answered: all, count } = clientLogOf(world, 'visitor', 1_000);
    const own = count > before ? all.slice(before - count) : [];
    const answered = own.filter(Boolean).length;
    steps.push({ id, answered, failed: own.length - answered, isReached, pods });
  }
  return steps;
}

describe('the talk', () => {
  test('at the pace of a speaker, each outcome arrives, requests fail only without kube-proxy, and each part begins healthy', async () => {
    const steps = await give(talk, 10);
    expect(steps.filter(({ answered, isReached }) => answered === 0 || !isReached)).toEqual([]);
    const failing = steps.filter(({ failed }) => failed > 0).map(({ id }) => id);
    expect(failing.filter((id) => id !== 'proxy-back')).toEqual(['proxy-out', 'proxy-pods', 'proxy-stale']);
    const parts = steps.flatMap(({ id, pods }) => (pods === undefined ? [] : [{ id, pods: pods.trim().split('\n') }]));
    for (const { id, pods } of parts) {
      expect(pods, id).toHaveLength(12);
      expect(
        pods.filter((pod) => !/1\/1 +Running/.test(pod)),
        id,
      ).toEqual([]);
    }
  }, 300_000);

  test.each(LANGUAGES)('in %s, each step has notes, a short headline, and a short caption or table', (language) => {
    const { notes, steps } = talk.texts[language];
    expect(Object.keys(notes)).toEqual(talk.steps.map(({ id }) => id));
    for (const { id, ask } of talk.steps) {
      const { headline, pages } = slideOf(steps[id] ?? '', ask !== undefined);
      const text = pages.map((page) => page.text).join('');
      const isTable = text.startsWith('|');
      expect(steps[id], id).toMatch(/^(# |\*\*)/);
      expect(headline.length, id).toBeLessThanOrEqual(62);
      // A table has a header, a rule and at most eight rows.
      expect(isTable ? text.split('\n').length : text.length, id).toBeLessThanOrEqual(isTable ? 10 : 2 * 76);
    }
  });

  test('its tables have the subjects of 2016 that no demonstration shows, and all eleven add-ons', () => {
    const rows = Object.values(talk.texts.en.steps).flatMap((text) => text.match(/^\|.*/gm) ?? []);
    const subjects = [
      'gRPC, discovery, etcd proxy, Operator, hairpin, NodePorts, conntrack, anonymous-auth, advertise-address',
      'runtime-config, service-account-key, Audit log, Several schedulers, Predicates and priorities',
      'DNS, Overlay, Ingress, Volumes, Dashboard, Network Policy, Federation, Seccomp, Monitoring, Autoscaler, External DNS',
    ].flatMap((line) => line.split(', '));
    expect(subjects.filter((subject) => !rows.some((row) => row.includes(subject)))).toEqual([]);
  });

  test('the answer to a prediction follows the command that shows it', () => {
    const beats = beatsOf(talk, 'en').map((beat) => `${talk.steps[beat.step]?.id} ${beat.kind}`);
    const from = beats.indexOf('etcd-out text');
    expect(beats.slice(from + 1, from + 3)).toEqual(['etcd-out command', 'etcd-out answer']);
  });
});

test('a short version has the goals and hints of its own steps, and is chosen by the nearer length', () => {
  const short = lessonOf('descomponiendo-short');
  expect(Object.keys(short?.goals ?? {})).toEqual(short?.steps.flatMap(({ goals }) => goals));
  expect(short?.hints.flatMap(({ goals }) => goals)).toEqual(Object.keys(short?.goals ?? {}));
  const chosen = [5, 10, 20, 30, 60].map((minutes) => versionsFor([talk], minutes)[0]?.minutes);
  expect(chosen).toEqual([10, 10, 10, 40, 40]);
  expect(shortVersionOf(lessonOf('first-look')!)).toBeUndefined();
  expect(lessonOf('first-look-short')).toBeUndefined();
});

test('a text can include what explain says, but no account that does not exist', () => {
  const complaints: string[] = [];
  expect(withIncludedText('{{explain kubelet does}}', 'es', () => {})).toBe(accountsIn.es.kubelet.does);
  withIncludedText('{{explain kubelt does}}\n{{explain kubelet all}}', 'en', (message) => complaints.push(message));
  expect(complaints).toHaveLength(2);
  expect(complaints[0]).toContain('needs one of etcd, kubelet');
});

test("no step names a key of the learner's screen, because slides and exports show the same text", () => {
  const naming = lessons.flatMap(({ id, texts }) =>
    LANGUAGES.filter((language) =>
      /\b(Esc|F\d{1,2}|Alt-\w|PgUp|PgDn)(?!\p{L})/u.test(Object.values(texts[language].steps).join(' ')),
    ).map((language) => `${id} ${language}`),
  );
  expect(naming).toEqual([]);
});
