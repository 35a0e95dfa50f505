/**
 * Tigera's operator: installs Calico as the object Installation asks, and reports in TigeraStatus objects. Models tigera/operator v1.40.
 *
 * It creates the objects of Calico's manifest one after the other, and starts again from the first after an error. Nothing is installed while the IP
 * pools are invalid. The Installation owns everything except the pools.
 */

import { semanticEqual } from '../../k8s/api/equal.ts';
import { findKind } from '../../k8s/api/kinds.ts';
import { formatApiPath } from '../../k8s/api/path.ts';
import type { DaemonSet, KubeObject } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  inClusterConfig,
  readReply,
} from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import type { ReplyEvent, SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { formatTime } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { type ContextArgs, clientEvent, exitCleanly } from '../shared/program.ts';
import { ignoredFields, poolsOfInstallation } from './installation.ts';
import { GET_KUBEADM_CONFIG, podSubnetIn } from './pod-subnet.ts';
import { GROUP } from './pools.ts';

export interface Manifests {
  /** Of all custom resources. */
  definitions(): KubeObject[];
  calico(): KubeObject[];
}

interface Operator {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  /** Range of all pods; undefined until kubeadm's configuration has been read, '' if there is none. */
  range: string | undefined;
  readonly caches: Caches<Watched>;
  /** Objects that it still has to create, in this order. */
  missing: readonly KubeObject[];
  /** Objects that it has created or found since `missing` was last empty. */
  found: readonly KubeObject[];
  hasStarted: boolean;
  /** Why it cannot install Calico. */
  problem: string;
  /** The fields of the Installation that it has last logged as not simulated. */
  ignored: string;
}

type Ctx = Context<Operator, Io>;
type OperatorEvent = SystemEvent<typeof RANGE | typeof CREATED | typeof WRITTEN> | { readonly type: typeof RETRY };
type Args = ContextArgs<Operator>;

const OPERATOR = '/apis/operator.tigera.io/v1';
type Watched = { installations: KubeObject; statuses: KubeObject; pools: KubeObject; daemonsets: DaemonSet };

const informers = defineInformers<Watched>({
  installations: { path: `${OPERATOR}/installations` },
  statuses: { path: `${OPERATOR}/tigerastatuses` },
  pools: { path: `/apis/${GROUP}/ippools` },
  daemonsets: { path: '/apis/apps/v1/namespaces/calico-system/daemonsets' },
});

const RANGE = 'range';
const CREATED = 'created';
const WRITTEN = 'written';
const RETRY = 'RETRY';
const RETRY_US = 5 * SECOND;

export function defineTigeraOperator(manifests: Manifests): Program {
  const machine = setup({
    types: {} as { context: Ctx; events: OperatorEvent },
    actions: {
      start: (args) => start(args, manifests),
      install: ({ context: { me, io } }) => converge(me, io, manifests),
      work: (args) => work(args, manifests),
      retry: ({ context: { me, io } }) => createNext(me, io),
      exitCleanly,
    },
    guards: { isSynced: ({ context: { me } }) => me.range !== undefined && informers.synced(me.caches) },
  }).createMachine({
    id: 'tigera-operator',
    description: 'Installs Calico as the Installation object specifies.',
    context: givenByKernel,
    initial: 'Starting',
    on: { SIGTERM: { actions: 'exitCleanly' }, [RETRY]: { actions: 'retry' }, '*': { actions: 'work' } },
    states: {
      Starting: {
        description: "Reads kubeadm's pod subnet and waits for its caches.",
        entry: 'start',
        always: { guard: 'isSynced', target: 'Running' },
      },
      Running: {
        description: "Creates Calico's IP pools and workloads, and reports their state in TigeraStatus objects.",
        entry: 'install',
      },
    },
  });
  return {
    name: 'tigera-operator',
    cpu: { idleMillis: 1, eventUs: 300 },
    machine,
    init: ({ args, env }): Operator => ({
      args,
      env,
      client: undefined,
      range: undefined,
      caches: informers.create(),
      missing: [],
      found: [],
      hasStarted: false,
      problem: '',
      ignored: '',
    }),
  };
}

function log(io: Io, level: 'info' | 'error', logger: string, msg: string): void {
  io.log(JSON.stringify({ level, ts: formatTime(io.wallMs()), logger, msg }));
}

function start({ context: { me, io } }: Args, manifests: Manifests): void {
  log(io, 'info', 'setup', 'Version: v1.40.3');
  const found = inClusterConfig(io, me.env, 'operator');
  if (!found.ok) {
    log(io, 'error', 'setup', found.error);
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 20, 30);
  apiRequest(me.client, io, GET_KUBEADM_CONFIG, RANGE);
  if (me.args.some((arg) => /^--?manage-crds(=true)?$/.test(arg))) create(me, io, manifests.definitions());
  informers.start(me.caches, me.client, io);
}

function work({ context, event }: ActionArgs<Operator, OperatorEvent>, manifests: Manifests): void {
  const { me, io } = context;
  if (event.type === 'REPLY' && event.tag === CREATED) {
    onCreated(me, io, event);
    return;
  }
  if (event.type === 'REPLY' && event.tag === RANGE) me.range = podSubnetIn(event) ?? '';
  let isChanged = false;
  clientEvent(informers, context, event, (name, { type, object }) => {
    isChanged = true;
    // The operator recreates calico-node when it is deleted.
    if (name === 'daemonsets' && type === 'deleted' && object.metadata.name === 'calico-node') me.hasStarted = false;
  });
  if (isChanged) converge(me, io, manifests);
}

/** Installs Calico once its IP pools are valid. */
function converge(me: Operator, io: Io, manifests: Manifests): void {
  const { caches, range } = me;
  const installation = caches.installations.objects.get('default');
  if (range === undefined || !informers.synced(caches) || installation === undefined) return;
  logIgnoredFields(me, io, installation);
  const pools = poolsOfInstallation(installation, range);
  const problem = typeof pools === 'string' ? pools : '';
  if (problem !== me.problem && problem !== '') log(io, 'error', 'controller_ippool', problem);
  me.problem = problem;
  report(me, io, 'ippools', problem, '');
  if (typeof pools === 'string') {
    report(me, io, 'calico', 'waiting for enabled IP pools to be created', '');
    return;
  }
  for (const pool of pools) updatePool(me, io, pool);
  if (!me.hasStarted) {
    me.hasStarted = true;
    create(me, io, [...pools, ...manifests.calico().map((object) => ownedBy(installation, object))]);
  }
  const { desiredNumberScheduled = 0, numberReady = 0 } =
    caches.daemonsets.objects.get('calico-system/calico-node')?.status ?? {};
  const awaited = desiredNumberScheduled - numberReady;
  const progress = `DaemonSet "calico-system/calico-node" is not available (awaiting ${awaited} nodes)`;
  report(me, io, 'calico', '', desiredNumberScheduled > 0 && awaited === 0 ? '' : progress);
}

function logIgnoredFields(me: Operator, io: Io, installation: KubeObject): void {
  const ignored = ignoredFields(installation).join(', ');
  if (ignored === me.ignored) return;
  me.ignored = ignored;
  io.endLimits();
  if (ignored !== '') log(io, 'info', 'controller_installation', `not simulated: ${ignored} of the Installation`);
}

/** The garbage collector removes Calico when its Installation is deleted. The IP pools stay. */
function ownedBy({ apiVersion, kind, metadata: { name, uid = '' } }: KubeObject, object: KubeObject): KubeObject {
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }];
  return { ...object, metadata: { ...object.metadata, ownerReferences } };
}

function updatePool({ client, caches }: Operator, io: Io, pool: KubeObject): void {
  const { name } = pool.metadata;
  const known = caches.pools.objects.get(name);
  if (client === undefined || known === undefined || semanticEqual(known['spec'], pool['spec'])) return;
  const contentType = 'application/merge-patch+json';
  const body = { spec: pool['spec'] };
  apiRequest(client, io, { method: 'PATCH', path: `/apis/${GROUP}/ippools/${name}`, body, contentType }, WRITTEN);
}

function create(me: Operator, io: Io, objects: readonly KubeObject[]): void {
  const isIdle = me.missing.length === 0;
  me.missing = [...me.missing, ...objects];
  if (isIdle) createNext(me, io);
}

function createNext({ client, missing: [body] }: Operator, io: Io): void {
  if (client === undefined || body === undefined) return;
  const { namespace } = body.metadata;
  const kind = findKind(body.kind);
  const path =
    kind === undefined
      ? `/apis/${GROUP}/ippools`
      : formatApiPath({ group: kind.group, version: kind.version, resource: kind.plural, namespace });
  apiRequest(client, io, { method: 'POST', path, body }, CREATED);
}

function onCreated(me: Operator, io: Io, event: ReplyEvent): void {
  const reply = readReply(event);
  if (reply.ok || /already exists/.test(reply.error)) {
    me.found = me.missing.length === 1 ? [] : [...me.found, ...me.missing.slice(0, 1)];
    me.missing = me.missing.slice(1);
    createNext(me, io);
    return;
  }
  log(io, 'error', 'controller_installation', reply.error);
  // It starts again, because what it has found may have been the terminating namespace of a previous Installation.
  me.missing = [...me.found, ...me.missing];
  me.found = [];
  io.setTimer(RETRY, RETRY_US, { type: RETRY });
}

/** Writes a TigeraStatus if it has changed. @param problem  it is degraded  @param progress  it is progressing */
function report({ client, caches }: Operator, io: Io, name: string, problem: string, progress: string): void {
  const installation = caches.installations.objects.get('default');
  if (client === undefined || installation === undefined) return;
  const known = caches.statuses.objects.get(name);
  if (known === undefined) {
    const body = ownedBy(installation, {
      apiVersion: 'operator.tigera.io/v1',
      kind: 'TigeraStatus',
      metadata: { name },
      spec: {},
    });
    apiRequest(client, io, { method: 'POST', path: `${OPERATOR}/tigerastatuses`, body }, WRITTEN);
    return;
  }
  const before = (known['status'] as { readonly conditions?: readonly Condition[] } | undefined)?.conditions ?? [];
  const isDone = problem === '' && progress === '';
  const conditions = [
    conditionOf('Available', isDone, isDone ? 'All objects available' : ''),
    conditionOf('Progressing', progress !== '', progress),
    conditionOf('Degraded', problem !== '', problem),
  ].map((condition) => {
    const old = before.find(({ type }) => type === condition.type);
    const isSame = old?.status === condition.status;
    return { ...condition, lastTransitionTime: isSame ? old.lastTransitionTime : formatTime(io.wallMs()) };
  });
  if (semanticEqual(conditions, before)) return;
  const path = `${OPERATOR}/tigerastatuses/${name}/status`;
  const contentType = 'application/merge-patch+json';
  apiRequest(client, io, { method: 'PATCH', path, body: { status: { conditions } }, contentType }, WRITTEN);
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message: string;
  readonly lastTransitionTime?: string;
}

function conditionOf(type: string, isTrue: boolean, message: string): Condition {
  return { type, status: isTrue ? 'True' : 'False', message };
}
