import { expect, test } from 'vitest';
import type { ExamPage } from '../../../../../src/ui/tutor/modes/exam/page-blocks.ts';
import {
  debriefOf,
  earlierScoresOf,
  examResultOf,
  examStartOf,
  scoreOf,
} from '../../../../../src/ui/tutor/modes/exam/pages.ts';
import { examWords } from '../../../../../src/ui/tutor/modes/exam/words.ts';
import { reviewWords } from '../../../../../src/ui/tutor/modes/lesson/words/review-words.ts';
import { summary } from '../lesson/summaries.ts';

const [exam, review] = [examWords.en, reviewWords.en];
const plan = { certificate: 'CKAD', tasks: 2, minutes: 3 };
const taskOf = (task: number, credit: number, more = {}) => ({
  ...{ task, credit, title: 'Title', domain: 'Domain', weight: 4, isBegun: true, situation: 'Situation.' },
  ...{ parts: [], skills: [], study: [], solution: ['ls'], note: '', ...more },
});
const tasks = [
  taskOf(1, 1),
  taskOf(2, 0.5, { study: [{ id: 'etcd', title: 'Raft' }] }),
  taskOf(3, 0, { isBegun: false }),
];
const resultOf = (more = {}) =>
  ({ ...plan, seed: 7, percent: 50, needed: 66, domains: [], competences: [], skills: [], tasks, ...more }) as never;
const startWith = (last?: object) =>
  examStartOf({ state: { language: 'en', exam: { plan } }, savedExams: () => ({ last }) } as never).blocks;

test("the plan has its certificate, its time and the domains' weights", () => {
  expect(startWith()).toMatchObject([
    {
      certificates: {
        choices: [
          { label: 'CKA', isPrimary: false },
          { label: 'CKAD', isPrimary: true },
        ],
      },
      time: { value: expect.stringMatching(/^(0:0)?3:00$/) },
      weights: { full: 25 },
    },
    { kind: 'rules' },
  ]);
});

test.each([
  [undefined, '⏎', exam.continueIt, 'discard', undefined, exam.pressToReplace('D')],
  [40, 'r', exam.openResult, 'examBegin', true, exam.pressToBegin('⏎')],
])(
  'with a last exam whose score is %s, Enter never discards work',
  (percent, key, label, command, isPrimary, forKey) => {
    const [last, planned] = startWith({ certificate: 'CKA', tasks: [], leftMs: 0, percent });
    expect(last).toMatchObject({
      key,
      open: { label: expect.stringMatching(new RegExp(label, 'i')), isPrimary: !isPrimary },
    });
    expect(planned).toMatchObject({
      begin: { action: { command }, ...(isPrimary && { isPrimary }) },
      warning: { forKey },
    });
  },
);

test('earlier scores have their day and their interruptions, twenty at most', () => {
  const score = {
    at: new Date(2027, 0, 4, 9).toISOString(),
    certificate: 'CKA',
    tasks: 2,
    percent: 50,
    needed: 66,
    domains: [],
  };
  const [block] = earlierScoresOf([{ ...score, interruptions: 1 }, ...Array(20).fill(score)] as never, exam);
  const title = `2027-01-04 · ${exam.shortSize('CKA', 2)} · 50 %`;
  expect(block?.exams.map((each) => each.title)).toEqual([
    `${title} · ${exam.wasInterrupted}`,
    ...Array(19).fill(title),
  ]);
});

test.each([
  [65, undefined, 'warning', `▲ ${exam.distance(-1)}`, exam.onlyPractice],
  [66, 2, 'good', `✓ ${exam.distance(0)}`, `${exam.interrupted(2)} ${exam.onlyPractice}`],
])('a score of %i is compared with the pass mark', (percent, interruptions, tone, distance, remark) => {
  const [score] = scoreOf(
    resultOf({ percent, interruptions, domains: [{ name: 'Domain', percent }] }),
    'en',
    [],
  ).blocks;
  expect(score).toMatchObject({ tone, distance, remark, domains: { bars: [{ percent, tone }], needed: 66 } });
});

test('the score lists six skills, each task with its points, the tasks to repeat, and the command for the same exam', () => {
  const skills = Array(7).fill({ id: 'pods', name: 'Pods', lost: 2 });
  const [, advice, graded, again] = scoreOf(resultOf({ skills }), 'en', []).blocks;
  expect(advice).toMatchObject({ items: Array(6).fill({ action: { id: 'practice:pods' } }) });
  expect(graded).toMatchObject({
    tasks: [
      { state: 'good', sign: '✓', percent: 100, domain: 'Domain', lesson: undefined, isCurrent: false },
      { state: 'warning', sign: '◐', percent: 50, points: exam.points(2, 4), lesson: { action: { id: 'etcd' } } },
      { state: 'broken', sign: '✗', percent: 0, domain: `Domain · ${exam.state.new}` },
    ],
    repeat: { items: [2, 3].map((number) => `${exam.taskNumber(number)}: Title`) },
  });
  expect(again).toMatchObject({ text: 'k8s-descompuesto exam ckad --tasks 3 --minutes 3 --seed 7' });
});

test('a debrief begins with the short cut, marks each part, and names the lessons to study', () => {
  const parts = [
    { text: 'One.', isMet: true },
    { text: 'Two.', isMet: false, found: 'less' },
  ];
  const task = { ...tasks[1], parts, shortCut: 'deleted' } as never;
  expect(debriefOf(task, 'en', [], [summary('other'), summary('etcd')])).toMatchObject({
    remark: exam.earned(2, 4),
    blocks: [
      {
        parts: [
          { text: exam.shortCut, found: review.found('deleted') },
          { tone: 'good', sign: '✓', found: undefined },
          { tone: 'broken', sign: '✗', found: review.found('less') },
        ],
      },
      { buttons: [{ isPrimary: true }] },
      { text: '```sh\n$ ls\n```' },
      { items: [{ label: 'Raft', about: 'Subject etcd' }] },
    ],
  });
  expect(debriefOf(tasks[2] as never, 'en', [])).toMatchObject({
    remark: `${exam.earned(0, 4)} ${exam.notBegun}`,
    blocks: [{ parts: [] }, {}, {}, {}],
  });
});

test('the score leads to the documentation of the costly skills, and a debrief to that of its own', () => {
  const all = ['pods', 'helm', 'etcd'].map((id) => ({ id, title: { es: `Usar ${id}` }, docs: `https://${id}.test/` }));
  const docsIn = ({ blocks }: ExamPage) => blocks.flatMap((block) => (block.kind === 'docs' ? block.links : []));
  const skills = [{ id: 'helm', name: 'Helm', lost: 2 }];
  expect(docsIn(scoreOf(resultOf({ skills }), 'es', all as never))).toEqual([
    { name: 'Usar helm', address: 'https://helm.test/' },
  ]);
  const debrief = debriefOf({ ...tasks[0], skills: ['etcd', 'gone', 'pods'] } as never, 'es', all as never);
  expect(docsIn(debrief).map(({ address }) => address)).toEqual(['https://etcd.test/', 'https://pods.test/']);
});

test.each([
  [undefined, 0, { score: '', close: undefined, tasks: [], page: { blocks: [{ text: `${exam.grading} 1 / 2` }] } }],
  [
    resultOf(),
    0,
    { score: '50 %', close: { action: { command: 'examClose' } }, page: { id: 'result', blocks: [{}, {}, {}, {}] } },
  ],
  [resultOf(), 2, { tasks: [false, true, false].map((isCurrent) => ({ isCurrent })), page: { id: 'result 2' } }],
])('the result shows the progress of grading, the score, or a debrief (%#)', (result, page, expected) => {
  const model = {
    state: { language: 'en', exam: { plan, page, marks: [{}, {}] } },
    exam: { result: () => result, gradedCount: () => 1 },
  };
  expect(examResultOf(model as never)).toMatchObject(expected);
});

test('a perfect drill does not reach the pass mark, and its command has the domain', () => {
  const { blocks, remark } = scoreOf(resultOf({ domain: 'design', percent: 100 }), 'en', []);
  expect(remark).toBe('Practice for CKAD (design)');
  expect(blocks[0]).toMatchObject({ distance: exam.isDrill, summary: exam.drillResult(100, 66) });
  expect(blocks.at(-1)).toMatchObject({ text: expect.stringContaining('exam ckad --domain design --tasks 3') });
});

test('the first page names the documentation that its exam allows', () => {
  expect(startWith().at(-1)).toMatchObject({
    text: expect.stringContaining(': kubernetes.io/docs, kubernetes.io/blog, helm.sh/docs. '),
  });
});
