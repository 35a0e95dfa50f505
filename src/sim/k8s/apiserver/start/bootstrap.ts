/**
 * The objects of every new cluster: system namespaces, bootstrap roles and bindings, priority classes, the `kubernetes` Service.
 * Only missing ones are created, in a few transactions.
 * @source pkg/registry/rbac/rest/storage_rbac.go, pkg/registry/scheduling/rest/storage_scheduling.go, pkg/controlplane/controller
 */

import { addressAt, parseCidr } from '../../../lib/address.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import { semanticEqual } from '../../api/equal.ts';
import { flowObjects } from '../../api/kinds/access/flow-bootstrap.ts';
import type { ServiceCIDR } from '../../api/kinds/network/servicecidrs.ts';
import { LEDGER, recordWrite } from '../../api/managed-fields/ledger.ts';
import type { TxnCompare, TxnOp, TxnResponse } from '../../api/protocols/etcd.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { KubeObject, LabelSelector, PolicyRule } from '../../api/types.ts';
import { klog } from '../../client/klog.ts';
import { LOCAL_API_SERVICES, uidOf } from '../aggregate/api-services.ts';
import { HOOKS } from '../discover/health.ts';
import type { EtcdReply } from '../events.ts';
import type { Server } from '../memory.ts';
import { newUid, storageKey } from '../request.ts';
import { kindOfObject } from '../resources.ts';
import { askEtcd, readEtcd } from '../store/etcd-connection.ts';
import { withoutRevision } from '../store/storing.ts';
import { cached, IP_ADDRESSES } from '../watch/watch-cache.ts';
import { ipAddress } from '../write/service-allocation.ts';
import rbac from './rbac-bootstrap.json' with { type: 'json' };

/** Objects per transaction; etcd allows 128 operations. */
const CHUNK = 100;
const RETRY_US = 100 * MILLISECOND;

const WRITER = { manager: 'kube-apiserver', operation: 'Update', subresource: '' } as const;

/** Creates missing objects. True when none are missing. */
export function bootstrap(server: Server): boolean {
  const { me, io } = server;
  const compare: TxnCompare[] = [];
  const success: TxnOp[] = [];
  const add = (key: string, value: object) => {
    compare.push({ key, target: 'MOD', result: 'EQUAL', operand: 0 });
    success.push({ method: 'Put', key, value });
  };
  for (const object of bootstrapObjects(server)) {
    if (success.length >= CHUNK) break;
    const kind = kindOfObject(object);
    if (kind === undefined) continue;
    const key = storageKey(kind, object.metadata.namespace ?? '', object.metadata.name);
    if (me.cache.unreadable?.has(kind.storagePrefix) === true) {
      if (kind.group !== 'rbac.authorization.k8s.io') continue;
      const error = 'unable to initialize roles: timed out waiting for the condition';
      klog(io, 'F', 'hooks.go:204', `PostStartHook "rbac/bootstrap-roles" failed: ${error}`);
      io.exit(255);
      return false;
    }
    const found = cached(me, kind.storagePrefix, key);
    if (found !== undefined) {
      const repaired = upgradedRange(found, object) ?? repairedRole(found, object);
      if (repaired === undefined) continue;
      const operand = Number(found.metadata.resourceVersion);
      compare.push({ key: `${kind.storagePrefix}/${key}`, target: 'MOD', result: 'EQUAL', operand });
      success.push({ method: 'Put', key: `${kind.storagePrefix}/${key}`, value: withoutRevision(repaired) });
      continue;
    }
    const uid = object.metadata.uid ?? newUid(server);
    const metadata = { ...object.metadata, uid, creationTimestamp: formatTime(io.wallMs()) };
    const wanted = kind.defaults({ ...object, metadata });
    const created = kind.prepareCreate(wanted);
    // Status that a controller would set shortly after.
    const prepared = object['status'] === undefined ? created : { ...created, status: object['status'] };
    const ledger = recordWrite(kind, undefined, wanted, { ...WRITER, apiVersion: kind.apiVersion }, io.wallMs());
    add(`${kind.storagePrefix}/${key}`, Object.freeze({ ...prepared, [LEDGER]: ledger }));
    if (object.kind === 'Service') {
      const ip = firstServiceIp(server);
      add(IP_ADDRESSES + ip, ipAddress(server, object.metadata, ip));
    }
  }
  if (success.length === 0) {
    for (const hook of HOOKS) me.hooks.add(hook);
    klog(io, 'I', 'storage_rbac.go:321', 'system roles, namespaces and priority classes are in place');
    return true;
  }
  askEtcd(server, { method: 'Txn', compare, success, failure: [] }, { kind: 'hook', what: 'bootstrap', tries: 0 });
  return false;
}

/** After each transaction, check again once the cache has caught up; another server may have created objects too. */
export function bootstrapAnswered(server: Server, event: EtcdReply): undefined {
  const reply = readEtcd(server, event);
  const revision = reply.ok ? (reply.body as TxnResponse).header.revision : 0;
  const caughtUp = reply.ok && server.me.cache.revision >= revision;
  server.io.setTimer('bootstrap', caughtUp ? 0 : RETRY_US, { type: 'BOOTSTRAP' });
}

const DEFAULT_RANGE = { family: 4, words: [0x0a000000], prefix: 24 } as const;

export function firstServiceIp({ me }: Server): string {
  const [range = ''] = me.options.serviceClusterIpRanges;
  return addressAt(parseCidr(range) ?? DEFAULT_RANGE, 1);
}

/** The range of an API server that was single-stack gets its second family. @source pkg/controlplane/controller/defaultservicecidr */
function upgradedRange(found: KubeObject, wanted: KubeObject): KubeObject | undefined {
  if (wanted.kind !== 'ServiceCIDR') return undefined;
  const [before, now] = [found, wanted].map((range) => (range as ServiceCIDR).spec?.cidrs ?? []);
  const isUpgrade = before?.length === 1 && now?.length === 2 && before[0] === now[0];
  return isUpgrade ? { ...found, spec: wanted['spec'] } : undefined;
}

/**
 * Restores rules and subjects missing from system roles and bindings, unless the autoupdate annotation is false. Added ones are kept.
 * @source pkg/registry/rbac/reconciliation
 */
function repairedRole(found: KubeObject, wanted: KubeObject): KubeObject | undefined {
  if (!wanted.apiVersion.startsWith('rbac.') || found.metadata.annotations?.[AUTOUPDATE] === 'false') return undefined;
  if ((wanted as BootstrapRole).aggregationRule !== undefined) return undefined;
  const field = wanted['rules'] === undefined ? 'subjects' : 'rules';
  const have = (found[field] as readonly unknown[] | null | undefined) ?? [];
  const missing = ((wanted[field] as readonly unknown[] | null | undefined) ?? []).filter(
    (one) => !have.some((other) => semanticEqual(one, other)),
  );
  return missing.length === 0 ? undefined : { ...found, [field]: [...have, ...missing] };
}

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

function bootstrapObjects(server: Server): readonly KubeObject[] {
  const flow = flowObjects(formatTime(server.io.wallMs()));
  return [
    ...NAMESPACES,
    ...PRIORITIES,
    ...RBAC,
    serviceCidr(server),
    kubernetesService(server),
    authenticationInfo(server),
    ...flow,
    ...LOCAL_API_SERVICES,
    tokenTracking(server),
  ];
}

const NAMESPACES: readonly KubeObject[] = ['default', 'kube-system', 'kube-public', 'kube-node-lease'].map((name) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name },
}));

const PRIORITIES: readonly KubeObject[] = [
  priorityClass(
    'system-cluster-critical',
    2_000_000_000,
    'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  ),
  priorityClass(
    'system-node-critical',
    2_000_001_000,
    'Used for system critical pods that must not be moved from their current node.',
  ),
];

function priorityClass(name: string, value: number, description: string): KubeObject {
  const head = { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name, generation: 1 } };
  return { ...head, value, description, preemptionPolicy: 'PreemptLowerPriority' };
}

interface BootstrapRole extends KubeObject {
  readonly rules?: readonly PolicyRule[] | null;
  readonly aggregationRule?: { readonly clusterRoleSelectors?: readonly LabelSelector[] };
}

const CLUSTER_ROLES = rbac.clusterRoles as unknown as readonly BootstrapRole[];

/** Aggregated ClusterRoles start with the rules that the clusterrole-aggregation controller would set. */
const RBAC: readonly KubeObject[] = [
  ...CLUSTER_ROLES.map((role) =>
    role.aggregationRule === undefined ? role : { ...role, rules: aggregatedRules(role, new Set()) },
  ),
  ...(rbac.clusterRoleBindings as unknown as readonly KubeObject[]),
  ...(rbac.namespaced as unknown as readonly KubeObject[]),
];

function aggregatedRules(role: BootstrapRole, seen: Set<string>): readonly PolicyRule[] {
  if (role.aggregationRule === undefined) return role.rules ?? [];
  const rules: PolicyRule[] = [];
  for (const other of CLUSTER_ROLES) {
    if (other === role || seen.has(other.metadata.name)) continue;
    const selected = role.aggregationRule.clusterRoleSelectors?.some((selector) =>
      matchesSelector(selectorOf(selector), other.metadata.labels),
    );
    if (selected === true) rules.push(...aggregatedRules(other, new Set([...seen, role.metadata.name])));
  }
  return rules;
}

function serviceCidr(server: Server): KubeObject {
  const ready = {
    type: 'Ready',
    status: 'True',
    lastTransitionTime: formatTime(server.io.wallMs()),
    reason: '',
    message: 'Kubernetes Service CIDR is ready',
  };
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'ServiceCIDR',
    metadata: { name: 'kubernetes', finalizers: ['networking.k8s.io/service-cidr-finalizer'] },
    spec: { cidrs: server.me.options.serviceClusterIpRanges },
    status: { conditions: [ready] },
  };
}

/**
 * The ConfigMap extension-apiserver-authentication: the CA and headers by which aggregated API servers authenticate the front proxy.
 * @source pkg/controlplane/controller/clusterauthenticationtrust
 */
function authenticationInfo({ me, io }: Server): KubeObject {
  const { caFile, names, prefixes, groups, users } = me.options.requestHeader;
  const list = (texts: readonly string[]) => JSON.stringify(texts);
  const data = {
    'client-ca-file': me.credentials.clientCa,
    ...(caFile !== '' && {
      'requestheader-allowed-names': list(names),
      'requestheader-client-ca-file': io.readFile(caFile) ?? '',
      'requestheader-extra-headers-prefix': list(prefixes),
      'requestheader-group-headers': list(groups),
      'requestheader-username-headers': list(users),
    }),
  };
  const metadata = { name: 'extension-apiserver-authentication', namespace: 'kube-system' };
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data };
}

/**
 * The ConfigMap that records since when the use of Secret-based tokens has been tracked.
 * @source pkg/controlplane/controller/legacytokentracking/controller.go
 */
function tokenTracking({ io }: Server): KubeObject {
  const name = 'kube-apiserver-legacy-service-account-token-tracking';
  const metadata = { name, namespace: 'kube-system', uid: uidOf(name) };
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { since: formatTime(io.wallMs()).slice(0, 10) } };
}

export function kubernetesService(server: Server): KubeObject {
  const ip = firstServiceIp(server);
  const { securePort, ownNodePort } = server.me.options;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'kubernetes', namespace: 'default', labels: { component: 'apiserver', provider: 'kubernetes' } },
    spec: {
      ports: [
        {
          name: 'https',
          protocol: 'TCP',
          port: 443,
          targetPort: securePort,
          ...(ownNodePort > 0 && { nodePort: ownNodePort }),
        },
      ],
      clusterIP: ip,
      clusterIPs: [ip],
      ...(ownNodePort > 0 ? { type: 'NodePort', externalTrafficPolicy: 'Cluster' } : { type: 'ClusterIP' }),
      sessionAffinity: 'None',
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      internalTrafficPolicy: 'Cluster',
    },
  };
}
