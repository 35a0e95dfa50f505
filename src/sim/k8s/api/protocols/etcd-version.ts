import { KUBERNETES_VERSION, releaseOf } from '../../../lib/versions/releases.ts';
import type { EtcdSnapshotBlob } from './etcd-maintenance.ts';

/** The version of the etcd that kubeadm installs with a version of Kubernetes. */
export function etcdVersionOf(kubernetesVersion: string): string {
  return releaseOf(kubernetesVersion).etcd.replace(/-.*/, '');
}

export const ETCD_VERSION = etcdVersionOf(KUBERNETES_VERSION);

/** The lines that `etcdctl version` and `etcdutl version` print. In a container, the tag of its image decides. */
export function versionLines(tool: 'etcdctl' | 'etcdutl', imageTag = ''): string[] {
  const version = /^v?(\d+\.\d+\.\d+)/.exec(imageTag)?.[1] ?? ETCD_VERSION;
  return [`${tool} version: ${version}`, `API version: ${version.replace(/\.\d+$/, '')}`];
}

/** A snapshot that names no version was saved while the simulator's etcd was 3.6. */
export function storageVersionOf({ storageVersion = '3.6.0' }: EtcdSnapshotBlob): string {
  return storageVersion;
}
