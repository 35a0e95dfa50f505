/**
 * POST serviceaccounts/NAME/token: issues a signed token, optionally bound to a pod, a Secret or a node.
 * @source pkg/registry/core/serviceaccount/storage/token.go, pkg/serviceaccount/claims.go
 */

import { signingKeyOf } from '../../../lib/certificates/certificate.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { signToken, type TokenClaims } from '../../api/certificates/service-account-token.ts';
import { invalid, sortedMap } from '../../api/field-error.ts';
import { badNameParameter, badRequest, conflict, invalidObject, isFailure, notFound } from '../../api/status.ts';
import type { KubeObject, ObjectMeta, Pod, Status } from '../../api/types.ts';
import { refuseNodeToken } from '../admit/nodes/node-tokens.ts';
import { serviceAccountUser } from '../authenticate/authentication.ts';
import type { ApiRequest, ApiServer, Attributes, Server } from '../memory.ts';
import { answer, newUid, refuse, warn } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import { clientMetadata } from './proposal.ts';

interface TokenRequestSpec {
  readonly audiences?: readonly string[] | null;
  readonly expirationSeconds?: number | null;
  readonly boundObjectRef?: BoundReference | null;
  readonly attestations?: Readonly<Record<string, readonly string[]>>;
}

type BoundReference = Readonly<Partial<Record<'kind' | 'apiVersion' | 'name' | 'uid', string>>>;

const GROUP = 'authentication.k8s.io';
const RESOURCES = new Map(Object.entries({ Pod: 'pods', Secret: 'secrets', Node: 'nodes' }));

/** Tokens requested with 3607 s (projected volumes) are valid for a year, so that old clients that never reload them keep working. */
const WARN_ONLY_BOUND_SECONDS = 3_607;
const EXTENDED_SECONDS = 365 * 24 * 3_600;

export function answerTokenRequest(server: Server, request: ApiRequest, asked: KubeObject): undefined {
  const { me, io } = server;
  const { namespace, name } = request.attributes;
  const account = cached(me, '/registry/serviceaccounts', `${namespace}/${name}`);
  const spec = (asked['spec'] ?? {}) as TokenRequestSpec;
  const wantedSeconds = spec.expirationSeconds ?? 3_600;
  const wrong =
    refuseNodeToken(me, request.attributes, asked) ??
    wrongAccount(name, asked.metadata, account) ??
    wrongAttestations(spec) ??
    wrongExpiration(wantedSeconds);
  if (wrong !== undefined) return refuse(request, wrong);
  const bound = spec.boundObjectRef;
  const object = bound ? boundObject(me, request.attributes, bound) : undefined;
  if (isFailure(object)) return refuse(request, object);
  const pod = bound?.kind === 'Pod' ? (object as Pod) : undefined;
  const audiences = spec.audiences?.length ? spec.audiences : me.options.apiAudiences;
  const expirationSeconds = Math.min(wantedSeconds, me.options.maxTokenSeconds || wantedSeconds);
  if (expirationSeconds < wantedSeconds)
    warn(request, `requested expiration of ${wantedSeconds} seconds shortened to ${expirationSeconds} seconds`);
  const now = Math.floor(io.wallMs() / 1_000);
  const extended =
    me.options.extendTokenExpiration &&
    pod !== undefined &&
    expirationSeconds === WARN_ONLY_BOUND_SECONDS &&
    audiences.every((audience) => me.options.apiAudiences.includes(audience));
  const nodeName = bound?.kind === 'Node' ? bound.name : pod?.spec.nodeName;
  const node = nodeName === undefined ? undefined : cached(me, '/registry/minions', nodeName);
  const claims: TokenClaims = {
    aud: audiences,
    exp: now + (extended ? EXTENDED_SECONDS : expirationSeconds),
    iat: now,
    iss: me.options.serviceAccountIssuers[0] ?? '',
    jti: newUid(server),
    'kubernetes.io': {
      namespace,
      ...(nodeName && { node: { name: nodeName, uid: node?.metadata.uid ?? '' } }),
      ...(pod !== undefined && { pod: nameAndUid(pod) }),
      ...(bound?.kind === 'Secret' && { secret: nameAndUid(object) }),
      serviceaccount: nameAndUid(account),
      ...(extended && { warnafter: now + WARN_ONLY_BOUND_SECONDS }),
    },
    nbf: now,
    sub: serviceAccountUser(namespace, name),
  };
  answer(request, 201, {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: {
      ...clientMetadata(asked.metadata),
      name,
      namespace,
      uid: account?.metadata.uid,
      creationTimestamp: formatTime(io.wallMs()),
    },
    spec: { audiences, expirationSeconds, boundObjectRef: bound ?? null },
    status: {
      // The server does not start without this key.
      token: signToken(claims, signingKeyOf(me.credentials.signingKey)!),
      expirationTimestamp: formatTime((now + expirationSeconds) * 1_000),
    },
  });
}

function nameAndUid(object: KubeObject | undefined) {
  return { name: object?.metadata.name ?? '', uid: object?.metadata.uid ?? '' };
}

function wrongAccount(name: string, asked: ObjectMeta, account: KubeObject | undefined): Status | undefined {
  if (asked.name && asked.name !== name) {
    const error = invalid('metadata.name', asked.name, 'must match the service account name if specified');
    return invalidObject({ group: GROUP, kind: 'TokenRequest' }, name, [error]);
  }
  if (account === undefined) return notFound({ group: '', resource: 'serviceaccounts' }, name);
  if (!asked.uid || asked.uid === account.metadata.uid) return undefined;
  const detail = `the UID in the token request (${asked.uid}) does not match the UID of the service account (${account.metadata.uid})`;
  return conflict({ group: GROUP, resource: 'TokenRequest' }, name, detail);
}

/** Attestations belong to tokens for webhooks, whose feature gate is off. */
function wrongAttestations({ attestations, boundObjectRef }: TokenRequestSpec): Status | undefined {
  if (attestations === undefined || boundObjectRef?.kind?.endsWith('WebhookConfiguration')) return undefined;
  const detail = 'attestations may only be specified with a webhook bound object reference';
  const error = invalid('spec.attestations', sortedMap(attestations), detail);
  return invalidObject({ group: GROUP, kind: 'TokenRequest' }, '', [error]);
}

function wrongExpiration(seconds: number): Status | undefined {
  if (seconds >= 600 && seconds <= 2 ** 32) return undefined;
  const bound = seconds < 600 ? 'less than 10 minutes' : 'larger than 2^32 seconds';
  const error = invalid('spec.expirationSeconds', seconds, `may not specify a duration ${bound}`);
  return invalidObject({ group: GROUP, kind: 'TokenRequest' }, '', [error]);
}

/** The object that the token is to be bound to, or the refusal. */
function boundObject(me: ApiServer, account: Attributes, reference: BoundReference): KubeObject | Status {
  const { apiVersion = '', kind = '', name = '', uid } = reference;
  // Go ignores an apiVersion that it cannot parse.
  const parts = apiVersion.split('/').reverse();
  const [version = '', group = ''] = parts.length > 2 ? [] : parts;
  const resource = group === '' ? RESOURCES.get(kind) : undefined;
  if (resource === undefined)
    return badRequest(`cannot bind token to object of type ${group}/${version}, Kind=${kind}`);
  const object =
    kind === 'Node'
      ? cached(me, '/registry/minions', name)
      : cached(me, `/registry/${resource}`, `${account.namespace}/${name}`);
  if (object === undefined) return badNameParameter(name) ?? notFound({ group: '', resource }, name);
  if (kind === 'Pod' && (object as Pod).spec.serviceAccountName !== account.name)
    return badRequest(
      `cannot bind token for serviceaccount "${account.name}" to pod running with different serviceaccount name.`,
    );
  if (!uid || uid === object.metadata.uid) return object;
  const detail = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  return conflict({ group: '', resource: kind }, name, detail);
}
