/** The components of the control plane, and what the learner's kubectl gets from them. */
import { hasUnsyncedCache, hasWatch } from '../../../../sim/cluster/observe/components.ts';
import { etcdDiskOf, etcdServersOf } from '../../../../sim/cluster/observe/etcd.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import { hasKubeconfig, kubectlConnectionError } from '../../../../sim/cluster/observe/requests/kubectl-connection.ts';
import type { Process } from '../../../../sim/cluster/world.ts';
import { isPart } from '../../../cluster/cluster-map.ts';
import type { PartView } from '../../../cluster/parts-view.ts';
import { partOfProgram } from '../../../cluster/stand-ins.ts';
import { hostsOf } from '../../subject/hosts.ts';
import { type Component, isTrouble, type Note, type Place } from '../scene.ts';
import { type Context, failedRequests, type Noted, namesIn, noteOf, type State, stateOfPart } from './context.ts';
import { programTones } from './programs.ts';

interface Copy extends State {
  readonly host: string;
  readonly isLeader: boolean;
}

export function youOf(context: Context): Noted<Place> {
  const { isBeingBuilt, view, words, world } = context;
  const you: Place = { key: 'kubectl', name: words.you, tone: 'plain', standsFor: ['kubectl', 'node/laptop'] };
  const servers = partsOf(context, 'kube-apiserver');
  const isBooting = view.pods.length === 0 && servers.every(({ state }) => state === 'notStarted');
  if (isBooting || (isBeingBuilt && !hasKubeconfig(world.kernel.state))) return { place: you, notes: [] };
  const failed = failedRequests(context);
  const isRefused =
    servers.some(({ state }) => state === 'refuses') && servers.every(({ health }) => health !== 'good');
  const error =
    shortError(kubectlConnectionError(world.kernel)) ||
    (isRefused && 'Error from server') ||
    (failed.some((goal) => goal.kind === 'answers' && !goal.path.includes('/nodes/')) && words.fails) ||
    (failed.some(({ kind }) => kind === 'apiWritable') && words.changesFail);
  if (!error) return { place: you, notes: [] };
  return { place: { ...you, tone: 'failing' }, notes: [noteOf({ tone: 'failing', text: `kubectl: ${error}` })] };
}

/** Without the dates, addresses and guesses in an error about a certificate. */
function shortError(error: string | undefined): string | undefined {
  return error
    ?.replace(/^.*(?=x509: )/, '')
    .replace(/(?<=is )valid for .*, not /, 'not valid for ')
    .replace(/(: current time| \(possibly| because).*/, '');
}

export function apiServerOf(context: Context): Noted<Component> {
  const { words, world } = context;
  const server = componentOf(context, 'kube-apiserver', 'API server');
  const isUnready = processesRunning(world.kernel.state, 'kube-apiserver').filter(isAlive).some(hasUnsyncedCache);
  // `kubectl get pods` shows this, so it is no secret.
  return isUnready && !isTrouble(server.place) ? withState(server, { tone: 'waiting', text: words.notReady }) : server;
}

/** The scheduler or the controller manager. Each is useless without a watch, even if it runs. */
export function watcherOf(context: Context, program: string, name: string): Noted<Component> {
  const { entries, words, world } = context;
  const component = componentOf(context, program, name);
  const standIn = partsOf(context, program).find((part) => part.standIn)?.standIn;
  if (standIn) {
    const standsFor = [...(component.place.standsFor ?? []), partOfProgram(standIn)];
    return {
      place: {
        key: program,
        name: standIn.file,
        tone: programTones[standIn.state],
        copies: [],
        standsFor,
        isProgram: true,
      },
      notes: [],
    };
  }
  // The component waits for the API server or for its lease, which is not its own fault.
  if (component.place.tone === 'waiting') return { place: { ...component.place, tone: 'plain' }, notes: [] };
  if (component.place.tone !== 'well' || !entries.includes('watches')) return component;
  return hasWatch(world.kernel.state, program)
    ? component
    : withState(component, { tone: 'waiting', text: words.noWatch });
}

/** The members of an etcd by its own list, sorted by their machines. @param unit  without it, the cluster's etcd */
function membersOf(context: Context, unit: string | undefined) {
  const { words, world } = context;
  const { state } = world.kernel;
  const hosts = hostsOf(world, 'controlPlane');
  const servers = etcdServersOf(state).filter(
    ({ host, name, isPaused, isInPod }) => !isPaused && !isInPod && (unit ? name === unit : hosts.includes(host)),
  );
  const leader = servers.find(({ role }) => role === 'leader');
  const firstHost = unit ? undefined : state.hosts.get(hosts[0] ?? '');
  const store = (leader ?? servers[0])?.disk.store ?? (firstHost && etcdDiskOf(state, firstHost)?.store);
  const members = [...(store?.members.values() ?? [])].map(({ id, name }): Copy => {
    const server = servers.find(({ disk }) => disk.memberId === id);
    // A member has no name until it has started.
    const host = server?.host ?? (name || words.newMember);
    const tone = !server ? 'failing' : server.leader === undefined ? 'waiting' : 'well';
    const part = partsOf(context, 'etcd').find((each) => each.host === host && each.health !== 'good');
    const text = server ? words.noLeader : part && !unit ? stateOfPart(context, part).text : words.notRunning;
    return { host, tone, text, isLeader: !!server && server === leader };
  });
  const listed = members.sort((a, b) => a.host.localeCompare(b.host));
  return { listed, leader, alarm: store?.alarms[0]?.alarm, isRunning: servers.length > 0 };
}

/** The cluster's etcd, or that of the systemd unit in the entry `etcd/UNIT`. */
export function etcdOf(context: Context): Noted<Component> {
  const { entries, isSecret, words } = context;
  const [unit] = namesIn(context, 'etcd');
  const { alarm, isRunning, leader, listed } = membersOf(context, unit);
  const unstarted: Copy = { host: '', tone: 'plain', text: words.notStarted, isMissing: true, isLeader: false };
  const copies = unit && listed.length === 0 ? [unstarted] : unit || listed.length > 1 ? listed : undefined;
  const etcd = componentOf(context, 'etcd', 'etcd', copies);
  const isSubject = entries.some((entry) => /^(etcd|copies\/etcd)(\/|$)/.test(entry));
  if (isSecret) return isSubject && !unit ? { ...etcd, notes: unreadyMirrorsOf(context, 'etcd') } : etcd;
  if (!isRunning) return etcd;
  if (!leader) return withState({ ...etcd, notes: [] }, { tone: 'failing', text: words.noLeader });
  if (alarm !== undefined) return withState(etcd, { tone: 'failing', text: `alarm ${alarm}` });
  if (listed.length < 2 || !isSubject) return etcd;
  const text = words.votes(listed.filter(({ tone }) => tone === 'well').length, listed.length, leader.host);
  return { ...etcd, notes: [...etcd.notes, noteOf({ tone: 'plain', text }, 'etcd')] };
}

/** What `kubectl get pods` says about a program's static pods. */
function unreadyMirrorsOf({ view, words }: Context, program: string): Note[] {
  return view.pods
    .filter((pod) => isPart(pod) && pod.name.startsWith(program) && pod.health !== 'good')
    .slice(0, 1)
    .map(({ name, state }) =>
      noteOf({ tone: 'waiting', text: `${name} ${state === 'Running' ? words.notReady : state}` }, program),
    );
}

function isAlive({ exitCode, ownNetwork, paused }: Process): boolean {
  return exitCode === undefined && !paused && !ownNetwork;
}

function partsOf({ view }: Context, program: string): PartView[] {
  return view.nodes.flatMap(({ parts }) => parts.filter(({ name }) => name === program));
}

function withState({ notes, place }: Noted<Component>, state: State): Noted<Component> {
  return { place: { ...place, tone: state.tone }, notes: [noteOf(state, place.key), ...notes] };
}

/** The other copies take over, so a component is well while one of them is. */
function componentOf(context: Context, program: string, name: string, members?: readonly Copy[]): Noted<Component> {
  const { isBeingBuilt, isSecret } = context;
  const parts = partsOf(context, program);
  const standsFor = [program, ...parts.flatMap(({ host, id }) => [id, `pod/kube-system/${program}-${host}`])];
  const copies =
    members ??
    parts.map((part): Copy => ({ ...stateOfPart(context, part), host: part.host, isLeader: !!part.isLeader }));
  const isMissing = (isBeingBuilt || !isSecret) && copies.every((copy) => copy.isMissing);
  const plain: Component = { key: program, name, id: parts[0]?.id, tone: 'plain', isMissing, copies: [], standsFor };
  if (isSecret) return { place: plain, notes: [] };
  const well = copies.filter(({ tone }) => tone === 'well');
  const first = well.find(({ isLeader }) => isLeader) ?? well[0] ?? copies.find(isTrouble);
  const signs = copies.map(({ isLeader, tone }) => ({ tone, isLeader: isLeader && tone === 'well' }));
  return {
    place: {
      ...plain,
      id: parts.find(({ host }) => host === first?.host)?.id ?? plain.id,
      tone: first?.tone ?? 'plain',
      copies: copies.length > 1 ? signs : [],
    },
    notes: troubleOf(context, copies).map((state) => noteOf(state, program)),
  };
}

/** The first trouble of the copies, with the machines that have it. It is red only if no copy works. */
function troubleOf({ words }: Context, copies: readonly Copy[]): State[] {
  const first = copies.find(isTrouble);
  if (!first) return [];
  const hosts = copies.filter(({ text }) => text === first.text).map(({ host }) => host);
  const text = hosts.length === copies.length ? first.text : words.on(first.text, hosts.join(', '));
  return [{ text, tone: copies.some(({ tone }) => tone === 'well') ? 'waiting' : first.tone }];
}
