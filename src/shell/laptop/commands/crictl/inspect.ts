/** `crictl logs`, `inspect`, `inspectp`, `inspecti`, `info`. */

import { type CriContainer, hasLogFile, type Sandbox } from '../../../../sim/k8s/api/protocols/cri.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import type { LogLine } from '../../../../sim/kernel/state.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { functionsOf, refused } from '../../../../sim/lib/go-template/function-table.ts';
import { runTemplate } from '../../../../sim/lib/go-template/run.ts';
import { toLower, toUpper } from '../../../../sim/lib/go-template/strings.ts';
import { LimitError } from '../../../../sim/lib/limit.ts';
import { capabilitiesIn, capabilityMask } from '../../../../sim/lib/linux/capabilities.ts';
import { durationMs, formatMicroTime, parseTime } from '../../../../sim/lib/time/time.ts';
import { DEFAULT_PROFILE } from '../../../../sim/linux/container/app-armor.ts';
import { confinementOf } from '../../../../sim/linux/container/confinement.ts';
import { DEFAULT_SECCOMP } from '../../../../sim/linux/container/seccomp.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { CrictlError, callRuntime, containerOf, findEach, imageNamed, podOf } from './client.ts';
import { chosenContainers, chosenImages, chosenPods } from './filters.ts';
import { imageJson } from './lists.ts';
import { containerNamespaces, containerPid, sandboxProcess } from './processes.ts';

export async function showLogs(flags: GivenFlags, io: CommandIo): Promise<number> {
  const { sandboxId, config } = await containerOf(flags.operands[0], io);
  const pod = await podOf(sandboxId, io);
  if (!hasLogFile(pod.config, config)) throw new CrictlError('the container has not set log path');
  const isPrevious = flags.has('--previous');
  if (isPrevious && config.attempt === 0)
    throw new CrictlError(`previous terminated container ${config.name} not found`);
  const file = isPrevious ? config.logPath.replace(/\d+\.log$/, `${config.attempt - 1}.log`) : config.logPath;
  const read = () => machineOf(io).logs.get(`${pod.config.logDirectory}/${file}`) ?? [];
  const sinceMs = sinceOf(flags.get('--since'), io);
  const limitOf = (text = '-1') => (Number(text) < 0 ? Number.POSITIVE_INFINITY : Number(text));
  let room = limitOf(flags.get('--limit-bytes'));
  const stamp = (wallMs: number) =>
    flags.has('--timestamps') ? `${formatMicroTime(Math.floor(wallMs) * 1_000).replace('Z', '000Z')} ` : '';
  const print = (lines: readonly LogLine[]) => {
    const shown = lines
      .filter(({ wallMs }) => wallMs >= sinceMs)
      .map(({ wallMs, text }) => `${stamp(wallMs)}${text}\n`);
    const text = shown.join('').slice(0, room);
    room -= text.length;
    io.stdout(text);
  };
  print(read().slice(Math.max(0, read().length - limitOf(flags.get('--tail')))));
  let last = read().at(-1);
  const from = io.gateway.world.now;
  while (flags.has('--follow') && room > 0 && !io.signal.aborted) {
    if (!(await io.gateway.wait(() => read().at(-1) !== last, io.signal, from))) return 0;
    const now = read();
    print(now.slice(last === undefined ? 0 : now.lastIndexOf(last) + 1));
    last = now.at(-1);
  }
  return 0;
}

/** A duration before now, or a time in RFC 3339, whose zone may be left out. */
function sinceOf(text: string | undefined, io: CommandIo): number {
  if (text === undefined) return 0;
  const ago = durationMs(text);
  const ms = ago === undefined ? (parseTime(text) ?? parseTime(`${text}Z`)) : io.gateway.now(io.host) - ago;
  if (ms === undefined) throw new CrictlError(`failed to parse value as time or duration: "${text}"`);
  return ms;
}

interface Status {
  readonly info?: object;
  readonly status: object;
}

/** One status is printed alone, several as a list. */
function printStatuses(statuses: readonly Status[], flags: GivenFlags, io: CommandIo): number {
  if (statuses.length === 0) throw new CrictlError('No IDs provided or nothing found per filter');
  const shown = flags.has('--quiet') ? statuses.map(({ status }) => ({ status })) : statuses;
  const json = JSON.stringify(shown.length === 1 ? shown[0] : shown, undefined, 2);
  const format = flags.get('--output') ?? 'json';
  if (format === 'json') io.stdout(`${json}\n`);
  else if (format === 'yaml') io.stdout(`${toYaml(JSON.parse(json))}\n`);
  else if (format === 'go-template')
    io.stdout(`${filled(flags.get('--template') ?? '', JSON.parse(json, numberAsText))}\n`);
  else if (format === 'table') throw new CrictlError('the status as a table in crictl', 64);
  else throw new CrictlError(`unsupported format: "${format}"`);
  return 0;
}

/** crictl decodes numbers as `json.Number`, which is a text. */
const numberAsText = (_key: string, value: unknown) => (typeof value === 'number' ? String(value) : value);

const functions = { ...functionsOf({ lower: ['s', toLower], upper: ['s', toUpper] }), ...refused('json title') };

/** The real status has more fields, so a missing one is not the user's mistake. */
function filled(template: string, status: unknown): string {
  try {
    return runTemplate({ name: 'tmplExecuteRawJSON', text: template }, status, {
      functions,
      missing: 'error',
    });
  } catch (error) {
    if (error instanceof LimitError) throw new CrictlError(error.what, 64);
    const field = /no entry for key ("\w+")/.exec(errorMessage(error))?.[1];
    throw field === undefined
      ? new CrictlError(`execute template: ${errorMessage(error)}`)
      : new CrictlError(`the field ${field} of this status`, 64);
  }
}

export function isoTime(ms: number): string {
  return ms === 0 ? '0001-01-01T00:00:00Z' : new Date(ms).toISOString();
}

export async function inspect(flags: GivenFlags, io: CommandIo): Promise<number> {
  const { operands } = flags;
  const containers = await (operands.length > 0 ? findEach(operands, containerOf, io) : chosenContainers(flags, io));
  return printStatuses(
    containers.map((container) => containerStatus(container, io)),
    flags,
    io,
  );
}

function containerStatus(container: CriContainer, io: CommandIo): Status {
  const { config } = container;
  const status = {
    id: container.id,
    metadata: { attempt: config.attempt, name: config.name },
    state: container.state,
    createdAt: isoTime(container.createdAtMs),
    startedAt: isoTime(container.startedAtMs),
    finishedAt: isoTime(container.finishedAtMs),
    exitCode: container.exitCode,
    reason: container.reason,
    message: container.message,
    image: { image: config.image },
    imageRef: config.imageRef,
    labels: config.labels,
    annotations: config.annotations,
    mounts: config.mounts.map(({ containerPath, hostPath, readOnly }) => ({
      containerPath,
      hostPath,
      readonly: readOnly,
    })),
    logPath: config.logPath,
    resources: { linux: { memoryLimitInBytes: String(config.memoryLimitBytes) } },
  };
  const runtime = {
    sandboxID: container.sandboxId,
    pid: containerPid(io, container),
    config: {
      command: config.command,
      args: config.args,
      working_dir: config.workingDir,
      envs: config.env.map(({ name, value }) => ({ key: name, value })),
    },
    runtimeSpec: runtimeSpecOf(container, io),
  };
  return { info: runtime, status };
}

/** The security settings and namespaces of the OCI specification that containerd gives to runc. */
function runtimeSpecOf(container: CriContainer, io: CommandIo): object {
  const { config, user } = container;
  const files = io.gateway.world.kernel.state.hosts.get(io.host)?.files;
  const readFile = (path: string) => files?.get(path)?.content;
  const { capabilities, noNewPrivs } = confinementOf({ readFile }, config) ?? {};
  const names = (capabilitiesIn(capabilityMask(capabilities)) ?? []).map((name) => `CAP_${name}`);
  const { appArmorProfile = DEFAULT_PROFILE, hasDefaultSeccomp, privileged } = config.security ?? {};
  const file = config.seccompProfile === undefined ? undefined : readFile(config.seccompProfile);
  const seccomp = hasDefaultSeccomp ? DEFAULT_SECCOMP : file && JSON.parse(file);
  return {
    process: {
      user: { uid: user?.uid ?? 0, gid: user?.gid ?? 0, additionalGids: user?.groups ?? [0] },
      args: [...config.command, ...config.args],
      capabilities: { bounding: names, effective: names, permitted: names },
      ...(noNewPrivs && { noNewPrivileges: true }),
      ...(privileged || appArmorProfile === 'unconfined' ? {} : { apparmorProfile: appArmorProfile }),
    },
    root: { path: 'rootfs', ...(config.readOnlyRoot && { readonly: true }) },
    linux: { namespaces: containerNamespaces(io, container), ...(seccomp && { seccomp }) },
  };
}

export async function inspectPod(flags: GivenFlags, io: CommandIo): Promise<number> {
  const { operands } = flags;
  const pods = await (operands.length > 0 ? findEach(operands, podOf, io) : chosenPods(flags, io));
  return printStatuses(
    pods.map((pod) => podStatus(pod, io)),
    flags,
    io,
  );
}

function podStatus({ id, config, state, createdAtMs, ip }: Sandbox, io: CommandIo): Status {
  const status = {
    id,
    metadata: { attempt: config.attempt, name: config.name, namespace: config.namespace, uid: config.uid },
    state,
    createdAt: isoTime(createdAtMs),
    network: { additionalIps: [], ip },
    linux: { namespaces: { options: { network: config.hostNetwork ? 'NODE' : 'POD' } } },
    labels: config.labels,
    annotations: config.annotations,
    runtimeHandler: config.runtimeHandler ?? '',
  };
  const given = { hostname: config.hostname, log_directory: config.logDirectory };
  return { info: { ...sandboxProcess(io, id), config: given }, status };
}

export async function inspectImage(flags: GivenFlags, io: CommandIo): Promise<number> {
  const isFiltered = flags.operands.length === 0 && (flags.has('--name') || flags.has('--filter'));
  const statuses: Status[] = (isFiltered ? await chosenImages(flags, io) : []).map((image) => ({
    status: imageJson(image),
  }));
  for (const name of flags.operands) {
    const image = await imageNamed(name, io);
    if (image === undefined) throw new CrictlError(`no such image "${name}" present`);
    statuses.push({ status: imageJson(image) });
  }
  return printStatuses(statuses, flags, io);
}

export async function info(flags: GivenFlags, io: CommandIo): Promise<number> {
  const response = await callRuntime(io, 'Status', { method: 'Status' });
  const conditions = response.conditions.map(({ type, status, reason, message }) => ({
    message,
    reason,
    status,
    type,
  }));
  return printStatuses([{ status: { conditions } }], flags, io);
}
