/** What the keys do in the pager. The keymap gives each key the name of a move. @source less(1), COMMANDS */
import { neutralise } from '../../../words/line.ts';
import {
  goTo,
  layoutOf,
  type Pager,
  scrollColumns,
  scrollRows,
  searchAgain,
  searchFor,
  showFile,
  showsEnd,
  toggleOption,
} from './pager.ts';

/** `count` is the number that was typed before the key. */
type Move = (pager: Pager, key: string, count: number | undefined) => void;

const patternLimit = 500;
/** Each row of a move is measured. */
const countLimit = 5_000;

const page = (pager: Pager) => layoutOf(pager).rows;
const half = (pager: Pager) => Math.ceil(page(pager) / 2);
const scrolling =
  (sign: 1 | -1, rows: (pager: Pager) => number): Move =>
  (pager, _, count) =>
    scrollRows(pager, sign * Math.min(countLimit, count ?? rows(pager)));
const beginCommand: Move = (pager, key) => {
  pager.typed = key;
};

const moves = {
  pageDown: scrolling(1, page),
  pageUp: scrolling(-1, page),
  halfDown: scrolling(1, half),
  halfUp: scrolling(-1, half),
  lineDown: scrolling(1, () => 1),
  lineUp: scrolling(-1, () => 1),
  leftRight: (pager, key, count) =>
    scrollColumns(pager, (key.endsWith('left') ? -1 : 1) * (count ?? Math.floor(pager.size.columns / 2))),
  firstLine: (pager, _, count = 1) => goTo(pager, { line: Math.max(0, count - 1), row: 0 }),
  lastLine(pager, _, count) {
    if (count === undefined) pager.top = 'end';
    else goTo(pager, { line: Math.max(0, count - 1), row: 0 });
  },
  searchText: beginCommand,
  nextMatch: (pager, key) => searchAgain(pager, key === 'n' ? 1 : -1),
  otherFile: beginCommand,
  pagerOption: beginCommand,
} satisfies Record<string, Move>;

export interface PagerKey {
  readonly name: string;
  /** What the key types. */
  readonly text: string;
  /** The name that the keymap gives the key. */
  readonly move: string | undefined;
}

/** @returns false if the key has ended the pager, as a key that moves on at the end does in `more` */
export function pressPagerKey(pager: Pager, { move, name: key, text }: PagerKey): boolean {
  const { typed } = pager;
  pager.notice = undefined;
  pager.searchesFrom = undefined;
  pager.typed = '';
  if (typed !== '' && /^(esc|ctrl\+[cg])$/.test(key)) return true;
  if (isSearchTyped(typed)) editSearch(pager, typed, key, text);
  else if (typed === ':' && text === 'q') return false;
  else if (typed === ':' && /^[np]$/.test(text)) showFile(pager, text === 'n' ? 1 : -1);
  else if (typed === '-' && /^[NSiI]$/.test(text)) toggleOption(pager, text);
  else if (typed !== '' && key === 'backspace') pager.typed = typed.slice(0, -1);
  else if (typed === ':' || typed === '-') pager.notice = 'unknownKey';
  else if (/^\d$/.test(text)) pager.typed = (typed + text).slice(0, 9);
  else if (move === 'close' || (move?.endsWith('Down') && isMoreAtEnd(pager))) return false;
  else if (isMove(move)) moves[move](pager, key, typed === '' ? undefined : Number(typed));
  else pager.notice = 'unknownKey';
  return true;
}

/** Pasted text can only be part of a pattern. */
export function pasteInPager(pager: Pager, text: string): void {
  if (isSearchTyped(pager.typed)) editSearch(pager, pager.typed, '', text.split('\n', 1)[0] ?? '');
}

function editSearch(pager: Pager, typed: string, key: string, text: string): void {
  if (key === 'enter') searchFor(pager, typed.slice(1), typed.startsWith('/') ? 1 : -1);
  else if (key === 'backspace') pager.typed = [...typed].slice(0, -1).join('');
  else if (key === 'ctrl+u') pager.typed = typed.charAt(0);
  else if (key === 'ctrl+w') pager.typed = typed.charAt(0) + typed.slice(1).replace(/\S*\s*$/, '');
  else pager.typed = (typed + neutralise(text)).slice(0, patternLimit);
}

function isSearchTyped(typed: string): boolean {
  return /^[/?]/.test(typed);
}

function isMove(name: string | undefined): name is keyof typeof moves {
  return name !== undefined && name in moves;
}

function isMoreAtEnd(pager: Pager): boolean {
  const { call, input } = pager.text;
  return call?.program === 'more' && input !== 'growing' && showsEnd(pager);
}
