/**
 * csi-resizer: lets the driver enlarge a volume when its claim requests more. The file system grows on the node, by the kubelet.
 * @source kubernetes-csi/external-resizer:pkg/controller/controller.go
 */
import { claimConditions, conditionsBesideResizing } from '../../k8s/api/claim-conditions.ts';
import { csiSourceOf } from '../../k8s/api/protocols/csi.ts';
import { formatBytes, quantityValue } from '../../k8s/api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, ResourceList } from '../../k8s/api/types.ts';
import { defineInformers } from '../../k8s/client/informer.ts';
import { apiObject, csi, type Steps, StepsFailed } from '../../k8s/client/steps.ts';
import { formatTime } from '../../lib/time/time.ts';
import { type SidecarContext, sidecarProgram } from './sidecar.ts';

type Cache = 'claims' | 'volumes';
type Resizer = SidecarContext<Cache>;

const MERGE = 'application/merge-patch+json';
const PENDING = 'FileSystemResizePending';
const PENDING_MESSAGE = 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

export const csiResizerProgram = sidecarProgram<Cache>({
  name: 'csi-resizer',
  flags: { 'handle-volume-inuse-error': { type: 'bool', default: 'true' }, workers: { type: 'int', default: '10' } },
  informers: defineInformers({
    claims: { path: '/api/v1/persistentvolumeclaims' },
    volumes: { path: '/api/v1/persistentvolumes' },
  }),
  lease: (driver) => `external-resizer-${driver}`,
  eventSource: (driver) => `external-resizer ${driver}`,
  keysOf: (cache, { key, type }) => (cache === 'claims' && type !== 'deleted' ? [key] : []),
  *sync(key, work) {
    const claim = yield* work.get<PersistentVolumeClaim>('claims', key);
    if (claim === undefined || !wantsMore(claim)) return;
    const volume = yield* work.get<PersistentVolume>('volumes', claim.spec.volumeName ?? '');
    if (volume === undefined || csiSourceOf(volume)?.driver !== work.driver) return;
    const isEnlarged = quantityValue(volume.spec.capacity?.['storage'] ?? 0) >= requestOf(claim);
    if (isEnlarged && claimConditions(claim).some(({ type }) => type === PENDING)) return;
    yield* resize(claim, volume, work);
  },
});

function requestOf({ spec }: PersistentVolumeClaim): number {
  return quantityValue(spec.resources?.requests?.['storage'] ?? 0);
}

function wantsMore(claim: PersistentVolumeClaim): boolean {
  const capacity = (claim.status?.['capacity'] as ResourceList | undefined)?.['storage'] ?? 0;
  return claim.status?.phase === 'Bound' && requestOf(claim) > quantityValue(capacity);
}

function* resize(claim: PersistentVolumeClaim, volume: PersistentVolume, work: Resizer): Steps<void> {
  const { name } = volume.metadata;
  const others = conditionsBesideResizing(claim);
  yield* setStatus(claim, { conditions: [...others, yield* condition('Resizing', undefined, work)] });
  yield* work.record(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${name}`);
  const volumeId = csiSourceOf(volume)?.volumeHandle ?? '';
  const grown = yield* csi(work.socket, 'ControllerExpandVolume', { volumeId, sizeBytes: requestOf(claim) });
  if (!grown.ok) {
    const error = `resize volume "${name}" by resizer "${work.driver}" failed: ${grown.error}`;
    yield* work.record(claim, 'Warning', 'VolumeResizeFailed', error);
    throw new StepsFailed(error);
  }
  const storage = formatBytes(grown.body.sizeBytes);
  const path = `/api/v1/persistentvolumes/${name}`;
  yield* apiObject({ method: 'PATCH', path, body: { spec: { capacity: { storage } } }, contentType: MERGE });
  if (grown.body.needsNode) {
    yield* setStatus(claim, { conditions: [...others, yield* condition(PENDING, PENDING_MESSAGE, work)] });
    yield* work.record(claim, 'Normal', 'FileSystemResizeRequired', 'Require file system resize of volume on node');
    return;
  }
  yield* setStatus(claim, { capacity: { storage }, conditions: others });
  yield* work.record(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded');
}

function* condition(type: string, message: string | undefined, work: Resizer): Steps<object> {
  const lastTransitionTime = formatTime(yield* work.nowMs());
  return { type, status: 'True', lastProbeTime: null, lastTransitionTime, ...(message !== undefined && { message }) };
}

function* setStatus({ metadata }: PersistentVolumeClaim, status: object): Steps<void> {
  const path = `/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims/${metadata.name}/status`;
  yield* apiObject({ method: 'PATCH', path, body: { status }, contentType: MERGE });
}
