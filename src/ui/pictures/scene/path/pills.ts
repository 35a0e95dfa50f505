/** The pill of an object of any kind, with its status in the words of `kubectl get`. */
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { all, idOf, targetOf, textAt, valuesAt } from '../../subject/objects.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import type { Pill } from '../scene.ts';
import { podNow, troubleOfPods } from './boxes.ts';
import {
  absence,
  fact,
  failing,
  isRecent,
  type Noted,
  noted,
  type PathContext,
  type Status,
  secondsSince,
  waiting,
} from './context.ts';
import { factOf, usersOf } from './facts.ts';
import { referencesOf } from './references.ts';

/** Names that kubectl accepts or that are common, for kinds that are too long above a pill or whose definition may be missing. */
const shownKinds = new Map(
  Object.entries({
    certificate: 'Certificate',
    certificatesigningrequest: 'CSR',
    clusterissuer: 'ClusterIssuer',
    customresourcedefinition: 'CRD',
    gateway: 'Gateway',
    horizontalpodautoscaler: 'HPA',
    httproute: 'HTTPRoute',
    issuer: 'Issuer',
    mutatingwebhookconfiguration: 'Webhook',
    persistentvolume: 'PV',
    persistentvolumeclaim: 'PVC',
    poddisruptionbudget: 'PDB',
    validatingwebhookconfiguration: 'Webhook',
    volumesnapshot: 'VolumeSnapshot',
    volumesnapshotclass: 'VolumeSnapshotClass',
  }),
);

/** An object works only if these conditions are true. kubectl has a column for each. */
const vitalConditions = /^(Ready|Available|Programmed)$/;

/** An HPA ignores a load that is less than a tenth above its target. */
const tolerance = 1.1;

export function pillOf(context: PathContext, target: string): Noted<Pill> {
  const { kind, name } = partsOfTarget(target);
  if (kind === 'dns') return dnsPill(context, name);
  if (kind === 'release') return releasePill(context, target);
  const object = objectNamed(context.world.kernel.state, target);
  const pill: Pill = {
    key: target,
    id: object && idOf(object),
    kind: shownKinds.get(kind) ?? object?.kind ?? findKind(kind)?.kind ?? kind,
    name: name.replace(/^pvc-[\da-f-]{31}([\da-f]{5})$/, 'pvc-…-$1'),
    tone: 'plain',
    isMissing: !object,
    standsFor: object && referencesOf(object.kind, object, object.metadata.namespace),
  };
  if (!object) return noted(pill, absence(context, target));
  const status = statusOf(context, object);
  const isNew = isRecent(context, object.metadata.creationTimestamp);
  return noted(pill, status && isNew ? fact(status.text) : status, !context.isSecret && factOf(context, object));
}

export function statusOf(context: PathContext, object: KubeObject): Status | undefined {
  const { isBuilding, words } = context;
  const { kind, metadata } = object;
  const at = (field: string) => textAt(object, field);
  if (metadata.deletionTimestamp) return waiting('Terminating');
  const failed = valuesAt(object, 'status.conditions').find(
    (condition) => vitalConditions.test(textAt(condition, 'type')) && textAt(condition, 'status') !== 'True',
  );
  if (failed) return failing(kind === 'Node' ? 'NotReady' : words.not(textAt(failed, 'type')));
  if (at('spec.unschedulable') === 'true') return waiting('SchedulingDisabled');
  if (at('status.readyToUse') === 'false') return waiting('READYTOUSE false');
  if (secondsSince(context, at('status.renewalTime')) > 60) return waiting(words.overdue);
  if (at('spec.type') === 'LoadBalancer' && valuesAt(object, 'status.loadBalancer.ingress').length === 0)
    return waiting('EXTERNAL-IP <pending>');
  if (kind === 'Gateway' && at('status.addresses.value') === '') return waiting(words.without('ADDRESS'));
  if (kind === 'HorizontalPodAutoscaler') return statusOfAutoscaler(object);
  if (kind === 'PodDisruptionBudget' && at('status.disruptionsAllowed') === '0') return waiting(words.noDisruptions);
  const phase = kind === 'CertificateSigningRequest' && !at('status.conditions.type') ? 'Pending' : at('status.phase');
  if (/^(|Active|Available|Bound|Ready|Running)$/.test(phase)) return undefined;
  // Most classes create no volume until a pod uses the claim.
  const isUnused = isBuilding && kind === 'PersistentVolumeClaim' && usersOf(context, object).length === 0;
  return (isUnused ? fact : /Failed|Lost|Error/.test(phase) ? failing : waiting)(phase);
}

/** kubectl's column TARGETS. */
function statusOfAutoscaler(scaler: KubeObject): Status {
  const kind = findKind(scaler.kind);
  const targets = String(kind?.row(scaler, 0)[kind.columns.findIndex(({ name }) => name === 'Targets')] ?? '');
  const [, load, wanted] = /(\d+)%\/(\d+)%/.exec(targets) ?? [];
  const canGrow = Number(textAt(scaler, 'status.currentReplicas')) < Number(textAt(scaler, 'spec.maxReplicas'));
  const isBehind = canGrow && Number(load) > tolerance * Number(wanted);
  return (isBehind || targets.includes('<unknown>') ? waiting : fact)(targets);
}

/** @param name  a name in the public DNS; empty for the cluster's DNS */
function dnsPill(context: PathContext, name: string): Noted<Pill> {
  const pill: Pill = { key: 'dns', kind: name === '' ? '' : 'DNS', name: name || 'DNS', tone: 'plain' };
  if (name !== '') return noted(pill);
  const { isSecret, words, world } = context;
  const service = 'service/kube-system/kube-dns';
  const objects = podsOfEntry(world, 'pods/kube-system/k8s-app=kube-dns');
  const pods = objects.map((pod) => podNow(context, pod));
  const own = ['deployment', 'configmap', 'serviceaccount'].map((kind) => `${kind}/kube-system/coredns`);
  const id = objectNamed(world.kernel.state, service) && service;
  const place = { ...pill, id, isMissing: !isSecret && !id, standsFor: [service, ...own, ...objects.map(targetOf)] };
  return noted(
    place,
    place.isMissing && absence(context, service),
    troubleOfPods(context, pods),
    !isSecret && pods.length === 0 && failing(words.pods(0)),
  );
}

/** Helm stores each revision of a release as a Secret with the labels name, version and status. */
function releasePill(context: PathContext, target: string): Noted<Pill> {
  const { namespace, name } = partsOfTarget(target);
  const revisions = all(context.world, 'Secret', namespace)
    .filter(({ metadata: { labels } }) => labels?.['owner'] === 'helm' && labels['name'] === name)
    .sort((a, b) => Number(b.metadata.labels?.['version']) - Number(a.metadata.labels?.['version']));
  const { status, version = '' } = revisions[0]?.metadata.labels ?? {};
  const standsFor = revisions.map(targetOf);
  const pill: Pill = { key: target, kind: 'Release', name, tone: 'plain', isMissing: !status, standsFor };
  if (!status) return noted(pill, absence(context, target));
  if (status === 'deployed') return noted(pill, fact(context.words.revision(version)));
  return noted(pill, (status === 'failed' ? failing : waiting)(status));
}
