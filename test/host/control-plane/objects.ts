/** What the cases of parity.slow.test.ts share: the only node, volumes, and reads that must give the same answer in both clusters. */
import { claim, create, get, patch, type Step, says } from '../admission/requests.ts';

export interface ControlStep extends Step {
  /** Of a list of events, only those about the objects with this name count. */
  readonly about?: string;
}

/** By name. Each case gets a namespace of its own, whose name it also gives to cluster-scoped objects. */
export type Cases = Readonly<Record<string, (inside: string) => ControlStep[]>>;

export const NODE = 'only';
export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

const allocatable = { cpu: '1', memory: '1Gi', pods: '100' };

export const SETUP: readonly Step[] = [
  create('nodes', NODE, { status: { capacity: allocatable, allocatable } }, { labels: { [HOST]: NODE, [ZONE]: 'a' } }),
  patch(`nodes/${NODE}`, { spec: { taints: null } }),
  create('priorityclasses', 'high', { value: 10 }),
  create('priorityclasses', 'higher', { value: 20 }),
];

/** The summary of an object contains the text. */
export const shows = (path: string, text: string): Step => says(text, get(path));

/** The warnings about the objects with this name contain the text. */
export const warns = (inside: string, about: string, text: string): ControlStep => ({
  ...shows(`${inside}:events`, text),
  about,
});

export function volume(name: string, spec: object = {}, metadata: object = {}): Step {
  const source = { csi: { driver: 'disk.example.com', volumeHandle: name } };
  const usual = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], storageClassName: name, ...source };
  return create('persistentvolumes', name, { spec: { ...usual, ...spec } }, metadata);
}

/** The claim `name`, bound to a volume of its own. */
export function boundClaim(inside: string, name: string, spec: object = {}, metadata: object = {}): Step[] {
  const volumeName = `${inside}-${name}`;
  const modes = 'accessModes' in spec ? { accessModes: spec.accessModes } : {};
  return [
    volume(volumeName, spec, metadata),
    shows(`persistentvolumes/${volumeName}`, 'Available'),
    claim(inside, name, '1Gi', { storageClassName: volumeName, volumeName, ...modes }),
    shows(`${inside}:persistentvolumeclaims/${name}`, 'Bound'),
  ];
}
