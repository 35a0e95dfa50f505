/**
 * prometheus-operator: creates a StatefulSet with its configuration for each Prometheus and Alertmanager, and again whenever a monitor or rule changes.
 * Models prometheus-operator/prometheus-operator v0.93.
 *
 * Changes put keys into a work queue, and each key is a task (`k8s/client/steps.ts`). `plan.ts` computes the wanted objects from the caches; the task
 * applies them and then writes the status. No custom resource is reconciled before all caches are complete.
 */

import type { KubeList, KubeObject, Pod, StatefulSet } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient, handleApiClientEvent, inClusterConfig } from '../../k8s/client/api-client.ts';
import { type Caches, type Delta, defineInformers } from '../../k8s/client/informer.ts';
import { reportLimit } from '../../k8s/client/object-limit.ts';
import {
  api,
  apiObject,
  atOnce,
  runTask,
  type Steps,
  StepsFailed,
  type Tasks,
  taskAnswered,
} from '../../k8s/client/steps.ts';
import {
  add,
  addRateLimited,
  createWorkQueue,
  done,
  forget,
  take,
  WORK_DUE,
  type WorkDueEvent,
  type WorkQueue,
} from '../../k8s/client/work-queue.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { type ContextArgs, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { reviewRule } from './admission.ts';
import { syncKubelets } from './kubelets.ts';
import { log } from './log.ts';
import { type AlertmanagerObject, GROUP, type Instance, MANAGER, type Monitor, type PrometheusObject, type PrometheusRule, pathOf } from './objects.ts'; // biome-ignore format: one import
import { type Options, readOptions } from './options.ts';
import { type Plan, planAlertmanager, planPrometheus, type Watched } from './plan.ts';
import { InvalidSettings } from './references.ts';
import { ensure, ensureSet, warn } from './requests.ts';
import { type SyncOutcome, statusOf } from './status.ts';
import { IDLE_RESOURCES, limitOf } from './unsimulated.ts';

type CachedObjects = {
  prometheuses: PrometheusObject;
  alertmanagers: AlertmanagerObject;
  servicemonitors: Monitor;
  podmonitors: Monitor;
  prometheusrules: PrometheusRule;
  statefulsets: StatefulSet;
  secrets: KubeObject;
  configmaps: KubeObject;
  namespaces: KubeObject;
  /** Resources on which it does not act. It watches them to say so. */
  [path: `/${string}`]: KubeObject;
};

const informers = defineInformers<CachedObjects>({
  prometheuses: { path: `/apis/${GROUP}/v1/prometheuses` },
  alertmanagers: { path: `/apis/${GROUP}/v1/alertmanagers` },
  servicemonitors: { path: `/apis/${GROUP}/v1/servicemonitors` },
  podmonitors: { path: `/apis/${GROUP}/v1/podmonitors` },
  prometheusrules: { path: `/apis/${GROUP}/v1/prometheusrules` },
  statefulsets: { path: '/apis/apps/v1/statefulsets', query: { labelSelector: `managed-by=${MANAGER}` } },
  secrets: { path: '/api/v1/secrets' },
  configmaps: { path: '/api/v1/configmaps' },
  namespaces: { path: '/api/v1/namespaces' },
});

interface Operator {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  options: Options | undefined;
  client: ApiClient | undefined;
  readonly caches: Caches<CachedObjects>;
  readonly queue: WorkQueue;
  readonly tasks: Tasks;
  /** Results of the last reconciliations, by `prometheuses monitoring/k8s`. */
  readonly outcomes: Map<string, SyncOutcome>;
}

type Ctx = Context<Operator, Io>;
type OperatorEvent = HttpEvent | WorkDueEvent | { readonly type: 'PREPARED' };
type Args = ContextArgs<Operator>;

const KUBELETS = 'kubelets';
const IDLE = 'idle resources';
const PREPARE = 'prepare';

const prometheusOperatorMachine = setup({
  types: {} as { context: Ctx; events: OperatorEvent },
  actions: { start, watch, work, exitCleanly },
}).createMachine({
  id: 'prometheus-operator',
  description: 'Creates the StatefulSet and the configuration of each Prometheus and Alertmanager.',
  context: givenByKernel,
  initial: 'Starting',
  on: { SIGTERM: { actions: 'exitCleanly' }, '*': { actions: 'work' } },
  states: {
    Starting: {
      description: 'Checks that its custom resources are installed.',
      entry: 'start',
      on: { PREPARED: 'Working' },
    },
    Working: {
      description: 'Reconciles each Prometheus and Alertmanager when it or a monitor, rule or Secret changes.',
      entry: 'watch',
    },
  },
});

export const prometheusOperatorProgram: Program = {
  name: MANAGER,
  cpu: { idleMillis: 1, eventUs: 500 },
  machine: prometheusOperatorMachine,
  init: ({ args, env }): Operator => ({
    args,
    env,
    options: undefined,
    client: undefined,
    caches: informers.create(),
    queue: createWorkQueue(MANAGER),
    tasks: new Map(),
    outcomes: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const options = readOptions(me.args);
  if (typeof options === 'string') {
    io.log(options);
    io.exit(2);
    return;
  }
  me.options = options;
  log(io, 'info', 'cmd/operator/main.go:289', 'Starting Prometheus Operator', { version: '(version=0.93.1)' });
  const found = inClusterConfig(io, me.env, 'PrometheusOperator/0.93.1');
  if (!found.ok) {
    log(io, 'error', 'cmd/operator/main.go:318', 'failed to create Kubernetes client configuration', {
      err: found.error,
    });
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 100, 100);
  const [certificate, key] = options.tls?.map((path) => io.readFile(path)) ?? [];
  const missing = options.tls?.find((path) => io.readFile(path) === undefined);
  if (missing !== undefined) {
    const err = `open ${missing}: no such file or directory`;
    log(io, 'error', 'cmd/operator/main.go:790', 'failed to create web server', { err });
    io.exit(1);
    return;
  }
  io.listen(options.port, certificate === undefined ? {} : { tls: { certificate, key, clientAuth: 'none' } });
  prepare(me, io);
}

function prepare(me: Operator, io: Io): void {
  const outcome = runTask(me.tasks, PREPARE, checkResources, io, me.client);
  if (outcome === undefined) return;
  if (outcome.ok) {
    for (const resource of outcome.value) {
      const what = `resource "${resource}" (group: "${GROUP}/v1") not installed in the cluster`;
      log(io, 'warn', 'cmd/operator/main.go:83', what);
    }
    if (outcome.value.length === 0 || me.options?.kubelets !== undefined) {
      io.raise({ type: 'PREPARED' });
      return;
    }
    const why = 'no controller can be started, check the RBAC permissions of the service account';
    log(io, 'error', 'cmd/operator/main.go:736', why);
  } else
    log(io, 'error', 'cmd/operator/main.go:332', 'failed to request Kubernetes server version', { err: outcome.error });
  io.exit(1);
}

/** @returns the custom resources that are missing */
function* checkResources(): Steps<readonly string[]> {
  yield* apiObject({ method: 'GET', path: '/version' });
  const installed = yield* resourcesIn('v1');
  return ['prometheuses', 'alertmanagers'].filter((wanted) => !installed.includes(wanted));
}

function* resourcesIn(version: string): Steps<readonly string[]> {
  const found = yield* api<{ readonly resources?: readonly { readonly name: string }[] }>({
    method: 'GET',
    path: `/apis/${GROUP}/${version}`,
  });
  const { resources = [] } = found.ok ? found.body : {};
  return resources.map(({ name }) => name);
}

function watch({ context: { me, io } }: Args): void {
  const { client, options } = me;
  if (client === undefined || options === undefined) return;
  informers.start(me.caches, client, io);
  if (options.kubelets !== undefined) add(me.queue, KUBELETS);
  add(me.queue, IDLE);
}

function work({ context: { me, io }, event }: ActionArgs<Operator, OperatorEvent>): void {
  const { client } = me;
  if (event.type === 'REQUEST') io.reply(event.call, reviewRule(event.body) ?? { status: 200, body: metrics(me) });
  if (client === undefined || handleApiClientEvent(client, io, event)) return;
  const task = taskAnswered(me.tasks, event);
  if (task === PREPARE) prepare(me, io);
  else if (task !== undefined) {
    if (task !== '') continueTask(me, io, task);
  } else if (event.type === WORK_DUE) add(me.queue, event.key);
  else
    informers.event(me.caches, client, io, event, (cache, delta) => {
      renewLimit(io, delta);
      onChange(me, cache, delta);
    });
  for (let key = nextKey(me); key !== undefined; key = nextKey(me)) continueTask(me, io, key);
}

function renewLimit(io: Io, { type, object, old }: Delta): void {
  const { generation, uid = '' } = object.metadata;
  if (!object.apiVersion.startsWith(`${GROUP}/`) || (type === 'updated' && old?.metadata.generation === generation))
    return;
  io.endLimits(uid);
  const limit = type === 'deleted' ? undefined : limitOf(object);
  if (limit !== undefined) reportLimit(io, object, limit);
}

/** Only those that are installed. */
function* followIdleResources({ caches, client }: Operator, io: Io): Steps<void> {
  for (const [version, idle] of Object.entries(IDLE_RESOURCES)) {
    const installed = yield* resourcesIn(version);
    for (const name of idle.filter((each) => installed.includes(each)))
      yield* atOnce(() => client && informers.follow(caches, `/apis/${GROUP}/${version}/${name}`, client, io));
  }
}

function metrics({ outcomes }: Operator): string {
  const all = [...outcomes.values()];
  const count = (isOk: boolean) => all.filter(({ ok }) => ok === isOk).length;
  return [
    'prometheus_operator_ready 1',
    `prometheus_operator_syncs{status="ok"} ${count(true)}`,
    `prometheus_operator_syncs{status="failed"} ${count(false)}`,
    '',
  ].join('\n');
}

/** Custom resources wait until all caches are complete. */
function nextKey({ queue, caches }: Operator): string | undefined {
  const isReady = informers.synced(caches);
  if (isReady || queue.ready[0] === KUBELETS) return take(queue);
  return undefined;
}

/** Queues what a change may concern: `sync prometheuses monitoring/k8s`, or only its status. */
function onChange({ queue, caches }: Operator, cache: keyof CachedObjects, { type, key, object, old }: Delta): void {
  const isSame =
    type === 'updated' &&
    old?.metadata.generation !== undefined &&
    old.metadata.generation === object.metadata.generation &&
    JSON.stringify([old.metadata.labels, old.metadata.annotations]) ===
      JSON.stringify([object.metadata.labels, object.metadata.annotations]);
  const all = (kind: 'alertmanagers' | 'prometheuses') =>
    [...caches[kind].objects.keys()].map((name) => `sync ${kind} ${name}`);
  switch (cache) {
    case 'prometheuses':
    case 'alertmanagers':
      if (!isSame) add(queue, `sync ${cache} ${key}`);
      return;
    case 'statefulsets': {
      const owner = object.metadata.ownerReferences?.find(({ controller }) => controller === true);
      const kind = owner?.kind === 'Prometheus' ? 'prometheuses' : 'alertmanagers';
      if (owner !== undefined)
        add(queue, `${isSame ? 'status' : 'sync'} ${kind} ${object.metadata.namespace}/${owner.name}`);
      return;
    }
    case 'secrets':
      for (const name of [...all('prometheuses'), ...all('alertmanagers')]) add(queue, name);
      return;
    default:
      if (!isSame) for (const name of all('prometheuses')) add(queue, name);
  }
}

/** Continues a task until it waits for an answer. */
function continueTask(me: Operator, io: Io, key: string): void {
  const { client, options, queue, tasks } = me;
  if (client === undefined || options === undefined) return;
  const outcome = runTask(tasks, key, () => stepsOf(me, io, options, key), io, client);
  if (outcome === undefined) return;
  const [verb = '', cache = '', name = ''] = key.split(' ');
  if (key === KUBELETS) {
    if (!outcome.ok) {
      const source = 'pkg/kubelet/controller.go:395';
      log(io, 'error', source, 'Failed to synchronize nodes', { component: 'kubelet_endpoints', err: outcome.error });
    }
    io.setTimer(KUBELETS, options.kubeletPeriodMs * MILLISECOND, { type: WORK_DUE, key });
  } else {
    if (verb === 'sync') {
      if (!outcome.ok) me.outcomes.set(`${cache} ${name}`, { ok: false, reason: '', message: outcome.error });
      add(queue, `status ${cache} ${name}`);
    }
    if (outcome.ok) forget(queue, key);
    else {
      log(io, 'error', 'pkg/operator/resource_reconciler.go:691', 'Unhandled Error', {
        err: `sync "${name}" failed: ${outcome.error}`,
      });
      addRateLimited(queue, io, key);
    }
  }
  done(queue, key);
}

function stepsOf(me: Operator, io: Io, options: Options, key: string): Steps<void> {
  const [verb, cache, name = ''] = key.split(' ');
  if (options.kubelets !== undefined && key === KUBELETS) return syncKubelets(options.kubelets);
  if (key === IDLE) return followIdleResources(me, io);
  const kind = cache === 'prometheuses' ? 'prometheuses' : 'alertmanagers';
  return verb === 'sync' ? sync(me, io, options, kind, name) : report(me, io, kind, name);
}

function* sync(
  me: Operator,
  io: Io,
  options: Options,
  kind: 'alertmanagers' | 'prometheuses',
  name: string,
): Steps<void> {
  const instance = yield* atOnce((): Instance | undefined => me.caches[kind].objects.get(name));
  if (instance === undefined || instance.metadata.deletionTimestamp !== undefined) {
    yield* atOnce(() => void me.outcomes.delete(`${kind} ${name}`));
    return;
  }
  const isPrometheus = kind === 'prometheuses';
  const component = isPrometheus ? 'prometheus-controller' : 'alertmanager-controller';
  const source = isPrometheus ? 'pkg/prometheus/server/operator.go:914' : 'pkg/alertmanager/operator.go:617';
  const logStep = (level: 'info' | 'warn', text: string) =>
    atOnce(() => log(io, level, source, text, { component, key: name }));
  yield* logStep('info', `sync ${isPrometheus ? 'prometheus' : 'alertmanager'}`);
  if (instance.spec.paused === true) {
    yield* logStep('info', 'no action taken (the resource is paused)');
    return;
  }
  const plan = yield* atOnce(() => planFor(me, options, instance));
  if (typeof plan === 'string') throw new StepsFailed(plan);
  const nowMs = yield* atOnce(() => io.wallMs());
  for (const rejected of plan.rejected) {
    yield* logStep('warn', `skipping object: ${rejected.why}`);
    yield* warn(rejected, nowMs);
  }
  const { namespace = '' } = instance.metadata;
  for (const object of plan.objects) {
    if (object.kind === 'StatefulSet') {
      yield* ensureSet(pathOf('apps/v1', 'statefulsets', namespace), object as StatefulSet);
    } else yield* ensure(pathOf('v1', `${object.kind.toLowerCase()}s`, namespace), object);
  }
  for (const { metadata } of plan.excess) {
    yield* api({ method: 'DELETE', path: pathOf('v1', 'configmaps', namespace, metadata.name) });
  }
  const { reason, message } = plan;
  yield* atOnce(() => void me.outcomes.set(`${kind} ${name}`, { ok: true, reason, message }));
}

/** @returns an error message if it cannot be planned */
function planFor(me: Operator, options: Options, instance: Instance): Plan | string {
  try {
    return instance.kind === 'Prometheus'
      ? planPrometheus(instance as PrometheusObject, watched(me), options)
      : planAlertmanager(instance as AlertmanagerObject, watched(me), options);
  } catch (problem) {
    if (problem instanceof InvalidSettings) return problem.message;
    throw problem;
  }
}

function watched({ caches }: Operator): Watched {
  return {
    find: (kind, key) => caches[kind === 'secret' ? 'secrets' : 'configmaps'].objects.get(key),
    monitors: [...caches.servicemonitors.objects.values(), ...caches.podmonitors.objects.values()],
    rules: [...caches.prometheusrules.objects.values()],
    namespaces: [...caches.namespaces.objects.values()],
    configMaps: [...caches.configmaps.objects.values()],
  };
}

function* report(me: Operator, io: Io, kind: 'alertmanagers' | 'prometheuses', name: string): Steps<void> {
  const [instance, set, outcome] = yield* atOnce(() => {
    const found: Instance | undefined = me.caches[kind].objects.get(name);
    const prefix = kind === 'prometheuses' ? 'prometheus' : 'alertmanager';
    const key = name.replace('/', `/${prefix}-`);
    const own = me.caches.statefulsets.objects.get(key);
    return [found, own, me.outcomes.get(`${kind} ${name}`)] as const;
  });
  if (instance === undefined || outcome === undefined) return;
  const { namespace = '', name: own } = instance.metadata;
  const labels = Object.entries(set?.spec.selector.matchLabels ?? {}).map(([label, value]) => `${label}=${value}`);
  const query = { labelSelector: labels.join(',') };
  const path = pathOf('v1', 'pods', namespace);
  const pods = set === undefined ? [] : (yield* apiObject<KubeList<Pod>>({ method: 'GET', path, query })).items;
  const nowMs = yield* atOnce(() => io.wallMs());
  const status = statusOf(instance, set, pods, outcome, nowMs);
  if (JSON.stringify(status) === JSON.stringify(instance.status)) return;
  const statusPath = `${pathOf(`${GROUP}/v1`, kind, namespace, own)}/status`;
  yield* apiObject({
    method: 'PATCH',
    path: statusPath,
    body: { status },
    contentType: 'application/merge-patch+json',
  });
}
