/** Finds dashboards that let everybody act with the rights of their own ServiceAccount. */

import { accountOf, type Diagnosis, type DiagnosisContext, runsIn } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding } from '../../diagnosis/finding.ts';
import type { KubeObject, Pod } from '../../k8s/api/types.ts';
import type { Process } from '../../kernel/state.ts';
import type { Dashboard } from './dashboard.machine.ts';
import { PRODUCTS } from './products.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

interface ClusterRoleBinding extends KubeObject {
  readonly roleRef?: { readonly name?: string };
  readonly subjects?: readonly { readonly name?: string; readonly namespace?: string }[] | null;
}

export const dashboardsDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  whyObject: (context, object) => (object.kind === 'Pod' ? whyOpen(context, object as Pod) : undefined),
  problems: (context) =>
    openDashboards(context).length === 0 ? [] : context.objects<Pod>('pods').map((pod) => whyOpen(context, pod)),
};

/** @returns undefined if the pod is no dashboard, asks for a token, or has no dangerous rights */
function whyOpen(context: DiagnosisContext, pod: Pod): Finding | undefined {
  if (!openDashboards(context).some((process) => runsIn(process, pod))) return undefined;
  const account = accountOf(pod);
  const binding = context.objects<ClusterRoleBinding>('clusterrolebindings').find(({ roleRef, subjects }) => {
    const users = (subjects ?? []).map(({ namespace, name }) => `system:serviceaccount:${namespace}:${name}`);
    return roleRef?.name === 'cluster-admin' && users.includes(account);
  })?.metadata.name;
  if (binding === undefined) return undefined;
  return finding(
    { kind: 'openDashboard', subject: context.refTo(pod), user: account, binding },
    context.lastChangeToObject({ resource: 'clusterrolebindings', namespace: '', name: binding }),
    context.lastChangeToOwner(pod),
  );
}

function openDashboards(context: DiagnosisContext): readonly Process[] {
  return Object.keys(PRODUCTS)
    .flatMap((program) => context.processes<Dashboard>(program))
    .filter(({ memory }) => memory.isOpen);
}
