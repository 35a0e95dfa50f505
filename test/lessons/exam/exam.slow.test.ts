import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { curricula, domainOf } from '../../../src/lessons/exam/certificates.ts';
import { composeExam } from '../../../src/lessons/exam/composition.ts';
import { grade, unmetGoals } from '../../../src/lessons/exam/grade.ts';
import { EXAM_FOLDER, loadTasks, openExamLibrary } from '../../../src/lessons/exam/library.ts';
import { DRILL_TASKS, EXAMS, MAX_TASKS, USUAL_TASKS } from '../../../src/lessons/exam/plan.ts';
import { resultOf } from '../../../src/lessons/exam/result.ts';
import { beginSitting } from '../../../src/lessons/exam/sitting.ts';
import { readExamTask, templateOfLesson } from '../../../src/lessons/exam/task.ts';
import { runTaskTrial } from '../../../src/lessons/exam/verify.ts';
import { headOf } from '../../../src/lessons/format/lesson/lesson.ts';
import { taskFiles } from '../../../src/lessons/format/load/task-file.ts';
import { attemptsOfExam } from '../../../src/lessons/skills/attempt.ts';
import { enter, prepare } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { SharedSettings } from '../../../src/shell/laptop/prompt/shared-settings.ts';
import { LANGUAGES } from '../../../src/sim/lib/language.ts';
import { formatSchemaError, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { markdownRows } from '../../../src/ui/ink/work/pages.ts';
import { taskMarkdown } from '../../../src/ui/tutor/modes/exam/sentences.ts';
import { say } from '../../shell/laptop/transcript.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';
import { skills } from '../skills/scripted-learner.ts';

const complaints: SchemaError[] = [];
const templates = loadTasks(nodeFiles, complaints);
const tasks = templates.map(({ draw }) => draw(1));
const files = taskFiles(nodeFiles, EXAM_FOLDER);
const seeds = Array.from({ length: 20 }, (_, index) => index);
const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);

describe('the tasks', () => {
  test('load, and name competences and lessons that exist', () => {
    expect(complaints.map(formatSchemaError)).toEqual([]);
    expect(tasks.length).toBeGreaterThanOrEqual(90);
    const ids = lessons.map(({ id }) => id);
    expect(tasks.flatMap(({ study }) => study).filter((id) => !ids.includes(id))).toEqual([]);
    expect(tasks.filter(({ id }) => ids.includes(id))).toEqual([]);
  });

  test('can be loaded by id, without the others', () => {
    const { id } = templates[1]!;
    expect(loadTasks(nodeFiles, [], [id, 'first-look'])).toMatchObject([{ id }]);
  });

  test('cover every competence of both exams, and no other', () => {
    const wanted = EXAMS.flatMap((exam) =>
      curricula[exam].flatMap(({ competences }) => Object.keys(competences).map((word) => `${exam}/${word}`)),
    );
    expect(new Set(tasks.flatMap(({ certs }) => certs))).toEqual(new Set(wanted));
  });

  test('of CKA are repairs in Troubleshooting, and only there', () => {
    const repairs = files.filter(({ text }) => /^breaks:/m.test(text)).map(({ id }) => id);
    const ofCka = tasks.filter(({ certs }) => domainOf(certs, 'CKA'));
    expect(ofCka.filter(({ id }) => repairs.includes(id))).toEqual(
      ofCka.filter(({ certs }) => domainOf(certs, 'CKA')?.name === 'Troubleshooting'),
    );
  });

  test('have the same values in both languages', () => {
    for (const { id, text } of files) {
      const valuesIn = (language: string) =>
        [...text.matchAll(new RegExp(`^ +${language}: (.*)`, 'gm'))].map(([, line = '']) =>
          [...new Set(line.match(/<\w+>|\/opt\/\w+/g))].sort(),
        );
      expect(valuesIn('es'), id).toEqual(valuesIn('en'));
    }
  });

  test('leave half of an 80×24 screen to the shell or the editor', () => {
    const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
    const tooLong = templates.flatMap(({ id, draw }) =>
      LANGUAGES.flatMap((language) => {
        const heights = seeds.slice(0, 5).map((seed) => {
          const view = { task: draw(seed), weight: 10, isBegun: true, isFlagged: false };
          return markdownRows(taskMarkdown(view, language), 78, theme).length;
        });
        return Math.max(...heights) > 9 ? [`${id} ${language}`] : [];
      }),
    );
    expect(tooLong).toEqual([]);
  });

  test('draw their values from the seed', () => {
    const same = templates.filter(({ draw }) =>
      seeds.every((seed) => draw(seed).solutions[0]?.join() === draw(0).solutions[0]?.join()),
    );
    // The simulator knows only one upgrade, and a pod network has no name.
    expect(same.map(({ id }) => id)).toEqual(['exam-pod-network', 'exam-upgrade-control-plane']);
  });
});

describe.each(EXAMS)('an exam for %s', (exam) => {
  test.each(sweep([USUAL_TASKS, MAX_TASKS], oneIn(2)))(
    'of %i tasks gives each domain its share of the tasks and the points',
    (count) => {
      for (const seed of seeds) {
        const chosen = composeExam(templates, exam, count, seed);
        expect(new Set(chosen.map(({ task }) => task.id)).size).toBe(count);
        for (const domain of curricula[exam]) {
          const own = chosen.filter((each) => each.domain === domain);
          expect(sum(own.map(({ weight }) => weight))).toBe(domain.weight);
          expect(Math.abs(own.length - (domain.weight * count) / 100)).toBeLessThan(1);
        }
      }
    },
  );

  test('of any size has 100 points, and is the same for the same seed', () => {
    for (let count = 1; count <= MAX_TASKS; count++)
      expect(sum(composeExam(templates, exam, count, count).map(({ weight }) => weight))).toBe(100);
    expect(composeExam(templates, exam, 10, 7)).toEqual(composeExam(templates, exam, 10, 7));
    expect(composeExam(templates, exam, 10, 7)).not.toEqual(composeExam(templates, exam, 10, 8));
  });
});

test('an exam has no more tasks than there are', () => {
  expect(composeExam(templates.slice(0, 2), 'CKA', 40, 1).length).toBeLessThanOrEqual(2);
});

test('the score counts each task by its weight', () => {
  const sitting = beginSitting({ templates, heads: [] }, { certificate: 'CKA', tasks: 3, seed: 1 }, () => 0);
  const grades = sitting.tasks.map(({ domain }) =>
    domain.name === 'Troubleshooting' ? { credit: 0.5, unmet: [], found: {}, isShortCut: false } : undefined,
  );
  // Troubleshooting has 30 of the 75 points of the three largest domains.
  expect(resultOf(sitting, grades, 'en', []).percent).toBe(20);
});

test('the result says which skills cost the points, and rates those of the tasks that were begun', () => {
  const sitting = beginSitting({ templates, heads: [] }, { certificate: 'CKA', tasks: 3, seed: 1 }, () => 0);
  const grades = [...[1, 0.5].map((credit) => ({ credit, unmet: [], found: {}, isShortCut: false })), undefined];
  const result = resultOf(sitting, grades, 'en', skills);
  const [solved, ...others] = sitting.tasks.map(({ task }) => task.skills);
  const lost = result.skills.map((skill) => skill.lost);
  expect(new Set(result.skills.map(({ id }) => id))).toEqual(new Set(others.flat()));
  expect(Math.abs(sum(lost) + result.percent - 100)).toBeLessThan(1);
  expect(lost).toEqual(lost.toSorted((a, b) => b - a));
  expect(attemptsOfExam(sitting, grades, '2027-01-04T09:00:00.000Z')).toMatchObject([
    { kind: 'exam', skills: solved, outcome: 'unaided' },
    { kind: 'exam', skills: others[0], outcome: 'wrong' },
  ]);
});

test('the lessons of a pack join the tasks, but built-in lessons do not', () => {
  const heads = lessons.map((lesson) => ({ ...headOf(lesson), isFromPack: lesson.id === 'service-selector' }));
  const library = openExamLibrary(nodeFiles, { heads, lessonOf: (id) => lessons.find((each) => each.id === id) });
  const added = library.templates.slice(templates.length).filter(({ id }) => !id.startsWith('incident-'));
  expect(added.map(({ id }) => id)).toEqual(['service-selector']);
  expect(JSON.stringify(added[0]?.draw(1).texts.en.goals)).toContain('http://web');
});

test('a task from a lesson forbids its short cuts in its text, and explains a weak fix', VARIATION, async () => {
  const taskOf = (id: string) => templateOfLesson(lessons.find((each) => each.id === id)!)!.draw(1);
  expect(taskOf('behind-the-first').texts.en.situation).toMatch(/Do not delete .*`service\/(default\/)?web`/);
  const lesson = lessons.find(({ id }) => id === 'db-not-found')!;
  const { run, say: remark } = lesson.weak!.find(({ keepsOpen }) => keepsOpen === 'lunch')!;
  const { shell, world } = await prepare(lesson);
  await shell.runScript(run.join('\n'));
  const { found } = await grade(world, taskOf(lesson.id), ['lunch'], { patienceSeconds: 60 });
  expect(found['lunch']?.es).toBe(lesson.texts.es.weak[remark]?.replaceAll('`', ''));
});

test('a task earns credit part by part, and an answer must not list other candidates', VARIATION, async () => {
  const file = {
    id: 'exam-small',
    path: 'small.yaml',
    text: `
title: { en: a, es: a }
certs: [CKA/rbac]
weight: 2
study: [first-look]
skills: [configmaps]
goals:
  map: { en: a, es: a, check: { succeeds: kubectl get configmap a } }
  names: { en: b, es: b, check: { answer: { names: [a, b] } } }
solutions: [kubectl create configmap a]
decoys: ["kubectl create configmap a; echo b a > /opt/answer"]`,
  };
  const task = readExamTask(file, 1, [])!;
  const { shell, world } = enter((await setUp(task, undefined)).world);
  const creditAfter = async (line: string) => {
    await shell.runScript(line);
    return (await grade(world, task, ['map', 'names'], { patienceSeconds: 5 })).credit;
  };
  expect(await creditAfter('touch /opt/answer')).toBe(0);
  expect(await creditAfter('echo a b c > /opt/answer')).toBe(0);
  expect(await creditAfter("printf 'pod/b\\na\\n\\n' > /opt/answer")).toBe(0.5);
  expect(await creditAfter('kubectl create configmap a')).toBe(1);
  const failed = (await runTaskTrial({ task, seed: 1 })).filter(({ ok }) => !ok);
  expect(failed.map(({ name }) => name)).toEqual(['solution 1 earns full credit', 'decoy 1 does not earn full credit']);
  const goals = { mute: { predicate: { kind: 'succeeds', script: 'false' }, stableForSeconds: 0 } } as const;
  const mute = await runTaskTrial({ task: { ...task, goals, solutions: [], decoys: [] }, seed: 1, withLacks: true });
  expect(mute.filter(({ ok }) => !ok)).toMatchObject([{ detail: 'no finding for mute' }]);
});

test('a lesson is graded by its goals, after the last change took effect', VARIATION, async () => {
  const lesson = lessons.find(({ id }) => id === 'behind-the-first')!;
  const { shell, world } = await prepare(lesson);
  const atStart = await unmetGoals(world, lesson);
  expect(atStart).toEqual(['reachable', 'names']);
  expect(await grade(world, lesson, atStart)).toEqual({
    credit: 0,
    unmet: atStart,
    found: expect.any(Object),
    isShortCut: false,
  });
  const [dns = '', port = ''] = lesson.solutions[0]!;
  await shell.runScript(dns);
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 0.5, unmet: ['reachable'] });
  await shell.runScript(port);
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 1, unmet: [] });
  await shell.runScript('kubectl delete service web');
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 0, isShortCut: true });
});

test('shells with the same settings share aliases, variables and functions, and etcdctl needs its certificates', async () => {
  const task = loadTasks(nodeFiles, [], ['exam-etcd-backup'])[0]!.draw(1);
  const options = { shared: new SharedSettings() };
  const { shell, world } = enter((await setUp(task, undefined)).world, options);
  const next = enter(world.fork(), options).shell;
  await say(shell, "export do='-o yaml'; alias e=echo; f() { echo f; }; cd /tmp");
  expect(await say(next, 'e $do $(f) $PWD; unset do')).toBe('-o yaml f /root');
  expect(await say(shell, 'e $do $PWD')).toBe('/tmp');
  expect(await say(shell, 'ssh cp-1 etcdctl member list')).toContain('context deadline exceeded');
});

test('each domain has enough tasks for a drill, which has no others', () => {
  for (const certificate of ['CKA', 'CKAD'] as const)
    for (const { name, words } of curricula[certificate]) {
      const chosen = composeExam(templates, certificate, DRILL_TASKS, 1, words[0]);
      expect(chosen.map(({ domain }) => domain.name)).toEqual(Array(DRILL_TASKS).fill(name));
      expect(chosen.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
    }
});
