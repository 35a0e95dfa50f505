/** Users and groups: `id`, `whoami` and `groups`. */
import { readText } from '../shell/files.ts';
import type { Account } from '../shell/host.ts';
import { write } from '../shell/streams.ts';
import type { Run, TaskContext } from '../shell/task.ts';
import type { Simple } from '../shell/tool.ts';
import { hasCoreutils } from './coreutils.ts';
import { fail, readOptions } from './options.ts';

type Table = '/etc/passwd' | '/etc/group';

function rowsOf(run: TaskContext, table: Table): string[][] {
  return (readText(run, table) ?? '').split('\n').map((row) => row.split(':'));
}

/** The user of a machine has a name, and a group of that name, without being in these tables. */
function nameIn(run: TaskContext, table: Table, id: number): string | undefined {
  const { uid, name } = run.io.account(run);
  if (id === 0) return 'root';
  return (id === uid ? name : undefined) ?? rowsOf(run, table).find((row) => row[2] === String(id))?.[0];
}

export const userName = (run: TaskContext, uid: number) => nameIn(run, '/etc/passwd', uid);

function accountNamed(run: Run, name: string): Account | undefined {
  const own = run.io.account(run);
  const row = rowsOf(run, '/etc/passwd').find((fields) => fields[0] === name || fields[2] === name);
  if (row?.[3] !== undefined) return { uid: Number(row[2]), gid: Number(row[3]) };
  if (name === own.name || name === String(own.uid)) return own;
  return name === 'root' || name === '0' ? { uid: 0, gid: 0 } : undefined;
}

/** @param name  of a user, or a number */
export function userId(run: Run, name: string): number | undefined {
  return /^\d+$/.test(name) ? Number(name) : accountNamed(run, name)?.uid;
}

/** Home directory from /etc/passwd, as the runtime sets it. */
export function homeDirectory(run: TaskContext): string {
  const { uid = 0 } = run.me.config?.user ?? {};
  return uid === 0 ? '/root' : (rowsOf(run, '/etc/passwd').find((row) => row[2] === String(uid))?.[5] ?? '/');
}

function groupsOf(run: Run, { uid, gid, groups }: Account): readonly number[] {
  if (groups !== undefined) return groups.length === 0 ? [gid] : groups;
  const name = userName(run, uid) ?? '';
  const rows = rowsOf(run, '/etc/group').filter((row) => row[3]?.split(',').includes(name));
  return [...new Set([gid, ...rows.map((row) => Number(row[2]))])];
}

export const id: Simple = (run, args) => {
  const options = readOptions(run, 'id', args, {
    letters: 'ugGnr',
    long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r' },
  });
  if (typeof options === 'number') return options;
  const [named] = options.rest;
  const account = named === undefined ? run.io.account(run) : accountNamed(run, named);
  if (account === undefined) return fail(run, `id: unknown user ${named}`);
  const groups = groupsOf(run, account);
  const isShort = [...'ugG'].some(options.has);
  const shown = (table: Table) => (number: number) => {
    const name = nameIn(run, table, number);
    if (isShort) return options.has('n') ? (name ?? number) : number;
    return name === undefined ? number : `${number}(${name})`;
  };
  const [user, group] = [shown('/etc/passwd')(account.uid), shown('/etc/group')(account.gid)];
  const all = groups.map(shown('/etc/group'));
  // Without supplementary groups, busybox leaves them out.
  const hasGroups = hasCoreutils(run) || named !== undefined || account.groups !== undefined || groups.length > 1;
  if (isShort) write(run, `${options.has('u') ? user : options.has('g') ? group : all.join(' ')}\n`);
  else write(run, `uid=${user} gid=${group}${hasGroups ? ` groups=${all.join()}` : ''}\n`);
  return 0;
};

export const whoami: Simple = (run) => {
  const { uid } = run.io.account(run);
  const name = userName(run, uid);
  if (name === undefined)
    return fail(run, `whoami: ${hasCoreutils(run) ? 'cannot find name for user ID' : 'unknown uid'} ${uid}`);
  write(run, `${name}\n`);
  return 0;
};
