/**
 * The storage driver of the cloud: each volume is a disk of the cloud, which can be attached to one machine at a time, in its zone.
 *
 * It keeps no state: each call reads or changes the disk in the cloud, so the sidecars may repeat any call.
 * @source kubernetes-sigs/aws-ebs-csi-driver:pkg/driver/{controller,node}.go
 */
import { CLOUD_DISKS, type CloudMachine } from '../../k8s/api/protocols/cloud.ts';
import { askCloud, type CloudReply, type CloudRequest } from '../../k8s/client/cloud-client.ts';
import { atOnce, known, type Steps } from '../../k8s/client/steps.ts';
import type { Io } from '../../kernel/io.ts';
import { integer } from '../../lib/fields.ts';
import { failure, type Handlers } from '../csi/driver.ts';
import { driverProgram } from '../csi/driver-program.ts';

const NAME = 'disk.csi.example.org';
const ZONE = 'topology.disk.csi.example.org/zone';
const TOKEN_FILE = '/etc/cloud/token';
const GIGABYTE = 2 ** 30;

function* callCloud(io: Io, request: CloudRequest): Steps<CloudReply> {
  const token = yield* atOnce(() => io.readFile(TOKEN_FILE) ?? '');
  return yield* askCloud(token.trim(), request);
}

/** Changes a disk, or creates it. */
function* putDisk(io: Io, name: string, body: object): Steps<{ readonly error: string } | undefined> {
  const reply = yield* callCloud(io, { method: 'PUT', collection: 'disks', name, body });
  return reply.ok ? undefined : { error: reply.error };
}

const gigabytesOf = (sizeBytes: number) => Math.max(1, Math.ceil(sizeBytes / GIGABYTE));

const cloudDiskDriver: Handlers = {
  GetPluginInfo: () => known({ result: { name: NAME, hasTopology: true } }),
  Probe: () => known({ result: {} }),
  NodeGetCapabilities: () => known({ result: { stages: false, expands: true } }),
  *NodeGetInfo(_given, { io, node }) {
    const reply = yield* callCloud(io, { method: 'GET', collection: 'machines', name: node });
    if (!reply.ok) return failure('Internal', `failed to find the zone of ${node}: ${reply.error}`);
    return { result: { nodeId: node, topology: { [ZONE]: (reply.body as CloudMachine).zone } } };
  },

  *CreateVolume({ name, sizeBytes, topology }, { io }) {
    const gigabytes = gigabytesOf(sizeBytes);
    const zone = topology?.[ZONE];
    const failed = yield* putDisk(io, name, { gigabytes, ...(zone !== undefined && { zone }) });
    if (failed !== undefined) return failure('Internal', `could not create disk: ${failed.error}`);
    const details = zone === undefined ? {} : { topology: { [ZONE]: zone } };
    return { result: { volumeId: name, sizeBytes: gigabytes * GIGABYTE, ...details } };
  },
  *DeleteVolume({ volumeId }, { io }) {
    const reply = yield* callCloud(io, { method: 'DELETE', collection: 'disks', name: volumeId });
    if (reply.ok || reply.status === 404) return { result: {} };
    return failure('Internal', `could not delete disk: ${reply.error}`);
  },
  *ControllerPublishVolume({ volumeId, nodeId }, { io }) {
    const failed = yield* putDisk(io, volumeId, { machine: nodeId });
    if (failed !== undefined)
      return failure('Internal', `could not attach disk "${volumeId}" to machine "${nodeId}": ${failed.error}`);
    return { result: { context: {} } };
  },
  *ControllerUnpublishVolume({ volumeId, nodeId }, { io }) {
    const found = yield* callCloud(io, { method: 'GET', collection: 'disks', name: volumeId });
    // It may have been detached with its machine, and be attached to another one by now.
    const isAttachedHere = found.ok && (found.body as { readonly machine: string }).machine === nodeId;
    const failed = isAttachedHere ? yield* putDisk(io, volumeId, { machine: '' }) : undefined;
    if (failed === undefined && (found.ok || found.status === 404)) return { result: {} };
    return failure(
      'Internal',
      `could not detach disk "${volumeId}": ${failed?.error ?? (found.ok ? '' : found.error)}`,
    );
  },
  *ControllerExpandVolume({ volumeId, sizeBytes }, { io }) {
    const gigabytes = gigabytesOf(sizeBytes);
    const failed = yield* putDisk(io, volumeId, { gigabytes });
    if (failed !== undefined) return failure('Internal', `could not resize disk: ${failed.error}`);
    return { result: { sizeBytes: gigabytes * GIGABYTE, needsNode: true } };
  },

  *NodePublishVolume({ volumeId, targetPath, readOnly }, { io }) {
    const path = `${CLOUD_DISKS}/${volumeId}`;
    const disk = yield* callCloud(io, { method: 'GET', collection: 'disks', name: volumeId });
    yield* atOnce(() =>
      io.mount(targetPath, {
        host: 'cloud',
        path,
        device: '/dev/vdb',
        type: 'ext4',
        isReplicated: true,
        // The disk keeps the size of its last mount while the cloud does not answer.
        ...(disk.ok && { sizeBytes: integer(disk.body, 'gigabytes') * GIGABYTE }),
        ...(readOnly && { readOnly }),
      }),
    );
    return { result: {} };
  },
  *NodeUnpublishVolume({ targetPath }, { io }) {
    yield* atOnce(() => io.mount(targetPath, undefined));
    return { result: {} };
  },
  *NodeExpandVolume({ volumeId, sizeBytes }, { io }) {
    yield* atOnce(() => {
      for (const [target, mount] of io.mounts())
        if (mount.path === `${CLOUD_DISKS}/${volumeId}`) io.mount(target, { ...mount, sizeBytes });
    });
    return { result: {} };
  },
};

export const cloudDiskDriverProgram = driverProgram('cloud-disk-driver', cloudDiskDriver);
