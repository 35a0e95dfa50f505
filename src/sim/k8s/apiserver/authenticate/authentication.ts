/**
 * Authentication: by client certificate (signed by --client-ca-file), static token, service-account token or bootstrap token, else as anonymous.
 * @source staging/src/k8s.io/apiserver/pkg/authentication, pkg/serviceaccount/jwt.go, pkg/serviceaccount/claims.go
 */

import { encodeBase64 } from '../../../lib/base64.ts';
import { certificateFingerprint, parseCertificates, verify } from '../../../lib/certificates/certificate.ts';
import { dropStale } from '../../../lib/memo.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import {
  incompleteSecretToken,
  isSavedToken,
  isSignedBy,
  keysFor,
  parseToken,
  SECRET_ISSUER,
  type TokenClaims,
} from '../../api/certificates/service-account-token.ts';
import type { KubeObject, Secret } from '../../api/types.ts';
import { klog } from '../../client/klog.ts';
import type { ApiServer, Server, User } from '../memory.ts';
import { requestLater } from '../own-request.ts';
import { cached } from '../watch/watch-cache.ts';
import { isAnonymousAllowed } from './anonymous-access.ts';
import { userOfBootstrapToken } from './bootstrap-token.ts';

export type AuthenticationResult =
  | { readonly ok: true; readonly user: User; readonly audiences?: readonly string[] }
  /** `lacking`: the authenticator that would decide, which is not simulated. */
  | { readonly ok: false; readonly errors: readonly string[]; readonly lacking?: string };

export const ANONYMOUS: User = Object.freeze({
  name: 'system:anonymous',
  uid: '',
  groups: ['system:unauthenticated'],
  extra: {},
});

/** Tries client certificate, then bearer token, then anonymous, as the real server does. */
export function authenticate(
  server: Server,
  certificate: string | undefined,
  token: string | undefined,
  path: string,
): AuthenticationResult {
  const { me, io } = server;
  const errors: string[] = [];
  if (certificate !== undefined && me.credentials.clientCa !== '') {
    const error = verify(certificate, { roots: me.credentials.clientCa, nowMs: io.wallMs(), usage: 'client auth' });
    if (error === undefined) return { ok: true, user: userOfCertificate(certificate) };
    if (isFrontProxy(server, certificate))
      return { ok: false, errors, lacking: 'authentication by the headers of a front proxy' };
    const serial = parseCertificates(certificate)[0]?.serial ?? '';
    errors.push(`verifying certificate SN=${BigInt(`0x${serial || '0'}`)}, SKID=, AKID= failed: ${error}`);
  }
  if (token !== undefined && token !== '') {
    const known = readToken(server, token);
    if (known.ok) return { ok: true, user: known.user };
    const joining = userOfBootstrapToken(server, token);
    if (joining !== undefined) return { ok: true, user: joining };
    if (known.lacking !== undefined) return known;
    errors.push(...known.errors);
  }
  if (errors.length === 0 && isAnonymousAllowed(me, path)) return { ok: true, user: ANONYMOUS };
  return { ok: false, errors };
}

function isFrontProxy({ me, io }: Server, certificate: string): boolean {
  const { caFile } = me.options.requestHeader;
  const roots = caFile === '' ? undefined : io.readFile(caFile);
  return roots !== undefined && verify(certificate, { roots, nowMs: io.wallMs(), usage: 'client auth' }) === undefined;
}

/** Logs why a request was answered 401. */
export function logRefusal({ io }: Server, errors: readonly string[]): undefined {
  const text = errors.length === 0 ? '' : ` err="[${errors.join(', ')}]"`;
  klog(io, 'E', 'authentication.go:75', `"Unable to authenticate the request"${text}`);
}

const users = new Map<string, User>();

/** The certificate's CN is the user name, its O entries are the groups. */
function userOfCertificate(pem: string): User {
  let user = users.get(pem);
  if (user !== undefined) return user;
  const subject = parseCertificates(pem)[0]?.subject ?? { cn: '', o: [] };
  user = Object.freeze({
    name: subject.cn,
    uid: '',
    groups: [...subject.o, 'system:authenticated'],
    extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${certificateFingerprint(pem)}`] },
  });
  if (users.size > 5_000) users.clear();
  users.set(pem, user);
  return user;
}

/** Looks a token up in --token-auth-file, or verifies it as a service-account token: signature, issuer, audience, expiry, and that the objects it is bound to still exist. */
export function readToken(
  { me, io }: Server,
  text: string,
  audiences: readonly string[] = me.options.apiAudiences,
): AuthenticationResult {
  const user = me.staticTokens?.get(text);
  if (user !== undefined) return { ok: true, user };
  let claims = me.tokens.get(text);
  if (claims === undefined) {
    const token = parseToken(text);
    const { publicTokenKeys, serviceAccountKeys } = me.credentials;
    const signed =
      token !== undefined && (isSignedBy(token, publicTokenKeys) || isSavedToken(token, serviceAccountKeys));
    // Frozen, so that copies of the world share the claims and the user made from them.
    claims = signed ? Object.freeze(token.claims) : null;
    if (me.tokens.size > 10_000) me.tokens.clear();
    // Each new pod brings a token, and kubelets replace theirs within the hour.
    dropStale(me.tokens, (known) => known === null || known.iat * 1_000 < io.wallMs() - 3_600_000);
    me.tokens.set(text, claims);
  }
  if (claims === null || !isOwnIssuer(me.options, claims)) {
    const lacking = lackingAuthenticator(me.options, text);
    return { ok: false, errors: ['invalid bearer token', ...signatureErrors(me, text)], ...(lacking && { lacking }) };
  }
  // A token without an audience is for the API server.
  const own = claims.aud.length > 0 ? claims.aud : me.options.apiAudiences;
  const error =
    claims.iss === SECRET_ISSUER
      ? (incompleteSecretToken(claims) ?? wrongSecretToken(me, claims, text))
      : (wrongAudiences(own, audiences) ?? wrongClaims(me, claims, io.wallMs()));
  if (error !== undefined) return { ok: false, errors: ['invalid bearer token', error] };
  if (claims.iss === SECRET_ISSUER && me.options.serviceAccountLookup) noteUse({ me, io }, claims);
  return { ok: true, user: userOfClaims(claims), ...(claims.iss !== SECRET_ISSUER && { audiences: own }) };
}

/** A token that names this server as its issuer is nobody else's to accept. */
function lackingAuthenticator(options: ApiServer['options'], text: string): string | undefined {
  const claims = parseToken(text)?.claims;
  if (claims !== undefined && isOwnIssuer(options, claims)) return undefined;
  if (claims !== undefined && options.oidcIssuers.includes(claims.iss)) return 'authentication with OIDC tokens';
  return options.hasTokenWebhook ? 'the webhook that authenticates this token' : undefined;
}

const LAST_USED = 'kubernetes.io/legacy-token-last-used';

/** Labels the Secret of a token with the day of its last use. @source pkg/serviceaccount/legacy.go */
function noteUse({ me, io }: Server, { 'kubernetes.io': { namespace, secret } }: TokenClaims): undefined {
  const today = formatTime(io.wallMs()).slice(0, 10);
  if (cached(me, '/registry/secrets', `${namespace}/${secret?.name}`)?.metadata.labels?.[LAST_USED] === today) return;
  const path = `/api/v1/namespaces/${namespace}/secrets/${secret?.name}`;
  const body = { metadata: { labels: { [LAST_USED]: today } } };
  requestLater({ me, io }, { method: 'PATCH', path, contentType: 'application/merge-patch+json', body });
}

function isOwnIssuer({ serviceAccountIssuers }: ApiServer['options'], { iss }: TokenClaims): boolean {
  return iss === SECRET_ISSUER || serviceAccountIssuers.includes(iss);
}

/** The signature is only checked if the token names one of this server's issuers. */
function signatureErrors({ options, credentials }: ApiServer, text: string): string[] {
  const token = parseToken(text);
  if (token === undefined || !isOwnIssuer(options, token.claims)) return [];
  return keysFor(token, credentials.publicTokenKeys).length === 0
    ? ['invalid signature, no keys found']
    : ['go-jose/go-jose: error in cryptographic primitive'];
}

const INVALID_SINCE = 'kubernetes.io/legacy-token-invalid-since';
/** Allows for clocks that differ, in the times of a token and in the deletion of what it is bound to. */
const LEEWAY_MS = 60_000;

/** A token from a Secret is valid while the Secret exists; expiry and audience are not checked. */
function wrongSecretToken(me: ApiServer, claims: TokenClaims, text: string): string | undefined {
  const { namespace, serviceaccount, secret } = claims['kubernetes.io'];
  if (!me.options.serviceAccountLookup) return undefined;
  const kept = cached(me, '/registry/secrets', `${namespace}/${secret?.name}`) as Secret | undefined;
  if (kept === undefined || kept.metadata.deletionTimestamp !== undefined) return 'Token has been invalidated';
  if (kept.data?.['token'] !== encodeBase64(text)) return "Token does not match server's copy";
  const account = cached(me, '/registry/serviceaccounts', `${namespace}/${serviceaccount.name}`);
  if (account === undefined) return `serviceaccounts "${serviceaccount.name}" not found`;
  const accountName = `${namespace}/${serviceaccount.name}`;
  if (account.metadata.deletionTimestamp !== undefined) return `ServiceAccount ${accountName} has been deleted`;
  if (account.metadata.uid !== serviceaccount.uid)
    return `ServiceAccount UID (${account.metadata.uid}) does not match claim (${serviceaccount.uid})`;
  if (!kept.metadata.labels?.[INVALID_SINCE]) return undefined;
  return `the token in secret ${namespace}/${kept.metadata.name} for service account ${accountName} has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '${INVALID_SINCE}' label from the secret to temporarily allow use of this token`;
}

function wrongAudiences(own: readonly string[], wanted: readonly string[]): string | undefined {
  if (own.some((audience) => wanted.includes(audience))) return undefined;
  const quoted = (list: readonly string[]) => `[${list.map((audience) => JSON.stringify(audience)).join(' ')}]`;
  return `token audiences ${quoted(own)} is invalid for the target audiences ${quoted(wanted)}`;
}

function wrongClaims(me: ApiServer, claims: TokenClaims, nowMs: number): string | undefined {
  if (nowMs - LEEWAY_MS > claims.exp * 1_000) return 'service account token has expired';
  if (nowMs + LEEWAY_MS < claims.nbf * 1_000) return 'service account token is not valid yet';
  if (nowMs + LEEWAY_MS < claims.iat * 1_000) return 'service account token is issued in the future';
  const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  const account = cached(me, '/registry/serviceaccounts', `${namespace}/${serviceaccount.name}`);
  if (account === undefined) return `serviceaccounts "${serviceaccount.name}" not found`;
  if (account.metadata.uid !== serviceaccount.uid) {
    return `service account UID (${account.metadata.uid}) does not match claim (${serviceaccount.uid})`;
  }
  if (isLongDeleted(account, nowMs)) return `service account ${namespace}/${serviceaccount.name} has been deleted`;
  // The node in a token that is bound to a pod is only information.
  const [what, reference] = secret ? ['secret', secret] : pod ? ['pod', pod] : ['node', node];
  if (reference === undefined) return undefined;
  const bound =
    what === 'node'
      ? cached(me, '/registry/minions', reference.name)
      : cached(me, what === 'pod' ? '/registry/pods' : '/registry/secrets', `${namespace}/${reference.name}`);
  if (bound !== undefined && bound.metadata.uid !== reference.uid)
    return `${what} UID (${bound.metadata.uid}) does not match service account ${what} ref claim (${reference.uid})`;
  return bound === undefined || isLongDeleted(bound, nowMs) ? 'service account token has been invalidated' : undefined;
}

function isLongDeleted({ metadata }: KubeObject, nowMs: number): boolean {
  return (parseTime(metadata.deletionTimestamp) ?? nowMs) < nowMs - LEEWAY_MS;
}

const usersByToken = new WeakMap<TokenClaims, User>();

function userOfClaims(claims: TokenClaims): User {
  let user = usersByToken.get(claims);
  if (user === undefined) {
    user = Object.freeze(describeBearer(claims));
    usersByToken.set(claims, user);
  }
  return user;
}

function describeBearer(claims: TokenClaims): User {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  return {
    name: serviceAccountUser(namespace, serviceaccount.name),
    uid: serviceaccount.uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
    extra: {
      ...(claims.jti !== '' && { 'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`] }),
      ...(node !== undefined && { 'authentication.kubernetes.io/node-name': [node.name] }),
      ...(node?.uid && { 'authentication.kubernetes.io/node-uid': [node.uid] }),
      ...(pod !== undefined && {
        'authentication.kubernetes.io/pod-name': [pod.name],
        'authentication.kubernetes.io/pod-uid': [pod.uid],
      }),
    },
  };
}

export function serviceAccountUser(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`;
}
