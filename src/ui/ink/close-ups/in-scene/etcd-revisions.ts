/** `revisions ░░░ compacted ░░░ 405 ━━━ kept ━━━ 443 now` */
import type { EtcdCloseUp, RevisionSpan } from '../../../tutor/close-ups/etcd/data.ts';
import { cells } from '../../../tutor/line.ts';
import type { Style, Theme } from '../../theme.ts';

const looks: Readonly<Record<RevisionSpan['kind'], readonly [string, Style]>> = {
  compacted: ['░', 'dim'],
  kept: ['━', 'good'],
  ahead: ['╌', 'warn'],
};

/** The spans are not to scale. A narrow line leaves out the oldest. */
export function revisionLine({ spans, title }: EtcdCloseUp['revisions'], width: number, theme: Theme): string {
  const line = (length: number) => {
    const drawn = spans.map(({ end, kind, label }) => {
      const [sign, style] = looks[kind];
      return `${theme.paint(style, `${sign.repeat(length)} ${label} ${sign.repeat(length)}`)} ${theme.paint('bold', end)}`;
    });
    return [title, ...drawn].join(' ');
  };
  const length = Math.floor((width - cells(line(0))) / (2 * spans.length));
  return length < 0 && spans.length > 1
    ? revisionLine({ spans: spans.slice(1), title }, width, theme)
    : line(Math.max(0, length));
}
