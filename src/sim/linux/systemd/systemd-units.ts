/** `systemctl` and `journalctl` for callers outside the simulation: send commands to systemd, read unit states and the journal. */

import { filesBelow } from '../../kernel/files/disk-files.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { LogLine, Process } from '../../kernel/state.ts';
import { ENABLED, type SystemdMemory, type Unit } from './systemd.machine.ts';
import { lastModifiedMs, readService, type ServiceDefinition } from './unit-file.ts';

export type UnitVerb = 'start' | 'stop' | 'restart' | 'reload' | 'reset-failed';

export interface UnitStatus {
  readonly name: string;
  readonly definition: ServiceDefinition;
  /** As shown by systemctl: `active (running)`, `inactive (dead)`, `activating (auto-restart)`, `failed`, `deactivating (stop-sigterm)`. */
  readonly active: string;
  readonly result: Unit['result'];
  readonly enabled: boolean;
  /** Its files have changed since systemd read them: `systemctl daemon-reload` is needed. */
  readonly stale: boolean;
  /** systemd refused the last start, because there were too many before. */
  readonly startLimitHit: boolean;
  readonly pid: number;
  readonly process: string;
  readonly exitCode: number;
  readonly signal: string;
  /** When it entered this state, and when it was last started; epoch milliseconds of the host's clock. */
  readonly sinceMs: number;
  readonly startedAtMs: number;
  readonly restarts: number;
}

/** The logs of a host, by name. */
export type Logs = ReadonlyMap<string, readonly LogLine[]>;

export interface JournalLine {
  readonly wallMs: number;
  /** `kubelet[734]` or `systemd[1]`. */
  readonly identifier: string;
  readonly text: string;
}

/** Sends a command to systemd. The result shows in `unitStatus` after the next step. Returns systemctl's error text, or undefined. */
export function controlUnit(kernel: Kernel, host: string, verb: UnitVerb, unit: string): string | undefined {
  const name = fullName(unit);
  const status = unitStatus(kernel, host, name);
  if (status === undefined) {
    return verb === 'start' || verb === 'restart'
      ? `Failed to ${verb} ${name}: Unit ${name} not found.`
      : `Failed to ${verb} ${name}: Unit ${name} not loaded.`;
  }
  if (verb === 'reload') {
    if (!status.definition.canReload)
      return `Failed to reload ${name}: Job type reload is not applicable for unit ${name}.`;
    if (!status.active.startsWith('active')) return `${name} is not active, cannot reload.`;
  }
  const type = { start: 'START', stop: 'STOP', restart: 'RESTART', reload: 'RELOAD', 'reset-failed': 'RESET_FAILED' }[
    verb
  ];
  kernel.enqueue(0, `${host}/systemd`, { type, unit: name });
  return undefined;
}

/** `systemctl daemon-reload` */
export function reloadUnits(kernel: Kernel, host: string): void {
  kernel.enqueue(0, `${host}/systemd`, { type: 'DAEMON_RELOAD' });
}

/** Makes a unit start at boot, or not. Returns an error text when there is no such unit. */
export function enableUnit(kernel: Kernel, host: string, unit: string, enabled: boolean): string | undefined {
  const name = fullName(unit);
  const status = unitStatus(kernel, host, name);
  if (status === undefined) return `Failed to ${enabled ? 'enable' : 'disable'} unit: Unit ${name} does not exist`;
  const link = `${ENABLED}/${name}`;
  if (!enabled) {
    kernel.files.removeHost(host, link);
    return undefined;
  }
  return kernel.files.writeHost(host, link, `${status.definition.path}\n`);
}

/** State of a unit; undefined when there is no such unit file or the host is off. */
export function unitStatus(kernel: Kernel, host: string, unit: string): UnitStatus | undefined {
  const name = fullName(unit);
  const systemd = memoryOf(kernel, host);
  const files = kernel.state.hosts.get(host)?.files;
  if (systemd === undefined || files === undefined) return undefined;
  const enabled = files.has(`${ENABLED}/${name}`);
  const list = (directory: string) => filesBelow(files, directory).sort();
  const onDisk = readService(name, (path) => files.get(path)?.content, list);
  const known = systemd.units.get(name);
  if (known !== undefined) {
    const { definition, result, modifiedMs, startLimitHit, pid, process, exitCode, signal } = known;
    const { sinceMs, startedAtMs, restarts } = known;
    const writtenMs = (path: string) => files.get(path)?.modifiedMs ?? 0;
    return {
      name,
      definition,
      active: activeText(known),
      result,
      enabled,
      stale: !onDisk.ok || lastModifiedMs(onDisk.definition, writtenMs) !== modifiedMs,
      startLimitHit,
      pid,
      process,
      exitCode,
      signal,
      sinceMs,
      startedAtMs,
      restarts,
    };
  }
  if (!onDisk.ok) return undefined;
  return {
    name,
    definition: onDisk.definition,
    active: 'inactive (dead)',
    result: 'success',
    enabled,
    stale: false,
    startLimitHit: false,
    pid: 0,
    process: '',
    exitCode: 0,
    signal: '',
    sinceMs: 0,
    startedAtMs: 0,
    restarts: 0,
  };
}

/** Names of the services that systemd has loaded on this host. */
export function loadedUnits(kernel: Kernel, host: string): string[] {
  return [...(memoryOf(kernel, host)?.units.keys() ?? [])].sort();
}

/** The journal of a unit: its output and systemd's messages about it, in order; without `unit`, of all services. */
export function journal(kernel: Kernel, host: string, unit?: string): JournalLine[] {
  const logs = kernel.state.hosts.get(host)?.logs;
  return logs === undefined ? [] : journalOf(logs, memoryOf(kernel, host), unit);
}

/** @param systemd  knows the pids of the services; without it, their lines have none */
export function journalOf(logs: Logs, systemd: SystemdMemory | undefined, unit?: string): JournalLine[] {
  const names = unit === undefined ? [...logs.keys()].filter((name) => name.endsWith('.service')) : [fullName(unit)];
  // Order of lines with the same time: last output, exit, new start, first output, failure.
  const lines: (JournalLine & { readonly at: number; readonly rank: number })[] = [];
  for (const name of names) {
    const pids = systemd?.units.get(name)?.pids ?? [];
    const short = name.replace(/\.service$/, '');
    let next = 0;
    for (const { at, wallMs, text } of logs.get(name) ?? []) {
      while (next < pids.length && pids[next]!.atUs <= at) next++;
      const { pid, atUs } = pids[Math.max(0, next - 1)] ?? { pid: 700, atUs: 0 };
      const identifier = systemd === undefined ? short : `${short}[${pid}]`;
      // journald makes an entry of each line of a message.
      for (const line of text.split('\n'))
        lines.push({ at, rank: atUs === at ? 3 : 0, wallMs, identifier, text: line });
    }
  }
  for (const { at, wallMs, text } of logs.get('systemd') ?? []) {
    const rank = /Deactivated|Stopp/.test(text) ? 1 : /exited|Failed/.test(text) ? 4 : 2;
    if (unit === undefined || text.includes(fullName(unit)))
      lines.push({ at, rank, wallMs, identifier: 'systemd[1]', text });
  }
  return lines
    .sort((a, b) => a.at - b.at || a.rank - b.rank)
    .map(({ wallMs, identifier, text }) => ({ wallMs, identifier, text }));
}

function memoryOf(kernel: Kernel, host: string): SystemdMemory | undefined {
  const process = kernel.state.processes.get(`${host}/systemd`);
  return isSystemd(process) ? process.memory : undefined;
}

function isSystemd(process: Process | undefined): process is Process & { readonly memory: SystemdMemory } {
  return process?.program === 'systemd';
}

function activeText(unit: Unit): string {
  switch (unit.state) {
    case 'active':
      return 'active (running)';
    case 'activating':
      return 'activating (auto-restart)';
    case 'deactivating':
      return 'deactivating (stop-sigterm)';
    case 'failed':
      return 'failed';
    default:
      return 'inactive (dead)';
  }
}

function fullName(unit: string): string {
  return unit.includes('.') ? unit : `${unit}.service`;
}
