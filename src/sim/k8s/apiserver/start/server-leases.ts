/**
 * Keeps the list of live API servers: each has an entry under /registry/masterleases/ that expires 15 s after the server stops, and the
 * endpoints of the `kubernetes` Service are made from these entries. Also renews the server's identity Lease and compacts etcd.
 * @source pkg/controlplane/reconcilers/lease.go, pkg/controlplane/apiserver/server.go, staging/src/k8s.io/apiserver/pkg/storage/etcd3/compact.go
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { formatMicroTime } from '../../../lib/time/time.ts';
import { MILLISECOND, SECOND } from '../../../lib/units.ts';
import { utf8Bytes } from '../../../lib/utf8.ts';
import { deepEqual } from '../../api/equal.ts';
import { uuidOf } from '../../api/hash.ts';
import type { LeaseGrantResponse, LeaseKeepAliveResponse, TxnResponse } from '../../api/protocols/etcd.ts';
import type { Endpoints, KubeObject, Lease } from '../../api/types.ts';
import type { EtcdReply } from '../events.ts';
import type { Server } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';
import { askEtcd, readEtcd } from '../store/etcd-connection.ts';
import { cached, MASTER_LEASES } from '../watch/watch-cache.ts';
import { repairAddresses } from './address-repair.ts';
import { kubernetesService } from './bootstrap.ts';
import { reviewDefaultRange } from './default-service-range.ts';

const PERIOD_US = 10 * SECOND;
const REPAIR_PERIOD_US = 180 * SECOND;
/** Deadline for etcd's answers, after which it counts as unreachable. */
const HEALTH_TIMEOUT_MS = 5_000;
const MASTER_TTL_SECONDS = 15;
const IDENTITY_SECONDS = 3_600;
const COMPACT_KEY = 'compact_rev_key';

/** Every ten seconds: renew the entry in the list of servers and the identity Lease, and check the default ServiceCIDR. Every three minutes: repair IPAddresses. */
export function identityTick(server: Server): undefined {
  const { me, io } = server;
  io.setTimer('identity', PERIOD_US, { type: 'IDENTITY_TICK' });
  if (me.identity.masterLease === '0') {
    askEtcd(
      server,
      { method: 'LeaseGrant', ttlSeconds: MASTER_TTL_SECONDS },
      { kind: 'identity', what: 'grant', tries: 0 },
    );
  } else {
    const id = me.identity.masterLease;
    askEtcd(
      server,
      { method: 'LeaseKeepAlive', id },
      { kind: 'identity', what: 'keepalive', tries: 0 },
      HEALTH_TIMEOUT_MS,
    );
  }
  if (me.etcd.error === '') renewIdentity(server);
  reviewDefaultRange(server);
  if (io.now % REPAIR_PERIOD_US < PERIOD_US) repairAddresses(server);
}

export function identityAnswered(server: Server, what: string, event: EtcdReply): undefined {
  const { me } = server;
  const reply = readEtcd(server, event);
  if (!reply.ok) {
    if (what === 'keepalive' || what === 'put') me.identity.masterLease = '0';
    return;
  }
  switch (what) {
    case 'grant': {
      const { id } = reply.body as LeaseGrantResponse;
      me.identity.masterLease = id;
      const value = Object.freeze({
        kind: 'Endpoints',
        apiVersion: 'v1',
        subsets: [{ addresses: [{ ip: me.options.advertiseAddress }] }],
      });
      const key = MASTER_LEASES + me.options.advertiseAddress;
      askEtcd(server, { method: 'Put', key, value, lease: id }, { kind: 'identity', what: 'put', tries: 0 });
      return;
    }
    case 'keepalive':
      if ((reply.body as LeaseKeepAliveResponse).ttlSeconds <= 0) {
        me.identity.masterLease = '0';
        askEtcd(
          server,
          { method: 'LeaseGrant', ttlSeconds: MASTER_TTL_SECONDS },
          { kind: 'identity', what: 'grant', tries: 0 },
        );
      } else reconcileEndpoints(server);
      return;
    case 'compact':
      compactAnswered(server, reply.body as TxnResponse);
  }
}

/**
 * Sets the endpoints of the `kubernetes` Service to the live API servers, and recreates the Service if it was deleted.
 * @source pkg/controlplane/controller/kubernetesservice/controller.go UpdateKubernetesService
 */
export function reconcileEndpoints(server: Server): undefined {
  const { me } = server;
  const { endpointReconciler, advertiseAddress, apiserverCount } = me.options;
  if (endpointReconciler === 'none' || me.terminating || me.etcd.error !== '' || me.cache.masters.size === 0) return;
  if (cached(me, '/registry/services/specs', 'default/kubernetes') === undefined)
    requestSelf(
      server,
      { method: 'POST', path: '/api/v1/namespaces/default/services', body: kubernetesService(server) },
      SELF,
    );
  publishEndpoints(
    server,
    endpointReconciler === 'master-count'
      ? countedAddresses(publishedAddresses(server), advertiseAddress, apiserverCount)
      : [...me.cache.masters.keys()].sort(),
  );
}

function publishedAddresses({ me }: Server): string[] {
  const known = cached(me, '/registry/services/endpoints', 'default/kubernetes') as Endpoints | undefined;
  return (known?.subsets?.[0]?.addresses ?? []).map(({ ip }) => ip);
}

/**
 * --endpoint-reconciler-type=master-count: every server adds itself, and others are removed only when there are more than --apiserver-count.
 * So a dead server stays listed. @source pkg/controlplane/reconcilers/instancecount.go
 */
function countedAddresses(listed: readonly string[], own: string, count: number): readonly string[] {
  if (listed.includes(own) && listed.length <= count) return listed;
  const addresses = [...new Set([...listed, own])].sort();
  while (addresses.length > count) addresses.splice((addresses.indexOf(own) + 1) % addresses.length, 1);
  return addresses;
}

function publishEndpoints(server: Server, addresses: readonly string[]): undefined {
  const port = server.me.options.securePort;
  const labels = { 'endpointslice.kubernetes.io/skip-mirror': 'true' };
  const metadata = { name: 'kubernetes', namespace: 'default' };
  ensure(server, '/registry/services/endpoints', '/api/v1/namespaces/default/endpoints', {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { ...metadata, labels },
    subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports: [{ name: 'https', port, protocol: 'TCP' }] }],
  });
  ensure(server, '/registry/endpointslices', '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...metadata, labels: { 'kubernetes.io/service-name': 'kubernetes' } },
    addressType: 'IPv4',
    endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
    ports: [{ name: 'https', port, protocol: 'TCP' }],
  });
}

/** Removes this server's entry at shutdown, so that clients are no longer sent to it. */
export function removeMasterLease(server: Server): undefined {
  const { me } = server;
  if (me.options.endpointReconciler === 'master-count')
    publishEndpoints(
      server,
      publishedAddresses(server).filter((ip) => ip !== me.options.advertiseAddress),
    );
  if (me.identity.masterLease === '0') return;
  const key = MASTER_LEASES + me.options.advertiseAddress;
  askEtcd(server, { method: 'DeleteRange', key }, { kind: 'identity', what: 'leave', tries: 0 });
}

/** Every five minutes (--etcd-compaction-interval) one server, the first to update the shared key, compacts revisions older than that. */
export function compactTick(server: Server): undefined {
  const { me, io } = server;
  const intervalUs = me.options.compactionIntervalMs * MILLISECOND;
  if (intervalUs <= 0) return;
  io.setTimer('compact', intervalUs, { type: 'COMPACT_TICK' });
  const { compactVersion, compactRevision } = me.identity;
  const txn = {
    method: 'Txn',
    compare: [{ key: COMPACT_KEY, target: 'VERSION', result: 'EQUAL', operand: compactVersion }],
    success: [{ method: 'Put', key: COMPACT_KEY, value: String(compactRevision) }],
    failure: [{ method: 'Range', key: COMPACT_KEY }],
  } as const;
  askEtcd(server, txn, { kind: 'identity', what: 'compact', tries: 0 });
}

function compactAnswered(server: Server, body: TxnResponse): undefined {
  const { identity } = server.me;
  const before = identity.compactRevision;
  identity.compactRevision = body.header.revision;
  if (!body.succeeded) {
    const first = body.responses[0];
    const kv = first?.method === 'Range' ? first.kvs[0] : undefined;
    identity.compactVersion = kv?.version ?? 0;
    return;
  }
  identity.compactVersion++;
  if (before > 0)
    askEtcd(server, { method: 'Compact', revision: before }, { kind: 'identity', what: 'compacted', tries: 0 });
}

function ensure(server: Server, prefix: string, path: string, wanted: KubeObject): undefined {
  const found = cached(server.me, prefix, 'default/kubernetes');
  if (found === undefined) {
    requestSelf(server, { method: 'POST', path, body: wanted }, SELF);
    return;
  }
  const { metadata: _mine, ...mine } = wanted;
  const { metadata, ...theirs } = found;
  if (deepEqual(mine, theirs)) return;
  requestSelf(
    server,
    {
      method: 'PUT',
      path: `${path}/kubernetes`,
      body: { ...wanted, metadata: { ...wanted.metadata, resourceVersion: metadata.resourceVersion } },
    },
    SELF,
  );
}

const BASE32 = 'abcdefghijklmnopqrstuvwxyz234567';

/** The server's identity, derived from its host name. @source staging/src/k8s.io/apiserver/pkg/server/config.go NewConfig */
function serverId(host: string): string {
  const parts = [host, 'kube-apiserver'].map((part) => `\0${String.fromCharCode(part.length)}${part}`);
  const bytes = sha256(utf8Bytes(parts.join(''))).slice(0, 16);
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return `apiserver-${bits.replace(/.{1,5}/g, (five) => BASE32[Number.parseInt(five.padEnd(5, '0'), 2)] ?? '')}`;
}

function renewIdentity(server: Server): undefined {
  const { me, io } = server;
  const name = me.identity.name || serverId(me.host);
  me.identity.name = name;
  const path = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases';
  const now = formatMicroTime(io.wallMs() * 1_000);
  const found = cached(me, '/registry/leases', `kube-system/${name}`) as Lease | undefined;
  const labels = { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': me.host };
  if (found === undefined) {
    const spec = {
      holderIdentity: `${name}_${uuidOf(`${me.host}/${now}`)}`,
      leaseDurationSeconds: IDENTITY_SECONDS,
      renewTime: now,
    };
    const body = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-system', labels },
      spec,
    };
    requestSelf(server, { method: 'POST', path, body }, SELF);
  } else {
    const body = { ...found, spec: { ...found.spec, renewTime: now } };
    requestSelf(server, { method: 'PUT', path: `${path}/${name}`, body }, SELF);
  }
}
