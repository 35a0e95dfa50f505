/** What a picture is about: the things that are lit, and what is known about them beyond the `ClusterView`. */
import type { Chart } from '../charts/chart.ts';
import type { Chain, Copy, PodLifecycle, Requests, State, Trip, Workload } from './panorama.ts';

/** Replaces these fields of a thing. An empty mark only lights it. */
export type Mark = Partial<State> & { readonly detail?: string };

export interface Subject {
  readonly chains: Chain[];
  readonly access: Chain[];
  /** By `pod/NAMESPACE/NAME`. */
  readonly pods: Map<string, Mark & { readonly lifecycle?: PodLifecycle }>;
  /** Pods that are drawn as visitors, and not on their nodes. */
  readonly visitors: Set<string>;
  readonly fenced: Set<string>;
  /** What the API does not list: the addresses of deleted pods to which rules lead, and containers that run without a pod. */
  readonly strays: Stray[];
  readonly nodes: Map<string, Mark & { readonly used?: number }>;
  /** By `HOST/PROGRAM` for one copy, by `PROGRAM` for a component of the control plane, and `kubectl`. */
  readonly parts: Map<string, Mark>;
  readonly workloads: Map<string, Workload>;
  /** The cluster's own pods get dimmed tiles. */
  showsSystem?: boolean;
  /** Only workers get a box, whatever happens on the other machines. */
  isPanorama?: boolean;
  /** The members of an etcd by its own list. */
  members?: readonly Copy[];
  requests?: Requests | undefined;
  trips?: readonly Trip[];
  chart?: Chart | undefined;
}

export interface Stray extends State {
  readonly key: string;
  readonly node: string;
  readonly name: string;
  readonly lifecycle: PodLifecycle;
}

export function emptySubject(): Subject {
  return {
    chains: [],
    access: [],
    pods: new Map(),
    visitors: new Set(),
    fenced: new Set(),
    strays: [],
    nodes: new Map(),
    parts: new Map(),
    workloads: new Map(),
  };
}

/** Lights a thing, and adds to what is known about it. */
export function light<Fields extends Mark>(marks: Map<string, Fields>, key: string, mark: Fields): void {
  marks.set(key, { ...marks.get(key), ...mark });
}

export function podKey({ namespace, name }: { readonly namespace?: string | undefined; readonly name: string }) {
  return `pod/${namespace}/${name}`;
}
