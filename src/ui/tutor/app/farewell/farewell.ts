/** The lines that stay in the terminal after the tutor: what was done, what comes next, and how to come back. */

import { examNameOf } from '../../../../lessons/exam/plan.ts';
import { savedNameOf } from '../../../../lessons/format/lesson/saved-name.ts';
import { planOfId } from '../../../../lessons/incidents/plan.ts';
import { attemptsIn, isMiss, keyOf } from '../../../../lessons/skills/attempt.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { titleWithStage } from '../../modes/course/lesson-label.ts';
import type { LessonSummary } from '../../modes/course/lesson-summary.ts';
import { lessonToContinue, projectUnderWay } from '../../modes/course/project-route.ts';
import { unfinishedIncidents } from '../../modes/incident/incident-choice.ts';
import { overviewOf, type SkillsOverview } from '../../modes/practice/overview.ts';
import type { UnfinishedExam } from '../../saving/exam/sitting-file.ts';
import { type Progress, passedIn } from '../../saving/progress/progress-file.ts';
import { textFor } from '../text/text.ts';
import { farewellWords } from './words.ts';

/** One run of the tutor, as it is at its end. */
interface Sitting {
  readonly language: Language;
  readonly before: Progress;
  readonly after: Progress;
  /** What this tutor has worked on. The progress also has the results of a second tutor. */
  readonly ownIds: ReadonlySet<string>;
  readonly lessons: readonly LessonSummary[];
  readonly overview: SkillsOverview;
  readonly exam?: UnfinishedExam | undefined;
}

export function farewellLines(sitting: Sitting, command: string): string[] {
  const { language, lessons } = sitting;
  const words = farewellWords[language];
  const [next, project] = [lessonToContinue(lessons), projectUnderWay(lessons)];
  const rows = [
    { label: words.done, text: doneIn(sitting) },
    { label: words.exam, text: examIn(sitting) },
    { label: words.onCall, text: incidentIn(sitting) },
    { label: words.next, text: next ? placeIn(next, sitting) : '' },
    { label: words.project, text: project && project !== next ? placeIn(project, sitting) : '' },
    { label: words.practice, text: practiceAfter(sitting) },
    { label: words.comeBack, text: command },
  ].filter(({ text }) => text !== '');
  const width = Math.max(...rows.map(({ label }) => label.length));
  return rows.map(({ label, text }) => `${label.padEnd(width)} ${neutraliseLine(text)}`);
}

function doneIn({ after, before, language, lessons, ownIds }: Sitting): string {
  const words = farewellWords[language];
  const finished = [...ownIds].filter((id) => {
    const [then, now] = [before.lessons[id], after.lessons[id]];
    return now?.done && (!then?.done || then.finishedAt !== now.finishedAt);
  });
  const newStages = (id: string) =>
    passedIn(after.lessons[id]).filter((stage) => !passedIn(before.lessons[id]).includes(stage));
  const earlier = new Set(attemptsIn(before).map(keyOf));
  const attempts = attemptsIn(after).filter(
    (attempt) => ownIds.has(attempt.id) && !earlier.has(keyOf(attempt)) && attempt.outcome !== 'skipped',
  );
  return [
    { name: words.lessons, all: lessons.filter((lesson) => !lesson.stages && finished.includes(savedNameOf(lesson))) },
    { name: words.stages, all: [...ownIds].flatMap(newStages) },
    { name: words.exercises, all: attempts.filter(({ kind }) => ['drill', 'prediction', 'repair'].includes(kind)) },
    { name: words.incidents, all: finished.filter(planOfId) },
    { name: words.examTasks, all: attempts.filter((attempt) => attempt.kind === 'exam' && !isMiss(attempt)) },
  ]
    .flatMap(({ all, name }) => (all.length > 0 ? name(all.length) : []))
    .join(', ');
}

function examIn({ exam, language }: Sitting): string {
  return exam ? `${examNameOf(exam)}, ${textFor(language).exam.left(Math.ceil(exam.leftMs / 60_000))}` : '';
}

function incidentIn({ after, language }: Sitting): string {
  const open = unfinishedIncidents(after).find(({ isLatest }) => isLatest);
  return open ? textFor(language).incident.unfinished(open.seed) : '';
}

function placeIn(lesson: LessonSummary, { after, language }: Sitting): string {
  const { stages, title } = lesson;
  if (stages) return titleWithStage(lesson, language);
  const step = after.lessons[savedNameOf(lesson)]?.step ?? 0;
  return step > 0 ? farewellWords[language].atStep(title, step + 1) : title;
}

function practiceAfter({ after, language, overview: { nowMs, skills, today } }: Sitting): string {
  const words = farewellWords[language];
  if (today.length > 0) return words.today(words.exercises(today.length));
  const nextDay = new Date(nowMs);
  nextDay.setDate(nextDay.getDate() + 1);
  const { length } = overviewOf(after, skills, nextDay.getTime()).today;
  return length > 0 ? words.tomorrow(words.exercises(length)) : '';
}
