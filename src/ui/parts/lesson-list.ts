/** Draws the list of lessons and the learner's progress in each track. */
import { type PathChoice, progressIn } from '../../tutor/lessons/home-choices.ts';
import { isDue } from '../../tutor/lessons/lesson-order.ts';
import { cells, ends, toWidth } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { LessonSummary, Standing } from '../../tutor/view.ts';
import type { Style, Theme } from '../theme.ts';

const signs: Readonly<Record<Standing, readonly [string, Style]>> = {
  new: ['○', 'dim'],
  started: ['◐', 'info'],
  solved: ['✓', 'good'],
  mastered: ['◆', 'good'],
  placed: ['»', 'dim'],
};

/** @returns the name of a group with a symbol for each of its lessons */
export function groupLine(name: string, lessons: readonly LessonSummary[], width: number, theme: Theme): string {
  const right = `${signsOf(lessons, theme)} ${theme.paint('dim', `${progressIn(lessons).done}/${lessons.length}`)}`;
  return ends(theme.paint('bold', toWidth(name, Math.min(cells(name), width - cells(right) - 1))), right, width);
}

export function lessonLine(lesson: LessonSummary, isMarked: boolean, width: number, theme: Theme, text: Text): string {
  const [sign, style] = signs[lesson.standing];
  const word = wordFor(lesson, text);
  const right = ` ${word}  ${text.home.minutes(lesson.minutes)} `;
  if (isMarked) return theme.paint('selected', ends(` ▸ ${sign} ${lesson.title}`, right, width));
  const rightStyle = lesson.isNext || isDue(lesson) ? 'accent' : 'dim';
  return ends(`   ${theme.paint(style, sign)} ${lesson.title}`, theme.paint(rightStyle, right), width);
}

export function pathLine(
  { path, lessons }: PathChoice,
  isMarked: boolean,
  width: number,
  theme: Theme,
  text: Text,
): string {
  const name = text.learning.arrangements[path];
  const right = `${progressIn(lessons).done}/${lessons.length} `;
  if (isMarked) return theme.paint('selected', ends(` ▸ ${name}`, right, width));
  return ends(`   ${name}`, theme.paint('dim', right), width);
}

/** @returns one line per track with its progress as symbols and a word */
export function composeMastery(lessons: readonly LessonSummary[], width: number, theme: Theme, text: Text): string[] {
  const tracks = [...new Set(lessons.map(({ track }) => track))];
  const nameWidth = Math.max(...tracks.map((track) => cells(text.tracks[track] ?? track))) + 2;
  return tracks.map((track) => {
    const same = lessons.filter((lesson) => lesson.track === track);
    const all = (...wanted: Standing[]) => same.every(({ standing }) => wanted.includes(standing));
    const state: Standing = all('mastered')
      ? 'mastered'
      : all('mastered', 'solved')
        ? 'solved'
        : all('new')
          ? 'new'
          : all('mastered', 'solved', 'placed')
            ? 'placed'
            : 'started';
    const name = toWidth(text.tracks[track] ?? track, nameWidth);
    return toWidth(`${name}${signsOf(same, theme)} ${theme.paint('dim', text.learning.track[state])}`, width);
  });
}

function signsOf(lessons: readonly LessonSummary[], theme: Theme): string {
  return lessons.map(({ standing }) => theme.paint(signs[standing][1], signs[standing][0])).join('');
}

function wordFor(lesson: LessonSummary, { home, learning }: Text): string {
  const { standing, reviewInDays } = lesson;
  if (lesson.isNext) return standing === 'started' ? home.continueHere : home.startHere;
  if (isDue(lesson)) return learning.again;
  if (lesson.heading === learning.dueLater && reviewInDays !== undefined) return learning.inDays(reviewInDays);
  return standing === 'new' ? '' : learning.standing[standing];
}
