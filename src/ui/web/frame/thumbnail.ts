/** What the small picture of a lesson's cluster shows. It follows from the list's data, because a list cannot boot its clusters. */

export type ClusterPart =
  | 'service'
  | 'wires'
  | 'nodes'
  | 'pods'
  | 'agents'
  | 'volumes'
  | 'scheduler'
  | 'controllers'
  | 'apiserver'
  | 'etcd';

export interface Thumbnail {
  readonly controlPlanes: number;
  readonly workers: number;
  readonly lit: readonly ClusterPart[];
  /** Only the symptom is drawn: requests fail. */
  readonly isIncident: boolean;
}

interface Listed {
  readonly track: string;
  readonly mode: string;
  readonly terms?: string;
  readonly cluster?: string;
}

const controlPlane: readonly ClusterPart[] = ['scheduler', 'controllers', 'apiserver', 'etcd'];

const litByTrack: Readonly<Record<string, readonly ClusterPart[]>> = {
  tour: ['service', 'wires', 'pods'],
  talk: ['service', 'wires', 'pods', 'agents', ...controlPlane],
  'by-hand': ['agents', ...controlPlane],
  etcd: ['etcd'],
  kubelet: ['agents', 'pods'],
  proxy: ['wires', 'agents'],
  apiserver: ['apiserver'],
  scheduler: ['scheduler', 'nodes'],
  controllers: ['controllers', 'pods'],
  network: ['service', 'wires'],
  storage: ['volumes', 'pods'],
  addons: ['service', 'controllers'],
  nodes: ['nodes'],
  packaging: ['service', 'pods', 'apiserver'],
};

/** For the first steps and for lesson packs, whose track names no component. */
const litByConcept: readonly (readonly [RegExp, readonly ClusterPart[]])[] = [
  [/RBAC|Role\b|ServiceAccount/, ['apiserver']],
  [/Volume|ConfigMap|Secret/, ['volumes', 'pods']],
  [/Service\b|Ingress|DNS/, ['service', 'wires', 'pods']],
  [/taints|requests|scheduler/, ['scheduler', 'nodes']],
  [/Deployment|ReplicaSet|DaemonSet|Job/, ['controllers', 'pods']],
];

/** Control planes and workers. Reading a cluster file properly would load the simulation; a test compares the two. */
const namedSizes: Readonly<Record<string, readonly [number, number]>> = {
  single: [1, 1],
  ha: [3, 3],
  big: [3, 100],
  bare: [1, 2],
  cloud: [1, 1],
  pair: [1, 1],
};

export function thumbnailOf({ cluster = '', mode, terms = '', track }: Listed): Thumbnail {
  const [controlPlanes, workers] = namedSizes[cluster] ?? [1, 3];
  const isIncident = mode === 'incident' || track === 'incidents';
  // The concepts of a lesson that gives only its symptom would name the cause.
  const byConcept = mode === 'symptom' ? undefined : litByConcept.find(([concept]) => concept.test(terms))?.[1];
  return {
    controlPlanes: Number(/\bcontrolPlanes: *(\d+)/.exec(cluster)?.[1] ?? controlPlanes),
    workers: Number(/\bworkers: *(\d+)/.exec(cluster)?.[1] ?? workers),
    lit: isIncident ? ['service', 'wires'] : (litByTrack[track] ?? byConcept ?? ['pods']),
    isIncident,
  };
}
