/** The answers to lines that are no commands, in a course of made-up lessons. */
import { expect, test } from 'vitest';
import { CHAPTERS, FIRST_STEPS } from '../../../../../src/lessons/format/lesson/course.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { knownLessons } from '../../../../../src/ui/tutor/modes/course/known-lessons.ts';
import { adviceOf } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { stateNamedIn } from '../../../../../src/ui/tutor/prompt/coach/explanations.ts';
import { type Course, teachingOf } from '../../../../../src/ui/tutor/prompt/coach/how-to/course.ts';
import { aboutAnswer, aboutPlainWords, meaningIn } from '../../../../../src/ui/tutor/prompt/coach/plain-speech.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { coachEnglish as words } from '../../../../../src/ui/tutor/prompt/coach/words-en.ts';
import { fakeLessons } from '../../../ink/fake-cluster.ts';
import { text } from '../../stub-tutor.ts';
import { situation } from './situations.ts';

const byNumber = words.answerByNumber(3);

test.each([
  ['red pod', words.thatOption(1)],
  ['option 3', words.thatOption(3)],
  ['the second one', words.thatOption(2)],
  ['it is the second one', undefined],
  ['option 4', undefined],
  ['12', byNumber],
  ['red', byNumber],
  ['red pod?', undefined],
  ['...', undefined],
  ['green pod', undefined],
])('%j may be meant as an answer', (line, remark) => {
  expect(aboutAnswer(situation(line, '', { options: ['A red pod', 'A red node', 'Nothing'] }))).toBe(remark);
});

const course: Course = { lessons: [], known: [], open: undefined, project: undefined };
const typeJust = (word: 'back' | 'try' | 'undo') => words.tutorWord(word, text.wordsAbout[word]);
const taint = `*taint*: ${text.glossary.explanations.taint}`;
const unknown = 'I know no single command for that.';
const inSandbox = { policy: POLICIES.sandbox, hasHints: false };
const taught = (...remarks: string[]) => ({ course: { ...course, remarks } });

test.each<[string, Partial<Situation>, string, boolean]>([
  ['done', { policy: POLICIES.project }, typeJust('try'), false],
  ['check it', { policy: POLICIES.project }, typeJust('try'), false],
  ['check it', {}, words.lost.task, true],
  ['xyzzy', { hasHints: false }, words.lost.step, false],
  ['xyzzy', inSandbox, words.lost.sandbox, false],
  ['please go back', {}, typeJust('back'), false],
  ['it has come back', {}, words.lost.task, true],
  ['i would like to undo', {}, typeJust('undo'), false],
  ['a taint', {}, taint, false],
  ['the taint again', {}, `${taint} ${words.stuck}`, true],
  ['the taint again', { hasHints: false }, taint, false],
  ['what does taint mean', {}, taint, false],
  ['how do i fly', { course }, `${unknown} For this task, type \`hint\`.`, true],
  ['how do i fly', { course, hasHints: false }, `${unknown} The line above the prompt says what to do now.`, false],
  ['how do i fly', { course, ...inSandbox }, `${unknown} \`help commands\` lists the commands.`, false],
  ['how do i wait', { course }, `${unknown} For this task, type \`hint\`.`, true],
  ['how do i use wait', taught('kubectl wait'), 'Use `kubectl wait --help`.', false],
  ['how do i proxy', taught('kubectl proxy'), 'Use `kubectl proxy --help`.', false],
  [
    'how do i proxy',
    { course },
    'No lesson teaches that. `kubectl proxy --help` describes it. For this task, type `hint`.',
    true,
  ],
])('%j gets an answer, which may name the word hint (%#)', (line, more, markdown, namesHintWord) => {
  const advice = adviceOf(aboutPlainWords(situation(line, '', more)));
  expect([advice.markdown, advice.namesHintWord === true]).toEqual([markdown, namesHintWord]);
});

test('the form of a command is an answer, and waits until its flags are taught', () => {
  const answer = (...remarks: string[]) =>
    aboutPlainWords(situation('how do i see pods in all namespaces', '', taught(...remarks)));
  expect(answer('kubectl get namespace', '`-A`')).toMatchObject({ supplies: ['kubectl get pods -A'], isAnswer: true });
  expect(answer('kubectl get namespace')).toMatchObject({ markdown: expect.stringMatching(/^No lesson/) });
});

test.each([
  ['a pod of a deployment', 'Deployment'],
  ['what is a kubelt', 'kubelet'],
  ['a kubelt', undefined],
  ['what is a tsint', undefined],
])('%j asks for the term %s', (line, term) => {
  expect(meaningIn(line, 'en')?.split('*')[1]).toBe(term);
});

test('a state that is also an ordinary word is explained only if it stands alone', () => {
  expect(['error', 'an error'].map((line) => stateNamedIn(line, 'en'))).toEqual([words.states.Error, undefined]);
});

const [first = '', second = ''] = FIRST_STEPS.lessons as readonly string[];
const [earlier = '', later = ''] = CHAPTERS.flatMap((chapter) => chapter.lessons).slice(-2);
const lessons = [
  ...[first, second, earlier, later].map((id) => ({ id, track: 'tour' })),
  { id: 'other', track: 'etcd' },
  ...['own-1', 'own-2'].map((id) => ({ id, track: 'proxy' })),
].map((each) => ({ ...fakeLessons[2]!, ...each, title: each.id, vocabulary: [`teach ${each.id}`] }));

test.each([
  [first, second, 'taught'],
  [second, first, 'elsewhere'],
  [first, first, 'laterHere'],
  [earlier, later, 'taught'],
  [later, earlier, 'elsewhere'],
  [second, 'own-1', 'taught'],
  ['own-1', 'own-2', 'taught'],
  ['own-2', 'own-1', 'elsewhere'],
  ['other', 'own-2', 'elsewhere'],
  [second, 'incident-4711-2', 'taught'],
  [second, 'exercise', 'elsewhere'],
  ['hinted', first, 'taught'],
  ['nothing', first, 'nowhere'],
])('what %s teaches is, in %s: %s', (teacher, id, kind) => {
  const open = { id, hints: ['teach hinted'] };
  const known = knownLessons(lessons, id, 'start');
  expect(teachingOf(`teach ${teacher}`, { ...course, lessons, known, open }).kind).toBe(kind);
});
