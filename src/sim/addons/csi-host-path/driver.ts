/**
 * csi-driver-host-path: the example driver of the CSI project. Its volumes are directories of the one node where it runs.
 *
 * Its only state is on the node's disk: the directories, and their sizes in `state.json`.
 * @source kubernetes-csi/csi-driver-host-path:pkg/hostpath/controllerserver.go, pkg/hostpath/nodeserver.go
 */
import { uuidOf } from '../../k8s/api/hash.ts';
import { copyTree } from '../../k8s/client/copy-tree.ts';
import { atOnce, known } from '../../k8s/client/steps.ts';
import type { Io } from '../../kernel/io.ts';
import { failure, type Handlers } from '../csi/driver.ts';
import { driverProgram } from '../csi/driver-program.ts';

const DATA = '/csi-data-dir';
const MAX_BYTES = 2 ** 40;
const TOPOLOGY = 'topology.hostpath.csi/node';

const hostPathDriver: Handlers = {
  GetPluginInfo: () => known({ result: { name: 'hostpath.csi.k8s.io', hasTopology: true } }),
  Probe: () => known({ result: {} }),
  NodeGetInfo: (_given, { node }) => known({ result: { nodeId: node, topology: { [TOPOLOGY]: node } } }),
  NodeGetCapabilities: () => known({ result: { stages: true, expands: true } }),

  *CreateVolume({ name, sizeBytes, source }, { io, node }) {
    if (sizeBytes > MAX_BYTES)
      return failure('OutOfRange', `Requested capacity ${sizeBytes} exceeds maximum allowed ${MAX_BYTES}`);
    const volumeId = uuidOf(name);
    const from =
      source === undefined ? undefined : 'volumeId' in source ? source.volumeId : snapshotOf(source.snapshotId);
    if (from !== undefined && !(yield* atOnce(() => io.isDirectory(`${DATA}/${from}`))))
      return failure('NotFound', `cannot find volume source ${from}`);
    yield* atOnce(() => {
      if (from !== undefined) copyTree(io, `${DATA}/${from}`, `${DATA}/${volumeId}`);
      makeDirectory(io, `${DATA}/${volumeId}`);
      writeSizes(io, { ...readSizes(io), [volumeId]: sizeBytes });
    });
    return { result: { volumeId, sizeBytes, topology: { [TOPOLOGY]: node } } };
  },
  *DeleteVolume({ volumeId }, { io }) {
    yield* atOnce(() => io.removeTree(`${DATA}/${volumeId}`));
    return { result: {} };
  },
  *ControllerPublishVolume({ nodeId }, { node }) {
    if (nodeId !== node)
      return yield* known(failure('NotFound', `Not matching Node ID ${nodeId} to hostpath Node ID ${node}`));
    return { result: { context: {} } };
  },
  ControllerUnpublishVolume: () => known({ result: {} }),
  *ControllerExpandVolume({ volumeId, sizeBytes }, { io }) {
    yield* atOnce(() => writeSizes(io, { ...readSizes(io), [volumeId]: sizeBytes }));
    return { result: { sizeBytes, needsNode: true } };
  },
  *CreateSnapshot({ volumeId, name }, { io }) {
    const snapshotId = uuidOf(name);
    yield* atOnce(() => copyTree(io, `${DATA}/${volumeId}`, `${DATA}/${snapshotOf(snapshotId)}`));
    const createdMs = yield* atOnce(() => io.wallMs());
    const sizeBytes = yield* atOnce(() => readSizes(io)[volumeId] ?? 0);
    return { result: { snapshotId, createdMs, sizeBytes } };
  },
  *DeleteSnapshot({ snapshotId }, { io }) {
    yield* atOnce(() => io.removeTree(`${DATA}/${snapshotOf(snapshotId)}`));
    return { result: {} };
  },

  NodeStageVolume: () => known({ result: {} }),
  NodeUnstageVolume: () => known({ result: {} }),
  *NodePublishVolume({ volumeId, targetPath, readOnly }, { io }) {
    yield* atOnce(() => {
      const path = io.sourceOf(`${DATA}/${volumeId}`);
      if (io.readNode(`${DATA}/${volumeId}`) === undefined) makeDirectory(io, `${DATA}/${volumeId}`);
      io.mount(targetPath, { host: io.host, path, device: '/dev/vda1', type: 'ext4', ...(readOnly && { readOnly }) });
    });
    return { result: {} };
  },
  *NodeUnpublishVolume({ targetPath }, { io }) {
    yield* atOnce(() => io.mount(targetPath, undefined));
    return { result: {} };
  },
  NodeExpandVolume: () => known({ result: {} }),
};

export const hostPathDriverProgram = driverProgram('hostpathplugin', hostPathDriver);

function snapshotOf(id: string): string {
  return `${id}.snap`;
}

type Sizes = Readonly<Record<string, number>>;

/** Sizes of the volumes in bytes. The real driver does not enforce them either. */
function readSizes(io: Io): Sizes {
  return JSON.parse(io.readFile(`${DATA}/state.json`) ?? '{}') as Sizes;
}

function writeSizes(io: Io, sizes: Sizes): void {
  io.writeFile(`${DATA}/state.json`, JSON.stringify(sizes));
}

function makeDirectory(io: Io, path: string): void {
  io.writeNode(path, { kind: 'directory', mode: 0o777, uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() });
}
