/** Saves the processes whose programs continue where they were (`Program.saving`). */

import { ownTime } from '../../kernel/cpu.ts';
import { callOf } from '../../kernel/events.ts';
import type { SpawnOptions } from '../../kernel/io.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { unreadPieces } from '../../kernel/pipe.ts';
import type { QueueRow } from '../../kernel/queue.ts';
import type { Call, KernelState, Process } from '../../kernel/state.ts';
import { memoryOfHost } from '../../linux/cgroups/usage.ts';
import { containerConfigOf, takenBytes } from '../../linux/container/container-process.ts';
import { terminalOn } from '../../linux/container/terminal.ts';
import { type Checkpoint, writeCheckpoint } from './checkpoint.ts';
import { savedExec } from './execs.ts';
import type { SavedProcess } from './saved-state.ts';

/** What the kernel holds for a process in lists that all processes share. */
interface ProcessResources {
  readonly rows: QueueRow[];
  readonly calls: Call[];
  readonly serving: Call[];
  readonly children: Process[];
}

/** @returns the saved processes, by host and name */
export function saveProcesses(kernel: Kernel): ReadonlyMap<string, Record<string, SavedProcess>> {
  const { state, programs } = kernel;
  const resources = new Map<string, ProcessResources>();
  // A parent comes before its children.
  for (const process of state.processes.values()) {
    resources.get(process.parent)?.children.push(process);
    const isStartedAgain =
      resources.has(process.parent) || isStartedAtOpening(state, process) || savedExec(kernel, process) !== undefined;
    if (programs.get(process.program)?.saving !== undefined && isStartedAgain)
      resources.set(process.id, { rows: [...process.inbox], calls: [], serving: [], children: [] });
  }
  for (const row of state.queue.heap) resources.get(row.to)?.rows.push(row);
  for (const call of state.calls.values()) {
    if (!call.caller.hasEnded) resources.get(call.caller.id)?.calls.push(call);
    if (isBeingServed(call)) resources.get(call.server!.id)?.serving.push(call);
  }
  const hosts = new Map<string, Record<string, SavedProcess>>();
  for (const [id, own] of resources) {
    const process = state.processes.get(id)!;
    const { version } = programs.get(process.program)!.saving!;
    const image = writeCheckpoint(process.program, version, checkpointOf(state, process, own));
    if (image === undefined) continue;
    if (!hosts.has(process.host)) hosts.set(process.host, {});
    hosts.get(process.host)![process.name] = image;
  }
  return hosts;
}

/** True for services and the main processes of containers. */
function isStartedAtOpening({ processes }: KernelState, { parent, config }: Process): boolean {
  const starter = processes.get(parent)?.program;
  return starter === 'systemd' || (starter === 'containerd-shim' && containerConfigOf(config)?.isInit === true);
}

function isBeingServed({ server, connected, isAnswered }: Call): boolean {
  return server !== undefined && !server.hasEnded && connected && !isAnswered;
}

function checkpointOf(state: KernelState, process: Process, own: ProcessResources): Checkpoint {
  const { id, args, env, config, cpu } = process;
  const host = state.hosts.get(process.host)!;
  const container = containerConfigOf(config);
  const given: Readonly<Record<string, unknown>> = { args, env, config };
  const fields = Object.entries(process.memory ?? {}).filter(
    ([name, value]) => given[name] === undefined || given[name] !== value,
  );
  const isValid = ({ life, timer, seq, event }: QueueRow) =>
    (life === 0 || life === process.life) &&
    (timer === undefined || process.timers.get(timer) === seq) &&
    // A request that has not arrived is sent again by its caller. So is a DNS query, which the process never sees.
    event.type !== 'REQUEST' &&
    state.calls.get(callOf(event) ?? 0)?.lookup?.call === undefined;
  return {
    state: process.state,
    memory: Object.fromEntries(fields),
    random: process.random,
    events: own.rows
      .filter(isValid)
      .sort((a, b) => a.at - b.at || a.seq - b.seq)
      .map(({ at, event, from, timer }) => ({ at, event, from, timer })),
    calls: own.calls
      .filter(({ lookup }) => lookup === undefined)
      .map((call) => {
        const { address, body, options, inputTo, heldInput } = call;
        const server = isBeingServed(call) ? call.server?.id : undefined;
        return { id: call.id, address, body, options, inputTo, heldInput, server };
      }),
    serving: own.serving.map((call) => call.id),
    listeners: new Map(
      [...process.ports].flatMap((key) => {
        const listener = state.listeners.get(key);
        if (listener?.process !== process) return [];
        const { only, tls, forward, maySpeakFirst, isIpv4Only } = listener;
        const marks = { ...(maySpeakFirst && { maySpeakFirst }), ...(isIpv4Only && { isIpv4Only }) };
        return [[key, { only, tls, forward, ...marks }] as const];
      }),
    ),
    arp: [...state.network.arp].flatMap(([ip, speakers]) => (speakers.includes(process) ? [ip] : [])),
    watches: host.fileWatches.filter((watch) => watch.process === id).map(({ path }) => path),
    children: own.children.map((child) => optionsOf(child, process)),
    cpu: { usedUs: Math.round(ownTime(state, process)), wants: cpu.wants, busyUntil: cpu.busyUntil },
    memoryBytes: takenBytes(memoryOfHost(host), container, id),
    unread: container?.output === undefined ? [] : unreadPieces(host, container.output.name),
    terminal: terminalOn(host, container?.terminal),
  };
}

function optionsOf({ name, program, args, env, log, tag, config, mounts }: Process, parent: Process): SpawnOptions {
  return { name, program, args, env, log, tag, config, isInside: true, ...(mounts !== parent.mounts && { mounts }) };
}
