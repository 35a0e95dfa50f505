import { counted } from '../../../../sim/lib/language.ts';
import type { Health } from '../../../words/health.ts';
import type { Frame, Some, Statement } from '../frame.ts';

export const STATIONS = ['volumes', 'sandbox', 'network', 'image', 'init', 'start', 'probes'] as const;
export type Station = (typeof STATIONS)[number];

/** The keys of the places between which a replay moves things. `pod` is the pod that it follows. */
export type Place = 'api' | 'kubelet' | 'manifests' | 'node' | 'pod' | 'runtime';

/** So many pods are drawn beside a lesson, and have controls. */
export const leadingPods = 3;

export interface KubeletCloseUp extends Frame {
  readonly of: 'kubelet';
  readonly host: string;
  readonly title: string;
  /** The states of the machine and of its two daemons. */
  readonly machine: Statement;
  readonly kubelet: Daemon;
  readonly runtime: Daemon;
  /** The kubelet can reach the API server. */
  readonly isConnected: boolean;
  /** The node has a static pod. */
  readonly hasManifests: boolean;
  /** The word on the button that stops a container. */
  readonly stop: string;
  readonly stations: readonly string[];
  /** Those that matter most come first. */
  readonly pods: Some<PodRow>;
  /** What has stopped: the machine, the kubelet, containerd, or the connection to the API. */
  readonly outages: readonly NodeFact[];
  /** The Lease, and what the control plane concludes from it. */
  readonly heartbeat: readonly NodeFact[];
}

export interface Daemon extends Statement {
  readonly name: string;
}

export interface NodeFact extends Statement {
  readonly isLit: boolean;
}

export interface PodRow {
  readonly uid: string;
  /** Its id in the X-ray. */
  readonly id: string;
  readonly name: string;
  /** Without the hash of its template: `web-…-jw7zc`. */
  readonly shortName: string;
  /** Its position among the rows, which does not depend on its state. */
  readonly order: number;
  readonly isLit: boolean;
  /** What the API server has, as `kubectl get` prints it. */
  readonly stored: Statement;
  /** The stations behind it. It stands at the next one. */
  readonly track: readonly ('lost' | 'passed' | 'skipped')[];
  readonly health: Health;
  readonly label: string;
  readonly facts: readonly string[];
  /** Stands for `facts` where they have no room. */
  readonly briefFact: string;
  /** A narrow room leaves out the last ones. */
  readonly why: readonly string[];
  /** The obstacle in the kubelet's own words, or nothing. */
  readonly message: string;
  /** The waits, which double, and the position of the current one. */
  readonly backOff: { readonly steps: readonly string[]; readonly at: number } | undefined;
  readonly containers: readonly {
    readonly name: string;
    readonly state: Statement;
    readonly facts: readonly string[];
  }[];
}

/** The pods that matter most, in their steady order. */
export function shownPods({ items }: Some<PodRow>, most: number): PodRow[] {
  return items.slice(0, Math.max(1, most)).sort((a, b) => a.order - b.order);
}

/** `+2 pods` in both languages, or nothing. */
export function otherPods({ items, more }: Some<PodRow>, shown: number): string {
  const others = items.length + more - shown;
  return others > 0 ? `+${counted(others, 'pod')}` : '';
}
