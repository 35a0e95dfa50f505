/** What the pager shows, as plain data for the terminal and the page. */
import type { Language } from '../../../../sim/lib/language.ts';
import { cells, splitAt, withoutColours } from '../../../words/line.ts';
import { layoutOf, numberColumns, type Pager, rowsInView, showsEnd } from './pager.ts';
import type { TextRow } from './rows.ts';
import { type Match, matchesIn } from './search.ts';
import { pagerWords } from './words.ts';

export interface PagerRow {
  /** The line's number with its gap; empty without `-N`. */
  readonly number: string;
  /** The text of a span that is no match may have colours. */
  readonly spans: readonly { readonly text: string; readonly isMatch: boolean }[];
  /** The line goes on beyond the right edge. The last cell is free for a sign. */
  readonly isCut: boolean;
  /** In the scrollback, a line that was typed at the laptop's prompt. */
  readonly isCommand: boolean;
}

export interface PagerOffer {
  /** The keys as shown on screen. */
  readonly shown: string;
  /** As the keymap names them, in the order in which they are pressed. */
  readonly keys: readonly string[];
  readonly label: string;
}

export interface PagerView {
  /** The file; else the program, or a word for the scrollback. */
  readonly title: string;
  readonly rows: readonly PagerRow[];
  /** Such as `lines 30–52 of 52 · end`. */
  readonly position: string;
  readonly notice: string | undefined;
  /** The unfinished command, such as `/Events`. */
  readonly typed: string;
  /** The keys that help now, the most important first. */
  readonly offers: readonly PagerOffer[];
}

export function pagerViewOf(pager: Pager, language: Language): PagerView {
  const { notice, search, text, typed } = pager;
  const words = pagerWords[language];
  const inView = rowsInView(pager);
  const matches = new Map<number, readonly Match[]>();
  for (const { line } of inView)
    if (search && !matches.has(line))
      matches.set(line, matchesIn(withoutColours(text.lines[line] ?? ''), search.regex) ?? []);
  const rows = inView.map((row) => rowOf(pager, row, matches.get(row.line) ?? []));
  return {
    title: text.name || (text.call?.program ?? words.output),
    rows,
    position: positionOf(pager, inView, language),
    notice: notice && words.notices[notice],
    typed,
    offers: offersOf(pager, rows, language),
  };
}

function rowOf(pager: Pager, row: TextRow, matches: readonly Match[]): PagerRow {
  const { column, options, text } = pager;
  const { columns } = layoutOf(pager);
  const line = text.lines[row.line] ?? '';
  const plain = withoutColours(line);
  const [hidden, rest] = splitAt(plain.slice(row.from, row.to), column);
  const isCut = cells(rest) > columns;
  const from = row.from + hidden.length;
  const to = from + splitAt(rest, columns - Number(isCut))[0].length;
  const inRow = matches.filter((match) => match.to > Math.max(from, match.from) && match.from < to);
  const edges = [from, ...inRow.flatMap((match) => [Math.max(from, match.from), Math.min(to, match.to)]), to];
  const spans = edges.slice(1).map((end, index) => {
    const [start = from, isMatch] = [edges[index], index % 2 === 1];
    return { text: isMatch ? plain.slice(start, end) : sliceWithColours(line, start, end), isMatch };
  });
  return {
    number: options.includes('N') ? `${row.row === 0 ? row.line + 1 : ''} `.padStart(numberColumns) : '',
    spans: spans.filter((span) => span.text !== ''),
    isCut,
    isCommand: !text.call && plain.startsWith('$ '),
  };
}

/** `from` and `to` count the characters without colours. The slice begins with the colours that are on there, and ends them. */
function sliceWithColours(line: string, from: number, to: number): string {
  if (from === to || !line.includes('\x1b')) return line.slice(from, to);
  let slice = '';
  let at = 0;
  for (const [index, part] of line.split(/(\x1b\[[\d;]*m)/).entries()) {
    if (at >= to) break;
    if (index % 2 === 1) slice = at <= from && /^\x1b\[0?m$/.test(part) ? '' : slice + part;
    else {
      slice += part.slice(Math.max(0, from - at), to - at);
      at += part.length;
    }
  }
  return `${slice}\x1b[0m`;
}

function positionOf(pager: Pager, inView: readonly TextRow[], language: Language): string {
  const { text, texts } = pager;
  const words = pagerWords[language];
  const [first, last] = [inView[0], inView.at(-1)];
  const atEnd = { complete: first ? words.end : words.empty, cut: words.cut, growing: words.growing }[text.input];
  return [
    texts.length > 1 && words.file(texts.indexOf(text) + 1, texts.length),
    first && last && words.lines(first.line + 1, last.line + 1, text.lines.length),
    showsEnd(pager) && atEnd,
  ]
    .filter(Boolean)
    .join(' · ');
}

function offersOf(pager: Pager, rows: readonly PagerRow[], language: Language): PagerOffer[] {
  const { search, text, texts, typed } = pager;
  const { offers: labels, space } = pagerWords[language];
  const offer = (shown: string, label: string, ...keys: string[]) => ({ shown, label, keys });
  const cancel = offer('Esc', labels.cancel, 'esc');
  if (typed !== '') return /^[/?]/.test(typed) ? [offer('Enter', labels.find, 'enter'), cancel] : [cancel];
  return [
    offer('q', labels.quit, 'q'),
    offer('/', labels.search, '/'),
    ...(text === texts.at(-1) ? [] : [offer(':n', labels.file, ':', 'n')]),
    ...(rows.some(({ isCut }) => isCut) ? [offer('→', labels.right, 'right')] : []),
    ...(search ? [offer('n', labels.next, 'n'), offer('N', labels.previous, 'N')] : []),
    ...(search || showsEnd(pager) ? [] : [offer(space, labels.page, 'space')]),
    offer('h', labels.help, 'h'),
  ];
}
