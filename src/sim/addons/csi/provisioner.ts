/**
 * csi-provisioner: lets the driver create a volume for each claim of its storage classes, and delete it when the claim is gone.
 * @source kubernetes-csi/external-provisioner:pkg/controller/controller.go
 */
import { allowsManyNodes, type CsiResult, csiSourceOf, type VolumeRequest } from '../../k8s/api/protocols/csi.ts';
import { formatBytes, quantityValue } from '../../k8s/api/quantity.ts';
import type {
  KubeObject,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  StringMap,
} from '../../k8s/api/types.ts';
import { attributesClassOf } from '../../k8s/api/volume-match.ts';
import { type Answered, api, csi, type Steps } from '../../k8s/client/steps.ts';
import {
  FINALIZER,
  type NewVolume,
  type Provisioner,
  provisionController,
  SELECTED_NODE,
} from './provision-controller.ts';
import { sidecarProgram } from './sidecar.ts';
import { snapshotSource } from './snapshot-source.ts';

const DELETION_SECRET = 'volume.kubernetes.io/provisioner-deletion-secret';
const FS_TYPE = 'csi.storage.k8s.io/fstype';

export const csiProvisionerProgram = sidecarProgram({
  name: 'csi-provisioner',
  flags: {
    'default-fstype': { type: 'string', default: '' },
    'extra-create-metadata': { type: 'bool', default: 'false' },
    'strict-topology': { type: 'bool', default: 'false' },
    'immediate-topology': { type: 'bool', default: 'true' },
    'enable-capacity': { type: 'bool', default: 'false' },
    'capacity-ownerref-level': { type: 'int', default: '1' },
    'node-deployment': { type: 'bool', default: 'false' },
    'volume-name-prefix': { type: 'string', default: 'pvc' },
  },
  ...provisionController({ create, remove }),
});

function* create(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  name: string,
  work: Provisioner,
): Steps<Answered<NewVolume>> {
  if (attributesClassOf(claim) !== '')
    return { ok: false, error: 'not simulated: volumes with a VolumeAttributesClass' };
  const topology = yield* topologyOf(claim.metadata.annotations?.[SELECTED_NODE], work);
  const source = yield* snapshotSource(claim, storageClass);
  if (typeof topology === 'string') return { ok: false, error: topology };
  if (!source.ok) return source;
  const request: VolumeRequest = {
    name,
    sizeBytes: quantityValue(claim.spec.resources?.requests?.['storage'] ?? 0),
    parameters: parametersOf(storageClass),
    accessModes: claim.spec.accessModes ?? [],
    ...(topology !== undefined && { topology }),
    ...(source.body !== undefined && { source: source.body }),
  };
  const made = yield* csi(work.socket, 'CreateVolume', request);
  return made.ok ? { ok: true, body: volumeOf(claim, storageClass, made.body, work) } : made;
}

function* remove(volume: PersistentVolume, { socket }: Provisioner): Steps<Answered<unknown>> {
  const source = csiSourceOf(volume);
  if (source === undefined) return { ok: false, error: 'invalid CSI PV' };
  return yield* csi(socket, 'DeleteVolume', { volumeId: source.volumeHandle });
}

interface CsiNode extends KubeObject {
  readonly spec?: {
    readonly drivers?: readonly { readonly name: string; readonly topologyKeys?: readonly string[] | null }[];
  };
}

/** Labels of the node that the scheduler chose, if the driver's volumes belong to nodes; a text when the driver does not run there. */
function* topologyOf(name: string | undefined, { socket, driver }: Provisioner): Steps<StringMap | undefined | string> {
  const info = yield* csi(socket, 'GetPluginInfo', {});
  if (!info.ok || info.body.hasTopology !== true || name === undefined) return undefined;
  const csiNode = yield* api<CsiNode>({ method: 'GET', path: `/apis/storage.k8s.io/v1/csinodes/${name}` });
  const node = yield* api<Node>({ method: 'GET', path: `/api/v1/nodes/${name}` });
  const found = csiNode.ok ? csiNode.body.spec?.drivers?.find((each) => each.name === driver) : undefined;
  const keys = found?.topologyKeys ?? [];
  if (!node.ok || keys.length === 0)
    return `error generating accessibility requirements: no topology key found for node ${name}`;
  const labels = node.body.metadata.labels ?? {};
  return Object.fromEntries(keys.map((key) => [key, labels[key] ?? '']));
}

function parametersOf({ parameters = {} }: StorageClass): StringMap {
  return Object.fromEntries(
    Object.entries(parameters ?? {}).filter(([name]) => !name.startsWith('csi.storage.k8s.io/')),
  );
}

function volumeOf(
  claim: PersistentVolumeClaim,
  { parameters }: StorageClass,
  { volumeId, sizeBytes, attributes, topology }: CsiResult<'CreateVolume'>,
  { driver, flags }: Provisioner,
): NewVolume {
  const { spec } = claim;
  const fsType = parameters?.[FS_TYPE] ?? parameters?.['fsType'] ?? flags.values.get('default-fstype') ?? '';
  const expressions = Object.entries(topology ?? {}).map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  const annotations = {
    [`${DELETION_SECRET}-name`]: '',
    [`${DELETION_SECRET}-namespace`]: '',
  };
  return {
    annotations,
    finalizers: [FINALIZER],
    spec: {
      capacity: { storage: formatBytes(sizeBytes) },
      csi: {
        driver,
        ...(fsType !== '' && spec.volumeMode !== 'Block' && !allowsManyNodes(spec.accessModes) && { fsType }),
        volumeAttributes: { ...attributes, 'storage.kubernetes.io/csiProvisionerIdentity': driver },
        volumeHandle: volumeId,
      },
      ...(expressions.length > 0 && {
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: expressions }] } },
      }),
    },
  };
}
