/** The texts of a practice exam as lines: the score, and the result of a task. The plain shell and the tutor's screen show the same. */
import type { CostlySkill, ExamResult, GradedTask, Score } from '../../../../lessons/exam/result.ts';
import { cells, toWidth, wrap } from '../../../tutor/line.ts';
import { composeMarkdown } from '../../../tutor/medium/markdown-lines.ts';
import { literal } from '../../../tutor/notes.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { Style, Theme } from '../../theme.ts';
import { bigLetters } from '../big-letters.ts';

export interface PageLook {
  readonly width: number;
  readonly theme: Theme;
  readonly text: Text;
  /** Rows of the screen. The plain shell has none, and gets no bars, because a screen reader may read it. */
  readonly height?: number;
}

/** From this height on, the score stands in large digits. */
const tall = 30;
/** A narrower page has no room for a bar beside a name. */
const barsFrom = 70;
/** More than these are no longer a place to begin. */
const costlySkillsShown = 6;

/** The task again with the parts that were missed, a solution, and what to study. */
export function debriefLines(task: GradedTask, look: PageLook): string[] {
  const { debrief, parts, situation, study } = task;
  const { width, theme, text } = look;
  const partLines = parts.flatMap(({ text: part, isMet }) =>
    composeMarkdown(part, width - 2, theme).map(
      (line, row) => `${row > 0 ? ' ' : isMet ? theme.paint('good', '✓') : theme.paint('bad', '✗')} ${line}`,
    ),
  );
  const lessons = study.map(({ id, title }) => `${literal(title)} (\`learn ${id}\`)`);
  return [
    ...wrap(remarkOn(task, text), width),
    ...composeMarkdown(situation, width, theme),
    ...partLines,
    '',
    theme.paint('bold', text.exam.solution),
    ...composeMarkdown(debrief, width, theme),
    '',
    ...listLines(text.exam.study, lessons, look),
  ];
}

/** @returns the points of a task, and why it has none */
export function remarkOn({ credit, isBegun, isShortCut, weight }: GradedTask, { exam }: Text): string {
  const reason = isBegun ? (isShortCut ? exam.shortCut : '') : exam.notBegun;
  return `${exam.earned(credit * weight, weight)} ${reason}`.trim();
}

export function commandToRepeat({ certificate, minutes, seed, tasks }: ExamResult): string {
  return `k8s-descompuesto exam ${certificate.toLowerCase()} --tasks ${tasks.length} --minutes ${minutes} --seed ${seed}`;
}

export function costliestSkills({ skills }: ExamResult): readonly CostlySkill[] {
  return skills.slice(0, costlySkillsShown);
}

/** @param repeat  how to repeat a task that was not solved, Markdown */
export function scoreLines(result: ExamResult, repeat: (task: GradedTask) => string, look: PageLook): string[] {
  const { competences, domains, needed, percent, tasks } = result;
  const { width, theme, text } = look;
  const costly = costliestSkills(result).map(
    ({ id, lost, name }) => `${literal(name)}: ${text.exam.pointsLost(lost)} (\`practice ${id}\`)`,
  );
  const sections = [
    scoreBar(result, look),
    wrap(`${text.exam.result(percent, needed)} ${text.exam.onlyPractice}`, width),
    tableLines(text.exam.byDomain, domains, needed, look),
    listLines(text.exam.bySkill, costly, look),
    tableLines(text.exam.byCompetence, competences, needed, { width, theme, text }),
    listLines(text.exam.repeat, tasks.filter(({ credit }) => credit < 1).map(repeat), look),
    [theme.paint('bold', text.exam.again), ...wrap(commandToRepeat(result), width)],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

/** `  50 %`, always of the same width. */
export function percentCell(percent: number): string {
  return `${String(Math.round(percent)).padStart(3)} %`;
}

/** The score on a bar across the page, with the pass mark. */
function scoreBar({ needed, percent }: ExamResult, { height, width, theme, text }: PageLook): string[] {
  if (height === undefined) return [];
  const style = percent >= needed ? 'good' : 'warn';
  const digits = (height >= tall && bigLetters(`${percent} %`, width, 5)) || [];
  const label = text.exam.passMark(needed);
  const indent = Math.min(cellOf(needed, width) - Math.floor(label.length / 2), width - label.length);
  return [
    ...(digits.length > 0 ? ['', ...digits.map((row) => theme.paint(style, row)), ''] : []),
    theme.paint('bold', toWidth(`${percent >= needed ? '✓' : '▲'} ${text.exam.verdict(percent - needed)}`, width)),
    barOf(percent, width, style, theme, needed),
    ' '.repeat(Math.max(0, indent)) + theme.paint('dim', label),
  ];
}

/** @param needed  where the pass mark stands, in per cent */
export function barOf(percent: number, width: number, style: Style, theme: Theme, needed?: number): string {
  const filled = cellOf(percent, width);
  const piece = (from: number, to: number) => {
    const end = Math.max(from, Math.min(to, filled));
    return theme.paint(style, '█'.repeat(end - from)) + theme.paint('dim', '░'.repeat(Math.max(0, to - end)));
  };
  if (needed === undefined) return piece(0, width);
  const mark = cellOf(needed, width);
  return piece(0, mark) + theme.paint('bold', '┃') + piece(mark + 1, width);
}

function cellOf(percent: number, width: number): number {
  return Math.round((percent * width) / 100);
}

/** @returns the width of the bar in a row of a table; 0 for none */
export function barWidthIn({ height, width }: PageLook): number {
  return height === undefined || width < barsFrom ? 0 : Math.min(40, width - 58);
}

function tableLines(heading: string, scores: readonly Score[], needed: number, look: PageLook): string[] {
  const { width, theme } = look;
  const barWidth = barWidthIn(look);
  const rows = scores.flatMap(({ name, percent }) => {
    const style = percent >= needed ? 'good' : 'warn';
    const bar = barWidth > 0 ? `${barOf(percent, barWidth, style, theme, needed)} ` : '';
    const figure = `${bar}${theme.paint(style, percentCell(percent))}  `;
    return wrap(name, width - cells(figure)).map(
      (line, row) => (row === 0 ? figure : ' '.repeat(cells(figure))) + line,
    );
  });
  return rows.length === 0 ? [] : [theme.paint('bold', heading), ...rows];
}

function listLines(heading: string, items: readonly string[], { width, theme }: PageLook): string[] {
  const list = items.map((item) => `- ${item}`).join('\n');
  return items.length === 0 ? [] : [theme.paint('bold', heading), ...composeMarkdown(list, width, theme)];
}
