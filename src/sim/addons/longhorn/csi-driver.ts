/**
 * Longhorn's CSI driver. A volume has copies on several nodes, of which one node at a time may use it. The simulated driver keeps Longhorn's custom
 * resources itself, instead of asking longhorn-manager, its engines and its instance managers.
 * @source longhorn/longhorn-manager:csi/controller_server.go, csi/node_server.go
 */

import type { CsiError, VolumeRequest } from '../../k8s/api/protocols/csi.ts';
import type { KubeList } from '../../k8s/api/types.ts';
import { copyTree } from '../../k8s/client/copy-tree.ts';
import { api, apiObject, atOnce, known, type Steps, StepsFailed, sleep } from '../../k8s/client/steps.ts';
import type { HostMount } from '../../kernel/files/mounts.ts';
import type { Io } from '../../kernel/io.ts';
import { fnv32a } from '../../lib/fnv.ts';
import { failure, type Handlers } from '../csi/driver.ts';
import { DRIVER, type LonghornNode, type LonghornVolume, longhornPath, type Replica, VOLUME_LABEL } from './objects.ts';

const STEP_BYTES = 2 * 1024 * 1024;
const SMALLEST_BYTES = 10 * 1024 * 1024;
/** An engine needs about this long to start. */
const ENGINE_MS = 2_000;
const DATA = '/var/lib/longhorn/replicas';
const HEAD = 'volume-head';
const MERGE = 'application/merge-patch+json';
const NAMESPACE = 'longhorn-system';

export const longhornDriver: Handlers = {
  GetPluginInfo: () => known({ result: { name: DRIVER } }),
  Probe: () => known({ result: {} }),
  NodeGetInfo: (_given, { node }) => known({ result: { nodeId: node } }),
  NodeGetCapabilities: () => known({ result: { stages: true, expands: true } }),

  *CreateVolume(request, { io }) {
    const bytes = Math.ceil(Math.max(request.sizeBytes, SMALLEST_BYTES) / STEP_BYTES) * STEP_BYTES;
    const wanted = Number(request.parameters['numberOfReplicas'] ?? 3);
    const source = yield* sourceOf(request);
    if (source !== undefined && 'code' in source) return { error: source };
    const body = volumeObject(request, bytes, wanted);
    const made = yield* api({ method: 'POST', path: longhornPath(NAMESPACE, 'volumes'), body });
    if (!made.ok && made.status !== 409) return failure('Internal', made.error);
    // An earlier call may have created the volume and failed before it was complete. The status is written last.
    const existing = made.ok ? undefined : yield* volumeNamed(request.name);
    if (existing?.status?.state === undefined) {
      const nodes = yield* usableNodes();
      for (const node of nodes.slice(0, wanted)) yield* addReplica(request.name, node);
      const conditions = [{ type: 'Schedulable', status: nodes.length > 0 ? 'True' : 'False' }];
      yield* setStatus(request.name, { state: 'detached', robustness: 'unknown', currentNodeID: '', conditions });
    }
    const [replica] = yield* replicasOf(request.name);
    if (source !== undefined && replica !== undefined)
      yield* atOnce(() => copyPart(io, source.replica, source.part, replica, HEAD));
    return { result: { volumeId: request.name, sizeBytes: bytes, attributes: request.parameters } };
  },

  *DeleteVolume({ volumeId }, { io }) {
    const replicas = yield* replicasOf(volumeId);
    for (const { metadata, spec } of replicas) {
      yield* atOnce(() =>
        withMount(io, spec.nodeID, `${DATA}/${spec.dataDirectoryName}`, (directory) => io.removeTree(directory)),
      );
      yield* api({ method: 'DELETE', path: longhornPath(NAMESPACE, 'replicas', metadata.name) });
    }
    const gone = yield* api({ method: 'DELETE', path: longhornPath(NAMESPACE, 'volumes', volumeId) });
    return gone.ok || gone.status === 404 ? { result: {} } : failure('Internal', gone.error);
  },

  *ControllerPublishVolume({ volumeId, nodeId }) {
    const volume = yield* volumeNamed(volumeId);
    if (volume === undefined) return failure('NotFound', `volume ${volumeId} not found`);
    const nodes = yield* usableNodes();
    if (!nodes.includes(nodeId)) return failure('NotFound', `node ${nodeId} not found`);
    const current = volume.status?.currentNodeID ?? '';
    if (current === nodeId || (current !== '' && volume.spec.accessMode === 'rwx')) return { result: { context: {} } };
    if (current !== '') {
      const why = `volume ${volumeId} failed to attach to node ${nodeId} with attachmentID csi-${idOf(volumeId + nodeId)}`;
      return failure('DeadlineExceeded', why);
    }
    yield* sleep(ENGINE_MS);
    const replicas = yield* replicasOf(volumeId);
    const robustness = replicas.length < volume.spec.numberOfReplicas ? 'degraded' : 'healthy';
    yield* setStatus(volumeId, { state: 'attached', robustness, currentNodeID: nodeId });
    return { result: { context: {} } };
  },

  *ControllerUnpublishVolume({ volumeId, nodeId }) {
    const volume = yield* volumeNamed(volumeId);
    if (volume?.status?.currentNodeID !== nodeId) return { result: {} };
    yield* sleep(ENGINE_MS);
    yield* setStatus(volumeId, { state: 'detached', robustness: 'unknown', currentNodeID: '' });
    return { result: {} };
  },

  *ControllerExpandVolume({ volumeId, sizeBytes }) {
    const volume = yield* volumeNamed(volumeId);
    if (volume === undefined) return failure('NotFound', `volume ${volumeId} missing`);
    const size = Math.ceil(sizeBytes / STEP_BYTES) * STEP_BYTES;
    const path = longhornPath(NAMESPACE, 'volumes', volumeId);
    yield* apiObject({ method: 'PATCH', path, body: { spec: { size: String(size) } }, contentType: MERGE });
    return { result: { sizeBytes: size, needsNode: true } };
  },

  *CreateSnapshot({ volumeId, name, parameters }, { io }) {
    const type = parameters['type'] ?? '';
    if (type !== 'snap') return failure('Aborted', 'backup target default is not available');
    const volume = yield* volumeNamed(volumeId);
    if (volume === undefined) return failure('NotFound', `volume ${volumeId} not found`);
    const [replica] = yield* replicasOf(volumeId);
    if (replica === undefined) return failure('Internal', `volume ${volumeId} has no replica`);
    yield* atOnce(() => copyPart(io, replica, HEAD, replica, snapshotPart(name)));
    const createdMs = yield* atOnce(() => io.wallMs());
    return {
      result: { snapshotId: `snap://${volumeId}/${name}`, createdMs, sizeBytes: Number(volume.spec.size) },
    };
  },

  *DeleteSnapshot({ snapshotId }, { io }) {
    const [, volumeId = '', name = ''] = SNAPSHOT.exec(snapshotId) ?? [];
    const [replica] = yield* replicasOf(volumeId);
    if (replica !== undefined)
      yield* atOnce(() =>
        withMount(io, replica.spec.nodeID, directoryOf(replica, snapshotPart(name)), (path) => io.removeTree(path)),
      );
    return { result: {} };
  },

  *NodeStageVolume({ volumeId, stagingPath }, { io, node }) {
    const mount = yield* mountOf(volumeId, node);
    if ('code' in mount) return { error: mount };
    yield* atOnce(() => io.mount(stagingPath, mount));
    return { result: {} };
  },
  *NodeUnstageVolume({ stagingPath }, { io }) {
    yield* atOnce(() => io.mount(stagingPath, undefined));
    return { result: {} };
  },
  *NodePublishVolume({ volumeId, stagingPath, targetPath, readOnly }, { io }) {
    yield* atOnce(() => bindMount(io, volumeId, stagingPath, targetPath, readOnly));
    return { result: {} };
  },
  *NodeUnpublishVolume({ targetPath }, { io }) {
    yield* atOnce(() => io.mount(targetPath, undefined));
    return { result: {} };
  },
  *NodeExpandVolume({ volumeId, path }, { io, node }) {
    const mount = yield* mountOf(volumeId, node);
    if ('code' in mount) return { error: mount };
    yield* atOnce(() => io.mount(path, mount));
    return { result: {} };
  },
};

const SNAPSHOT = /^snap:\/\/([^/]+)\/(.+)$/;

function idOf(text: string): string {
  return fnv32a(text).toString(16).padStart(8, '0');
}

function snapshotPart(name: string): string {
  return `volume-snap-${name}`;
}

function directoryOf({ spec }: Replica, part: string): string {
  return `${DATA}/${spec.dataDirectoryName}/${part}`;
}

function deviceOf(volume: string): string {
  return `/dev/longhorn/${volume}`;
}

function bindMount(io: Io, volume: string, path: string, target: string, readOnly: boolean): void {
  io.mount(target, { host: io.host, path, device: deviceOf(volume), type: 'ext4', ...(readOnly && { readOnly }) });
}

/** Mounts a directory of a machine while it is used. */
function withMount(io: Io, host: string, path: string, use: (directory: string) => void): void {
  const directory = `/var/lib/kubelet/plugins/kubernetes.io/csi/${DRIVER}/work`;
  io.mount(directory, { host, path, device: 'longhorn', type: 'ext4', isReplicated: true });
  use(directory);
  io.mount(directory, undefined);
}

function copyPart(io: Io, from: Replica, part: string, to: Replica, newPart: string): void {
  withMount(io, from.spec.nodeID, directoryOf(from, part), (source) => {
    const target = `${source}-copy`;
    const path = directoryOf(to, newPart);
    io.mount(target, { host: to.spec.nodeID, path, device: 'longhorn', type: 'ext4', isReplicated: true });
    copyTree(io, source, target);
    io.mount(target, undefined);
  });
}

function volumeObject(
  { name, accessModes, parameters }: VolumeRequest,
  bytes: number,
  replicas: number,
): LonghornVolume {
  return {
    apiVersion: 'longhorn.io/v1beta2',
    kind: 'Volume',
    metadata: { name, namespace: NAMESPACE, labels: { [VOLUME_LABEL]: name } },
    spec: {
      size: String(bytes),
      numberOfReplicas: replicas,
      accessMode: accessModes.includes('ReadWriteMany') ? 'rwx' : 'rwo',
      dataEngine: 'v1',
      dataLocality: parameters['dataLocality'] ?? 'disabled',
      frontend: 'blockdev',
    },
  };
}

function* addReplica(volume: string, node: string): Steps<void> {
  const name = `${volume}-r-${idOf(volume + node)}`;
  const spec = { volumeName: volume, nodeID: node, dataDirectoryName: name.replace('-r-', '-'), dataEngine: 'v1' };
  const metadata = { name, namespace: NAMESPACE, labels: { [VOLUME_LABEL]: volume } };
  const body = { apiVersion: 'longhorn.io/v1beta2', kind: 'Replica', metadata, spec };
  const made = yield* api({ method: 'POST', path: longhornPath(NAMESPACE, 'replicas'), body });
  if (!made.ok && made.status !== 409) throw new StepsFailed(made.error);
}

/** @returns undefined only if the volume does not exist; any other error fails the call, so that the caller repeats it */
function* volumeNamed(name: string): Steps<LonghornVolume | undefined> {
  const found = yield* api<LonghornVolume>({ method: 'GET', path: longhornPath(NAMESPACE, 'volumes', name) });
  if (!found.ok && found.status !== 404) throw new StepsFailed(found.error);
  return found.ok ? found.body : undefined;
}

function* replicasOf(volume: string): Steps<readonly Replica[]> {
  const query = { labelSelector: `${VOLUME_LABEL}=${volume}` };
  const found = yield* apiObject<KubeList>({ method: 'GET', path: longhornPath(NAMESPACE, 'replicas'), query });
  return found.items as readonly Replica[];
}

/** Names of the nodes where longhorn-manager has registered. */
function* usableNodes(): Steps<readonly string[]> {
  const found = yield* apiObject<KubeList>({ method: 'GET', path: longhornPath(NAMESPACE, 'nodes') });
  const nodes = found.items as readonly LonghornNode[];
  return nodes.filter(({ spec }) => spec?.allowScheduling !== false).map(({ metadata }) => metadata.name);
}

function* setStatus(volume: string, status: object): Steps<void> {
  const path = `${longhornPath(NAMESPACE, 'volumes', volume)}/status`;
  yield* apiObject({ method: 'PATCH', path, body: { status }, contentType: MERGE });
}

function* mountOf(volumeId: string, node: string): Steps<HostMount | CsiError> {
  const volume = yield* volumeNamed(volumeId);
  if (volume === undefined) return { code: 'NotFound', message: `volume ${volumeId} not found` };
  const isShared = volume.spec.accessMode === 'rwx' && volume.status?.state === 'attached';
  if (volume.status?.currentNodeID !== node && !isShared)
    return { code: 'InvalidArgument', message: `volume ${volumeId} hasn't been attached yet` };
  const [replica, second] = yield* replicasOf(volumeId);
  if (replica === undefined) return { code: 'Aborted', message: `volume ${volumeId} is not ready for workloads` };
  return {
    host: replica.spec.nodeID,
    path: directoryOf(replica, HEAD),
    device: deviceOf(volumeId),
    type: 'ext4',
    sizeBytes: Number(volume.spec.size),
    ...(second !== undefined && { isReplicated: true }),
  };
}

interface Data {
  readonly replica: Replica;
  readonly part: string;
}

function* sourceOf({ source }: VolumeRequest): Steps<Data | CsiError | undefined> {
  if (source === undefined) return undefined;
  const [, from = '', snapshot = ''] = 'snapshotId' in source ? (SNAPSHOT.exec(source.snapshotId) ?? []) : [];
  const volume = 'volumeId' in source ? source.volumeId : from;
  const [replica] = yield* replicasOf(volume);
  if (replica === undefined) return { code: 'NotFound', message: `volume source ${volume} is not found` };
  return { replica, part: snapshot === '' ? HEAD : snapshotPart(snapshot) };
}
