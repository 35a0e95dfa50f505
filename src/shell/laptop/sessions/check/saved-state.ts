/** The shape of a cluster's saved state. `sim/cluster/save/saved-state.ts` explains the fields. */

import type {
  PulledImage,
  SavedContainer,
  SavedCountdowns,
  SavedEtcd,
  SavedExec,
  SavedHost,
  SavedKey,
  SavedNetwork,
  SavedNode,
  SavedProcess,
  SavedRuntime,
  SavedSandbox,
  SavedState,
  SavedUnit,
} from '../../../../sim/cluster/save/saved-state.ts';
import type { ContainerConfig, SandboxConfig } from '../../../../sim/k8s/api/protocols/cri.ts';
import type { MetLimit } from '../../../../sim/kernel/met-limit.ts';
import {
  and,
  between,
  count,
  fields,
  flag,
  listOf,
  mapOf,
  number,
  oneOf,
  optional,
  or,
  type Shape,
  text,
  textMap,
  texts,
  tuple,
  variants,
} from '../json-shape.ts';
import { fault } from './inputs.ts';

/** Virtual time, microseconds. */
export const time = between(0, Number.MAX_SAFE_INTEGER);
/** Epoch milliseconds, up to the year 9999. */
export const date = between(0, 253_402_300_799_999);
const mark = optional(oneOf(true));
/** JSON has null for a time that is not a number. */
const fileTime = or(oneOf(null), number);

const node = fields<SavedNode>({
  kind: oneOf('file', 'directory', 'link', 'fifo', 'removed'),
  mode: optional(number),
  uid: optional(number),
  gid: optional(number),
  target: optional(text),
  links: optional(count),
  modifiedMs: optional(fileTime),
});

const unit = fields<SavedUnit>({
  state: oneOf('active', 'inactive', 'failed', 'activating', 'deactivating'),
  pid: number,
  restarts: count,
  result: text,
  exitCode: number,
  signal: text,
  sinceMs: number,
  startedAtMs: number,
});

const sandbox = fields<SavedSandbox>({
  config: fields<SandboxConfig>({
    name: text,
    namespace: text,
    uid: text,
    attempt: number,
    hostname: text,
    hostNetwork: flag,
    labels: textMap,
    annotations: textMap,
    logDirectory: text,
    portMappings: listOf(fields({ hostPort: number, containerPort: number, protocol: text, hostIp: text })),
    dns: optional(fields({ servers: texts, searches: texts, options: texts })),
  }),
  isReady: flag,
  ip: text,
  additionalIps: optional(texts),
  createdAtMs: number,
});

const container = fields<SavedContainer>({
  sandbox: text,
  config: fields<ContainerConfig>({
    name: text,
    attempt: number,
    image: text,
    imageRef: text,
    command: texts,
    args: texts,
    workingDir: text,
    env: listOf(fields({ name: text, value: text })),
    mounts: listOf(fields({ containerPath: text, hostPath: text, readOnly: flag })),
    labels: textMap,
    annotations: textMap,
    logPath: text,
    oomScoreAdjust: optional(number),
    stdin: flag,
    security: optional(fields({ addCapabilities: optional(texts), dropCapabilities: optional(texts) })),
    user: optional(fields({})),
  }),
  state: oneOf('CONTAINER_CREATED', 'CONTAINER_RUNNING', 'CONTAINER_EXITED', 'CONTAINER_UNKNOWN'),
  createdAtMs: number,
  startedAtMs: number,
  finishedAtMs: number,
  exitCode: number,
  reason: text,
  message: text,
  process: text,
  user: optional(fields({ uid: number, gid: number, groups: listOf(number) })),
  notSimulated: optional(text),
});

const runtime = fields<SavedRuntime>({
  images: mapOf(fields<PulledImage>({ tags: texts, digest: text, repository: text, sizeBytes: number, name: text })),
  sandboxes: mapOf(sandbox),
  containers: mapOf(container),
  lastAddress: number,
  addresses: textMap,
  hairpins: texts,
  interfaces: optional(mapOf(fields({ device: text, mtu: number, network: text, addresses: optional(texts) }))),
});

const tunnel = variants('kind', {
  ipip: fields({}),
  vxlan: fields({ id: number, port: number, local: text, mac: text, neighbours: textMap, fdb: textMap }),
});

const route = fields({ to: text, via: optional(text), dev: text, src: optional(text), protocol: optional(text) });

const network = fields<SavedNetwork>({
  iptables: text,
  nftables: optional(text),
  routes: listOf(route),
  interfaces: textMap,
  numbers: optional(
    fields({
      devices: mapOf(
        fields({
          index: count,
          down: optional(fields({ routes: listOf(route) })),
          peer: optional(
            fields({ index: count, netnsId: count, subnets: listOf(fields({ subnet: text, gateway: text })) }),
          ),
        }),
      ),
      lastIndex: count,
    }),
  ),
  ipv6Interfaces: optional(textMap),
  ip6tables: optional(text),
  sysctls: mapOf(number),
  mtus: optional(mapOf(number)),
  tunnels: optional(mapOf(tunnel)),
});

const key = fields<SavedKey>({
  value: or(text, fields({ metadata: optional(fields({ name: optional(text), namespace: optional(text) })) })),
  created: count,
  changed: count,
  version: count,
  lease: optional(text),
  managedFields: optional(listOf(fields({ manager: optional(text), fieldsV1: optional(fields({})) }))),
});

const etcd = fields<SavedEtcd>({
  isInitialized: flag,
  firstMembers: optional(listOf(fields({ name: text, url: text }))),
  memberId: text,
  clusterId: text,
  term: count,
  vote: text,
  commit: count,
  appliedIndex: count,
  appliedTerm: count,
  log: listOf(fields({ term: count, index: count })),
  members: listOf(fields({ id: text, name: text, peerUrls: texts, clientUrls: texts, isLearner: flag })),
  removed: texts,
  voters: texts,
  learners: texts,
  alarms: listOf(fields({ memberId: text, alarm: text })),
  clusterVersion: text,
  downgradeTarget: text,
  revision: count,
  fileBytes: number,
  keys: mapOf(key),
  leases: mapOf(tuple(number, number)),
  auth: optional(
    fields({
      enabled: flag,
      revision: count,
      users: listOf(tuple(text, fields({ password: text, roles: texts }))),
      roles: listOf(tuple(text, listOf(fields({})))),
    }),
  ),
});

/** How far raft's indexes may lie beyond the log. etcd walks through that gap entry by entry. */
const WIDEST_GAP = 100_000;

function indexesFit(data: SavedEtcd): ReturnType<Shape> {
  const index = between(0, data.appliedIndex + data.log.length + WIDEST_GAP);
  const revision = between(0, data.revision);
  const keys = mapOf(fields<SavedKey>({ created: revision, changed: revision }));
  return fields<SavedEtcd>({ commit: index, log: listOf(fields({ index })), keys })(data);
}

const host = fields<SavedHost>({
  ip: text,
  zone: text,
  isOff: mark,
  clockSkewMs: between(-1e14, 1e14),
  fsyncUs: time,
  isDiskFull: mark,
  smallDisks: optional(mapOf(number)),
  files: mapOf(or(text, tuple(text, fileTime, optional(number)))),
  nodes: optional(mapOf(node)),
  logs: mapOf(texts),
  units: mapOf(unit),
  started: optional(texts),
  frozen: optional(texts),
  stalled: optional(texts),
  runtime: optional(runtime),
  network: optional(network),
  etcd: optional(mapOf(and(etcd, indexesFit))),
  undoneEdits: optional(fields({})),
  mounts: optional(mapOf(fields({ host: text, path: text, device: text, type: text }))),
  tmpfs: optional(texts),
  cpuUs: optional(number),
  processes: optional(mapOf(fields<SavedProcess>({ program: text, version: number, data: text, checksum: number }))),
});

const scalings = listOf(fields({ replicas: number, atMs: number }));
const samples = listOf(fields({ load: number, replicas: number, atMs: number }));

const countdowns = fields<SavedCountdowns>({
  kills: optional(mapOf(number)),
  evictions: optional(mapOf(fields({ uid: text, dueMs: number }))),
  autoscalers: optional(mapOf(fields({ wishes: scalings, changes: scalings, samples: optional(samples) }))),
  unneededNodes: optional(mapOf(number)),
});

const exec = fields<SavedExec>({
  host: text,
  process: text,
  title: text,
  container: text,
  id: count,
  program: text,
  args: texts,
  stdin: optional(text),
  keepsStdin: flag,
  tty: flag,
  isProbe: mark,
});

const limit = fields<MetLimit>({
  text,
  host: text,
  process: text,
  log: text,
  at: time,
  client: optional(text),
  isOver: mark,
  object: optional(fields({ kind: text, namespace: text, name: text, uid: text })),
  isEvent: mark,
  isExpected: mark,
  setting: optional(fields({ program: text, isFatal: flag })),
});

export const image = fields<SavedState>({
  atUs: time,
  startMs: optional(date),
  hosts: mapOf(host),
  links: mapOf(fields({ cut: mark, extraUs: optional(time), loss: optional(between(0, 1)) })),
  faults: listOf(fields({ fault, atUs: time, number: optional(count) })),
  isInitializing: mark,
  nextCall: optional(count),
  backOffs: optional(mapOf(fields({ restart: tuple(number, number), pull: tuple(number, number, text) }))),
  readyStatic: optional(texts),
  hooks: optional(texts),
  countdowns: optional(mapOf(countdowns)),
  execs: optional(listOf(exec)),
  limits: optional(listOf(limit)),
});
