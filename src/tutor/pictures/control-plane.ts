/** The control plane, in which everything links to the API server, and the members of etcd. */
import type { ApiServer } from '../../sim/apiserver/memory.ts';
import { NONE } from '../../sim/etcd/raft-message.ts';
import type { EtcdMemory } from '../../sim/etcd/server-memory.ts';
import type { Process } from '../../sim/kernel/state.ts';
import { etcdDiskOf } from '../../sim/observe.ts';
import { allHostsOf, type World } from '../../sim/world.ts';
import type { Health } from '../view.ts';
import { type Box, type Link, plainLink, type State, untold } from './picture.ts';
import { box, broken, good, isUnmet, type Sight, take, worstOf } from './sight.ts';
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

/** One box for the copies of a component on all control-plane machines. */
function componentBox(sight: Sight, program: string, name: string): Box {
  const { words, world, isSecret } = sight;
  const hosts = controlPlaneHosts(world);
  const processes = running(world, program);
  const up = hosts.filter((host) => processes.some((each) => each.host === host));
  const pod = take(sight, 'podsReady', ({ selector }) => selects(selector, { component: program }));
  const id = `${(isSecret ? hosts : [...up, ...hosts])[0]}/${program}`;
  if (isSecret) return box('', name, { id });
  if (up.length === 0) return box('', name, { id, ...broken(words.down) });
  if (pod.some(isUnmet)) return box('', name, { id, health: 'warning', word: words.notReady });
  if (hosts.length === 1) return box('', name, { id, ...good(words.up) });
  // The others take over, so one that is down is no trouble in itself.
  const members = hosts.map((host): Health => (up.includes(host) ? 'good' : 'off'));
  return box('', name, { id, members, ...good(words.upOf(up.length, hosts.length)) });
}

export function apiServerBox(sight: Sight): Box {
  return componentBox(sight, 'kube-apiserver', 'API server');
}

/** kubectl, with a link that says whether it can change the cluster. */
export function kubectlBox(sight: Sight): Box {
  const { words, world } = sight;
  const goals = [...take(sight, 'apiWritable'), ...take(sight, 'answers', ({ path }) => !path.includes('/nodes/'))];
  const state = worstOf(
    running(world, 'kube-apiserver').length === 0 && broken(words.noAnswer),
    goals.some(isUnmet) && broken(words.fails),
    goals.some(({ isMet }) => isMet) && good(words.works),
  );
  return box('', 'kubectl', { link: { ...plainLink, ...state } });
}

/** kubectl → load balancer → API server → etcd. */
export function requestChain(sight: Sight): Box[] {
  const balancer = allHostsOf(sight.world.spec).find(({ role }) => role === 'balancer');
  return [
    kubectlBox(sight),
    ...(balancer ? [box('', sight.words.balancer, { id: `${balancer.name}/haproxy` })] : []),
    apiServerBox(sight),
    etcdBoxes(sight)[0],
  ];
}

/** scheduler → API server ← controllers. */
export function watchChain(sight: Sight): Box[] {
  const { words, world, isSecret } = sight;
  const { calls } = world.kernel.state;
  const watching = new Set<string | undefined>();
  for (const server of isSecret ? [] : running(world, 'kube-apiserver'))
    for (const { call } of (server.memory as ApiServer).watchers.values())
      watching.add(calls.get(call)?.caller.program);
  const watch = (program: string, direction: Link['direction']): Link => ({
    direction,
    ...(isSecret ? untold : watching.has(program) ? good(words.watches) : broken(words.noWatch)),
  });
  return [
    { ...componentBox(sight, 'kube-scheduler', 'scheduler'), link: watch('kube-scheduler', 'forward') },
    { ...apiServerBox(sight), link: watch('kube-controller-manager', 'back') },
    { ...componentBox(sight, 'kube-controller-manager', words.controllers), link: undefined },
  ];
}

/**
 * A box for etcd as a whole, then one for each member.
 * @param unit  the systemd unit of an etcd that the learner sets up; without it, the cluster's own
 */
export function etcdBoxes(sight: Sight, unit?: string): [Box, ...Box[]] {
  const { words, world, isSecret } = sight;
  const { state } = world.kernel;
  const hosts = controlPlaneHosts(world);
  const servers = running(world, 'etcd').flatMap(({ host, name, memory }) => {
    const { server } = memory as EtcdMemory;
    return server && (unit === undefined ? hosts.includes(host) : name === unit) ? [{ host, ...server }] : [];
  });
  const leader = servers.find(({ raft }) => raft.role === 'leader');
  const firstHost = unit === undefined ? state.hosts.get(hosts[0] ?? '') : undefined;
  const store = (leader ?? servers[0])?.disk.store ?? (firstHost && etcdDiskOf(state, firstHost)?.store);
  const members = [...(store?.members.values() ?? [])].sort((a, b) => (a.name || '~').localeCompare(b.name || '~'));
  const following = servers.filter(({ raft }) => raft.lead !== NONE && raft.lead === leader?.disk.memberId).length;
  const goals = unit === undefined ? take(sight, 'etcdHealthy') : take(sight, 'etcdUnit', (goal) => goal.unit === unit);
  const leads = unit === undefined ? take(sight, 'etcdLeader').filter(isUnmet) : [];
  const hasFile = take(sight, 'file', ({ path }) => unit === undefined && path.includes('etcd')).some(isUnmet);
  const count = words.membersOf(following, members.length);
  const alarm = store?.alarms[0]?.alarm;
  const whole = isSecret
    ? worstOf(goals.some(isUnmet) && broken(words.unhealthy))
    : worstOf(
        servers.length === 0 && broken(unit === undefined ? words.down : words.notStarted),
        !leader && broken(words.noLeader),
        alarm !== undefined && broken(alarm),
        (following < members.length || goals.some(isUnmet)) && { health: 'warning', word: count },
        hasFile && { health: 'warning', word: words.needsChange },
        good(members.length > 1 ? count : words.up),
      );
  const boxes = members.map(({ id, name }): Box => {
    const server = servers.find(({ disk }) => disk.memberId === id);
    const host = server?.host ?? name;
    const own = { id: state.hosts.has(host) ? `${host}/etcd` : undefined, link: peerLink };
    if (isSecret) return box('', name || '?', own);
    if (!server) return box('', name || '?', { ...own, ...broken(name === '' ? words.notStarted : words.down) });
    const { role, term, vote, lead } = server.raft;
    const voted = members.find((member) => member.id === vote)?.name;
    const isWrongLeader = role === 'leader' && leads.length > 0;
    const health = isWrongLeader ? 'warning' : lead === NONE ? 'working' : 'good';
    const detail = role === 'follower' && voted ? words.voted(voted) : words.term(term);
    const standing: State = { health, word: isWrongLeader ? words.mustNotLead : role };
    return box('', name, { ...own, ...standing, detail });
  });
  const id = unit === undefined ? `${(isSecret ? undefined : leader?.host) ?? hosts[0]}/etcd` : undefined;
  return [box(unit === undefined ? '' : 'etcd', unit ?? 'etcd', { ...whole, id, link: undefined }), ...boxes];
}

const peerLink: Link = { ...untold, direction: 'both' };

/** The keys of etcd that the goals are about. */
export function keysBox(sight: Sight): Box {
  const { words, isSecret } = sight;
  const goals = take(sight, 'etcdKey');
  const wrong = goals.filter(isUnmet);
  return box('', words.keys(goals.length), {
    ...(wrong.length > 0 ? broken(words.wrongKeys(wrong.length)) : good(words.asWanted)),
    members: goals.map(({ isMet }): Health => (isMet ? 'good' : 'broken')).sort((a, b) => b.localeCompare(a)),
    detail: isSecret ? '' : (wrong[0]?.predicate.key ?? ''),
  });
}
