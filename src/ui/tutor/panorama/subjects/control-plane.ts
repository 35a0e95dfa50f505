/** Lights the components of the control plane, and adds what the `ClusterView` does not know: watches, alarms and the members of etcd. */

import { hasUnsyncedCache } from '../../../../sim/cluster/observe/components.ts';
import { etcdDiskOf, etcdServersOf } from '../../../../sim/cluster/observe/etcd.ts';
import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import { allHostsOf, type Process, type World } from '../../../../sim/cluster/world.ts';
import { type Card, type Copy, unrevealed } from '../panorama.ts';
import { light } from '../subject.ts';
import { broken, card, good, isUnmet, type PictureContext, take, warning, worstOf } from './context.ts';
import { selects } from './workloads.ts';

export function controlPlaneHosts({ spec }: World): string[] {
  const hosts = allHostsOf(spec).filter(({ role, cluster }) => role === 'controlPlane' && cluster === undefined);
  return hosts.map(({ name }) => name);
}

function running({ kernel }: World, program: string): Process[] {
  return [...kernel.state.processes.values()].filter(
    (each) => each.program === program && each.exitCode === undefined && !each.paused && !each.ownNetwork,
  );
}

export function lightComponent(context: PictureContext, program: string): void {
  const { words, world, isSecret, subject } = context;
  const isApiServer = program === 'kube-apiserver';
  const copies = running(world, program);
  const isUnready =
    take(context, 'podsReady', ({ selector }) => selects(selector, { component: program })).some(isUnmet) ||
    (isApiServer && copies.some(hasUnsyncedCache));
  // That the API server is not Ready is a symptom; a missing scheduler would be the cause.
  const isShown = isSecret ? isApiServer : copies.length > 0;
  light(subject.parts, program, isUnready && isShown ? warning(words.notReady) : {});
}

/** Lights a program on each worker if it runs on every node, and otherwise in the control plane. */
export function lightCopies(context: PictureContext, program: string): void {
  const { subject, world } = context;
  const workers = allHostsOf(world.spec).flatMap(({ name, role }) => (role === 'worker' ? name : []));
  if (program !== 'kubelet' && program !== 'kube-proxy') lightComponent(context, program);
  else
    for (const host of workers.length > 0 ? workers : controlPlaneHosts(world))
      light(subject.parts, `${host}/${program}`, {});
}

/** Shows whether the learner's kubectl can change the cluster. */
export function lightKubectl(context: PictureContext): void {
  const { subject, words, world } = context;
  const goals = [...take(context, 'apiWritable'), ...take(context, 'answers', ({ path }) => !path.includes('/nodes/'))];
  const state = worstOf(
    running(world, 'kube-apiserver').length === 0 && broken(words.noAnswer),
    goals.some(isUnmet) && broken(words.fails),
    goals.some(({ isMet }) => isMet) && good(words.works),
  );
  light(subject.parts, 'kubectl', state);
}

/** Lights the scheduler and the controllers, and shows one that runs without a watch on the API server. */
export function lightWatches(context: PictureContext): void {
  const { words, world, isSecret, subject } = context;
  const { calls } = world.kernel.state;
  const watching = new Set<string>();
  for (const server of running(world, 'kube-apiserver'))
    for (const { call } of memoryOf(server, 'kube-apiserver')?.watchers.values() ?? []) {
      const caller = calls.get(call)?.caller;
      if (caller?.paused === false) watching.add(caller.program);
    }
  lightComponent(context, 'kube-apiserver');
  for (const program of ['kube-scheduler', 'kube-controller-manager']) {
    lightComponent(context, program);
    if (!isSecret && !watching.has(program) && running(world, program).length > 0)
      light(subject.parts, program, broken(words.noWatch));
  }
}

/** @param unit  the systemd unit of an etcd that the learner sets up; without it, the cluster's own */
export function lightEtcd(context: PictureContext, unit?: string): void {
  const { words, world, isSecret, subject } = context;
  const { state } = world.kernel;
  const hosts = controlPlaneHosts(world);
  const servers = etcdServersOf(state).filter(
    ({ host, name, isPaused, isInPod }) =>
      !isPaused && !isInPod && (unit === undefined ? hosts.includes(host) : name === unit),
  );
  const leader = servers.find(({ role }) => role === 'leader');
  const firstHost = unit === undefined ? state.hosts.get(hosts[0] ?? '') : undefined;
  const store = (leader ?? servers[0])?.disk.store ?? (firstHost && etcdDiskOf(state, firstHost)?.store);
  // A member has no name until it has started, and kubectl knows nothing of it.
  const all = [...(store?.members.values() ?? [])].filter(({ name }) => name !== '' || !isSecret);
  const members = all.sort((a, b) => ((a.name || '~') < (b.name || '~') ? -1 : 1));
  const following = servers.filter((server) => leader && server.leader === leader.disk.memberId).length;
  const goals =
    unit === undefined ? take(context, 'etcdHealthy') : take(context, 'etcdUnit', (goal) => goal.unit === unit);
  const leads = unit === undefined ? take(context, 'etcdLeader').filter(isUnmet) : [];
  const count = words.votesOf(following, members.length);
  const alarm = store?.alarms[0]?.alarm;
  const whole = isSecret
    ? worstOf((goals.some(isUnmet) || leads.length > 0) && warning(words.goalOpen))
    : worstOf(
        servers.length === 0 && broken(unit === undefined ? words.down : words.notStarted),
        !leader && broken(words.noLeader),
        alarm !== undefined && broken(alarm),
        goals.some(isUnmet) && warning(count),
        leads.length > 0 && warning(words.stillLeads(leader?.host ?? '')),
        good(members.length > 1 ? count : words.up),
      );
  const copies = members.map(({ id, name }): Copy => {
    const server = servers.find(({ disk }) => disk.memberId === id);
    const host = server?.host ?? name;
    const part = state.hosts.has(host) ? `${host}/etcd` : undefined;
    const own = { key: part ?? id, id: part, name: name || words.newMember, detail: '', isLit: true, isLeader: false };
    if (isSecret) return { ...own, ...unrevealed };
    if (!server) return { ...own, ...broken(name === '' ? words.notStarted : words.down) };
    const voted = leader ? undefined : members.find((member) => member.id === server.vote)?.name;
    return {
      ...own,
      health: server.leader === undefined ? 'working' : 'good',
      word: server.role,
      detail: voted ? words.voted(voted) : '',
      isLeader: server === leader,
    };
  });
  if (copies.length > 0 || unit !== undefined) subject.members = copies;
  const term = leader && members.length > 1 ? words.term(leader.term) : '';
  light(subject.parts, 'etcd', { ...whole, detail: isSecret ? '' : (unit ?? term) });
}

/** The keys of etcd that the goals are about. */
export function keysCard(context: PictureContext): Card {
  const { words, isSecret } = context;
  const goals = take(context, 'etcdKey');
  const wrong = goals.filter(isUnmet);
  return card('tag', 'etcd', words.keys(goals.length), {
    ...(wrong.length > 0 ? broken(words.wrongKeys(wrong.length)) : good(words.asWanted)),
    detail: isSecret ? '' : ((wrong[0] ?? goals[0])?.predicate.key ?? ''),
  });
}
