import type { Health } from '../../../words/health.ts';
import type { Frame, Statement } from '../frame.ts';

export interface PodNetworkCloseUp extends Frame {
  readonly of: 'podNetwork';
  /** Undefined if there is no caller or no target. The headline then says why. */
  readonly way: PodWay | undefined;
}

/** The way that a packet takes now from one caller to one address, and that of its answer. */
export interface PodWay {
  /** The caller's machine, then the target's if that is another one. */
  readonly machines: readonly Machine[];
  /** Between two machines; undefined if there is only one. */
  readonly wire: Wire | undefined;
  readonly there: Leg;
  readonly back: Leg;
  /** The packet that matters most: the one that is lost, or else the request. Undefined if none is sent. */
  readonly packet: Envelope | undefined;
  /** The place that is to blame. A packet may end later: a node without a route sends it to its gateway. */
  readonly fault: Place | undefined;
  /** `network namespace of web`, if the packet never leaves it. It then encloses all parts. */
  readonly namespace?: string | undefined;
  /** Until a lesson has introduced the veths, their room goes to the containers of the pods. */
  readonly showsContainers?: boolean;
  /** Only in a replay. */
  readonly acting?: Place | undefined;
}

/**
 * From left to right. They are the keys of a move's stops, and the `at` of the controls: the request is at `caller`, a veth's switch at the veth, and a
 * route's switch at its node. `callerNode` and `targetNode` stand for a machine's routes and rules. A single machine is `callerNode`, with `callerBridge`.
 */
export const PLACES = [
  'caller',
  'callerVeth',
  'callerBridge',
  'callerNode',
  'wire',
  'targetNode',
  'targetBridge',
  'targetVeth',
  'target',
] as const;

export type Place = (typeof PLACES)[number];

export interface Machine {
  readonly at: 'callerNode' | 'targetNode';
  readonly name: string;
  /** `unknown`: no machine has the target, and `name` says so. */
  readonly state: 'on' | 'off' | 'unknown';
  /** `eth0 192.168.56.21`; may be empty. */
  readonly address: string;
  /** Its pods' range, or `eth0 MTU 1400` if packets are too large; may be empty. */
  readonly caption: string;
  /** From left to right; at least one. */
  readonly parts: readonly Part[];
  /** At most three, and only those that matter for this way. */
  readonly routes: readonly RouteLine[];
}

export interface Part {
  readonly at: Place;
  /** A `process` uses the machine's own network: a command, or a pod with `hostNetwork`. A `container` calls another one of its pod through `loopback`. */
  readonly kind: 'pod' | 'process' | 'container' | 'veth' | 'bridge' | 'loopback';
  /** At most 13 cells: `visitor`, `veth`, `cni0` */
  readonly name: string;
  /** An address, or a veth's whole name; may be empty. */
  readonly detail: string;
  /** Its pod's id in the X-ray; else empty. */
  readonly id: string;
  readonly isMissing: boolean;
  /** The first containers of a pod that has several. */
  readonly containers?: readonly string[];
}

export interface RouteLine {
  /** `10.244.2.0/24 via 192.168.56.22`, or `no route to 10.244.2.0/24` */
  readonly text: string;
  /** `used`: the request or its answer takes it. */
  readonly state: 'used' | 'unused' | 'missing';
}

export interface Wire {
  /** `eth0`, `flannel.1` */
  readonly device: string;
  /** `VXLAN`, `IP-in-IP`, or empty. */
  readonly tunnel: string;
}

/** One direction. Its text names the machine that decides: `node-1: 10.244.2.0/24 via 192.168.56.22`. */
export interface Leg extends Statement {
  /** `there`, `back` */
  readonly label: string;
  /** `tooBig`: only small packets arrive. `underWay` occurs only in a replay. */
  readonly state: 'arrives' | 'lost' | 'tooBig' | 'underWay' | 'unsent';
  /** The last place that it gets to; undefined if it is not sent. */
  readonly reached: Place | undefined;
  /** A third machine to which the wire takes it, such as `gateway` or a cloud's router; else empty. */
  readonly detour: string;
}

export interface Envelope {
  /** `10.244.1.2 ▸ 10.244.2.2` */
  readonly inner: string;
  /** What a tunnel puts around it: `node-1 ▸ node-2 UDP 8472`; else empty. */
  readonly outer: string;
  readonly health: Health;
}

/** Whether the request or the answer gets as far as this place. */
export function hasReached(way: PodWay, direction: 'there' | 'back', place: Place): boolean {
  const { reached } = way[direction];
  if (reached === undefined) return false;
  const ahead = PLACES.indexOf(place) - PLACES.indexOf(reached);
  return direction === 'there' ? ahead <= 0 : ahead >= 0;
}

export function shownContainers({ showsContainers }: PodWay, { containers = [] }: Part): readonly string[] {
  return showsContainers ? containers : [];
}
