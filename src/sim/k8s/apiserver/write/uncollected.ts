/** The garbage collector does not watch all kinds, because every watch slows an idle cluster. What needs it for the others says so. */
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.ts';

const GROUPS: ReadonlySet<string> = new Set([
  'admissionregistration.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'node.k8s.io',
  'resource.k8s.io',
  'scheduling.k8s.io',
  'storage.k8s.io',
]);
const WATCHED_KINDS: ReadonlySet<string> = new Set(['DeviceTaintRule', 'StorageClass']);
const NETWORK_KINDS: ReadonlySet<string> = new Set(['IngressClass', 'IPAddress', 'ServiceCIDR']);

export function isUncollected({ custom, group, kind }: Kind): boolean {
  return custom === undefined && !WATCHED_KINDS.has(kind) && (GROUPS.has(group) || NETWORK_KINDS.has(kind));
}

/** The warning for an object that will outlive its owners. */
export function ownersWarning(kind: Kind, { metadata }: KubeObject): string | undefined {
  if ((metadata.ownerReferences?.length ?? 0) === 0 || !isUncollected(kind)) return undefined;
  return `not simulated: garbage collection of ${kind.plural}`;
}
