/** Lays out the first screen and the lists of lessons. */
import { describeChoice, sizeOf } from '../../tutor/lessons/describe-choice.ts';
import { type HomeChoice, homeChoices, isNewLearner, progressIn, todayOn } from '../../tutor/lessons/home-choices.ts';
import { cells, firstAround, neutralise, wrap } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { DrawnPicture } from '../picture/draw-picture.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { footerRow } from './footer.ts';
import { headerLine } from './header.ts';
import { choiceLine, groupLine } from './lesson-list.ts';
import { mapInPane } from './map.ts';
import { offerRow } from './offers.ts';
import { inside, type PaneView } from './pane.ts';

/** From this width on, the description stands beside the list. */
const besideFrom = 130;
const progressCells = 20;

/** One sentence, the running cluster, and what Enter does. @param hasOffers  false leaves the rows of the offers empty */
export function welcomeLayout(
  model: TerminalModel,
  hasOffers = true,
): { above: string[]; map: DrawnPicture; below: Row[] } {
  const { state, text, theme } = model;
  const width = state.width - 2;
  const space = state.height >= 20 ? [''] : [];
  const above = [...space, ...wrap(text.home.sentence, width).map((line) => theme.paint('bold', line)), ...space];
  const offers = hasOffers ? offerRows(model, width) : [];
  const below = [...rowsFrom(space), ...toHeight(offers, state.height >= 14 ? 2 : 1)];
  const height = Math.max(0, state.height - 2 - above.length - below.length);
  return { above, map: mapInPane(model, width, height), below };
}

/** The second offer stands beside the first, or else below it in the place of the progress. An incident is offered if there is room. */
function offerRows(model: TerminalModel, width: number): Row[] {
  const { allLessons, text } = model;
  const next = allLessons.find(({ isNext }) => isNext);
  const title = neutralise(next?.title ?? '');
  const today = todayOn(model);
  const isNew = isNewLearner(model);
  const lesson = next ? text.home[isNew ? 'begin' : 'goOn'](title) : text.prompt.toList;
  const first = offerRow('enter', today ? text.skills.today.offer(sizeOf(today, text)) : lesson, model);
  const second = isNew
    ? offerRow('a', text.keys.placement, model)
    : today && next && offerRow('n', text.prompt.nextLesson(title), model);
  const withOffer = (row: Row, offer: Row) =>
    cells(row.text + offer.text) + 3 <= width ? joined(row, '   ', offer) : row;
  const both = second ? withOffer(first, second) : first;
  if (second && both === first) return [first, joined(' ', second)];
  return [withOffer(both, offerRow('i', text.incident.offer, model)), { text: isNew ? '' : progressLine(model) }];
}

function progressLine({ allLessons, text, theme }: TerminalModel): string {
  const { done } = progressIn(allLessons);
  const full = Math.ceil((progressCells * done) / allLessons.length);
  const bar = theme.paint('good', '█'.repeat(full)) + theme.paint('dim', '░'.repeat(progressCells - full));
  return `${bar} ${text.home.done(done, allLessons.length)}`;
}

/** @returns all rows of the first screen; they are also shown before Ink is loaded */
export function welcomeLines(model: TerminalModel, hasOffers = true): string[] {
  const { state, theme } = model;
  const { above, map, below } = welcomeLayout(model, hasOffers);
  return [
    headerLine('', '', state.width, theme),
    ...[...above, ...map.lines, ...below.map(({ text }) => text)].map((line) => ` ${line}`),
    footerRow(model).text,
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

export function homeLayout(model: TerminalModel): HomeLayout {
  const { state } = model;
  const choices = homeChoices(model);
  const isBeside = state.width >= besideFrom;
  const height = state.height - 2;
  const aboutHeight = isBeside ? height : height >= 30 ? 8 : height >= 18 ? 5 : 0;
  const listSize = isBeside
    ? { width: Math.min(110, Math.floor(state.width * 0.66)), height }
    : { width: state.width, height: height - aboutHeight };
  const aboutWidth = isBeside ? state.width - listSize.width : state.width;
  return {
    ...listPane(model, choices, listSize.width, listSize.height),
    about: aboutHeight > 0 ? aboutPane(model, choices[state.homeRow], aboutWidth, aboutHeight) : undefined,
    isBeside,
  };
}

function listPane(model: TerminalModel, choices: readonly HomeChoice[], width: number, height: number) {
  const { state, theme, text, lessons, allLessons } = model;
  const room = inside(width, height);
  const rows: { readonly line: string; readonly index?: number }[] = [];
  let heading = '';
  const title = text.learning.arrangements[state.arrangement];
  // Search results are sorted by relevance, not grouped.
  const isFiltered = (state.find.filters.lessons ?? '') !== '';
  const isStart = state.arrangement === 'start' && !isFiltered;
  // The first row of the first list is the one thing to do, so it stands apart.
  const hasLead = isStart && (choices[0]?.kind === 'today' || choices[0]?.kind === 'lesson');
  const space = room.height >= choices.length + 3 ? [{ line: '' }] : [];
  if (hasLead) rows.push(...space, { line: theme.paint('bold', text.learning.forYou) });
  if (choices.length === 1 && choices[0]?.kind === 'place')
    rows.push({ line: theme.paint('dim', isFiltered ? text.find.none : text.home.none) });
  for (const [index, choice] of choices.entries()) {
    const itsHeading = isFiltered || isStart ? '' : headingOf(choice, text);
    if (itsHeading !== '' && itsHeading !== heading && itsHeading !== title) {
      heading = itsHeading;
      rows.push({ line: headingLine(heading, model, room.width) });
    }
    rows.push({ line: choiceLine(choice, index === state.homeRow, room.width, model), index });
    if (hasLead && index === 0) rows.push(...space);
  }
  const first = firstAround(
    rows.findIndex(({ index }) => index === state.homeRow),
    rows.length,
    room.height,
  );
  const shown = rows.slice(first, first + room.height);
  const counted = isStart ? allLessons : lessons;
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

function headingOf(choice: HomeChoice, text: Text): string {
  if (choice.kind !== 'lesson') return '';
  const { heading, track } = choice.lesson;
  return heading ?? text.tracks[track] ?? track;
}

function headingLine(heading: string, { lessons, text, theme }: TerminalModel, width: number): string {
  const same = lessons.filter((lesson) => headingOf({ kind: 'lesson', lesson }, text) === heading);
  return groupLine(heading, same, width, theme);
}

function aboutPane(model: TerminalModel, choice: HomeChoice | undefined, width: number, height: number): PaneView {
  const { theme, text } = model;
  const room = inside(width, height);
  const [title, facts, about] = choice ? describeChoice(choice, text) : ['', '', ''];
  const lines = [
    ...wrap(neutralise(about).replaceAll('`', '').replace(/\s+/g, ' '), room.width),
    // The facts of a place stand in its row.
    choice?.kind === 'place' ? '' : theme.paint('dim', facts),
  ];
  return { title: neutralise(title), width, height, lines };
}
