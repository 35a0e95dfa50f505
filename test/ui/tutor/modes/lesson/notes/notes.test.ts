import { expect, test } from 'vitest';
import { changesNote, notesOn } from '../../../../../../src/ui/tutor/modes/lesson/notes/notes.ts';
import type { LessonView } from '../../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { literal } from '../../../../../../src/ui/words/markdown.ts';
import { fakeLesson } from '../../../../ink/fake-cluster.ts';
import { text } from '../../../stub-tutor.ts';
import { remarked } from '../remarks.ts';

const { learning } = text;
const { hypothesis, prediction } = learning.verdict;
const options = [
  { id: 'a', text: 'DNS' },
  { id: 'b', text: 'Labels' },
];
const asked = (question: object) => ({ question: { options, ...question } });
const judged = (verdict: object) => ({
  verdicts: [{ step: 1, chosen: 'DNS', answer: 'Labels', seen: '', ...verdict }],
});
const notesAfter = (changes: object) => notesOn({ ...fakeLesson, hints: [], ...changes } as LessonView, 'en');

test.each([
  [{ holdsClock: true }, 'info', learning.clockHeld],
  [{ hints: ['Look.'] }, 'hint', `**${text.lesson.hint}:** Look.`],
  [remarked('aside', '- one'), 'remark', `**${learning.remark}:**\n\n- one`],
  [{ ticket: { news: 'It works.' } }, 'right', 'It works.'],
  [{ solution: ['a', 'b'] }, 'hint', `**${learning.solution}:**\n\n\`\`\`\`sh\n$ a\n$ b\n\`\`\`\``],
  [{ solution: ['a'], offersRestart: true }, 'hint', text.review.needsRestart],
  [judged({ isRight: true, isPrediction: true, question: 'Why?' }), 'right', `Why?  \n✓ ${prediction.right('DNS')}`],
  [judged({ seen: 'a`b' }), 'wrong', `✗ ${hypothesis.wrong('DNS', 'Labels')}  \n${learning.inOutput} \`a'b\``],
  [judged({ seen: 'x', reply: 'No.' }), 'wrong', '✗ You chose “DNS”. No.  \nThe right answer: Labels'],
  [asked({ chosen: 'b', answer: 'b' }), 'right', `✓ ${prediction.right('Labels')}`],
  [asked({ chosen: 'a', answer: 'b' }), 'wrong', `✗ ${prediction.wrong('DNS', 'Labels')}`],
  [
    asked({ chosen: 'b', answer: 'b', seen: 'x' }),
    'right',
    `✓ ${hypothesis.right('Labels')}  \n${learning.inOutput} \`x\``,
  ],
  [asked({ chosen: 'a', seen: '' }), 'remark', learning.noWitness],
])('%j gives one note', (changes, tone, markdown) => {
  expect(notesAfter(changes)).toMatchObject([{ tone, markdown }]);
});

test.each([{}, asked({ answer: 'a', seen: 'x' }), asked({ chosen: 'a' })])('%j gives no note yet', (changes) => {
  expect(notesAfter(changes)).toEqual([]);
});

test('a verdict that is not marked only names the answer', () => {
  for (const [unmarked, sentence] of Object.entries(learning.unmarked))
    expect(notesAfter(judged({ unmarked }))).toMatchObject([{ tone: 'info', markdown: sentence('Labels') }]);
});

test('only remarks and doubts are taken back', () => {
  const notes = notesAfter({ hints: ['a'], ...asked({ chosen: 'a', seen: '' }), ...remarked('aside', 'b') });
  expect(notes.map(({ isTakenBack = false }) => isTakenBack)).toEqual([false, true, true]);
});

test('one change follows its title, several stand below it, and none is read as Markdown', () => {
  const title = `**${text.lesson.changeLog}:**`;
  expect(changesNote(['*a*'], 'en').markdown).toBe(`${title} \\*a\\*`);
  expect(changesNote(['a', 'b'], 'en').markdown).toBe(`${title}  \na  \nb`);
  expect(['- a-b', '1. a.'].map(literal)).toEqual(['\\- a-b', '1\\. a.']);
});
