/** The tasks of an exam: from files, from the catalogue of incidents and from the lessons of a pack. */
import { expect, test } from 'vitest';
import { curricula } from '../../../src/lessons/exam/certificates.ts';
import { loadTasks } from '../../../src/lessons/exam/library.ts';
import { prohibitionsOf } from '../../../src/lessons/exam/repairs/lesson-rules.ts';
import { repairTemplates } from '../../../src/lessons/exam/repairs.ts';
import { tasksFromText, tasksToText } from '../../../src/lessons/exam/stored-tasks.ts';
import { templateOfLesson } from '../../../src/lessons/exam/task.ts';
import { both } from '../../support/both-languages.ts';
import { memoryFiles } from '../../support/memory-platform.ts';
import { lessons } from '../all-lessons.ts';
import { cause, incidentWith, journey, kiosk } from '../incidents/kiosk.ts';
import { examTask } from './small-exam.ts';

const lessonOf = (id: string) => lessons.find((each) => each.id === id)!;
const canI = (namespace: string) => ({ kind: 'canI', as: 'ana', verb: 'get', resource: 'secrets', namespace });

test.each<[object, string[]]>([
  [{}, []],
  [{ forbid: ['a', 'b', 'c'].map((target) => ({ kind: 'deleted', target })) }, ['Do not delete `a`, `b` or `c`.']],
  [
    { forbid: [{ kind: 'deleted', target: 'a' }, { kind: 'orphans' }] },
    ['Do not delete `a`.', 'Do not detach pods from their controller.'],
  ],
  [
    { forbid: [canI(''), canI('shop')] },
    ['`ana` must not be allowed to `get secrets`.', '`ana` must not be allowed to `get secrets` in `shop`.'],
  ],
  [{ shortCuts: { impostor: 'refuse', recreate: 'remark' } }, ['Do not add pods without a controller.']],
])('the text of a task with %j forbids what costs its credit', (rules, sentences) => {
  expect(prohibitionsOf({ goals: {}, solutions: [], ...rules }, 'en')).toEqual(sentences);
});

test('only a repair becomes a task, and its goals name their requests', () => {
  const lesson = lessonOf('service-selector');
  for (const change of [{ mode: 'learn' }, { mode: 'worked' }, { goals: {} }] as const)
    expect(templateOfLesson({ ...lesson, ...change })).toBeUndefined();
  const task = templateOfLesson(lesson)?.draw(9);
  expect(task).toMatchObject({
    study: [lesson.id],
    world: { seed: 9 },
    texts: { en: { note: lesson.texts.en.steps[lesson.steps.at(-1)!.id] } },
  });
  expect(Object.values(task?.texts.en.goals ?? {}).join()).toMatch(/ \(`\S+` → `http:\/\/web\S*`\)/);
});

test('a weak fix becomes a check of the goal that it keeps open, and stored tasks get their judged goals again', () => {
  const lesson = lessonOf('db-not-found');
  const repair = examTask('repair', { goalsFrom: { kind: 'incident', draft: incidentWith() } });
  const tasks = [templateOfLesson(lesson)!.draw(1), repair, examTask('plain')];
  const text = tasksToText(tasks.map((task) => ({ task, domain: curricula.CKA[0]!, seed: 1, weight: 1 })));
  const judgedGoals = tasksFromText(text, memoryFiles()).map(({ task }) =>
    Object.entries(task.goals).flatMap(([id, { and = [], predicate }]) =>
      [predicate, ...and].some((each) => 'judge' in each) ? [id] : [],
    ),
  );
  const keptOpen = Object.keys(lesson.goals).filter((id) => lesson.weak?.some(({ keepsOpen }) => keepsOpen === id));
  expect(keptOpen).toContain('lunch');
  expect(judgedGoals).toEqual([keptOpen, ['served', 'holds'], []]);
});

test('a file with errors is left out, and ids choose among the others', () => {
  const files = { ...memoryFiles(), lessonSources: 'content' };
  const goals = { done: { ...both('Do it.'), check: { succeeds: 'true' } } };
  const task = {
    title: both('a'),
    certs: ['CKA/rbac'],
    weight: 2,
    study: ['a'],
    skills: ['a'],
    goals,
    solutions: [['true']],
  };
  for (const [name, content] of Object.entries({ a: task, b: task, wrong: {} }))
    files.save(`content/exam/${name}.yaml`, JSON.stringify(content));
  expect(loadTasks(files).map(({ draw }) => [draw(3).id, draw(3).world.seed, draw(3).lacksEtcdctlSettings])).toEqual([
    ['exam-a', 3, true],
    ['exam-b', 3, true],
  ]);
  expect(loadTasks(files, [], ['exam-b'])).toMatchObject([{ id: 'exam-b' }]);
});

test('each area with a cause of a stated symptom is one repair, which names the requests that must work', () => {
  const causes = [
    cause('api-flag', { area: 'control-plane' }),
    cause('probe-port', { area: 'workloads' }),
    cause('unknown'),
  ];
  const systems = [{ ...kiosk, journeys: [journey('/'), journey('/list'), journey('/form', { send: 'a=b' })] }];
  const templates = repairTemplates({ systems, causes, innocent: [], sources: {} }, memoryFiles());
  expect(templates.map(({ id, certs }) => [id, ...certs])).toEqual([
    ['incident-workloads', 'CKA/troubleshooting', 'CKAD/debugging'],
    ['incident-control-plane', 'CKA/troubleshooting'],
  ]);
  expect(templates[1]?.draw(1).texts.en.goals['served']).toContain(
    '`kubectl` must work. `http://kiosk.example/`, `/list` and a POST of `a=b` to `/form` must work, each within 1 s. The rollouts of `app` must',
  );
});
