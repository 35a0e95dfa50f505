/** Explains why a machine or a control plane component does not work. */

import { etcdDiskOf, isTrue, objectNamed, objectsOf, revisionOf } from '../../cluster/observe/objects.ts';
import type { Node } from '../../k8s/api/types.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import type { Informer } from '../../k8s/client/informer.ts';
import type { EtcdMemory } from '../../k8s/etcd/server-memory.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import type { Process } from '../../kernel/state.ts';
import { unitStatus } from '../../linux/systemd/systemd-units.ts';
import {
  type Case,
  type Finding,
  finding,
  machineOfNode,
  machinesOf,
  nodeOfMachine,
  once,
  partsByHand,
  processOf,
  remarking,
  shorten,
} from '../finding.ts';
import { errorIn, lastLine } from '../log-lines.ts';
import { whyNoPlugin } from '../network/pod-network.ts';
import {
  inputOnAuthority,
  inputOnClock,
  inputOnCloud,
  inputOnDisabled,
  inputOnDisk,
  inputOnEtcd,
  inputOnFile,
  inputOnHost,
  inputOnLink,
  inputOnNetwork,
  inputOnObject,
  inputOnProcess,
  inputOnProxy,
  inputOnRestore,
  inputOnServers,
  inputOnUnit,
  isOfKubeletConfig,
  latest,
} from '../past-inputs.ts';
import { type Retired, retiredFlags } from '../then-and-now.ts';
import { whyFirewallOnWay } from '../workloads/probes.ts';
import { whyNoCertificate, whyNoLease } from '../workloads/waiting.ts';
import { whyNotJoined } from './bare-machines.ts';
import { whyUninitialized } from './cloud.ts';
import { whyDenied } from './denied.ts';
import { whyLostLog } from './etcd-data.ts';
import { MANIFESTS, whyNeverRan, whyOtherDirectory, whyTwoManifests } from './static-pods.ts';

/** Components that run as static pods. */
const staticParts = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];

/**
 * @param asked  the name of a Node or of its machine
 * @returns undefined if the node is Ready and schedulable
 */
export function whyNode(the: Case, asked: string): Finding | undefined {
  const name = nodeOfMachine(the, asked);
  const host = machineOfNode(the, name);
  return once(the, `node ${name}`, () => {
    const node = objectsOf(the.state, 'nodes').find(({ metadata }) => metadata.name === name) as Node | undefined;
    if (the.state.hosts.get(name)?.files.size === 0)
      return finding((words) => words.noMachine(name), inputOnCloud(the, 'machines', name));
    const notJoined = whyNotJoined(the, host);
    if (notJoined !== undefined) return notJoined;
    if (node === undefined)
      return finding(
        (words) => words.nodeGone(name),
        whyNoCertificate(the, processOf(the, host, 'kubelet')) ??
          inputOnObject(the, { resource: 'nodes', namespace: '', name, isDeletion: true }) ??
          whyPart(the, host, 'kubelet'),
      );
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status === 'True' && node?.spec?.unschedulable === true)
      return finding(
        (words) => words.nodeCordoned(name),
        inputOnObject(the, { resource: 'nodes', namespace: '', name }),
      );
    if (ready?.status === 'False' && ready.message?.includes('reason:NetworkPluginNotReady') === true)
      return finding((words) => words.nodeNotReady(name, ready.message ?? ''), whyNoPlugin(the, host));
    const cause = whyPart(the, host, 'kubelet') ?? whyPressed(the, host, node);
    if (ready?.status === 'True') return cause ?? whyUninitialized(the, node) ?? whyWrongAddress(the, host, node);
    const message = ready?.message ?? '';
    return finding(
      (words) => words.nodeNotReady(name, message),
      cause ?? whyPart(the, host, 'containerd') ?? inputOnFile(the, host, (path) => path.startsWith('/etc/')),
    );
  });
}

/** `--node-ip` names an address that the machine does not have. */
function whyWrongAddress(the: Case, host: string, { metadata, status }: Node): Finding | undefined {
  const own = the.state.hosts.get(host)?.ip;
  const reported = (status?.addresses ?? []).filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
  const input =
    own === undefined || reported.length === 0 || reported.includes(own)
      ? undefined
      : inputOnFile(the, host, isOfKubeletConfig);
  return input && finding((words) => words.wrongAddress(metadata.name, reported.join(', '), own ?? ''), input);
}

const LARGE_FILE_BYTES = 2 ** 30;

/** The node evicts pods, because it runs out of disk, memory or processes. */
function whyPressed(the: Case, name: string, node: Node | undefined): Finding | undefined {
  const pressed = node?.status?.conditions?.find(({ type, status }) => type.endsWith('Pressure') && status === 'True');
  if (pressed === undefined) return undefined;
  const files = the.state.hosts.get(name)?.files;
  const isLarge = (path: string) => (files?.get(path)?.size ?? 0) >= LARGE_FILE_BYTES;
  return finding(
    (words) => words.nodePressure(name, pressed.message ?? pressed.type),
    latest(
      inputOnHost(the, name),
      inputOnFile(the, name, (path) => isLarge(path) || isOfKubeletConfig(path)),
    ),
  );
}

/** @returns undefined if at least one instance works, which is enough for schedulers and controller managers */
export function whyNoInstance(the: Case, program: string): Finding | undefined {
  const hosts = machinesOf(the).filter(
    ({ role, name }) => role === 'controlPlane' || partsByHand(the, name).includes(program),
  );
  const findings = hosts.map(({ name }) => whyPart(the, name, program));
  return findings.every((each) => each !== undefined) ? findings[0] : undefined;
}

/** @returns undefined if the component runs and works */
export function whyPart(the: Case, host: string, program: string): Finding | undefined {
  const part = `${host}/${program}`;
  return once(the, part, () => {
    const idle = whyIdle(the, host, program);
    const process = processOf(the, host, program);
    if (idle !== undefined || process === undefined) return idle;
    return program === 'etcd' ? whyNoQuorum(the) : (whyCutOff(the, process) ?? whyWithoutService(the, process));
  });
}

/** @returns undefined if the component runs and hears of changes, whatever the others do */
function whyIdle(the: Case, host: string, program: string): Finding | undefined {
  const part = `${host}/${program}`;
  if (the.state.hosts.get(host)?.powered === false)
    return finding((words) => words.hostOff(host), latest(inputOnHost(the, host), inputOnCloud(the, 'machines', host)));
  const process = processOf(the, host, program);
  if (process === undefined) return whyNotRunning(the, host, program);
  if (process.paused) return finding((words) => words.partFrozen(part), inputOnProcess(the, part));
  if (process.isStalled) return finding((words) => words.partStalled(part), inputOnProcess(the, part));
  return undefined;
}

function whyNotRunning(the: Case, host: string, program: string): Finding {
  const part = `${host}/${program}`;
  const isRegistered = objectsOf(the.state, 'nodes').some(({ metadata }) => metadata.name === nodeOfMachine(the, host));
  if (program === 'kube-proxy' && !isRegistered) return finding((words) => words.partGone(part), whyNode(the, host));
  const { files } = the.state.hosts.get(host) ?? {};
  const path = `${MANIFESTS}/${program}.yaml`;
  const isProcess = files?.has(unitFile(program)) === true || partsByHand(the, host).length > 0;
  if (!staticParts.includes(program) || (files?.has(path) !== true && isProcess)) {
    const input = inputOnUnit(the, host, program) ?? inputOnProcess(the, part);
    return finding(
      (words) => words.partGone(part),
      input ?? whyNotStarted(the, host, program) ?? lastWords(the, host, program),
    );
  }
  const kubelet = processOf(the, host, 'kubelet');
  const input = inputOnFile(the, host, (changed) => changed === path);
  if (files?.has(path) !== true) return finding((words) => words.manifestGone(part, path), input);
  if (kubelet !== undefined && (kubelet.memory as KubeletMemory).manifests.get(path)?.uid === '') {
    const line = lastLine(the, host, 'kubelet', (text) => text.includes(path));
    return finding(
      (words) => words.partGone(part),
      finding((words) => words.manifestWrong(part, errorIn(line)), input),
    );
  }
  return finding(
    (words) => words.partGone(part),
    whyIdle(the, host, 'kubelet') ??
      whyOtherDirectory(the, host) ??
      whyTwoManifests(the, host, program) ??
      whyNeverRan(the, host, program, input) ??
      lastWords(the, host, program) ??
      latest(input, inputOnProcess(the, part), program === 'etcd' ? inputOnEtcd(the) : undefined),
  );
}

/** systemd cannot execute the program, or was not told to start it at boot. */
function whyNotStarted(the: Case, host: string, program: string): Finding | undefined {
  const unit = unitStatus(the.kernel, host, program);
  if (unit?.exitCode === CANNOT_EXECUTE)
    return finding(
      (words) => words.noBinary(unit.name, unit.definition.execStart.split(' ')[0] ?? ''),
      inputOnFile(the, host, (path) => path.includes(`/${unit.name}`)),
    );
  if (unit === undefined || unit.enabled || unit.startedAtMs > 0) return undefined;
  return finding((words) => words.notEnabled(host, program), inputOnDisabled(the, host, program));
}

/** The exit status with which systemd reports that. */
const CANNOT_EXECUTE = 203;

function unitFile(program: string): string {
  return `/etc/systemd/system/${program}.service`;
}

/** The last log line before the process ended, and the input that changed a file it reads. */
function lastWords(the: Case, host: string, program: string): Finding | undefined {
  const line = lastLine(the, host, program, isComplaint);
  const lostLog = program === 'etcd' ? whyLostLog(the, host, line) : undefined;
  if (lostLog !== undefined) return finding((words) => words.partSays(`${host}/etcd`, errorIn(line)), ...lostLog);
  // An API server does not start without the etcd member of its machine.
  if (
    line.includes('storage factory') &&
    whyLostLog(the, host, lastLine(the, host, 'etcd', isComplaint)) !== undefined
  ) {
    const member = whyPart(the, host, 'etcd');
    if (member !== undefined) return finding((words) => words.partSays(`${host}/${program}`, errorIn(line)), member);
  }
  const manifest = the.state.hosts.get(host)?.files.get(`${MANIFESTS}/${program}.yaml`)?.content ?? '';
  const retired = retiredFlags(program, `${line}\n${manifest}`);
  const isRead = (path: string) =>
    path.startsWith('/etc/kubernetes/') ||
    path.includes(program) ||
    (line.includes('swap') && /swaps|fstab/.test(path));
  const input =
    inputOnFile(the, host, (path) => line.includes(path)) ??
    inputOnFile(the, host, (path) => path === unitFile(program)) ??
    latest(
      inputOnFile(the, host, isRead),
      inputOnHost(the, host),
      program === 'kube-proxy' ? inputOnProxy(the) : undefined,
      program === 'etcd' ? latest(inputOnEtcd(the), inputOnDisk(the, host)) : undefined,
    );
  if (line === '') return input;
  return remarking(
    finding((words) => words.partSays(`${host}/${program}`, errorIn(line)), input),
    retired,
  );
}

/** The retired flags with which a running component was started. */
export function retiredInUse(the: Case, host: string, program: string): readonly Retired[] {
  return retiredFlags(program, processOf(the, host, program)?.args.join(' ') ?? '');
}

/** Explains an etcd cluster that cannot decide: more than half of its members must run, reach each other and elect a leader. */
function whyNoQuorum(the: Case): Finding | undefined {
  return once(the, 'quorum', () => {
    const hosts = [...the.state.hosts.values()].filter((host) => etcdDiskOf(the.state, host)?.initialized === true);
    const silent = hosts.filter(({ name }) => {
      const member = processOf(the, name, 'etcd');
      return member === undefined || member.paused || the.state.hosts.get(name)?.powered === false;
    });
    const running = hosts.flatMap(({ name }) => (processOf(the, name, 'etcd')?.memory as EtcdMemory)?.server ?? []);
    // A member that was added but never started counts, too.
    const members = Math.max(hosts.length, ...running.map(({ raft }) => raft.voters.length));
    const alive = hosts.length - silent.length;
    if (alive > members / 2) {
      if (running.length === 0 || running.some(({ raft }) => raft.role === 'leader')) return undefined;
      const inputs = hosts.flatMap(({ name }) => [
        inputOnHost(the, name),
        ...hosts.map((other) => inputOnLink(the, name, other.name)),
      ]);
      return finding((words) => words.noLeader, latest(...inputs));
    }
    return finding(
      (words) => words.noQuorum(alive, members),
      ...silent.map(({ name }) => whyPart(the, name, 'etcd')),
      members > hosts.length ? inputOnEtcd(the) : undefined,
    );
  });
}

/** etcd with the NOSPACE alarm: reads work, writes fail. */
export function whyFull(the: Case): Finding | undefined {
  const full = [...the.state.hosts.values()].find((host) =>
    etcdDiskOf(the.state, host)?.store.alarms.some(({ alarm }) => alarm === 'NOSPACE'),
  );
  if (full === undefined) return undefined;
  return finding(
    (words) => words.etcdFull(`${full.name}/etcd`),
    inputOnFile(the, full.name, (path) => path === `${MANIFESTS}/etcd.yaml`),
  );
}

/** Finds cut links from this machine to the control plane, in either direction. */
function whyCutOff(the: Case, { host }: Process): Finding | undefined {
  const others = machinesOf(the).filter(
    ({ role, name }) => (role === 'controlPlane' || role === 'balancer') && name !== host,
  );
  const cut = others.filter(({ name }) => isCut(the, host, name) || isCut(the, name, host));
  const [first] = cut;
  if (first === undefined || cut.length < others.length) return undefined;
  const [from, to] = isCut(the, host, first.name) ? [host, first.name] : [first.name, host];
  return finding((words) => words.cutOff(from, to), inputOnLink(the, from, to));
}

function isCut({ state }: Case, from: string, to: string): boolean {
  return state.network.links.get(`${from}>${to}`)?.cut === true;
}

/** The process runs, but the API server or etcd it needs does not, or rejects it. */
function whyWithoutService(the: Case, process: Process): Finding | undefined {
  const { host, program } = process;
  const byHand = partsByHand(the, host);
  const hasEtcd = byHand.length === 0 || byHand.includes('etcd');
  if (program === 'kube-apiserver')
    return (hasEtcd ? whyPart(the, host, 'etcd') : undefined) ?? whyNotServing(the, process);
  return (
    whyNoInstance(the, 'kube-apiserver') ??
    whyNoConnection(the, process) ??
    whyRefusedToPart(the, process) ??
    whyNoCertificate(the, process) ??
    whyFromTheFuture(the, host, program) ??
    whyNoLease(the, process)
  );
}

function whyNoConnection(the: Case, { host, program }: Process): Finding | undefined {
  const line = lastLine(the, host, program, isAboutServer, the.state.now - STILL_TRYING_US);
  if (line === '') return undefined;
  const says: Finding['says'] = (words) => words.partSays(`${host}/${program}`, errorIn(line));
  const [, address = ''] = /dial tcp (\S+:\d+):/.exec(line) ?? [];
  const blocked = address === '' ? undefined : whyFirewallOnWay(the, host, address);
  if (blocked !== undefined) return finding(says, blocked);
  // The server is back, and the client only waits for its next attempt.
  if (/connection refused|no route to host/.test(line) && the.state.listeners.has(address)) return undefined;
  if (/connection refused|no route to host/.test(line) && isWatching(processOf(the, host, program))) return undefined;
  return finding(
    says,
    whyBalancer(the, address) ?? whyServerAt(the, address) ?? inputOnConnection(the, host, program, line),
  );
}

function inputOnConnection(the: Case, host: string, program: string, error: string): Finding | undefined {
  // Either the client rejects the server's certificate, or the server rejects the client's.
  const ofCertificate = error.includes('failed to verify certificate')
    ? (inputOnServers(the, /\/pki\/apiserver\.crt$/) ?? inputOnAuthority(the))
    : undefined;
  const isOwn = (path: string) => /^\/(etc\/kubernetes|var\/lib\/kubelet)\//.test(path) && !path.startsWith(MANIFESTS);
  const servers = machinesOf(the).filter(({ role }) => role === 'controlPlane');
  return (
    ofCertificate ??
    latest(
      inputOnFile(the, host, (path) => isOwn(path) || path === `${MANIFESTS}/${program}.yaml`),
      program === 'kube-proxy' ? inputOnProxy(the) : undefined,
      ...servers.flatMap(({ name }) => [
        inputOnLink(the, host, name),
        inputOnClock(the, name),
        inputOnNetwork(the, name),
      ]),
      inputOnNetwork(the, host),
      inputOnClock(the, host),
      error.includes('nauthorized') ? inputOnServers(the, /\/pki\/(ca\.crt|sa\.(pub|key))$/) : undefined,
    ) ??
    inputOnServers(the, /\/kube-apiserver\.(yaml|service)$/)
  );
}

function whyServerAt(the: Case, address: string): Finding | undefined {
  const server = machinesOf(the).find(({ role, ip }) => role === 'controlPlane' && address.startsWith(`${ip}:`));
  return server && whyPart(the, server.name, 'kube-apiserver');
}

/** The address is that of the load balancer, which does not run, or leads to a server that does not answer. */
function whyBalancer(the: Case, address: string): Finding | undefined {
  const machines = machinesOf(the);
  const balancer = machines.find(({ role, ip }) => role === 'balancer' && address.startsWith(`${ip}:`));
  if (balancer === undefined) return undefined;
  const servers = machines.filter(({ role }) => role === 'controlPlane');
  const onConfig = inputOnFile(the, balancer.name, (path) => path.endsWith('/haproxy.cfg'));
  return (
    whyIdle(the, balancer.name, 'haproxy') ??
    servers.map(({ name }) => whyIdle(the, name, 'kube-apiserver')).find(Boolean) ??
    onConfig
  );
}

/** Kubelets get their rights from the API server's Node authorizer and from their name, the other components from RBAC. */
function whyRefusedToPart(the: Case, { host, program }: Process): Finding | undefined {
  const line = lastLine(the, host, program, isForbidden, the.state.now - STILL_TRYING_US);
  const [, user] = /User \\?"(system:kube-[a-z-]+)/.exec(line) ?? [];
  if (user !== undefined) return whyDenied(the, user, '');
  const node = objectNamed(the.state, `node/${nodeOfMachine(the, host)}`);
  if (line === '' || program !== 'kubelet' || node === undefined || isTrue(node, 'Ready')) return undefined;
  return finding(
    (words) => words.partSays(`${host}/kubelet`, errorIn(line)),
    latest(
      inputOnFile(the, host, (path) => isOfKubeletConfig(path) || path.endsWith('/kubelet.conf')),
      inputOnServers(the, /\/kube-apiserver\.(yaml|service)$/),
    ),
  );
}

/** The API server runs, but has not got as far as accepting connections, or has lost etcd. */
function whyNotServing(the: Case, { host, ports, memory }: Process): Finding | undefined {
  if (ports.size > 0) return undefined;
  const { error, endpoints } = (memory as ApiServer).etcd;
  const part = `${host}/kube-apiserver`;
  const input = () => inputOnFile(the, host, (path) => path.startsWith('/etc/kubernetes/') || path.includes('etcd'));
  return finding(
    (words) => words.notServing(part),
    error === ''
      ? lastWords(the, host, 'kube-apiserver')
      : finding(
          (words) => words.noEtcd(endpoints.join(', '), shorten(error)),
          endpoints
            .map((address) => whyFirewallOnWay(the, host, address) ?? whyDeadGateway(the, host, address))
            .find(Boolean) ?? latest(input(), inputOnHost(the, host)),
        ),
  );
}

/** `etcd gateway` forwards to members that are gone. */
function whyDeadGateway(the: Case, host: string, address: string): Finding | undefined {
  const { listeners } = the.state;
  const gateway = listeners.get(address) ?? listeners.get(`${host}@${address}`);
  const targets = gateway?.forward?.addresses;
  if (gateway === undefined || targets === undefined || targets.some((target) => listeners.has(target)))
    return undefined;
  const { id, name, args } = gateway.process;
  const listed = targets.join(', ') || (args.find((arg) => arg.startsWith('--endpoints')) ?? '');
  return finding(
    (words) => words.deadBackend(id, listed),
    inputOnFile(the, gateway.process.host, (path) => path.includes(name)),
  );
}

/** A component that cannot reach the API server logs an error at least this often. */
const STILL_TRYING_US = 45_000_000;

/** Whether the process has reached an API server again: all its watches are open. */
function isWatching(process: Process | undefined): boolean {
  const memory = process?.memory as
    | { readonly [Name in 'caches' | 'informers']?: Record<string, Informer> }
    | undefined;
  const all = Object.values(memory?.caches ?? memory?.informers ?? {}).filter(({ state }) => state !== 'stopped');
  return all.length > 0 && all.every(({ state }) => state === 'watching');
}

/** After a restore, revisions may start again below those that components remember; they then miss all changes. */
function whyFromTheFuture(the: Case, host: string, program: string): Finding | undefined {
  const memory = processOf(the, host, program)?.memory as { readonly caches?: Record<string, Informer> } | undefined;
  const revisions = Object.values(memory?.caches ?? {}).map(({ resourceVersion }) => Number(resourceVersion) || 0);
  const [remembered, stored] = [Math.max(0, ...revisions), revisionOf(the.state)];
  if (remembered <= stored) return undefined;
  return finding((words) => words.fromTheFuture(`${host}/${program}`, remembered, stored), inputOnRestore(the));
}

const isForbidden = (text: string) => /forbidden: (User \\?"system:(kube-|node:)|node \\?")/.test(text);
const isComplaint = (text: string) =>
  /^[EF]\d{4} |^(error|panic|fatal|flag provided)|"level":"(error|fatal)"/i.test(text);
/** An error of the connection to the API server, not one that the API server reports. */
const isAboutServer = (text: string) => /x509|[Uu]nauthorized|dial tcp/.test(text) && !/webhook|rpc error/.test(text);
