/** The kubelet's memory, as plain data. */

import type { CallId } from '../../kernel/io.ts';
import type { HttpRequest } from '../api/http.ts';
import type { CopiedNode } from '../api/protocols/copied-node.ts';
import type { CriContainer, CriImage, RuntimeCondition, Sandbox } from '../api/protocols/cri.ts';
import type { Condition, KubeObject, Node, Pod, Service } from '../api/types.ts';
import type { ApiClient } from '../client/api-client.ts';
import { createEventRecorder, type EventRecorder } from '../client/event-recorder.ts';
import { type Caches, defineInformers } from '../client/informer.ts';
import type { Tasks } from '../client/steps.ts';
import type { Bootstrap } from './config/bootstrap.ts';
import type { Renewals } from './config/certificate-renewal.ts';
import type { KubeletConfig } from './config/config.ts';
import type { ImageCollection } from './containers/image-collection.ts';
import type { ContainerWorker, PodWorker } from './pods/worker.ts';

type Watched = { pods: Pod; nodes: Node; services: Service };

export const informers = defineInformers<Watched>({
  pods: { path: '/api/v1/pods' },
  nodes: { path: '/api/v1/nodes' },
  services: { path: '/api/v1/services' },
});

export interface Adopted {
  readonly sandboxes: readonly Sandbox[];
  readonly containers: readonly CriContainer[];
}

export interface MirrorPod {
  readonly uid: string;
  readonly hash: string;
  /** The mirror pod has a deletion timestamp and waits for the kubelet to delete it. */
  readonly ending: boolean;
  /** The kubelet has sent the deletion. */
  readonly deleting: boolean;
}

export interface PullJob {
  readonly image: string;
  readonly waiting: { readonly uid: string; readonly container: string; readonly requestedAtUs: number }[];
  startedAtUs: number;
}

export interface KubeletMemory {
  readonly args: readonly string[];
  readonly host: string;
  readonly ip: string;
  config: KubeletConfig | undefined;
  /** Undefined in standalone mode, and until a TLS bootstrap has succeeded. */
  client: ApiClient | undefined;
  /** Events have a rate limit of their own. Undefined until the first one. */
  eventClient: ApiClient | undefined;
  bootstrap: Bootstrap | undefined;
  /** Requests for new certificates that have not been signed yet. */
  renewals?: Renewals;
  hasToldReboot?: true;
  readonly informers: Caches<Watched>;
  readonly recorder: EventRecorder;
  /** By UID. */
  readonly pods: Map<string, PodWorker>;
  /** In a cluster that continues from a saved state: what the last kubelet knew of the containers, by `POD-UID/CONTAINER`. */
  savedContainers?: Readonly<Record<string, Partial<ContainerWorker>>>;
  /** `namespace/name` → UIDs, oldest first; more than one while an old pod with that name terminates. */
  readonly byName: Map<string, string[]>;
  /** Manifest path → text of the manifest, UID of its pod, and the later file that defines a pod of the same name. */
  readonly manifests: Map<string, { readonly text: string; readonly uid: string; readonly hiddenBy?: string }>;
  /** Last manifest from the URL of static pods. */
  urlManifest: string | undefined;
  /** Mirror pods in the API by `namespace/name`. */
  readonly mirrors: Map<string, MirrorPod>;
  /** The manifest directory has been read at least once. */
  manifestsRead: boolean;
  /** Pods whose API objects are already gone; they are forgotten as soon as they have terminated. */
  readonly removing: Set<string>;
  /** Pods whose containers are listed at the next relist. */
  readonly relist: Set<string>;
  relistArmed: boolean;
  /** Pods whose status may have changed in this step. */
  readonly dirty: Set<string>;
  readonly pendingResizes: Set<string>;
  /** Pods whose status another client may have overwritten. */
  readonly foreign: Set<string>;
  runtimeUp: boolean;
  /** Containers that were already running when the kubelet started, by pod UID; undefined until the runtime has listed them. */
  adopted: Map<string, Adopted> | undefined;
  runtimeConditions: readonly RuntimeCondition[];
  /** Names of the runtime's handlers; the empty one is the default. */
  runtimeHandlers: readonly string[];
  /** Time of the runtime's last reply, by the monotonic clock. */
  lastRuntimeUs: number;
  eventStream: CallId;
  readonly pulls: PullJob[];
  images: readonly CriImage[];
  imagesChanged: boolean;
  /** Incremented with each new list of images. */
  imagesVersion: number;
  node: Node | undefined;
  /** Whether the node was cordoned in the last round. */
  wasUnschedulable?: boolean;
  /** Set in the copy of a real cluster. */
  copy?: CopiedNode;
  registered: boolean;
  registering: boolean;
  registerFailures: number;
  writingStatus: boolean;
  pendingNodeStatus: string;
  statusFailures: number;
  readonly nodeConditions: Map<string, Condition>;
  /** Last node status sent, as text, and the time. */
  sentNodeStatus: string;
  sentNodeStatusMs: number;
  lease: KubeObject | undefined;
  leaseBusy: boolean;
  /** The Lease does not exist yet and must be created. */
  leaseMissing: boolean;
  leaseFailures: number;
  /** End of the transition period during which DiskPressure is still reported. */
  diskPressureUntil: number;
  memoryPressureUntil: number;
  /** Index of an eviction threshold → since when it has been met. */
  readonly thresholdsMet: Map<number, number>;
  imageCollection?: ImageCollection;
  /** When the Lease must be renewed, if not in every round. */
  leaseDueAt?: number;
  machine: MachineInfo | undefined;
  /** Requests on port 10250 that are still being served. */
  readonly served: Map<number, ServedCall>;
  nextServed: number;
  /** Namespace → its `kube-root-ca.crt`, which every pod mounts, and when it was read. */
  readonly rootCas: Map<string, { readonly object: KubeObject; readonly atMs: number }>;
  /** Cached authorization by `user|verb|subresource`, until an expiry time in epoch ms. */
  readonly authorized: Map<string, { readonly allowed: boolean; readonly untilMs: number }>;
  /** Bearer token → its authenticated user. */
  readonly tokens: Map<string, TokenOwner>;
  startedAtMs: number;
  /** Registered storage drivers by name: their socket, and the one by which they registered. */
  readonly csiDrivers: Map<string, { readonly endpoint: string; readonly socket: string }>;
  /** Running tasks that mount and unmount volumes, see volume-tasks.ts. */
  readonly volumeTasks: Tasks;
  /** Attachable volumes that pods of this node use: `kubernetes.io/csi/DRIVER^VOLUME`. */
  readonly volumesInUse: Set<string>;
}

export interface TokenOwner {
  readonly user: string;
  readonly groups: readonly string[];
  readonly untilMs: number;
}

export interface MachineInfo {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
  readonly machineId: string;
  readonly systemUuid: string;
  readonly bootId: string;
  readonly kernelVersion: string;
  readonly osImage: string;
  readonly kubeletVersion: string;
}

export interface ServedCall {
  readonly call: CallId;
  readonly request: HttpRequest;
  /** Path of the followed log. */
  log: string;
  /** Time of the last line that was sent, and how many of the sent lines have that time. */
  sent?: { readonly at: number; readonly count: number };
  /** What `limitBytes` still allows. */
  bytesLeft?: number;
  /** Call to the runtime that is cancelled when the client disconnects. */
  runtimeCall?: CallId;
}

export function newKubelet(args: readonly string[], host: string, ip: string): KubeletMemory {
  return {
    args,
    host,
    ip,
    config: undefined,
    client: undefined,
    eventClient: undefined,
    bootstrap: undefined,
    informers: informers.create(),
    recorder: createEventRecorder('kubelet', host),
    pods: new Map(),
    byName: new Map(),
    manifests: new Map(),
    urlManifest: undefined,
    mirrors: new Map(),
    manifestsRead: false,
    removing: new Set(),
    relist: new Set(),
    relistArmed: false,
    dirty: new Set(),
    pendingResizes: new Set(),
    foreign: new Set(),
    runtimeUp: false,
    adopted: undefined,
    runtimeConditions: [],
    runtimeHandlers: [],
    lastRuntimeUs: 0,
    eventStream: 0,
    pulls: [],
    images: [],
    imagesChanged: true,
    imagesVersion: 0,
    node: undefined,
    registered: false,
    registering: false,
    registerFailures: 0,
    writingStatus: false,
    pendingNodeStatus: '',
    statusFailures: 0,
    nodeConditions: new Map(),
    sentNodeStatus: '',
    sentNodeStatusMs: 0,
    lease: undefined,
    leaseBusy: false,
    leaseMissing: false,
    leaseFailures: 0,
    diskPressureUntil: 0,
    memoryPressureUntil: 0,
    thresholdsMet: new Map(),
    machine: undefined,
    served: new Map(),
    nextServed: 1,
    rootCas: new Map(),
    authorized: new Map(),
    tokens: new Map(),
    startedAtMs: 0,
    csiDrivers: new Map(),
    volumeTasks: new Map(),
    volumesInUse: new Set(),
  };
}
