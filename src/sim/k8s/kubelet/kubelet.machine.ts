/**
 * The kubelet runs the pods of its node, both those that the API assigns to it and static pods, and reports their status.
 * Each pod and each container has its own statechart (pod.machine.ts, container.machine.ts) in the kubelet's memory.
 * While nothing changes, only the Lease, the node's status and probes cause work.
 * Models cmd/kubelet and pkg/kubelet.
 */

import type { SystemEvent } from '../../kernel/events.ts';
import { isSwapOn, SWAPS } from '../../kernel/files/swap.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { strictDecodingError } from '../api/encoding/decode.ts';
import type { HttpRequest } from '../api/http.ts';
import { nodeMemory, type SystemOom } from '../api/protocols/node-memory.ts';
import { podCgroups } from '../api/protocols/pod-cgroups.ts';
import { handleApiClientEvent } from '../client/api-client.ts';
import { eventRecorderEvent } from '../client/event-recorder.ts';
import { klog, klogValue } from '../client/klog.ts';
import { reportUnsimulated } from '../client/settings/unsimulated.ts';
import { accessOf, bootstrapEvent, ensureServingCertificate, requestCertificate } from './config/bootstrap.ts';
import { renewCertificates } from './config/certificate-renewal.ts';
import { readConfig } from './config/config.ts';
import { logEffectiveConfig } from './config/config-log.ts';
import { kubeletHelp } from './config/help.ts';
import { containerMachine } from './containers/container.machine.ts';
import { hookDone } from './containers/hook-results.ts';
import type { PodResponse } from './containers/http-get.ts';
import { collectImages } from './containers/image-collection.ts';
import { requestSync, syncPod } from './containers/probe-timers.ts';
import { probeDue } from './containers/probes.ts';
import { measureMemory, recordSystemOom } from './eviction.ts';
import { informers, type KubeletMemory, newKubelet } from './memory.ts';
import { withOwnAddresses } from './node-ip.ts';
import { requestRuntimeStatus } from './node-runtime.ts';
import { podsLimits, readMachine } from './node-status.ts';
import {
  completesRegistration,
  NODE_PERIOD_US,
  recordRegistration,
  registerNode,
  renewLease,
  renewLeaseIfDue,
  roundUs,
  syncNodeStatus,
} from './node-sync.ts';
import { refreshObjects, refreshToken } from './objects.ts';
import { readCopiedNode } from './pods/copied-pods.ts';
import { readManifests, watchManifests } from './pods/manifests.ts';
import { reconcileMirrors, retryMirror } from './pods/mirrors.ts';
import { podMachine } from './pods/pod.machine.ts';
import { followPodRange } from './pods/pod-range.ts';
import { cleanUpOrphans, deadlineExceeded, podDelta, reportUnreadServices, servicesListed } from './pods/pods.ts';
import { retryResizes } from './pods/resize.ts';
import { sendToContainer, sendToPod } from './pods/run-pod-chart.ts';
import { correctStatuses, flushStatuses } from './pods/status-manager.ts';
import { recordNodeEvent } from './record.ts';
import { addContainers, relist, removeStraySandbox, sandboxesByPod } from './relist.ts';
import { type KubeletTag, routeReply } from './replies.ts';
import { criRequest, criResult } from './runtime.ts';
import { clientDisconnected, handleRequest, listenAll, tlsProblem } from './server.ts';
import { streamNewLogLines } from './server-streams.ts';
import { type KubeletTimer, type PodTimer, setTimer } from './timers.ts';
import { isPluginFile, pluginChanged, watchPlugins } from './volumes/csi-registration.ts';
import { findVolumesInUse } from './volumes/remote-unmount.ts';
import { measureStorage } from './volumes/storage-limits.ts';
import { volumeTaskEvent } from './volumes/volume-tasks.ts';

type KubeletEvent =
  | SystemEvent<KubeletTag, HttpRequest, PodResponse>
  | KubeletTimer
  | SystemOom
  | { readonly type: 'SERVING' };
type Args = ActionArgs<KubeletMemory, KubeletEvent>;

/** Static pods run and the server answers in every state that has this, with or without an API server. */
const SYNC_LOOP = { '*': { actions: ['syncLoopIteration', 'reportPodStatuses'] } } as const;

export const kubeletMachine = setup({
  types: {} as { context: Context<KubeletMemory, Io>; events: KubeletEvent },
  actions: {
    configure: ({ context: { me, io } }) => configure(me, io),
    listSandboxes: ({ context: { io } }) => {
      criRequest<'ListPodSandbox'>(io, { method: 'ListPodSandbox' }, { detail: 'all' });
    },
    recordSandboxes: ({ context: { me, io }, event }) => {
      const result = criResult<'ListPodSandbox'>(event);
      if (result.ok) me.adopted = sandboxesByPod(result.items);
      else fail(io, noRuntime('unix:///run/containerd/containerd.sock', result.error));
    },
    listContainers: ({ context: { io } }) => {
      criRequest<'ListContainers'>(io, { method: 'ListContainers' }, { detail: 'all' });
    },
    recordContainers: ({ context: { me }, event }) => {
      const result = criResult<'ListContainers'>(event);
      if (result.ok && me.adopted !== undefined) addContainers(me.adopted, result.containers);
    },
    initialize: ({ context: { me, io } }) => initialize(me, io),
    cleanUpOrphans: ({ context: { me, io } }) => cleanUpOrphans(me, io),
    requestCertificate: ({ context: { me, io } }) => {
      if (me.bootstrap !== undefined) requestCertificate(me.bootstrap, io, me.config?.nodeName ?? '');
    },
    startInformers: ({ context: { me, io } }) => startInformers(me, io),
    startNodeTimer: ({ context: { io } }) =>
      setTimer(io, 'node', NODE_PERIOD_US * (1 - io.random() / 20), { type: 'NODE' }),
    registerNode: ({ context: { me, io } }) => registerNode(me, io),
    recordRegistration: ({ context: { me, io }, event }) => {
      if (event.type === 'REPLY' && event.tag?.for === 'node') recordRegistration(me, io, event.tag, event);
    },
    reportNodeStatus: ({ context: { me, io } }) => syncNodeStatus(me, io),
    renewLease: ({ context: { me, io } }) => renewLease(me, io),
    syncLoopIteration,
    reportPodStatuses: ({ context: { me, io } }) => flushStatuses(me, io),
  },
  guards: {
    hasNoSandboxes: ({ context: { me } }) => me.adopted?.size === 0,
    hasSandboxes: ({ context: { me } }) => me.adopted !== undefined && me.adopted.size > 0,
    hasCredentials: ({ context: { me } }) => me.client !== undefined,
    hasBootstrapToken: ({ context: { me } }) => me.bootstrap !== undefined,
    skipsRegistration: ({ context: { me } }) => me.config?.registerNode === false,
    isNodeAccepted: ({ event }) =>
      event.type === 'REPLY' && event.tag?.for === 'node' && completesRegistration(event.tag, event),
  },
}).createMachine({
  id: 'kubelet',
  description:
    'Runs the pods of one node through its container runtime, and reports their status and that of the node.',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      description:
        'Reads its flags, its configuration file and its kubeconfig, and exits if one is wrong or swap is on.',
      entry: 'configure',
      after: { 500: 'validating' },
    },
    validating: {
      description: 'Asks the container runtime for its pod sandboxes, and exits if it does not answer.',
      entry: 'listSandboxes',
      on: { REPLY: { actions: 'recordSandboxes' } },
      always: [
        { guard: 'hasSandboxes', target: 'adopting' },
        { guard: 'hasNoSandboxes', target: 'initializing' },
      ],
    },
    adopting: {
      description: 'Lists the containers that an earlier kubelet has left, so that they keep running.',
      entry: 'listContainers',
      on: { REPLY: { target: 'initializing', actions: 'recordContainers' } },
    },
    initializing: {
      description: 'Opens its ports, starts the static pods, and looks for CSI drivers and mounted volumes.',
      entry: 'initialize',
      on: {
        SERVING: [
          {
            guard: 'hasCredentials',
            target: 'registering',
            actions: ['startInformers', 'startNodeTimer', 'reportPodStatuses'],
          },
          { guard: 'hasBootstrapToken', target: 'bootstrapping' },
          { target: 'standalone' },
        ],
      },
    },
    standalone: {
      description: 'Without a kubeconfig, runs only static pods.',
      entry: ['cleanUpOrphans', 'startNodeTimer', 'reportPodStatuses'],
      on: SYNC_LOOP,
    },
    bootstrapping: {
      description: 'Requests a client certificate with its bootstrap token, and waits until it is approved and signed.',
      entry: ['requestCertificate', 'startNodeTimer', 'reportPodStatuses'],
      on: { BOOTSTRAP: { actions: ['requestCertificate', 'reportPodStatuses'] }, ...SYNC_LOOP },
      always: { guard: 'hasCredentials', target: 'registering', actions: 'startInformers' },
    },
    registering: {
      description:
        'Creates its Node once the runtime has reported its status, and retries until the API server accepts it.',
      entry: 'registerNode',
      on: {
        REGISTER: { actions: ['registerNode', 'reportPodStatuses'] },
        REPLY: {
          guard: 'isNodeAccepted',
          target: 'running',
          actions: ['recordRegistration', 'reportNodeStatus', 'renewLease', 'reportPodStatuses'],
        },
        ...SYNC_LOOP,
      },
      always: { guard: 'skipsRegistration', target: 'running' },
    },
    running: {
      description:
        "Syncs its pods with the API server and the runtime, renews its Lease, and reports the node's status.",
      on: SYNC_LOOP,
    },
  },
});

export const kubeletProgram: Program = {
  name: 'kubelet',
  help: kubeletHelp,
  cpu: { idleMillis: 20, eventUs: 1_000 },
  machine: kubeletMachine,
  innerMachines: [podMachine, containerMachine],
  init: ({ args, host, ip }) => newKubelet(args, host, ip),
};

/** Reads flags, configuration file and kubeconfig. An error in any of them ends the process, with the reason in the last line of its log. */
function configure(me: KubeletMemory, io: Io): void {
  const result = readConfig(me.args, io);
  if (!result.ok) {
    if (result.effective !== undefined) logEffectiveConfig(io, result.effective);
    fail(io, result.error);
    return;
  }
  const config = withOwnAddresses(io, result.config);
  me.config = config;
  me.startedAtMs = io.wallMs();
  for (const line of result.deprecations) io.log(line);
  if (result.complaints.length > 0)
    klog(
      io,
      'I',
      'codec.go:103',
      `"Using lenient decoding as strict decoding failed" err=${klogValue(strictDecodingError(result.complaints))}`,
    );
  logEffectiveConfig(io, result.effective);
  reportUnsimulated(io, 'kubelet', result.unsimulated);
  const problem = tlsProblem(io, config);
  if (problem !== undefined) {
    fail(io, `failed to construct kubelet dependencies: ${problem}`);
    return;
  }
  const webhook = config.tokenAuth ? 'authentication' : config.authorizationMode === 'Webhook' && 'authorization';
  if (config.kubeconfig === '' && webhook) {
    fail(io, `failed to run Kubelet: no client provided, cannot use webhook ${webhook}`);
    return;
  }
  me.machine = readMachine(io);
  podCgroups(io).allocatable = podsLimits(me);
  const copy = readCopiedNode(io);
  if (copy !== undefined) me.copy = copy;
  klog(io, 'I', 'server.go:525', `"Kubelet version" kubeletVersion="${me.machine.kubeletVersion}"`);
  if (!CONTAINERD_SOCKET.test(config.runtimeEndpoint)) {
    const problem = `dial unix ${config.runtimeEndpoint.replace('unix://', '')}: connect: no such file or directory`;
    const error = `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ${problem}"`;
    fail(io, noRuntime(config.runtimeEndpoint, error));
    return;
  }
  const access = config.kubeconfig === '' ? undefined : accessOf(io, config);
  if (access?.ok === false) fail(io, `failed to run Kubelet: ${access.error}`);
  else if (config.failSwapOn && isSwapOn(io.readFile(SWAPS))) fail(io, `failed to run Kubelet: ${SWAP_IS_ON}`);
  else if (access === undefined)
    klog(io, 'I', 'kubelet.go:410', '"Kubelet is running in standalone mode, will skip API server sync"');
  else if ('client' in access) me.client = access.client;
  else me.bootstrap = access.bootstrap;
}

const CONTAINERD_SOCKET = /^(unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock$/;

function noRuntime(endpoint: string, error: string): string {
  return `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${error}`;
}

const SWAP_IS_ON = 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false';

function fail(io: Io, error: string): void {
  klog(io, 'E', 'run.go:72', `"command failed" err=${klogValue(error)}`);
  io.exit(1);
}

/** Raises SERVING, unless its port is taken, which ends the process. */
function initialize(me: KubeletMemory, io: Io): void {
  const { config } = me;
  if (config === undefined) return;
  ensureServingCertificate(io, config);
  if (!listenAll(io, config)) return;
  recordNodeEvent(me, io, 'Normal', 'Starting', 'Starting kubelet.');
  requestRuntimeStatus(io);
  watchManifests(me, io);
  watchPlugins(me, io);
  nodeMemory(io).oomWatcher = io.self;
  findVolumesInUse(me, io);
  io.raise({ type: 'SERVING' } satisfies KubeletEvent);
}

function startInformers({ informers: caches, config, client, copy }: KubeletMemory, io: Io): void {
  if (config === undefined || client === undefined) return;
  caches.pods.extraQuery = { fieldSelector: `spec.nodeName=${config.nodeName}` };
  caches.nodes.extraQuery = { fieldSelector: `metadata.name=${config.nodeName}` };
  // A copied node has its images, so its containers would be created before the long list of Services has arrived, and fail.
  informers.start(caches, client, io, copy && ['nodes', 'services']);
}

/** Stores the certificate that the bootstrap has got, and creates a client with it. */
function storeCertificate(me: KubeletMemory, io: Io, identity: string): void {
  const { config } = me;
  if (config === undefined) return;
  io.writeFile(`${config.certDirectory}/kubelet-client-current.pem`, identity);
  const access = accessOf(io, config);
  if (access.ok && 'client' in access) me.client = access.client;
}

/** Hands one event to the part of the kubelet that it concerns. @source pkg/kubelet/kubelet.go syncLoopIteration */
function syncLoopIteration({ context: { me, io }, event }: Args): void {
  if (volumeTaskEvent(me, io, event)) return;
  switch (event.type) {
    case 'REPLY':
    case 'STREAM':
    case 'CONNECTED':
      if (!routeReply(me, io, event) && !informerEvent(me, io, event)) eventRecorderEvent(me.recorder, event);
      return;
    case 'SIGTERM':
      // Containers are children of their shims, so they keep running.
      io.exit(0);
      return;
    case 'SIGHUP':
      return;
    case 'REQUEST':
      handleRequest(me, io, event);
      return;
    case 'CANCELLED':
      clientDisconnected(me, io, event.call);
      return;
    case 'SYSTEM_OOM':
      recordSystemOom(me, io, event);
      return;
    case 'FILE_CHANGED': {
      const { path } = event;
      if (path.startsWith('/var/log/pods/')) streamNewLogLines(me, io, path);
      else if (isPluginFile(path)) pluginChanged(me, io, path);
      else readManifests(me, io, path);
      return;
    }
    default:
      handleTimer(me, io, event);
  }
}

function handleTimer(me: KubeletMemory, io: Io, event: KubeletEvent): void {
  switch (event.type) {
    case 'PROBE_DUE':
      probeDue(me, io, event);
      return;
    case 'HOUSEKEEPING':
      removeStraySandbox(me, io, event.uid, event.sandbox);
      return;
    case 'RELIST':
      relist(me, io);
      return;
    case 'NODE':
      setTimer(io, 'node', roundUs(me), { type: 'NODE' });
      requestRuntimeStatus(io);
      renewLeaseIfDue(me, io);
      correctStatuses(me);
      measureStorage(me, io);
      measureMemory(me, io);
      collectImages(me, io);
      renewCertificates(me, io);
      retryResizes(me, io);
      reportUnreadServices(me, io);
      return;
    case 'VOLUMES_IN_USE':
      syncNodeStatus(me, io);
      return;
    case 'ASK_RUNTIME':
      requestRuntimeStatus(io);
      return;
    case 'RENEW_LEASE':
      renewLease(me, io);
      return;
    case 'READ_MANIFESTS':
      readManifests(me, io);
      return;
    case 'MIRROR_RETRY':
      retryMirror(me, io, event.key);
      return;
    case 'HOOK_DONE':
      hookDone(me, io, event.hook, event.error);
      return;
    case 'POD_TIMER':
    case 'CONTAINER_TIMER':
    case 'REFRESH_OBJECTS':
    case 'REFRESH_TOKEN':
    case 'SYNC_POD':
    case 'STATUS_RETRY':
    case 'DEADLINE_EXCEEDED':
      handlePodTimer(me, io, event);
      return;
    default:
      if (![me.client, me.eventClient].some((client) => client && handleApiClientEvent(client, io, event)))
        informerEvent(me, io, event);
  }
}

function handlePodTimer(me: KubeletMemory, io: Io, event: PodTimer): void {
  const pod = me.pods.get(event.uid);
  if (pod === undefined) return;
  switch (event.type) {
    case 'POD_TIMER':
      // An earlier pod of the same manifest may have set the timer, while this pod still waits for its end.
      if (pod.state !== '') sendToPod(me, io, pod, { type: event.name, isDelay: true });
      return;
    case 'CONTAINER_TIMER': {
      const container = pod.containers.find(({ name }) => name === event.container);
      if (container !== undefined) sendToContainer(me, io, pod, container, { type: event.name, isDelay: true });
      // The real kubelet retries a container in a sync of its whole pod.
      requestSync(io, pod);
      return;
    }
    case 'SYNC_POD':
      syncPod(io, pod);
      return;
    case 'REFRESH_OBJECTS':
      refreshObjects(me, io, pod);
      return;
    case 'REFRESH_TOKEN':
      refreshToken(me, io, pod, event.object);
      return;
    case 'STATUS_RETRY':
      me.dirty.add(pod.uid);
      return;
    case 'DEADLINE_EXCEEDED':
      deadlineExceeded(me, io, pod);
  }
}

function informerEvent(me: KubeletMemory, io: Io, event: KubeletEvent): boolean {
  if (me.bootstrap !== undefined) {
    const { isHandled, identity } = bootstrapEvent(me.bootstrap, io, event);
    if (identity !== undefined) storeCertificate(me, io, identity);
    if (isHandled) return true;
  }
  if (me.client === undefined) return false;
  const hadPods = me.informers.pods.synced;
  const hadServices = me.informers.services.synced;
  const hadNode = me.node !== undefined;
  const isHandled = informers.event(me.informers, me.client, io, event, (name, delta) => {
    if (name === 'pods') podDelta(me, io, delta);
    else if (name === 'nodes') {
      me.node = delta.type === 'deleted' ? undefined : delta.object;
      followPodRange(me, io, delta);
    }
  });
  if (!isHandled) return false;
  if (me.copy && !hadServices && me.informers.services.synced) informers.start(me.informers, me.client, io, ['pods']);
  if (!hadServices && me.informers.services.synced) servicesListed(me, io);
  if (!hadPods && me.informers.pods.synced) cleanUpOrphans(me, io);
  if ((!hadPods && me.informers.pods.synced) || (!hadNode && me.node !== undefined)) reconcileMirrors(me, io);
  return true;
}
