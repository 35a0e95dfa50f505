/** Finds the user's writes, and the other entries that are worth a name, among the many of etcd's log. */
import { kindOfResource, storageKey } from '../../../k8s/api/kinds.ts';
import { parseApiPath } from '../../../k8s/api/path.ts';
import type { RaftEntry } from '../../../k8s/etcd/raft/message.ts';
import { at, integer, list, nameOf, text } from '../../../lib/fields.ts';
import { isChange } from '../../input-effect.ts';
import type { LoggedInput } from '../../inputs.ts';
import { mutationWords } from '../raft.ts';
import type { Seat } from './etcd-members.ts';

export type { RaftEntry };

export interface UserWrite {
  /** The key; for a request without one, its method. */
  readonly target: string;
  readonly atUs: number;
  /** Set if it went through the API server. A write that builds on a later revision is a controller's reaction. */
  readonly revision: number | undefined;
}

const MEMBERS = 'Member';
const loggedMethods = /^(Put|DeleteRange|Txn|Compact|Alarm|Lease(Grant|Revoke)|Member(Add|Remove|Update|Promote))$/;
const routine = /^(\/registry\/(masterleases|leases|events)\/|Lease[A-Z]|Cluster[A-Z]|compact_rev_key$)/;

/** @returns the last writes that commands have asked for, newest first */
export function userWritesIn(inputs: readonly LoggedInput[], most: number): UserWrite[] {
  const writes: UserWrite[] = [];
  for (let index = inputs.length - 1; index >= 0 && writes.length < most; index--) {
    const { input, command, revision = 0, at: atUs } = inputs[index]!;
    if (!command || command.program !== undefined || input.type !== 'request' || !isChange(input)) continue;
    const isDirect = loggedMethods.test(text(input.body, 'method'));
    const target = isDirect ? targetOf(input.body) : keyOfApiRequest(input.body);
    if (target !== undefined) writes.push({ target, atUs, revision: isDirect ? undefined : revision });
  }
  return writes;
}

/** @returns the revision from which the user's last watch of etcd has started, if it named one */
export function lastWatchedRevision(inputs: readonly LoggedInput[], sinceUs: number): number | undefined {
  for (let index = inputs.length - 1; index >= 0 && inputs[index]!.at >= sinceUs; index--) {
    const { input } = inputs[index]!;
    const isWatch = input.type === 'request' && text(input.body, 'method') === 'Watch';
    if (isWatch && integer(input.body, 'startRevision') > 0) return integer(input.body, 'startRevision');
  }
  return undefined;
}

function keyOfApiRequest(request: unknown): string | undefined {
  const path = parseApiPath(text(request, 'path'));
  if (path.type !== 'resource' || /^(exec|attach|portforward|proxy|token)$/.test(path.subresource)) return undefined;
  if (text(request, 'query', 'dryRun') !== '') return undefined;
  const { group, resource, namespace } = path;
  const name = path.name || nameOf(at(request, 'body'));
  const kind = kindOfResource(group, resource);
  return kind
    ? storageKey(kind, namespace, name)
    : ['/registry', group, resource, namespace, name].filter(Boolean).join('/');
}

function targetOf(request: unknown): string {
  const method = text(request, 'method');
  if (method.startsWith(MEMBERS)) return MEMBERS;
  return text(list(request, 'success')[0] ?? request, 'key') || method;
}

/** @param request  to etcd */
export function isRequestOf({ target, revision }: UserWrite, request: unknown): boolean {
  if (!loggedMethods.test(text(request, 'method')) || targetOf(request) !== target) return false;
  return revision === undefined || integer(list(request, 'compare')[0], 'operand') <= revision;
}

export function isEntryOf(write: UserWrite, { type, term, data }: RaftEntry): boolean {
  // The entries of term 1 list the founding members.
  return type === 'ConfChange' ? write.target === MEMBERS && term > 1 : isRequestOf(write, at(data, 'mutation'));
}

/** @returns the write in words, if this member has taken it and no log has it yet */
export function heldWrite(write: UserWrite, seat: Seat, entry: RaftEntry | undefined): string | undefined {
  for (const { work } of seat.pending) {
    if (work.kind !== 'mutation' || work.mutation === at(entry?.data, 'mutation')) continue;
    if (isRequestOf(write, work.mutation)) return mutationWords(work.mutation);
  }
  return undefined;
}

interface LogIndex {
  read: number;
  last: RaftEntry | undefined;
  readonly byTarget: Map<string, RaftEntry[]>;
  /** All but lease renewals, Events and etcd's own upkeep. */
  readonly changes: RaftEntry[];
  /** The first entry of the newest term. */
  opening: RaftEntry | undefined;
}

const indexes = new WeakMap<readonly RaftEntry[], LogIndex>();

/** Reads only the entries that are new since the last call, unless the log's end has been replaced. */
export function indexOfLog({ entries }: Seat): Readonly<LogIndex> {
  let index = indexes.get(entries);
  if (!index || entries[index.read - 1] !== index.last) {
    index = { read: 0, last: undefined, byTarget: new Map(), changes: [], opening: undefined };
    indexes.set(entries, index);
  }
  for (const entry of entries.slice(index.read)) {
    if (entry.data !== undefined) addToIndex(index, entry);
    else if (entry.term !== index.last?.term) index.opening = entry;
    index.last = entry;
  }
  index.read = entries.length;
  return index;
}

function addToIndex({ byTarget, changes }: LogIndex, entry: RaftEntry): void {
  const target = entry.type === 'ConfChange' ? MEMBERS : targetOf(at(entry.data, 'mutation'));
  const same = byTarget.get(target);
  if (same) same.push(entry);
  else byTarget.set(target, [entry]);
  if (!routine.test(target)) changes.push(entry);
}
