import { expect, test } from 'vitest';
import { scoresByDomain } from '../../../../../src/ui/tutor/modes/exam/scores.ts';
import { examWords } from '../../../../../src/ui/tutor/modes/exam/words.ts';
import type { ExamScore } from '../../../../../src/ui/tutor/saving/progress/exam-scores.ts';

const exam = (percent: number): ExamScore => ({
  at: new Date(2027, 0, 4, 9).toISOString(),
  certificate: 'CKA',
  seed: 1,
  tasks: 16,
  minutes: 120,
  percent,
  needed: 66,
  domains: ['Storage', 'Troubleshooting'].map((name) => ({ name, percent })),
});
const drill = (percent: number) => ({ ...exam(percent), domain: 'storage', domains: [{ name: 'Storage', percent }] });

test.each([
  [[exam(66)], 66, 'Last exam: 2027-01-04 · CKA, 16 tasks · 66 % · passed'],
  [[drill(100), exam(65), exam(90)], 65, 'Last exam: 2027-01-04 · CKA, 16 tasks · 65 %'],
  [[drill(100)], undefined, examWords.en.onlyDrills],
])('only an exam with all domains can be passed (%#)', (scores, lastPercent, summary) => {
  expect(scoresByDomain(scores, examWords.en)).toMatchObject([{ certificate: 'CKA', lastPercent, summary }]);
});

test('a domain has its last four scores from exams and drills', () => {
  const [cka] = scoresByDomain([drill(100), exam(70), drill(30), drill(20), exam(10)], examWords.en);
  const percents = cka?.domains.map(({ scores }) => scores.map(({ percent }) => percent));
  expect(percents).toEqual([[], [], [], [100, 70, 30, 20], [70, 10]]);
});
