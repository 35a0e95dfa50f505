/** The objects of a cluster that short cuts remove, replace or add. Two inventories show what a learner has done, by whatever command. */
import { objectsOf, untilChanged } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import type { KubeObject, RbacSubject, RoleBindingObject, RoleObject, Service } from '../../../sim/k8s/api/types.ts';
import { absurdValuesIn } from './absurd-values.ts';

/** Plain data, because saved lessons contain it. */
export interface Inventory {
  /** `deployment/shop/web` → the value that changes when the object is created again: its uid, or a Service's cluster IP. */
  readonly lasting: Readonly<Record<string, string>>;
  /** `default/client`: the pods without a controller. */
  readonly barePods: readonly string[];
  readonly wideGrants: readonly WideGrant[];
  /** `networkpolicies/shop`, or `validatingwebhookconfigurations/`: at least one such object exists. */
  readonly policies: readonly string[];
  /** The keys of `absurdValuesIn`. Absent in older files, for which no value is judged. */
  readonly absurdValues?: readonly string[] | undefined;
  /** Only in a lesson that remarks on reboots. Absent in older files. */
  readonly boots?: Boots;
}

/** Each machine that runs → the virtual time at which it booted. */
export type Boots = Readonly<Record<string, number>>;

export interface WideGrant {
  readonly subject: string;
  readonly role: string;
  /** Empty for the whole cluster. */
  readonly namespace: string;
}

export const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets'];
export const BINDINGS = ['rolebindings', 'clusterrolebindings'];
export const POLICIES = [
  'networkpolicies',
  'resourcequotas',
  'limitranges',
  'poddisruptionbudgets',
  'validatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
];
const LASTING = [...WORKLOADS, 'services', 'persistentvolumeclaims'];
const ROLES = ['roles', 'clusterroles'];
const WIDE_ROLES = ['cluster-admin', 'admin', 'edit'];

/** `inventoryOf` for one cluster that is checked again and again. */
export function createInventoryReader(): (state: KernelState) => Inventory {
  return untilChanged([...LASTING, ...POLICIES, ...ROLES, ...BINDINGS, 'pods', 'servicecidrs'], inventoryOf);
}

export function inventoryOf(state: KernelState): Inventory {
  const lasting = LASTING.flatMap((kind) => objectsOf(state, kind)).map((each) => [targetOf(each), identityOf(each)]);
  const policies = POLICIES.flatMap((kind) =>
    objectsOf(state, kind).map(({ metadata }) => `${kind}/${metadata.namespace ?? ''}`),
  );
  return {
    lasting: Object.fromEntries(lasting.filter(([, identity]) => identity !== undefined)),
    barePods: objectsOf(state, 'pods').filter(isBare).map(pathOf),
    wideGrants: wideGrantsIn(state),
    policies: [...new Set(policies)],
    absurdValues: absurdValuesIn(state, WORKLOADS).map(({ key }) => key),
  };
}

export function targetOf(object: KubeObject): string {
  return `${object.kind.toLowerCase()}/${pathOf(object)}`;
}

export function pathOf({ metadata }: KubeObject): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`;
}

/** The mirror of a static pod belongs to its node. */
export function isBare({ metadata }: KubeObject): boolean {
  return (metadata.ownerReferences ?? []).length === 0 && metadata.deletionTimestamp === undefined;
}

export function isStatic({ metadata }: KubeObject): boolean {
  return metadata.ownerReferences?.[0]?.kind === 'Node';
}

/** @returns undefined if nothing is lost: a Service without an address, a claim without a volume */
export function identityOf(object: KubeObject): string | undefined {
  if (object.kind === 'Service') {
    const { clusterIP } = (object as Service).spec;
    return clusterIP === 'None' || clusterIP === '' ? undefined : clusterIP;
  }
  const { volumeName } = object['spec'] as { readonly volumeName?: string };
  return object.kind === 'PersistentVolumeClaim' ? volumeName : object.metadata.uid;
}

function wideGrantsIn(state: KernelState): WideGrant[] {
  const roles = ROLES.flatMap((kind) => objectsOf(state, kind));
  const wide = new Set(roles.filter(isWide).map(pathOf));
  const bindings = BINDINGS.flatMap((kind) => objectsOf(state, kind)) as RoleBindingObject[];
  return bindings.flatMap(({ metadata: { namespace = '' }, roleRef: { kind, name: role }, subjects = [] }) =>
    wide.has(`${kind === 'Role' ? namespace : ''}/${role}`)
      ? subjects.map((subject) => ({ subject: nameOfSubject(subject), role, namespace }))
      : [],
  );
}

function isWide({ kind, metadata, rules }: RoleObject): boolean {
  const hasWildcard = rules?.some(({ verbs, resources = [] }) => verbs.includes('*') || resources.includes('*'));
  return hasWildcard === true || (kind === 'ClusterRole' && WIDE_ROLES.includes(metadata.name));
}

export function nameOfSubject({ name, namespace }: RbacSubject): string {
  return namespace === undefined ? name : `${namespace}:${name}`;
}
