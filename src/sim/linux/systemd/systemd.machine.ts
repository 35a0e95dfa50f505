/**
 * systemd, the first process of a host: reads unit files, starts enabled services, restarts them, writes the journal.
 * Only services are simulated. Each unit has a statechart of its own, with the states that `systemctl status` shows.
 */

import type { ExitedEvent } from '../../kernel/events.ts';
import { ON_NODES } from '../../kernel/files/base-directories.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { chartOf, dispatch, start, type Timers } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, plainServer, setup } from '../../kernel/statechart.ts';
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

/** A unit in the saved state of a cluster. */
export type FormerUnit = Pick<
  Unit,
  'state' | 'pid' | 'restarts' | 'result' | 'exitCode' | 'signal' | 'sinceMs' | 'startedAtMs'
>;

export interface SystemdMemory {
  readonly units: Map<string, Unit>;
  nextPid: number;
  /** Restores these units from a saved state instead of booting. */
  readonly former: Readonly<Record<string, FormerUnit>> | undefined;
}

type UnitCommand = 'START' | 'STOP' | 'RESTART' | 'RELOAD' | 'RESET_FAILED';

type SystemdEvent =
  | { [Type in UnitCommand]: { type: Type; unit: string } }[UnitCommand]
  | { type: 'DAEMON_RELOAD' }
  | { type: 'UNIT_TIMER'; unit: string; name: string }
  | ExitedEvent;

type UnitEvent = { type: UnitCommand | 'STARTED' | 'SPAWN_FAILED' | 'START_LIMIT_HIT' } | ExitedEvent;

/** The end of a delay in a unit's statechart. XState names its type. */
type DelayEvent = { type: string; isDelay: true };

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
    recordStop: ({ context: { io, unit } }) => {
      io.log(`${unit.name}: Deactivated successfully.`);
      io.log(`Stopped ${titled(unit)}.`);
      unit.result = 'success';
      unit.sinceMs = io.wallMs();
    },
    countRestart: ({ context: { io, unit } }) => {
      unit.restarts++;
      io.log(`${unit.name}: Scheduled restart job, restart counter is at ${unit.restarts}.`);
    },
    queueRestart: ({ context: { unit } }) => {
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
    recordSince: ({ context: { io, unit } }) => {
      unit.sinceMs = io.wallMs();
    },
  },
  guards: {
    shouldRestart: ({ context: { unit }, event }) =>
      unit.definition.restart === 'always' ||
      (unit.definition.restart === 'on-failure' && event.type === 'EXITED' && event.exitCode !== 0),
    isRestartQueued: ({ context: { unit } }) => unit.again,
    isCleanExit: ({ event }) => event.type === 'EXITED' && event.exitCode === 0,
  },
  delays: {
    restartDelay: ({ context: { unit } }) => unit.definition.restartMs,
  },
}).createMachine({
  id: 'unit',
  description: 'One service: starts its process, stops it, and restarts it as its unit file says.',
  context: givenByKernel,
  initial: 'inactive',
  states: {
    inactive: {
      description: 'The service is stopped, or has exited with status 0.',
      entry: 'recordSince',
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
      },
    },
    starting: {
      description: 'Checks the start limit and spawns the process.',
      entry: 'spawn',
      on: {
        STARTED: 'active',
        START_LIMIT_HIT: 'failed',
        SPAWN_FAILED: [{ guard: 'shouldRestart', target: 'activating' }, { target: 'failed' }],
      },
    },
    active: {
      description: 'The process is running.',
      entry: 'recordSince',
      on: {
        STOP: 'deactivating',
        RESTART: { target: 'deactivating', actions: 'queueRestart' },
        RELOAD: { actions: 'reload' },
        EXITED: [
          { guard: 'shouldRestart', target: 'activating', actions: 'recordExit' },
          { guard: 'isCleanExit', target: 'inactive', actions: 'recordExit' },
          { target: 'failed', actions: 'recordExit' },
        ],
      },
    },
    deactivating: {
      description: 'Has sent SIGTERM and waits for the exit; sends SIGKILL after 90 seconds.',
      entry: 'terminate',
      on: {
        START: { actions: 'queueRestart' },
        RESTART: { actions: 'queueRestart' },
        EXITED: [
          { guard: 'isRestartQueued', target: 'starting', actions: ['recordStop', 'forgetRestarts'] },
          { target: 'inactive', actions: 'recordStop' },
        ],
      },
      after: { 90000: { actions: 'kill' } },
    },
    activating: {
      description: 'Waits for RestartSec after an exit, shown as activating (auto-restart).',
      entry: 'recordSince',
      after: { restartDelay: { target: 'starting', actions: 'countRestart' } },
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
        STOP: 'inactive',
      },
    },
    failed: {
      description: 'The process has failed or was started too often, and is not restarted.',
      entry: 'recordSince',
      on: {
        START: { target: 'starting', actions: 'forgetRestarts' },
        RESTART: { target: 'starting', actions: 'forgetRestarts' },
        RESET_FAILED: { target: 'inactive', actions: 'forgetStarts' },
        STOP: 'inactive',
      },
    },
  },
});

export const systemdMachine = plainServer<SystemdMemory, SystemdEvent>({
  id: 'systemd',
  description:
    'Starts the enabled services of a machine, and passes commands and exits on to the statechart of each unit.',
  state: 'running',
  start: ({ context: { me, io } }) => boot(me, io),
  on: {
    START: commandUnit,
    STOP: commandUnit,
    RESTART: commandUnit,
    RELOAD: commandUnit,
    RESET_FAILED: commandUnit,
    DAEMON_RELOAD: ({ context: { me, io } }) => reload(me, io),
    UNIT_TIMER: ({ context: { me, io }, event }) => sendToUnit(me, io, event.unit, { type: event.name, isDelay: true }),
    EXITED: ({ context: { me, io }, event }) => {
      const unit = me.units.get(String(event.tag));
      if (unit?.process === event.process) sendToUnit(me, io, unit.name, event);
    },
  },
});

function commandUnit({ context: { me, io }, event }: ActionArgs<SystemdMemory, SystemdEvent, UnitCommand>): void {
  sendToUnit(me, io, event.unit, event);
}

export const systemdProgram: Program = {
  name: 'systemd',
  machine: systemdMachine,
  innerMachines: [unitMachine],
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
  for (const path of io.listFiles(ENABLED)) sendToUnit(me, io, path.slice(ENABLED.length + 1), { type: 'START' });
}

/** Restores a unit from a saved state. A service that was running is started with the same pid and without journal lines. */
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
function sendToUnit(me: SystemdMemory, io: Io, name: string, event: UnitEvent | DelayEvent): void {
  const unit = me.units.get(name) ?? load(me, io, name);
  if (unit === undefined) return;
  const timers: Timers = {
    arm: (key, delayUs) =>
      io.setTimer(`${name}/${key}`, delayUs, { type: 'UNIT_TIMER', unit: name, name: key } satisfies SystemdEvent),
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
  const isThere = isInstalled(io, command.binary, program);
  // Saved clusters may have units that name another directory, so only these two programs fail.
  const mayStart = isThere || (program !== 'kubelet' && program !== 'containerd');
  const result = mayRun && mayStart ? io.spawn(request) : undefined;
  if (result?.ok && !isThere)
    io.meetLimit(
      `not simulated: the failure of ${unit.name}, whose program ${command.binary} does not exist. It starts anyway`,
    );
  if (result?.ok) return result;
  const why = `Failed at step EXEC spawning ${command.binary}: ${mayRun ? 'No such file or directory' : 'Permission denied'}`;
  return { ok: false, why, status: 203 };
}

/** Packages put Kubernetes' programs, etcd and containerd into /usr/bin, and the other servers into /usr/sbin. */
function isInstalled(io: Io, binary: string, program: string): boolean {
  const directories = ['/usr/bin', '/bin', ...(/^(kube|etcd|containerd)/.test(program) ? [] : ['/usr/sbin', '/sbin'])];
  const path = io.readNode(binary)?.target || binary;
  return (
    path === program || directories.some((each) => path === `${each}/${program}`) || io.readFile(path) !== undefined
  );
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
