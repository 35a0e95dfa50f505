/** The laptop or a node as the host of a shell. It reads the world directly, and changes it only by logged inputs. */

import type { Signal } from '../../../sim/cluster/world.ts';
import { loadAverages, machineCpuTime } from '../../../sim/kernel/cpu.ts';
import { mountsOf } from '../../../sim/kernel/files/mounts.ts';
import { hashText, mix } from '../../../sim/kernel/hash.ts';
import { hostnameOf, hostOf } from '../../../sim/kernel/hosts.ts';
import { limitExceeded } from '../../../sim/lib/limit.ts';
import { isWithin, parentOf } from '../../../sim/lib/paths.ts';
import { isCgroupPath, refuseCgroupChange } from '../../../sim/linux/cgroups/files.ts';
import { MEMINFO, meminfoText, memoryOfHost } from '../../../sim/linux/cgroups/usage.ts';
import { checkSignalFromHost } from '../../../sim/linux/container/container-processes.ts';
import { endedWithPause } from '../../../sim/linux/containerd/process-namespaces.ts';
import { printError } from '../../../sim/sh/errors.ts';
import type { Host } from '../../../sim/sh/host.ts';
import { endTask, exitShell, MAX_TASKS } from '../../../sim/sh/interpreter/processes.ts';
import { returnToPrompt } from '../../../sim/sh/session.ts';
import { ShellError, type ShellRun } from '../../../sim/sh/task.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { Downloader } from '../network/urls/known-urls.ts';
import { cgroupMachine, withCgroups } from './cgroups.ts';
import type { MachineDisk } from './disk.ts';
import type { Driver } from './driver.ts';
import { machineNetwork } from './network.ts';
import { inPodNetwork, withNetnsFiles } from './pod-network.ts';
import { machinePrograms } from './programs.ts';
import { machineSystem } from './system.ts';
import { systemFiles } from './system-files.ts';

export interface HostOptions
  extends Pick<
    Required<Host>,
    'meetLimit' | 'betweenCommands' | 'afterLoopStep' | 'print' | 'isOutputFull' | 'hasTerminal' | 'exitShell'
  > {
  readonly gateway: Gateway;
  readonly host: string;
  readonly user: string;
  readonly podIp: string | undefined;
  readonly disk: MachineDisk;
  readonly programs: ReadonlySet<string>;
  readonly driver: () => Driver;
  readonly downloader: Downloader;
}

/** The signals that the simulated components distinguish. */
const SIGNALS: Readonly<Record<string, Signal>> = {
  HUP: 'SIGHUP',
  KILL: 'SIGKILL',
  CONT: 'SIGCONT',
  STOP: 'SIGSTOP',
};

const TOO_LARGE = 'not simulated: more than 64 MiB in a text, or more than 1,000,000 items in a list';

export function createHost(options: HostOptions): Host {
  const { gateway, podIp } = options;
  const machine = withNetnsFiles(machineHost(options), gateway);
  return podIp === undefined ? machine : inPodNetwork(machine, gateway, podIp);
}

function machineHost(options: HostOptions): Host {
  const { gateway, host, disk, programs, print, isOutputFull, hasTerminal } = options;
  const state = () => gateway.world.kernel.state;
  const files = systemFiles(() => hostOf(state(), host), options.user);
  let draws = 0;

  /** A machine's shell sees where a volume is mounted, but not the files in it. */
  function checkMounts(directory: string): void {
    for (const point of mountsOf(hostOf(state(), host)).keys())
      if (isWithin(directory, point))
        options.meetLimit("not simulated: the files of a mounted volume in a node's shell; use kubectl exec");
  }

  function kill(process: string, signal: string): void {
    disk.flush();
    gateway.inject({ type: 'signal', process, signal: SIGNALS[signal.replace(/^SIG/, '')] ?? 'SIGTERM' });
  }

  return {
    get now() {
      return gateway.world.now;
    },
    get ip() {
      return hostOf(state(), host).ip;
    },
    get hostname() {
      return hostnameOf(hostOf(state(), host));
    },
    ...disk,
    listNames(path) {
      checkMounts(path);
      return disk.listNames(path);
    },
    isDirectory(path) {
      checkMounts(parentOf(path));
      return disk.isDirectory(path);
    },
    readFile: (path) =>
      path === MEMINFO
        ? meminfoText(memoryOfHost(gateway.world.kernel.state.hosts.get(host)), disk.readFile)
        : disk.readFile(path),
    machineCpuTime: () => machineCpuTime(state(), host),
    ...machineSystem(options),
    ...machineNetwork(gateway, { host, podIp: options.podIp }, options.driver, options.downloader),
    ...withCgroups(machinePrograms(programs, files), gateway, host),
    host,
    wallMs: () => gateway.now(host),
    // The world's generators would be changed by a draw, which is not a logged input.
    random: () =>
      mix(hashText(`${state().seed} ${host} ${state().now} ${gateway.world.inputCount}`), draws++) / 2 ** 32,
    loadAverages: () => loadAverages(state(), host),
    callProblem: () => undefined,
    fileProblem: (_run, path, access) => (access === 'w' && isCgroupPath(path) ? refuseCgroupChange(path) : undefined),
    print,
    meetLimit: options.meetLimit,
    betweenCommands: options.betweenCommands,
    afterLoopStep: options.afterLoopStep,
    isOutputFull,
    hasTerminal,
    terminal: () => undefined,
    exitShell: options.exitShell,
    kill,
    signalOther(_run, row, signal) {
      checkSignalFromHost(row, signal);
      const { process, pauseOf } = row;
      if (pauseOf !== undefined) {
        const shim = endedWithPause(cgroupMachine(gateway, host), pauseOf, signal);
        if (shim !== undefined) kill(shim, 'KILL');
      } else if (process !== undefined && signal !== 'EXIT') kill(process, signal);
      return undefined;
    },
    tooManyTasks: endForkBomb,
    outOfMemory: () => new ShellError(TOO_LARGE, 64),
  };
}

/** A fork bomb would outlive Ctrl-C. So all of its tasks end, while other jobs continue. */
function endForkBomb(run: ShellRun): void {
  const { me, task } = run;
  const sizes = new Map<number | undefined, number>();
  for (const { group } of me.tasks.values()) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  printError(run, limitExceeded(MAX_TASKS, 'processes of one shell').message);
  for (const each of [...me.tasks.values()])
    if (each.group !== undefined && (each.group === task.group || (sizes.get(each.group) ?? 0) > MAX_TASKS / 10))
      endTask({ ...run, task: each }, 64);
  if (task.isInteractive) returnToPrompt(run, 64);
  else exitShell(run, 64);
}
