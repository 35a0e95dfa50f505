/** Health checks (as probed by the kubelet) and metrics over plain HTTP. @source etcd:server/etcdserver/api/etcdhttp/health.go */

import type { HttpRequest, HttpResponse } from '../api/http.ts';
import { healthResponse } from '../api/protocols/grpc-health.ts';
import { OTHER_METRICS } from '../api/protocols/prometheus.ts';
import { NONE } from './raft/message.ts';
import { FSYNC_BUCKETS, type Server } from './server-memory.ts';
import { fileSizeInUseBytes } from './store/mvcc.ts';
import { storageVersion } from './versions.ts';

export function handleHttp(server: Server, request: HttpRequest, nowUs: number): HttpResponse {
  const query = request.query ?? {};
  const [, root, check] = request.path.split('/');
  switch (root) {
    case 'livez':
      return report(server, nowUs, ['serializable_read'], query, check);
    case 'readyz':
      return report(
        server,
        nowUs,
        ['data_corruption', 'serializable_read', 'linearizable_read', 'non_learner'],
        query,
        check,
      );
    case 'health': {
      const reason = unhealthyReason(server, nowUs, query['serializable'] === 'true');
      const body = JSON.stringify({ health: reason === '' ? 'true' : 'false', reason });
      return { status: reason === '' ? 200 : 503, body };
    }
    case 'version':
      return { status: 200, body: JSON.stringify(versions(server)) };
    case 'grpc.health.v1.Health':
      // A member that has not joined yet does not serve gRPC.
      return server.ready ? healthResponse(asksForAll(request) ? 'SERVING' : undefined) : { status: 503, body: '' };
    case 'metrics':
      return { status: 200, body: metrics(server) };
    case 'debug':
      return { status: 501, body: 'not simulated: /debug of etcd\n' };
    case 'v3':
      return { status: 501, body: 'not simulated: the JSON gateway of etcd for clients in containers\n' };
    default:
      return { status: 404, body: '404 page not found\n' };
  }
}

/** etcd reports one health status for all its services, under the empty service name. */
function asksForAll({ body }: HttpRequest): boolean {
  return typeof body !== 'string' || body.includes('"service":""');
}

/** etcd 3.5 does not report a storage version. */
function versions(server: Server): Readonly<Record<string, string>> {
  const { config, disk } = server;
  const known = { etcdserver: config.version, etcdcluster: disk.store.clusterVersion || 'not_decided' };
  const storage = storageVersion(server);
  return storage === '' ? known : { ...known, storage };
}

function report(
  server: Server,
  nowUs: number,
  checks: readonly string[],
  query: Readonly<Record<string, string>>,
  only: string | undefined,
): HttpResponse {
  if (only !== undefined && !checks.includes(only)) return { status: 404, body: '404 page not found\n' };
  let lines = '';
  let failed = false;
  for (const check of only === undefined ? checks : [only]) {
    if (query['exclude'] === check) continue;
    const error = failure(server, nowUs, check);
    failed ||= error !== undefined;
    lines += error === undefined ? `[+]${check} ok\n` : `[-]${check} failed: ${error}\n`;
  }
  if (failed) return { status: 503, body: `${lines}\n` };
  return { status: 200, body: 'verbose' in query ? `${lines}ok\n` : 'ok\n' };
}

function failure(server: Server, nowUs: number, check: string): string | undefined {
  switch (check) {
    case 'data_corruption':
      return server.disk.store.alarms.some(({ alarm }) => alarm === 'CORRUPT') ? 'alarm activated: CORRUPT' : undefined;
    case 'linearizable_read':
      return canReadLinearizably(server, nowUs) ? undefined : 'etcdserver: request timed out';
    case 'non_learner':
      return server.raft.learners.includes(server.raft.id) ? 'not supported for learner' : undefined;
    default:
      return undefined;
  }
}

/** Whether a linearizable read would succeed: there is a leader, and it was heard from within an election timeout. */
function canReadLinearizably({ raft, config, ready }: Server, nowUs: number): boolean {
  if (!ready || raft.lead === NONE) return false;
  return raft.role === 'leader' || nowUs - raft.lastHeardUs < config.electionTimeoutUs;
}

function unhealthyReason(server: Server, nowUs: number, serializable: boolean): string {
  const alarm = server.disk.store.alarms[0];
  if (alarm !== undefined) return `ALARM ${alarm.alarm}`;
  if (serializable) return '';
  if (server.raft.lead === NONE) return 'RAFT NO LEADER';
  return canReadLinearizably(server, nowUs) ? '' : 'RANGE ERROR:etcdserver: request timed out';
}

/** Memory used by etcd without data. */
const PROGRAM_BYTES = 28 * 1024 * 1024;

function metrics({ raft, disk, counts, config, pending }: Server): string {
  const { mvcc } = disk.store;
  const rows: readonly (readonly [string, 'counter' | 'gauge', string, number])[] = [
    ['etcd_debugging_mvcc_current_revision', 'gauge', 'The current revision of store.', mvcc.revision],
    [
      'etcd_mvcc_db_total_size_in_bytes',
      'gauge',
      'Total size of the underlying database physically allocated in bytes.',
      mvcc.fileBytes,
    ],
    [
      'etcd_mvcc_db_total_size_in_use_in_bytes',
      'gauge',
      'Total size of the underlying database logically in use in bytes.',
      fileSizeInUseBytes(mvcc),
    ],
    [
      'etcd_server_has_leader',
      'gauge',
      'Whether or not a leader exists. 1 is existence, 0 is not.',
      raft.lead === NONE ? 0 : 1,
    ],
    [
      'etcd_server_is_leader',
      'gauge',
      'Whether or not this member is a leader. 1 if is, 0 otherwise.',
      raft.role === 'leader' ? 1 : 0,
    ],
    ['etcd_server_leader_changes_seen_total', 'counter', 'The number of leader changes seen.', counts.leaderChanges],
    [
      'etcd_server_is_learner',
      'gauge',
      'Whether or not this member is a learner. 1 if is, 0 otherwise.',
      raft.learners.includes(raft.id) ? 1 : 0,
    ],
    [
      'etcd_server_proposals_applied_total',
      'gauge',
      'The total number of consensus proposals applied.',
      raft.log.applied,
    ],
    [
      'etcd_server_proposals_committed_total',
      'gauge',
      'The total number of consensus proposals committed.',
      raft.log.committed,
    ],
    [
      'etcd_server_proposals_failed_total',
      'counter',
      'The total number of failed proposals seen.',
      counts.failedProposals,
    ],
    ['etcd_server_proposals_pending', 'gauge', 'The current number of pending proposals to commit.', pending.size],
    ['etcd_server_quota_backend_bytes', 'gauge', 'Current backend storage quota size in bytes.', config.quotaBytes],
    // The database file is memory-mapped, so it counts as resident.
    ['process_resident_memory_bytes', 'gauge', 'Resident memory size in bytes.', PROGRAM_BYTES + mvcc.fileBytes],
  ];
  const plain = rows.map(
    ([name, type, help, value]) => `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${name} ${value}\n`,
  );
  return [OTHER_METRICS, fsyncHistogram(counts), ...plain].join('');
}

function fsyncHistogram({ fsyncs, fsyncUs }: Server['counts']): string {
  const name = 'etcd_disk_wal_fsync_duration_seconds';
  const help = 'The latency distributions of fsync called by WAL.';
  let sum = 0;
  const buckets = fsyncs.map((count, i) => {
    sum += count;
    return `${name}_bucket{le="${i === FSYNC_BUCKETS ? '+Inf' : 2 ** i / 1_000}"} ${sum}\n`;
  });
  const total = `${name}_sum ${fsyncUs / 1_000_000}\n${name}_count ${sum}\n`;
  return `# HELP ${name} ${help}\n# TYPE ${name} histogram\n${buckets.join('')}${total}`;
}
