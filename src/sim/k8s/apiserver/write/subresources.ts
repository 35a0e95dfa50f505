/**
 * Chooses the handler of a write to a subresource other than `status`, and handles scale, binding and eviction.
 * @source pkg/registry/core/pod/storage/{storage,eviction}.go, pkg/registry/core/serviceaccount/storage/token.go
 */

import { record, text } from '../../../lib/fields.ts';
import { formatTime } from '../../../lib/time/time.ts';
import {
  aggregateText,
  type FieldError,
  fieldErrorText,
  invalid,
  notSupported,
  required,
} from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import { LEDGER, type Ledger, ledgerWith, managersOf } from '../../api/managed-fields/ledger.ts';
import { writtenOf } from '../../api/managed-fields/reset-fields.ts';
import { managersAfterScale, managersOfScale } from '../../api/managed-fields/scale.ts';
import { pushComplaints, validateAnnotations, validateLabels, validateNonNegative } from '../../api/metadata.ts';
import { isDnsSubdomain } from '../../api/names.ts';
import {
  badNameParameter,
  badRequest,
  conflict,
  invalidObject,
  methodNotAllowed,
  notFound,
  success,
  unknownError,
} from '../../api/status.ts';
import type { Condition, KubeObject, Pod, Status } from '../../api/types.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { scaleOf } from '../read/reads.ts';
import { type DeleteOptions, refuse, refuseAt, storageKey } from '../request.ts';
import { mustKind } from '../resources.ts';
import { deletionOf, preconditionConflict, wrongOptions } from './deletion.ts';
import { chargeBudget } from './eviction.ts';
import { applyTo, ledgerAfterWrite, managersBefore } from './managed-fields.ts';
import { admitPosted } from './posted-objects.ts';
import {
  atPath,
  type Decoded,
  decodeBody,
  existingOf,
  patchedObject,
  proposeUpdate,
  wrongUid,
  wrongVersion,
} from './proposal.ts';
import { answerTokenRequest } from './token-request.ts';
import { isApply } from './write-options.ts';

const PODS = '/registry/pods';

type Handler = (server: Server, request: ApiRequest, kind: Kind) => undefined;

/** Runs a handler after admission has accepted the Binding, Eviction or TokenRequest. */
const admitted =
  (handle: (server: Server, request: ApiRequest, posted: KubeObject) => undefined): Handler =>
  (server, request, kind) => {
    if (request.posted === undefined) admitPosted(server, request, kind);
    if (request.posted !== undefined) handle(server, request, request.posted);
  };

const CHANGING = ['update', 'patch'];
const HANDLERS: Readonly<Record<string, readonly [verbs: readonly string[], handle: Handler]>> = {
  scale: [CHANGING, scale],
  binding: [['create'], admitted(bind)],
  eviction: [['create'], admitted(evict)],
  token: [['create'], admitted(answerTokenRequest)],
  finalize: [['update'], proposeUpdate],
  approval: [CHANGING, proposeUpdate],
  ephemeralcontainers: [CHANGING, proposeUpdate],
  resize: [CHANGING, proposeUpdate],
};

export function proposeSubresource(server: Server, request: ApiRequest, kind: Kind): undefined {
  const { verb, subresource } = request.attributes;
  const [verbs, handle] = HANDLERS[kind.plural === 'bindings' ? 'binding' : subresource] ?? [];
  if (handle === undefined || !verbs?.includes(verb)) return refuse(request, methodNotAllowed());
  handle(server, request, kind);
}

function scale(server: Server, request: ApiRequest, kind: Kind): undefined {
  const { http, attributes } = request;
  const sent =
    http.method === 'PUT' ? atPath(request, kind, decodeBody(request, SCALE, http.body, SCALE.schema)) : undefined;
  if (sent?.ok === false) return refuse(request, sent.status);
  const old = found(server, request, kind);
  if (old === undefined || kind.scale === undefined) return;
  const before = scaleOf(kind, old);
  let ledger: Ledger | undefined;
  let decoded: Decoded;
  if (sent !== undefined) decoded = sent;
  else if (isApply(http)) {
    const managers = managersBefore(server, request, kind, old);
    const result = applyTo(server, request, SCALE, before, managersOfScale(managers, kind));
    if (!result.ok) return refuse(request, result.status);
    decoded = decodeBody(request, SCALE, result.object, SCALE.schema);
    ledger = ledgerWith(writtenOf(kind), managersAfterScale(managers, result.managers, kind));
  } else {
    const managers = ledgerWith(SCALE, managersOfScale(managersOf(old), kind));
    decoded = patchedObject(request, SCALE, { ...before, [LEDGER]: managers });
  }
  decoded = atPath(request, kind, decoded);
  if (!decoded.ok) return refuse(request, decoded.status);
  const other = wrongUid(request, kind, decoded.object.metadata, old.metadata);
  if (other !== undefined) return refuseAt(request, 'storage', other);
  const replicas = (decoded.object['spec'] as { readonly replicas?: number } | undefined)?.replicas ?? 0;
  // For a custom resource, the validation of the whole object reports this.
  const errors: FieldError[] = [];
  validateNonNegative(errors, replicas, 'spec.replicas');
  if (errors.length > 0 && kind.custom === undefined)
    return refuse(request, invalidObject({ group: 'autoscaling', kind: 'Scale' }, attributes.name, errors));
  const object = kind.scale.withReplicas(old, replicas);
  ledger ??= ledgerAfterWrite(server, request, kind, old, object);
  const wrong = wrongVersion(request, kind, decoded.object.metadata, old);
  request.change = { ...update(kind, request, old, object), ledger, wrongVersion: wrong };
}

const SCALE = {
  kind: 'Scale',
  version: 'v1',
  apiVersion: 'autoscaling/v1',
  schema: 'scale.Scale',
  plural: 'scales',
  subresources: [],
};

/** POST of a Binding: assigns the pod to a node; this cannot be changed later. */
function bind(server: Server, request: ApiRequest, binding: KubeObject): undefined {
  const pods = mustKind(server.me, PODS);
  const { name = '', labels = {}, annotations } = binding.metadata;
  const { namespace } = request.attributes;
  const target = text(binding, 'target', 'name');
  if (request.attributes.name !== '' && request.attributes.name !== name) {
    return refuse(request, badRequest('name in URL does not match name in Binding object'));
  }
  const wrong: FieldError[] = [];
  const kind = text(binding, 'target', 'kind');
  if (kind !== '' && kind !== 'Node') wrong.push(notSupported('target.kind', kind, ['Node', '<empty>']));
  if (target === '') wrong.push(required('target.name'));
  else if (kind === '' || kind === 'Node') pushComplaints(wrong, 'target.name', target, isDnsSubdomain(target));
  validateLabels(wrong, labels, 'metadata.labels');
  validateAnnotations(wrong, annotations ?? {}, 'metadata.annotations');
  if (wrong.length > 0) return refuse(request, unknownError(aggregateText(wrong.map(fieldErrorText))));
  const unusable = badNameParameter(name);
  if (unusable !== undefined) return refuse(request, unusable);
  const pod = existingOf(server, request, pods, storageKey(pods, namespace, name)) as Pod | undefined;
  if (pod === undefined) return refuseAt(request, 'storage', notFound({ group: '', resource: 'pods' }, name));
  // The older path `bindings` does not name the pod, so a refusal cannot read it again.
  if (request.attributes.name === '') request.existing = { object: pod, fresh: true };
  const resource = { group: '', resource: 'pods/binding' };
  const otherPod = request.attributes.name === '' ? undefined : wrongUid(request, pods, binding.metadata, pod.metadata);
  if (otherPod !== undefined) return refuseAt(request, 'storage', otherPod);
  if (pod.metadata.deletionTimestamp !== undefined) {
    return refuseAt(
      request,
      'storage',
      conflict(resource, name, `pod ${name} is being deleted, cannot be assigned to a host`),
    );
  }
  if ((pod.spec.nodeName ?? '') !== '') {
    return refuseAt(
      request,
      'storage',
      conflict(resource, name, `pod ${name} is already assigned to node "${pod.spec.nodeName}"`),
    );
  }
  if ((pod.spec.schedulingGates?.length ?? 0) > 0) {
    return refuseAt(request, 'storage', conflict(resource, name, `pod ${name} has non-empty .spec.schedulingGates`));
  }
  const scheduled: Condition = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTime(server.io.wallMs()),
  };
  const metadata =
    annotations === undefined
      ? pod.metadata
      : { ...pod.metadata, annotations: { ...pod.metadata.annotations, ...annotations } };
  const { nominatedNodeName: _nominated, ...status } = pod.status ?? {};
  const object: Pod = {
    ...pod,
    metadata,
    spec: { ...pod.spec, nodeName: target },
    status: { ...status, conditions: withCondition(status.conditions, scheduled) },
  };
  const reply = success(201);
  request.change = {
    ...update(pods, request, pod, object),
    subresource: 'binding',
    key: storageKey(pods, namespace, name),
    status: 201,
    reply,
  };
}

/** Sets a condition; lastTransitionTime only changes with the status. */
export function withCondition(
  conditions: readonly Condition[] | undefined,
  condition: Condition,
): readonly Condition[] {
  const others = conditions ?? [];
  const at = others.findIndex(({ type }) => type === condition.type);
  if (at < 0) return [...others, condition];
  const old = others[at]!;
  const same = old.status === condition.status;
  const next =
    same && old.lastTransitionTime !== undefined
      ? { ...condition, lastTransitionTime: old.lastTransitionTime }
      : condition;
  return others.map((one, i) => (i === at ? next : one));
}

function wrongEviction({ attributes, http }: ApiRequest, options: DeleteOptions): Status | undefined {
  const unsafe = 'ignoreStoreReadErrorWithClusterBreakingPotential';
  if (options[unsafe] === true) {
    const error = invalid(
      `deleteOptions.${unsafe}`,
      true,
      'can not be set for pod eviction, try after removing the option',
    );
    return invalidObject({ group: 'policy', kind: 'Eviction' }, attributes.name, [error]);
  }
  const [inQuery, inBody] = [http.query?.['dryRun'], options.dryRun ?? []];
  if (inQuery === undefined || inBody.length === 0 || inBody.join(' ') === inQuery) return undefined;
  return unknownError(`Non-matching dry-run options in request and content: [${inQuery}] and [${inBody.join(' ')}]`);
}

/** The eviction API: a deletion that a PodDisruptionBudget can refuse. */
function evict(server: Server, request: ApiRequest, eviction: KubeObject): undefined {
  const pods = mustKind(server.me, PODS);
  const { namespace, name } = request.attributes;
  const key = storageKey(pods, namespace, name);
  if (eviction.metadata.name !== name)
    return refuse(request, badRequest('name in URL does not match name in Eviction object'));
  const options: DeleteOptions = record(eviction, 'deleteOptions');
  const wrong = wrongEviction(request, options) ?? wrongOptions(options);
  if (wrong !== undefined) return refuse(request, wrong);
  const pod = existingOf(server, request, pods, key) as Pod | undefined;
  if (pod === undefined) return refuseAt(request, 'storage', notFound({ group: '', resource: 'pods' }, name));
  if (!chargeBudget(server, request, pod)) return;
  const broken = preconditionConflict(pods, pod, options);
  if (broken !== undefined) return refuseAt(request, 'storage', broken);
  const evicted: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTime(server.io.wallMs()),
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  };
  const marked: Pod = { ...pod, status: { ...pod.status, conditions: withCondition(pod.status?.conditions, evicted) } };
  const change = deletionOf(pods, key, marked, options, server.io.wallMs());
  const reply = success(201);
  request.change =
    change === undefined
      ? { ...update(pods, request, pod, marked), status: 201, reply }
      : { ...change, old: pod, status: 201, reply };
}

function found(server: Server, request: ApiRequest, kind: Kind): KubeObject | undefined {
  const { namespace, name } = request.attributes;
  const old = existingOf(server, request, kind, storageKey(kind, namespace, name));
  if (old === undefined) refuseAt(request, 'storage', notFound({ group: kind.group, resource: kind.plural }, name));
  return old;
}

function update(kind: Kind, { attributes }: ApiRequest, old: KubeObject, object: KubeObject): Change {
  return {
    operation: 'UPDATE',
    prefix: kind.storagePrefix,
    subresource: attributes.subresource,
    key: storageKey(kind, old.metadata.namespace ?? '', old.metadata.name),
    old,
    object,
    remove: false,
    status: 200,
  };
}
