/** Explains an etcd that runs on the wrong data directory, or has lost its data. */

import {
  clusterStore,
  type EtcdServerView,
  etcdDiskOf,
  etcdServersOf,
  hasCluster,
  isEtcdDisk,
} from '../../../../sim/cluster/observe/etcd.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import { lastChangeToFile, lastDataDirectoryRemoval, lastMemberRemoval } from '../../changes/past-inputs.ts';
import {
  etcdHostsOf,
  type Finding,
  finding,
  hostsIn,
  type Investigation,
  processesOf,
  processOf,
  proven,
  remark,
} from '../../core/finding.ts';
import { MANIFESTS } from './static-pods.ts';

const MANIFEST = `${MANIFESTS}/etcd.yaml`;

/** etcd has started anew in an empty directory, while the cluster's objects are in another one. */
export function whyEmptyData(context: Investigation): Finding | undefined {
  for (const host of hostsIn(context)) {
    const { name, disks } = host;
    const apart = whyOtherCluster(context, name);
    if (apart !== undefined) return apart;
    const [path] = [...disks].find(([, disk]) => isEtcdDisk(disk) && hasCluster(disk)) ?? [];
    const current = etcdDiskOf(context.state, host);
    if (current === undefined || hasCluster(current)) continue;
    // The data of a member that has joined anew is with the others, whatever its old directory holds.
    if (leaderBeside(context, name) !== undefined) continue;
    const removal = lastDataDirectoryRemoval(context, name);
    if (path === undefined) {
      // A new member gets its data from the others, and learners start etcd clusters of their own.
      const hasClusterData = current.store.mvcc === clusterStore(context.state) && context.spec.machines !== 'bare';
      if (removal !== undefined && hasClusterData)
        return finding({ kind: 'dataLost', subject: componentRef('etcd', name) }, removal);
      continue;
    }
    return finding(
      { kind: 'emptyData', subject: componentRef('etcd', name), path },
      lastChangeToFile(context, name, (changed) => changed === MANIFEST) ?? removal,
    );
  }
  return undefined;
}

/** The members of the cluster's etcd count on this machine, but its etcd belongs to another cluster. */
export function whyOtherCluster(context: Investigation, host: string): Finding | undefined {
  const process = processOf(context, host, 'etcd');
  if (process === undefined || process.ownNetwork) return undefined;
  const own = process.memory.server?.disk;
  const theirs = leaderBeside(context, host)?.disk;
  if (own?.initialized !== true || theirs === undefined || own.clusterId === theirs.clusterId) return undefined;
  const member = memberOn(context, host);
  if (member === undefined && !context.state.hosts.get(host)?.files.has(MANIFEST)) return undefined;
  const change = lastChangeToFile(context, host, (path) => path === MANIFEST || path.endsWith('/etcd.service'));
  return finding(
    { kind: 'otherCluster', subject: componentRef('etcd', host), own: own.clusterId, theirs: theirs.clusterId },
    latest(change, lastDataDirectoryRemoval(context, host)),
    remark(
      isAwaited(context, host) ? { kind: 'joinAsExisting' } : { kind: 'replaceMember', subject: machineRef(host) },
    ),
  );
}

/** The member that the other machines expect on this one. */
function memberOn(context: Investigation, host: string) {
  const ip = context.state.hosts.get(host)?.ip;
  return [...(leaderBeside(context, host)?.disk.store.members.values() ?? [])].find(({ peerUrls }) =>
    peerUrls.some((url) => url.includes(`//${ip}:`) || url.includes(`//${host}:`)),
  );
}

/** A member has no name until it has joined. */
function isAwaited(context: Investigation, host: string): boolean {
  return memberOn(context, host)?.name === '';
}

/** The leader of the etcd that holds the cluster's objects, if it is on another machine of the same cluster. */
function leaderBeside(context: Investigation, host: string): EtcdServerView | undefined {
  const others = hostsIn(context).filter(({ name }) => name !== host);
  return etcdServersOf(context.state).find(
    (each) =>
      each.role === 'leader' && !each.isInPod && hasCluster(each.disk) && others.some(({ name }) => name === each.host),
  );
}

/**
 * The cause and the cure, if a member's log line says that the others remember more of it than it has, or something else, or have removed it.
 * @returns undefined for any other line
 */
export function whyLostLog(context: Investigation, host: string, line: string): readonly Finding[] | undefined {
  const subject = componentRef('etcd', host);
  const hasLeader = processesOf(context, 'etcd').some(({ state }) => state === 'leader');
  const remedy = remark(hasLeader ? { kind: 'replaceMember', subject: machineRef(host) } : { kind: 'rebuildEtcd' });
  if (line.includes('permanently removed from the cluster')) return whyRemoved(context, host);
  // Only an etcd without data compares its --initial-cluster with the members.
  const hasOtherList = line.includes('error validating peerURLs') && memberOn(context, host) !== undefined;
  if (hasOtherList && isAwaited(context, host)) return [remark({ kind: 'joinAsExisting' })];
  if (hasOtherList || /^panic: tocommit\(|member \w+ has already been bootstrapped/.test(line)) {
    const input =
      lastDataDirectoryRemoval(context, host) ?? lastChangeToFile(context, host, (path) => path === MANIFEST);
    return [finding({ kind: 'lostLog', subject }, input), remedy];
  }
  if (!/^panic: entry \d+ conflict with committed entry|found data inconsistency with peers/.test(line))
    return undefined;
  const removal = latest(...[...context.state.hosts.keys()].map((each) => lastDataDirectoryRemoval(context, each)));
  return removal && [finding({ kind: 'otherHistory', subject }, removal), remedy];
}

function whyRemoved(context: Investigation, host: string): readonly Finding[] {
  const machine = context.state.hosts.get(host);
  const id = machine && etcdDiskOf(context.state, machine)?.memberId;
  const wasAddedAgain = etcdHostsOf(context).includes(host);
  return [
    finding({ kind: 'memberRemoved', subject: componentRef('etcd', host) }, proven(lastMemberRemoval(context, id))),
    remark(wasAddedAgain ? { kind: 'joinAsExisting' } : { kind: 'addMemberAgain', subject: machineRef(host) }),
  ];
}
