/**
 * Leader election with a Lease: acquire it when it is free or expired by the local clock, renew it every two seconds, and give up after ten
 * seconds without a renewal. Models client-go/tools/leaderelection. The owner's machine gets LEADER_ELECTED and LEADER_LOST.
 */

import { hasTag, isOwnEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { formatMicroTime } from '../../lib/time/time.ts';
import { MILLISECOND, type Us } from '../../lib/units.ts';
import type { Lease } from '../api/types.ts';
import { type ApiClient, apiRequest, readReply } from './api-client.ts';
import { klog } from './klog.ts';

export interface Election {
  readonly namespace: string;
  readonly name: string;
  readonly identity: string;
  readonly leaseDurationMs: number;
  readonly renewDeadlineMs: number;
  readonly retryPeriodMs: number;
  leading: boolean;
  /** The Lease as last read, and the local time when it last changed. */
  seen: Lease | undefined;
  seenAt: Us;
  renewedAt: Us;
  asking: boolean;
}

const TICK = 'ELECTION_TICK';

type TickEvent = { readonly type: typeof TICK; readonly lease: string };
/** The election's timer, and the two events that it raises for its owner. */
export type ElectionEvent = TickEvent | { readonly type: 'LEADER_ELECTED' } | { readonly type: 'LEADER_LOST' };
type ElectionTag = { readonly election: string; readonly step: 'get' | 'write' };

export function createElection(
  name: string,
  identity: string,
  leaseDurationMs = 15_000,
  renewDeadlineMs = 10_000,
  retryPeriodMs = 2_000,
): Election {
  return {
    namespace: 'kube-system',
    name,
    identity,
    leaseDurationMs,
    renewDeadlineMs,
    retryPeriodMs,
    leading: false,
    seen: undefined,
    seenAt: 0,
    renewedAt: 0,
    asking: false,
  };
}

/** Why client-go refuses the durations of an election. */
export function electionProblem({ leaseDurationMs, renewDeadlineMs, retryPeriodMs }: Election): string | undefined {
  if (leaseDurationMs <= renewDeadlineMs) return 'leaseDuration must be greater than renewDeadline';
  if (renewDeadlineMs <= 1.2 * retryPeriodMs) return 'renewDeadline must be greater than retryPeriod*JitterFactor';
  return retryPeriodMs <= 0 ? 'retryPeriod must be greater than zero' : undefined;
}

export function startElection(election: Election, client: ApiClient, io: Io): void {
  ask(election, client, io);
  tick(election, io);
}

/** Pass every event here. True when it belonged to the election; it may have raised LEADER_ELECTED or LEADER_LOST. */
export function electionEvent(election: Election, client: ApiClient, io: Io, event: KernelEvent): boolean {
  if (isOwnEvent<TickEvent>(event, TICK)) {
    if (event.lease !== election.name) return false;
    if (election.leading && io.now - election.renewedAt > election.renewDeadlineMs * MILLISECOND) lose(election, io);
    else {
      if (!election.asking) ask(election, client, io);
      tick(election, io);
    }
    return true;
  }
  if (event.type !== 'REPLY' || !hasTag<ElectionTag>(event, 'election')) return false;
  if (event.tag.election !== election.name) return false;
  const reply = readReply<Lease>(event);
  if (event.tag.step === 'get') {
    if (reply.ok) decide(election, client, io, reply.body);
    else if (reply.status === 404) write(election, client, io, undefined);
    else {
      election.asking = false;
      const lock = `lock="${election.namespace}/${election.name}"`;
      klog(
        io,
        'E',
        'leaderelection.go:461',
        `"Error retrieving lease lock" err=${JSON.stringify(reply.error)} ${lock}`,
      );
    }
    return true;
  }
  election.asking = false;
  if (!reply.ok) {
    // Another candidate was faster, or the response was lost: read the Lease again at the next retry.
    if (reply.status === 409) election.seen = undefined;
    return true;
  }
  election.seen = reply.body;
  election.seenAt = io.now;
  election.renewedAt = io.now;
  if (!election.leading) {
    election.leading = true;
    io.note(`${election.identity} became leader of ${election.name}`);
    io.raise({ type: 'LEADER_ELECTED' });
  }
  return true;
}

/** A new leader with a long retry period calls this: its next attempt might otherwise come after the renew deadline. */
export function renewOnTime(election: Election, io: Io): void {
  tick(election, io);
}

function ask(election: Election, client: ApiClient, io: Io): void {
  election.asking = true;
  if (election.leading && election.seen !== undefined) {
    // The leader renews without reading first; it reads again only after a conflict.
    write(election, client, io, election.seen);
    return;
  }
  apiRequest(
    client,
    io,
    { method: 'GET', path: pathOf(election) },
    { election: election.name, step: 'get' } satisfies ElectionTag,
    timeoutMs(election),
  );
}

function decide(election: Election, client: ApiClient, io: Io, lease: Lease): void {
  if (election.seen?.metadata.resourceVersion !== lease.metadata.resourceVersion) {
    election.seen = lease;
    election.seenAt = io.now;
  }
  const holder = lease.spec?.holderIdentity ?? '';
  const duration = (lease.spec?.leaseDurationSeconds ?? 0) * 1_000 * MILLISECOND;
  const free = holder === '' || holder === election.identity || election.seenAt + duration < io.now;
  if (free) write(election, client, io, lease);
  else {
    election.asking = false;
    if (election.leading) lose(election, io);
  }
}

function write(election: Election, client: ApiClient, io: Io, lease: Lease | undefined): void {
  const now = formatMicroTime(io.wallMs() * 1_000);
  const holder = lease?.spec?.holderIdentity ?? '';
  const mine = holder === election.identity;
  const transitions = lease?.spec?.leaseTransitions ?? 0;
  const spec: Lease['spec'] = {
    holderIdentity: election.identity,
    leaseDurationSeconds: Math.round(election.leaseDurationMs / 1_000),
    acquireTime: mine ? lease?.spec?.acquireTime : now,
    renewTime: now,
    leaseTransitions: lease === undefined || mine || holder === '' ? transitions : transitions + 1,
  };
  const tag: ElectionTag = { election: election.name, step: 'write' };
  if (lease === undefined) {
    const body = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: election.name, namespace: election.namespace },
      spec,
    };
    const path = `/apis/coordination.k8s.io/v1/namespaces/${election.namespace}/leases`;
    apiRequest(client, io, { method: 'POST', path, body }, tag, timeoutMs(election));
  } else {
    apiRequest(
      client,
      io,
      { method: 'PUT', path: pathOf(election), body: { ...lease, spec } },
      tag,
      timeoutMs(election),
    );
  }
}

function lose(election: Election, io: Io): void {
  if (!election.leading) return;
  election.leading = false;
  io.raise({ type: 'LEADER_LOST' });
}

function tick(election: Election, io: Io): void {
  const period = election.retryPeriodMs * MILLISECOND;
  const delay = election.leading ? period : Math.round(period * (1 + io.random() * 1.2));
  io.setTimer(`election:${election.name}`, delay, { type: TICK, lease: election.name } satisfies TickEvent);
}

function timeoutMs(election: Election): number {
  return election.renewDeadlineMs / 2;
}

function pathOf(election: Election): string {
  return `/apis/coordination.k8s.io/v1/namespaces/${election.namespace}/leases/${election.name}`;
}
