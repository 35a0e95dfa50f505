/** The interface between `why` and the rules that an add-on brings in its `diagnose.ts`. */

import type { CloudCollection } from '../k8s/api/protocols/cloud.ts';
import type { KubeObject, Pod, Service } from '../k8s/api/types.ts';
import type { KernelState, Process } from '../kernel/state.ts';
import type { Bilingual } from '../lib/language.ts';
import type { Finding, Findings, Kinds, Sentences } from './finding.ts';
import type { ObjectRef } from './refs.ts';

/** The rules of one add-on. `why` calls them whether or not it is installed; a rule returns undefined if it has nothing to say. */
export interface Diagnosis {
  /** The sentences for its own kinds of finding. */
  readonly words?: Bilingual<Partial<Sentences<Kinds>>>;
  /** Its own namespace, if other workloads depend on what runs there. `why` does not take those objects for the user's. */
  readonly namespace?: string;
  /** Explains one of its custom resources, or a Pod, Service or Ingress in which the core rules find nothing wrong. */
  whyObject?(context: DiagnosisContext, object: KubeObject): Finding | undefined;
  /** Its custom resources that `why` without arguments passes to `whyObject`: `ingressroutes`. */
  readonly resources?: readonly string[];
  /** Other problems for `why` without arguments. */
  problems?(context: DiagnosisContext): Findings;
  /** Like `problems`, but reported with those of DNS and NetworkPolicies. */
  networkProblems?(context: DiagnosisContext): Findings;
  /** Why it adds no node for a pod that the scheduler has rejected. */
  whyNoNode?(context: DiagnosisContext, pod: Pod): Finding | undefined;
  /** Why a Service of type LoadBalancer has no address in a cluster without a cloud. */
  whyNoLoadBalancer?(context: DiagnosisContext, service: Service): Finding | undefined;
  /** Why nobody answers at the address of a load balancer. */
  whyUnanswered?(context: DiagnosisContext, service: Service, ip: string): Finding | undefined;
  /** Why the domain that a kubelet gives its pods is not served. @param change  of that kubelet's configuration */
  whyUnknownDomain?(
    context: DiagnosisContext,
    kubelet: { readonly host: string; readonly domain: string; readonly change: Finding | undefined },
  ): Finding | undefined;
  /** Why its name server finds no address. */
  whyNotResolved?(context: DiagnosisContext, query: FailedQuery): Finding | undefined;
  readonly routeController?: RouteController;
  readonly podNetwork?: PodNetwork;
}

export interface FailedQuery {
  readonly server: Process;
  /** Reads a file as the server sees it. */
  readFile(path: string): string | undefined;
  /** In full, without a final dot. */
  readonly name: string;
  /** What the client got in the end: `SERVFAIL`. */
  readonly code: string;
}

export interface RouteController {
  /** `spec.controller` of its IngressClasses. */
  readonly name: string;
  /** Its processes that serve an Ingress or another kind of route. */
  serving(context: DiagnosisContext, route: KubeObject): readonly Process[];
  /** Why its proxy has found no route for a request. @param nearest  a route that has the request's host and path */
  whyNoRouter?(context: DiagnosisContext, request: ProxiedRequest, nearest?: KubeObject): Finding | undefined;
}

export interface ProxiedRequest {
  /** The proxy that has got it, and the port in its pod. */
  readonly server: { readonly process: string; readonly port: number } | undefined;
  readonly sent: { readonly body?: unknown; readonly tls?: unknown };
}

export interface PodNetwork {
  readonly daemonSet: { readonly namespace: string; readonly name: string };
  /** The ConfigMap that sets the MTU of its tunnels, in the namespace of the DaemonSet. */
  readonly configMap?: string;
  /** The directory with its state on each machine. */
  readonly directory?: string;
  /** Set if it enforces NetworkPolicies: the program that does, and the names of its iptables chains. */
  readonly policies?: { readonly program: string; readonly chains: RegExp };
  /** Set if pods get addresses from its own pools: their resource, a part of its plugin's error about them, and the protocol of its routes. */
  readonly pools?: { readonly resource: string; readonly error: string; readonly routeProtocol: string };
  /** Why it has not written its CNI configuration. */
  whyNotInstalled?(context: DiagnosisContext): Finding | undefined;
  /** Why its pod on a machine is not ready. @param message  of the readiness probe */
  whyNotReady?(context: DiagnosisContext, host: string, message: string): Finding | undefined;
}

export type ProcessWith<Memory> = Process & { readonly memory: Memory };

/** What a rule can read, and the core rules to which it can pass a question. An `inputOn…` is the user's newest change of something: a suspect, which `why` then tests. */
export interface DiagnosisContext {
  readonly state: KernelState;
  /** The time of the question. "Lately" counts from here, so that a copy that runs ahead does not forget what has happened. */
  readonly askedUs: number;
  /** @param resource  a built-in one, such as `pods` */
  objects<T extends KubeObject = KubeObject>(resource: string): readonly T[];
  customObjects<T extends KubeObject = KubeObject>(resource: string): readonly T[];
  refTo(object: KubeObject): ObjectRef;
  /** The running processes of a program, on all machines. */
  processes<Memory = unknown>(program: string): readonly ProcessWith<Memory>[];
  /** The message of the newest event about an object with this reason; '' if there is none. */
  lastEvent(object: KubeObject, reason: string): string;
  /** Investigates a subject once; returns undefined while that is still in progress. */
  once(subject: string, investigate: () => Finding | undefined): Finding | undefined;

  lastChangeToObject(target: ObjectTarget): Finding | undefined;
  /** The last change to the object or its owners. */
  lastChangeToOwner(object: KubeObject): Finding | undefined;
  /** The last change to a machine or its network. */
  lastChangeToMachine(host: string): Finding | undefined;
  lastChangeToCloud(collection: CloudCollection, name: string): Finding | undefined;

  /** The last request of the pod that the API server has denied, and would deny again. */
  whyDenied(pod: Pod): Finding | undefined;
  /** Why a pod does not reach `IP:PORT` of a node or another pod. */
  whyUnreachable(from: Pod, address: string): Finding | undefined;
  /** Why a Service that a route names does not exist or work. */
  whyBackends(route: KubeObject): Finding | undefined;
  /** The error that a client of the cloud has logged lately, with its cause. */
  whyCloudError(program: string): Finding | undefined;
  /** The same, or else a request that the API server has denied to that program's account in kube-system. */
  whyCloudClientIdle(program: string): Finding | undefined;
  /** The reason for an error of the cloud's API. */
  whyRefusedByCloud(error: string): Finding | undefined;
  whyNoCloudController(): Finding | undefined;
}

export interface ObjectTarget {
  /** `deployments` */
  readonly resource: string;
  readonly namespace: string;
  /** Undefined = any object of this kind and namespace. */
  readonly name?: string;
  readonly isDeletion?: boolean;
  /** Only patches that name this field or key. */
  readonly field?: string;
}

/** Whether this is the main process of one of the pod's containers. */
export function runsIn({ tag }: Process, { status }: Pod): boolean {
  return status?.containerStatuses?.some(({ containerID }) => containerID === `containerd://${tag}`) === true;
}

/** User name of the pod's service account. */
export function accountOf({ metadata, spec }: Pod): string {
  return `system:serviceaccount:${metadata.namespace}:${spec.serviceAccountName ?? 'default'}`;
}
