/**
 * Evictions: each uses up one allowed disruption of the pod's PodDisruptionBudget, and is refused when none is left.
 * @source pkg/registry/core/pod/storage/eviction.go
 */

import { formatTime } from '../../../lib/time/time.ts';
import { allowedCondition, withAllowedCondition } from '../../api/kinds/workloads/disruption-condition.ts';
import {
  prefixRangeEnd,
  type RangeRequest,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
  updateTxn,
} from '../../api/protocols/etcd.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import { forbidden, internalError, tooManyRequests } from '../../api/status.ts';
import type { Pod, PodDisruptionBudget, Status } from '../../api/types.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { isDryRun, refuse, refuseAt } from '../request.ts';
import { askEtcd, type EtcdAnswer, etcdFailure } from '../store/etcd-connection.ts';
import { withoutRevision } from '../store/storing.ts';
import { decodeStored } from '../watch/watch-cache.ts';

const BUDGETS = '/registry/poddisruptionbudgets';
/** Evictions that the disruption controller has not confirmed yet. */
const MAX_DISRUPTED_PODS = 2_000;
const VIOLATION = "Cannot evict pod as it would violate the pod's disruption budget.";

/** True when the pod may be evicted now; false when the request was refused or waits for etcd. */
export function chargeBudget(server: Server, request: ApiRequest, pod: Pod): boolean {
  const known = request.budgets;
  if (known === 'charged' || needsNoBudget(pod)) return true;
  const namespace = pod.metadata.namespace ?? '';
  if (known === undefined) {
    // Read from etcd, because the watch cache may not have a new budget yet.
    const key = `${BUDGETS}/${namespace}/`;
    request.wait = { state: 'readingBudgets' };
    ask(server, request, { method: 'Range', key, rangeEnd: prefixRangeEnd(key) });
    return false;
  }
  const budgets = known.filter(({ spec }) => matchesSelector(selectorOf(spec.selector), pod.metadata.labels));
  if (budgets.length === 0) return true;
  if (budgets.length > 1) {
    const text = 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
    const { reason: _reason, details: _details, ...failure } = internalError(text);
    refuse(request, { ...failure, message: text });
    return false;
  }
  const budget = budgets[0]!;
  const ready = pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
  if (!ready && mayEvictUnready(budget)) return true;
  const refused = refusal(budget);
  if (refused !== undefined) {
    refuseAt(request, 'handler', refused, { kind: 'budget', name: 'PodDisruptionBudget' });
    return false;
  }
  if (isDryRun(request)) return true;
  const nowMs = server.io.wallMs();
  const status = {
    ...budget.status,
    disruptionsAllowed: (budget.status?.disruptionsAllowed ?? 0) - 1,
    disruptedPods: { ...budget.status?.disruptedPods, [pod.metadata.name]: formatTime(nowMs) },
  };
  const charged = { ...budget, status: status.disruptionsAllowed === 0 ? withAllowedCondition(status, nowMs) : status };
  const key = `${BUDGETS}/${namespace}/${budget.metadata.name}`;
  request.wait = { state: 'chargingBudget' };
  ask(server, request, updateTxn(key, Number(budget.metadata.resourceVersion), withoutRevision(charged)));
  return false;
}

function ask(server: Server, request: ApiRequest, call: RangeRequest | TxnRequest): void {
  askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
}

/** Handles the list of budgets from etcd. */
export function budgetsRead(request: ApiRequest, reply: EtcdAnswer): undefined {
  if (reply.ok)
    request.budgets = (reply.body as RangeResponse).kvs.map((kv) => decodeStored(kv) as PodDisruptionBudget);
  else request.answer = etcdFailure(reply);
}

/** Handles the update of the budget; if another change came first, the budgets are read again. */
export function budgetCharged(request: ApiRequest, reply: EtcdAnswer): undefined {
  if (!reply.ok) request.answer = etcdFailure(reply);
  else if ((reply.body as TxnResponse).succeeded) request.budgets = 'charged';
  else request.budgets = undefined;
}

function needsNoBudget({ metadata, status }: Pod): boolean {
  const phase = status?.phase;
  return metadata.deletionTimestamp !== undefined || phase === 'Succeeded' || phase === 'Failed' || phase === 'Pending';
}

/** Whether an unready pod may be evicted without using the budget: the budget is met, or its policy is AlwaysAllow. */
function mayEvictUnready({ spec, status }: PodDisruptionBudget): boolean {
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const healthy = Number(status?.['currentHealthy'] ?? 0);
  const desired = Number(status?.['desiredHealthy'] ?? 0);
  return desired > 0 && healthy >= desired;
}

function refusal(budget: PodDisruptionBudget): Status | undefined {
  const { name, generation = 0 } = budget.metadata;
  const { observedGeneration = 0, disruptionsAllowed = 0, disruptedPods = {} } = budget.status ?? {};
  if (observedGeneration < generation)
    return violation(`The disruption budget ${name} is still being processed by the server.`, 10);
  if (Object.keys(disruptedPods).length > MAX_DISRUPTED_PODS) {
    const detail = 'DisruptedPods map too big - too many evictions not confirmed by PDB controller';
    const cause = `The disruption budget ${name} does not allow evicting pods currently: too many pending evictions not confirmed by PDB controller`;
    return withCause(forbidden({ group: 'policy', resource: 'poddisruptionbudget' }, name, detail), cause);
  }
  return disruptionsAllowed > 0 ? undefined : violation(`The disruption budget ${name} ${whyExhausted(budget)}`, 0);
}

function whyExhausted({ status }: PodDisruptionBudget): string {
  const refuses = 'does not allow evicting pods currently';
  const condition = allowedCondition(status);
  const { reason, message = '' } = condition?.status === 'False' ? condition : {};
  if (reason === 'SyncFailed' && message !== '') return `${refuses} because it failed sync: ${message}`;
  const desired = Number(status?.['desiredHealthy'] ?? 0);
  const healthy = Number(status?.['currentHealthy'] ?? 0);
  if (healthy <= desired) return `needs ${desired} healthy pods and has ${healthy} currently`;
  return message === '' ? refuses : `${refuses} (${reason}): ${message}`;
}

function violation(message: string, retryAfterSeconds: number): Status {
  return withCause(tooManyRequests(VIOLATION, retryAfterSeconds), message);
}

function withCause(status: Status, message: string): Status {
  return { ...status, details: { ...status.details, causes: [{ reason: 'DisruptionBudget', message }] } };
}
