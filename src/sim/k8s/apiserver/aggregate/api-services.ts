/**
 * APIServices: which server handles each API group and version. Built-in groups and custom resources are local; others belong to a
 * Service in the cluster.
 * @source staging/src/k8s.io/kube-aggregator/pkg/controllers/autoregister, cmd/kube-apiserver/app/aggregator.go
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { APIService } from '../../api/kinds/cluster/apiservices.ts';
import { allKinds, otherVersions } from '../../api/kinds.ts';
import type { KubeObject } from '../../api/types.ts';
import type { ApiServer } from '../memory.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';

export const API_SERVICES = '/registry/apiregistration.k8s.io/apiservices';
export const API_SERVICES_PATH = '/apis/apiregistration.k8s.io/v1/apiservices';
export const MANAGED = 'kube-aggregator.kubernetes.io/automanaged';

/** groupPriorityMinimum: discovery lists groups with a higher value first, and kubectl resolves short names in that order. */
const GROUP_PRIORITY: Readonly<Record<string, number>> = {
  '': 18_000,
  'apiregistration.k8s.io': 18_000,
  apps: 17_800,
  'events.k8s.io': 17_750,
  'authentication.k8s.io': 17_700,
  'authorization.k8s.io': 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  'certificates.k8s.io': 17_300,
  'networking.k8s.io': 17_200,
  policy: 17_100,
  'rbac.authorization.k8s.io': 17_000,
  'storage.k8s.io': 16_800,
  'admissionregistration.k8s.io': 16_700,
  'apiextensions.k8s.io': 16_700,
  'scheduling.k8s.io': 16_600,
  'coordination.k8s.io': 16_500,
  'node.k8s.io': 16_300,
  'discovery.k8s.io': 16_200,
  'resource.k8s.io': 16_200,
  'flowcontrol.apiserver.k8s.io': 16_100,
  'storagemigration.k8s.io': 15_800,
};
const VERSION_PRIORITY: Readonly<Record<string, number>> = {
  v1: 1,
  'resource.k8s.io/v1': 21,
  'flowcontrol.apiserver.k8s.io/v1': 21,
  'autoscaling/v2': 30,
};
export const OF_CUSTOM = 1_000;

export function groupPriority(group: string): number {
  return GROUP_PRIORITY[group] ?? OF_CUSTOM;
}

/** One APIService for each built-in group and version, except apiregistration.k8s.io itself. */
export const LOCAL_API_SERVICES: readonly KubeObject[] = [
  ...new Set([...allKinds, ...otherVersions].map(({ apiVersion }) => apiVersion)),
]
  .filter((apiVersion) => !apiVersion.startsWith('apiregistration.'))
  .map((apiVersion) => {
    const [version = '', group = ''] = apiVersion.split('/').reverse();
    return localService(group, version, groupPriority(group), VERSION_PRIORITY[apiVersion] ?? 15, 'onstart');
  });

export function localService(
  group: string,
  version: string,
  priority: number,
  versionPriority: number,
  managed: string,
): KubeObject {
  const name = `${version}.${group}`;
  return {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name, uid: uidOf(name), labels: { [MANAGED]: managed } },
    spec: { ...(group !== '' && { group }), version, groupPriorityMinimum: priority, versionPriority },
  };
}

/** A UID derived from the name, so that all API servers create identical objects. */
export function uidOf(name: string): string {
  const digits = bytesToHex(sha256(utf8ToBytes(name)));
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-8${digits.slice(17, 20)}-${digits.slice(20, 32)}`;
}

/** The APIService for a group and version, if a Service in the cluster serves it. */
export function remoteService(me: ApiServer, group: string, version: string): APIService | undefined {
  const service = cached(me, API_SERVICES, `${version}.${group}`) as APIService | undefined;
  return service?.spec?.service === undefined ? undefined : service;
}

export function remoteServices(me: ApiServer): readonly APIService[] {
  const services: readonly APIService[] = cachedIn(me, API_SERVICES, '');
  return services.filter(({ spec }) => spec?.service !== undefined);
}
