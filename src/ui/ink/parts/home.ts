/** Lays out the first screen and the lists of lessons. */
import { CERTIFICATES, coverage } from '../../../lessons/exam/certificates.ts';
import { type HomeChoice, homeChoices, progressIn } from '../../tutor/lessons/home-choices.ts';
import { cells, firstAround, neutralise, toWidth, wrap } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { DrawnPicture } from '../picture/draw-picture.ts';
import type { Scene } from '../scene.ts';
import { footerRow } from './footer.ts';
import { headerLine } from './header.ts';
import { choiceLine, composeMastery, groupLine } from './lesson-list.ts';
import { mapInPane } from './map.ts';
import { inside, type PaneView } from './pane.ts';

/** From this width on, the description stands beside the list. */
const besideFrom = 130;
const progressCells = 20;

/** One sentence, the running cluster, and what Enter does. */
export function welcomeLayout(scene: Scene): { above: string[]; map: DrawnPicture; below: string[] } {
  const { allLessons, state, text, theme } = scene;
  const width = state.width - 2;
  const space = state.height >= 20 ? [''] : [];
  const next = allLessons.find(({ isNext }) => isNext);
  const isNew = allLessons.every(({ standing }) => standing === 'new');
  const action = next ? text.home[isNew ? 'begin' : 'goOn'](neutralise(next.title)) : text.prompt.toList;
  const above = [...space, ...wrap(text.home.sentence, width).map((line) => theme.paint('bold', line)), ...space];
  const progress = isNew ? '' : progressLine(scene);
  const start = theme.paint('success', ` ${text.prompt.enter} ▸ ${action} `);
  const other = `   ${theme.paint('key', 'i')} ${theme.paint('dim', `▸ ${text.incident.offer}`)}`;
  const below = [...space, cells(start + other) <= width ? start + other : start, ...space.map(() => progress)];
  const height = Math.max(0, state.height - 2 - above.length - below.length);
  return { above, map: mapInPane(scene, width, height), below };
}

function progressLine({ allLessons, text, theme }: Scene): string {
  const { done } = progressIn(allLessons);
  const full = Math.ceil((progressCells * done) / allLessons.length);
  const bar = theme.paint('good', '█'.repeat(full)) + theme.paint('dim', '░'.repeat(progressCells - full));
  return `${bar} ${text.home.done(done, allLessons.length)}`;
}

/** @returns all rows of the first screen; they are also shown before Ink is loaded */
export function welcomeLines(scene: Scene): string[] {
  const { state, theme } = scene;
  const { above, map, below } = welcomeLayout(scene);
  return [
    headerLine('', '', state.width, theme),
    ...[...above, ...map.lines, ...below].map((line) => ` ${line}`),
    footerRow(scene).text,
  ];
}

export interface HomeLayout {
  readonly list: PaneView;
  /** For each visible line of the list, the index of its choice; undefined for a heading. */
  readonly indexes: readonly (number | undefined)[];
  /** Describes the selected row; absent on a small terminal. */
  readonly about: PaneView | undefined;
  readonly isBeside: boolean;
}

export function homeLayout(scene: Scene): HomeLayout {
  const { state } = scene;
  const choices = homeChoices(scene);
  const isBeside = state.width >= besideFrom;
  const height = state.height - 2;
  const aboutHeight = isBeside ? height : height >= 30 ? 8 : height >= 18 ? 5 : 0;
  const listSize = isBeside
    ? { width: Math.min(110, Math.floor(state.width * 0.66)), height }
    : { width: state.width, height: height - aboutHeight };
  const aboutWidth = isBeside ? state.width - listSize.width : state.width;
  return {
    ...listPane(scene, choices, listSize.width, listSize.height),
    about: aboutHeight > 0 ? aboutPane(scene, choices[state.homeRow], aboutWidth, aboutHeight) : undefined,
    isBeside,
  };
}

function listPane(scene: Scene, choices: readonly HomeChoice[], width: number, height: number) {
  const { state, theme, text, lessons, allLessons } = scene;
  const room = inside(width, height);
  const rows: { readonly line: string; readonly index?: number }[] = [];
  let heading = '';
  const title = text.learning.arrangements[state.arrangement];
  // Search results are sorted by relevance, not grouped.
  const isFiltered = (state.find.filters.lessons ?? '') !== '';
  if (lessons.length === 0 && choices.length < 2)
    rows.push({ line: theme.paint('dim', isFiltered ? text.find.none : text.home.none) });
  for (const [index, choice] of choices.entries()) {
    const itsHeading = isFiltered ? '' : headingOf(choice, text);
    if (itsHeading !== '' && itsHeading !== heading && itsHeading !== title) {
      heading = itsHeading;
      rows.push({ line: headingLine(heading, scene, room.width) });
    }
    rows.push({ line: choiceLine(choice, index === state.homeRow, room.width, scene), index });
  }
  const first = firstAround(
    rows.findIndex(({ index }) => index === state.homeRow),
    rows.length,
    room.height,
  );
  const shown = rows.slice(first, first + room.height);
  const counted = state.arrangement === 'start' && !isFiltered ? allLessons : lessons;
  const hidden = rows.length - first - shown.length;
  const remarks = [
    ...(counted.length > 0 ? [text.home.done(progressIn(counted).done, counted.length)] : []),
    ...(first > 0 ? [`↑ ${first}`] : []),
    ...(hidden > 0 ? [`↓ ${hidden}`] : []),
  ];
  const list = {
    title,
    remark: remarks.join(' · '),
    width,
    height,
    isFocused: true,
    lines: shown.map(({ line }) => line),
  };
  return { list, indexes: shown.map(({ index }) => index) };
}

export function headingOf(choice: HomeChoice, text: Text): string {
  if (choice.kind === 'path') return text.learning.paths;
  if (choice.kind !== 'lesson') return '';
  const { heading, track } = choice.lesson;
  return heading ?? text.tracks[track] ?? track;
}

/** The progress symbols stand beside the names of complete groups, not beside the suggestions. */
function headingLine(heading: string, { state, lessons, text, theme }: Scene, width: number): string {
  if (state.arrangement === 'start') return theme.paint('bold', toWidth(heading, width));
  const same = lessons.filter((lesson) => headingOf({ kind: 'lesson', lesson }, text) === heading);
  return groupLine(heading, same, width, theme);
}

function aboutPane(scene: Scene, choice: HomeChoice | undefined, width: number, height: number): PaneView {
  const { theme, text, allLessons } = scene;
  const room = inside(width, height);
  const [title, facts, about] = describeChoice(choice, text);
  const lines = [
    ...wrap(neutralise(about).replaceAll('`', '').replace(/\s+/g, ' '), room.width),
    theme.paint('dim', facts),
  ];
  const mastery = allLessons.length === 0 ? [] : composeMastery(allLessons, room.width, theme, text);
  if (mastery.length > 0 && lines.length + mastery.length + 2 <= room.height)
    lines.push('', theme.paint('bold', text.learning.whatYouKnow), ...mastery);
  return { title: neutralise(title), width, height, lines };
}

/** @returns name, facts and description */
export function describeChoice(choice: HomeChoice | undefined, text: Text): [string, string, string] {
  const { home, learning, tracks } = text;
  if (choice?.kind === 'lesson') {
    const { level, minutes, summary, title, track } = choice.lesson;
    return [title, `${tracks[track] ?? track} · ${home.level(level)} · ${home.minutes(minutes)}`, summary];
  }
  if (choice?.kind === 'path') {
    const { done, minutesLeft } = progressIn(choice.lessons);
    const facts = `${home.done(done, choice.lessons.length)} · ${learning.timeLeft(minutesLeft)}`;
    const certificate = CERTIFICATES.find((name) => name === choice.path);
    const competences = certificate && coverage(choice.lessons, certificate);
    const covers = competences ? ` ${learning.covers(competences.covered, competences.all)}` : '';
    return [learning.arrangements[choice.path], facts, `${learning.about[choice.path]}${covers}`];
  }
  if (choice?.kind === 'word') return [choice.name, '', choice.about];
  if (choice?.kind === 'incident') return [text.incident.level(choice.level), '', text.incident.about(choice.level)];
  if (choice?.kind === 'exam') return [text.exam.title, '', text.exam.about];
  return [home.sandbox, '', home.sandboxAbout];
}
