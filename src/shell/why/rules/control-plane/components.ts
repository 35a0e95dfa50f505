/** Explains why a machine or a control plane component does not work. */

import { etcdClusterWithId } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { clusterDisk, etcdDiskOf } from '../../../../sim/cluster/observe/etcd.ts';
import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { runs } from '../../../../sim/cluster/observe/processes.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Node } from '../../../../sim/k8s/api/types.ts';
import { swapsOf } from '../../../../sim/kernel/files/swap.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import {
  inputOfKind,
  isKubeletConfigFile,
  lastCaRemoval,
  lastChangeToCloud,
  lastChangeToControlPlaneFile,
  lastChangeToEtcd,
  lastChangeToFile,
  lastChangeToKubeProxy,
  lastChangeToNetwork,
  lastChangeToObject,
  lastChangeToProcess,
  lastClockFault,
  lastDataDirectoryRemoval,
  lastLinkFault,
  lastMachineFault,
  lastUnitDisable,
  lastUnitStop,
} from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import {
  componentsStartedByHand,
  etcdHostsOf,
  type Finding,
  finding,
  hasLeft,
  hostsIn,
  type Investigation,
  machineOfNode,
  machinesOf,
  nodeOfMachine,
  once,
  processOf,
  proven,
  remark,
  type Statement,
  withRetired,
} from '../../core/finding.ts';
import { clientError, clientOf } from '../../readers/clients.ts';
import { errorIn, lastLine, lastWordsOf } from '../../readers/log-lines.ts';
import { type Retired, retiredFlags } from '../../retired/then-and-now.ts';
import { whyNoPlugin } from '../network/pod-network.ts';
import { whyFirewallOnWay } from '../network/test-packets.ts';
import { aboutLeft, whyNotJoined } from './bare-machines.ts';
import { whyUninitialized } from './cloud.ts';
import { whyDenied } from './denied.ts';
import { whyLostLog, whyOtherCluster } from './etcd-data.ts';
import { whyOtherName } from './identities.ts';
import { whyPressure } from './pressure.ts';
import { MANIFESTS, whyNeverRan, whyNotMounted, whyOtherDirectory, whyTwoManifests } from './static-pods.ts';
import { whyNoCertificate, whyNoLease } from './waiting.ts';

/** Components that run as static pods. */
const STATIC_POD_COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];

/**
 * @param nodeOrHost  the name of a Node or of its machine
 * @returns undefined if the node is Ready and schedulable
 */
export function whyNode(context: Investigation, nodeOrHost: string): Finding | undefined {
  const name = nodeOfMachine(context, nodeOrHost);
  const host = machineOfNode(context, name);
  return once(context, `node ${name}`, () => {
    const node = objectsOf(context.state, 'nodes').find(({ metadata }) => metadata.name === name) as Node | undefined;
    if (context.state.hosts.get(name)?.files.size === 0)
      return finding({ kind: 'noMachine', subject: machineRef(name) }, lastChangeToCloud(context, 'machines', name));
    if (hasLeft(context, host)) return aboutLeft(context, host);
    const notJoined = whyNotJoined(context, host);
    if (notJoined !== undefined) return notJoined;
    if (node === undefined && context.state.hosts.get(host)?.powered === false)
      return whyComponent(context, host, 'kubelet');
    if (node === undefined)
      return finding(
        { kind: 'nodeGone', subject: machineRef(name) },
        whyNoCertificate(context, processOf(context, host, 'kubelet')) ??
          lastChangeToObject(context, { resource: 'nodes', namespace: '', name, isDeletion: true }) ??
          whyComponent(context, host, 'kubelet'),
      );
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status === 'True' && node?.spec?.unschedulable === true)
      return finding(
        { kind: 'nodeCordoned', subject: machineRef(name) },
        proven(lastChangeToObject(context, { resource: 'nodes', namespace: '', name, field: 'unschedulable' })),
      );
    if (ready?.status === 'False' && ready.message?.includes('reason:NetworkPluginNotReady') === true)
      return finding(
        { kind: 'nodeNotReady', subject: machineRef(name), error: ready.message ?? '' },
        whyNoPlugin(context, host),
      );
    const cause = deepest(whyComponent(context, host, 'kubelet'), whyPressure(context, host, node));
    if (ready?.status === 'True')
      return cause ?? deepest(whyUninitialized(context, node), whyWrongAddress(context, host, node));
    const message = ready?.message ?? '';
    return finding(
      { kind: 'nodeNotReady', subject: machineRef(name), error: message },
      cause ??
        whyComponent(context, host, 'containerd') ??
        lastChangeToFile(context, host, (path) => path.startsWith('/etc/')),
    );
  });
}

/** `--node-ip` names an address that the machine does not have. */
function whyWrongAddress(context: Investigation, host: string, { metadata, status }: Node): Finding | undefined {
  const own = context.state.hosts.get(host)?.ip;
  const reported = (status?.addresses ?? []).filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
  const input =
    own === undefined || reported.length === 0 || reported.includes(own)
      ? undefined
      : lastChangeToFile(context, host, isKubeletConfigFile);
  return (
    input &&
    finding(
      { kind: 'wrongAddress', subject: machineRef(metadata.name), address: reported.join(', '), own: own ?? '' },
      input,
    )
  );
}

/** @returns undefined if at least one instance works, which is enough for schedulers and controller managers */
export function whyNoInstance(context: Investigation, program: string): Finding | undefined {
  const hosts = machinesOf(context).filter(
    ({ role, name }) => role === 'controlPlane' || componentsStartedByHand(context, name).includes(program),
  );
  const findings = hosts.map(({ name }) => whyComponent(context, name, program));
  return findings.every((each) => each !== undefined) ? findings[0] : undefined;
}

/** @returns undefined if the component runs and works */
export function whyComponent(context: Investigation, host: string, program: string): Finding | undefined {
  const component = `${host}/${program}`;
  return once(context, component, () => {
    const idle = whyIdle(context, host, program);
    const process = processOf(context, host, program);
    if (idle !== undefined || process === undefined) return idle;
    return program === 'etcd'
      ? (whyOtherCluster(context, host) ?? whyNoQuorum(context, host))
      : (whyCutOff(context, process) ?? whyWithoutService(context, process));
  });
}

/** @returns undefined if the component runs and hears of changes, whatever the others do */
function whyIdle(context: Investigation, host: string, program: string): Finding | undefined {
  const component = `${host}/${program}`;
  const subject = componentRef(program, host);
  if (context.state.hosts.get(host)?.powered === false)
    return finding(
      { kind: 'hostOff', subject: machineRef(host) },
      inputOfKind(context, 'power', host) ?? lastChangeToCloud(context, 'machines', host),
    );
  const process = processOf(context, host, program);
  if (process === undefined) return whyNotRunning(context, host, program);
  if (process.paused)
    return finding({ kind: 'componentFrozen', subject }, proven(lastChangeToProcess(context, component)));
  if (process.isStalled)
    return finding({ kind: 'componentStalled', subject }, proven(lastChangeToProcess(context, component)));
  return undefined;
}

function whyNotRunning(context: Investigation, host: string, program: string): Finding {
  const subject = componentRef(program, host);
  const isRegistered = objectsOf(context.state, 'nodes').some(
    ({ metadata }) => metadata.name === nodeOfMachine(context, host),
  );
  if (program === 'kube-proxy' && !isRegistered)
    return finding({ kind: 'componentGone', subject }, whyNode(context, host));
  const { files } = context.state.hosts.get(host) ?? {};
  const path = `${MANIFESTS}/${program}.yaml`;
  const isProcess = files?.has(unitFile(program)) === true || componentsStartedByHand(context, host).length > 0;
  if (!STATIC_POD_COMPONENTS.includes(program) || (files?.has(path) !== true && isProcess)) {
    const input = lastUnitStop(context, host, program) ?? whyNotStarted(context, host, program);
    return finding({ kind: 'componentGone', subject }, input ?? whyExited(context, host, program));
  }
  const kubelet = processOf(context, host, 'kubelet');
  const input = lastChangeToFile(context, host, (changed) => changed === path);
  if (files?.has(path) !== true) return finding({ kind: 'manifestGone', subject, path }, proven(input));
  if (kubelet !== undefined && kubelet.memory.manifests.get(path)?.uid === '') {
    const line = lastLine(context, host, 'kubelet', (text) => text.includes(path));
    return finding(
      { kind: 'componentGone', subject },
      finding({ kind: 'manifestWrong', subject, error: errorIn(line) }, input),
    );
  }
  return finding(
    { kind: 'componentGone', subject },
    whyIdle(context, host, 'kubelet') ??
      deepest(whyOtherDirectory(context, host), whyTwoManifests(context, host, program)) ??
      whyNeverRan(context, host, program, input) ??
      whyExited(context, host, program),
  );
}

/** systemd cannot execute the program, or was not told to start it at boot. */
function whyNotStarted(context: Investigation, host: string, program: string): Finding | undefined {
  const unit = unitStatus(context.kernel, host, program);
  if (unit?.exitCode === CANNOT_EXECUTE) {
    const [binary = ''] = unit.definition.execStart.split(' ');
    const line = lastLine(context, host, '', (text) => text.includes(`Failed at step EXEC spawning ${binary}:`));
    const kind = line.endsWith('Permission denied') ? 'notExecutable' : 'noBinary';
    return finding(
      { kind, subject: componentRef(unit.name), path: binary },
      lastChangeToFile(context, host, (path) => path === binary || path.includes(`/${unit.name}`)),
    );
  }
  if (unit === undefined || unit.enabled || unit.startedAtMs > 0) return undefined;
  return finding(
    { kind: 'notEnabled', subject: machineRef(host), unit: program },
    proven(lastUnitDisable(context, host, program)),
  );
}

/** The exit status with which systemd reports that. */
const CANNOT_EXECUTE = 203;

function unitFile(program: string): string {
  return `/etc/systemd/system/${program}.service`;
}

/** A program may go on writing for this long after the signal that ends it. */
const SHUTDOWN_US = 5 * SECOND;

/** The last words of a component, of any level, and what has led to them. An error among them explains more than what follows it. */
function whyExited(context: Investigation, host: string, program: string): Finding | undefined {
  const words = lastWordsOf(context, host, program);
  const last = words.at(-1);
  const signal = lastChangeToProcess(context, `${host}/${program}`);
  if (last === undefined) return latest(whyItSays(context, host, program, ''), signal);
  const lastLogged: Statement = { kind: 'lastLogged', subject: componentRef(program, host), error: errorIn(last.text) };
  if (signal?.atUs !== undefined && signal.atUs > last.at - SHUTDOWN_US) return finding(lastLogged, signal);
  const complaint = words.findLast(({ text }) => isComplaint(text));
  const found = whyItSays(context, host, program, (complaint ?? last).text);
  if (found === undefined || complaint === last) return found;
  if (complaint === undefined) return finding(lastLogged, ...found.because);
  return { ...found, because: [...found.because, remark(lastLogged)] };
}

/** @param line  of the component's log; without one, only the input that has changed a file that it reads is returned */
function whyItSays(context: Investigation, host: string, program: string, line: string): Finding | undefined {
  const says: Statement = { kind: 'componentSays', subject: componentRef(program, host), error: errorIn(line) };
  const lostLog = program === 'etcd' ? whyLostLog(context, host, line) : undefined;
  if (lostLog !== undefined) return finding(says, ...lostLog);
  // An API server does not start without the etcd member of its machine.
  const needsOwnEtcd = line.includes('storage factory') && hasOwnEtcd(context, host);
  const member = needsOwnEtcd ? whyComponent(context, host, 'etcd') : undefined;
  if (member !== undefined) return finding(says, member);
  const manifest = context.state.hosts.get(host)?.files.get(`${MANIFESTS}/${program}.yaml`)?.content ?? '';
  const retired = retiredFlags(program, `${line}\n${manifest}`);
  const isRead = (path: string) =>
    path.startsWith('/etc/kubernetes/') ||
    (path.includes(program) && !SET_ASIDE.test(path)) ||
    (line.includes('swap') && /swaps|fstab/.test(path));
  const input =
    whyNotMounted(context, host, program, line) ??
    lastChangeToFile(context, host, (path) => line.includes(path)) ??
    lastChangeToFile(context, host, (path) => path === unitFile(program)) ??
    latest(
      lastChangeToFile(context, host, isRead),
      lastMachineFault(context, host),
      program === 'kube-proxy' ? lastChangeToKubeProxy(context) : undefined,
      program === 'etcd' ? latest(lastChangeToEtcd(context), lastDataDirectoryRemoval(context, host)) : undefined,
    );
  if (line === '') return input;
  return withRetired(finding(says, input, line.includes('swap') ? swapAtBoot(context, host) : undefined), retired);
}

/** Where users keep the manifest of a component that they have stopped. */
const SET_ASIDE = /^\/(root|home|tmp)\/.*\.ya?ml$/;

function hasOwnEtcd(context: Investigation, host: string): boolean {
  const startedByHand = componentsStartedByHand(context, host);
  return startedByHand.length === 0 || startedByHand.includes('etcd');
}

/** `swapoff` lasts only until the next boot. */
function swapAtBoot({ state }: Investigation, host: string): Finding | undefined {
  const [, line = ''] = swapsOf(state.hosts.get(host)?.files.get('/etc/fstab')?.content ?? '').split('\n');
  const [device = ''] = line.split(/\s/);
  if (device === '') return undefined;
  return {
    ...remark({ kind: 'swapAtBoot', subject: machineRef(host), device }),
    command: `ssh ${host} cat /etc/fstab`,
  };
}

/** The retired flags with which a running component was started. */
export function retiredInUse(context: Investigation, host: string, program: string): readonly Retired[] {
  return retiredFlags(program, processOf(context, host, program)?.args.join(' ') ?? '');
}

/** Explains why a member's cluster cannot decide: more than half of its voters must run, reach each other and elect a leader. */
function whyNoQuorum(context: Investigation, host: string): Finding | undefined {
  const { state } = context;
  const machine = state.hosts.get(host);
  const own = machine && etcdDiskOf(state, machine);
  const id = (own?.initialized === true ? own : clusterDisk(state))?.clusterId;
  return once(context, `quorum ${id}`, () => {
    const cluster = etcdClusterWithId(state, id);
    if (cluster === undefined) return undefined;
    const voters = cluster.seats.filter(({ isVoter }) => isVoter);
    const silent = voters.filter(({ isUp }) => !isUp);
    const alive = voters.length - silent.length;
    if (alive >= cluster.needed) {
      if (cluster.leader !== undefined) return undefined;
      const inputs = voters.flatMap((one) => [
        lastMachineFault(context, one.host),
        ...voters.map((other) => lastLinkFault(context, one.host, other.host)),
      ]);
      return finding({ kind: 'noLeader' }, whyPeersBlocked(context) ?? latest(...inputs));
    }
    const started = silent.filter(({ role, host }) => role !== 'unstarted' && state.hosts.has(host));
    return finding(
      { kind: 'noQuorum', alive, members: voters.length },
      ...started.map((seat) => whyComponent(context, seat.host, 'etcd')),
      started.length < silent.length ? lastChangeToEtcd(context) : undefined,
    );
  });
}

/** The first firewall rule that keeps an etcd member from one of its peers. */
function whyPeersBlocked(context: Investigation): Finding | undefined {
  for (const { name } of hostsIn(context))
    for (const {
      addresses: [address],
    } of processOf(context, name, 'etcd')?.memory?.server?.peers.values() ?? []) {
      const blocked = address === undefined ? undefined : whyFirewallOnWay(context, name, address);
      if (blocked !== undefined) return blocked;
    }
  return undefined;
}

/** etcd with the NOSPACE alarm: reads work, writes fail. */
export function whyEtcdFull(context: Investigation): Finding | undefined {
  const full = hostsIn(context).find(
    (host) =>
      etcdDiskOf(context.state, host)?.store.alarms.some(({ alarm }) => alarm === 'NOSPACE') &&
      etcdHostsOf(context).includes(host.name),
  );
  if (full === undefined) return undefined;
  return finding(
    { kind: 'etcdFull', subject: componentRef('etcd', full.name) },
    lastChangeToFile(context, full.name, (path) => path === `${MANIFESTS}/etcd.yaml`),
  );
}

/** Finds cut links from this machine to the control plane, in either direction. */
function whyCutOff(context: Investigation, { host }: Process): Finding | undefined {
  const others = machinesOf(context).filter(
    ({ role, name }) => (role === 'controlPlane' || role === 'balancer') && name !== host,
  );
  const cut = others.filter(({ name }) => isCut(context, host, name) || isCut(context, name, host));
  const [first] = cut;
  if (first === undefined || cut.length < others.length) return undefined;
  const [from, to] = isCut(context, host, first.name) ? [host, first.name] : [first.name, host];
  return finding(
    { kind: 'cutOff', subject: machineRef(from), to: machineRef(to) },
    proven(lastLinkFault(context, from, to)),
  );
}

function isCut({ state }: Investigation, from: string, to: string): boolean {
  return state.network.links.get(`${from}>${to}`)?.cut === true;
}

/** The process runs, but the API server or etcd it needs does not, or rejects it. */
function whyWithoutService(context: Investigation, process: Process): Finding | undefined {
  const { host, program } = process;
  if (program === 'kube-apiserver')
    return (
      (hasOwnEtcd(context, host) ? whyComponent(context, host, 'etcd') : undefined) ?? whyNotServing(context, process)
    );
  return (
    whyNoInstance(context, 'kube-apiserver') ??
    whyNoConnection(context, process) ??
    deepest(
      program === 'kubelet' ? undefined : whyDenied(context, `system:${program}`),
      whyNoCertificate(context, process),
      whyNoLease(context, process),
    )
  );
}

function whyNoConnection(context: Investigation, process: Process): Finding | undefined {
  const { host, program } = process;
  const line = clientError(context, process);
  if (line === '') return undefined;
  if (line.includes('forbidden: ')) return whyComponentIsRefused(context, process, line);
  const says: Statement = { kind: 'componentSays', subject: componentRef(program, host), error: errorIn(line) };
  const address = /dial tcp (\S+:\d+):/.exec(line)?.[1] ?? clientOf(process)?.config.server ?? '';
  const blocked = whyFirewallOnWay(context, host, address);
  if (blocked !== undefined) return finding(says, blocked);
  // The server is back, and the client only waits for its next attempt.
  if (/connection refused|no route to host/.test(line) && context.state.listeners.has(address)) return undefined;
  return finding(
    says,
    deepest(whyBalancer(context, address), whyServerAt(context, address), whyEtcdFull(context)) ??
      lastChangeToConnection(context, host, program, line),
  );
}

function lastChangeToConnection(
  context: Investigation,
  host: string,
  program: string,
  error: string,
): Finding | undefined {
  // Either the client rejects the server's certificate, or the server rejects the client's.
  const ofCertificate = error.includes('failed to verify certificate')
    ? (lastChangeToControlPlaneFile(context, /\/pki\/apiserver\.crt$/) ?? lastCaRemoval(context))
    : undefined;
  const isOwn = (path: string) => /^\/(etc\/kubernetes|var\/lib\/kubelet)\//.test(path) && !path.startsWith(MANIFESTS);
  const servers = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  return (
    ofCertificate ??
    latest(
      lastChangeToFile(context, host, (path) => isOwn(path) || path === `${MANIFESTS}/${program}.yaml`),
      program === 'kube-proxy' ? lastChangeToKubeProxy(context) : undefined,
      ...servers.flatMap(({ name }) => [
        lastLinkFault(context, host, name),
        lastClockFault(context, name),
        lastChangeToNetwork(context, name),
      ]),
      lastChangeToNetwork(context, host),
      lastClockFault(context, host),
      error.includes('nauthorized')
        ? lastChangeToControlPlaneFile(context, /\/pki\/(ca\.crt|sa\.(pub|key))$/)
        : undefined,
    ) ??
    lastChangeToControlPlaneFile(context, /\/kube-apiserver\.(yaml|service)$/)
  );
}

function whyServerAt(context: Investigation, address: string): Finding | undefined {
  const server = machinesOf(context).find(({ role, ip }) => role === 'controlPlane' && address.startsWith(`${ip}:`));
  return server && whyComponent(context, server.name, 'kube-apiserver');
}

/** The address is that of the load balancer, which does not run, or leads to a server that does not answer. */
function whyBalancer(context: Investigation, address: string): Finding | undefined {
  const machines = machinesOf(context);
  const balancer = machines.find(({ role, ip }) => role === 'balancer' && address.startsWith(`${ip}:`));
  if (balancer === undefined) return undefined;
  const servers = machines.filter(({ role }) => role === 'controlPlane');
  const onConfig = lastChangeToFile(context, balancer.name, (path) => path.endsWith('/haproxy.cfg'));
  return (
    whyIdle(context, balancer.name, 'haproxy') ??
    deepest(...servers.map(({ name }) => whyIdle(context, name, 'kube-apiserver'))) ??
    onConfig
  );
}

/** Kubelets get their rights from the API server's Node authorizer and from their name. `whyDenied` explains those that RBAC gives. */
function whyComponentIsRefused(context: Investigation, process: Process, line: string): Finding | undefined {
  const { host, program } = process;
  const node = objectNamed(context.state, `node/${nodeOfMachine(context, host)}`);
  if (program !== 'kubelet' || node === undefined || isTrue(node, 'Ready')) return undefined;
  return finding(
    { kind: 'componentSays', subject: componentRef('kubelet', host), error: errorIn(line) },
    whyOtherName(context, process) ??
      latest(
        lastChangeToFile(context, host, (path) => isKubeletConfigFile(path) || path.endsWith('/kubelet.conf')),
        lastChangeToControlPlaneFile(context, /\/kube-apiserver\.(yaml|service)$/),
      ),
  );
}

/** The API server runs, but has not got as far as accepting connections, or has lost etcd. */
function whyNotServing(context: Investigation, process: Process): Finding | undefined {
  if (!runs(process, 'kube-apiserver')) return undefined;
  const { host, memory, ports } = process;
  const { error, endpoints } = memory.etcd;
  if (ports.size > 0 && error === '') return undefined;
  const subject = componentRef('kube-apiserver', host);
  const input = () =>
    lastChangeToFile(context, host, (path) => path.startsWith('/etc/kubernetes/') || path.includes('etcd'));
  return finding(
    { kind: ports.size > 0 ? 'lostEtcd' : 'notServing', subject },
    error === ''
      ? whyItSays(context, host, 'kube-apiserver', lastLine(context, host, 'kube-apiserver', isComplaint))
      : finding(
          { kind: 'noEtcd', addresses: endpoints.join(', '), error },
          endpoints
            .map((address) => deepest(whyFirewallOnWay(context, host, address), whyDeadGateway(context, host, address)))
            .find(Boolean) ?? latest(input(), lastMachineFault(context, host)),
        ),
  );
}

/** `etcd gateway` forwards to members that are gone. */
function whyDeadGateway(context: Investigation, host: string, address: string): Finding | undefined {
  const { listeners } = context.state;
  const gateway = listeners.get(address) ?? listeners.get(`${host}@${address}`);
  const targets = gateway?.forward?.addresses;
  if (gateway === undefined || targets === undefined || targets.some((target) => listeners.has(target)))
    return undefined;
  const { name, args } = gateway.process;
  const listed = targets.join(', ') || (args.find((arg) => arg.startsWith('--endpoints')) ?? '');
  return finding(
    { kind: 'deadBackend', subject: componentRef(name, gateway.process.host), servers: listed },
    lastChangeToFile(context, gateway.process.host, (path) => path.includes(name)),
  );
}

const isComplaint = (text: string) =>
  /^[EF]\d{4} |^(error|panic|fatal|flag provided)|"level":"(error|fatal)"/i.test(text);

/** In a copy without an API server the rules examine no objects, and so find nothing wrong with them. */
export function hasLostApiServer(original: Investigation, copy: Investigation): boolean {
  const isServed = (each: Investigation) => whyNoInstance(each, 'kube-apiserver') === undefined;
  return isServed(original) && !isServed(copy);
}
