/** Finds the names in an object that point nowhere, and the names that exist instead. */

import { customObjects, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { kindOf, objectRef } from '../../../../sim/diagnosis/refs.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { at, objects, record, text } from '../../../../sim/lib/fields.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { fact, inNamespace, listOf, nearestFirst } from '../../core/facts.ts';
import { type Finding, type Investigation, nameOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { kubectl } from '../../readers/places.ts';
import { mentions } from '../../rules/requests/settings.ts';
import type { Clues } from './clues.ts';

export interface Reference {
  readonly field: string;
  /** Of the field that holds the name, with dots. */
  readonly path: string;
  /** `configmap` */
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly keys: readonly string[];
  readonly isOptional: boolean;
}

/** Fields that hold a name, or an object with a `name`, in built-in kinds and by convention in custom ones. '': the object has a `kind`. */
const KINDS = new Map(
  Object.entries({
    configmap: 'configMap configMapRef configMapKeyRef',
    secret: 'secret secretName secretRef secretKeyRef imagePullSecrets certificateRefs',
    persistentvolumeclaim: 'claimName',
    persistentvolume: 'volumeName',
    serviceaccount: 'serviceAccountName',
    service: 'service serviceName backendRefs',
    storageclass: 'storageClassName',
    ingressclass: 'ingressClassName',
    priorityclass: 'priorityClassName',
    runtimeclass: 'runtimeClassName',
    gatewayclass: 'gatewayClassName',
    gateway: 'parentRefs',
    issuer: 'issuerRef',
    '': 'roleRef subjects scaleTargetRef targetRef dataSource',
  }).flatMap(([kind, fields]) => fields.split(' ').map((field) => [field, kind] as const)),
);

export function referencesOf(object: KubeObject): readonly Reference[] {
  const { metadata, status: _status, data: _data, ...rest } = object;
  const visit = (value: unknown, field: string, above: readonly string[]): readonly Reference[] => {
    if (Array.isArray(value)) return value.flatMap((each, index) => visit(each, field, [...above, `${index}`]));
    const name = typeof value === 'string' ? value : text(value, 'name') || text(value, 'secretName');
    const kind = text(value, 'kind').toLowerCase() || KINDS.get(field);
    if (!KINDS.has(field) || !kind || name === '')
      return isRecord(value) && field !== 'fileKeyRef'
        ? Object.entries(value).flatMap(([key, each]) => visit(each, key, [...above, key]))
        : [];
    const keys = [value, ...objects(value, 'items')].map((each) => text(each, 'key')).filter(Boolean);
    const namespace = text(value, 'namespace') || metadata.namespace;
    const path = [...above, ...['name', 'secretName'].filter((each) => text(value, each) === name)].join('.');
    return [{ field, path, kind, name, namespace, keys, isOptional: at(value, 'optional') === true }];
  };
  return object.kind === 'CustomResourceDefinition' ? [] : visit(rest, '', []);
}

/** In all namespaces; undefined for a kind that the cluster does not store, such as User. */
export function allOf({ state }: Investigation, kind: string): readonly KubeObject[] | undefined {
  if (findKind(kind) !== undefined) return objectsOf(state, kind);
  const isDefined = objectsOf(state, 'customresourcedefinitions').some(
    (each) => text(each, 'spec', 'names', 'kind').toLowerCase() === kind,
  );
  return isDefined ? customObjects(state, kind) : undefined;
}

export function isTarget({ kind, name, namespace }: Reference, object: KubeObject): boolean {
  const { metadata } = object;
  return nameOf(object) === `${kind}/${name}` && (metadata.namespace ?? namespace) === namespace;
}

/** @param clues  if given, only the references that they are about */
export function danglingIn(context: Investigation, object: KubeObject, clues?: Clues): readonly Finding[] {
  const error = clues?.error;
  const isPull = /pull/i.test(error ?? '');
  const isMeant = ({ field, kind, name, keys }: Reference) =>
    error === undefined ||
    clues?.refs.some((ref) => kindOf(ref)?.toLowerCase() === kind && ref.name === name) ||
    (field === 'imagePullSecrets' ? isPull : field.endsWith('Ref') && keys.length === 0 && object.kind !== 'Pod') ||
    [name, ...keys].some((word) => mentions(error, word));
  return [
    ...referencesOf(object)
      .filter(isMeant)
      .flatMap((reference) => aboutReference(context, reference, error)),
    ...(/unauthorized|authoriz|access denied|credentials/i.test(error ?? '') && isPull
      ? aboutLogins(context, object)
      : []),
  ];
}

/** Kinds that users take for each other. */
const SIBLINGS: readonly (readonly string[])[] = [
  ['configmap', 'secret'],
  ['role', 'clusterrole'],
  ['issuer', 'clusterissuer'],
  ['deployment', 'statefulset', 'daemonset'],
  ['persistentvolumeclaim', 'persistentvolume'],
];

/** @param error  in which the user has read already that something is missing */
function aboutReference(context: Investigation, reference: Reference, error?: string): readonly Finding[] {
  const { field, kind, name, namespace, keys, isOptional } = reference;
  const all = allOf(context, kind);
  if (all === undefined) return [];
  const target = all.find((each) => isTarget(reference, each));
  if (target !== undefined) {
    const own = Object.keys({ ...record(target, 'data'), ...record(target, 'binaryData') });
    const key = keys.find((each) => !own.includes(each));
    if (key === undefined) return [];
    return [
      fact(kubectl('describe', target), {
        kind: 'noKey',
        subject: refTo(context, target),
        key,
        keys: listOf(nearestFirst(key, own)),
      }),
    ];
  }
  // A claim and a volume may agree on the name of a class that does not exist.
  if (kind === 'storageclass' && error === undefined) return [];
  const isHere = ({ metadata }: KubeObject) => (metadata.namespace ?? namespace) === namespace;
  const siblings = (SIBLINGS.find((kinds) => kinds.includes(kind)) ?? []).flatMap((each) => allOf(context, each) ?? []);
  const namesake = [...all, ...siblings.filter(isHere)].find(({ metadata }) => metadata.name === name);
  const names = all.filter(isHere).map(({ metadata }) => metadata.name);
  const others = listOf(
    nearestFirst(
      name,
      names.filter((each) => !/^(kube-root-ca\.crt|sh\.helm\.|system:)/.test(each)),
    ),
  );
  const place = findKind(kind)?.namespaced === false || kind.startsWith('cluster') ? undefined : namespace;
  const subject = objectRef(findKind(kind)?.kind ?? kind, place, name);
  if (namesake === undefined)
    return [
      fact(inNamespace(`kubectl get ${kind}`, place), {
        kind: 'pointsNowhere',
        field,
        target: subject,
        namespace: place ?? '',
        isOptional,
        others,
      }),
    ];
  const elsewhere = isHere(namesake) ? '' : (namesake.metadata.namespace ?? '');
  if (mentions(error ?? '', `${elsewhere}/${name}`) && elsewhere !== '') return [];
  return [
    fact(kubectl('get', namesake), {
      kind: 'namesake',
      field,
      target: subject,
      namespace: place ?? '',
      other: refTo(context, namesake),
      elsewhere,
    }),
  ];
}

/** The registries for which a pod has credentials. */
function aboutLogins(context: Investigation, pod: KubeObject): readonly Finding[] {
  const references = referencesOf(pod).filter(({ field }) => field === 'imagePullSecrets');
  const secrets = objectsOf(context.state, 'secrets', pod.metadata.namespace);
  const loginsOf = (secret: KubeObject) => decodeBase64(text(secret, 'data', '.dockerconfigjson')) ?? '';
  if (references.length === 0) {
    const unused = listOf(secrets.filter((each) => loginsOf(each) !== '').map(nameOf));
    return unused === '' ? [] : [fact(kubectl('get', pod, '-o yaml'), { kind: 'noPullSecrets', secrets: unused })];
  }
  return secrets
    .filter((secret) => references.some((each) => isTarget(each, secret)))
    .map((secret) => {
      const registries = [...loginsOf(secret).matchAll(/"([^"]+)"\s*:\s*\{\s*"(?:username|password|auth|email)"/g)];
      const list = listOf(registries.map(([, registry = '']) => registry));
      return fact(kubectl('get', secret), {
        kind: 'pullSecret',
        subject: refTo(context, secret),
        type: text(secret, 'type'),
        registries: list,
      });
    });
}
