/**
 * The kubelet runs the pods of its node, both those that the API assigns to it and static pods, and reports their status.
 * Each pod and each container has its own statechart (pod.machine.ts, container.machine.ts) in the kubelet's memory.
 * While nothing changes, only the Lease, the node's status and probes cause work.
 * Models cmd/kubelet and pkg/kubelet.
 */

import { isSwapOn, SWAPS } from '../../kernel/files/swap.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { HttpRequest } from '../api/http.ts';
import type { Node } from '../api/types.ts';
import { type ApiClient, apiClientEvent } from '../client/api-client.ts';
import { eventRecorderEvent } from '../client/event-recorder.ts';
import { klog } from '../client/klog.ts';
import { answered } from './answers.ts';
import { accessOf, bootstrapEvent, ensureServingCertificate, requestCertificate } from './config/bootstrap.ts';
import { type KubeletConfig, readConfig } from './config/config.ts';
import { kubeletHelp } from './config/help.ts';
import { hookDone } from './containers/hook-results.ts';
import type { HookTag } from './containers/hooks.ts';
import { probeDue } from './containers/probes.ts';
import { informers, type KubeletMemory, newKubelet } from './memory.ts';
import { askRuntime } from './node-runtime.ts';
import { readMachine } from './node-status.ts';
import { NODE_PERIOD_US, registerNode, renewLease, syncNodeStatus } from './node-sync.ts';
import { refreshObjects, refreshToken } from './objects.ts';
import { readCopiedNode } from './pods/copied-pods.ts';
import { readManifests, watchManifests } from './pods/manifests.ts';
import { reconcileMirrors, retryMirror } from './pods/mirrors.ts';
import { followPodRange } from './pods/pod-range.ts';
import { cleanUpOrphans, deadlineExceeded, podDelta } from './pods/pods.ts';
import { retryResizes } from './pods/resize.ts';
import { tellContainer, tellPod } from './pods/run-pod-chart.ts';
import { correctStatuses, flushStatuses } from './pods/status-manager.ts';
import type { ProbeKind } from './pods/worker.ts';
import { recordNodeEvent } from './record.ts';
import { containersFound, listRunningContainers, relist, sandboxesFound } from './relist.ts';
import { criResult, criTagOf } from './runtime.ts';
import { clientDisconnected, listenAll, served, tlsProblem } from './server.ts';
import { logGrew } from './server-streams.ts';
import { isPluginFile, pluginChanged, watchPlugins } from './volumes/csi-registration.ts';
import { findVolumesInUse } from './volumes/remote-unmount.ts';
import { IN_USE } from './volumes/remote-volumes.ts';
import { measureStorage } from './volumes/storage-limits.ts';
import { volumeTaskEvent } from './volumes/volume-tasks.ts';

type Args = { context: Context<KubeletMemory, Io>; event: KernelEvent };

export const kubeletMachine = setup({
  types: {} as { context: Context<KubeletMemory, Io>; events: KernelEvent },
  actions: {
    configure: ({ context: { me, io } }: Args) => configure(me, io),
    listRunningContainers: ({ context: { io } }: Args) => listRunningContainers(io),
    found: ({ context: { me, io }, event }: Args) => found(me, io, event),
    begin: ({ context: { me, io } }: Args) => begin(me, io),
    handle: ({ context: { me, io }, event }: Args) => {
      handle(me, io, event);
      flushStatuses(me, io);
    },
    unhealthy: ({ context: { io }, event }: Args) => refuse(io, event),
  },
}).createMachine({
  id: 'kubelet',
  context: givenByKernel,
  initial: 'starting',
  states: {
    /** Reads flags and files, then connects. */
    starting: { entry: 'configure', after: { 500: 'validating' } },
    /** Requires a reply from the container runtime, which lists the running containers. */
    validating: {
      entry: 'listRunningContainers',
      on: { REPLY: { actions: 'found' }, RUNTIME_KNOWN: 'running', REQUEST: { actions: 'unhealthy' } },
    },
    running: { entry: 'begin', on: { '*': { actions: 'handle' } } },
  },
});

export const kubeletProgram: Program = {
  name: 'kubelet',
  help: kubeletHelp,
  cpu: { idleMillis: 20, eventUs: 1_000 },
  machine: kubeletMachine,
  init: ({ args, host, ip }) => newKubelet(args, host, ip),
};

/** Reads flags, configuration file and kubeconfig. An error in any of them ends the process, with the reason in the last line of its log. */
function configure(me: KubeletMemory, io: Io): void {
  const result = readConfig(me.args, io);
  if (!result.ok) {
    fail(io, result.error);
    return;
  }
  const { config } = result;
  me.config = config;
  me.startedAtMs = io.wallMs();
  for (const line of config.deprecations) io.log(line);
  const problem = tlsProblem(io, config);
  if (problem !== undefined) {
    fail(io, `failed to construct kubelet dependencies: ${problem}`);
    return;
  }
  me.machine = readMachine(io);
  const copy = readCopiedNode(io);
  if (copy !== undefined) me.copy = copy;
  klog(io, 'I', 'server.go:525', `"Kubelet version" kubeletVersion="${me.machine.kubeletVersion}"`);
  if (config.runtimeEndpoint !== '' && !CONTAINERD_SOCKET.test(config.runtimeEndpoint)) {
    const problem = `dial unix ${config.runtimeEndpoint.replace('unix://', '')}: connect: no such file or directory`;
    const error = `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ${problem}"`;
    fail(io, noRuntime(config.runtimeEndpoint, error));
    return;
  }
  if (config.kubeconfig === '') {
    klog(io, 'I', 'kubelet.go:410', '"Kubelet is running in standalone mode, will skip API server sync"');
    return;
  }
  const access = accessOf(io, config);
  if (!access.ok) fail(io, `failed to run Kubelet: ${access.error}`);
  else if (config.failSwapOn && isSwapOn(io.readFile(SWAPS))) fail(io, `failed to run Kubelet: ${SWAP_IS_ON}`);
  else if ('client' in access) me.client = access.client;
  else me.bootstrap = access.bootstrap;
}

const CONTAINERD_SOCKET = /^(unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock$/;

function noRuntime(endpoint: string, error: string): string {
  return `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${error}`;
}

const SWAP_IS_ON = 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false';

function fail(io: Io, error: string): void {
  klog(io, 'E', 'run.go:72', `"command failed" err=${JSON.stringify(error)}`);
  io.exit(1);
}

function refuse(io: Io, event: KernelEvent): void {
  io.cancel(event['call'] as CallId, 'connection reset by peer');
}

function found(me: KubeletMemory, io: Io, event: KernelEvent): void {
  const tag = criTagOf(event);
  if (tag?.cri === 'ListPodSandbox') {
    const result = criResult<'ListPodSandbox'>(event);
    if (!result.ok) {
      fail(io, noRuntime('unix:///run/containerd/containerd.sock', result.error));
      return;
    }
    me.adopted = sandboxesFound(io, result);
    if (me.adopted?.size === 0) io.raise({ type: 'RUNTIME_KNOWN' });
  } else if (tag?.cri === 'ListContainers' && me.adopted !== undefined) {
    containersFound(me.adopted, event);
    io.raise({ type: 'RUNTIME_KNOWN' });
  }
}

function begin(me: KubeletMemory, io: Io): void {
  const { config } = me;
  if (config === undefined) return;
  ensureServingCertificate(io, config);
  if (!listenAll(io, config)) return;
  recordNodeEvent(me, io, 'Normal', 'Starting', 'Starting kubelet.');
  askRuntime(io);
  watchManifests(me, io);
  watchPlugins(me, io);
  findVolumesInUse(me, io);
  if (me.client !== undefined) connect(me, io, config, me.client);
  else if (me.bootstrap !== undefined) requestCertificate(me.bootstrap, io, config.nodeName);
  else cleanUpOrphans(me, io);
  io.setTimer('node', NODE_PERIOD_US * (1 - io.random() / 20), { type: 'NODE' });
  flushStatuses(me, io);
}

function connect({ informers: set }: KubeletMemory, io: Io, { nodeName }: KubeletConfig, client: ApiClient): void {
  set.pods.extraQuery = { fieldSelector: `spec.nodeName=${nodeName}` };
  set.nodes.extraQuery = { fieldSelector: `metadata.name=${nodeName}` };
  informers.start(set, client, io);
}

/** Joins the cluster with a new client certificate. */
function join(me: KubeletMemory, io: Io, identity: string): void {
  const { config } = me;
  if (config === undefined) return;
  io.writeFile(`${config.certDirectory}/kubelet-client-current.pem`, identity);
  const access = accessOf(io, config);
  if (!access.ok || !('client' in access)) return;
  me.client = access.client;
  connect(me, io, config, me.client);
  registerNode(me, io);
}

function handle(me: KubeletMemory, io: Io, event: KernelEvent): void {
  if (volumeTaskEvent(me, io, event)) return;
  switch (event.type) {
    case 'REPLY':
    case 'STREAM':
    case 'CONNECTED':
      if (!answered(me, io, event) && !informerEvent(me, io, event)) eventRecorderEvent(me.recorder, event);
      return;
    case 'SIGTERM':
      // Containers are children of their shims, so they keep running.
      io.exit(0);
      return;
    case 'SIGHUP':
      return;
    case 'REQUEST':
      served(me, io, event as unknown as { call: CallId; body: HttpRequest });
      return;
    case 'CANCELLED':
      clientDisconnected(me, io, event['call'] as CallId);
      return;
    case 'FILE_CHANGED': {
      const path = String(event['path']);
      if (path.startsWith('/var/log/pods/')) logGrew(me, io, path);
      else if (isPluginFile(path)) pluginChanged(me, io, path);
      else readManifests(me, io);
      return;
    }
    default:
      due(me, io, event);
  }
}

/** Handles expired timers of the kubelet, its pods and its containers. */
function due(me: KubeletMemory, io: Io, event: KernelEvent): void {
  const pod = typeof event['uid'] === 'string' ? me.pods.get(event['uid']) : undefined;
  switch (event.type) {
    case 'PROBE_DUE':
      probeDue(me, io, event as unknown as { uid: string; container: string; probe: ProbeKind });
      return;
    case 'RELIST':
      relist(me, io);
      return;
    case 'POD_TIMER':
      // An earlier pod of the same manifest may have set the timer, while this pod still waits for its end.
      if (pod !== undefined && pod.state !== '') tellPod(me, io, pod, { type: event['name'] as 'BEGIN' });
      return;
    case 'CONTAINER_TIMER': {
      const container = pod?.containers.find(({ name }) => name === event['container']);
      if (pod !== undefined && container !== undefined)
        tellContainer(me, io, pod, container, { type: event['name'] as 'START' });
      return;
    }
    case 'NODE':
      io.setTimer('node', NODE_PERIOD_US, { type: 'NODE' });
      askRuntime(io);
      renewLease(me, io);
      correctStatuses(me);
      measureStorage(me, io);
      retryResizes(me, io);
      return;
    case IN_USE:
      syncNodeStatus(me, io);
      return;
    case 'ASK_RUNTIME':
      askRuntime(io);
      return;
    case 'REGISTER':
      registerNode(me, io);
      return;
    case 'RENEW_LEASE':
      renewLease(me, io);
      return;
    case 'READ_MANIFESTS':
      readManifests(me, io);
      return;
    case 'MIRROR_RETRY':
      retryMirror(me, io, String(event['key']));
      return;
    case 'REFRESH_OBJECTS':
      if (pod !== undefined) refreshObjects(me, io, pod);
      return;
    case 'REFRESH_TOKEN':
      if (pod !== undefined) refreshToken(me, io, pod, String(event['object']));
      return;
    case 'STATUS_RETRY':
      if (pod !== undefined) me.dirty.add(pod.uid);
      return;
    case 'DEADLINE_EXCEEDED':
      if (pod !== undefined) deadlineExceeded(me, io, pod);
      return;
    case 'HOOK_DONE':
      hookDone(me, io, event['hook'] as HookTag, event['error'] as string | undefined);
      return;
    case 'BOOTSTRAP':
      if (me.bootstrap !== undefined) requestCertificate(me.bootstrap, io, me.config?.nodeName ?? '');
      return;
    default:
      if (me.client === undefined || !apiClientEvent(me.client, io, event)) informerEvent(me, io, event);
  }
}

function informerEvent(me: KubeletMemory, io: Io, event: KernelEvent): boolean {
  if (me.bootstrap !== undefined) {
    const { mine, identity } = bootstrapEvent(me.bootstrap, io, event);
    if (identity !== undefined) join(me, io, identity);
    if (mine) return true;
  }
  if (me.client === undefined) return false;
  const hadPods = me.informers.pods.synced;
  const hadNode = me.node !== undefined;
  const mine = informers.event(me.informers, me.client, io, event, (name, delta) => {
    if (name === 'pods') podDelta(me, io, delta);
    else if (name === 'nodes') {
      me.node = delta.type === 'deleted' ? undefined : (delta.object as Node);
      followPodRange(me, io, delta);
    }
  });
  if (!mine) return false;
  if (!hadPods && me.informers.pods.synced) cleanUpOrphans(me, io);
  if ((!hadPods && me.informers.pods.synced) || (!hadNode && me.node !== undefined)) reconcileMirrors(me, io);
  return true;
}
