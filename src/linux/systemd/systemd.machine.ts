/**
 * systemd, the first process of a host: reads unit files, starts enabled services, restarts them, writes the journal.
 * Only services are simulated. Each unit has a statechart of its own, with the states that `systemctl status` shows.
 */

import { ON_NODES } from '../../kernel/files/base-directories.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type Context, chartOf, dispatch, start, type Timers } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { isWithin } from '../../lib/paths.ts';
import { commandLine, lastModifiedMs, readService, type ServiceDefinition } from './unit-file.ts';

export interface Unit {
  readonly name: string;
  /** `inactive`, `active`, `deactivating`, `activating` (waiting for a restart), `failed`. */
  state: string;
  definition: ServiceDefinition;
  /** When the newest of its files was written, as of the last time they were read. */
  modifiedMs: number;
  process: string;
  pid: number;
  /** Start again after the current process has ended (`systemctl restart`). */
  again: boolean;
  restarts: number;
  /** When it was started within the start limit's interval; its length is compared with `StartLimitBurst`. */
  startedUs: number[];
  /** The last start was refused, because there were too many before. */
  startLimitHit: boolean;
  result: 'success' | 'exit-code' | 'signal' | 'resources' | 'start-limit-hit';
  exitCode: number;
  signal: string;
  sinceMs: number;
  startedAtMs: number;
  /** Pids of its processes with their start times, for the journal. */
  readonly pids: { readonly atUs: number; readonly pid: number }[];
}

/** State of a unit in a saved cluster image. */
export type FormerUnit = Pick<
  Unit,
  'state' | 'pid' | 'restarts' | 'result' | 'exitCode' | 'signal' | 'sinceMs' | 'startedAtMs'
>;

export interface SystemdMemory {
  readonly units: Map<string, Unit>;
  nextPid: number;
  /** Restores these units from a cluster image instead of booting. */
  readonly former: Readonly<Record<string, FormerUnit>> | undefined;
}

type SystemdEvent =
  | { type: 'START' | 'STOP' | 'RESTART' | 'RELOAD' | 'RESET_FAILED'; unit: string }
  | { type: 'DAEMON_RELOAD' }
  | { type: 'UNIT_TIMER'; unit: string; name: string }
  | { type: 'EXITED'; process: string; tag: unknown; exitCode: number; signal?: string };

type UnitEvent =
  | { type: 'START' | 'STOP' | 'RESTART' | 'RELOAD' | 'RESET_FAILED' | 'STARTED' | 'SPAWN_FAILED' | 'START_LIMIT_HIT' }
  | { type: 'EXITED'; exitCode: number; signal?: string };

interface UnitContext {
  readonly me: SystemdMemory;
  readonly io: Io;
  readonly unit: Unit;
}

type UnitArgs = { context: UnitContext; event: UnitEvent };

export const unitMachine = setup({
  types: {} as { context: UnitContext; events: UnitEvent },
  actions: {
    spawn: ({ context }: UnitArgs) => spawn(context),
    terminate: ({ context: { io, unit } }) => {
      io.log(`Stopping ${titled(unit)}...`);
      io.kill(unit.process, 'SIGTERM');
    },
    reload: ({ context: { io, unit } }) => {
      io.log(`Reloading ${titled(unit)}...`);
      io.kill(unit.process, 'SIGHUP');
      io.log(`Reloaded ${titled(unit)}.`);
    },
    kill: ({ context: { io, unit } }) => {
      io.log(`${unit.name}: State 'stop-sigterm' timed out. Killing.`);
      io.kill(unit.process, 'SIGKILL');
    },
    recordExit: ({ context: { io, unit }, event }: UnitArgs) => recordExit(io, unit, event),
    stopped: ({ context: { io, unit } }) => {
      io.log(`${unit.name}: Deactivated successfully.`);
      io.log(`Stopped ${titled(unit)}.`);
      unit.result = 'success';
      unit.sinceMs = io.wallMs();
    },
    countRestart: ({ context: { io, unit } }) => {
      unit.restarts++;
      io.log(`${unit.name}: Scheduled restart job, restart counter is at ${unit.restarts}.`);
    },
    wantAgain: ({ context: { unit } }) => {
      unit.again = true;
    },
    forgetRestarts: ({ context: { unit } }) => {
      unit.restarts = 0;
      unit.again = false;
    },
    forgetStarts: ({ context: { unit } }) => {
      unit.startedUs = [];
      unit.startLimitHit = false;
    },
    since: ({ context: { io, unit } }) => {
      unit.sinceMs = io.wallMs();
    },
  },
  guards: {
    restarts: ({ context: { unit }, event }) =>
      unit.definition.restart === 'always' ||
      (unit.definition.restart === 'on-failure' && event.type === 'EXITED' && event.exitCode !== 0),
    wantedAgain: ({ context: { unit } }) => unit.again,
    clean: ({ event }) => event.type === 'EXITED' && event.exitCode === 0,
  },
  delays: {
    restartDelay: ({ context: { unit } }) => unit.definition.restartMs,
  },
}).createMachine({
  id: 'unit',
  context: givenByKernel,
  initial: 'inactive',
  states: {
    inactive: {
      entry: 'since',
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
      },
    },
    starting: {
      entry: 'spawn',
      on: {
        STARTED: 'active',
        START_LIMIT_HIT: 'failed',
        SPAWN_FAILED: [{ guard: 'restarts', target: 'activating' }, { target: 'failed' }],
      },
    },
    active: {
      entry: 'since',
      on: {
        STOP: 'deactivating',
        RESTART: { target: 'deactivating', actions: 'wantAgain' },
        RELOAD: { actions: 'reload' },
        EXITED: [
          { guard: 'restarts', target: 'activating', actions: 'recordExit' },
          { guard: 'clean', target: 'inactive', actions: 'recordExit' },
          { target: 'failed', actions: 'recordExit' },
        ],
      },
    },
    deactivating: {
      entry: 'terminate',
      on: {
        START: { actions: 'wantAgain' },
        RESTART: { actions: 'wantAgain' },
        EXITED: [
          { guard: 'wantedAgain', target: 'starting', actions: ['stopped', 'forgetRestarts'] },
          { target: 'inactive', actions: 'stopped' },
        ],
      },
      after: { 90000: { actions: 'kill' } },
    },
    /** `activating (auto-restart)` */
    activating: {
      entry: 'since',
      after: { restartDelay: { target: 'starting', actions: 'countRestart' } },
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
        STOP: 'inactive',
      },
    },
    failed: {
      entry: 'since',
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
        RESET_FAILED: { target: 'inactive', actions: 'forgetStarts' },
        STOP: 'inactive',
      },
    },
  },
});

export const systemdMachine = setup({
  types: {} as { context: Context<SystemdMemory, Io>; events: SystemdEvent },
  actions: {
    boot: ({ context: { me, io } }) => boot(me, io),
    unitEvent: ({ context: { me, io }, event }) => {
      if ('unit' in event) tell(me, io, event.unit, { type: event.type as 'START' });
    },
    reload: ({ context: { me, io } }) => reload(me, io),
    exited: ({ context: { me, io }, event }) => {
      if (event.type !== 'EXITED') return;
      const unit = me.units.get(String(event.tag));
      if (unit?.process !== event.process) return;
      const { exitCode, signal } = event;
      tell(me, io, unit.name, { type: 'EXITED', exitCode, ...(signal === undefined ? {} : { signal }) });
    },
  },
}).createMachine({
  id: 'systemd',
  context: givenByKernel,
  initial: 'running',
  states: {
    running: {
      entry: 'boot',
      on: {
        START: { actions: 'unitEvent' },
        STOP: { actions: 'unitEvent' },
        RESTART: { actions: 'unitEvent' },
        RELOAD: { actions: 'unitEvent' },
        RESET_FAILED: { actions: 'unitEvent' },
        DAEMON_RELOAD: { actions: 'reload' },
        UNIT_TIMER: {
          actions: ({ context: { me, io }, event }) => tell(me, io, event.unit, { type: event.name as 'START' }),
        },
        EXITED: { actions: 'exited' },
      },
    },
  },
});

export const systemdProgram: Program = {
  name: 'systemd',
  machine: systemdMachine,
  init: ({ config }): SystemdMemory => ({
    units: new Map(),
    nextPid: 411,
    former: (config as { readonly units: Readonly<Record<string, FormerUnit>> } | undefined)?.units,
  }),
};

export const ENABLED = '/etc/systemd/system/multi-user.target.wants';

function boot(me: SystemdMemory, io: Io): void {
  if (me.former !== undefined) {
    for (const [name, unit] of Object.entries(me.former)) restoreUnit(me, io, name, unit);
    return;
  }
  io.log('Reached target network-online.target - Network is Online.');
  for (const path of io.listFiles(ENABLED)) tell(me, io, path.slice(ENABLED.length + 1), { type: 'START' });
}

/** Restores a unit from an image. A service that was running is started with the same pid and without journal lines. */
function restoreUnit(me: SystemdMemory, io: Io, name: string, former: FormerUnit): void {
  const unit = load(me, io, name);
  if (unit === undefined) return;
  const ran = former.state === 'active' || former.state === 'activating';
  const result = ran ? execute(unit, io) : undefined;
  me.nextPid = Math.max(me.nextPid, former.pid);
  Object.assign(unit, former);
  if (result?.ok === true) {
    unit.state = 'active';
    unit.process = result.process;
    unit.pids.push({ atUs: 0, pid: unit.pid });
  } else if (former.state !== 'failed') unit.state = 'inactive';
}

/** Sends an event to a unit's statechart; loads the unit first if needed. */
function tell(me: SystemdMemory, io: Io, name: string, event: UnitEvent): void {
  const unit = me.units.get(name) ?? load(me, io, name);
  if (unit === undefined) return;
  const timers: Timers = {
    arm: (key, delayUs) => io.setTimer(`${name}/${key}`, delayUs, { type: 'UNIT_TIMER', unit: name, name: key }),
    disarm: (key) => io.clearTimer(`${name}/${key}`),
  };
  const context: UnitContext = { me, io, unit };
  const chart = chartOf(unitMachine);
  if (unit.state === '') start(chart, unit, context, timers);
  dispatch(chart, unit, context, event, timers);
  // `starting` ends in the same step: whether the process was spawned decides the next state.
  if (unit.state !== 'starting') return;
  const outcome = unit.startLimitHit ? 'START_LIMIT_HIT' : unit.process === '' ? 'SPAWN_FAILED' : 'STARTED';
  dispatch(chart, unit, context, { type: outcome }, timers);
}

function load(me: SystemdMemory, io: Io, name: string): Unit | undefined {
  const result = readService(name, io.readFile, io.listFiles);
  if (!result.ok) {
    if (result.error === 'badSetting') {
      io.log(`${name}: Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.`);
    }
    return undefined;
  }
  const unit: Unit = {
    name,
    state: '',
    definition: result.definition,
    modifiedMs: lastModifiedMs(result.definition, io.modifiedMs),
    process: '',
    pid: 0,
    again: false,
    restarts: 0,
    startedUs: [],
    startLimitHit: false,
    result: 'success',
    exitCode: 0,
    signal: '',
    sinceMs: io.wallMs(),
    startedAtMs: 0,
    pids: [],
  };
  me.units.set(name, unit);
  return unit;
}

function reload(me: SystemdMemory, io: Io): void {
  io.log("Reloading requested from client PID 1 ('systemctl')...");
  for (const unit of me.units.values()) {
    const result = readService(unit.name, io.readFile, io.listFiles);
    if (!result.ok) continue;
    unit.definition = result.definition;
    unit.modifiedMs = lastModifiedMs(result.definition, io.modifiedMs);
  }
}

function spawn({ me, io, unit }: UnitContext): void {
  unit.process = '';
  unit.startLimitHit = startsTooOften(unit, io.now);
  if (unit.startLimitHit) {
    if (unit.result === 'success') unit.result = 'start-limit-hit';
    io.log(`${unit.name}: Start request repeated too quickly.`);
    io.log(`${unit.name}: Failed with result '${unit.result}'.`);
    io.log(`Failed to start ${titled(unit)}.`);
    return;
  }
  const result = execute(unit, io);
  if (!result.ok) {
    io.log(`${unit.name}: ${result.why}`);
    unit.result = 'exit-code';
    unit.exitCode = result.status;
    io.log(`${unit.name}: Failed with result '${result.status === 0 ? 'resources' : 'exit-code'}'.`);
    return;
  }
  me.nextPid += 13 + (me.nextPid % 7);
  unit.process = result.process;
  unit.pid = me.nextPid;
  unit.startedAtMs = io.wallMs();
  unit.pids.push({ atUs: io.now, pid: unit.pid });
  if (unit.pids.length > 200) unit.pids.splice(0, 100);
  io.log(`Started ${titled(unit)}.`);
}

/** Counts this start. @source systemd: src/core/unit.c (unit_test_start_limit) */
function startsTooOften(unit: Unit, nowUs: number): boolean {
  const { startLimitMs, startLimitBurst } = unit.definition;
  if (startLimitMs === 0) return false;
  unit.startedUs = unit.startedUs.filter((atUs) => nowUs - atUs < startLimitMs * 1_000);
  if (unit.startedUs.length >= startLimitBurst) return true;
  unit.startedUs.push(nowUs);
  return false;
}

type Executed =
  | { readonly ok: true; readonly process: string }
  | { readonly ok: false; readonly why: string; readonly status: number };

function execute(unit: Unit, io: Io): Executed {
  const command = commandLine(unit.definition, io.readFile);
  if (!command.ok) return { ok: false, why: 'Failed to load environment files: No such file or directory', status: 0 };
  const program = command.binary.slice(command.binary.lastIndexOf('/') + 1);
  const name = unit.name.replace(/\.service$/, '');
  const { workingDirectory = '/' } = unit.definition;
  const wanted = workingDirectory.replace(/^-/, '');
  const exists = io.isDirectory(wanted) || ON_NODES.some((each) => isWithin(each, wanted));
  const directory = exists ? wanted : '/';
  if (directory !== workingDirectory && !workingDirectory.startsWith('-'))
    return {
      ok: false,
      why: `Failed at step CHDIR spawning ${command.binary}: No such file or directory`,
      status: 200,
    };
  const request = { name, program, args: command.args, env: command.env, directory, log: unit.name, tag: unit.name };
  const mayRun = ((io.readNode(command.binary)?.mode ?? 0o755) & 0o111) !== 0;
  const result = mayRun && isInstalled(io, command.binary, program) ? io.spawn(request) : undefined;
  if (result?.ok === true) return result;
  const why = `Failed at step EXEC spawning ${command.binary}: ${mayRun ? 'No such file or directory' : 'Permission denied'}`;
  return { ok: false, why, status: 203 };
}

/** Packages put the kubelet and containerd into /usr/bin. Other programs count as installed wherever a unit expects them. */
function isInstalled(io: Io, binary: string, program: string): boolean {
  if (program !== 'kubelet' && program !== 'containerd') return true;
  const path = io.readNode(binary)?.target || binary;
  return [program, `/usr/bin/${program}`, `/bin/${program}`].includes(path) || io.readFile(path) !== undefined;
}

function recordExit(io: Io, unit: Unit, event: UnitEvent): void {
  if (event.type !== 'EXITED') return;
  const { exitCode, signal } = event;
  unit.exitCode = exitCode;
  unit.signal = signal ?? '';
  unit.process = '';
  unit.result = exitCode === 0 ? 'success' : signal === undefined ? 'exit-code' : 'signal';
  const how =
    signal === undefined ? `code=exited, status=${exitCode}/${exitText(exitCode)}` : `code=killed, status=9/KILL`;
  io.log(`${unit.name}: Main process exited, ${how}`);
  if (exitCode === 0) io.log(`${unit.name}: Deactivated successfully.`);
  else io.log(`${unit.name}: Failed with result '${unit.result}'.`);
}

export function exitText(code: number): string {
  return (
    { 0: 'SUCCESS', 1: 'FAILURE', 2: 'INVALIDARGUMENT', 200: 'CHDIR', 203: 'EXEC', 255: 'EXCEPTION' }[code] ?? 'n/a'
  );
}

function titled(unit: Unit): string {
  return `${unit.name} - ${unit.definition.description}`;
}
