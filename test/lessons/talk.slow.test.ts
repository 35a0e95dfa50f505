/** The talk `descomponiendo`: what its texts claim about the website, its slides and its short version. */

import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { plainStep, type Step, type WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import { shortVersionOf, versionsFor, withShortVersions } from '../../src/lessons/format/lesson/short-version.ts';
import { loadLibrary } from '../../src/lessons/format/load/library.ts';
import { withIncludedText } from '../../src/lessons/format/schema/included-text.ts';
import { readLessonText } from '../../src/lessons/format/schema/lesson-text.ts';
import type { Goal } from '../../src/lessons/format/task/goal.ts';
import { checkGoal } from '../../src/lessons/goals/goal-check.ts';
import { check } from '../../src/lessons/goals/goals.ts';
import { demonstrate, demonstrationOf } from '../../src/lessons/run/script/demonstration.ts';
import { prepare } from '../../src/lessons/start/prepare.ts';
import { accountsIn } from '../../src/shell/laptop/text/accounts/words.ts';
import type { World } from '../../src/sim/cluster/world.ts';
import { LANGUAGES } from '../../src/sim/lib/language.ts';
import type { SchemaError } from '../../src/sim/lib/schema/yaml-position.ts';
import { clientLogOf } from '../../src/ui/pictures/facts/traffic/client-log.ts';
import { beatsOf, linesOf } from '../../src/ui/tutor/modes/talk/script/beats.ts';
import { slideOf } from '../../src/ui/tutor/modes/talk/script/slide.ts';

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
    const { visits, count } = clientLogOf(world, 'visitor', 1_000);
    const all = visits.map((visit) => visit === 'ok');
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
    const { before = {}, notes, steps } = talk.texts[language];
    expect(Object.keys(notes)).toEqual(talk.steps.map(({ id }) => id));
    for (const [id, markdown] of [steps, before].flatMap((texts) => Object.entries(texts))) {
      const { headline, pages } = slideOf(markdown, false);
      const text = pages.map((page) => page.text).join('');
      const isTable = text.startsWith('|');
      expect(markdown, id).toMatch(/^(# |\*\*)/);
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

  test.each([talk, lessonOf('descomponiendo-short')!])(
    '$id announces each removal and repair, and types it',
    (lesson) => {
      const beats = beatsOf(lesson, 'en');
      const changes = /\b(mv|systemctl|patch|undo|delete|coredns)\b/;
      const events = beats.filter((beat) => linesOf(beat).some((line) => changes.test(line)));
      expect(events.length).toBeGreaterThan(10);
      for (const { kind, step } of events) {
        const id = lesson.steps[step]?.id ?? '';
        expect(kind, id).toBe('command');
        expect(beats.filter((beat) => beat.step === step)[0], id).toEqual({ kind: 'text', step, result: 'ahead' });
        for (const language of LANGUAGES) expect(lesson.texts[language].before, id).toHaveProperty([id]);
      }
    },
  );

  test('the tables of 2016 are one part, which the speaker can skip', () => {
    const ids = talk.steps.map(({ id }) => id);
    const tables = ids.filter((id) => talk.texts.en.steps[id]?.includes('| 2016 |'));
    const [first, next] = talk.presenter.checkpoints.slice(-2).map((id) => ids.indexOf(id));
    expect(ids.slice(first! + 1, next)).toEqual(tables);
  });

  test('each verdict comes with the command whose result shows it', () => {
    const idOf = (step: number) => talk.steps[step]?.id;
    const verdicts = beatsOf(talk, 'en').flatMap(({ kind, question, step }) =>
      question === undefined ? [] : `${idOf(question)}: ${idOf(step)} ${kind}`,
    );
    expect(verdicts).toEqual([
      'etcd-predict: etcd-out command',
      'kubelet-predict: kubelet-out command',
      'proxy-predict: proxy-out command',
      'scheduler-predict: scheduler-scale command',
      'manager-predict: manager-scale command',
      'manager-quiz: manager-quiz answer',
      'finale-predict: finale-out command',
    ]);
  });
});

describe('the beats of a step', () => {
  const command = '```sh\n$ date\n```';
  const beatsWith = (fields: Partial<Step>, markdown: string, before?: string) => {
    const steps = { title: '# Title', own: markdown };
    const en = { ...talk.texts.en, steps, notes: {}, before: before === undefined ? {} : { own: before } };
    const lesson = { ...talk, steps: [plainStep('title'), { ...plainStep('own'), ...fields }], texts: { en, es: en } };
    return beatsOf(lesson, 'en')
      .slice(1)
      .map((beat) => [beat.kind, ...linesOf(beat), beat.result].join(' ').trim());
  };

  test.each([
    [{}, undefined, ['text', 'command date']],
    [{}, 'What if?', ['text ahead', 'command date arrives']],
    [{ typesAtOnce: true }, undefined, ['command date']],
    [{ typesAtOnce: true }, 'What if?', ['command date arrives']],
    [{ offstage: true }, undefined, ['text date']],
    [{ offstage: true }, 'What if?', ['text ahead', 'text date arrives']],
  ])('with %o and the text before %s are %o', (fields, before, beats) => {
    expect(beatsWith(fields, `**So**\n\n${command}`, before)).toEqual(beats);
  });

  test('end with its text if that does not fit beside the command', () => {
    const list = `**So**\n\n- one\n- two\n\n${command}`;
    expect(beatsWith({}, list, 'What if?')).toEqual(['text ahead', 'command date arrives', 'text']);
    expect(beatsWith({ typesAtOnce: true }, list)).toEqual(['command date', 'text']);
  });
});

test('a text before a step that does not exist is refused', () => {
  const complaints: SchemaError[] = [];
  const data = { goals: {}, hints: [], steps: talk.steps.slice(0, 1) };
  readLessonText('en.md', '# Talk\n## title\nHello\n## before titel\nWhat if?', data, complaints);
  expect(complaints).toMatchObject([{ line: 4, field: 'before titel', message: 'is no step; steps: title' }]);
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
