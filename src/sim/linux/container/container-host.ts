/** A container as the host of a shell. */

import { inGoOrder } from '../../k8s/api/encoding/encode.ts';
import { nodeMemory } from '../../k8s/api/protocols/node-memory.ts';
import { ipv6OfPod } from '../../k8s/client/pod-interfaces.ts';
import type { Io } from '../../kernel/io.ts';
import { isPipeFull, writePipeForUser } from '../../kernel/pipe.ts';
import type { FileNode } from '../../kernel/state.ts';
import { lacksKernelNames } from '../../lib/linux/absent-files.ts';
import { withoutPaging } from '../../lib/linux/paged-output.ts';
import { parentOf } from '../../lib/paths.ts';
import { SECOND } from '../../lib/units.ts';
import { printError } from '../../sh/errors.ts';
import { readText } from '../../sh/files.ts';
import type { Host } from '../../sh/host.ts';
import { exitShell } from '../../sh/interpreter/processes.ts';
import { isThrottled, runTasks } from '../../sh/interpreter/scheduler.ts';
import { awaitsMemory, heldBytes } from '../../sh/memory.ts';
import type { Stream } from '../../sh/task.ts';
import type { Commands } from '../../sh/tool.ts';
import { MEMINFO, meminfoText, totalMemoryBytes } from '../cgroups/usage.ts';
import { SYSLOG } from '../systemd/log-files.ts';
import { uncheckedNetwork } from './app-armor.ts';
import { callProblem, fileProblem } from './confinement.ts';
import { containerConfigOf, runOutOfMemory, takeMemory, takenBytes } from './container-process.ts';
import { otherProcesses, signalOther } from './container-processes.ts';
import { findProgram, whereIs } from './container-programs.ts';
import type { ContainerContext, ContainerHost, ContainerRun, ContainerShell } from './container-run.ts';
import { containerSystem } from './container-system.ts';
import { loadProgram, throttledUs } from './program-load.ts';
import { PROGRAM_DIRECTORIES } from './scripts.ts';
import { terminalOf } from './terminal.ts';
import { cgroupChangeProblem } from './tools/container-cgroups.ts';
import { containerOf, imageOf } from './tools/container-image.ts';
import { lacksDescriptors, openDescriptor } from './tools/descriptor-files.ts';
import { imageDirectoryAccess, imageFile, imageLink, imageNames, isImageDirectory } from './tools/image-files.ts';
import { isNodeFile, lacksNodeNames } from './tools/node-files.ts';
import { sysctlFileProblem } from './tools/sysctl-values.ts';

/** A pause of this length restores the full number of steps. */
const PAUSE_US = 1_000;
const READER_US = 100;
/** Long enough for the shim to hear of new memory and of files in memory, and to kill the container. */
const ALLOCATION_US = 2_000;
const TOO_LARGE = 'not simulated: a script with this much data; it is killed as if it grew without end';

/** There is one Io for each kernel. */
const hosts = new WeakMap<Io, ContainerHost>();

export function containerHost(io: Io): ContainerHost {
  let host = hosts.get(io);
  if (host === undefined) {
    host = Object.setPrototypeOf(portOn(io), io) as ContainerHost;
    hosts.set(io, host);
  }
  return host;
}

function portOn(io: Io): Omit<Host, Exclude<keyof Io, 'readFile' | 'watchFiles' | 'isDirectory'>> {
  return {
    ...containerSystem(io),
    readFile(path) {
      const isMeminfo = path.endsWith('/meminfo') && (path === MEMINFO || io.sourceOf(path) === MEMINFO);
      return isMeminfo ? meminfoText(nodeMemory(io), io.readFile) : io.readFile(path);
    },
    appendFile(path, text) {
      const before = io.readFile(path) ?? '';
      return io.writeFile(path, before + text, Math.max(before.length, io.fileSize(path)) + text.length);
    },
    remove,
    watchFiles(path) {
      if (io.sourceOf(path) === SYSLOG) io.meetLimit("not simulated: following the node's syslog from a container");
      // A file in /var/log/containers changes together with the log that it stands for.
      io.watchFiles(io.sourceOf(path).startsWith('/var/log/containers/') ? `${parentOf(parentOf(path))}/pods` : path);
    },
    isDirectory: (path) => io.isDirectory(path) && !isNodeFile(io, path),
    listedSize: io.fileSize,
    baseFile: imageFile,
    baseLink: imageLink,
    baseNames: imageNames,
    lacksNames: (run: ContainerContext, path) =>
      lacksKernelNames(path) || lacksDescriptors(run, path) || lacksNodeNames(run, path),
    isBaseDirectory: isImageDirectory,
    baseDirectoryAccess: imageDirectoryAccess,
    callProblem: (run: ContainerContext, call) => callProblem(run, call),
    fileProblem: (run: ContainerContext, path, access, operation) =>
      (access === 'w' ? (cgroupChangeProblem(run, path) ?? sysctlFileProblem(run, path)) : undefined) ??
      fileProblem(run, path, access, operation),
    isGnu: (run) => /^ID(_LIKE)?="?(debian|ubuntu|rhel|fedora)/m.test(readText(run, '/etc/os-release') ?? ''),
    findProgram,
    whereIs,
    programNames: (run: ContainerRun) => Object.keys(imageOf(run).binaries),
    loadProgram(me: ContainerShell, name, kind) {
      const limit = uncheckedNetwork(me.config?.confinement?.appArmor, 'not allowed');
      if (limit !== undefined && kind !== 'process') io.meetLimit(limit);
      loadProgram(me, io, name, kind);
    },
    print: (me: ContainerShell, text, to) => print(me, io, text, to),
    printAs: (me: ContainerShell, text, stream) => printAs(me, io, text, stream),
    openDescriptor,
    isOutputFull: ({ config }: ContainerShell) => config?.output !== undefined && isPipeFull(io, config.output),
    hasTerminal: ({ config }: ContainerShell) => config?.terminal !== undefined,
    terminal: ({ config }: ContainerShell) => terminalOf(io, config?.terminal),
    inFieldOrder: inGoOrder,
    hasIpv6: () => ipv6OfPod(io) !== undefined,
    otherProcesses: ({ me }: ContainerContext) => otherProcesses(io, me),
    signalOther: ({ me }: ContainerContext, process, signal) => signalOther(io, process, signal, me),
    outOfMemory(run: ContainerRun, neededBytes) {
      const { me, task } = run;
      const limitBytes = containerOf(run)?.config.memoryLimitBytes || totalMemoryBytes(io.readFile);
      if (neededBytes < limitBytes) io.meetLimit(TOO_LARGE);
      runOutOfMemory(io, me.config);
      task.wait = { k: 'forever' };
      return undefined;
    },
    tooManyTasks(run) {
      printError(run, "can't fork: Resource temporarily unavailable");
      exitShell(run, 2);
    },
    exitShell: (me: ContainerShell, status) => endFirstTask(me, io, status),
  };
}

/** What a command of `kubectl exec` or a hook has started in the background outlives it, unless a signal has ended the command. */
function endFirstTask(me: ContainerShell, io: Io, exitCode: number): void {
  const { stdout, stderr } = me.partial;
  if (stdout !== '') io.logForUser(stdout, { isPartial: true });
  if (stderr !== '') io.logForUser(stderr, { isPartial: true, isError: true });
  if (me.config !== undefined && me.tasks.size > 0 && exitCode <= 128 && /\/exec-\d+$/.test(io.self)) {
    me.isDetached = true;
    io.send(me.config.shim, { type: 'EXEC_DETACHED', process: io.self, exitCode });
  } else io.exit(exitCode);
}

/** Runs the tasks within the container's share of the CPU, and sets the timers that wake them. */
export function runShell(me: ContainerShell, io: Io, commands: Commands): void {
  if (me.restsUntil > io.now) return;
  const waitUs = throttledUs(me, io.now);
  if (waitUs > 0) {
    io.setTimer('cpu', waitUs, { type: 'WOKEN' });
    return;
  }
  if (me.restsUntil !== io.now && io.now - me.pausedAt >= PAUSE_US) {
    me.burst = 0;
    me.rests = 0;
  }
  me.pausedAt = io.now;
  const hasEnded = () => (me.isDetached === true ? me.tasks.size === 0 : !me.tasks.has(me.first));
  const hasSettled = runTasks(me, containerHost(io), commands, () => hasEnded() || isThrottled(me) || awaitsMemory(me));
  if (hasEnded()) {
    if (me.isDetached === true) io.exit(0);
    return;
  }
  if (hasSettled) setTimers(me, io);
  else if (isThrottled(me)) rest(me, io);
  else pause(me, io, ALLOCATION_US);
  chargeMemory(me, io);
}

/** A shell that holds little is not measured, so most scripts cost nothing. */
function chargeMemory(me: ContainerShell, io: Io): void {
  const taken = takenBytes(nodeMemory(io), me.config, io.self);
  if (taken === 0 && !awaitsMemory(me)) return;
  const [held, copied] = [heldBytes(me), me.copiedBytes ?? 0];
  if (copied > 0 || held !== taken) takeMemory(io, me.config, held, copied);
  me.changedBytes = 0;
  me.copiedBytes = 0;
}

function pause(me: ContainerShell, io: Io, durationUs: number): void {
  me.restsUntil = io.now + durationUs;
  io.setTimer('cpu', durationUs, { type: 'WOKEN' });
}

function rest(me: ContainerShell, io: Io): void {
  me.burst = 0;
  me.rests++;
  io.spin(1);
  pause(me, io, SECOND);
}

function setTimers(me: ContainerShell, io: Io): void {
  let cores = 0;
  let wakesAt = Number.POSITIVE_INFINITY;
  let isBlocked = false;
  for (const { wait, files } of me.tasks.values()) {
    if (wait?.k === 'forever' && wait.spins === true) cores++;
    if (wait?.k === 'sleep' || wait?.k === 'input' || wait?.k === 'children')
      wakesAt = Math.min(wakesAt, wait.until ?? wakesAt);
    isBlocked ||= wait?.k === 'turn' && files[1]?.k === 'console';
  }
  // The shim empties the output pipe at once, so try again soon. A pipe between two tasks needs no timer: its writer continues when its reader has run.
  if (isBlocked) io.setTimer('output', READER_US, { type: 'WOKEN' });
  io.spin(cores);
  if (wakesAt === me.wakesAt || wakesAt === Number.POSITIVE_INFINITY) return;
  me.wakesAt = wakesAt;
  io.setTimer('wait', wakesAt - io.now, { type: 'WOKEN' });
}

const REMOVED: FileNode = Object.freeze({ kind: 'removed', mode: 0, uid: 0, gid: 0, target: '', modifiedMs: 0 });

/** A file of the image is hidden by a whiteout, as in overlayfs. */
function remove(run: ContainerContext, path: string): string | undefined {
  const { io } = run;
  const isBrought = isImageDirectory(run, path) || imageFile(run, path) !== undefined;
  const isLink = io.readNode(path)?.kind === 'link';
  // Marking the path as removed fails if it is not writable.
  const problem = io.writeNode(path, REMOVED);
  if (problem !== undefined) return problem;
  if (path !== '/' && !isLink) io.removeFile(path);
  const container = isBrought && PROGRAM_DIRECTORIES.includes(parentOf(path)) ? containerOf(run) : undefined;
  if (container !== undefined) container.hasLostProgram = true;
  io.writeNode(path, isBrought ? REMOVED : undefined);
  return undefined;
}

function print(me: ContainerShell, io: Io, text: string, stream: 'stdout' | 'stderr'): void {
  // Nobody reads the output of a detached command.
  if (me.isDetached === true) return;
  const output = me.config?.output;
  if (output !== undefined) {
    writePipeForUser(io, output, { stream, text });
    return;
  }
  if (me.config?.screen !== undefined) writePipeForUser(io, me.config.screen, { stream, text });
  writeLog(me, io, me.config?.screen === undefined ? text : withoutPaging(text), stream);
}

function printAs(me: ContainerShell, io: Io, text: string, { process, to }: Extract<Stream, { k: 'log' }>): void {
  const screen = containerConfigOf(io.processes().find(({ id }) => id === process)?.config)?.screen;
  if (screen !== undefined) writePipeForUser(io, screen, { stream: to, text });
  countLogWork(me, text);
  const marks = to === 'stderr' && screen === undefined ? ({ isError: true } as const) : undefined;
  const lines = text.split('\n');
  const rest = lines.pop();
  for (const line of lines) io.logAs(process, line, marks);
  if (rest) io.logAs(process, rest, { ...marks, isPartial: true });
}

/** Each line of the log is work for the simulator, so a process that floods it must rest. */
function countLogWork(me: ContainerShell, text: string): void {
  if (text.length > 1_024) me.burst += text.length >> 3;
}

function writeLog(me: ContainerShell, io: Io, text: string, stream: 'stdout' | 'stderr'): void {
  countLogWork(me, text);
  // A terminal has only one stream.
  const marks = stream === 'stderr' && me.config?.screen === undefined ? ({ isError: true } as const) : undefined;
  let from = 0;
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
    io.logForUser(me.partial[stream] + text.slice(from, end), marks);
    me.partial[stream] = '';
    from = end + 1;
  }
  me.partial[stream] += text.slice(from);
  if (me.partial[stream].length < MAX_LOG_LINE) return;
  io.logForUser(me.partial[stream], { ...marks, isPartial: true });
  me.partial[stream] = '';
}

/** Output without a newline is logged in parts. @source containerd's max_container_log_line_size */
const MAX_LOG_LINE = 16_384;
