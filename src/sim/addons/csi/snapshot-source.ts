/** What a new volume begins with: a snapshot, or another claim. @source kubernetes-csi/external-provisioner:pkg/controller/controller.go getVolumeContentSource */
import { csiSourceOf, type VolumeRequest } from '../../k8s/api/protocols/csi.ts';
import { quantityValue } from '../../k8s/api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../k8s/api/types.ts';
import { type Answered, api, type Steps } from '../../k8s/client/steps.ts';
import { SNAPSHOTS, type SnapshotContent, type VolumeSnapshot } from './snapshot-objects.ts';

type Source = VolumeRequest['source'];

export function* snapshotSource(claim: PersistentVolumeClaim, storageClass: StorageClass): Steps<Answered<Source>> {
  const source = (claim.spec['dataSourceRef'] ?? claim.spec['dataSource']) as
    | { readonly kind: string; readonly name: string }
    | undefined;
  if (source === undefined) return { ok: true, body: undefined };
  if (source.kind !== 'VolumeSnapshot' && source.kind !== 'PersistentVolumeClaim')
    return { ok: false, error: `not simulated: volume populators, as for the kind ${source.kind}` };
  if (claim.spec.volumeMode === 'Block') return failed('not simulated: volumes of mode Block with a data source');
  const found = yield* source.kind === 'VolumeSnapshot'
    ? fromSnapshot(claim, source.name, storageClass)
    : fromClaim(claim, source.name, storageClass);
  if (found.ok) return found;
  return {
    ok: false,
    error: `error getting handle for DataSource Type ${source.kind} by Name ${source.name}: ${found.error}`,
  };
}

function failed(error: string): Answered<Source> {
  return { ok: false, error };
}

function requestOf({ spec }: PersistentVolumeClaim): number {
  return quantityValue(spec.resources?.requests?.['storage'] ?? 0);
}

function* fromSnapshot(
  claim: PersistentVolumeClaim,
  name: string,
  { provisioner, metadata }: StorageClass,
): Steps<Answered<Source>> {
  const path = `${SNAPSHOTS}/namespaces/${claim.metadata.namespace}/volumesnapshots/${name}`;
  const found = yield* api<VolumeSnapshot>({ method: 'GET', path });
  if (!found.ok) return failed(`error getting snapshot ${name} from api server: ${found.error}`);
  const { status = {} } = found.body;
  const contentName = status.boundVolumeSnapshotContentName;
  if (contentName === undefined) return failed(`snapshot ${name} not bound`);
  const bound = yield* api<SnapshotContent>({
    method: 'GET',
    path: `${SNAPSHOTS}/volumesnapshotcontents/${contentName}`,
  });
  if (!bound.ok) return failed(`error getting snapshotcontent ${contentName} for snapshot ${name} from api server`);
  const content = bound.body;
  if (content.spec.driver !== provisioner) {
    const why = `is handled by a different CSI driver than requested by StorageClass ${metadata.name}`;
    return failed(`snapshotcontent ${contentName} for snapshot ${name} ${why}`);
  }
  if (status.readyToUse !== true) return failed(`snapshot ${name} is not Ready`);
  const handle = content.status?.snapshotHandle;
  if (handle === undefined) return failed(`snapshot handle ${name} is not available`);
  const [wanted, size] = [requestOf(claim), quantityValue(status.restoreSize ?? 0)];
  if (wanted < size)
    return failed(`requested volume size ${wanted} is less than the size ${size} for the source snapshot ${name}`);
  return { ok: true, body: { snapshotId: handle } };
}

function* fromClaim(
  claim: PersistentVolumeClaim,
  name: string,
  { provisioner }: StorageClass,
): Steps<Answered<Source>> {
  const { namespace } = claim.metadata;
  const found = yield* api<PersistentVolumeClaim>({
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`,
  });
  if (!found.ok) return failed(`error getting PVC ${name} (namespace "${namespace}") from api server: ${found.error}`);
  const source = found.body;
  if (source.status?.phase !== 'Bound')
    return failed(`the PVC DataSource ${name} must have a status of Bound.  Got ${source.status?.phase}`);
  if (source.spec.volumeMode === 'Block') return failed('not simulated: cloning volumes of mode Block');
  const [wanted, size] = [requestOf(claim), requestOf(source)];
  if (wanted < size) {
    const rule = 'new PVC request must be greater than or equal in size to the specified PVC data source';
    return failed(`error, ${rule}, requested ${wanted} but source is ${size}`);
  }
  const bound = yield* api<PersistentVolume>({
    method: 'GET',
    path: `/api/v1/persistentvolumes/${source.spec.volumeName}`,
  });
  const volume = bound.ok ? csiSourceOf(bound.body) : undefined;
  if (volume?.driver !== provisioner) return failed('claim in dataSource not bound or invalid');
  return { ok: true, body: { volumeId: volume.volumeHandle } };
}
