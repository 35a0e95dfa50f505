/** The releases of Kubernetes that can be installed, and the versions of what kubeadm installs with them. */

/** Newest version of each minor release. All earlier patches exist, too. */
export const RELEASES = { '1.35': 'v1.35.4', '1.36': 'v1.36.2' } as const;
export const KUBERNETES_VERSION = RELEASES['1.36'];
/** The release that the simulator models, without its patch number: `v1.36`. */
export const MODELLED_RELEASE = `v1.${minorOf(KUBERNETES_VERSION)}`;

export interface Release {
  readonly etcd: string;
  readonly coredns: string;
  readonly pause: string;
}

/** @source cmd/kubeadm/app/constants/constants.go of each release */
export function releaseOf(version: string): Release {
  return minorOf(version) < 36
    ? { etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' }
    : { etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2' };
}

/** All versions of a minor release, newest first. */
export function versionsOf(minor: number): string[] {
  const newest = Object.values(RELEASES).find((version) => minorOf(version) === minor);
  if (newest === undefined) return [];
  const patch = Number(newest.split('.')[2]);
  return Array.from({ length: patch + 1 }, (_, i) => `v1.${minor}.${patch - i}`);
}

/** 36 of `v1.36.2`. */
export function minorOf(version: string): number {
  return Number(/^v?1\.(\d+)/.exec(version)?.[1] ?? 0);
}
