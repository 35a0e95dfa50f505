/**
 * Starts the scheduler from its flags, configuration file and kubeconfig, or reports the error with which kube-scheduler exits.
 * @source cmd/kube-scheduler/app/{server,options}
 */

import type { Io } from '../../kernel/io.ts';
import { flagBool, flagInt, flagMs, flagText, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { unsimulatedFlags } from '../../lib/flags/settings.ts';
import { durationMs } from '../../lib/time/time.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import { fieldErrorText, invalid } from '../api/field-error.ts';
import { uuidOf } from '../api/hash.ts';
import { createApiClient, inClusterConfig, loadKubeconfig } from '../client/api-client.ts';
import { klog, klogValue } from '../client/klog.ts';
import { createElection, electionProblem } from '../client/leader-election.ts';
import { createSeriesRecorder } from '../client/series-recorder.ts';
import { delegationProblem } from '../client/settings/common-checks.ts';
import { checkGates } from '../client/settings/feature-gates.ts';
import { programVersion } from '../client/settings/program-version.ts';
import { reportUnsimulated } from '../client/settings/unsimulated.ts';
import { DEFAULT_GATES, type KubeSchedulerConfiguration, profileError, resolveConfiguration } from './configuration.ts';
import { parseConfiguration, type SchedulerFile } from './configuration-file.ts';
import { SCHEDULER_FLAGS, schedulerFlags } from './flags.ts';
import type { FeatureGates } from './framework.ts';
import type { Scheduler } from './memory.ts';
import { newSchedulingQueue } from './queue/scheduling-queue.ts';

/** Initializes the state; on an error, logs it and ends the process. */
export function startUp(me: Scheduler, io: Io): void {
  const parsed = parseFlags(schedulerFlags, me.args);
  if (!parsed.ok) {
    io.log(`Error: ${parsed.error}`);
    io.exit(1);
    return;
  }
  const error = prepare(me, io, parsed.flags);
  if (error === undefined) return;
  klog(io, 'E', 'run.go:72', `"command failed" err=${klogValue(error)}`);
  me.client = undefined;
  io.exit(1);
}

function prepare(me: Scheduler, io: Io, flags: ParsedFlags): string | undefined {
  const switched = checkGates(flagText(flags, 'feature-gates').split(','), programVersion(me.imageTag, io));
  if (typeof switched === 'string') return switched;
  const given = readConfiguration(io, flagText(flags, 'config'));
  if (!given.ok) return given.error;
  reportUnsimulated(io, 'kube-scheduler', [
    ...unsimulatedFlags(SCHEDULER_FLAGS, flags),
    ...switched,
    ...given.unsimulated,
  ]);
  const gates = readGates(flagText(flags, 'feature-gates'));
  const resolved = resolveConfiguration(given.value, gates);
  if (!resolved.ok) return resolved.error;
  const { configuration } = resolved;
  for (const profile of configuration.profiles) {
    const complaint = profileError(profile);
    if (complaint !== undefined) return complaint;
  }
  const hasFile = flags.set.has('config');
  const path = hasFile ? (given.value.clientConnection?.kubeconfig ?? '') : flagText(flags, 'kubeconfig');
  const config =
    path === '' ? inClusterConfig(io, me.env, 'kube-scheduler') : loadKubeconfig(io, path, 'kube-scheduler');
  if (!config.ok) return config.error;
  const problem = delegationProblem(io, flags) ?? listenError(io, flags);
  if (problem !== undefined) return problem;
  const server = flagText(flags, 'master').replace(/^https?:\/\//, '') || config.config.server;
  const target = { ...config.config, server };
  me.settings = { flags, configuration: Object.freeze(configuration) };
  const { qps, burst } = given.value.clientConnection ?? {};
  me.client = hasFile
    ? createApiClient(target, qps || 50, burst || 100)
    : createApiClient(target, Number(flagText(flags, 'kube-api-qps')), flagInt(flags, 'kube-api-burst'));
  me.freeClient = createApiClient(target);
  me.queue = newSchedulingQueue(
    configuration.podInitialBackoffSeconds * SECOND,
    configuration.podMaxBackoffSeconds * SECOND,
    flagMs(flags, 'pod-max-in-unschedulable-pods-duration') * MILLISECOND,
  );
  for (const { schedulerName } of configuration.profiles) {
    me.recorders.set(schedulerName, createSeriesRecorder(schedulerName, io.hostname));
  }
  return elect(me, io, flags, given.value);
}

/** Sets up leader election. Flags set explicitly override the file, the file overrides the flags' defaults. @returns an error message */
function elect(me: Scheduler, io: Io, flags: ParsedFlags, given: KubeSchedulerConfiguration): string | undefined {
  const file = given.leaderElection;
  const isSet = (name: string) => flags.set.has(name);
  const wants =
    isSet('leader-elect') || file?.leaderElect === undefined ? flagBool(flags, 'leader-elect') : file.leaderElect;
  if (!wants) return undefined;
  const ms = (name: string, fromFile: string | undefined) =>
    isSet(name) || fromFile === undefined ? flagMs(flags, name) : (durationMs(fromFile) ?? flagMs(flags, name));
  const text = (name: string, fromFile: string | undefined) =>
    isSet(name) || !fromFile ? flagText(flags, name) : fromFile;
  const lock = text('leader-elect-resource-lock', file?.resourceLock);
  if (lock !== 'leases')
    return fieldErrorText(invalid('leaderElection.resourceLock', lock, 'resourceLock value must be "leases"'));
  const election = createElection(
    text('leader-elect-resource-name', file?.resourceName),
    `${io.hostname}_${uuidOf(`${io.random()}`)}`,
    ms('leader-elect-lease-duration', file?.leaseDuration),
    ms('leader-elect-renew-deadline', file?.renewDeadline),
    ms('leader-elect-retry-period', file?.retryPeriod),
  );
  const problem = electionProblem(election);
  if (problem !== undefined) return `couldn't create leader elector: ${problem}`;
  me.election = { ...election, namespace: text('leader-elect-resource-namespace', file?.resourceNamespace) };
  return undefined;
}

function listenError(io: Io, flags: ParsedFlags): string | undefined {
  const port = flagInt(flags, 'secure-port');
  if (port === 0) return undefined;
  const ip = flagText(flags, 'bind-address');
  const isAny = ip === '0.0.0.0' || ip === '::';
  if (io.listen(port, isAny ? undefined : { ip })) return undefined;
  const address = `${ip}:${port}`;
  return `failed to create listener: failed to listen on ${address}: listen tcp ${address}: bind: address already in use`;
}

function readGates(text: string): FeatureGates {
  const gates: Record<keyof FeatureGates, boolean> = { ...DEFAULT_GATES };
  for (const pair of text.split(',')) {
    const [name = '', value = ''] = pair.split('=');
    const on = value.trim() === 'true';
    if (name === 'AllAlpha') gates.TaintTolerationComparisonOperators = on;
    else if (name === 'AllBeta') {
      gates.StorageCapacityScoring = on;
      gates.VolumeLimitScaling = on;
    } else if (isGate(name)) gates[name] = on;
  }
  return gates;
}

function isGate(name: string): name is keyof FeatureGates {
  return Object.hasOwn(DEFAULT_GATES, name);
}

function readConfiguration(io: Io, path: string): SchedulerFile {
  if (path === '') return { ok: true, value: {}, unsimulated: [] };
  const text = io.readFile(path);
  if (text === undefined) return { ok: false, error: `open ${path}: no such file or directory` };
  return parseConfiguration(text);
}
