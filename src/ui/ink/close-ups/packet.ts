/** Draws a packet's way through the chains of a node: down to the Service's chain, then along one branch to a pod. The latest request's way is thick. */
import type { Branch, PacketCloseUp, PacketStep } from '../../tutor/close-ups/packet/data.ts';
import { cells, clip, toWidth } from '../../tutor/line.ts';
import type { PaneSize } from '../parts/pane.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';
import { box, firstFitting, ink, more, podTile, widthOf } from './shapes.ts';

export function drawPacket(
  { steps, branches, request }: PacketCloseUp,
  { width, height }: PaneSize,
  theme: Theme,
  isCompact = false,
): string[] {
  const lit = request && healthStyle[request.health];
  const litAt = branches.items.findIndex(({ isLit }) => isLit);
  const trunk = (isLit: boolean) => `  ${isLit && lit ? theme.paint(lit, '┃') : theme.paint('border', '│')}`;
  const nameWidth = widthOf(steps.map(({ name }) => ink(theme, undefined, name))) + 4;
  const columns = columnsOf(branches.items, width, theme);
  return firstFitting(isCompact ? [0] : [2, 1, 0], height, (air) => {
    const space = (isLit: boolean, rows: number) => Array.from({ length: isCompact ? 0 : rows }, () => trunk(isLit));
    const chain = steps.flatMap((step, at) => {
      const isLast = at === steps.length - 1 && branches.items.length === 0;
      const lines = stepLines(step, nameWidth, air > 0, lit, theme);
      return [...lines, ...(isLast ? [] : space(true, step.shape === 'caller' ? Math.max(1, air) : air === 2 ? 1 : 0))];
    });
    const fan = branches.items.flatMap((branch, at) => {
      const isLast = at === branches.items.length - 1 && branches.more === 0;
      const line = branchLine(branch, { isLast, isPassed: at < litAt, lit }, columns, theme);
      if (isCompact) return [line];
      const remark = branch.remark === '' ? '' : ink(theme, branch.state === 'stale' ? 'bad' : 'warn', branch.remark);
      const result = branch.isLit && request ? theme.state(request.health, ink(theme, undefined, request.text)) : '';
      const words = [remark, result].filter(Boolean).join('  ');
      const stem = isLast ? '   ' : trunk(at < litAt);
      const under = `${stem}${' '.repeat(Math.max(1, cells(line) - cells(words) - 3))}${words}`;
      return [line, ...(words !== '' || (air > 0 && !isLast) ? [under] : []), ...(air === 2 && !isLast ? [stem] : [])];
    });
    return [
      ...chain,
      ...fan,
      ...(branches.more > 0 ? [`  ${theme.paint('border', '╰─')}${more(branches, theme)}`] : []),
    ];
  });
}

function stepLines(
  { shape, name, about }: PacketStep,
  nameWidth: number,
  isBoxed: boolean,
  lit: Style | undefined,
  theme: Theme,
): string[] {
  const described = (line: string) => `${toWidth(line, nameWidth)}  ${ink(theme, 'dim', about)}`;
  const title = ink(theme, 'bold', name);
  if (shape === 'caller') return [described(`  ${theme.paint(lit ?? 'dim', '■')} ${title}`)];
  if (shape === 'end') return [described(`  ${theme.state('broken', ink(theme, 'bold', name))}`)];
  if (shape === 'chain') return [described(`  ${theme.paint(lit ?? 'border', lit ? '┣' : '├')} ${title}`)];
  if (!isBoxed) return [described(`( ${title} )`)];
  const style = lit ?? 'border';
  const [, middle = ''] = box([title], style, theme);
  const edge = '─'.repeat(cells(title));
  return [theme.paint(style, `╭─┴${edge}╮`), described(middle), theme.paint(style, `╰─┬${edge}╯`)];
}

interface Columns {
  readonly chance: number;
  /** 0 to leave the chains out. */
  readonly chain: number;
  readonly target: number;
  readonly pod: number;
  readonly wire: number;
}

function columnsOf(branches: readonly Branch[], width: number, theme: Theme): Columns {
  const widest = (text: (branch: Branch) => string) =>
    widthOf(branches.map((branch) => ink(theme, undefined, text(branch))));
  const [chance, target, pod] = [
    widest((each) => each.chance),
    widest((each) => each.target),
    widest((each) => each.pod.label) + 2,
  ];
  const free = width - chance - target - pod - 23;
  const chain =
    free < 12
      ? 0
      : Math.min(
          free,
          widest((each) => each.chain),
        );
  return { chance, chain, target, pod, wire: Math.max(1, Math.min(8, 1 + Math.floor((free - chain) / 4))) };
}

/** `┣━ 0.50 ━ KUBE-SEP-… ━ DNAT 10.244.1.2:80 ━▸ ● jw7zc  33 %` */
function branchLine(
  { chance, chain, target, pod, share, state, isLit }: Branch,
  { isLast, isPassed, lit }: { readonly isLast: boolean; readonly isPassed: boolean; readonly lit: Style | undefined },
  columns: Columns,
  theme: Theme,
): string {
  const own = isLit ? lit : undefined;
  const style = own ?? (state === 'stale' ? 'bad' : 'border');
  const stroke = state === 'missing' ? ' ' : own ? '━' : state === 'stale' ? '╌' : '─';
  const wire = (length: number) => theme.paint(style, stroke.repeat(length));
  const stop = (text: string, width: number, textStyle: Style | undefined) => {
    const label = clip(ink(theme, undefined, text), width);
    return label === ''
      ? wire(width + 2 + columns.wire)
      : ` ${ink(theme, textStyle, label)} ${wire(width - cells(label) + columns.wire)}`;
  };
  const joint = own
    ? theme.paint(own, '┗')
    : isPassed && lit
      ? theme.paint(lit, '┣')
      : theme.paint('border', state === 'missing' ? '┆' : isLast ? '╰' : '├');
  return [
    `  ${own && !isLast ? theme.paint(own, '┡') : joint}${wire(columns.wire)}`,
    stop(chance, columns.chance, own ? 'bold' : undefined),
    columns.chain > 0 ? stop(chain, columns.chain, own ? undefined : 'dim') : '',
    stop(target, columns.target, own ? 'bold' : state === 'missing' ? 'dim' : undefined),
    `${state === 'missing' ? ' ' : theme.paint(style, '▸')} ${toWidth(podTile(pod, theme), columns.pod)}`,
    theme.paint('dim', share.padStart(6)),
  ].join('');
}
