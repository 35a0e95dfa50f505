/**
 * longhorn-manager, whose subcommands are four programs: `daemon` on every node, `deploy-driver`, which installs the CSI driver, the driver
 * itself (`csi`), and `uninstall`.
 *
 * Each subcommand is one task (`k8s/client/steps.ts`), and the driver runs a task for each call. Volumes, replicas and nodes are stored as custom
 * resources, so the process can start again at any time.
 * @source longhorn/longhorn-manager:app/daemon.go, app/driver.go, app/csi.go
 */

import { uuidOf } from '../../k8s/api/hash.ts';
import type { ConfigMap, KubeObject } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient, handleApiClientEvent, inClusterConfig } from '../../k8s/client/api-client.ts';
import { defineInformers, type InformerSet } from '../../k8s/client/informer.ts';
import { logrus } from '../../k8s/client/logrus.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import {
  api,
  apiObject,
  atOnce,
  runTask,
  type Steps,
  StepsFailed,
  sleep,
  taskAnswered,
} from '../../k8s/client/steps.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { objects, text } from '../../lib/fields.ts';
import { flagTable, flagText, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { loadYaml } from '../../lib/yaml/load.ts';
import { type CsiServerEvent, type DriverMemory, driverEvent, newDriver } from '../csi/driver.ts';
import { jsonLine } from '../shared/http.ts';
import { type ContextArgs, exitCleanly } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { longhornDriver } from './csi-driver.ts';
import { CLASSES, CONFIRMATION, longhornPath } from './objects.ts';
import { driverObjects } from './sidecars.ts';
import { uninstall } from './uninstall.ts';

interface Manager {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  flags: ParsedFlags | undefined;
  client: ApiClient | undefined;
  readonly driver: DriverMemory;
  readonly caches: InformerSet<'configmaps' | 'nodes'>;
}

type Args = ContextArgs<Manager>;

const PORTS = { api: 9_500, webhook: 9_502, recovery: 9_503 };
const TASK = 'main';
const CLASS_TASK = 'class';
const APPLIED = 'longhorn.io/last-applied-configmap';
const NO_API = { status: 501, body: 'not simulated: the API of longhorn-manager\n' };
const NO_REPAIR = 'not simulated: how Longhorn marks and rebuilds the replicas on a lost node';

const informers = defineInformers({
  configmaps: { path: '/api/v1/configmaps', query: { fieldSelector: 'metadata.name=longhorn-storageclass' } },
  nodes: { path: '/api/v1/nodes' },
});

const FLAGS = flagTable({
  string:
    'engine-image instance-manager-image share-manager-image backing-image-manager-image support-bundle-manager-image manager-image service-account manager-url kubelet-root-dir nodeid endpoint drivername',
  bool: 'upgrade-version-check force',
});

export const longhornManagerProgram: Program = {
  name: 'longhorn-manager',
  cpu: { idleMillis: 2, eventUs: 500 },
  machine: plainServer<Manager, CsiServerEvent>({
    id: 'longhorn-manager',
    description:
      "Registers a node's disk, installs or runs the CSI driver, or uninstalls Longhorn, depending on its subcommand.",
    start,
    on: { SIGTERM: exitCleanly, '*': work },
  }),
  init: ({ args, env }): Manager => ({
    args,
    env,
    flags: undefined,
    client: undefined,
    driver: newDriver(),
    caches: informers.create(),
  }),
};

function commandOf({ args }: Manager): string {
  return args.find((argument) => !argument.startsWith('-')) ?? '';
}

function start({ context: { me, io } }: Args): void {
  const command = commandOf(me);
  const read = parseFlags(FLAGS, me.args.slice(me.args.indexOf(command) + 1));
  if (!read.ok) {
    io.log(`Incorrect Usage: ${read.error}`);
    io.exit(1);
    return;
  }
  me.flags = read.flags;
  const found = inClusterConfig(io, me.env, 'longhorn-manager');
  if (!found.ok) {
    logrus(io, 'fatal', `Error starting manager: failed to get client config: ${found.error}`);
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 50, 100);
  if (command === 'csi') {
    io.listenAt(flagText(read.flags, 'endpoint').replace(/^unix:\/\//, ''));
    logrus(io, 'info', `Listening for connections on address: ${flagText(read.flags, 'endpoint')}`);
    return;
  }
  if (command === 'daemon') {
    serve(io);
    informers.startIn(namespaceOf(me), me.caches, me.client, io, ['configmaps']);
    informers.follow(me.caches, 'nodes', me.client, io);
  }
  run(me, io);
}

/** The API, and the webhook whose readiness the kubelet probes. */
function serve(io: Io): void {
  const cn = 'longhorn-admission-webhook.longhorn-system.svc';
  const pair = selfSigned(io, { subject: { cn }, sans: [cn], years: 10 });
  io.listen(PORTS.api);
  io.listen(PORTS.recovery);
  io.listen(PORTS.webhook, { tls: { ...pair, clientAuth: 'none' } });
}

function work({ context: { me, io }, event }: ActionArgs<Manager, CsiServerEvent>): void {
  const { client, flags, driver } = me;
  if (client === undefined || flags === undefined || handleApiClientEvent(client, io, event)) return;
  if (commandOf(me) === 'csi') {
    driverEvent(driver, longhornDriver, { io, client, node: flagText(flags, 'nodeid') }, event);
  } else if (event.type === 'REQUEST') {
    io.reply(event.call, /^\/v1(\/healthz)?$/.test(text(event.body, 'path')) ? jsonLine(200, {}) : NO_API);
  } else {
    const task = taskAnswered(driver.tasks, event);
    if (task === TASK) run(me, io);
    else if (task === CLASS_TASK) replaceClass(me, io);
    else
      informers.event(me.caches, client, io, event, (name, { type, object }) => {
        if (name === 'nodes' && isLost(object)) io.meetLimit(NO_REPAIR);
        if (name === 'nodes' || type !== 'updated') return;
        driver.tasks.delete(CLASS_TASK);
        replaceClass(me, io);
      });
  }
}

function isLost(node: KubeObject): boolean {
  return objects(node, 'status', 'conditions').some(({ type, status }) => type === 'Ready' && status === 'Unknown');
}

function namespaceOf({ env }: Manager): string {
  return env['POD_NAMESPACE'] ?? env['LONGHORN_NAMESPACE'] ?? 'longhorn-system';
}

function run(me: Manager, io: Io): void {
  const command = commandOf(me);
  const steps = () =>
    command === 'daemon' ? register(me, io) : command === 'uninstall' ? uninstall(namespaceOf(me)) : deploy(me, io);
  const done = runTask(me.driver.tasks, TASK, steps, io, me.client);
  if (done?.ok === false) {
    const doing = command === 'daemon' ? 'Error starting manager: ' : 'Error deploying driver: ';
    logrus(io, 'fatal', `${command === 'uninstall' ? '' : doing}${done.error}`);
    io.exit(1);
  } else if (done !== undefined && command === 'uninstall') {
    logrus(io, 'info', 'Uninstallation completed');
    io.exit(0);
  }
}

function replaceClass(me: Manager, io: Io): void {
  const done = runTask(me.driver.tasks, CLASS_TASK, () => syncClass(namespaceOf(me)), io, me.client);
  if (done?.ok === false) logrus(io, 'error', `Failed to sync ConfigMap: ${done.error}`);
}

/** Announces the node's disk, and creates the StorageClass and the settings from their ConfigMaps. */
function* register(me: Manager, io: Io): Steps<void> {
  const { env } = me;
  const namespace = namespaceOf(me);
  const name = env['NODE_NAME'] ?? io.host;
  const metadata = { name, namespace };
  const data = env['LONGHORN_DATA_PATH'] ?? '/var/lib/longhorn/';
  yield* atOnce(() => prepareDisk(io, data.replace(/\/$/, '')));
  const disks = { 'default-disk': { path: data, allowScheduling: true } };
  const node = {
    apiVersion: 'longhorn.io/v1beta2',
    kind: 'Node',
    metadata,
    spec: { name, allowScheduling: true, disks },
  };
  yield* ensure(longhornPath(namespace, 'nodes'), node);
  const conditions = ['Ready', 'Schedulable'].map((type) => ({ type, status: 'True' }));
  const path = `${longhornPath(namespace, 'nodes', name)}/status`;
  yield* api({ method: 'PATCH', path, body: { status: { conditions } }, contentType: 'application/merge-patch+json' });
  yield* syncClass(namespace);
  const defaults = yield* fileOf(namespace, 'default-setting');
  const others = (defaults.match(/^[\w-]+(?=:)/gm) ?? []).filter(
    (key) => key !== CONFIRMATION && key !== 'priority-class',
  );
  yield* atOnce(() => reportUnsimulated(io, 'longhorn-manager', others));
  const value = String(new RegExp(`^${CONFIRMATION}: "?true`, 'm').test(defaults));
  const setting = { apiVersion: node.apiVersion, kind: 'Setting', metadata: { name: CONFIRMATION, namespace }, value };
  yield* ensure(longhornPath(namespace, 'settings'), setting);
}

/** The only file of one of Longhorn's ConfigMaps. */
function* fileOf(namespace: string, name: string): Steps<string> {
  const path = `/api/v1/namespaces/${namespace}/configmaps/longhorn-${name}`;
  return (yield* apiObject<ConfigMap>({ method: 'GET', path })).data?.[`${name}.yaml`] ?? '';
}

/** A StorageClass cannot be changed, so it is replaced when its ConfigMap changes. */
function* syncClass(namespace: string): Steps<void> {
  const file = yield* fileOf(namespace, 'storageclass');
  const yaml = loadYaml(file);
  if (!yaml.ok) throw new StepsFailed(`yaml: ${yaml.error}`);
  const wanted = yaml.value as KubeObject;
  const path = `${CLASSES}/${wanted.metadata.name}`;
  const found = yield* api<KubeObject>({ method: 'GET', path });
  if (found.ok) {
    const { annotations, uid } = found.body.metadata;
    if (annotations?.[APPLIED] === file) return;
    yield* api({ method: 'DELETE', path, body: { preconditions: { uid } } });
  }
  const annotations = { ...wanted.metadata.annotations, [APPLIED]: file };
  yield* ensure(CLASSES, { ...wanted, metadata: { ...wanted.metadata, annotations } });
}

function prepareDisk(io: Io, path: string): void {
  const disk = { diskName: 'default-disk', diskUUID: uuidOf(io.host), diskDriver: '' };
  io.writeFile(`${path}/longhorn-disk.cfg`, JSON.stringify(disk));
  const directory = { kind: 'directory', mode: 0o755, uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() } as const;
  io.writeNode(`${path}/replicas`, directory);
}

function* deploy(me: Manager, io: Io): Steps<void> {
  const { env, flags } = me;
  const options = {
    namespace: namespaceOf(me),
    account: env['SERVICE_ACCOUNT'] ?? 'longhorn-service-account',
    managerImage: flagText(flags!, 'manager-image'),
    managerUrl: flagText(flags!, 'manager-url'),
    env,
  };
  yield* atOnce(() => logrus(io, 'info', 'Deploying CSI driver'));
  for (const object of driverObjects(options)) {
    const [group, plural] = object.kind === 'CSIDriver' ? ['storage.k8s.io', 'csidrivers'] : ['apps', pluralOf(object)];
    const scope = object.metadata.namespace === undefined ? '' : `/namespaces/${object.metadata.namespace}`;
    yield* atOnce(() => logrus(io, 'info', `Creating ${object.kind} ${object.metadata.name}`));
    yield* ensure(`/apis/${group}/v1${scope}/${plural}`, object);
  }
  yield* atOnce(() => logrus(io, 'info', 'CSI deployment done'));
}

function pluralOf({ kind }: KubeObject): string {
  return `${kind.toLowerCase()}s`;
}

/** Creates an object unless it exists. The API server may not serve its resource yet. */
function* ensure(path: string, body: KubeObject): Steps<void> {
  for (let tries = 0; ; tries++) {
    const created = yield* api({ method: 'POST', path, body });
    if (created.ok || created.status === 409) return;
    if (tries === 10) throw new StepsFailed(created.error);
    yield* sleep(2_000);
  }
}
