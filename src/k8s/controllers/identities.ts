/**
 * Under --use-service-account-credentials every controller uses its own ServiceAccount, so that RBAC applies to each separately. Creates
 * the accounts, requests their tokens and renews them before they expire. Models pkg/controller clientbuilder (dynamic client builder).
 */

import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { flagBool, flagInt } from '../../lib/flags/flag-table.ts';
import { parseTime } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { type ApiClient, apiClientEvent, apiRequest, createApiClient, readReply } from '../client/api-client.ts';
import type { Controller } from './controller.ts';
import type { ControllerManager } from './controller-manager.machine.ts';
import { controllers, isAwake } from './controllers.ts';

interface Tag {
  readonly account: string;
  readonly step: 'create' | 'token';
}

const RENEW = 'ACCOUNT_TOKEN';
const ACCOUNTS = '/api/v1/namespaces/kube-system/serviceaccounts';
const TOKEN_SECONDS = 3_600;
/** Tokens are renewed after 80% of their lifetime. */
const RENEW_US = TOKEN_SECONDS * 0.8 * SECOND;
const RETRY_US = SECOND;

const ONCE = { qps: 1, burst: 1 };
const throughputs = new Map(controllers.map(({ account, throughput }) => [account, throughput ?? ONCE]));

/** Creates the ServiceAccounts of all running controllers. */
export function startIdentities(me: ControllerManager, io: Io): void {
  if (me.flags === undefined || !flagBool(me.flags, 'use-service-account-credentials')) return;
  const started = controllers.filter((controller) => me.queues.has(controller.name) && isAwake(me, controller));
  const accounts = started.map(({ account }) => account);
  for (const account of new Set(accounts)) if (account !== '') create(me, io, account);
}

export function startIdentity(me: ControllerManager, io: Io, { account }: Controller): void {
  if (me.flags !== undefined && flagBool(me.flags, 'use-service-account-credentials')) create(me, io, account);
}

/** The API client of a controller; undefined until its token arrives. */
export function clientOf(me: ControllerManager, controller: Controller): ApiClient | undefined {
  if (controller.account === '') return me.client;
  if (me.flags === undefined || !flagBool(me.flags, 'use-service-account-credentials')) return me.client;
  return me.identities.get(controller.account);
}

/**
 * True if the controller has a token that is valid by this machine's clock. After the machine was suspended it may have expired; then a new
 * one is requested.
 */
export function hasToken(me: ControllerManager, io: Io, { account }: Controller): boolean {
  if (account === '') return me.client !== undefined;
  if (me.flags === undefined || !flagBool(me.flags, 'use-service-account-credentials')) return me.client !== undefined;
  const endMs = me.tokenEnds.get(account);
  if (endMs === undefined || io.wallMs() < endMs) return endMs !== undefined;
  me.tokenEnds.delete(account);
  ask(me, io, account);
  return false;
}

/** Handles account and token events; returns true if the event was one of them. */
export function identityEvent(me: ControllerManager, io: Io, event: KernelEvent): boolean {
  if (event.type === RENEW) {
    ask(me, io, event['account'] as string);
    return true;
  }
  const client = me.identities.get(event['client'] as string);
  if (client !== undefined && apiClientEvent(client, io, event)) return true;
  if (event.type !== 'REPLY') return false;
  const tag = event['tag'] as Partial<Tag> | undefined;
  if (tag?.account === undefined || me.client === undefined) return false;
  const reply = readReply(event);
  if (tag.step === 'create') {
    if (reply.ok || reply.status === 409) ask(me, io, tag.account);
    else io.setTimer(`account:${tag.account}`, RETRY_US, { type: RENEW, account: tag.account });
    return true;
  }
  if (!reply.ok) {
    if (reply.status === 404) create(me, io, tag.account);
    else io.setTimer(`account:${tag.account}`, RETRY_US, { type: RENEW, account: tag.account });
    return true;
  }
  const { token, expirationTimestamp } = (reply.body as { status: { token: string; expirationTimestamp: string } })
    .status;
  me.tokenEnds.set(tag.account, parseTime(expirationTimestamp) ?? 0);
  const { server, tls, userAgent } = me.client.config;
  const known = me.identities.get(tag.account);
  const config = {
    server,
    tls: { ca: tls.ca, serverName: tls.serverName },
    token,
    userAgent: `${userAgent}/${tag.account}`,
  };
  const flags = me.flags!;
  const { qps, burst } = throughputs.get(tag.account) ?? ONCE;
  const fresh = createApiClient(
    config,
    flagInt(flags, 'kube-api-qps') * qps,
    flagInt(flags, 'kube-api-burst') * burst,
    tag.account,
  );
  // Requests still queued by the rate limiter are sent with the new token.
  if (known !== undefined) fresh.waiting.push(...known.waiting);
  me.identities.set(tag.account, fresh);
  io.setTimer(`account:${tag.account}`, RENEW_US, { type: RENEW, account: tag.account });
  return true;
}

function create(me: ControllerManager, io: Io, account: string): void {
  const body = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: account, namespace: 'kube-system' } };
  if (me.client !== undefined)
    apiRequest(me.client, io, { method: 'POST', path: ACCOUNTS, body }, { account, step: 'create' } satisfies Tag);
}

function ask(me: ControllerManager, io: Io, account: string): void {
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
