/**
 * POST serviceaccounts/NAME/token: issues a signed token, optionally bound to a pod, a Secret or a node.
 * @source pkg/registry/core/serviceaccount/storage/token.go, pkg/serviceaccount/claims.go
 */

import { signingKeyOf } from '../../../lib/certificates/certificate.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { signToken, type TokenClaims } from '../../api/certificates/service-account-token.ts';
import { invalid } from '../../api/field-error.ts';
import { badNameParameter, badRequest, conflict, invalidObject, notFound } from '../../api/status.ts';
import type { Pod } from '../../api/types.ts';
import { refuseNodeToken } from '../admit/nodes/node-tokens.ts';
import { serviceAccountUser } from '../authenticate/authentication.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { answer, newUid, refuse } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import { clientMetadata, decodeInNamespace } from './proposal.ts';

interface TokenRequestSpec {
  readonly audiences?: readonly string[] | null;
  readonly expirationSeconds?: number | null;
  readonly boundObjectRef?: {
    readonly kind?: string;
    readonly apiVersion?: string;
    readonly name?: string;
    readonly uid?: string;
  } | null;
}

const RESOURCES: Readonly<Record<string, string>> = { Pod: 'pods', Secret: 'secrets', Node: 'nodes' };

const TOKEN_REQUEST = {
  kind: 'TokenRequest',
  version: 'v1',
  apiVersion: 'authentication.k8s.io/v1',
  schema: 'authentication.TokenRequest',
};
/** Tokens requested with 3607 s (projected volumes) are valid for a year, so that old clients that never reload them keep working. */
const WARN_ONLY_BOUND_SECONDS = 3_607;
const EXTENDED_SECONDS = 365 * 24 * 3_600;

export function answerTokenRequest(server: Server, request: ApiRequest): undefined {
  const { me, io } = server;
  const { namespace, name } = request.attributes;
  const decoded = decodeInNamespace(request, TOKEN_REQUEST);
  if (!decoded.ok) return refuse(request, decoded.status);
  const restricted = refuseNodeToken(me, request.attributes, decoded.object);
  if (restricted !== undefined) return refuse(request, restricted);
  const spec = (decoded.object['spec'] ?? {}) as TokenRequestSpec;
  const asked = decoded.object.metadata.name;
  if (asked && asked !== name) {
    const error = invalid('metadata.name', asked, 'must match the service account name if specified');
    return refuse(request, invalidObject({ group: 'authentication.k8s.io', kind: 'TokenRequest' }, name, [error]));
  }
  const account = cached(me, '/registry/serviceaccounts', `${namespace}/${name}`);
  if (account === undefined) return refuse(request, notFound({ group: '', resource: 'serviceaccounts' }, name));
  const { uid: expected } = decoded.object.metadata;
  if (expected && expected !== account.metadata.uid) {
    const detail = `the UID in the token request (${expected}) does not match the UID of the service account (${account.metadata.uid})`;
    return refuse(request, conflict({ group: 'authentication.k8s.io', resource: 'TokenRequest' }, name, detail));
  }
  const wantedSeconds = spec.expirationSeconds ?? 3_600;
  if (wantedSeconds < 600 || wantedSeconds > 2 ** 32) {
    const bound = wantedSeconds < 600 ? 'less than 10 minutes' : 'larger than 2^32 seconds';
    const error = invalid('spec.expirationSeconds', wantedSeconds, `may not specify a duration ${bound}`);
    return refuse(request, invalidObject({ group: 'authentication.k8s.io', kind: 'TokenRequest' }, '', [error]));
  }
  const bound = spec.boundObjectRef;
  const [version = '', group = '', ...more] = (bound?.apiVersion ?? '').split('/').reverse();
  const resource = group === '' || more.length > 0 ? RESOURCES[bound?.kind ?? ''] : undefined;
  const { name: boundName = '' } = bound ?? {};
  const stored = resource === 'nodes' ? ['minions', boundName] : [resource, `${namespace}/${boundName}`];
  const object = resource && cached(me, `/registry/${stored[0]}`, stored[1] ?? '');
  const pod = resource === 'pods' ? (object as Pod | undefined) : undefined;
  if (resource !== undefined) {
    const unusable = badNameParameter(boundName);
    if (unusable !== undefined) return refuse(request, unusable);
    if (!object) return refuse(request, notFound({ group: '', resource }, boundName));
    if (pod !== undefined && pod.spec.serviceAccountName !== name) {
      return refuse(
        request,
        badRequest(`cannot bind token for serviceaccount "${name}" to pod running with different serviceaccount name.`),
      );
    }
    if (bound?.uid && bound.uid !== object.metadata.uid) {
      const detail = `the UID in the bound object reference (${bound.uid}) does not match the UID in record. The object might have been deleted and then recreated`;
      return refuse(request, conflict({ group: '', resource: bound.kind ?? '' }, boundName, detail));
    }
  } else if (bound) {
    return refuse(
      request,
      badRequest(
        `cannot bind token to object of type ${more.length > 0 ? '/' : `${group}/${version}`}, Kind=${bound.kind ?? ''}`,
      ),
    );
  }
  const uid = object ? object.metadata.uid : undefined;
  const audiences =
    spec.audiences !== undefined && spec.audiences !== null && spec.audiences.length > 0
      ? spec.audiences
      : me.options.apiAudiences;
  const expirationSeconds = Math.min(wantedSeconds, me.options.maxTokenSeconds || wantedSeconds);
  if (expirationSeconds < wantedSeconds)
    request.warnings.push(`requested expiration of ${wantedSeconds} seconds shortened to ${expirationSeconds} seconds`);
  const now = Math.floor(io.wallMs() / 1_000);
  const extended =
    me.options.extendTokenExpiration &&
    pod !== undefined &&
    expirationSeconds === WARN_ONLY_BOUND_SECONDS &&
    isDefault(audiences, me.options.apiAudiences);
  const nodeName = resource === 'nodes' ? boundName : pod?.spec.nodeName;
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
      ...(pod !== undefined && { pod: { name: pod.metadata.name, uid: pod.metadata.uid ?? '' } }),
      ...(bound?.kind === 'Secret' && { secret: { name: boundName, uid: uid ?? '' } }),
      serviceaccount: { name, uid: account.metadata.uid ?? '' },
      ...(extended && { warnafter: now + WARN_ONLY_BOUND_SECONDS }),
    },
    nbf: now,
    sub: serviceAccountUser(namespace, name),
  };
  answer(request, 201, {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: {
      ...clientMetadata(decoded.object.metadata),
      name,
      namespace,
      uid: account.metadata.uid,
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

function isDefault(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((item, i) => item === right[i]);
}
