/** The rules that `why` asks if the user names no subject. */

import { customObjects, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { Findings } from '../../sim/diagnosis/finding.ts';
import type { KubeObject, Pod, Service } from '../../sim/k8s/api/types.ts';
import { DIAGNOSES } from './addon-rules.ts';
import { whyOldCaches } from './beliefs/caches.ts';
import { whyNoCluster } from './control-plane/bare-machines.ts';
import { whyNoCloud } from './control-plane/cloud.ts';
import { whyComponent, whyEtcdFull, whyNode, whyNoInstance } from './control-plane/components.ts';
import { whySwitchedOff } from './control-plane/controllers.ts';
import { whyDeniedLately } from './control-plane/denied.ts';
import { whyControlPlanesDiffer } from './control-plane/differences.ts';
import { whyUndecryptable } from './control-plane/encryption.ts';
import { whyEmptyData } from './control-plane/etcd-data.ts';
import { whyKubeconfig } from './control-plane/kubeconfig.ts';
import { whyMachines } from './control-plane/machines.ts';
import { whyServersDiffer } from './control-plane/unequal-servers.ts';
import { whySkew } from './control-plane/version-skew.ts';
import { whyWebhooks } from './control-plane/webhooks.ts';
import { type Finding, finding, type Investigation, machinesOf, withRetired } from './finding.ts';
import { whyNoNames } from './network/names.ts';
import { whyOpenPorts } from './network/open-ports.ts';
import { whyUnreserved } from './network/pod-addresses.ts';
import { whyPolicies } from './network/policies.ts';
import { GATEWAYS } from './network/route-controllers.ts';
import { whyMasqueraded, whyNoAddress } from './network/services.ts';
import { whyRequestsFail } from './network/test-requests.ts';
import { refTo } from './object-refs.ts';
import { whyHiddenInPod, whyObject } from './objects.ts';
import { whyOldManifests } from './old-manifests.ts';
import { whyNotReady, whyReleases } from './other-objects.ts';
import { componentsOf, componentsOn, isNode, whyStaticPod } from './parts.ts';
import type { Inquiry } from './question.ts';
import { whyRepeatedErrors } from './repeated-errors.ts';
import { whyCallsFail } from './requests/requests.ts';
import { retiredIn } from './then-and-now.ts';
import { whyNotDrained } from './workloads/budgets.ts';
import { whyAllFinalizers } from './workloads/deletions.ts';
import { withoutFloods } from './workloads/floods.ts';
import { isAddonNamespace, isSystemNamespace, isUserNamespace } from './workloads/namespaces.ts';
import { lastChangeToOwner } from './workloads/owners.ts';
import { whyRestarted } from './workloads/past-failures.ts';
import { whyLostPackets } from './workloads/probes.ts';

/** A fault of the cluster itself would also make the tests of the later layers fail. */
export const LAYERS: readonly Inquiry[] = [
  (context) => [whyNoCluster(context) ?? whyEmptyData(context)],
  whyVisible,
  whyLostPackets,
  whyHidden,
  whyRepeatedErrors,
];

/** Faults that a status, a process or a machine shows. */
function whyVisible(context: Investigation): Findings {
  const server = whyNoInstance(context, 'kube-apiserver');
  const objects =
    server === undefined
      ? [
          whyKubeconfig(context),
          ...whyOldCaches(context),
          ...whyNotDrained(context),
          ...whyObjects(context),
          ...whyAllFinalizers(context),
          ...DIAGNOSES.flatMap(({ problems }) => problems?.(context) ?? []),
          ...whyDeniedLately(context),
          whyNoAddress(context),
          ...whyNoNames(context),
          ...DIAGNOSES.flatMap(({ networkProblems }) => networkProblems?.(context) ?? []),
          ...whyPolicies(context),
          ...whyWebhooks(context),
          ...whyReleases(context),
          whySwitchedOff(context),
        ]
      : [];
  // kube-proxy is examined with the Services.
  const components = componentsOf(context)
    .filter(([, program]) => program !== 'kube-proxy')
    .map(([host, program]) => whyComponent(context, host, program) ?? whyStaticPod(context, host, program));
  return [
    server,
    whyEtcdFull(context),
    whyUndecryptable(context),
    whyServersDiffer(context),
    ...objects,
    whyNoCloud(context),
    ...components,
    ...whyMachines(context),
    ...machinesOf(context).map(({ name }) => whyUnreserved(context, name)),
    ...whyOpenPorts(context),
    ...whySkew(context),
  ];
}

/** Faults that no status shows. */
function whyHidden(context: Investigation): Findings {
  const pods = withoutFloods(context.objects<Pod>('pods'));
  return [
    ...whyRequestsFail(context),
    whyMasqueraded(context),
    ...objectsOf(context.state, 'customresourcedefinitions')
      .flatMap(({ metadata }) => customObjects(context.state, metadata.name))
      .map((object) => whyNotReady(context, object)),
    ...whyOldManifests(context),
    ...whyCallsFail(context),
    ...pods.map((pod) => whyHiddenInPod(context, pod) ?? whyRestarted(context, pod)),
    ...KINDS_BY_VISIBILITY.flatMap((kind) => objectsOf(context.state, kind)).map((object) =>
      isExaminedWithOwner(object) ? undefined : whyIgnored(context, object),
    ),
    ...whyControlPlanesDiffer(context),
  ];
}

/** The API server accepts retired annotations, and nobody reads them. */
function whyIgnored(context: Investigation, object: KubeObject): Finding | undefined {
  const ignored = retiredIn(object).filter(({ fate }) => fate === 'ignored');
  const input = ignored.length === 0 ? undefined : lastChangeToOwner(context, object);
  return input && withRetired(finding({ kind: 'usesRetired', subject: refTo(context, object) }, input), ignored);
}

/** The user's objects come first, then the nodes, then kube-system. */
function whyObjects(context: Investigation): readonly (Finding | undefined)[] {
  const objects = [
    ...KINDS_BY_VISIBILITY.flatMap((kind) => objectsOf(context.state, kind)).filter(
      (object) => !isExaminedWithOwner(object) && !isStoppedOnPurpose(object) && !isLabelledLater(context, object),
    ),
    ...[GATEWAYS, 'httproutes', ...DIAGNOSES.flatMap(({ resources = [] }) => resources)].flatMap((kind) =>
      customObjects(context.state, kind),
    ),
  ];
  const investigateAll = (isWanted: (object: KubeObject) => boolean) =>
    objects
      .filter(isWanted)
      .map((object) => {
        const found = whyObject(context, object);
        return found && withRetired(found, retiredIn(object));
      })
      .filter((found) => found?.isRemark !== true);
  return [
    ...investigateAll((object) => !isSystemObject(object)),
    // Also machines without a Node object.
    ...machinesOf(context)
      .filter((host) => isNode(host) && componentsOn(context, host).includes('kubelet'))
      .map(({ name }) => whyNode(context, name)),
    ...investigateAll(isSystemObject),
  ];
}

const POD_OWNERS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']);

/** Objects that are examined with their owner; static pods of the control plane are examined as components. */
function isExaminedWithOwner({ metadata }: KubeObject): boolean {
  const hasOwner = metadata.ownerReferences?.some(({ kind }) => POD_OWNERS.has(kind));
  return hasOwner === true || metadata.labels?.['tier'] === 'control-plane';
}

/** Users scale their workloads to zero and suspend CronJobs on purpose. A Service that is left without pods is still reported. */
function isStoppedOnPurpose({ kind, metadata: { namespace = '' }, spec }: KubeObject): boolean {
  const { replicas, suspend } = (spec ?? {}) as { readonly replicas?: number; readonly suspend?: boolean };
  return kind === 'CronJob' ? suspend === true : replicas === 0 && isUserNamespace(namespace);
}

/** Some operators have Services that select labels which they give their pods only when needed. */
function isLabelledLater(context: Investigation, object: KubeObject): boolean {
  const { namespace = '' } = object.metadata;
  if (object.kind !== 'Service' || !isAddonNamespace(namespace)) return false;
  const written = JSON.stringify(
    ['deployments', 'daemonsets', 'statefulsets'].map((kind) => objectsOf(context.state, kind, namespace)),
  );
  return Object.keys((object as Service).spec.selector ?? {}).some((label) => !written.includes(`"${label}"`));
}

export const MAX_FINDINGS = 6;
/** User-facing kinds come first, because each cause is reported only with the first object it affects. */
const KINDS_BY_VISIBILITY = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'cronjobs',
  'jobs',
  'services',
  'pods',
  'persistentvolumeclaims',
  'persistentvolumes',
  'horizontalpodautoscalers',
  'namespaces',
  'ingresses',
  'apiservices',
  'certificatesigningrequests',
];

export function isSystemObject({ kind, metadata: { namespace = '' } }: KubeObject): boolean {
  return kind === 'APIService' || isSystemNamespace(namespace);
}
