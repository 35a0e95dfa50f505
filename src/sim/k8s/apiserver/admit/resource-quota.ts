/**
 * ResourceQuota: adds what a write uses to every quota of its namespace, and refuses the write if one would be exceeded. Only the controller lowers usage.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go, pkg/quota/v1/evaluator/core
 */

import { has } from '../../../lib/fields.ts';
import type { Kind } from '../../api/kind.ts';
import { inScope, limitsKind, usageOf } from '../../api/pods/quota-usage.ts';
import type { EtcdKeyValue, TxnRequest, TxnResponse } from '../../api/protocols/etcd.ts';
import { addQuantities, compareQuantities, subtractQuantities } from '../../api/quantity.ts';
import { forbidden, isFailure } from '../../api/status.ts';
import type { KubeObject, Pod, ResourceList, ResourceQuota, Status } from '../../api/types.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { isDryRun, kindOfChange, refuseAt } from '../request.ts';
import { askEtcd, type EtcdAnswer, etcdFailure } from '../store/etcd-connection.ts';
import { withoutRevision } from '../store/storing.ts';
import { cachedIn, decodeStored } from '../watch/watch-cache.ts';

const QUOTAS = '/registry/resourcequotas';

/** Updates the quotas' usage in etcd (the request waits for the transaction), or refuses the request when one would be exceeded. */
export function chargeQuotas(server: Server, request: ApiRequest, quotas?: readonly ResourceQuota[]): undefined {
  const { change } = request;
  if (change === undefined || change.remove || change.operation === 'DELETE') return;
  if (!server.me.options.admissionPlugins.includes('ResourceQuota')) return;
  const kind = kindOfChange(server, request, change);
  const namespace = change.object.metadata.namespace ?? '';
  const known = quotas ?? (cachedIn(server.me, QUOTAS, namespace) as readonly ResourceQuota[]);
  if (!kind.namespaced || known.length === 0 || !isCharged(kind, change)) return;
  const charges: { quota: ResourceQuota; used: ResourceList }[] = [];
  for (const quota of known) {
    const used = usedAfter(quota, kind, change, server.io.wallMs());
    if (isFailure(used)) {
      server.io.note({ kind: 'deniedByAdmission', message: used.message });
      return refuseAt(request, 'admission', used, { kind: 'plugin', name: 'ResourceQuota' });
    }
    if (used !== undefined) charges.push({ quota, used });
  }
  if (charges.length === 0 || isDryRun(request)) return;
  const compare = charges.map(
    ({ quota }) =>
      ({
        key: keyOf(quota),
        target: 'MOD',
        result: 'EQUAL',
        operand: Number(quota.metadata.resourceVersion),
      }) as const,
  );
  const success = charges.map(({ quota, used }) => {
    const value = withoutRevision({ ...quota, status: { ...statusOf(quota), used } });
    return { method: 'Put', key: keyOf(quota), value } as const;
  });
  const failure = known.map((quota) => ({ method: 'Range', key: keyOf(quota) }) as const);
  const txn: TxnRequest = { method: 'Txn', compare, success, failure };
  request.wait = { state: 'chargingQuotas' };
  askEtcd(server, txn, { kind: 'request', request: request.call, call: txn, tries: 0 });
}

/** Whether the write can add usage. A deadline moves a pod to the scope `Terminating`. */
function isCharged({ group, plural }: Kind, { operation, subresource, object, old }: Change): boolean {
  if (operation === 'CREATE') return subresource === '';
  if (group !== '') return false;
  if (plural === 'pods')
    return (
      subresource === 'resize' ||
      has(object, 'spec', 'activeDeadlineSeconds') !== has(old, 'spec', 'activeDeadlineSeconds')
    );
  return plural === 'persistentvolumeclaims' || (plural === 'services' && subresource === '');
}

/**
 * The real plugin ignores a quota until the controller has written its status, which takes less time than starting kubectl. Our kubectl
 * starts at once, so here a new quota applies at once.
 */
function statusOf({ spec, status }: ResourceQuota): { hard: ResourceList; used: ResourceList } {
  if (status?.hard !== undefined) return { hard: status.hard, used: status.used ?? {} };
  const hard = spec?.hard ?? {};
  return { hard, used: Object.fromEntries(Object.keys(hard).map((name) => [name, '0'])) };
}

/** The quota's usage after the write, or the refusal; undefined if nothing is added. */
function usedAfter(
  quota: ResourceQuota,
  kind: Kind,
  { object, old, subresource }: Change,
  nowMs: number,
): ResourceList | Status | undefined {
  const { hard, used } = statusOf(quota);
  const names = Object.keys(hard)
    .filter((name) => limitsKind(name, kind))
    .sort();
  if (names.length === 0 || !inScope(quota.spec, kind, object)) return undefined;
  const forbid = (detail: string) =>
    forbidden({ group: kind.group, resource: kind.plural }, object.metadata.name, detail);
  const missing = mustSpecify(kind, object, names);
  if (missing !== '') return forbid(`failed quota: ${quota.metadata.name}: must specify ${missing}`);
  if (names.some((name) => used[name] === undefined))
    return forbid(`status unknown for quota: ${quota.metadata.name}, resources: ${names.join(',')}`);
  const usage = usageOf(kind, object, nowMs);
  const before = old !== undefined && inScope(quota.spec, kind, old) ? usageOf(kind, old, nowMs) : {};
  const added = (name: string) => subtractQuantities(usage[name] ?? 0, before[name] ?? 0);
  const total = (name: string) => addQuantities(used[name] ?? 0, added(name));
  const grown = names.filter((name) => compareQuantities(added(name), 0) > 0);
  const over = grown.filter((name) => compareQuantities(total(name), hard[name] ?? 0) > 0);
  // A status only reports what has happened.
  if (over.length > 0 && subresource !== 'status') {
    const show = (value: (name: string) => unknown) => over.map((name) => `${name}=${value(name)}`).join(',');
    return forbid(
      `exceeded quota: ${quota.metadata.name}, requested: ${show(added)}, used: ${show((name) => used[name])}, limited: ${show((name) => hard[name])}`,
    );
  }
  return grown.length === 0 ? undefined : { ...used, ...Object.fromEntries(grown.map((name) => [name, total(name)])) };
}

/** The transaction succeeded; or a quota was changed first by someone else, and usage is computed again from the current quotas. */
export function quotaAnswered(server: Server, request: ApiRequest, reply: EtcdAnswer): undefined {
  request.wait = undefined;
  if (!reply.ok) {
    request.answer = etcdFailure(reply);
    return;
  }
  const body = reply.body as TxnResponse;
  if (body.succeeded) return;
  const kvs: readonly EtcdKeyValue[] = body.responses.flatMap((response) =>
    response.method === 'Range' ? response.kvs : [],
  );
  chargeQuotas(
    server,
    request,
    kvs.map((kv) => decodeStored(kv) as ResourceQuota),
  );
}

/** Containers that lack a request or limit which a quota constrains: `limits.memory for: p; requests.cpu for: p`. The pod's own resources replace them. */
function mustSpecify(kind: Kind, object: KubeObject, constrained: readonly string[]): string {
  if (kind.plural !== 'pods' || kind.group !== '') return '';
  const { spec } = object as Pod;
  if (Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits }).length > 0) return '';
  const missing: string[] = [];
  for (const name of constrained) {
    const match = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name);
    if (match === null) continue;
    const list = match[1] === 'limits' ? 'limits' : 'requests';
    const without = [...spec.containers, ...(spec.initContainers ?? [])].filter(
      ({ resources }) => resources?.[list]?.[match[2]!] === undefined,
    );
    const names = without.map((container) => container.name).sort();
    if (names.length > 0) missing.push(`${name} for: ${names.join(',')}`);
  }
  return missing.join('; ');
}

function keyOf(quota: ResourceQuota): string {
  return `${QUOTAS}/${quota.metadata.namespace}/${quota.metadata.name}`;
}
