/** `serve`: runs a cluster in real time for real kubectl, helm and client libraries. */

import { join, resolve } from 'node:path';
import { quotePath } from '../../../platform/path.ts';
import { bootWithAddons } from '../../../shell/boot/booted-world.ts';
import {
  afterTrial,
  type ClusterSpec,
  createWorld,
  TRIAL_SEED,
  type World,
  worldAfterBoot,
} from '../../../sim/cluster/world.ts';
import { reportCrashes } from '../../../ui/cluster/crash-report.ts';
import { progressDirectory, scratchFolder } from '../../nodejs/state-folder.ts';
import { HELM, KUBECTL } from '../../serve/context-name.ts';
import { isBun } from '../../serve/host.ts';
import { runInRealTime } from '../../serve/live-world.ts';
import { type Endpoint, type Served, serve, tidyUp } from '../../serve/serve.ts';
import { steerWorld } from '../../serve/steered-world.ts';
import { clusterFromFlags } from '../cluster-flags.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import type { ServedIncident } from '../incidents/serve.ts';
import { wholeNumber } from '../numbers.ts';
import { type Control, openControl } from '../serve-control.ts';
import { setVariables } from '../user-system.ts';
import { waitForEnd } from '../wait-for-end.ts';

const DEFAULT_PORT = 16_443;
/** Age of the cluster when it starts to serve: the time it takes to boot. */
const BOOT_MS = 60_000;
/** etcdctl has no contexts, and refuses `--endpoints` beside its variable. This flag keeps it from talking to a local etcd without our CA. */
const ETCDCTL_EXAMPLE = 'etcdctl --insecure-transport=false endpoint status';
const ETCD_LIMIT = 'not simulated: protobuf in etcd. Its clients get the objects of Kubernetes as JSON.';

export const runServe: CommandRun = async (parsed, context) => {
  if (isBun())
    return complain(context, 'serve needs Node, and this is Bun; run npx k8s-descompuesto serve.', exitStatus.failed);
  const { values, switches } = parsed;
  const isForProgram = switches.has('json');
  const numbers: Record<string, number> = {};
  for (const [name, low, high, usual] of [
    ['port', 0, 65_000, isForProgram ? 0 : DEFAULT_PORT],
    ['speed', 1, 1_000, 1],
    ['seed', 0, Number.MAX_SAFE_INTEGER, 1],
  ] as const) {
    const given = values.get(name);
    const value = given === undefined ? usual : wholeNumber(given, low, high);
    if (value === undefined)
      return complain(
        context,
        `--${name} takes a whole number from ${low} to ${high}, not ${JSON.stringify(given)}.`,
        exitStatus.usage,
      );
    numbers[name] = value;
  }
  const { port = 0, speed = 1, seed = 1 } = numbers;
  const opened = values.has('incident')
    ? await (await import('../incidents/serve.ts')).openServedIncident(parsed, context)
    : await openCluster(parsed, context, seed);
  if (typeof opened === 'string') return complain(context, opened, exitStatus.usage);
  const { world } = opened;
  // A served cluster is never rewound.
  world.stopKeyframes();
  const incident = 'ticket' in opened ? opened : undefined;
  const given = values.get('kubeconfig');
  const folders = scratchFolder(join(progressDirectory(context.environment), 'serve'));
  const directory = join(folders, String(process.pid));
  const options = {
    directory,
    kubeconfig: given === undefined ? undefined : resolve(given),
    etcd: switches.has('etcd'),
  };
  tidyUp(folders);
  const { ended, release } = waitForEnd(isForProgram);
  const start = async (first: number) => {
    const realTime = runInRealTime(world, speed);
    const steered = isForProgram || incident ? steerWorld(realTime) : undefined;
    return { steered, served: await serve({ ...options, live: steered ?? realTime, port: first }) };
  };
  let { steered, served } = await start(port);
  // The port was not chosen by the user, so pick another one.
  if (typeof served === 'string' && !values.has('port')) ({ steered, served } = await start(0));
  if (typeof served === 'string') {
    release();
    return complain(context, served, exitStatus.failed);
  }
  const control = steered && (await openControl(steered, incident?.routes));
  if (isForProgram && control) context.stdout.write(readyLine(served, control, directory, incident));
  else
    context.stdout.write(
      (control && incident ? incident.greeting(control) : '') + greeting(world.spec.name, served, context),
    );
  let isReported = false;
  served.live.onMove(() => {
    if (isReported || world.crashes.length === 0) return;
    isReported = true;
    context.stderr.write(reportCrashes(world, progressDirectory(context.environment), context.platform));
  });
  await ended;
  release();
  control?.close();
  const previous = served.close();
  if (previous !== undefined) context.stderr.write(farewell(served.kubeconfig, previous));
  return exitStatus.good;
};

/** @returns what is wrong, if a flag is not valid */
async function openCluster(parsed: Parsed, context: CommandContext, seed: number): Promise<{ world: World } | string> {
  if (parsed.values.has('level') || parsed.values.has('area')) return '--level and --area belong to --incident SEED.';
  if (parsed.values.has('catalogue')) return '--catalogue belongs to --incident SEED.';
  const spec = clusterFromFlags(parsed, context, Date.now() - BOOT_MS);
  if (typeof spec === 'string') return spec;
  const world = await bootedByNow(spec, seed);
  // Clients compute ages from their own clock, so the cluster's clock must match it.
  world.runUntil((Date.now() - world.kernel.state.startMs) * 1_000);
  return { world };
}

/** A cluster whose boot has ended before the present time. A copy need not boot again if its trial did so. */
async function bootedByNow(spec: ClusterSpec, seed: number): Promise<World> {
  const trial = afterTrial(spec);
  const trialMs = (trial?.state.now ?? 0) / 1_000;
  if (trial && seed === TRIAL_SEED && trial.state.startMs + trialMs <= Date.now())
    return worldAfterBoot(spec, seed, trial);
  const world = createWorld({ ...spec, startMs: Date.now() - Math.max(BOOT_MS, trialMs) }, seed);
  await bootWithAddons(world);
  return world;
}

function greeting(name: string, { kubeconfig, endpoints, etcd }: Served, { environment }: CommandContext): string {
  const setUp = setVariables({ KUBECONFIG: kubeconfig, ...etcd?.settings }, environment).map(
    ({ shell, commands }, index) =>
      `${index === 0 ? `In another terminal${shell ? `, with ${shell}` : ''}` : `Or with ${shell}`}:\n${indented(commands)}`,
  );
  const examples = [`${KUBECTL} get nodes`, `${HELM} list`, ...(etcd === undefined ? [] : [ETCDCTL_EXAMPLE])];
  return `The cluster ${name} is ready:
${listOf(endpoints)}${etcd === undefined ? '' : `Its etcd:\n${listOf(etcd.endpoints)}${ETCD_LIMIT}\n`}
${setUp.join('')}Then always name the context, so that you cannot reach a real cluster:
${indented(examples)}
Ctrl-C ends it.
`;
}

function farewell(kubeconfig: string, previous: string): string {
  const back = `kubectl --kubeconfig ${quotePath(kubeconfig)} config use-context ${previous === '' ? 'NAME' : quotePath(previous)}`;
  return `The cluster has ended. So that no command reaches a real cluster by mistake, kubectl fails until you choose a context:\n${indented([back])}`;
}

/** docs/FORMATS.md promises its fields. */
function readyLine(
  { kubeconfig, endpoints, etcd }: Served,
  { address, token, agentToken }: Control,
  directory: string,
  incident?: ServedIncident,
): string {
  const [ca, certificate, key] = ['ca.crt', 'client.crt', 'client.key'].map((name) => join(directory, name));
  const server = endpoints[0]?.server;
  return `${JSON.stringify({ kubeconfig, control: address, token, server, ca, certificate, key, etcd: etcd?.settings, ...(incident && { ticket: incident.ticket, catalogue: incident.catalogueMark, agentToken }) })}\n`;
}

function listOf(endpoints: readonly Endpoint[]): string {
  return indented(endpoints.map(({ name, server }) => `${name.padEnd(6)} ${server}`));
}

function indented(lines: readonly string[]): string {
  return lines.map((line) => `  ${line}\n`).join('');
}
