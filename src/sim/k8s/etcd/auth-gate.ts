/**
 * Authenticates requests by simple token or client certificate, and rejects some before they are proposed.
 * @source etcd:server/auth/simple_token.go, etcd:server/etcdserver/api/v3rpc
 */

import type { CallId, Io } from '../../kernel/io.ts';
import { parseCertificates } from '../../lib/certificates/certificate.ts';
import { type EtcdError, type EtcdRequest, etcdErrors } from '../api/protocols/etcd.ts';
import type { AuthenticateRequest, UserAddRequest, UserChangePasswordRequest } from '../api/protocols/etcd-auth.ts';
import { proposeFor } from './proposals.ts';
import { refuse, type Server, zap } from './server-memory.ts';
import type { ApplyResult } from './store/apply.ts';
import { mayTransact } from './store/apply-auth.ts';
import { type AuthInfo, hashPassword, isPasswordOf, mayAccess, mayAdminister, NOBODY } from './store/auth.ts';
import type { AuthMutation, Mutation } from './store/mutation.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** A simple token. Every member keeps it until it is unused for the TTL or the member restarts. */
export interface Token {
  readonly username: string;
  expiryUs: number;
}

/**
 * Returns the user, or undefined for an unknown or expired token. Without a token the user is the common name of the client certificate,
 * if those are required.
 */
function identify(server: Server, io: Io, token: string | undefined, certificate: string | undefined) {
  const authRevision = server.disk.store.auth.revision;
  if (token !== undefined) {
    const known = server.tokens.get(token);
    if (known === undefined || known.expiryUs <= io.now) return undefined;
    known.expiryUs = io.now + server.config.authTokenTtlUs;
    return { username: known.username, authRevision };
  }
  if (!server.config.clientTls.clientCertAuth || certificate === undefined) return NOBODY;
  let username = server.commonNames.get(certificate);
  if (username === undefined) {
    username = parseCertificates(certificate)[0]?.subject.cn ?? '';
    server.commonNames.set(certificate, username);
  }
  return { username, authRevision };
}

/** With authentication, the gateway refuses a client certificate that names a user. @source etcd:server/embed/serve.go accessController */
export function isNamedAtGateway(
  server: Server,
  io: Io,
  request: EtcdRequest,
  certificate: string | undefined,
): boolean {
  return request.isGateway === true && (identify(server, io, undefined, certificate)?.username ?? '') !== '';
}

/** Whether this member must wait before it can check a token: a token contains the index of the log entry that created it. */
export function mustWaitForToken(server: Server, { token }: EtcdRequest): boolean {
  return token !== undefined && Number(token.split('.')[1]) > server.raft.log.applied;
}

/** Returns the user of a request, or the error. Call only while authentication is enabled. */
export function authenticateRequest(
  server: Server,
  io: Io,
  request: EtcdRequest,
  certificate: string | undefined,
): AuthInfo | EtcdError {
  switch (request.method) {
    case 'Authenticate':
    case 'MemberList':
    case 'LeaseLeases':
    case 'LeaseKeepAlive':
    case 'WatchProgress':
      return NOBODY;
    default:
  }
  const who = identify(server, io, request.token, certificate);
  if (who === undefined) {
    zap(io, 'warn', 'auth/store.go:995', 'invalid auth token');
    return etcdErrors.invalidAuthToken;
  }
  const { auth, leases } = server.disk.store;
  switch (request.method) {
    case 'MemberAdd':
    case 'MemberRemove':
    case 'MemberUpdate':
    case 'MemberPromote':
    case 'Defragment':
    case 'HashKV':
    case 'Snapshot':
    case 'Status':
    case 'MoveLeader':
    case 'Downgrade':
      return mayAdminister(auth, who) ?? who;
    case 'LeaseTimeToLive':
      if (request.keys !== true) return who;
      for (const key of leases.leases.get(request.id)?.keys ?? []) {
        const error = mayAccess(auth, who, 'READ', key);
        if (error !== undefined) return error;
      }
      return who;
    default:
      return who;
  }
}

/** Checks the permission of a read with the rules at the time it is answered; they may have changed since it arrived. */
export function deniedRead(server: Server, request: EtcdRequest, caller: AuthInfo): EtcdError | undefined {
  const { auth } = server.disk.store;
  const who = caller.username === '' ? caller : { username: caller.username, authRevision: auth.revision };
  if (request.method === 'Range') return mayAccess(auth, who, 'READ', request.key, request.rangeEnd);
  return request.method === 'Txn' ? mayTransact(auth, who, request) : undefined;
}

/** Updates the tokens after a change was applied. */
function updateTokens(server: Server, io: Io, mutation: Mutation, body: object): void {
  const { tokens, config } = server;
  if (mutation.method === 'AuthDisable') tokens.clear();
  else if (mutation.method === 'Authenticate' && 'token' in body) {
    for (const [token, { expiryUs }] of tokens) if (expiryUs <= io.now) tokens.delete(token);
    tokens.set(String(body.token), { username: mutation.name, expiryUs: io.now + config.authTokenTtlUs });
  } else if (mutation.method === 'UserDelete' || mutation.method === 'UserChangePassword') {
    for (const [token, { username }] of tokens) if (username === mutation.name) tokens.delete(token);
  }
}

/** Checks a password, then proposes the new token; the password is not logged. Call after everything committed before has been applied. */
export function authenticate(server: Server, io: Io, call: CallId, { name, password }: AuthenticateRequest): void {
  const { auth } = server.disk.store;
  const user = auth.users.get(name);
  const isGood = user !== undefined && !user.noPassword && isPasswordOf(user, password);
  if (!auth.enabled) refuse(io, call, etcdErrors.authNotEnabled);
  else if (!isGood) {
    zap(io, 'warn', 'etcdserver/v3_server.go:559', 'invalid authentication was requested', { user: name });
    refuse(io, call, user?.noPassword ? etcdErrors.noPasswordUser : etcdErrors.authFailed);
  } else proposeAuth(server, io, call, { method: 'Authenticate', name, simpleToken: randomText(io, 16) });
}

/** Replaces the password with its hash, so that the log does not contain it. */
export function withHash(io: Io, request: UserAddRequest | UserChangePasswordRequest): AuthMutation {
  const hashedPassword = hashPassword(request.password, randomText(io, 8));
  if (request.method === 'UserChangePassword') return { method: request.method, name: request.name, hashedPassword };
  const noPassword = request.options?.noPassword === true;
  return { method: 'UserAdd', name: request.name, noPassword, hashedPassword: noPassword ? '' : hashedPassword };
}

export function proposeAuth(server: Server, io: Io, call: CallId, mutation: AuthMutation, who?: AuthInfo): void {
  proposeFor(server, io, call, mutation.method, Object.freeze(mutation), 64, who);
}

function randomText(io: Io, length: number): string {
  let text = '';
  for (let i = 0; i < length; i++) text += LETTERS[Math.floor(io.random() * LETTERS.length)];
  return text;
}

/** Updates the tokens after a change was applied, and logs rejections for an old auth revision. */
export function authApplied(server: Server, io: Io, mutation: Mutation, outcome: ApplyResult): void {
  if (outcome.ok) updateTokens(server, io, mutation, outcome.body);
  else if (outcome.error === etcdErrors.authOldRevision) {
    zap(io, 'warn', 'auth/store.go:850', 'request auth revision is less than current node auth revision', {
      'current node auth revision': server.disk.store.auth.revision,
      error: 'auth: revision in header is old',
    });
  }
}
