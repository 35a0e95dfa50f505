/** The laptop or a node as the host of a shell. It reads the world directly, and changes it only by logged inputs. */
import type { Signal } from '../../sim/inputs.ts';
import { loadAverages } from '../../sim/kernel/cpu.ts';
import { hashText, mix } from '../../sim/kernel/hash.ts';
import { hostOf } from '../../sim/kernel/hosts.ts';
import type { Host } from '../../sim/runtime/shell/host.ts';
import { ShellError } from '../../sim/runtime/shell/task.ts';
import type { Gateway } from '../gateway.ts';
import type { MachineDisk } from './disk.ts';
import type { Driver } from './driver.ts';
import { machineNetwork } from './network.ts';
import { machinePrograms } from './programs.ts';
import { machineSystem } from './system.ts';
import { systemFiles } from './system-files.ts';

export interface HostOptions extends Pick<Host, 'print' | 'isOutputFull' | 'hasTerminal' | 'exitShell'> {
  readonly gateway: Gateway;
  readonly host: string;
  readonly user: string;
  readonly disk: MachineDisk;
  readonly programs: ReadonlySet<string>;
  readonly driver: () => Driver;
}

/** The signals that the simulated components distinguish. */
const SIGNALS: Readonly<Record<string, Signal>> = {
  HUP: 'SIGHUP',
  KILL: 'SIGKILL',
  CONT: 'SIGCONT',
  STOP: 'SIGSTOP',
};

export function createHost(options: HostOptions): Host {
  const { gateway, host, disk, programs, print, isOutputFull, hasTerminal, exitShell } = options;
  const state = () => gateway.world.kernel.state;
  let draws = 0;

  function kill(process: string, signal: string): void {
    disk.flush();
    gateway.inject({ type: 'signal', process, signal: SIGNALS[signal.replace(/^SIG/, '')] ?? 'SIGTERM' });
  }

  return {
    ...disk,
    ...machineSystem(options),
    ...machineNetwork(gateway, host, options.driver),
    ...machinePrograms(
      programs,
      systemFiles(() => hostOf(state(), host), options.user),
    ),
    get now() {
      return gateway.world.now;
    },
    get ip() {
      return hostOf(state(), host).ip;
    },
    host,
    hostname: host,
    wallMs: () => gateway.now(host),
    // The world's generators would be changed by a draw, which is not a logged input.
    random: () =>
      mix(hashText(`${state().seed} ${host} ${state().now} ${gateway.world.inputs.length}`), draws++) / 2 ** 32,
    loadAverages: () => loadAverages(state(), host),
    callProblem: () => undefined,
    fileProblem: () => undefined,
    print,
    isOutputFull,
    hasTerminal,
    terminal: () => undefined,
    exitShell,
    kill,
    signalOther(_run, { process }, signal) {
      if (process !== undefined && signal !== 'EXIT') kill(process, signal);
      return undefined;
    },
    outOfMemory: () => new ShellError('not simulated: a text, a list or a recursion of this size', 64),
  };
}
