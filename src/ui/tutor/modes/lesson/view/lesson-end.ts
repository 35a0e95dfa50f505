/** What the end of a lesson says about this play: what was unaided, which skill comes back when, how far the route is done, and where to read on. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { requestedHints } from '../../../../../lessons/run/advice-keys.ts';
import { isHypothesis } from '../../../../../lessons/run/verdicts.ts';
import type { Attempt } from '../../../../../lessons/skills/attempt.ts';
import type { SkillStanding } from '../../../../../lessons/skills/learner.ts';
import { STRIP_SIGNS, stripBlock } from '../../../../../lessons/texts/strip-block.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { countDone } from '../../course/lesson-order.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { routeOf } from '../../course/route-progress.ts';
import { lessonEndWords } from '../words/lesson-end-words.ts';

/** Both are Markdown, and empty if there is nothing to say. */
export interface PlayReport {
  readonly report: string;
  readonly route: string;
}

export const NO_REPORT: PlayReport = { report: '', route: '' };

/** A longer route does not fit in one row. */
const mostSignsOfRoute = 40;

/** @returns the way through the lesson's chapter, with a sign for each lesson */
export function describeRoute(lessons: readonly LessonSummary[], id: string, language: Language): string {
  const route = routeOf(lessons, language, id);
  if (!route) return '';
  const { all, done, label, name } = route;
  const signs = route.lessons.map((lesson) => (countDone([lesson]) > 0 ? STRIP_SIGNS.done : '○')).join('');
  const parts = [name, ...(all > mostSignsOfRoute ? [] : [signs]), lessonEndWords[language].done(done, all)];
  return stripBlock([parts.join('  ')], `${label}.`);
}

/** @returns one paragraph of Markdown; '' if there is nothing to say */
export function describeEnd(
  { steps }: Pick<Lesson, 'steps'>,
  attempt: Attempt,
  standings: readonly SkillStanding[],
  language: Language,
): string {
  const words = lessonEndWords[language];
  const sentences = [
    // The post-mortem of an incident names the help itself.
    attempt.kind === 'lesson' ? describeFix(attempt, language) : '',
    describeAnswers(steps, attempt, language),
    describeReturn(attempt, standings, language),
  ].filter((sentence) => sentence !== '');
  const report = sentences.length > 0 ? `**${words.heading}** ${withWholeCounts(sentences.join(' '))}` : '';
  const docs = standings.find(({ skill }) => skill.id === attempt.skills[0])?.skill.docs;
  return docs ? `${report} ${words.docs(docs)}`.trim() : report;
}

/** Keeps "0 of 1." on one line, because a line that begins with "1." reads like a numbered list. */
function withWholeCounts(text: string): string {
  return text.replace(/\d+ \w+ \d+/g, (count) => count.replaceAll(' ', '\u00a0'));
}

function describeFix({ fix, hints = [], isCauseNamed, outcome }: Attempt, language: Language): string {
  const words = lessonEndWords[language];
  if (fix !== 'typed') return fix === undefined ? '' : words[fix];
  const { length } = requestedHints(hints);
  if (length > 0) return words.withHints(length);
  if (isCauseNamed) return words.withWhy;
  // Help from an earlier visit is not listed, so nobody knows whether the learner asked for it.
  return outcome === 'hint' && hints.length === 0 ? words.typed : words.unaided;
}

/** A prediction is a guess about something that has not been taught yet, so only hypotheses are scored. */
function describeAnswers(steps: Lesson['steps'], attempt: Attempt, language: Language): string {
  const answers = steps.filter(({ ask }) => ask && isHypothesis(ask)).map(({ id }) => attempt.answers?.[id]);
  // A question without an answer is not counted, nor is one that the cluster did not bear out.
  const asked = answers.filter((answer) => answer?.isRight !== undefined);
  const right = asked.filter((answer) => answer?.isRight);
  return asked.length > 0 ? lessonEndWords[language].answers(right.length, asked.length) : '';
}

/** A day has room for few exercises, so only what tomorrow's plan is sure to have gets a date. */
function describeReturn({ id, skills }: Attempt, standings: readonly SkillStanding[], language: Language): string {
  const own = skills.flatMap((each) =>
    standings.filter(({ dueInDays, skill }) => skill.id === each && dueInDays !== undefined),
  );
  const promised = own.filter(({ promisedBy }) => promisedBy.includes(id));
  const [first, ...others] = promised.length > 0 ? promised : own;
  return first
    ? lessonEndWords[language].comesBack(first.skill.title[language], others.length, promised.length > 0)
    : '';
}
