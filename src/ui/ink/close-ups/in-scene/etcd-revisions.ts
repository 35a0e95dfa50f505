/** `revisions ░░░ compacted ░░░ 405 ━━━ kept ━━━ 443 now` */
import type { EtcdCloseUp, Reader, RevisionSpan, Revisions } from '../../../pictures/close-ups/etcd/data.ts';
import { cells, clip, toWidth } from '../../../words/line.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, type Style, type Theme } from '../../theme.ts';
import { ink, statementLine, widthOf } from '../shapes.ts';

const widthOfThreeSpans = 90;

const looks: Readonly<Record<RevisionSpan['kind'], readonly [string, Style]>> = {
  compacted: ['░', 'dim'],
  kept: ['━', 'good'],
  ahead: ['╌', 'warn'],
};

/** The spans from left to right, and below them one row for each kind of client, which ends in the span of its revision. */
export function revisionChart({ revisions }: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { readers, title } = revisions;
  const nameWidth = Math.min(26, widthOf([title, ...readers.map(({ name }) => name)])) + 1;
  const spans = revisions.spans.length > 2 && width < widthOfThreeSpans ? revisions.spans.slice(1) : revisions.spans;
  const spanWidth = Math.floor((width - nameWidth) / spans.length);
  const drawn = spans.map((span) => toWidth(revisionLine({ spans: [span], title: '' }, spanWidth, theme), spanWidth));
  const rowOf = (reader: Reader) => {
    const way =
      spanWidth *
      Math.max(
        0,
        spans.findIndex(({ kind }) => kind === reader.span),
      );
    const wire = theme.paint(healthStyle[reader.health], `${'─'.repeat(way)}`);
    return `${toWidth(ink(theme, undefined, reader.name), nameWidth)}${wire} ${statementLine(reader, theme)}`;
  };
  const shown = readers.slice(0, height - 1);
  const more = readers.length > shown.length ? theme.paint('dim', ` +${readers.length - shown.length}`) : '';
  const rows = shown.map((reader) => rowOf(reader) + (reader === shown.at(-1) ? more : ''));
  return [toWidth(theme.paint('bold', title), nameWidth) + drawn.join(''), ...rows].map((line) => clip(line, width));
}

/** The spans are not to scale. A narrow line leaves out the oldest, and then the label. */
export function revisionLine({ spans, title }: Omit<Revisions, 'readers'>, width: number, theme: Theme): string {
  const line = (length: number, hasLabel: boolean) => {
    const drawn = spans.map(({ end, kind, label }) => {
      const [sign, style] = looks[kind];
      const half = sign.repeat(length);
      return `${theme.paint(style, hasLabel ? `${half} ${label} ${half}` : half + half)} ${theme.paint('bold', end)}`;
    });
    return [title, ...drawn].join(' ');
  };
  const hasLabel = cells(line(0, true)) <= width;
  if (!hasLabel && spans.length > 1) return revisionLine({ spans: spans.slice(1), title }, width, theme);
  const length = Math.floor((width - cells(line(0, hasLabel))) / (2 * spans.length));
  return line(Math.max(0, length), hasLabel);
}
