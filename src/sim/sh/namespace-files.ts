/** The directory /proc/PID/ns, whose links tell whether two processes share a namespace. */

import { NAMESPACE_KINDS, type Namespaces } from '../lib/linux/namespaces.ts';
import type { BaseFile } from './host.ts';
import { processes } from './interpreter/process-list.ts';
import { ShellError, type TaskContext } from './task.ts';

const NAMES = [...NAMESPACE_KINDS, 'pid_for_children', 'time_for_children'].sort();

/** @returns undefined unless the path is that directory of a running process, or a name in it */
function placeOf(run: TaskContext, path: string): { readonly inodes: Namespaces; readonly name: string } | undefined {
  const [, owner, name = ''] = /^\/proc\/(\d+|self|thread-self)\/ns(?:\/(\w+))?$/.exec(path) ?? [];
  if (owner === undefined) return undefined;
  const pid = /^\d/.test(owner) ? Number(owner) : run.task.pid;
  const row = processes(run).find((each) => each.pid === pid);
  if (row === undefined) return undefined;
  const inodes = run.io.namespacesOf(run, row);
  if (inodes === undefined) throw new ShellError(`not simulated: ${path} without the permission to read it`, 64);
  return { inodes, name };
}

export function isNamespaceDirectory(run: TaskContext, path: string): boolean {
  return path.endsWith('/ns') && placeOf(run, path) !== undefined;
}

export function namespaceNames(run: TaskContext, directory: string): readonly string[] {
  return isNamespaceDirectory(run, directory) ? NAMES : [];
}

function namespaceAt(run: TaskContext, path: string): { readonly kind: string; readonly inode: number } | undefined {
  const place = placeOf(run, path);
  if (place === undefined || !NAMES.includes(place.name)) return undefined;
  const kind = NAMESPACE_KINDS.find((each) => place.name.startsWith(each));
  return kind && { kind, inode: place.inodes[kind] };
}

export function namespaceLink(run: TaskContext, path: string): BaseFile | undefined {
  const found = namespaceAt(run, path);
  return found && { text: '', mode: 0o444, target: `${found.kind}:[${found.inode}]` };
}

/** The inode number of a namespace, if the path is a link to one. */
export function namespaceInodeAt(run: TaskContext, path: string): number | undefined {
  return namespaceAt(run, path)?.inode;
}
