/** The page before a practice exam, its result, and the explanation of each task. */
import { curricula } from '../../../../lessons/exam/certificates.ts';
import { EXAMS, minutesOf } from '../../../../lessons/exam/plan.ts';
import type { ExamResult, GradedTask } from '../../../../lessons/exam/result.ts';
import { clockTime } from '../../../ink/parts/exam/exam.ts';
import { commandToRepeat, costliestSkills, remarkOn } from '../../../ink/parts/exam/exam-pages.ts';
import type { TerminalModel } from '../../../ink/terminal-model.ts';
import { capitalized } from '../../../tutor/text/capitalized.ts';
import type { Card } from '../controls.ts';
import type { Block, Sheet } from '../frame.ts';
import type { GradedRow, Outcome } from '../page-blocks.ts';
import { commandButton } from '../parts.ts';
import { element, inlineOf, richOf } from '../rich.ts';

/** No shell is open, so commands are only text, as in the docs. */
const withoutShell = { resolve: () => undefined };

export function examStartOf({ state, text: { exam, keys } }: TerminalModel): Sheet {
  const { plan } = state.exam;
  const bars = curricula[plan.certificate].map(({ name, weight }) => ({ name, percent: weight }));
  const begin = commandButton('examBegin', keys.examBegin);
  const choices = EXAMS.map((name) => ({ ...commandButton('examOther', name), isPrimary: name === plan.certificate }));
  return {
    id: 'exam',
    title: exam.title,
    remark: exam.isPractice,
    blocks: [
      {
        kind: 'examPlan',
        summary: exam.size(plan.certificate, plan.tasks, minutesOf(plan)),
        certificates: { label: exam.certificate, name: exam.names[plan.certificate], choices },
        tasks: {
          label: exam.tasks,
          value: String(plan.tasks),
          fewer: commandButton('examShorter', keys.examShorter),
          more: commandButton('examLonger', keys.examLonger),
        },
        time: { label: exam.time, value: clockTime(minutesOf(plan) * 60_000) },
        begin,
        warning: exam.pressToBegin(`“${begin.label}”`),
        weights: { title: headline(exam.weights), bars, full: Math.max(...bars.map(({ percent }) => percent)) },
      },
      { kind: 'text', text: [element('h2', exam.howItWorks), element('p', exam.rules)] },
    ],
  };
}

export function examResultOf(model: TerminalModel): Sheet {
  const { exam, state, text } = model;
  const result = exam?.result(state.language);
  const task = result?.tasks[state.exam.page - 1];
  if (result && task) return taskSheet(task, result, model);
  return {
    id: 'result',
    title: text.exam.score,
    remark: text.exam.practiceFor(state.exam.plan.certificate),
    blocks: result ? scoreBlocks(result, model) : [{ kind: 'text', text: [text.exam.grading] }],
  };
}

function scoreBlocks(result: ExamResult, model: TerminalModel): Block[] {
  const { competences, domains, needed, percent, tasks } = result;
  const { exam } = model.text;
  const weakest = competences.map(({ name, percent }) => ({ name: capitalized(name), percent }));
  const costly = costliestSkills(result).map(
    ({ id, lost, name }): Card => ({
      label: name,
      about: `${exam.pointsLost(lost)} · ${exam.practise}`,
      action: { kind: 'open', link: { view: 'practice', practice: id, lang: model.state.language } },
    }),
  );
  const command = { tag: 'pre', children: [commandToRepeat(result)], attributes: { tabIndex: 0 } };
  return [
    {
      kind: 'score',
      percent,
      needed,
      mark: exam.passMark(needed),
      verdict: exam.verdict(percent - needed),
      remark: exam.onlyPractice,
      domains: { title: headline(exam.byDomain), bars: domains, full: 100, needed },
    },
    ...(costly.length > 0 ? [{ kind: 'cards', title: headline(exam.bySkill), cards: costly } as const] : []),
    { kind: 'gradedTasks', title: exam.tasks, tasks: tasks.map((task) => rowOf(task, model)) },
    { kind: 'bars', title: headline(exam.byCompetence), bars: weakest, full: 100, needed },
    { kind: 'text', text: [element('p', exam.again), command] },
    { kind: 'buttons', buttons: [commandButton('examClose', exam.closeResult, `“${exam.closeResult}”`)] },
  ];
}

function rowOf(task: GradedTask, model: TerminalModel): GradedRow {
  const { credit, domain, isBegun, task: number, title, weight } = task;
  const { exam } = model.text;
  const [lesson] = studyCards(task, model);
  return {
    number,
    outcome: outcomeOf(task),
    title,
    domain: isBegun ? domain : `${domain} · ${exam.state.new}`,
    points: exam.points(credit * weight, weight),
    action: { kind: 'examPage', index: number },
    lesson: lesson && { ...lesson, label: exam.lesson(lesson.label) },
  };
}

function taskSheet(task: GradedTask, { tasks }: ExamResult, model: TerminalModel): Sheet {
  const { exam } = model.text;
  const chips = tasks.map((each) => ({
    number: each.task,
    state: outcomeOf(each),
    label: `${exam.taskNumber(each.task)}: ${Math.round(100 * each.credit)} %`,
    isCurrent: each === task,
  }));
  const cards = studyCards(task, model);
  return {
    id: `result ${task.task}`,
    title: `${exam.taskNumber(task.task)}: ${task.title}`,
    remark: remarkOn(task, model.text),
    blocks: [
      { kind: 'chips', label: exam.tasks, back: { label: exam.score, action: { kind: 'examPage', index: 0 } }, chips },
      {
        kind: 'parts',
        situation: richOf(task.situation, withoutShell),
        parts: task.parts.map(({ isMet, text }) => ({ isMet, text: inlineOf(text) })),
      },
      { kind: 'text', text: [element('h2', headline(exam.solution)), ...richOf(task.debrief, withoutShell)] },
      ...(cards.length > 0 ? [{ kind: 'cards', title: headline(exam.study), cards } as const] : []),
    ],
  };
}

function studyCards({ study }: GradedTask, { allLessons, state }: TerminalModel): Card[] {
  return study.map(({ id, title }) => ({
    label: title,
    about: allLessons.find((lesson) => lesson.id === id)?.subject ?? '',
    action: { kind: 'open', link: { lesson: id, lang: state.language } },
  }));
}

function outcomeOf({ credit }: GradedTask): Outcome {
  return credit === 1 ? 'good' : credit > 0 ? 'warning' : 'broken';
}

/** The terminal's headings end with a colon. */
function headline(heading: string): string {
  return heading.replace(/:$/, '');
}
