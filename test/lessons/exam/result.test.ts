/** How an exam is composed, and what its result says, for made-up tasks. */
import { expect, test } from 'vitest';
import { coverage, curricula, domainOf } from '../../../src/lessons/exam/certificates.ts';
import { composeExam } from '../../../src/lessons/exam/composition.ts';
import type { Grade } from '../../../src/lessons/exam/grade.ts';
import { commandWordsOf, minutesOf } from '../../../src/lessons/exam/plan.ts';
import { resultOf } from '../../../src/lessons/exam/result.ts';
import { beginSitting, type Sitting } from '../../../src/lessons/exam/sitting.ts';
import { attemptsOfExam } from '../../../src/lessons/skills/attempt.ts';
import { both } from '../../support/both-languages.ts';
import { examTask, hasMap, templateOf } from './small-exam.ts';

const templatesOf = (...words: string[]) =>
  words.map((word, index) => templateOf(examTask(`${word} ${index}`, { certs: ['CKAD/x', `CKA/${word}`] })));
const times = (count: number, word: string) => Array.from({ length: count }, () => word);
const sharesOf = (...given: Parameters<typeof composeExam>) =>
  composeExam(...given)
    .map(({ task, weight }) => `${task.id.split(' ')[0]} ${weight}`)
    .sort();

test.each([
  [1, ['troubleshooting 100']],
  [2, ['rbac 45', 'troubleshooting 55']],
  [3, ['rbac 36', 'rollouts 21', 'troubleshooting 43']],
  [99, ['rbac 18', 'rbac 18', 'rollouts 21', 'troubleshooting 21', 'troubleshooting 22']],
])('an exam of %i tasks takes the heaviest domains that have tasks, and shares 100 points', (count, shares) => {
  const templates = templatesOf('rbac', 'rbac', 'rollouts', 'troubleshooting', 'troubleshooting', 'unknown');
  expect(sharesOf(templates, 'CKA', count, 1)).toEqual(shares);
});

test('no competence comes twice before the others of its domain, and a larger task has more points', () => {
  const templates = [
    ...templatesOf(...times(9, 'rbac')),
    templateOf(examTask('kubeadm', { certs: ['CKA/kubeadm'], weight: 15 })),
  ];
  for (const seed of [1, 2, 3]) expect(sharesOf(templates, 'CKA', 2, seed)).toEqual(['kubeadm 75', 'rbac 25']);
  expect(composeExam(templates, 'CKA', 9, 1).filter(({ seed }) => seed < 1)).toEqual([]);
});

test.each([
  [['CKAD/debugging', 'CKA/rollouts', 'CKA/rbac'], { name: 'Workloads & Scheduling', order: 1 }],
  [['CKA/install'], { name: curricula.CKA[0]?.name, order: 0 }],
  [['CKA/unknown'], { name: 'unknown', order: 5 }],
  [['CKAD/debugging'], undefined],
])('the domain of %j in CKA', (certs, domain) => {
  expect(domainOf(certs, 'CKA')).toEqual(domain);
});

test('the coverage counts each competence of the certificate once', () => {
  expect(
    coverage([{ certs: ['CKA/rbac', 'CKA/install'] }, { certs: ['CKA/rbac', 'CKAD/debugging'] }], 'CKA').covered,
  ).toBe(1);
});

test('a plan has seven and a half minutes for each task, and its command names only an unusual size', () => {
  expect([
    minutesOf({ certificate: 'CKA', tasks: 3 }),
    minutesOf({ certificate: 'CKA', tasks: 3, minutes: 5 }),
  ]).toEqual([23, 5]);
  expect([16, 3].map((tasks) => commandWordsOf({ certificate: 'CKAD', tasks }).join(' '))).toEqual([
    'exam ckad',
    'exam ckad --tasks 3',
  ]);
});

test('the clock of a sitting runs down to zero, and without a seed the time gives one', () => {
  let nowMs = 7_000_042;
  const sitting = beginSitting({ templates: [], heads: [] }, { certificate: 'CKA', tasks: 2 }, () => nowMs);
  const leftAfter = (minutes: number) => {
    nowMs += minutes * 60_000;
    return sitting.leftMs();
  };
  expect([sitting.seed, leftAfter(5), leftAfter(11)]).toEqual([42, 600_000, 0]);
});

const goals = { one: hasMap('one'), two: hasMap('two') };
const chosen = (id: string, domain: string, weight: number, certs: string[], skills: string[]) => ({
  task: examTask(id, { goals, certs, skills, study: ['gone', 'roles'] }),
  domain: { name: domain },
  weight,
});
const sitting = {
  certificate: 'CKA',
  seed: 1,
  minutes: 30,
  interruptions: 0,
  heads: ['other', 'roles'].map((id) => ({ id, texts: { en: { title: id.toUpperCase() } } })),
  tasks: [
    chosen('solved', 'Earlier domain', 40, ['CKA/rbac'], ['access']),
    chosen('half', 'Storage', 30, ['CKAD/debugging', 'CKA/rbac', 'CKA/kubeadm'], ['pods', 'volumes']),
    chosen('cheated', 'Storage', 20, [], ['volumes']),
    chosen('untouched', 'Troubleshooting', 10, [], []),
  ],
} as unknown as Sitting;
const grades: (Grade | undefined)[] = [
  { credit: 1, unmet: [], found: {}, isShortCut: false },
  { credit: 0.5, unmet: ['two'], found: { two: both('There is none.') }, isShortCut: false },
  { credit: 0, unmet: [], found: {}, isShortCut: true, shortCut: both('Deleted.') },
  undefined,
];

test('the result weighs the tasks, and names the weakest competences and the costliest skills first', () => {
  const skills = ['access', 'pods', 'volumes'].map((id) => ({ id, title: both(id) }));
  const result = resultOf(sitting, grades, 'en', skills);
  expect(result).toMatchObject({
    percent: 55,
    domains: [
      { name: 'Storage', percent: 30 },
      { name: 'Troubleshooting', percent: 0 },
      { name: 'Earlier domain', percent: 100 },
    ],
    competences: [
      { id: 'CKA/kubeadm', percent: 50 },
      { id: 'CKA/rbac', percent: 79 },
    ],
    skills: [
      { id: 'volumes', lost: 27.5 },
      { id: 'pods', lost: 7.5 },
    ],
  });
  expect([result.interruptions, resultOf({ ...sitting, interruptions: 1 }, grades, 'en', []).interruptions]).toEqual([
    undefined,
    1,
  ]);
});

test('the result of a task has its parts, what was found and what to study', () => {
  const [, half, cheated, untouched] = resultOf(sitting, grades, 'en', []).tasks;
  expect(half).toMatchObject({
    task: 2,
    lesson: 'gone',
    study: [{ id: 'roles', title: 'ROLES' }],
    competences: ['CKA/rbac', 'CKA/kubeadm'],
    isBegun: true,
    isShortCut: false,
    unmet: ['Make two.'],
    parts: [
      { text: 'Make one.', isMet: true },
      { text: 'Make two.', isMet: false, found: 'There is none.' },
    ],
    debrief: '```sh\nkubectl create configmap one\n```\n\nA note.',
  });
  expect(cheated).toMatchObject({ isShortCut: true, shortCut: 'Deleted.', unmet: [] });
  expect(untouched).toMatchObject({ isBegun: false, isShortCut: false, credit: 0, unmet: ['Make one.', 'Make two.'] });
});

test('only a task with full credit is a success, and one that was never opened is no attempt', () => {
  expect(attemptsOfExam(sitting, grades, 'now').map(({ id, outcome }) => `${id} ${outcome}`)).toEqual([
    'solved unaided',
    'half wrong',
    'cheated wrong',
  ]);
});
