/** Draws the list of lessons and the learner's progress in each track. */
import { type HomeChoice, homeChoices, progressIn } from '../../tutor/lessons/home-choices.ts';
import { isOpen } from '../../tutor/lessons/lesson-order.ts';
import { stationsOf } from '../../tutor/lessons/stations.ts';
import { cells, ends, neutralise, toWidth } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { LessonSummary, Standing } from '../../tutor/view.ts';
import type { Scene } from '../scene.ts';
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
export function choiceLine(choice: HomeChoice, isMarked: boolean, width: number, { text, theme }: Scene): string {
  const paint: Theme['paint'] = (style, words) => (isMarked ? words : theme.paint(style, words));
  const row = (left: string, right = '') => {
    const line = ends(`${isMarked ? '▸' : ' '} ${left}`, right, width);
    return isMarked ? theme.paint('selected', line) : line;
  };
  if (choice.kind === 'incident') return row(text.incident.level(choice.level));
  if (choice.kind === 'exam') return row(text.exam.title);
  if (choice.kind === 'sandbox') return row(text.home.sandbox);
  if (choice.kind === 'word')
    return row(`${choice.name}  ${paint('dim', choice.about)}`, paint('dim', ` ${text.find.kinds.word}`));
  const column = Math.floor(width * 0.36);
  if (choice.kind === 'path') {
    const name = text.learning.arrangements[choice.path];
    const line = width < 70 ? '' : stationLine(choice.lessons, width - column - 14, paint, text);
    const count = paint('dim', `${progressIn(choice.lessons).done}/${choice.lessons.length}`);
    return row(line === '' ? name : `${toWidth(name, Math.max(cells(name), column + 2))} ${line}`, count);
  }
  const { lesson } = choice;
  const [sign, style] = standingSigns[lesson.standing];
  const title = neutralise(lesson.title);
  const name = cells(title) < column && width >= 70 ? toWidth(title, column) : `${title} `;
  const word = width < 70 ? '' : wordFor(lesson, text);
  const right = word === '' ? paint('dim', ` ${text.home.minutes(lesson.minutes)}`) : paint('accent', ` ${word}`);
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

/**
 * Uses the rows that the choices leave free: for the lessons that come next on the marked path, or else for the progress in each track.
 * @param hasMastery  another pane shows that progress
 */
export function withOutlook(list: PaneView, hasMastery: boolean, scene: Scene): PaneView {
  const { allLessons, state, text, theme } = scene;
  const { width, height } = inside(list.width, list.height);
  const free = height - list.lines.length - 2;
  const choice = homeChoices(scene)[state.homeRow];
  if (state.arrangement !== 'start' || state.find.filters.lessons || free < 3 || !choice) return list;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? list : { ...list, lines: [...list.lines, '', theme.paint('bold', title), ...lines] };
  const coming = (name: string, lessons: readonly LessonSummary[]) =>
    section(
      text.learning.nextIn(neutralise(name)),
      lessons
        .filter(isOpen)
        .slice(0, free)
        .map((lesson) => choiceLine({ kind: 'lesson', lesson }, false, width, scene)),
    );
  if (choice.kind === 'path' && choice.path !== 'tracks')
    return coming(text.learning.arrangements[choice.path], choice.lessons);
  if (hasMastery) {
    const track = choice.kind === 'lesson' ? choice.lesson.track : '';
    const same = allLessons.filter((lesson) => lesson.track === track);
    return coming(text.tracks[track] ?? track, same);
  }
  const columnWidth = Math.floor(width / 2);
  const tracks = composeMastery(allLessons, columnWidth - 2, theme, text);
  const rows = Math.ceil(tracks.length / 2);
  const lines = tracks.slice(0, rows).map((line, row) => `  ${line}  ${tracks[row + rows] ?? ''}`);
  return section(text.learning.whatYouKnow, rows <= free && width >= 100 ? lines : []);
}

/** @returns one line per track with its progress as symbols and a word */
export function composeMastery(lessons: readonly LessonSummary[], width: number, theme: Theme, text: Text): string[] {
  const tracks = [...new Set(lessons.map(({ track }) => track))];
  const nameWidth = Math.max(...tracks.map((track) => cells(text.tracks[track] ?? track))) + 2;
  return tracks.map((track) => {
    const same = lessons.filter((lesson) => lesson.track === track);
    const all = (...wanted: Standing[]) => same.every(({ standing }) => wanted.includes(standing));
    const state: Standing = all('solved')
      ? 'solved'
      : all('new')
        ? 'new'
        : all('solved', 'placed')
          ? 'placed'
          : 'started';
    const name = toWidth(text.tracks[track] ?? track, nameWidth);
    return toWidth(`${name}${signsOf(same, theme)} ${theme.paint('dim', text.learning.track[state])}`, width);
  });
}

function signsOf(lessons: readonly LessonSummary[], theme: Theme): string {
  return lessons.map(({ standing }) => theme.paint(standingSigns[standing][1], standingSigns[standing][0])).join('');
}

export function wordFor({ isNext, standing }: LessonSummary, { home }: Text): string {
  if (!isNext) return '';
  return standing === 'started' ? home.continueHere : home.startHere;
}
