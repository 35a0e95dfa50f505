/** Finds dashboards that let everybody act with the rights of their own ServiceAccount. */
import type { Dashboard } from '../addons/dashboards/dashboard.machine.ts';
import { PRODUCTS } from '../addons/dashboards/products.ts';
import { objectsOf } from '../cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../k8s/api/types.ts';
import type { Process } from '../kernel/state.ts';
import { type Finding, finding, type Investigation, once } from './finding.ts';
import { inputOnObject } from './past-inputs.ts';
import { inputOnOwner } from './workloads/owners.ts';
import { accountOf } from './workloads/pods.ts';

interface ClusterRoleBinding extends KubeObject {
  readonly roleRef?: { readonly name?: string };
  readonly subjects?: readonly { readonly kind?: string; readonly name?: string; readonly namespace?: string }[] | null;
}

/** Every open dashboard of the cluster. */
export function whyOpenDashboards(context: Investigation): readonly (Finding | undefined)[] {
  if (openIn(context).length === 0) return [];
  return objectsOf(context.state, 'pods').map((pod) => whyOpenDashboard(context, pod as Pod));
}

/** @returns undefined if the pod is no dashboard, asks for a token, or has no dangerous rights */
export function whyOpenDashboard(context: Investigation, pod: Pod): Finding | undefined {
  const { namespace = '', name } = pod.metadata;
  return once(context, `dashboard ${namespace}/${name}`, () => {
    const ids = (pod.status?.containerStatuses ?? []).map(({ containerID }) => containerID?.split('//')[1]);
    if (!openIn(context).some(({ tag }) => ids.includes(String(tag)))) return undefined;
    const account = accountOf(pod);
    const binding = objectsOf(context.state, 'clusterrolebindings').find((object) => {
      const { roleRef, subjects } = object as ClusterRoleBinding;
      const users = (subjects ?? []).map((one) => `system:serviceaccount:${one.namespace}:${one.name}`);
      return roleRef?.name === 'cluster-admin' && users.includes(account);
    });
    if (binding === undefined) return undefined;
    const place = { resource: 'clusterrolebindings', namespace: '', name: binding.metadata.name };
    return finding(
      (words) => words.openDashboard(`pod/${name}`, account, binding.metadata.name),
      inputOnObject(context, place),
      inputOnOwner(context, pod),
    );
  });
}

function openIn({ state }: Investigation): readonly Process[] {
  return [...state.processes.values()].filter(
    ({ program, exitCode, memory }) =>
      Object.hasOwn(PRODUCTS, program) && exitCode === undefined && (memory as Dashboard).isOpen,
  );
}
