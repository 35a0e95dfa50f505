/** K18: a ReadWriteOnce volume is mounted on one node at a time, if its driver attaches volumes. */
import { csiSourceOf } from '../../k8s/api/protocols/csi.ts';
import type { KubeObject, Node, PersistentVolume } from '../../k8s/api/types.ts';
import { mountsOf } from '../../kernel/files/mounts.ts';
import { wallMs } from '../../kernel/hosts.ts';
import type { KernelState } from '../../kernel/state.ts';
import { parseTime } from '../../lib/time/time.ts';
import { objectsOf } from '../observe/objects.ts';
import type { Violation } from './violation.ts';

/** A node that returns needs some minutes to unmount what was detached from it by force. */
const RECOVERY_MS = 300_000;
/** New nodes are Ready within this time. */
const START_MS = 60_000;
const POD_MOUNT = /\/volumes\/kubernetes\.io~csi\/([^/]+)\/mount$/;

export function checkVolumes(state: KernelState): Violation[] {
  const places = new Map<string, Set<string>>();
  for (const host of state.hosts.values())
    for (const path of mountsOf(host).keys()) {
      const [, volume] = POD_MOUNT.exec(path) ?? [];
      if (volume !== undefined) places.set(volume, (places.get(volume) ?? new Set()).add(host.name));
    }
  const shared = [...places].filter(([, hosts]) => hosts.size > 1);
  return shared.flatMap(([name, hosts]) => {
    const volume = objectsOf(state, 'persistentvolumes').find(({ metadata }) => metadata.name === name);
    const steady = [...hosts].filter((host) => isSteady(state, host)).sort();
    if (steady.length < 2 || volume === undefined || !isExclusive(state, volume as PersistentVolume)) return [];
    return [{ invariant: 'K18', detail: `${name} is mounted on ${steady.join(' and on ')}` }];
  });
}

function isExclusive(state: KernelState, volume: PersistentVolume): boolean {
  const driver = objectsOf(state, 'csidrivers').find(({ metadata }) => metadata.name === csiSourceOf(volume)?.driver);
  const { attachRequired } = ((driver as KubeObject | undefined)?.['spec'] ?? {}) as { attachRequired?: boolean };
  return attachRequired !== false && !volume.spec.accessModes?.some((mode) => mode.endsWith('Many'));
}

/** False for nodes from which volumes are, or were lately, detached by force. */
function isSteady(state: KernelState, host: string): boolean {
  const node = objectsOf(state, 'nodes').find(({ metadata }) => metadata.name === host) as Node | undefined;
  const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready');
  const isMarked = node?.spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') === true;
  const sinceMs = parseTime(ready?.lastTransitionTime) ?? 0;
  const isNew = sinceMs - (parseTime(node?.metadata.creationTimestamp) ?? 0) < START_MS;
  return ready?.status === 'True' && !isMarked && (isNew || wallMs(state, host) - sinceMs > RECOVERY_MS);
}
