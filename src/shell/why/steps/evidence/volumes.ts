/** Looks at the files of a container's volumes, on the disk that holds them. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Volume } from '../../../../sim/k8s/api/types.ts';
import { entriesOf } from '../../../../sim/kernel/files/disk-files.ts';
import { throughMounts } from '../../../../sim/kernel/files/mounts.ts';
import { followLinks } from '../../../../sim/kernel/files/resolve-path.ts';
import { isWithin, normalPath, parentOf } from '../../../../sim/lib/paths.ts';
import { type Investigation, machineOfNode } from '../../core/finding.ts';
import { kubectl, onMachine } from '../../readers/places.ts';
import type { PodContainer } from './failures.ts';

export interface Mounted {
  readonly volume: Volume;
  /** In the container. */
  readonly path: string;
  readonly subPath: string;
  readonly isReadOnly: boolean;
  readonly host: string;
  readonly hostPath: string;
  /** `configmap/web`, `hostPath /data` */
  readonly source: string;
  /** Its files are the keys of an object. */
  readonly hasKeys: boolean;
  /** Each node has a directory of its own at `hostPath`. */
  readonly isOfNode: boolean;
  /** Shows its files. */
  readonly command: string;
}

/** The innermost first. */
export function mountsOf(context: Investigation, { pod, container, stored }: PodContainer): readonly Mounted[] {
  const host = machineOfNode(context, pod.spec.nodeName);
  const mounts = (container.volumeMounts ?? []).flatMap(({ name, mountPath, subPath = '' }) => {
    const volume = pod.spec.volumes?.find((each) => each.name === name);
    const path = normalPath(`/${mountPath}`);
    const real = stored?.config.mounts.find(({ containerPath }) => normalPath(`/${containerPath}`) === path);
    if (volume === undefined || !real?.hostPath) return [];
    const { hostPath, readOnly: isReadOnly } = real;
    const source = sourceOf(volume);
    const hasKeys = (volume.configMap ?? volume.secret) !== undefined;
    const object = hasKeys ? objectNamed(context.state, source.replace('/', `/${pod.metadata.namespace}/`)) : undefined;
    const command = object === undefined ? onMachine(host, `sudo ls -lan ${hostPath}`) : kubectl('describe', object);
    const isOfNode = !hostPath.startsWith('/var/lib/kubelet/pods/');
    return { volume, path, subPath, isReadOnly, host, hostPath, source, hasKeys, isOfNode, command };
  });
  return mounts.sort((a, b) => b.path.length - a.path.length);
}

function sourceOf(volume: Volume): string {
  if (volume.configMap) return `configmap/${volume.configMap.name}`;
  if (volume.secret) return `secret/${volume.secret.secretName}`;
  if (volume.persistentVolumeClaim) return `persistentvolumeclaim/${volume.persistentVolumeClaim.claimName}`;
  if (volume.hostPath) return `hostPath ${volume.hostPath.path}`;
  return Object.keys(volume).find((field) => field !== 'name') ?? '';
}

export interface Entry {
  /** Undefined for a directory. */
  readonly content: string | undefined;
  /** Of a directory. */
  readonly names: readonly string[];
  /** `0644` */
  readonly mode: string;
  /** `0:0` */
  readonly owner: string;
}

/**
 * @param path  in the container, within the mount
 * @returns undefined if there is no such file or directory
 */
export function entryAt(
  { state }: Investigation,
  mount: Pick<Mounted, 'host' | 'path' | 'hostPath'>,
  path: string,
): Entry | undefined {
  const machine = state.hosts.get(mount.host);
  if (machine === undefined || !isWithin(path, mount.path)) return undefined;
  const place = throughMounts(state, machine, normalPath(`${mount.hostPath}/${path.slice(mount.path.length)}`));
  const { files, nodes } = place.host;
  const real = followLinks(place.host, place.path, true);
  const [node, content] = [nodes.get(real), files.get(real)?.content];
  const children = [...entriesOf(files, real), ...[...nodes.keys()].filter((each) => parentOf(each) === real)];
  if (content === undefined && node === undefined && children.length === 0 && path !== mount.path) return undefined;
  return {
    content,
    // The kubelet keeps the versions of a ConfigMap in directories that begin with two dots.
    names: [...new Set(children.map(baseName))].filter((name) => !name.startsWith('..')).sort(),
    mode: ((node?.mode ?? (content === undefined ? 0o755 : 0o644)) & 0o7777).toString(8).padStart(4, '0'),
    owner: `${node?.uid ?? 0}:${node?.gid ?? 0}`,
  };
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
