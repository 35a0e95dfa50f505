/** The order of the lessons, the learner's route, and what follows a lesson or a chapter. */
import { describe, expect, test } from 'vitest';
import { LAST_CHAPTER, MECHANISMS } from '../../../../../src/lessons/format/lesson/course.ts';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { isPath, listNamed } from '../../../../../src/ui/tutor/modes/course/arrangements.ts';
import { chapterEndAfter, chapterEndOf, chapterOfEnd } from '../../../../../src/ui/tutor/modes/course/chapter-end.ts';
import { arrange, countDone, minutesLeftIn } from '../../../../../src/ui/tutor/modes/course/lesson-order.ts';
import { searchLessons } from '../../../../../src/ui/tutor/modes/course/lesson-search.ts';
import type { LessonSummary } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import {
  latestLesson,
  lessonAfter,
  missedOpener,
  nextLesson,
} from '../../../../../src/ui/tutor/modes/course/next-lesson.ts';
import { routeOf } from '../../../../../src/ui/tutor/modes/course/route-progress.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { idsOf } from '../../../../lessons/skills/small-skills.ts';
import { tinyLesson } from '../../../../lessons/tiny-lesson.ts';
import { BESIDE_LESSONS, project, solved, summary } from '../lesson/summaries.ts';

const text = textFor('en');
const all = [
  ...['elective', 'elective-2', 'first-look', 'first-pod', 'press-enter'].map((id) => summary(id)),
  ...['scheduler', 'zero-of-four', 'one-per-node', 'fits-nowhere', 'drain-hangs', 'etcd', 'two-faults'].map((id) =>
    summary(id),
  ),
  ...['hand-kubelet', 'hand-2'].map((id) => summary(id, { track: 'by-hand' })),
  project('my-scheduler'),
  project('my-proxy'),
  project('my-cafe', { stages: BESIDE_LESSONS }),
  ...['own', 'own-2'].map((id) => summary(id, { track: 'mine', isFromPack: true })),
];
/** @param done  ids, separated by spaces */
const lessonsAfter = (done: string, changes: Record<string, Partial<LessonSummary>> = {}) =>
  all.map(
    (each): LessonSummary => ({
      ...each,
      ...(done.split(' ').includes(each.id) && { standing: 'solved' }),
      ...changes[each.id],
    }),
  );

test.each([
  ['', '', false, 'first-look'],
  ['', '', true, 'press-enter'],
  ['', 'elective scheduler', false, 'scheduler'],
  ['scheduler', 'scheduler', false, 'zero-of-four'],
  ['fits-nowhere', 'fits-nowhere', false, 'drain-hangs'],
  ['elective-2', 'elective elective-2', false, 'elective'],
  ['scheduler elective-2', 'scheduler elective-2', false, 'zero-of-four'],
  ['scheduler my-scheduler', 'scheduler my-scheduler', false, 'zero-of-four'],
  ['my-scheduler', 'my-scheduler', false, 'my-proxy'],
  ['first-look', 'first-look my-cafe', false, 'first-pod'],
  ['scheduler two-faults', 'two-faults', false, 'etcd'],
  ['scheduler two-faults', 'elective', false, 'elective'],
  ['scheduler two-faults own', 'own', false, 'own-2'],
  ['scheduler etcd two-faults', 'two-faults', false, 'hand-kubelet'],
])('with "%s" solved and "%s" opened (experienced: %s), %s is recommended', (done, opened, isExperienced, id) => {
  expect(nextLesson(lessonsAfter(done), opened.split(' '), isExperienced)?.id).toBe(id);
});

test('an opener counts as missed only if it is the one left at the end of the course, and was never opened', () => {
  const courses = [
    lessonsAfter('scheduler two-faults'),
    lessonsAfter('two-faults'),
    lessonsAfter('scheduler'),
    lessonsAfter('scheduler two-faults', { etcd: { standing: 'started' } }),
  ];
  expect(courses.map((lessons) => missedOpener(lessons)?.id)).toEqual(['etcd', undefined, undefined, undefined]);
});

test('the latest lesson is no incident, and no project beside the lessons', () => {
  expect(latestLesson(all, ['etcd', 'scheduler', 'my-cafe', 'incident-1-1'])?.id).toBe('scheduler');
});

test.each([
  ['scheduler', 'start', 'zero-of-four', 'one-per-node'],
  ['scheduler', 'by-hand', '', 'zero-of-four'],
  ['hand-kubelet', 'by-hand', '', 'hand-2'],
  ['hand-kubelet', 'course', '', 'etcd'],
  ['fits-nowhere', 'course', 'etcd', 'drain-hangs'],
  ['elective-2', 'course', 'etcd', 'first-look'],
] as const)('after %s from the list %s, with "%s" solved, Enter opens %s', (id, list, done, next) => {
  expect(lessonAfter(lessonsAfter(done, { etcd: { isNext: true } }), id, list)?.id).toBe(next);
});

test.each([
  [undefined, { etcd: { isNext: true } }, 'Course 2 of 8'],
  [undefined, { etcd: { isNext: true }, 'first-pod': { isLatest: true } }, 'First steps 1 of 2'],
  [undefined, {}, undefined],
  ['fits-nowhere', {}, 'Scheduler: cases 0 of 2'],
  ['hand-2', {}, 'A cluster by hand 0 of 2'],
  ['elective', {}, `${text.tracks['network']} 0 of 2`],
  ['own', {}, 'Your own lessons 0 of 2'],
])('the route of %s with %j is %s', (id, changes, label) => {
  expect(routeOf(lessonsAfter('first-look scheduler', changes), 'en', id)?.label).toBe(label);
});

describe('a path', () => {
  test.each([
    ['pack', 'own own-2'],
    ['projects', 'my-scheduler my-proxy my-cafe'],
    ['by-hand', 'hand-kubelet hand-2'],
    ['on-call', 'etcd scheduler'],
  ] as const)('%s has the lessons %s', (path, ids) => {
    const lessons = lessonsAfter('', { scheduler: { mode: 'incident', level: 2 }, etcd: { mode: 'incident' } });
    expect(idsOf(arrange(lessons, path))).toBe(ids);
  });

  test('to a certificate goes by domain, with a symptom of the same domain after two guided repairs', () => {
    const modes = { a: 'fix', b: 'learn', c: 'faded', d: 'fix', e: 'fix', f: 'symptom', g: 'fix' };
    const lessons = [
      summary('last', { certs: ['CKA/unknown'], mode: 'symptom' }),
      summary('other', { certs: ['CKAD/images'] }),
      ...Object.entries({ ...modes, h: 'fix' }).map(([id, mode]) => summary(id, { certs: ['CKA/rbac'], mode })),
    ];
    expect(idsOf(arrange(lessons, 'CKA'))).toBe('a b c d f e g h last');
  });

  test('counts a lesson that may be skipped as done', () => {
    const lessons = [
      summary('a'),
      summary('b', { standing: 'started' }),
      solved('c'),
      summary('d', { standing: 'placed' }),
      solved('e'),
    ];
    expect([countDone(lessons), minutesLeftIn(lessons)]).toEqual([3, 10]);
  });

  test('is named by a link, also by an old one', () => {
    expect(['incidents', 'CKA', 'tracks', undefined].map(listNamed)).toEqual(['practice', 'CKA', 'course', 'course']);
    expect([isPath('CKA'), isPath('course')]).toEqual([true, false]);
  });
});

describe("a chapter's last page", () => {
  const scheduler = MECHANISMS.find(({ id }) => id === 'scheduler')!;
  const pageOf = (lessons: LessonSummary[], chapter = scheduler) =>
    chapterEndOf(chapter, lessons, (id) => `Keep ${id}.`, 'en');

  test.each([
    ['one-per-node', '', { id: 'chapter:scheduler', title: 'chapter summary' }],
    ['scheduler', 'one-per-node', undefined],
    ['zero-of-four', 'one-per-node', { id: 'chapter:scheduler', title: 'chapter summary' }],
    ['two-faults', '', { id: 'chapter:all-together', title: 'course summary' }],
    ['first-pod', '', undefined],
    ['fits-nowhere', '', undefined],
  ])('follows %s with "%s" solved: %j', (id, done, end) => {
    expect(chapterEndAfter(lessonsAfter(done), id, 'en')).toEqual(end);
  });

  test('has the sentences to keep, and offers the next chapter, the project and the open cases', () => {
    const following = { id: 'etcd', title: 'next chapter: etcd' };
    expect(pageOf(lessonsAfter('one-per-node fits-nowhere'), chapterOfEnd('chapter:scheduler'))).toEqual({
      series: 'chapter:scheduler',
      title: 'Scheduler · Filter, score, bind, once',
      text: `**Three sentences to keep**\n\n- Keep scheduler.\n- Keep zero-of-four.\n\n**Course 1 of 8.** ${text.course.comesBack}`,
      following,
      choices: {
        question: 'What next?',
        options: [
          { id: 'etcd', title: 'Next chapter: etcd' },
          { id: 'my-scheduler', title: 'Build: Title my-scheduler (5 min)' },
          { id: 'drain-hangs', title: 'More cases (1, optional)' },
        ],
      },
    });
  });

  test('offers no choice of one, and promises no exercises before a lesson is solved', () => {
    const {
      choices,
      following,
      text: page,
    } = pageOf(lessonsAfter('etcd fits-nowhere drain-hangs', { 'my-scheduler': { isFromPack: true } }));
    expect([choices, following?.id, page.endsWith('** ')]).toEqual([undefined, 'two-faults', true]);
  });

  test('of the course repeats each mechanism, and offers a missed chapter and the rest of "By hand"', () => {
    const { choices, text: page, title } = pageOf(lessonsAfter('scheduler two-faults hand-kubelet'), LAST_CHAPTER);
    expect([title, page.split('\n- ').length - 1, page.startsWith(text.course.lastKeep)]).toEqual([
      'The end of the course',
      7,
      true,
    ]);
    expect(choices?.options).toEqual([
      { id: 'etcd', title: 'Next chapter: etcd' },
      { id: 'hand-2', title: 'Build: A cluster by hand (5 min)' },
    ]);
  });
});

describe('the list of lessons', () => {
  const head = (id: string, more = {}) => ({ ...headOf(tinyLesson([{ id: 'one' }], { id })), ...more });
  const known = (done: boolean) => ({ step: 0, done, unaided: [] });

  test('has the standing of each, the order of the visits, and how to name it', () => {
    const heads = [
      head('first-look'),
      head('scheduler'),
      head('case'),
      head('talk', { track: 'talk' }),
      head('own', { isFromPack: true, savedName: 'own-1' }),
    ];
    const progress = {
      version: 1,
      lessons: { 'own-1': known(true), case: known(false) },
      placed: ['first-look'],
    } as const;
    const facts = listLessons(heads, progress, 'en').map((each) => [
      each.standing,
      each.visit,
      each.isNext,
      each.isLatest,
      each.leadsWithSubject,
      each.isFromPack,
      each.savedName,
    ]);
    expect(facts).toEqual([
      ['placed', 0, false, false, false, false, undefined],
      ['new', 0, false, false, false, false, undefined],
      ['started', 2, true, true, true, false, undefined],
      ['new', 0, false, false, false, false, undefined],
      ['solved', 1, false, false, false, true, 'own-1'],
    ]);
  });

  test.each([
    [false, 1, {}, 1],
    [true, 1, {}, undefined],
    [true, 2, {}, 1],
    [true, 1, { cafe: known(false) }, 1],
  ])(
    'presses a project on an experienced user (%s) only above level 1 (%i), or once begun (%j)',
    (isExperienced, level, begun, stage) => {
      const heads = [
        head('taught'),
        head('cafe', { level, stages: [{ id: 'one', title: { en: 'One' }, taughtBy: ['taught'] }] }),
      ];
      const progress = {
        version: 1,
        lessons: { taught: known(true), ...begun },
        advice: { lesson: 'taught', isExperienced },
      } as const;
      expect(listLessons(heads, progress, 'en')[1]?.stages?.route?.number).toBe(stage);
    },
  );
});

test('a search puts the id first, then a phrase of the title, good scores with the course ahead, and parts of words', () => {
  const scored = (id: string, score: number, more = {}) => summary(id, { relevance: () => score, ...more });
  const lessons = [
    scored('letters', 0, { summary: 'Pending, all pods.' }),
    scored('poor', 3.5),
    scored('fair', 3.6),
    scored('case', 13),
    scored('etcd', 10),
    scored('phrase', 0, { title: 'A pending pod' }),
    scored('pending-pod', 0),
  ];
  expect(idsOf(searchLessons(lessons, 'pending pod'))).toBe('pending-pod phrase etcd case fair letters');
  expect(idsOf(searchLessons(lessons, 'pending'))).toBe('etcd case fair letters phrase pending-pod');
});
