/**
 * etcd on several control planes. kubeadm starts the first member alone and joins the others one by one, and the manifests say so. The simulation
 * skips those steps: at the first boot all members start together, from a list in their data directories.
 */

import { compareIds } from '../../k8s/etcd/raft/message.ts';
import { createEtcdDisk } from '../../k8s/etcd/server-memory.ts';
import { memberId } from '../../k8s/etcd/start/member-id.ts';
import { DEFAULT_CLUSTER_TOKEN } from '../../k8s/etcd/start/new-cluster.ts';
import { hostOf } from '../../kernel/hosts.ts';
import type { KernelState } from '../../kernel/state.ts';
import { isEtcdDisk } from '../observe/etcd.ts';
import { hostsOf } from '../spec/hosts.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { configurationOf, etcdDataDir } from './configuration.ts';
import { peerUrl } from './static-pods.ts';

const controlPlanesOf = (spec: ClusterSpec) => hostsOf(spec).filter(({ role }) => role === 'controlPlane');

/** The members right after this control plane has joined, in the order of `member list`; undefined for the first control plane. */
export function membersAtJoin(spec: ClusterSpec, host: string) {
  const all = controlPlanesOf(spec);
  const members = all.slice(0, all.findIndex(({ name }) => name === host) + 1);
  const idOf = (ip: string) => memberId([peerUrl(ip)], DEFAULT_CLUSTER_TOKEN);
  return members.length > 1 ? members.sort((a, b) => compareIds(idOf(a.ip), idOf(b.ip))) : undefined;
}

export function installEtcdMembers(state: KernelState, spec: ClusterSpec): void {
  const members = controlPlanesOf(spec);
  if (members.length < 2 || spec.machines === 'bare') return;
  const path = etcdDataDir(configurationOf(spec));
  for (const member of members) {
    const { disks } = hostOf(state, member.name);
    // A copied cluster has its objects there already.
    const copied = disks.get(path);
    const disk = isEtcdDisk(copied) ? copied : createEtcdDisk();
    disk.firstMembers = members.map(({ name, ip }) => ({ name, url: peerUrl(ip) }));
    disks.set(path, disk);
  }
}
