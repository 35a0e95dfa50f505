/** Finds out from a cluster's state whether anything acts on an object, and what would. The API server stores such an object without a complaint. */

import { POD_NETWORKS, ROUTE_CONTROLLERS } from '../../../shell/why/core/addon-rules.ts';
import type { Investigation } from '../../../shell/why/core/finding.ts';
import { definitionCalled, isTrue, objectNamed } from '../../../sim/cluster/observe/objects.ts';
import { processesRunning } from '../../../sim/cluster/observe/processes.ts';
import type { ClusterSpec } from '../../../sim/cluster/spec/spec.ts';
import type { KubeObject, PersistentVolumeClaim } from '../../../sim/k8s/api/types.ts';
import { classOfClaim, namesClass } from '../../../sim/k8s/api/volume-match.ts';
import { has, integer, list, nameOf, objects, record, text, texts } from '../../../sim/lib/fields.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { shortened } from '../../texts/quoted.ts';
import { type IdleWords, inBoth } from './idle-words.ts';

export interface Idle {
  /** Objects that have the same one need the same cure. */
  readonly cause: string;
  /** Something may still act on it, so it counts only after a while. */
  readonly mayBeSlow?: boolean;
  readonly isNote?: boolean;
  /** Pasted output that has this and the object's name shows that it is meant. */
  readonly meantBy?: RegExp;
  /** What is wrong, after the object's name, and the cure. */
  readonly message: LocalizedText;
}

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job'];
export const BUILT_IN_KINDS = [
  ...WORKLOADS,
  'networkpolicies',
  'persistentvolumeclaims',
  'ingresses',
  'services',
  'hpa',
];
export const GATEWAY_API = 'gateway.networking.k8s.io';
/** The causes that a failed command can have too. */
export const NO_ENFORCER = 'policies';
export const NO_METRICS = 'metrics';
export const NO_GATEWAYS = 'gateways';

/** The names of the classes in the cluster `lab`. The first StorageClass is the default. */
const LAB_CLASSES = { storage: ['standard', 'local-path'], routes: 'traefik' } as const;

/** @returns undefined if something acts on it, or if nothing has to */
export function whyIdle(cluster: Investigation, object: KubeObject): Idle | undefined {
  if (isWorkload(object)) return ofWorkload(cluster, object);
  if (object.apiVersion === 'networking.k8s.io/v1')
    return object.kind === 'Ingress' ? ofIngress(cluster, object) : ofPolicy(cluster);
  if (object.apiVersion === 'v1') return isClaim(object) ? ofClaim(cluster, object) : ofService(cluster, object);
  if (object.kind === 'HorizontalPodAutoscaler') return ofAutoscaler(cluster, object);
  return groupOf(object) === GATEWAY_API ? ofGatewayApi(cluster, object) : ofCustom(cluster, object);
}

export function isWorkload({ apiVersion, kind }: KubeObject): boolean {
  return WORKLOADS.includes(kind) && /^(?:apps|batch)\//.test(apiVersion);
}

export function hasMetrics({ state }: Pick<Investigation, 'state'>): boolean {
  return objectNamed(state, 'apiservice/v1beta1.metrics.k8s.io') !== undefined;
}

/** `lab` has the machines of `small`, so any other cluster rather gets the add-on. @param addon  one that `lab` has */
export function withAddon(words: IdleWords, { name }: ClusterSpec, addon: string): string {
  return name === 'small' ? words.chooseLab : words.addonOrLab(addon);
}

function idle(cause: string, sentence: (words: IdleWords) => string, more: Partial<Idle> = {}): Idle {
  return { cause, message: inBoth(sentence), ...more };
}

/** A quota, a policy or a missing service account refuses its pods, so there is no pod to complain about. */
function ofWorkload(cluster: Investigation, workload: KubeObject): Idle | undefined {
  const counts = ['replicas', 'currentNumberScheduled', 'active', 'succeeded', 'failed'];
  if (counts.some((count) => integer(workload, 'status', count) > 0)) return undefined;
  const failure = objects(workload, 'status', 'conditions').find(({ type }) => type === 'ReplicaFailure');
  const error = shortened(text(failure, 'message') || cluster.lastEvent(workload, 'FailedCreate'));
  if (error === '') return undefined;
  return idle(`pods of ${workload.metadata.uid}`, (words) => words.podsRefused(error), {
    meantBy: /FailedCreate|forbidden/,
  });
}

function ofPolicy({ processes, spec }: Investigation): Idle | undefined {
  if (POD_NETWORKS.some(({ policies }) => policies && processes(policies.program).length > 0)) return undefined;
  return idle(NO_ENFORCER, (words) => `${words.notEnforced}. ${withAddon(words, spec, 'calico')}`);
}

function ofClaim(cluster: Investigation, claim: PersistentVolumeClaim): Idle | undefined {
  if (claim.status?.phase === 'Bound') return undefined;
  const name = classOfClaim(claim);
  const provisioner = text(objectNamed(cluster.state, `storageclass/${name}`), 'provisioner');
  const cure = (words: IdleWords) => claimCure(words, cluster, claim, provisioner);
  const cause = `claims ${name} ${isShared(claim)}`;
  if (provisioner !== '') {
    // A claim gets this annotation when its volume is due, which may be only with its first pod.
    if (!has(claim, 'metadata', 'annotations', 'volume.kubernetes.io/storage-provisioner')) return undefined;
    const refusal = cluster.lastEvent(claim, 'ProvisioningFailed');
    return idle(cause, (words) => `${words.notProvisioned(provisioner, refusal)}. ${cure(words)}`, { mayBeSlow: true });
  }
  const volumes = cluster.objects('persistentvolumes').filter((each) => text(each, 'status', 'phase') === 'Available');
  // Tutorials call the class of a hand-made volume so.
  const wantsOwnVolume =
    name === 'manual' || claim.spec.volumeName || claim.spec.selector || (name === '' && namesClass(claim));
  if (wantsOwnVolume || volumes.some((volume) => text(volume, 'spec', 'storageClassName') === name))
    return idle(`volume for ${claim.metadata.uid}`, (words) => words.noFittingVolume, { mayBeSlow: true });
  return idle(cause, (words) => `${words.noStorageClass(name)}. ${cure(words)}`);
}

/** @param provisioner  of the claim's class; '' if there is no such class */
function claimCure(
  words: IdleWords,
  cluster: Investigation,
  claim: PersistentVolumeClaim,
  provisioner: string,
): string {
  // The provisioner of `lab` makes only directories on one node.
  if (claim.spec.volumeMode === 'Block') return words.blockVolumes;
  if (isShared(claim)) return words.sharedVolumes;
  const useless = [provisioner, 'kubernetes.io/no-provisioner'];
  const others = cluster.objects('storageclasses').filter((each) => !useless.includes(text(each, 'provisioner')));
  if (others.length > 0) return words.writeField('storageClassName', others.map(nameOf));
  const name = classOfClaim(claim);
  const lab = withAddon(words, cluster.spec, 'localPath');
  const fits = name === '' || (provisioner === '' && LAB_CLASSES.storage.some((each) => each === name));
  return fits ? lab : `${lab}. ${words.writeThere('storageClassName', LAB_CLASSES.storage[0])}`;
}

function isShared(claim: PersistentVolumeClaim): boolean {
  return texts(claim, 'spec', 'accessModes').some((mode) => mode.endsWith('Many'));
}

function ofIngress(cluster: Investigation, ingress: KubeObject): Idle | undefined {
  if (ROUTE_CONTROLLERS.some(({ serving }) => serving(cluster, ingress).length > 0)) return undefined;
  const name =
    text(ingress, 'spec', 'ingressClassName') ||
    text(ingress, 'metadata', 'annotations', 'kubernetes.io/ingress.class');
  const isSimulated = (each: KubeObject) =>
    ROUTE_CONTROLLERS.some((one) => one.name === text(each, 'spec', 'controller'));
  const classes = cluster.objects('ingressclasses').filter(isSimulated).map(nameOf);
  const cause = `ingresses ${name}`;
  if (classes.includes(name)) return idle(cause, (words) => words.controllerIsDown(name), { mayBeSlow: true });
  return idle(cause, (words) => {
    const cure = classCure(words, cluster, 'ingressClassName', name, classes);
    return `${words.notServed(name)}. ${cure}${name === 'nginx' ? `. ${words.orIngressNginx}` : ''}`;
  });
}

/** @param classes  those that work in this cluster */
function classCure(words: IdleWords, { spec }: Investigation, field: string, name: string, classes: readonly string[]) {
  if (classes.length > 0) return words.writeField(field, classes);
  const lab = withAddon(words, spec, 'traefik');
  return name === '' || name === LAB_CLASSES.routes ? lab : `${lab}. ${words.writeThere(field, LAB_CLASSES.routes)}`;
}

function ofService(cluster: Investigation, service: KubeObject): Idle | undefined {
  const isPending = list(service, 'status', 'loadBalancer', 'ingress').length === 0;
  if (text(service, 'spec', 'type') !== 'LoadBalancer' || !isPending) return undefined;
  const name = text(service, 'spec', 'loadBalancerClass');
  if (name !== '') return idle(`balancers ${name}`, (words) => words.noBalancerClass(name), { mayBeSlow: true });
  if (cluster.spec.cloud || definitionCalled(cluster.state, 'ipaddresspools.metallb.io'))
    return idle('addresses', (words) => words.noAddress, { mayBeSlow: true });
  // An Ingress controller brings such a Service along, and is also reached through its node ports.
  const app = (each: KubeObject) => text(each, 'metadata', 'labels', 'app.kubernetes.io/name');
  const isNote = app(service) !== '' && cluster.objects('ingressclasses').some((each) => app(each) === app(service));
  const sentence = (words: IdleWords) => `${words.noBalancer}. ${withAddon(words, cluster.spec, 'metallb')}`;
  return idle(isNote ? 'balancer of a controller' : 'balancers', sentence, { isNote });
}

function ofAutoscaler(cluster: Investigation, autoscaler: KubeObject): Idle | undefined {
  const conditions = objects(autoscaler, 'status', 'conditions');
  const failed = conditions.find(
    ({ type, status }) => (type === 'AbleToScale' || type === 'ScalingActive') && status === 'False',
  );
  if (isTrue(autoscaler, 'ScalingActive') || text(failed, 'reason') === 'ScalingDisabled') return undefined;
  const types = objects(autoscaler, 'spec', 'metrics').map((metric) => text(metric, 'type'));
  const needsOwnApi = types.length > 0 && !types.some((type) => type.endsWith('Resource'));
  const hasOwnApi = cluster.objects('apiservices').some((api) => /\.(custom|external)\.metrics\./.test(nameOf(api)));
  if (needsOwnApi && !hasOwnApi) return idle('custom metrics', (words) => words.noCustomMetrics);
  if (!needsOwnApi && !hasMetrics(cluster))
    return idle(NO_METRICS, (words) => `${words.noMetrics}. ${withAddon(words, cluster.spec, 'metricsServer')}`);
  const reason = text(failed, 'message');
  const lacksRequest = reason.includes('missing request');
  const sentence = (words: IdleWords) => `${words.notScaling(reason)}${lacksRequest ? `. ${words.setRequests}` : ''}`;
  return idle(`autoscaler ${autoscaler.metadata.uid}`, sentence, { mayBeSlow: !lacksRequest });
}

function ofGatewayApi(cluster: Investigation, object: KubeObject): Idle | undefined {
  const classes = cluster.customObjects('gatewayclasses').filter((each) => isTrue(each, 'Accepted'));
  const name = object.kind === 'GatewayClass' ? nameOf(object) : text(object, 'spec', 'gatewayClassName');
  const names = classes.map(nameOf);
  if (names.includes(name)) return undefined;
  if (name === '' && names.length > 0) return ofCustom(cluster, object);
  const cure = (words: IdleWords) => classCure(words, cluster, 'gatewayClassName', name, names);
  return idle(NO_GATEWAYS, (words) => `${words.notServed(name)}. ${cure(words)}`, { mayBeSlow: names.length > 0 });
}

function ofCustom({ state }: Investigation, object: KubeObject): Idle | undefined {
  const definition = definitionCalled(state, `${object.kind}.${groupOf(object)}`);
  if (!definition || Object.keys(record(object, 'status')).length > 0) return undefined;
  const prefix = `/registry/${definition.spec.group}/${definition.spec.names.plural}`;
  const watchers = processesRunning(state, 'kube-apiserver').flatMap(({ memory }) => [...memory.watchers.values()]);
  // The garbage collector watches every kind, and a person may watch this one.
  const isController = (program = 'external') => program !== 'kube-controller-manager' && program !== 'external';
  const callers = watchers.filter((each) => `${each.prefix}/`.startsWith(`${prefix}/`));
  if (callers.some(({ call }) => isController(state.calls.get(call)?.caller?.program))) return undefined;
  // A kind without a status is often only data, as in every introduction to custom resources.
  const isNote = !objects(definition, 'spec', 'versions').some((version) => has(version, 'subresources', 'status'));
  return idle(`kind ${nameOf(definition)}`, (words) => words.noController(nameOf(definition)), { isNote });
}

function groupOf({ apiVersion = '' }: KubeObject): string {
  return apiVersion.replace(/\/.*/, '');
}

function isClaim(object: KubeObject): object is PersistentVolumeClaim {
  return object.kind === 'PersistentVolumeClaim';
}
