/**
 * Writes to subresources other than `status`: scale, binding, eviction, token, finalize, approval,
 * ephemeralcontainers, resize.
 * @source pkg/registry/core/pod/storage/{storage,eviction}.go, pkg/registry/core/serviceaccount/storage/token.go
 */

import { record } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import {
  aggregateText,
  type FieldError,
  fieldErrorText,
  invalid,
  notSupported,
  required,
} from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import { withConditions } from '../../api/kinds/access/certificatesigningrequests.ts';
import { bindings } from '../../api/kinds/cluster/bindings.ts';
import { LEDGER, type Ledger, ledgerWith, managersOf } from '../../api/managed-fields/ledger.ts';
import { writtenOf } from '../../api/managed-fields/reset-fields.ts';
import { managersAfterScale, managersOfScale } from '../../api/managed-fields/scale.ts';
import {
  pushComplaints,
  validateKubeFinalizers,
  validateMetadata,
  validateMetadataUpdate,
  validateNonNegative,
} from '../../api/metadata.ts';
import { isQualifiedName, nameIsDnsSubdomain } from '../../api/names.ts';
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
import type { Binding, CertificateSigningRequest, Condition, KubeObject, Pod, Status } from '../../api/types.ts';
import { validateSigningStatus } from '../../api/validation/certificate-validation.ts';
import { textsIn } from '../../api/validation/fields.ts';
import { prepareResize } from '../../api/validation/pods/pod-resize.ts';
import { validateEphemeralUpdate } from '../../api/validation/pods/pod-update.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { scaleOf } from '../read/reads.ts';
import { refuse, storageKey } from '../request.ts';
import { mustKind } from '../resources.ts';
import { type DeleteOptions, deletionOf, preconditionConflict, wrongOptions } from './deletion.ts';
import { chargeBudget } from './eviction.ts';
import { applied, applyTo, ledgerAfterWrite, managersBefore } from './managed-fields.ts';
import { patchObject } from './patching.ts';
import {
  type Decoded,
  decodeBody,
  decodeInNamespace,
  existingOf,
  keptMetadata,
  patchedObject,
  refuseWrongName,
  wrongNamespace,
  wrongUid,
} from './proposal.ts';
import { answerTokenRequest } from './token-request.ts';
import { isApply } from './write-options.ts';

const PODS = '/registry/pods';

type Handler = (server: Server, request: ApiRequest, kind: Kind) => undefined;

const CHANGING = ['update', 'patch'];
const HANDLERS: Readonly<Record<string, readonly [verbs: readonly string[], handle: Handler]>> = {
  scale: [CHANGING, scale],
  binding: [['create'], bind],
  eviction: [['create'], evict],
  token: [['create'], answerTokenRequest],
  finalize: [['update'], finalize],
  approval: [CHANGING, approve],
  ephemeralcontainers: [CHANGING, ephemeral],
  resize: [CHANGING, resize],
};

export function proposeSubresource(server: Server, request: ApiRequest, kind: Kind): undefined {
  const { verb, subresource } = request.attributes;
  const [verbs, handle] = HANDLERS[kind.plural === 'bindings' ? 'binding' : subresource] ?? [];
  if (handle === undefined || !verbs?.includes(verb)) return refuse(request, methodNotAllowed());
  handle(server, request, kind);
}

function scale(server: Server, request: ApiRequest, kind: Kind): undefined {
  const old = found(server, request, kind);
  if (old === undefined || kind.scale === undefined) return;
  const before = scaleOf(kind, old);
  const { http, attributes } = request;
  let ledger: Ledger | undefined;
  let decoded: Decoded;
  if (isApply(http)) {
    const managers = managersBefore(server, request, kind, old);
    const result = applyTo(server, request, SCALE, before, managersOfScale(managers, kind));
    if (!result.ok) return refuse(request, result.status);
    decoded = decodeBody(request, SCALE, result.object, SCALE.schema);
    ledger = ledgerWith(writtenOf(kind), managersAfterScale(managers, result.managers, kind));
  } else if (http.method === 'PATCH') {
    const managers = ledgerWith(SCALE, managersOfScale(managersOf(old), kind));
    decoded = patchedObject(request, SCALE, { ...before, [LEDGER]: managers });
  } else decoded = decodeInNamespace(request, SCALE);
  if (!decoded.ok) return refuse(request, decoded.status);
  if (refuseWrongName(request, decoded.object.metadata.name)) return;
  const version = decoded.object.metadata.resourceVersion ?? '';
  if (version !== '' && version !== old.metadata.resourceVersion) {
    return refuse(request, conflict({ group: kind.group, resource: kind.plural }, attributes.name));
  }
  const other = wrongUid(request, kind, decoded.object.metadata, old);
  if (other !== undefined) return refuse(request, other);
  const replicas = (decoded.object['spec'] as { readonly replicas?: number } | undefined)?.replicas ?? 0;
  // For a custom resource, the validation of the whole object reports this.
  const errors = [
    ...validateMetadata(
      { ...decoded.object.metadata, namespace: old.metadata.namespace },
      kind.namespaced,
      nameIsDnsSubdomain,
    ),
  ];
  validateKubeFinalizers(errors, decoded.object.metadata.finalizers, (i) => `metadata.finalizers[${i}]`);
  validateNonNegative(errors, replicas, 'spec.replicas');
  if (errors.length > 0 && kind.custom === undefined)
    return refuse(request, invalidObject({ group: 'autoscaling', kind: 'Scale' }, attributes.name, errors));
  const object = kind.scale.withReplicas(old, replicas);
  ledger ??= ledgerAfterWrite(server, request, kind, old, object);
  request.change = { ...update(kind, request, old, object), ledger };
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
function bind(server: Server, request: ApiRequest): undefined {
  const pods = mustKind(server.me, PODS);
  const decoded = decodeInNamespace(request, bindings);
  if (!decoded.ok) return refuse(request, decoded.status);
  const body = request.http.body as Binding | undefined;
  const name = request.attributes.name === '' ? (body?.metadata?.name ?? '') : request.attributes.name;
  const { namespace } = request.attributes;
  const target = body?.target?.name ?? '';
  if ((body?.metadata?.name ?? '') !== name) {
    return refuse(request, badRequest('name in URL does not match name in Binding object'));
  }
  const wrong: FieldError[] = [];
  const { kind = '' } = body?.target ?? {};
  if (kind !== '' && kind !== 'Node') wrong.push(notSupported('target.kind', kind, ['Node', '<empty>']));
  if (target === '') wrong.push(required('target.name'));
  if (wrong.length > 0) return refuse(request, unknownError(aggregateText(wrong.map(fieldErrorText))));
  const unusable = badNameParameter(name);
  if (unusable !== undefined) return refuse(request, unusable);
  const pod = existingOf(server, request, pods, storageKey(pods, namespace, name)) as Pod | undefined;
  if (pod === undefined) return refuse(request, notFound({ group: '', resource: 'pods' }, name));
  // The older path `bindings` does not name the pod, so a refusal cannot read it again.
  if (request.attributes.name === '') request.existing = { object: pod, fresh: true };
  const resource = { group: '', resource: 'pods/binding' };
  const otherPod =
    request.attributes.name !== '' && body?.metadata ? wrongUid(request, pods, body.metadata, pod) : undefined;
  if (otherPod !== undefined) return refuse(request, otherPod);
  if (pod.metadata.deletionTimestamp !== undefined) {
    return refuse(request, conflict(resource, name, `pod ${name} is being deleted, cannot be assigned to a host`));
  }
  if ((pod.spec.nodeName ?? '') !== '') {
    return refuse(request, conflict(resource, name, `pod ${name} is already assigned to node "${pod.spec.nodeName}"`));
  }
  if ((pod.spec.schedulingGates?.length ?? 0) > 0) {
    return refuse(request, conflict(resource, name, `pod ${name} has non-empty .spec.schedulingGates`));
  }
  const scheduled: Condition = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTime(server.io.wallMs()),
  };
  const annotations = body?.metadata?.annotations;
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

const EVICTION = { kind: 'Eviction', version: 'v1', apiVersion: 'policy/v1', schema: 'policy.Eviction' };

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
function evict(server: Server, request: ApiRequest): undefined {
  const pods = mustKind(server.me, PODS);
  const { namespace, name } = request.attributes;
  const key = storageKey(pods, namespace, name);
  const isBeta = record(request.http.body)['apiVersion'] === 'policy/v1beta1';
  const decoded = decodeInNamespace(request, isBeta ? { ...EVICTION, apiVersion: 'policy/v1beta1' } : EVICTION);
  if (!decoded.ok) return refuse(request, decoded.status);
  if (decoded.object.metadata.name !== name)
    return refuse(request, badRequest('name in URL does not match name in Eviction object'));
  const body = request.http.body as { readonly deleteOptions?: DeleteOptions | null } | undefined;
  const options = body?.deleteOptions ?? {};
  const wrong = wrongEviction(request, options) ?? wrongOptions(options);
  if (wrong !== undefined) return refuse(request, wrong);
  const pod = existingOf(server, request, pods, key) as Pod | undefined;
  if (pod === undefined) return refuse(request, notFound({ group: '', resource: 'pods' }, name));
  if (!chargeBudget(server, request, pod)) return;
  const broken = preconditionConflict(pods, pod, options);
  if (broken !== undefined) return refuse(request, broken);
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

/** Takes the metadata and the finalizers in the spec of a Namespace. */
function finalize(server: Server, request: ApiRequest, kind: Kind): undefined {
  const old = found(server, request, kind);
  const wanted = old && wantedObject(server, request, kind, old);
  if (old === undefined || wanted === undefined) return;
  const metadata = keptMetadata(wanted.object.metadata, old.metadata);
  const object = kind.defaults({ ...old, metadata, spec: wanted.object['spec'] });
  const errors = [...validateMetadataUpdate(object.metadata, old.metadata)];
  const finalizers = textsIn(record(object['spec'])['finalizers']);
  for (const [i, name] of finalizers.entries())
    pushComplaints(errors, `spec.finalizers[${i}]`, name, isQualifiedName(name));
  validateKubeFinalizers(errors, finalizers, (i) => `spec.finalizers[${i}]`);
  if (errors.length > 0) return refuse(request, invalidObject(kind, old.metadata.name, errors));
  request.change = written(server, request, kind, old, object, wanted);
}

/** Takes the metadata and the conditions of a CertificateSigningRequest. */
function approve(server: Server, request: ApiRequest, kind: Kind): undefined {
  const old = found(server, request, kind) as CertificateSigningRequest | undefined;
  const wanted = old && wantedObject(server, request, kind, old);
  if (old === undefined || wanted === undefined) return;
  const { metadata, status } = wanted.object as CertificateSigningRequest;
  const decided = withConditions(old, status?.conditions, formatTime(server.io.wallMs()));
  const object = { ...decided, metadata: keptMetadata(metadata, old.metadata) };
  const errors = [
    ...validateSigningStatus(object, old, true),
    ...validateMetadataUpdate(object.metadata, old.metadata),
  ];
  if (errors.length > 0) return refuse(request, invalidObject(kind, old.metadata.name, errors));
  request.change = written(server, request, kind, old, object, wanted);
}

function ephemeral(server: Server, request: ApiRequest, kind: Kind): undefined {
  const old = found(server, request, kind) as Pod | undefined;
  if (old === undefined) return;
  const wanted = wantedObject(server, request, kind, old);
  if (wanted === undefined) return;
  const containers = (kind.defaults(wanted.object) as Pod).spec.ephemeralContainers ?? [];
  if (semanticEqual(containers, old.spec.ephemeralContainers ?? [])) {
    request.change = written(server, request, kind, old, old, wanted);
    return;
  }
  const generation = (old.metadata.generation ?? 0) + 1;
  const object: Pod = {
    ...old,
    metadata: { ...old.metadata, generation },
    spec: { ...old.spec, ephemeralContainers: containers },
  };
  const errors = validateEphemeralUpdate(object, old);
  if (errors.length > 0) return refuse(request, invalidObject(kind, old.metadata.name, errors));
  request.change = written(server, request, kind, old, object, wanted);
}

function resize(server: Server, request: ApiRequest, kind: Kind): undefined {
  const old = found(server, request, kind) as Pod | undefined;
  if (old === undefined) return;
  const wanted = wantedObject(server, request, kind, old);
  if (wanted === undefined) return;
  const object = prepareResize(kind.defaults(wanted.object) as Pod, old);
  request.change = written(server, request, kind, old, object, wanted);
}

interface Wanted {
  readonly object: KubeObject;
  /** The managed fields after a server-side apply. */
  readonly application: { readonly ledger: Ledger | undefined } | undefined;
}

/** The change a client's write makes, with the managed fields after it. */
function written(
  server: Server,
  request: ApiRequest,
  kind: Kind,
  old: KubeObject,
  object: KubeObject,
  { application }: Wanted,
): Change {
  const ledger = application === undefined ? ledgerAfterWrite(server, request, kind, old, object) : application.ledger;
  return { ...update(kind, request, old, object), ledger };
}

function wantedObject(server: Server, request: ApiRequest, kind: Kind, old: KubeObject): Wanted | undefined {
  const { http, attributes } = request;
  let body: unknown = http.body;
  let application: Wanted['application'];
  if (http.method === 'PATCH') {
    const result = isApply(http) ? applied(server, request, kind, old) : undefined;
    const patched = result ?? patchObject(http.contentType ?? '', http.body, old, kind);
    if (!patched.ok) {
      refuse(request, patched.status);
      return undefined;
    }
    body = patched.object;
    if (result?.ok === true) application = result;
  }
  const decoded = decodeBody(request, kind, body, kind.schema);
  if (!decoded.ok) {
    refuse(request, decoded.status);
    return undefined;
  }
  const version = decoded.object.metadata.resourceVersion ?? '';
  if (!/^\d*$/.test(version))
    return refuse(request, unknownError(`strconv.ParseUint: parsing ${goQuote(version)}: invalid syntax`));
  if (version !== '' && version !== old.metadata.resourceVersion) {
    refuse(request, conflict({ group: kind.group, resource: kind.plural }, attributes.name));
    return undefined;
  }
  const { metadata } = decoded.object;
  if (refuseWrongName(request, metadata.name)) return undefined;
  const isElsewhere = kind.namespaced && metadata.namespace && metadata.namespace !== attributes.namespace;
  const wrong = isElsewhere ? wrongNamespace() : wrongUid(request, kind, metadata, old);
  if (wrong !== undefined) return refuse(request, wrong);
  return { object: decoded.object, application };
}

function found(server: Server, request: ApiRequest, kind: Kind): KubeObject | undefined {
  const { namespace, name } = request.attributes;
  const old = existingOf(server, request, kind, storageKey(kind, namespace, name));
  if (old === undefined) refuse(request, notFound({ group: kind.group, resource: kind.plural }, name));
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
