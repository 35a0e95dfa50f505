/**
 * Applies the pod's `fsGroup` to a volume: the group owns all files and gets the owner's permissions.
 * @source pkg/volume/volume_linux.go
 */

import type { Io } from '../../../kernel/io.ts';
import type { Pod } from '../../api/types.ts';

const SET_GROUP_ID = 0o2000;

export function fsGroupOf({ spec }: Pod): number | undefined {
  const group = spec.securityContext?.['fsGroup'];
  return typeof group === 'number' ? group : undefined;
}

/** The user ID of all containers of the pod; undefined if they differ or the images decide. */
export function fsUserOf({ spec }: Pod): number | undefined {
  const users = [...(spec.initContainers ?? []), ...spec.containers].map(
    ({ securityContext: own }) => own?.['runAsUser'] ?? spec.securityContext?.['runAsUser'],
  );
  const [first] = users;
  return typeof first === 'number' && users.every((user) => user === first) ? first : undefined;
}

/** @param isReadOnly  the volume is mounted read-only, so the group needs no write permission */
export function giveToGroup(io: Io, path: string, group: number, isReadOnly: boolean): void {
  const node = io.readNode(path);
  if (node?.kind === 'link') {
    io.writeNode(path, { ...node, gid: group });
    return;
  }
  const isDirectory = io.isDirectory(path);
  if (isDirectory) for (const name of io.listNames(path)) giveToGroup(io, `${path}/${name}`, group, isReadOnly);
  const { mode = isDirectory ? 0o755 : 0o644, uid = 0, modifiedMs = io.modifiedMs(path) } = node ?? {};
  io.writeNode(path, {
    kind: isDirectory ? 'directory' : 'file',
    mode: mode | groupMode(isReadOnly, isDirectory),
    uid,
    gid: group,
    target: '',
    modifiedMs,
  });
}

function groupMode(isReadOnly: boolean, isDirectory: boolean): number {
  return (isReadOnly ? 0o440 : 0o660) | (isDirectory ? SET_GROUP_ID | 0o110 : 0);
}

/** For persistent volumes, to which `fsGroupChangePolicy` applies. */
export function applyFsGroup(io: Io, pod: Pod, path: string): void {
  const group = fsGroupOf(pod);
  if (group === undefined) return;
  const mayStay = pod.spec.securityContext?.['fsGroupChangePolicy'] === 'OnRootMismatch';
  if (!mayStay || !belongsToGroup(io, path, group)) giveToGroup(io, path, group, false);
}

/** Whether the volume's root directory already has the group and its permissions. If so, `OnRootMismatch` changes nothing. */
function belongsToGroup(io: Io, path: string, group: number): boolean {
  const node = io.readNode(path);
  const wanted = groupMode(false, true);
  return node?.kind === 'directory' && node.gid === group && (node.mode & wanted) === wanted;
}
