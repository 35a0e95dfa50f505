/** The rules that `why` asks if the user names no subject. */

import { customObjects, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { Findings } from '../../../sim/diagnosis/finding.ts';
import type { KubeObject, Pod, Service } from '../../../sim/k8s/api/types.ts';
import { DIAGNOSES } from '../core/addon-rules.ts';
import { defined, type Finding, finding, type Investigation, machinesOf, withRetired } from '../core/finding.ts';
import { refTo } from '../core/object-refs.ts';
import { downFirst } from '../core/outages.ts';
import type { Inquiry } from '../core/question.ts';
import { withoutFloods } from '../readers/floods.ts';
import { isAddonNamespace, isSystemNamespace, isUserNamespace } from '../readers/namespaces.ts';
import { lastChangeToOwner } from '../readers/owners.ts';
import { retiredIn } from '../retired/then-and-now.ts';
import { whyOldCaches } from '../rules/beliefs/caches.ts';
import { whyOldManifests } from '../rules/cluster/old-manifests.ts';
import { componentsOf, componentsOn, isNode, whyStaticPod } from '../rules/cluster/parts.ts';
import { whyRepeatedErrors } from '../rules/cluster/repeated-errors.ts';
import { whyWebhooks } from '../rules/cluster/webhooks.ts';
import { whyNoCluster } from '../rules/control-plane/bare-machines.ts';
import { whyNoCloud } from '../rules/control-plane/cloud.ts';
import { whyComponent, whyEtcdFull, whyNode, whyNoInstance } from '../rules/control-plane/components.ts';
import { whySwitchedOff } from '../rules/control-plane/controllers.ts';
import { whyDeniedLately } from '../rules/control-plane/denied.ts';
import { whyControlPlanesDiffer } from '../rules/control-plane/differences.ts';
import { whyUndecryptable } from '../rules/control-plane/encryption.ts';
import { whyEmptyData } from '../rules/control-plane/etcd-data.ts';
import { whyKubeconfig } from '../rules/control-plane/kubeconfig.ts';
import { whyMachines } from '../rules/control-plane/machines.ts';
import { whyOpenPorts } from '../rules/control-plane/open-ports.ts';
import { whyUnreserved } from '../rules/control-plane/pod-addresses.ts';
import { whyRequestsFail } from '../rules/control-plane/test-requests.ts';
import { whyServersDiffer } from '../rules/control-plane/unequal-servers.ts';
import { whySkew } from '../rules/control-plane/version-skew.ts';
import { whyNoNames } from '../rules/network/names.ts';
import { whyPolicies } from '../rules/network/policies.ts';
import { whyMasqueraded, whyNoAddress } from '../rules/network/services.ts';
import { whyLostPackets } from '../rules/network/test-packets.ts';
import { whyCallsFail } from '../rules/requests/requests.ts';
import { GATEWAYS } from '../rules/routes/route-controllers.ts';
import { whyNotDrained } from '../rules/workloads/budgets.ts';
import { whyAllFinalizers } from '../rules/workloads/deletions.ts';
import { whyNotReady, whyReleases } from '../rules/workloads/other-objects.ts';
import { whyRestarted } from '../rules/workloads/past-failures.ts';
import { whyHiddenInPod, whyObject } from './objects.ts';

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

/** The user's objects come first, beginning with those that are down; then the nodes, then kube-system. */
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
    ...downFirst(defined(investigateAll((object) => !isSystemObject(object)))),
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
