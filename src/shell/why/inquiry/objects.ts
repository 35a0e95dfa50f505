/** Passes an object to the rules for its kind. */

import { isOver, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod, Service } from '../../../sim/k8s/api/types.ts';
import { objects, text } from '../../../sim/lib/fields.ts';
import { askAddonsAbout } from '../core/addon-rules.ts';
import { deepest } from '../core/deepest.ts';
import { type Finding, finding, type Investigation, machineOfNode } from '../core/finding.ts';
import { refTo } from '../core/object-refs.ts';
import { withoutFloods } from '../readers/floods.ts';
import { topOwnerOf } from '../readers/owners.ts';
import { whyOldCaches } from '../rules/beliefs/caches.ts';
import { belongsTo } from '../rules/beliefs/holders.ts';
import { whyOldSettings } from '../rules/beliefs/settings.ts';
import { whyNodeKills, whyNodeSuffers } from '../rules/cluster/node-memory.ts';
import { whyWebhook } from '../rules/cluster/webhooks.ts';
import { whyNode, whyNoInstance } from '../rules/control-plane/components.ts';
import { harmlessRefusals, whyDenied, whyPodIsDenied } from '../rules/control-plane/denied.ts';
import { whyUndecryptable } from '../rules/control-plane/encryption.ts';
import { whyPodsFromUrl } from '../rules/control-plane/open-ports.ts';
import { whyIgnoredManifest, whyTwoManifests } from '../rules/control-plane/static-pods.ts';
import { whyKubeletFails, whyWritesFail } from '../rules/control-plane/test-requests.ts';
import { whyWrongNameServer } from '../rules/network/names.ts';
import { whyNoLookups, whyPolicy } from '../rules/network/policies.ts';
import { whyLostFrom, whyUnreachable } from '../rules/network/test-packets.ts';
import { whyOverloaded } from '../rules/overload/overload.ts';
import { whyCallsFail } from '../rules/requests/requests.ts';
import { whyGateway } from '../rules/routes/route-controllers.ts';
import { whyRoute } from '../rules/routes/routes.ts';
import { whyClaim, whyNotGrown, whyNotReclaimed } from '../rules/storage/claims.ts';
import { whyBudget, whyNotDrained } from '../rules/workloads/budgets.ts';
import { whyCronJob } from '../rules/workloads/cron-jobs.ts';
import { whyFinalizers, whyTerminating } from '../rules/workloads/deletions.ts';
import { odditiesOf } from '../rules/workloads/oddities.ts';
import { whyApiService, whyAutoscaler, whyJob, whyNotIssued, whyNotReady } from '../rules/workloads/other-objects.ts';
import { whyCrashed, whyOutgrown, whyRestarted } from '../rules/workloads/past-failures.ts';
import { whyPod, whyStillThere } from '../rules/workloads/pods.ts';
import { whyNoPodNames } from '../rules/workloads/stateful-sets.ts';
import { whyService, whyWorkload } from '../rules/workloads/workloads.ts';

const MAX_PODS = 6;

export function whyNamedObject(context: Investigation, object: KubeObject): Finding | undefined {
  const server = whyNoInstance(context, 'kube-apiserver');
  if (server !== undefined) return finding({ kind: 'nobodyToAsk', subject: refTo(context, object) }, server);
  return (
    whyObject(context, object) ??
    whyHiddenIn(context, object) ??
    whyOldCaches(context, belongsTo(context, object))[0] ??
    deepest(...withoutFloods(podsOf(context, object)).map((pod) => whyPodIsDenied(context, pod))) ??
    harmlessRefusals(context, ({ pod }) => pod?.metadata.uid === object.metadata.uid)[0]
  );
}

/** The faults without a status that concern one object. */
function whyHiddenIn(context: Investigation, object: KubeObject): Finding | undefined {
  if (object.kind === 'Service') return whyUnreachable(context, object as Service);
  if (object.kind === 'Node') return whyKubeletFails(context, object) ?? whyNodeKills(context, object.metadata.name);
  const webhooks = objects(object, 'webhooks').map((each) => text(each, 'name'));
  if (webhooks.length > 0) return whyWritesFail(context, webhooks)[0];
  const own = withoutFloods(podsOf(context, object));
  return (
    deepest(...whyCallsFail(context, own), ...own.map((pod) => whyHiddenInPod(context, pod))) ??
    deepest(...own.slice(0, MAX_PODS).map((pod) => whyLostFrom(context, pod))) ??
    (object.kind === 'Pod' ? whyStillThere(context, object as Pod) : whyNotReady(context, object)) ??
    deepest(...own.map((pod) => whyRestarted(context, pod))) ??
    whyNodeSuffers(context, own)
  );
}

/** The pod itself, or those of a workload. */
export function podsOf(context: Investigation, { metadata: { namespace, uid } }: KubeObject): readonly Pod[] {
  const pods = objectsOf(context.state, 'pods', namespace) as Pod[];
  return pods.filter((pod) => pod.metadata.uid === uid || topOwnerOf(context, pod).metadata.uid === uid);
}

/** What may be wrong with a pod that is ready. */
export function whyHiddenInPod(context: Investigation, pod: Pod): Finding | undefined {
  if (pod.metadata.annotations?.['kubernetes.io/config.source'] === 'http')
    return whyPodsFromUrl(context, machineOfNode(context, pod.spec.nodeName));
  const symptom = deepest(whyOverloaded(context, pod), whyOutgrown(context, pod), whyCrashed(context, pod));
  if (symptom !== undefined || isOver(pod)) return symptom;
  return deepest(...odditiesOf(context, pod), whyOldSettings(context, pod), whyWrongNameServer(context, pod));
}

/** A symptom comes before a mistake that has none, because that mistake may have nothing to do with it. */
export function whyObject(context: Investigation, object: KubeObject): Finding | undefined {
  const ask = (rules: readonly Rule[]) => deepest(...rules.map((rule) => rule(context, object)));
  const kind = object.kind ?? '';
  return (
    whyFinalizers(context, object) ??
    ask(SYMPTOM_RULES.get(kind) ?? [askAddonsAbout]) ??
    ask(MISTAKE_RULES.get(kind) ?? [])
  );
}

/** Declared as a method, so that a rule may take the type of the kind under which it is listed. */
type Rule = { ask(context: Investigation, object: KubeObject): Finding | undefined }['ask'];

/** By kind, the rules that find that an object does not work. Other kinds are left to the add-ons. */
const SYMPTOM_RULES = new Map(
  Object.entries<readonly Rule[]>({
    APIService: [whyApiService],
    CertificateSigningRequest: [whyNotIssued],
    CronJob: [whyCronJob],
    DaemonSet: [whyWorkload],
    Deployment: [whyWorkload],
    Gateway: [
      (context, object) => (object.apiVersion?.startsWith('gateway.') ? whyGateway : askAddonsAbout)(context, object),
    ],
    HorizontalPodAutoscaler: [whyAutoscaler],
    HTTPRoute: [whyRoute],
    Ingress: [whyRoute],
    Job: [whyJob],
    MutatingWebhookConfiguration: [whyWebhook],
    Namespace: [whyTerminating],
    NetworkPolicy: [askAddonsAbout, whyPolicy],
    Node: [
      (context, { metadata }) => deepest(...whyNotDrained(context, metadata.name)),
      (context, { metadata }) => whyNode(context, metadata.name),
    ],
    PersistentVolume: [whyNotReclaimed],
    PersistentVolumeClaim: [whyClaim, whyNotGrown],
    Pod: [whyDefinedTwice, whyPod],
    PodDisruptionBudget: [whyBudget],
    ReplicaSet: [whyWorkload],
    Secret: [(context) => whyUndecryptable(context, '/registry/secrets')],
    Service: [whyService],
    ServiceAccount: [whyAccount],
    StatefulSet: [whyWorkload],
    ValidatingWebhookConfiguration: [whyWebhook],
  }),
);

/** By kind, the rules for an object whose status is good. */
const MISTAKE_RULES = new Map(
  Object.entries<readonly Rule[]>({
    Node: [(context, { metadata }) => whyIgnoredManifest(context, machineOfNode(context, metadata.name))],
    Pod: [whyNoLookups, askAddonsAbout, whyPodIsDenied],
    StatefulSet: [whyNoPodNames],
  }),
);

function whyDefinedTwice(context: Investigation, { metadata, spec }: Pod): Finding | undefined {
  const { component, tier } = metadata.labels ?? {};
  if (tier !== 'control-plane' || !component) return undefined;
  return whyTwoManifests(context, machineOfNode(context, spec.nodeName), component);
}

function whyAccount(context: Investigation, { metadata: { namespace, name } }: KubeObject): Finding | undefined {
  const user = `system:serviceaccount:${namespace}:${name}`;
  return deepest(whyDenied(context, user), ...harmlessRefusals(context, ({ request }) => request.user.name === user));
}
