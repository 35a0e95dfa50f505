/** Processes: spawn, signal, pause, end; and hosts that are powered off and on. */

import { type CpuShare, cpuEnded, createCpu, ownTime } from './cpu.ts';
import { callOf } from './events.ts';
import { mountedPath, sourceOf } from './files/resolve-path.ts';
import { EXTERNAL, hostOf } from './hosts.ts';
import type { ProcessInfo, SpawnOptions } from './io.ts';
import type { Kernel, Program } from './kernel.ts';
import { BOOT_LOG } from './kernel-log.ts';
import type { KernelEvent } from './queue.ts';
import { randomStream } from './random.ts';
import { chartOf, start } from './run-machine.ts';
import type { Process } from './state.ts';

export interface Processes {
  spawn(
    host: string,
    options: SpawnOptions,
    parent?: Process,
  ): { readonly ok: true; readonly process: string } | { readonly ok: false; readonly error: string };
  /** All processes of a host, in the order of their start. */
  list(host: string): readonly ProcessInfo[];
  signal(id: string, signal: `SIG${string}`): void;
  /** Ends a process. `silently`: its host lost power, so the parent and peers are not notified. */
  end(process: Process, exitCode: number, signal: string | undefined, silently: boolean): void;
  /** A component's code threw an exception, which is a bug in this program: that process ends as after a panic, the others continue. */
  crash(process: Process, error: unknown): void;
  /** SIGSTOP: its events wait in the inbox. */
  pause(id: string): void;
  resume(id: string): void;
  /** Stalls its streams (watches, followed logs): their items wait until it is healed; other events still arrive. */
  stall(id: string, isStalled: boolean): void;
  /** Ends every process of the host without notifying anyone; files and durable data stay. */
  powerOff(host: string): void;
  powerOn(host: string): void;
}

const KILLED = 137;
const FIRST_PID = 1_000;
/** EX_SOFTWARE */
const CRASHED = 70;
/** Does not contain the error message, which depends on the Node version: logs must be deterministic. The hook gets the error. */
const CRASH_LINE = 'panic: internal error: this is a bug in k8s-descompuesto, not in your cluster';
const NO_ENV: Readonly<Record<string, string>> = {};

/** The mounts of a child process, which may have another root directory. */
function mountsFrom({ mounts }: Process, root: string | undefined): Process['mounts'] {
  if (root === undefined || root === '/') return mounts;
  const below = (mounts ?? []).filter(({ path }) => path.startsWith(`${root}/`));
  const inner = below.map((mount) => ({ ...mount, path: mount.path.slice(root.length) }));
  const isReadOnly = mountedPath(mounts ?? [], root).mount?.readOnly === true;
  return [{ path: '/', source: sourceOf(mounts, root), ...(isReadOnly && { readOnly: true }) }, ...inner];
}

export function createProcesses(kernel: Kernel): Processes {
  const { state } = kernel;

  function deliverInbox(process: Process): void {
    for (const row of process.inbox) {
      if (row.timer !== undefined && process.timers.get(row.timer) !== row.seq) continue;
      const again = kernel.enqueue(0, process.id, row.event, row.from, row.life, row.timer);
      if (row.timer !== undefined) process.timers.set(row.timer, again.seq);
    }
    process.inbox.length = 0;
  }

  const processes: Processes = {
    spawn(hostName, options, parent) {
      const host = hostOf(state, hostName);
      const id = `${hostName}/${options.name}`;
      if (state.processes.has(id)) return { ok: false, error: `process ${id} is already running` };
      // A subcommand such as `etcd gateway` can have its own statechart.
      const subcommand = `${options.program} ${options.args[0]}`;
      const name = kernel.programs.has(subcommand) ? subcommand : options.program;
      const program = kernel.programs.get(name);
      if (program === undefined && options.program !== EXTERNAL) {
        return { ok: false, error: `exec: "${options.program}": executable file not found in $PATH` };
      }
      const life = state.nextLife++;
      const inside = options.isInside === true ? parent : undefined;
      const share = inside === undefined ? options.cpu : parentShare(inside);
      const network = options.hasHostNetwork === true ? undefined : inside;
      const process: Process = {
        id,
        name: options.name,
        host: hostName,
        program: name,
        args: Object.freeze(options.args),
        env: Object.freeze(options.env ?? NO_ENV),
        ip: options.ip ?? network?.ip ?? host.ip,
        ownNetwork: options.ip !== undefined || network?.ownNetwork === true,
        mounts: Object.freeze(options.mounts ?? (inside && mountsFrom(inside, options.root))),
        ...(options.directory !== undefined && { directory: options.directory }),
        log: options.log === '' && inside !== undefined ? inside.log : options.log,
        parent: parent?.id ?? '',
        tag: options.tag,
        life,
        startedAt: state.now,
        random: randomStream(state.seed, `${id}#${life}`),
        config: Object.freeze(options.config),
        state: '',
        memory: {},
        paused: false,
        isStalled: false,
        inbox: [],
        timers: new Map(),
        hasCalls: false,
        hasEnded: false,
        ports: new Set(),
        connections: new Map(),
        flows: new Map(),
        names: undefined,
        exitCode: undefined,
        cpu: createCpu(state.now, inside !== undefined, program?.cpu, share),
      };
      state.processes.set(id, process);
      state.processes.get(share?.joins ?? '')?.cpu.joined.push(id);
      if (program === undefined) return { ok: true, process: id };
      const { ip, args, env, config } = process;
      try {
        process.memory = program.init({ id, host: hostName, ip, args, env, config });
      } catch (error) {
        processes.crash(process, error);
        return { ok: true, process: id };
      }
      // The child starts in a row of its own, so that it never runs inside its parent's step.
      kernel.enqueue(0, '', { type: 'SPAWNED', process: id, life });
      return { ok: true, process: id };
    },

    list: (host) =>
      [...state.processes.values()]
        .filter((process) => process.host === host && process.program !== EXTERNAL)
        .sort((a, b) => a.life - b.life)
        .map((process) => {
          const { id, name, program, args, env, config, life, startedAt, ip, ports, memory, cpu } = process;
          const isBusy = cpu.wants > 0 || cpu.busyUntil > state.now;
          const pid = name === 'systemd' ? 1 : pidOfLife(life);
          const parts = kernel.programs.get(program)?.parts?.(memory);
          return {
            id,
            program,
            args,
            env,
            config,
            pid,
            startedAt,
            ip,
            ports,
            parts,
            cpuUs: ownTime(state, process),
            isBusy,
          };
        }),

    signal(id, signal) {
      const process = state.processes.get(id);
      if (process === undefined) return;
      if (signal === 'SIGKILL') processes.end(process, KILLED, 'SIGKILL', false);
      else if (signal === 'SIGSTOP') processes.pause(id);
      else if (signal === 'SIGCONT') processes.resume(id);
      else kernel.enqueue(0, id, { type: signal }, '', process.life);
    },

    end(process, exitCode, signal, silently) {
      if (state.processes.get(process.id) !== process) return;
      process.hasEnded = true;
      kernel.calls.closeAll(process, silently);
      state.processes.delete(process.id);
      for (const id of [...(state.processes.get(process.cpu.joins ?? '') ?? process).cpu.joined]) {
        const child = state.processes.get(id);
        if (child?.parent === process.id) processes.end(child, KILLED, 'SIGKILL', silently);
      }
      cpuEnded(state, process);
      kernel.files.unwatch(process);
      const parent = state.processes.get(process.parent);
      if (silently || parent === undefined) return;
      const end = {
        type: 'EXITED',
        process: process.id,
        tag: process.tag,
        exitCode,
        ...(signal === undefined ? {} : { signal }),
      };
      kernel.enqueue(0, parent.id, end, process.id, parent.life);
    },

    crash(process, error) {
      if (kernel.hooks.crashed === undefined) throw error;
      kernel.files.log(process.host, process.log, CRASH_LINE);
      kernel.hooks.crashed(process, error);
      processes.end(process, CRASHED, undefined, false);
    },

    pause(id) {
      const process = state.processes.get(id);
      if (process !== undefined) process.paused = true;
    },

    resume(id) {
      const process = state.processes.get(id);
      if (process === undefined || !process.paused) return;
      process.paused = false;
      deliverInbox(process);
    },

    stall(id, isStalled) {
      const process = state.processes.get(id);
      if (process === undefined || process.isStalled === isStalled) return;
      process.isStalled = isStalled;
      if (!isStalled && !process.paused) deliverInbox(process);
    },

    powerOff(hostName) {
      const host = hostOf(state, hostName);
      host.powered = false;
      host.linux.clear();
      host.fileWatches.length = 0;
      for (const process of [...state.processes.values()]) {
        if (process.host === hostName && process.program !== EXTERNAL) processes.end(process, KILLED, undefined, true);
      }
      host.endedCpuUs = 0;
    },

    powerOn(hostName) {
      const host = hostOf(state, hostName);
      if (!host.powered) kernel.files.log(hostName, BOOT_LOG, '');
      host.powered = true;
    },
  };
  return processes;
}

/** The CPU settings of a process that joins its parent's cgroup. */
function parentShare({ id, cpu: { limitMillis, weight, slice, joins = id } }: Process): CpuShare {
  return { limitMillis, weight, joins, ...(slice && { slice }) };
}

/** Whether an event is a stream item, or the reply of a call whose items are still in the inbox. */
export function belongsToStream({ inbox }: Process, { type, call }: KernelEvent): boolean {
  return type === 'STREAM' || (type === 'REPLY' && inbox.some(({ event }) => callOf(event) === call));
}

/** What a program prints instead of starting; undefined if the arguments do not ask for its help. */
export function helpFor({ help }: Program, args: readonly string[]): string | undefined {
  return args.includes('--help') || args.includes('-h') ? help?.() : undefined;
}

/** Starts a process: enters the initial state of its chart. */
export function begin(kernel: Kernel, process: Process): void {
  const program = kernel.programs.get(process.program)!;
  const chart = chartOf(program.machine);
  kernel.as(process, (io) => {
    const help = helpFor(program, process.args);
    if (help !== undefined) {
      for (const line of help.trimEnd().split('\n')) io.log(line);
      io.exit(0);
      return;
    }
    start(
      chart,
      process,
      { me: process.memory, io },
      {
        arm: (key, delayUs, event) => io.setTimer(key, delayUs, event),
        disarm: (key) => io.clearTimer(key),
      },
    );
  });
}

/** Pid of a process in its host's PID namespace. The next pid stays free: that of a shim belongs to its pause process. */
export function pidOfLife(life: number): number {
  return FIRST_PID + 2 * life;
}
