/** Draws the rows of the lists of lessons. */
import { describeChoice } from '../../tutor/lessons/describe-choice.ts';
import { type HomeChoice, homeChoices, progressIn, todayOn } from '../../tutor/lessons/home-choices.ts';
import { isOpen } from '../../tutor/lessons/lesson-order.ts';
import { stationsOf } from '../../tutor/lessons/stations.ts';
import { cells, ends, neutralise, toWidth } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { LessonSummary, Standing } from '../../tutor/view.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style, Theme } from '../theme.ts';
import { inside, type PaneView } from './pane.ts';

export const standingSigns: Readonly<Record<Standing, readonly [string, Style]>> = {
  new: ['○', 'dim'],
  started: ['◐', 'info'],
  solved: ['✓', 'good'],
  placed: ['»', 'dim'],
};

/** @returns the name of a group with a symbol for each of its lessons */
export function groupLine(name: string, lessons: readonly LessonSummary[], width: number, theme: Theme): string {
  const right = `${signsOf(lessons, theme)} ${theme.paint('dim', `${progressIn(lessons).done}/${lessons.length}`)}`;
  return ends(theme.paint('bold', toWidth(name, Math.min(cells(name), width - cells(right) - 1))), right, width);
}

/** @returns the row of a lesson with its subject, of a path with its progress, or of anything else to choose */
export function choiceLine(choice: HomeChoice, isMarked: boolean, width: number, model: TerminalModel): string {
  const { state, text, theme } = model;
  const paint: Theme['paint'] = (style, words) => (isMarked ? words : theme.paint(style, words));
  const row = (left: string, right = '') => {
    const line = ends(`${isMarked ? '▸' : ' '} ${left}`, right, width);
    return isMarked ? theme.paint('selected', line) : line;
  };
  if (choice.kind === 'incident') return row(text.incident.level(choice.level));
  if (choice.kind === 'word')
    return row(`${choice.name}  ${paint('dim', choice.about)}`, paint('dim', ` ${text.find.kinds.word}`));
  const column = Math.floor(width * 0.36);
  if (choice.kind === 'place' || choice.kind === 'today') {
    const [name, facts] = describeChoice(choice, text);
    const padded = width < 70 ? `${name} ` : toWidth(name, Math.max(cells(name), column + 2));
    if (choice.kind === 'today') return row(`${padded} ${facts}`);
    const standings = choice.place === 'skills' ? model.overview().standings : [];
    const solid = standings.filter((standing) => standing.state === 'solid').length;
    const count = standings.length > 0 ? paint('dim', ` ${solid}/${standings.length}`) : '';
    return row(width < 70 ? name : `${padded} ${paint('dim', facts)}`, count);
  }
  if (choice.kind === 'path') {
    const name = text.learning.arrangements[choice.path];
    const line =
      width < 70 || state.arrangement === 'start' ? '' : stationLine(choice.lessons, width - column - 14, paint, text);
    const count = paint('dim', `${progressIn(choice.lessons).done}/${choice.lessons.length}`);
    return row(line === '' ? name : `${toWidth(name, Math.max(cells(name), column + 2))} ${line}`, count);
  }
  const { lesson } = choice;
  const [sign, style] = standingSigns[lesson.standing];
  const title = neutralise(lesson.title);
  const name = cells(title) < column && width >= 70 ? toWidth(title, column) : `${title} `;
  // Below today's practice, the next lesson does not also ask to start here.
  const isSecond = state.arrangement === 'start' && lesson.isNext && todayOn(model) !== undefined;
  const word = width < 70 ? '' : isSecond ? text.keys.recommended : wordFor(lesson, text);
  const right =
    word === ''
      ? paint('dim', ` ${text.home.minutes(lesson.minutes)}`)
      : paint(isSecond ? 'dim' : 'accent', ` ${word}`);
  return row(`${paint(style, sign)} ${name} ${paint('dim', neutralise(lesson.subject))}`, right);
}

/** `●──●──◐──○`, with as many stations as fit. */
function stationLine(lessons: readonly LessonSummary[], width: number, paint: Theme['paint'], text: Text): string {
  const stations = stationsOf(lessons, Math.ceil(width / 2), text);
  const columnOf = (index: number) => Math.round((index * (width - 1)) / (stations.length - 1));
  const drawn = stations.map(({ share }, index) => {
    const rail = index < stations.length - 1 ? columnOf(index + 1) - columnOf(index) - 1 : 0;
    if (share === 1) return paint('good', `●${'━'.repeat(rail)}`);
    return (share > 0 ? paint('info', '◐') : paint('dim', '○')) + paint('dim', '─'.repeat(rail));
  });
  return drawn.join('');
}

/** Uses the rows that the paths leave free for the lessons that come next on the marked one. */
export function withOutlook(list: PaneView, model: TerminalModel): PaneView {
  const { state, text, theme } = model;
  const { width, height } = inside(list.width, list.height);
  const free = height - list.lines.length - 2;
  const choice = homeChoices(model)[state.homeRow];
  if (state.arrangement !== 'paths' || free < 3 || choice?.kind !== 'path') return list;
  const coming = choice.lessons
    .filter(isOpen)
    .slice(0, free)
    .map((lesson) => choiceLine({ kind: 'lesson', lesson }, false, width, model));
  const title = theme.paint('bold', text.learning.nextIn(text.learning.arrangements[choice.path]));
  return coming.length === 0 ? list : { ...list, lines: [...list.lines, '', title, ...coming] };
}

function signsOf(lessons: readonly LessonSummary[], theme: Theme): string {
  return lessons.map(({ standing }) => theme.paint(standingSigns[standing][1], standingSigns[standing][0])).join('');
}

export function wordFor({ isNext, standing }: LessonSummary, { home }: Text): string {
  if (!isNext) return '';
  return standing === 'started' ? home.continueHere : home.startHere;
}
