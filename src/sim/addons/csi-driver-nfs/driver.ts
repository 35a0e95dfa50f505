/**
 * csi-driver-nfs: gives each claim a directory on an NFS server that the storage class names.
 *
 * It keeps no state: a volume's ID contains its server, share and directory. The controller mounts the share only during a call.
 * @source kubernetes-csi/csi-driver-nfs:pkg/nfs/controllerserver.go, pkg/nfs/nodeserver.go
 */
import type { StringMap } from '../../k8s/api/types.ts';
import { copyTree } from '../../k8s/client/copy-tree.ts';
import { findShare, mountFailed } from '../../k8s/client/nfs.ts';
import { type Answered, atOnce, known, type Steps } from '../../k8s/client/steps.ts';
import type { Io } from '../../kernel/io.ts';
import { failure, type Handlers } from '../csi/driver.ts';
import { driverProgram } from '../csi/driver-program.ts';

const NAME = 'nfs.csi.k8s.io';

interface NfsLocation {
  readonly server: string;
  readonly share: string;
  readonly directory: string;
}

const nfsDriver: Handlers = {
  GetPluginInfo: () => known({ result: { name: NAME } }),
  Probe: () => known({ result: {} }),
  NodeGetInfo: (_given, { node }) => known({ result: { nodeId: node } }),
  NodeGetCapabilities: () => known({ result: { stages: false, expands: false } }),

  *CreateVolume({ name, sizeBytes, parameters, source }, { io }) {
    const location: NfsLocation = {
      server: parameters['server'] ?? '',
      share: parameters['share'] ?? '',
      directory: name,
    };
    const missing = location.server === '' ? 'server' : location.share === '' ? 'share' : undefined;
    if (missing !== undefined) return failure('InvalidArgument', `${missing} is a required parameter`);
    const from =
      source === undefined ? undefined : locationOf('volumeId' in source ? source.volumeId : source.snapshotId);
    const made = yield* withShare(io, location, (root) => {
      const path = `${root}/${name}`;
      if (from !== undefined) copyTree(io, `${root}/${from.directory}`, path);
      io.writeNode(path, { kind: 'directory', mode: 0o777, uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() });
    });
    if (!made.ok) return failure('Internal', `failed to mount nfs server: ${made.error}`);
    return { result: { volumeId: idOf(location), sizeBytes, attributes: { ...parameters, subdir: name } } };
  },
  *DeleteVolume({ volumeId }, { io }) {
    return yield* removeDirectory(io, volumeId);
  },
  ControllerExpandVolume: ({ sizeBytes }) => known({ result: { sizeBytes, needsNode: false } }),
  *CreateSnapshot({ volumeId, name }, { io }) {
    const location = locationOf(volumeId);
    const made = yield* withShare(io, location, (root) =>
      copyTree(io, `${root}/${location.directory}`, `${root}/${name}`),
    );
    if (!made.ok) return failure('Internal', `failed to mount snapshot nfs server: ${made.error}`);
    const createdMs = yield* atOnce(() => io.wallMs());
    return { result: { snapshotId: idOf({ ...location, directory: name }), createdMs, sizeBytes: 0 } };
  },
  *DeleteSnapshot({ snapshotId }, { io }) {
    return yield* removeDirectory(io, snapshotId);
  },

  *NodePublishVolume({ attributes = {}, targetPath, readOnly }, { io }) {
    const location = fromAttributes(attributes);
    const missing = location.server === '' ? 'server' : location.share === '' ? 'share' : undefined;
    if (missing !== undefined) return failure('InvalidArgument', `${missing} is a required parameter`);
    const path = `${location.share.replace(/\/$/, '')}/${location.directory}`.replace(/(.)\/$/, '$1');
    const found = yield* mountable(location.server, path, targetPath);
    if (!found.ok) return failure('Internal', found.error);
    yield* atOnce(() => io.mount(targetPath, { ...found.body, ...(readOnly && { readOnly }) }));
    return { result: {} };
  },
  *NodeUnpublishVolume({ targetPath }, { io }) {
    yield* atOnce(() => io.mount(targetPath, undefined));
    return { result: {} };
  },
};

export const nfsDriverProgram = driverProgram('nfsplugin', nfsDriver);

/** `SERVER#SHARE#DIRECTORY##` */
function idOf({ server, share, directory }: NfsLocation): string {
  return `${server}#${share.replace(/^\/|\/$/g, '')}#${directory}##`;
}

function locationOf(id: string): NfsLocation {
  const [server = '', share = '', directory = ''] = id.split('#');
  return { server, share: `/${share}`, directory };
}

function fromAttributes(attributes: StringMap): NfsLocation {
  const { server = '', share = '', subdir = '', subDir = subdir } = attributes;
  return { server, share, directory: subDir };
}

function* mountable(server: string, path: string, target: string): ReturnType<typeof findShare> {
  const found = yield* findShare(server, path, target);
  return found.ok ? found : { ok: false, error: mountFailed(found.error, `${server}:${path}`, target) };
}

/** Mounts the share while it is used. */
function* withShare(io: Io, { server, share }: NfsLocation, use: (root: string) => void): Steps<Answered<void>> {
  const root = '/tmp/share';
  const found = yield* mountable(server, share, root);
  if (!found.ok) return found;
  yield* atOnce(() => {
    io.mount(root, found.body);
    use(root);
    io.mount(root, undefined);
  });
  return { ok: true, body: undefined };
}

function* removeDirectory(io: Io, id: string): Steps<{ result: Record<string, never> } | ReturnType<typeof failure>> {
  const location = locationOf(id);
  const done = yield* withShare(io, location, (root) => io.removeTree(`${root}/${location.directory}`));
  return done.ok ? { result: {} } : failure('Internal', `failed to mount nfs server: ${done.error}`);
}
