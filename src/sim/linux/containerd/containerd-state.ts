/** What containerd keeps on disk: images, sandboxes and containers. It survives restarts of containerd and of the node. */

import { ORIGINAL_NODE_FILE, type OriginalNode, parseCopyFile } from '../../k8s/api/protocols/copied-node.ts';
import type {
  ContainerConfig,
  ContainerUser,
  CriContainer,
  CriImage,
  Sandbox,
  SandboxConfig,
} from '../../k8s/api/protocols/cri.ts';
import type { Io } from '../../kernel/io.ts';
import { installedVersion } from '../../lib/linux/packages.ts';
import { type ImageConfig, imageRegistry, prepulledImages, type RegistryImage } from './images.ts';

export const CONTAINERD_DISK = '/var/lib/containerd';

export interface StoredImage {
  readonly id: string;
  readonly tags: string[];
  readonly digest: string;
  readonly repository: string;
  readonly sizeBytes: number;
  /** A name under which the registries know the image, used to look up its content. */
  readonly name: string;
  readonly pinned: boolean;
}

export interface StoredSandbox {
  /** Kernel parameters that its containers have set. */
  sysctls?: Readonly<Record<string, string>>;
  readonly id: string;
  readonly config: SandboxConfig;
  ready: boolean;
  ip: string;
  /** The pod's address of the other family. */
  readonly additionalIps?: readonly string[];
  /** Whether the CNI plugin `portmap` forwards ports of the node to it. */
  readonly hasHostPorts?: true;
  readonly createdAtMs: number;
  readonly shim: string;
}

export interface StoredContainer {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  config: ContainerConfig;
  state: CriContainer['state'];
  readonly createdAtMs: number;
  startedAtMs: number;
  finishedAtMs: number;
  exitCode: number;
  reason: string;
  message: string;
  process: string;
  memoryBytes: number;
  /** The most that it has used, and the part of `memoryBytes` that is files in memory; absent until its use changes. */
  peakMemoryBytes?: number;
  tmpfsBytes?: number;
  readonly user?: ContainerUser;
  notSimulated?: string;
  /** Set when a program of its image is deleted. Until then, its shells need not look for the files of their commands. */
  hasLostProgram?: true;
}

export interface ContainerdDisk {
  /** By image id. */
  readonly images: Map<string, StoredImage>;
  readonly sandboxes: Map<string, StoredSandbox>;
  readonly containers: Map<string, StoredContainer>;
  /** Container ids by sandbox. */
  readonly bySandbox: Map<string, Set<string>>;
  /** Sandbox ids by pod UID. */
  readonly byPod: Map<string, Set<string>>;
}

/** The initial disk of a node, with the images that are pulled in advance. */
export function containerdDisk(io: Io): ContainerdDisk {
  return io.disk(CONTAINERD_DISK, () => {
    const disk: ContainerdDisk = {
      images: new Map(),
      sandboxes: new Map(),
      containers: new Map(),
      bySandbox: new Map(),
      byPod: new Map(),
    };
    // A machine that belongs to no cluster has no images yet.
    const isBare = io.readFile('/var/lib/kubelet/config.yaml') === undefined;
    for (const name of isBare
      ? []
      : [...prepulledImages(installedVersion(io.readFile, 'kubelet')), ...staticPodImages(io)]) {
      const found = imageRegistry(io).lookUpPublic(name);
      if (found.ok) storeImage(disk, found.image);
    }
    for (const name of parseCopyFile<OriginalNode>(io.readFile(ORIGINAL_NODE_FILE))?.images ?? []) {
      const found = imageRegistry(io).lookUp(name);
      if (found.ok) storeImage(disk, found.image);
    }
    return disk;
  });
}

function staticPodImages(io: Io): string[] {
  return io
    .listFiles('/etc/kubernetes/manifests')
    .flatMap((path) => [...(io.readFile(path) ?? '').matchAll(/^ +image: (\S+)$/gm)].map(([, image = '']) => image));
}

export function storeImage(disk: ContainerdDisk, image: RegistryImage): StoredImage {
  // A tag moves to the image that was pulled last.
  for (const other of disk.images.values()) {
    const at = other.tags.indexOf(image.name);
    if (at >= 0 && other.id !== image.id) other.tags.splice(at, 1);
  }
  let stored = disk.images.get(image.id);
  if (stored === undefined) {
    stored = {
      id: image.id,
      tags: [],
      digest: image.digest,
      repository: image.name.replace(/@.*/, '').replace(/:[^/:]*$/, ''),
      sizeBytes: image.sizeBytes,
      name: image.name,
      pinned: image.name.startsWith('registry.k8s.io/pause:'),
    };
    disk.images.set(image.id, stored);
  }
  if (!image.name.includes('@') && !stored.tags.includes(image.name)) stored.tags.push(image.name);
  return stored;
}

/** Finds a local image by full name, id or digest. */
export function findImage(disk: ContainerdDisk, name: string): StoredImage | undefined {
  const known = disk.images.get(name);
  if (known !== undefined) return known;
  const at = name.indexOf('@');
  for (const image of disk.images.values()) {
    if (at >= 0 ? image.digest === name.slice(at + 1) : image.tags.includes(name)) return image;
  }
  return undefined;
}

export function sandboxesOfPod(disk: ContainerdDisk, podUid: string): StoredSandbox[] {
  return [...(disk.byPod.get(podUid) ?? [])].flatMap((id) => disk.sandboxes.get(id) ?? []);
}

export function containersIn(disk: ContainerdDisk, sandbox: StoredSandbox): StoredContainer[] {
  return [...(disk.bySandbox.get(sandbox.id) ?? [])].flatMap((id) => disk.containers.get(id) ?? []);
}

export function sandboxOf(stored: StoredSandbox): Sandbox {
  return {
    id: stored.id,
    config: stored.config,
    state: stored.ready ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
    createdAtMs: stored.createdAtMs,
    ip: stored.ip,
    ...(stored.additionalIps !== undefined && { additionalIps: stored.additionalIps }),
  };
}

export function containerOf(stored: StoredContainer): CriContainer {
  const { memoryBytes: _used, peakMemoryBytes: _peak, tmpfsBytes: _files, ...container } = stored;
  return container;
}

/** Directory on the node with the container's root file system. */
export function rootfs(id: string): string {
  return `/var/lib/containerd/rootfs/${id}`;
}

/** 64 hexadecimal digits. */
export function newId(io: Io): string {
  let id = '';
  for (let i = 0; i < 8; i++)
    id += Math.floor(io.random() * 0x100000000)
      .toString(16)
      .padStart(8, '0');
  return id;
}

/** The USER of an unlisted image is unknown. A non-root user is assumed, so that `runAsNonRoot` passes. */
function userNameOf({ user, standIn }: ImageConfig): string {
  return standIn.isUnlisted === true && user === '' ? '65532' : (user.split(':')[0] ?? '');
}

export function imageOf(io: Io, image: StoredImage): CriImage {
  const found = imageRegistry(io).lookUp(image.name);
  return {
    id: image.id,
    repoTags: [...image.tags],
    repoDigests: [`${image.repository}@${image.digest}`],
    sizeBytes: image.sizeBytes,
    pinned: image.pinned,
    user: found.ok ? userNameOf(found.image) : '',
  };
}
