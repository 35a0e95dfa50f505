/** The pages of a practice exam: the plan before it, the score, and the debrief of each task. */

import { curricula } from '../../../../lessons/exam/certificates.ts';
import { EXAMS, type ExamPlan, examNameOf, minutesOf } from '../../../../lessons/exam/plan.ts';
import type { ExamResult, GradedTask, Score } from '../../../../lessons/exam/result.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { capitalized } from '../../../words/capitalized.ts';
import type { CommandId } from '../../../words/command-id.ts';
import { formatCountdown } from '../../../words/format-time.ts';
import { inQuotes } from '../../../words/in-quotes.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { literal } from '../../../words/markdown.ts';
import { lessonOffer, type Offer } from '../../../words/offer.ts';
import { isGraded, type SavedSitting } from '../../saving/exam/sitting-file.ts';
import type { ExamScore } from '../../saving/progress/exam-scores.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import { reviewWords } from '../lesson/words/review-words.ts';
import { practiceOf } from '../practice/ids.ts';
import type { ExamModel } from './exam-view.ts';
import type {
  Advice,
  Bars,
  DocsBlock,
  EarlierScoresBlock,
  ExamPage,
  GradedRow,
  LastExamBlock,
  PlanBlock,
  ScoreBlock,
  TaskPart,
} from './page-blocks.ts';
import { describeScore, toneOf } from './scores.ts';
import { describeRules, describeSitting } from './sentences.ts';
import { type ExamWords, examWords } from './words.ts';

export interface ExamResultView {
  /** `Practice for CKA` */
  readonly title: string;
  /** `40 %`; empty while the tasks are graded. */
  readonly score: string;
  readonly tasksTitle: string;
  readonly tasks: readonly GradedRow[];
  readonly toScore: Offer;
  /** Undefined while the tasks are graded. */
  readonly close: Offer | undefined;
  /** The score, or the debrief of the current task. */
  readonly page: ExamPage;
}

/** A longer list of skills would no longer say where to begin. */
const costlySkillsShown = 6;
const earlierScoresShown = 20;

export function examStartOf({ examEditor, savedExams, state }: ExamModel): ExamPage {
  const exam = examWords[state.language];
  const { last, scores = [] } = savedExams?.() ?? {};
  return {
    id: 'exam',
    title: exam.title,
    remark: exam.isPractice,
    blocks: [
      ...(last ? [lastExamBlock(last, exam)] : []),
      planBlock(state.exam.plan, last, state.language),
      ...earlierScoresOf(scores, exam),
      {
        kind: 'rules',
        title: exam.howItWorks,
        text: `${describeRules(state.exam.plan.certificate, exam)} ${exam.editor(examEditor?.())}`,
      },
    ],
  };
}

export function examResultOf({ allLessons, exam, state }: ExamModel): ExamResultView {
  const { language } = state;
  const words = examWords[language];
  const skills = exam?.skills ?? [];
  const { closeResult, grading, practiceFor, score, tasks } = words;
  const title = practiceFor(examNameOf(state.exam.plan));
  const result = exam?.result(language);
  const current = result?.tasks[state.exam.page - 1];
  const progress = `${grading} ${exam?.gradedCount() ?? 0} / ${state.exam.marks.length}`;
  const waiting: ExamPage = { id: 'result', title: score, remark: title, blocks: [{ kind: 'notice', text: progress }] };
  return {
    title,
    score: result ? `${result.percent} %` : '',
    tasksTitle: tasks,
    tasks: result?.tasks.map((task) => gradedRow(task, task === current, words)) ?? [],
    toScore: { label: score, action: { kind: 'examPage', index: 0 } },
    close: result && commandOffer('examClose', closeResult),
    page: current
      ? debriefOf(current, language, skills, allLessons)
      : result
        ? scoreOf(result, language, skills)
        : waiting,
  };
}

/** @param howToRepeat  Markdown for a task that lost points */
export function scoreOf(
  result: ExamResult,
  language: Language,
  allSkills: readonly Skill[],
  howToRepeat = (task: GradedTask) => nameOf(task, examWords[language]),
): ExamPage {
  const exam = examWords[language];
  const { certificate, competences, domain, minutes, needed, seed, skills, tasks } = result;
  const costliest = skills.slice(0, costlySkillsShown);
  const costly = costliest.map(
    ({ id, lost, name }): Advice => ({
      ...lessonOffer(name, practiceOf(id)),
      about: `${exam.pointsLost(lost)} · ${exam.practise}`,
      line: `${literal(name)}: ${exam.pointsLost(lost)} (\`practice ${id}\`)`,
    }),
  );
  const drill = domain === undefined ? '' : ` --domain ${domain}`;
  const again = `k8s-descompuesto exam ${certificate.toLowerCase()}${drill} --tasks ${tasks.length} --minutes ${minutes} --seed ${seed}`;
  return {
    id: 'result',
    title: exam.score,
    remark: exam.practiceFor(examNameOf(result)),
    blocks: [
      scoreBlock(result, exam),
      { kind: 'advice', title: exam.bySkill, items: costly },
      ...docsOf(
        costliest.map(({ id }) => id),
        allSkills,
        language,
      ),
      {
        kind: 'gradedTasks',
        title: exam.tasks,
        tasks: tasks.map((task) => gradedRow(task, false, exam)),
        competences: scoreBars(exam.byCompetence, competences, needed),
        repeat: { title: exam.repeat, items: tasks.filter(({ credit }) => credit < 1).map(howToRepeat) },
      },
      { kind: 'command', title: exam.again, text: again },
    ],
  };
}

/** The task again with the parts that were missed, a solution, the lessons to study and the documentation. */
export function debriefOf(
  task: GradedTask,
  language: Language,
  allSkills: readonly Skill[],
  lessons: readonly LessonSummary[] = [],
): ExamPage {
  const { credit, isBegun, note, shortCut, situation, solution, weight } = task;
  const [exam, review] = [examWords[language], reviewWords[language]];
  const debrief = ['```sh', ...solution.map((command) => `$ ${command}`), '```', '', note].join('\n').trim();
  const reason = isBegun ? '' : exam.notBegun;
  const parts = task.parts.map(
    ({ found, isMet, text: goal }): TaskPart<string> => ({
      text: goal,
      tone: isMet ? 'good' : 'broken',
      sign: isMet ? '✓' : '✗',
      found: found && review.found(found),
    }),
  );
  if (shortCut) parts.unshift({ text: exam.shortCut, tone: 'broken', sign: '✗', found: review.found(shortCut) });
  const study = task.study.map(
    ({ id, title }): Advice => ({
      ...lessonOffer(title, id),
      about: lessons.find((lesson) => lesson.id === id)?.subject ?? '',
      line: `${literal(title)} (\`learn ${id}\`)`,
    }),
  );
  return {
    id: `result ${task.task}`,
    title: nameOf(task, exam),
    remark: `${exam.earned(credit * weight, weight)} ${reason}`.trim(),
    blocks: [
      { kind: 'parts', situation, parts },
      { kind: 'buttons', buttons: [{ ...commandOffer('examReview', exam.keys.examReview), isPrimary: true }] },
      { kind: 'markdown', title: exam.solution, text: debrief },
      { kind: 'advice', title: exam.study, items: study },
      ...docsOf(task.skills, allSkills, language),
    ],
  };
}

/** @param ids  of skills. @returns no block without any */
function docsOf(ids: readonly string[], allSkills: readonly Skill[], language: Language): DocsBlock[] {
  const links = ids
    .flatMap((id) => allSkills.find((skill) => skill.id === id) ?? [])
    .map(({ docs, title }) => ({ name: title[language], address: docs }));
  return links.length === 0 ? [] : [{ kind: 'docs', title: examWords[language].docs, links }];
}

/** @returns no block before the first score */
export function earlierScoresOf(scores: readonly ExamScore[], exam: ExamWords): EarlierScoresBlock[] {
  const exams = scores.slice(0, earlierScoresShown).map((score) => {
    // Imported progress may come from a stranger.
    const domains = score.domains.map(({ name, percent }) => ({ name: neutraliseLine(name), percent }));
    return scoreBars(describeScore(score, exam), domains, score.needed);
  });
  return exams.length === 0 ? [] : [{ kind: 'earlierScores', title: exam.earlierScores, exams }];
}

function lastExamBlock(last: SavedSitting, exam: ExamWords): LastExamBlock {
  const { continueIt, openResult } = exam;
  const isUnfinished = !isGraded(last);
  const open = { ...commandOffer('examLast', isUnfinished ? continueIt : openResult), isPrimary: isUnfinished };
  return { kind: 'lastExam', text: describeSitting(last, exam), open, key: isUnfinished ? '⏎' : 'r' };
}

function waysToBegin(last: SavedSitting | undefined, exam: ExamWords) {
  const { keys } = exam;
  return last && !isGraded(last)
    ? { begin: commandOffer('discard', exam.replaceIt), key: 'D', warn: exam.pressToReplace }
    : { begin: { ...commandOffer('examBegin', keys.examBegin), isPrimary: true }, key: '⏎', warn: exam.pressToBegin };
}

function planBlock(plan: ExamPlan, last: SavedSitting | undefined, language: Language): PlanBlock {
  const exam = examWords[language];
  const { begin, key, warn } = waysToBegin(last, exam);
  const { certificate, tasks } = plan;
  const choices = EXAMS.map((name) => ({ ...commandOffer('examOther', name), isPrimary: name === certificate }));
  return {
    kind: 'examPlan',
    summary: exam.size(examNameOf(plan), tasks, minutesOf(plan)),
    certificates: { label: exam.certificate, name: exam.names[certificate], choices },
    domains: { label: exam.domain, choices: domainChoices(plan, exam) },
    tasks: {
      label: exam.tasks,
      value: String(tasks),
      fewer: commandOffer('examShorter', exam.keys.examShorter),
      more: commandOffer('examLonger', exam.keys.examLonger),
    },
    time: { label: exam.time, value: formatCountdown(minutesOf(plan) * 60_000) },
    begin,
    warning: { forKey: warn(key), forButton: warn(inQuotes(begin.label, language)) },
    weights: weightsOf(plan, exam),
  };
}

function domainChoices({ certificate, domain = 'all' }: ExamPlan, exam: ExamWords): Offer[] {
  const choice = (label: string, argument: string): Offer => ({
    label,
    isPrimary: argument === domain,
    action: { kind: 'command', command: 'examDomain', argument },
  });
  return [choice(exam.allDomains, 'all'), ...curricula[certificate].map(({ name, words }) => choice(name, words[0]))];
}

function weightsOf({ certificate, domain }: ExamPlan, exam: ExamWords): Bars {
  const bars = curricula[certificate].map(({ name, weight, words }) => {
    const percent = domain === undefined ? weight : domain === words[0] ? 100 : 0;
    return { name, percent, tone: 'working' } as const;
  });
  const title = domain === undefined ? exam.weights : exam.oneDomain;
  return { title, bars, full: Math.max(...bars.map(({ percent }) => percent)) };
}

function scoreBlock({ domain, domains, interruptions, needed, percent }: ExamResult, exam: ExamWords): ScoreBlock {
  const isDrill = domain !== undefined;
  return {
    kind: 'score',
    percent,
    needed,
    tone: toneOf(percent, needed),
    mark: exam.passMark(needed),
    distance: isDrill ? exam.isDrill : `${percent >= needed ? '✓' : '▲'} ${exam.distance(percent - needed)}`,
    summary: (isDrill ? exam.drillResult : exam.result)(percent, needed),
    remark: interruptions ? `${exam.interrupted(interruptions)} ${exam.onlyPractice}` : exam.onlyPractice,
    domains: scoreBars(exam.byDomain, domains, needed),
  };
}

function scoreBars(title: string, scores: readonly Score[], needed: number): Bars {
  const bars = scores.map(({ name, percent }) => ({ name, percent, tone: toneOf(percent, needed) }));
  return { title, bars, full: 100, needed };
}

function gradedRow(task: GradedTask, isCurrent: boolean, exam: ExamWords): GradedRow {
  const { credit, domain, isBegun, task: number, title, weight } = task;
  const [lesson] = task.study;
  const percent = Math.round(100 * credit);
  return {
    number,
    state: credit === 1 ? 'good' : credit > 0 ? 'warning' : 'broken',
    sign: credit === 1 ? '✓' : credit > 0 ? '◐' : '✗',
    label: `${exam.taskNumber(number)}: ${percent} %`,
    isCurrent,
    action: { kind: 'examPage', index: number },
    percent,
    title,
    domain: isBegun ? domain : `${domain} · ${exam.state.new}`,
    points: exam.points(credit * weight, weight),
    lesson: lesson && lessonOffer(exam.lesson(lesson.title), lesson.id),
  };
}

function nameOf({ task, title }: GradedTask, exam: ExamWords): string {
  return `${exam.taskNumber(task)}: ${title}`;
}

function commandOffer(command: CommandId, label: string): Offer {
  return { label: capitalized(label), action: { kind: 'command', command } };
}
