/**
 * The panes of the first screen: lessons by track with progress, a summary of the selected one, and a running cluster. They are plain data, because the
 * first frame shows them before Ink is loaded.
 */
import { CERTIFICATES, coverage } from '../../lessons/certificates.ts';
import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { type HomeChoice, homeChoices, progressIn } from '../../tutor/lessons/home-choices.ts';
import { cells, firstAround, toWidth, wrap } from '../../tutor/line.ts';
import type { Scene } from '../../tutor/scene.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { Theme } from '../theme.ts';
import { composeClock } from './clock.ts';
import { composeMastery, groupLine, lessonLine, pathLine } from './lesson-list.ts';
import { mapInPane } from './map.ts';
import { inside, type PaneView } from './pane.ts';
import { composeTrace } from './trace.ts';

export interface HomePanes {
  readonly list: PaneView;
  /** Beside the list; absent on a narrow terminal. */
  readonly about: PaneView | undefined;
  /** Below both; absent on a small terminal. */
  readonly cluster: PaneView | undefined;
}

export function homePanes(scene: Scene): HomePanes {
  const { width, height } = scene.state;
  const { nodes } = scene.cluster.cluster();
  const isTiny = height < 20 || width < 70;
  const clusterHeight = isTiny ? 0 : Math.min(Math.max(6, Math.floor(height / 3)), nodes.length + 4, 14);
  const listHeight = height - 2 - clusterHeight;
  const listWidth = isTiny && width < 64 ? width : Math.floor(width * 0.55);
  const choices = homeChoices(scene);
  return {
    list: listPane(scene, choices, listWidth, listHeight),
    about:
      listWidth < width ? aboutPane(scene, choices[scene.state.homeRow], width - listWidth, listHeight) : undefined,
    cluster: isTiny ? undefined : clusterPane(scene, width, clusterHeight),
  };
}

function listPane(scene: Scene, choices: readonly HomeChoice[], width: number, height: number): PaneView {
  const { state, theme, text, lessons, allLessons } = scene;
  const room = inside(width, height);
  const lines: string[] = [];
  let markedLine = 0;
  let heading = '';
  const title = text.learning.arrangements[state.arrangement];
  // Search results are sorted by relevance, not grouped.
  const isFiltered = (state.find.filters.lessons ?? '') !== '';
  for (const [row, choice] of choices.entries()) {
    const itsHeading = isFiltered ? '' : headingOf(choice, text);
    if (itsHeading !== '' && itsHeading !== heading && itsHeading !== title) {
      heading = itsHeading;
      lines.push(headingLine(heading, scene, room.width));
    }
    const isMarked = row === state.homeRow;
    if (isMarked) markedLine = lines.length;
    lines.push(choiceLine(choice, isMarked, room.width, theme, text));
  }
  if (lessons.length === 0) lines.unshift(theme.paint('dim', isFiltered ? text.find.none : text.home.none));
  const { done } = progressIn(state.arrangement === 'start' ? allLessons : lessons);
  const count = state.arrangement === 'start' ? allLessons.length : lessons.length;
  return {
    title,
    remark: lessons.length > 0 ? text.home.done(done, count) : '',
    width,
    height,
    isFocused: true,
    lines: lines.slice(firstAround(markedLine, lines.length, room.height)),
  };
}

function headingOf(choice: HomeChoice, text: Text): string {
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

function choiceLine(choice: HomeChoice, isMarked: boolean, width: number, theme: Theme, text: Text): string {
  switch (choice.kind) {
    case 'lesson':
      return lessonLine(choice.lesson, isMarked, width, theme, text);
    case 'path':
      return pathLine(choice, isMarked, width, theme, text);
    case 'exam':
    case 'sandbox': {
      const name = choice.kind === 'exam' ? text.exam.title : text.home.sandbox;
      return isMarked ? theme.paint('selected', toWidth(` ▸ ${name}`, width)) : toWidth(`   ${name}`, width);
    }
  }
}

function aboutPane(scene: Scene, choice: HomeChoice | undefined, width: number, height: number): PaneView {
  const { theme, text, allLessons } = scene;
  const room = inside(width, height);
  const [heading, facts, about] = describeChoice(choice, text);
  const lines = wrap(heading, room.width).map((line) => theme.paint('heading', line));
  if (facts !== '') lines.push('', theme.paint('dim', facts));
  lines.push('', ...wrap(about.replaceAll('`', ''), room.width));
  lines.push('', ...wrap(text.home.press('⏎'), room.width).map((line) => theme.paint('accent', line)));
  const mastery = allLessons.length === 0 ? [] : composeMastery(allLessons, room.width, theme, text);
  if (mastery.length > 0 && lines.length + mastery.length + 2 <= room.height)
    lines.push('', theme.paint('bold', text.learning.whatYouKnow), ...mastery);
  return { title: text.home.about, width, height, lines };
}

/** @returns name, facts and description */
function describeChoice(choice: HomeChoice | undefined, text: Text): [string, string, string] {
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
  if (choice?.kind === 'exam') return [text.exam.title, '', text.exam.about];
  return [home.sandbox, '', home.sandboxAbout];
}

function clusterPane(scene: Scene, width: number, height: number): PaneView {
  const { theme, text, cluster } = scene;
  const view = cluster.cluster();
  const room = inside(width, height);
  const clock = composeClock(cluster.clock(), theme, text);
  const rowsForTrace = width >= 100 ? 0 : 1;
  const mapWidth = width >= 100 ? Math.floor(room.width * 0.55) : room.width;
  const map = mapInPane(scene, mapWidth, room.height - rowsForTrace);
  const frame = { title: `${text.home.cluster} · ${view.name}`, remark: clusterRemark(view, text), width, height };
  if (rowsForTrace > 0) {
    const last = composeTrace(cluster.trace(1), room.width - cells(clock) - 2, 1, theme, text)[0] ?? '';
    return { ...frame, lines: [...map, `${clock}  ${last}`] };
  }
  const traceWidth = room.width - mapWidth - 3;
  const trace = [clock, ...composeTrace(cluster.trace(room.height - 1), traceWidth, room.height - 1, theme, text)];
  const divider = theme.paint('border', ' │ ');
  const lines = Array.from(
    { length: room.height },
    (_, row) => `${toWidth(map[row] ?? '', mapWidth)}${divider}${toWidth(trace[row] ?? '', traceWidth)}`,
  );
  return { ...frame, lines };
}
