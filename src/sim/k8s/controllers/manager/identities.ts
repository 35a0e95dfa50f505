/**
 * Under --use-service-account-credentials every controller uses its own ServiceAccount, so that RBAC applies to each separately. Creates
 * the accounts, requests their tokens and renews them before they expire. Models pkg/controller clientbuilder (dynamic client builder).
 */

import { hasTag, isOwnEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import type { KernelEvent } from '../../../kernel/queue.ts';
import { flagBool, flagInt, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { parseTime } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import {
  type ApiClient,
  type ApiClientEvent,
  apiRequest,
  createApiClient,
  handleApiClientEvent,
  readReply,
  TOKENS_EVENT,
} from '../../client/api-client.ts';
import type { Controller } from '../controller.ts';
import { controllers } from '../controllers.ts';
import { enabledAccounts } from './controller-names.ts';
import type { ControllerManager } from './memory.ts';

interface Tag {
  readonly account: string;
  /** `createOnly`: the account of a controller that needs no token. */
  readonly step: 'create' | 'createOnly' | 'token';
}

type RenewEvent = { readonly type: typeof RENEW; readonly account: string };

interface TokenRequest {
  readonly status: { readonly token: string; readonly expirationTimestamp: string };
}

const RENEW = 'ACCOUNT_TOKEN';
const ACCOUNTS = '/api/v1/namespaces/kube-system/serviceaccounts';
const TOKEN_SECONDS = 3_600;
/** Tokens are renewed after 80% of their lifetime. */
const RENEW_US = TOKEN_SECONDS * 0.8 * SECOND;
const RETRY_US = SECOND;

const DEFAULT_THROUGHPUT = { qps: 1, burst: 1 };
const throughputs = new Map(controllers.map(({ account, throughput }) => [account, throughput ?? DEFAULT_THROUGHPUT]));

/** Creates the ServiceAccounts of these controllers, and then requests their tokens. */
export function startIdentities(me: ControllerManager, io: Io, started: readonly Controller[]): void {
  const accounts = started.filter((controller) => usesOwnAccount(me, controller)).map(({ account }) => account);
  for (const account of new Set(accounts)) create(me, io, account);
}

function usesOwnAccount({ flags }: ControllerManager, { account }: Controller): boolean {
  return account !== '' && flags !== undefined && flagBool(flags, 'use-service-account-credentials');
}

/** The API client of a controller that has its token. */
export function clientOf(me: ControllerManager, { account }: Controller): ApiClient {
  return me.identities.get(account) ?? me.client!;
}

export function hasToken(me: ControllerManager, controller: Controller): boolean {
  return me.tokenExpiries.has(controller.account) || !usesOwnAccount(me, controller);
}

/** By this machine's clock: the token may have expired while the machine was suspended. */
export function hasValidToken(me: ControllerManager, io: Io, controller: Controller): boolean {
  const expiryMs = me.tokenExpiries.get(controller.account);
  return expiryMs === undefined ? !usesOwnAccount(me, controller) : io.wallMs() < expiryMs;
}

/** Requests a new token, unless another controller with the same account has just done so. */
export function renewExpiredToken(me: ControllerManager, io: Io, { account }: Controller): void {
  if (me.tokenExpiries.delete(account)) requestToken(me, io, account);
}

/** Handles account and token events; returns true if the event was one of them. */
export function identityEvent(me: ControllerManager, io: Io, event: KernelEvent): boolean {
  if (isOwnEvent<RenewEvent>(event, RENEW)) {
    requestToken(me, io, event.account);
    return true;
  }
  if (isOwnEvent<ApiClientEvent>(event, TOKENS_EVENT)) {
    const client = me.identities.get(event.client);
    return client !== undefined && handleApiClientEvent(client, io, event);
  }
  if (!hasTag<Tag>(event, 'account') || me.client === undefined) return false;
  const { tag } = event;
  const reply = readReply<TokenRequest>(event);
  if (tag.step === 'createOnly') return true;
  if (tag.step === 'create') {
    if (reply.ok || reply.status === 409) requestToken(me, io, tag.account);
    else renewAfter(io, tag.account, RETRY_US);
    return true;
  }
  if (!reply.ok) {
    if (reply.status === 404) create(me, io, tag.account);
    else renewAfter(io, tag.account, RETRY_US);
    return true;
  }
  const { token, expirationTimestamp } = reply.body.status;
  me.tokenExpiries.set(tag.account, parseTime(expirationTimestamp) ?? 0);
  const { server, tls, userAgent } = me.client.config;
  const known = me.identities.get(tag.account);
  const config = {
    server,
    tls: { ca: tls.ca, serverName: tls.serverName },
    token,
    userAgent: `${userAgent}/${tag.account}`,
  };
  const flags = me.flags!;
  const { qps, burst } = throughputs.get(tag.account) ?? DEFAULT_THROUGHPUT;
  const fresh = createApiClient(
    config,
    flagInt(flags, 'kube-api-qps') * qps,
    flagInt(flags, 'kube-api-burst') * burst,
    tag.account,
  );
  // Requests still queued by the rate limiter are sent with the new token.
  if (known !== undefined) fresh.waiting.push(...known.waiting);
  me.identities.set(tag.account, fresh);
  renewAfter(io, tag.account, RENEW_US);
  if (known === undefined) createOtherAccounts(me, io, flags);
  return true;
}

/**
 * Creates the missing accounts of controllers that are dormant or not simulated. It waits until all the others have their tokens, because the
 * requests share one rate limit, and would slow the start of the cluster.
 */
function createOtherAccounts(me: ControllerManager, io: Io, flags: ParsedFlags): void {
  const isWaiting = (controller: Controller) =>
    (me.controllers.get(controller.name)?.state ?? 'dormant') !== 'dormant' && !hasToken(me, controller);
  if (controllers.some(isWaiting)) return;
  for (const account of new Set(enabledAccounts(flags)))
    if (!me.tokenExpiries.has(account) && !me.caches.serviceaccounts.objects.has(`kube-system/${account}`))
      create(me, io, account, 'createOnly');
}

function renewAfter(io: Io, account: string, delayUs: number): void {
  io.setTimer(`account:${account}`, delayUs, { type: RENEW, account } satisfies RenewEvent);
}

function create(me: ControllerManager, io: Io, account: string, step: Tag['step'] = 'create'): void {
  const body = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: account, namespace: 'kube-system' } };
  if (me.client !== undefined)
    apiRequest(me.client, io, { method: 'POST', path: ACCOUNTS, body }, { account, step } satisfies Tag);
}

function requestToken(me: ControllerManager, io: Io, account: string): void {
  const body = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    metadata: {},
    spec: { expirationSeconds: TOKEN_SECONDS },
  };
  if (me.client !== undefined)
    apiRequest(me.client, io, { method: 'POST', path: `${ACCOUNTS}/${account}/token`, body }, {
      account,
      step: 'token',
    } satisfies Tag);
}
