/** `lsns`: lists namespaces, or the processes in one. @source util-linux sys-utils/lsns.c */

import { NAMESPACE_KINDS, type NamespaceKind } from '../../../lib/linux/namespaces.ts';
import { type ProcessRow, processes } from '../../interpreter/process-list.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { fail, notSimulated, type OptionTable, readOptions, type ToolOptions } from '../options.ts';
import { userName } from './accounts.ts';
import { type Branch, treeOf } from './process-tree.ts';

interface Namespace {
  readonly inode: number;
  readonly kind: NamespaceKind;
  /** By rising pid. */
  readonly members: readonly [ProcessRow, ...ProcessRow[]];
}

/** A namespace with one of its processes. */
interface Line extends ProcessRow {
  readonly namespace: Namespace;
}

interface Column {
  readonly name: string;
  readonly isRight?: true;
  cell(line: Line, run: ShellRun): string | number | undefined;
}

const COLUMNS: readonly Column[] = [
  { name: 'NS', isRight: true, cell: ({ namespace }) => namespace.inode },
  { name: 'TYPE', cell: ({ namespace }) => namespace.kind },
  { name: 'PATH', cell: ({ pid, namespace }) => `/proc/${pid}/ns/${namespace.kind}` },
  { name: 'NPROCS', isRight: true, cell: ({ namespace }) => namespace.members.length },
  { name: 'PID', isRight: true, cell: ({ pid }) => pid },
  { name: 'PPID', isRight: true, cell: ({ parent }) => parent },
  { name: 'COMMAND', cell: ({ command }) => command },
  { name: 'UID', isRight: true, cell: ({ uid }) => uid },
  { name: 'USER', cell: ({ uid }, run) => userName(run, uid) ?? String(uid) },
  {
    name: 'NETNSID',
    isRight: true,
    cell: ({ namespace: { kind, inode } }, { io }) =>
      kind === 'net' ? String(io.namedNetwork(inode)?.id ?? 'unassigned') : undefined,
  },
  { name: 'NSFS', cell: ({ namespace }, { io }) => io.namedNetwork(namespace.inode)?.path },
];

const OPTIONS: OptionTable = {
  letters: 'Jlno:p:rut:W',
  long: { json: 'J', list: 'l', noheadings: 'n', output: 'o', task: 'p', raw: 'r', notruncate: 'u', type: 't', nowrap: 'W' },
}; // biome-ignore format: a table reads best as running text

export const lsns: SimpleTool = (run, args) => {
  const options = readOptions(run, 'lsns', args, OPTIONS);
  if (typeof options === 'number') return options;
  const [task, inode] = [options.get('p'), options.rest[0]];
  const kinds = options.all('t');
  const unknown = kinds.find((given) => !NAMESPACE_KINDS.some((kind) => kind === given));
  if (unknown !== undefined) return fail(run, `lsns: unknown namespace type: ${unknown}`);
  if (task !== undefined && !/^\d+$/.test(task)) return fail(run, `lsns: invalid PID argument: '${task}'`);
  if (task !== undefined && inode !== undefined)
    return fail(run, 'lsns: --task is mutually exclusive with <namespace>');
  if (inode !== undefined && !/^\d+$/.test(inode)) return fail(run, `lsns: invalid namespace argument: '${inode}'`);
  if (options.has('J') && options.has('r')) return fail(run, 'lsns: mutually exclusive arguments: --json --raw');
  const columns = columnsOf(run, options);
  if (typeof columns === 'number') return columns;
  const namespaces = namespacesOf(run).filter(
    (each) =>
      (kinds.length === 0 || kinds.includes(each.kind)) &&
      (inode === undefined || each.inode === Number(inode)) &&
      (task === undefined || each.members.some(({ pid }) => pid === Number(task))),
  );
  if (inode !== undefined && namespaces.length === 0) return fail(run, `lsns: not found namespace: ${inode}`);
  const lines = namespaces.flatMap((namespace) =>
    namespace.members.slice(0, inode === undefined ? 1 : undefined).map((row): Line => ({ ...row, namespace })),
  );
  const isTree = !options.has('l') && columns.some(({ name }) => name === 'COMMAND');
  const branches = isTree ? treeOf(lines) : lines.map((row) => ({ row, hasSibling: [] }));
  if (options.has('J')) write(run, jsonOf(run, columns, branches));
  else if (branches.length > 0) write(run, tableOf(run, columns, branches, options));
  return 0;
};

/** The namespaces of the processes that the caller may inspect, by rising inode. */
function namespacesOf(run: ShellRun): Namespace[] {
  const found = new Map<number, Namespace & { members: [ProcessRow, ...ProcessRow[]] }>();
  for (const row of processes(run)) {
    const inodes = run.io.namespacesOf(run, row);
    if (inodes === undefined) continue;
    for (const kind of NAMESPACE_KINDS) {
      const known = found.get(inodes[kind]);
      if (known === undefined) found.set(inodes[kind], { inode: inodes[kind], kind, members: [row] });
      else known.members.push(row);
    }
  }
  return [...found.values()].sort((a, b) => a.inode - b.inode);
}

function columnsOf(run: ShellRun, options: ToolOptions): Column[] | number {
  const isOfNetworks = options.has('t') && options.all('t').every((kind) => kind === 'net');
  const usual =
    options.rest.length > 0
      ? 'PID,PPID,USER,COMMAND'
      : `NS,TYPE,NPROCS,PID,USER,${isOfNetworks ? 'NETNSID,NSFS,' : ''}COMMAND`;
  const given = options.get('o') ?? usual;
  const columns: Column[] = [];
  for (const word of (given.startsWith('+') ? `${usual},${given.slice(1)}` : given).split(',')) {
    const column = COLUMNS.find(({ name }) => name === word.toUpperCase());
    if (column !== undefined) columns.push(column);
    else if (/^[PO]NS$/i.test(word)) return notSimulated(run, `lsns -o ${word}`);
    else return fail(run, `lsns: unknown column: ${word}`);
  }
  return columns;
}

function tableOf(
  run: ShellRun,
  columns: readonly Column[],
  branches: readonly Branch<Line>[],
  options: ToolOptions,
): string {
  const cells = branches.map(({ row, hasSibling }) =>
    columns.map(({ name, cell }) => `${name === 'COMMAND' ? twigOf(hasSibling) : ''}${cell(row, run) ?? ''}`),
  );
  const rows = options.has('n') ? cells : [columns.map(({ name }) => name), ...cells];
  if (options.has('r')) return rows.map((row) => `${row.map(escaped).join(' ')}\n`).join('');
  const widths = columns.map((_, at) => Math.max(...rows.map((row) => row[at]?.length ?? 0)));
  const padded = (text: string, at: number) =>
    columns[at]?.isRight
      ? text.padStart(widths[at] ?? 0)
      : text.padEnd(at < columns.length - 1 ? (widths[at] ?? 0) : 0);
  return rows.map((row) => `${row.map(padded).join(' ')}\n`).join('');
}

function twigOf(hasSibling: readonly boolean[]): string {
  const last = hasSibling.length - 1;
  return hasSibling.map((has, level) => (level < last ? (has ? '│ ' : '  ') : has ? '├─' : '└─')).join('');
}

/** Raw output has blanks only between columns. */
function escaped(text: string): string {
  return text.replace(/[^!-[\]-~]/gu, (character) =>
    character === ' ' || character === '\\' || character < ' '
      ? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`
      : encodeURIComponent(character).toLowerCase().replaceAll('%', '\\x'),
  );
}

function jsonOf(run: ShellRun, columns: readonly Column[], branches: readonly Branch<Line>[]): string {
  type Entry = Record<string, unknown> & { children?: Entry[] };
  const top: Entry = { children: [] };
  const path = [top];
  for (const { row, hasSibling } of branches) {
    const entry: Entry = Object.fromEntries(
      columns.map(({ name, cell }) => [name.toLowerCase(), cell(row, run) ?? null]),
    );
    const parent = path[hasSibling.length] ?? top;
    parent.children = [...(parent.children ?? []), entry];
    path[hasSibling.length + 1] = entry;
  }
  return `${JSON.stringify({ namespaces: top.children }, undefined, 3).replace(/\},\n +\{/g, '},{')}\n`;
}
