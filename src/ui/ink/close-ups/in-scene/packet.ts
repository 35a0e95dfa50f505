/** Draws a packet's way: from the caller down a staircase of chains, then along one DNAT rule to a pod. The latest request's way is thick. */
import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import {
  type ActingPart,
  type Branch,
  fewer,
  findingOf,
  hasReached,
  keptAt,
  type PacketCloseUp,
  type PacketWay,
} from '../../../pictures/close-ups/packet/data.ts';
import { cells, clip, ends, toWidth, wrap } from '../../../words/line.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, type Style, type Theme } from '../../theme.ts';
import { ink, more, podTile, statementLine, widthOf } from '../shapes.ts';

interface Pen {
  readonly way: PacketWay;
  readonly theme: Theme;
  /** Thick, and in the request's colour, if the request has come that way. */
  wire(isLit: boolean, thin: string, thick: string): string;
  /** Highlighted while its part acts. */
  label(part: ActingPart | undefined, style: Style | undefined, text: string): string;
}

/** The widths of a branch's columns; 0 leaves one out. */
type Columns = Readonly<Record<'chance' | 'chain' | 'target' | 'pod' | 'node' | 'share' | 'visits' | 'all', number>>;

/** A row to the right of the fork. */
interface Arm {
  readonly text: string;
  readonly isLit: boolean;
}

const remarkWidth = 12;
const fewestVisits = 4;

export function packetBranches(
  { headline, proxy, way }: PacketCloseUp,
  { width, height }: PaneSize,
  theme: Theme,
): string[] {
  const name = theme.paint(way?.acting === 'proxy' ? 'selected' : 'bold', proxy?.name ?? 'kube-proxy');
  const status = proxy ? `${name} ${statementLine(proxy, theme)}` : name;
  if (!way) return ['', ...wrap(ink(theme, undefined, headline.text), width).slice(0, 2), '', status];
  const pen: Pen = {
    way,
    theme,
    wire: (isLit, thin, thick) =>
      isLit && way.request ? theme.paint(healthStyle[way.request.health], thick) : theme.paint('border', thin),
    label: (part, style, text) => ink(theme, part !== undefined && part === way.acting ? 'selected' : style, text),
  };
  const body = bodyOf(pen, width, height - 2);
  const { health, text } = findingOf(way);
  const finding = pen.label('api', health === 'good' ? 'dim' : healthStyle[health], text);
  const air = height - 2 - body.length;
  const stem = spread([pen.wire(hasReached(way, 0), '│', '┃')], [pen.label('rules', 'dim', way.age)], width);
  return [
    spread(callOf(pen), tablesOf(pen).slice(air > 0 ? -1 : 0), width),
    ...(air > 0 ? [stem] : []),
    ...body,
    ...(air > 1 ? [''] : []),
    spread([status], [finding], width),
  ].map((line) => clip(line, width));
}

/** Puts the first pair of texts that fits at the two ends of a row. */
function spread(lefts: readonly string[], rights: readonly string[], width: number): string {
  for (const left of lefts)
    for (const right of rights) if (cells(left) + 2 + cells(right) <= width) return ends(left, right, width);
  return lefts.at(-1) ?? '';
}

function callOf({ way, theme, wire, label }: Pen): string[] {
  const { addresses, caller, request } = way;
  const call = [label('caller', 'bold', caller), ...addresses.map((each) => ink(theme, undefined, each))].join(
    ` ${wire(true, '─▸', '━▸')} `,
  );
  return request?.text ? [`${call}  ${statementLine(request, theme)}`, call] : [call];
}

function tablesOf({ way: { age, table }, label }: Pen): string[] {
  return (age ? [`${table}, ${age}`, table] : [table]).map((text) => label('rules', 'dim', text));
}

function bodyOf(pen: Pen, width: number, rows: number): string[] {
  const { way, wire } = pen;
  const least = leastColumnsOf(way);
  const forms = [stairsOf(pen, rows, 3, true), stairsOf(pen, rows, 1, true), stairsOf(pen, rows, 1, false)];
  const spare = (form: readonly string[]) => width - widthOf(form) - 3 - least.all;
  const stairs =
    forms.find((form, at) => spare(form) >= (at === 0 && form.length > 2 ? remarkWidth : 0)) ?? forms.at(-1) ?? [];
  const columns = widened(least, way, spare(stairs));
  const arms = armsOf(pen, rows, columns);
  const fork = stairs.length - 1;
  const top = Math.max(0, fork + 1 - arms.length);
  const others = fewer(way.unreached, rows - arms.length);
  const needed = top + arms.length + others.items.length;
  const height = Math.max(3, needed > rows && others.items.length <= top ? top + arms.length : Math.min(rows, needed));
  const below = Array.from({ length: height - arms.length }, (_, at) => (top + arms.length + at) % height);
  const free = below.slice(0, others.items.length).sort((a, b) => a - b);
  const left = widthOf(stairs) + 2;
  const litAt = arms.findIndex(({ isLit }) => isLit);
  return Array.from({ length: height }, (_, y) => {
    const [stair = '', arm, other] = [stairs[y], arms[y - top], others.items[free.indexOf(y)]];
    const gap = way.chains.length > 0 ? ' ' : '';
    const length = left - cells(stair) - gap.length;
    const start =
      y === fork ? `${stair}${gap}${wire(litAt >= 0, '─'.repeat(length), '━'.repeat(length))}` : toWidth(stair, left);
    if (arm) return `${start}${jointOf(pen, y - top, fork - top, litAt, arms.length)}${arm.text}`;
    return other
      ? withIfFits(
          `${start} ${unreachedLine(pen, other, columns)}`,
          y === free.at(-1) ? more(others, pen.theme) : '',
          width,
        )
      : stair;
  });
}

/** The last chains that fit, one below the other. */
function stairsOf({ way, wire, label }: Pen, rows: number, indent: number, hasService: boolean): string[] {
  if (way.chains.length === 0) return [wire(hasReached(way, 'chance'), '╰─', '┗━')];
  return [...way.chains.entries()].slice(-rows).map(([at, { isFilter, kind, service }], y) => {
    const name = label(at, undefined, hasService && service ? `${kind} ${service}` : kind);
    const jump = isFilter ? label(undefined, 'dim', '⋯ filter') : wire(hasReached(way, at), '╰▸', '┗▸');
    return `${' '.repeat(isFilter ? 0 : y * indent)}${jump} ${name}`;
  });
}

/** The fork's sign at one of `count` arms. The wire from the chains arrives at the arm `fork`. */
function jointOf({ wire }: Pen, at: number, fork: number, lit: number, count: number): string {
  const shape = (at === fork ? 4 : 0) + (at > 0 ? 2 : 0) + (at < count - 1 ? 1 : 0);
  const isPassed = lit >= 0 && at >= Math.min(fork, lit) && at <= Math.max(fork, lit);
  return wire(isPassed, '─╭╰├─┬┴┼'.charAt(shape), '━┏┗┣━┳┻╋'.charAt(shape));
}

/** The widths allow for the usual values, so that the columns stay in place when a pod changes. */
function leastColumnsOf({ branches, unreached }: PacketWay): Columns {
  const rows = [...branches.items, ...unreached.items];
  const chance = Math.max(4, widthOf(rows.map((each) => each.chance)));
  const target = Math.max(14, widthOf(rows.map((each) => each.target)));
  const pod = 2 + Math.max(7, widthOf(rows.map((each) => each.pod.label)));
  const all = cells('─  DNAT  ▸  ') + chance + target + pod + fewestVisits;
  return { chance, chain: 0, target, pod, node: 0, share: 0, visits: fewestVisits, all };
}

function widened(least: Columns, { branches, unreached }: PacketWay, spare: number): Columns {
  let left = spare - remarkWidth;
  const take = (width: number) => {
    if (width > left) return 0;
    left -= width;
    return width;
  };
  const visits = least.visits + Math.min(0, spare) + take(1);
  const [share, node] = [
    take(7),
    take(2 + Math.max(6, widthOf([...branches.items, ...unreached.items].map((each) => each.node)))),
  ];
  const chain = take(branches.items.some((each) => each.chain.startsWith('KUBE-SEP-')) ? 15 : 0);
  return { ...least, share, node, chain, visits: visits + take(5), all: least.all + spare };
}

function armsOf(pen: Pen, rows: number, columns: Columns): Arm[] {
  const { way, theme, wire } = pen;
  const { branches, end } = way;
  const isChosen = hasReached(way, 'chance');
  if (end) {
    const verdict = `${wire(isChosen, '▸', '▸')} ${statementLine(end, theme)}`;
    return [{ isLit: isChosen, text: withIfFits(verdict, `  ${ink(theme, 'dim', end.about)}`, columns.all) }];
  }
  const shown = fewer(branches, branches.items.length + branches.more > rows ? rows - 1 : rows);
  const arms = shown.items.map((branch) => ({
    isLit: isChosen && branch.isLit,
    text: branchLine(pen, branch, columns),
  }));
  const isLit = isChosen && !arms.some((arm) => arm.isLit);
  const rest = `${wire(isLit, '─', '━')} ${ink(theme, 'dim', `${shown.more} ${way.moreRules}`)}`;
  return shown.more > 0 ? [...arms, { isLit, text: rest }] : arms;
}

/** `━ 1/2  DNAT 10.244.1.2:80 ━▸ ● jw7zc  ■■■` */
function branchLine(pen: Pen, branch: Branch, columns: Columns): string {
  const { way, theme, wire, label } = pen;
  const { chain, chance, isLit, remark, state, target } = branch;
  const isAt = (part: ActingPart) => isLit && hasReached(way, part);
  const cell = (part: ActingPart, text: string) =>
    label(isLit ? part : undefined, state === 'stale' ? 'bad' : isAt(part) ? 'bold' : undefined, text);
  const stroke = (part: ActingPart, length: number, tip = '') =>
    state === 'stale' && !isAt(part)
      ? theme.paint('bad', '╌'.repeat(length) + tip)
      : wire(isAt(part), '─'.repeat(length) + tip, '━'.repeat(length) + tip);
  const line = [
    `${stroke('chance', 1)} ${toWidth(cell('chance', chance), columns.chance)} `,
    columns.chain > 0 ? `${toWidth(ink(theme, 'dim', chain), columns.chain - 1)} ` : '',
    `${cell('target', `DNAT ${target}`)} ${stroke('target', columns.target - cells(target), '▸')} `,
    podColumns(pen, branch, columns),
  ].join('');
  const kept = keptAt(way, branch) && ` ${ink(theme, 'info', `◂━ ${keptAt(way, branch)}`)}`;
  return withIfFits(line, remark ? ` ${ink(theme, healthStyle[remark.health], remark.text)}` : kept, columns.all);
}

/** An endpoint without a rule has the reason in the place of one. */
function unreachedLine(pen: Pen, branch: Branch, columns: Columns): string {
  const { remark, target } = branch;
  const reason = remark ? ink(pen.theme, healthStyle[remark.health], remark.text) : '';
  const before = columns.chance + columns.chain + cells('─  DNAT ');
  const indent = before - 1 - cells(reason);
  const address = indent >= 0 ? `${' '.repeat(indent)}${reason} ${ink(pen.theme, 'dim', target)}` : reason;
  const start = toWidth(address, before + columns.target + cells(' ▸ '));
  return withIfFits(start, podColumns(pen, branch, columns).trimEnd(), columns.all);
}

function podColumns({ theme }: Pen, { node, pod, share, visits }: Branch, columns: Columns): string {
  const marks = visits
    .slice(Math.max(0, visits.length - columns.visits))
    .map((visit) => theme.paint(visit === 'ok' ? 'good' : 'bad', STRIP_SIGNS[visit]));
  return [
    toWidth(podTile(pod, theme), columns.pod + Number(columns.visits >= 0)),
    toWidth(ink(theme, 'dim', node), columns.node),
    toWidth(theme.paint('dim', share.padStart(5)), columns.share),
    toWidth(marks.join(''), columns.visits),
  ].join('');
}

function withIfFits(line: string, addition: string, width: number): string {
  return cells(line) + cells(addition) <= width ? `${line}${addition}` : line.trimEnd();
}
