/** Cards of single objects of any kind, and of Helm releases. */

import { fieldText } from '../../../../lessons/goals/object-field.ts';
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { type Card, type State, unrevealed } from '../panorama.ts';
import {
  absent,
  broken,
  card,
  fullTarget,
  good,
  idOf,
  isUnmet,
  listAt,
  type PictureContext,
  pairsAt,
  take,
  textAt,
  valueAt,
  warning,
  worstOf,
} from './context.ts';

const shortKinds: Readonly<Record<string, string>> = {
  CertificateSigningRequest: 'CSR',
  CustomResourceDefinition: 'CRD',
  HorizontalPodAutoscaler: 'HPA',
  MutatingWebhookConfiguration: 'webhook',
  PersistentVolume: 'PV',
  PersistentVolumeClaim: 'PVC',
  PodDisruptionBudget: 'PDB',
  ValidatingWebhookConfiguration: 'webhook',
};

/** The column of `kubectl get` that says most about an object of this kind. */
const tellingColumns: Readonly<Record<string, string>> = {
  CronJob: 'Schedule',
  HorizontalPodAutoscaler: 'MaxPods',
  PodDisruptionBudget: 'Allowed Disruptions',
  PriorityClass: 'Value',
  StorageClass: 'Provisioner',
};

/** An object works only if these conditions are true. */
const vitalConditions = /^(Ready|Available|Accepted|Programmed|ScalingActive)$/;

/** Two objects may differ only in their namespace. */
export function shownName({ home }: PictureContext, namespace: string, name: string): string {
  return namespace === home || namespace === 'default' || namespace.startsWith('kube-') ? name : `${namespace}/${name}`;
}

/**
 * @param target  `configmap/shop/menu`
 * @param own     what a routine knows about this kind; no detail is shown while the cause is secret
 */
export function objectCard(context: PictureContext, target: string, own: Partial<Card> = {}): Card {
  const { isSecret, words, world } = context;
  const object = objectNamed(world.kernel.state, target);
  const { kind: kindName, namespace, name } = partsOfTarget(target);
  const kind = object?.kind ?? findKind(kindName)?.kind ?? kindName;
  const isThis = (goal: { readonly target: string }) => fullTarget(goal.target) === fullTarget(target);
  take(context, 'exists', isThis);
  const fields = take(context, 'object', isThis);
  const goals = [...fields, ...take(context, 'like', isThis)];
  const mustGo = fields.some(({ predicate }) => predicate.path === 'metadata.name' && predicate.equals === '<none>');
  const plain = card('tag', shortKinds[kind] ?? kind, shownName(context, namespace, name), {
    ...own,
    key: fullTarget(target),
    detail: '',
  });
  if (!object) return { ...plain, ...(mustGo ? good(words.gone) : absent(context)) };
  const { health, word } = worstOf(
    object.metadata.deletionTimestamp !== undefined && warning('Terminating'),
    own.health === undefined ? statusOf(context, object) : plain,
    goals.some(isUnmet) && warning(mustGo ? words.stillThere : words.goalOpen),
    goals.length > 0 && good(words.asWanted),
  );
  const { path = '' } = (fields.find(isUnmet) ?? fields[0])?.predicate ?? {};
  const value = /^(metadata\.name|status\.|$)/.test(path) ? '' : (fieldText(object, path) ?? words.none);
  const setting = value === '' || value.length > 40 ? undefined : `${/\w+(?=[^.]*$)/.exec(path)?.[0]} ${value}`;
  const detail = isSecret ? '' : detailOf(context, object, own.detail ?? setting);
  return { ...plain, id: idOf(object), health, word, detail };
}

function statusOf({ isSecret, words }: PictureContext, object: KubeObject): State {
  const conditions = listAt(object, 'status.conditions').filter((one) => vitalConditions.test(textAt(one, 'type')));
  const failed = conditions.find((one) => textAt(one, 'status') !== 'True');
  if (failed) return broken((isSecret ? '' : textAt(failed, 'reason')) || words.not(textAt(failed, 'type')));
  const phase = textAt(object, 'status.phase');
  if (phase !== '') return /^(Active|Available|Bound|Running)$/.test(phase) ? good(phase) : broken(phase);
  return conditions.length > 0 ? good(textAt(conditions.at(-1), 'type')) : unrevealed;
}

function detailOf(context: PictureContext, object: KubeObject, own: string | undefined): string {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (deletionTimestamp !== undefined && finalizers.length > 0) return `finalizer ${finalizers[0]?.split('/').at(-1)}`;
  if (own !== undefined) return own;
  const content = contentOf(context, object);
  if (content !== undefined) return content;
  const kind = findKind(object.kind);
  const column = tellingColumns[object.kind];
  const index = kind?.columns.findIndex(({ name }) => name === column) ?? -1;
  if (index < 0 || kind?.apiVersion !== object.apiVersion) return '';
  return `${column?.toUpperCase()} ${kind.row(object, 0)[index]}`;
}

const keysOf = (object: KubeObject) => Object.keys(valueAt(object, 'data') ?? {}).join(',');

/** What is in an object that holds something. A Secret shows only its keys. */
function contentOf(context: PictureContext, object: KubeObject): string | undefined {
  const { words } = context;
  switch (object.kind) {
    case 'ConfigMap':
      return pairsAt(object, 'data').length > 40 ? words.key(keysOf(object)) : pairsAt(object, 'data');
    case 'Secret':
      return words.key(keysOf(object));
    case 'Namespace': {
      const names = context.all('Deployment', object.metadata.name).map(({ metadata }) => metadata.name);
      return [
        words.pods(context.all('Pod', object.metadata.name).length),
        ...(names.length > 0 ? [`(${names.join(', ')})`] : []),
      ].join(' ');
    }
    case 'NetworkPolicy': {
      const peers = listAt(object, 'spec.ingress').flatMap((rule) => listAt(rule, 'from'));
      const labels = peers.map((peer) => pairsAt(peer, 'podSelector.matchLabels'));
      const types = listAt(object, 'spec.policyTypes').join(',');
      if (types === 'Ingress' && listAt(object, 'spec.ingress').length === 0) return words.admitsNone;
      return labels.length === 0 || labels.includes('') ? types : words.admits(labels.join(' | '));
    }
    default:
      return undefined;
  }
}

/** Helm stores each revision of a release as a Secret with the labels name, version and status. */
export function releaseCard(context: PictureContext, target: string): Card {
  const { namespace, name } = partsOfTarget(target);
  const goals = take(context, 'release', (goal) => goal.name === name && goal.namespace === namespace);
  const [newest] = context
    .all('Secret', namespace)
    .map(({ metadata }) => metadata.labels ?? {})
    .filter((labels) => labels['owner'] === 'helm' && labels['name'] === name)
    .sort((a, b) => Number(b['version']) - Number(a['version']));
  if (!newest) return card('tag', 'release', name, absent(context));
  const { status = '?', version = '' } = newest;
  const isWell = goals.length > 0 ? !goals.some(isUnmet) : status === 'deployed';
  if (context.isSecret) return card('tag', 'release', name, isWell ? {} : broken(context.words.not('deployed')));
  return card('tag', 'release', name, { ...(isWell ? good : broken)(status), detail: context.words.revision(version) });
}
