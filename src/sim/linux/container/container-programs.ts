/** The programs that a container's shell finds: tools, scripts, and the programs of its image. */

import { memoByText } from '../../lib/memo.ts';
import { absolute, readText, stat } from '../../sh/files.ts';
import { isExecutable, scriptAt } from '../../sh/interpreter/find-command.ts';
import type { Tool } from '../../sh/tool.ts';
import { notSimulated } from '../../sh/tools/options.ts';
import { SHARED_COMMANDS } from '../../sh/tools/tools.ts';
import type { ContainerRun } from './container-run.ts';
import { installedName, startInstalled } from './installed-program.ts';
import { PROGRAM_DIRECTORIES } from './scripts.ts';
import { takesScript } from './takes-script.ts';
import { containerOf, imageOf } from './tools/container-image.ts';
import { isOnNode } from './tools/enter-root.ts';
import { nonBusyboxProgram, ownProcess } from './tools/image-programs.ts';
import { nodeCommand } from './tools/node-commands.ts';
import { isNodeProgram } from './tools/node-programs.ts';

/** Real commands that are not simulated, which is reported instead of "not found". */
const KNOWN_ELSEWHERE: ReadonlySet<string> = new Set([
  'pip', 'pip3', 'npm', 'openssl', 'ss', 'iptables', 'dpkg', 'yum', 'git', 'make', 'gcc', 'nano', 'crontab',
]); // biome-ignore format: a list of names reads best as running text

export function findProgram(run: ContainerRun, name: string): Tool | undefined {
  const { tools } = run.commands;
  const isPath = name.includes('/');
  const { binaries } = imageOf(run);
  if (isRemoved(run, name)) return undefined;
  const ofNode = nodeTool(run, name);
  if (ofNode !== undefined) return ofNode;
  if (!isPath && Object.hasOwn(binaries, name) && binaries[name] === 'busybox' && !isShadowed(run, name))
    return tools.get(name) ?? { start: (own) => notSimulated(own, name) };
  const path = isPath ? (stat(run, name) === undefined ? undefined : name) : inPath(run, name);
  const installed = path === undefined ? undefined : installedName(readText(run, path));
  if (installed !== undefined && isExecutable(run, path!)) return installedTool(run, installed);
  // Programs of the image are stored as empty files.
  if (path !== undefined && (readText(run, path) !== '' || !isExecutable(run, path))) return scriptAt(run, path);
  const short = isPath ? programAt(name) : name;
  const program = Object.hasOwn(binaries, short) ? binaries[short] : undefined;
  if (program === 'busybox') return tools.get(short) ?? { start: (own) => notSimulated(own, short) };
  const foreign = nonBusyboxProgram(run, name);
  if (foreign !== undefined) return foreign;
  if (path !== undefined) return scriptAt(run, path);
  if (!isPath && KNOWN_ELSEWHERE.has(name)) return { start: (own) => notSimulated(own, name) };
  return undefined;
}

/** In the node's root directory, the node's programs take the place of the image's. */
function nodeTool(run: ContainerRun, path: string): Tool | undefined {
  if (!isOnNode(run) || isShadowed(run, path)) return undefined;
  const name = programAt(path);
  if (isNodeProgram(name)) return nodeCommand(name);
  if (name === 'sudo') return SUDO;
  return SHARED_COMMANDS.tools.has(name) ? run.commands.tools.get(name) : undefined;
}

/** For root, `sudo COMMAND` only runs the command. */
const SUDO: Tool = {
  start: (run, args) =>
    run.io.account(run).uid === 0 && args[0]?.startsWith('-') === false
      ? run.commands.tools.get('env')!.start(run, args, 'env')
      : notSimulated(run, `${['sudo', ...args].join(' ')} in a container`),
  go: (run, state) => run.commands.tools.get('env')!.go!(run, state),
};

/** Whether a program of the image has been deleted or moved away, and no other file has its name. */
function isRemoved(run: ContainerRun, name: string): boolean {
  if (containerOf(run)?.hasLostProgram !== true) return false;
  const isMarked = (directory: string) => run.io.readNode(`${directory}/${programAt(name)}`)?.kind === 'removed';
  return PROGRAM_DIRECTORIES.some(isMarked) && inPath(run, programAt(name)) === undefined;
}

/** A program that a package manager has installed. */
function installedTool(run: ContainerRun, name: string): Tool {
  if (startInstalled(name, []).program === 'busybox')
    return run.commands.tools.get(name) ?? { start: (own) => notSimulated(own, name) };
  return ownProcess(name, (own, args) => {
    const command = startInstalled(name, args);
    const isRead = own.task.files[0]?.k !== 'terminal' || takesScript(command.program, args);
    return { ...command, readsInput: isRead };
  });
}

/** The name of a program, in whichever directory the image has it. */
function programAt(path: string): string {
  return /^\/(usr\/)?(local\/)?s?bin\/[^/]+$/.test(path) ? path.slice(path.lastIndexOf('/') + 1) : path;
}

const SYSTEM_DIRECTORY = /^\/(usr\/)?(local\/)?s?bin$/;

const splitPath = memoByText(100, (text): readonly string[] => text.split(':').filter((directory) => directory !== ''));

function directoriesOf({ task }: ContainerRun): readonly string[] {
  return splitPath(task.vars.get('PATH') ?? '');
}

/** A file that is not executable counts only if there is no other. */
function inPath(run: ContainerRun, name: string): string | undefined {
  if (name === '') return undefined;
  const paths = directoriesOf(run)
    .map((directory) => `${directory}/${name}`)
    .filter((path) => run.io.readFile(absolute(run, path)) !== undefined);
  return paths.length > 1 ? (paths.find((path) => isExecutable(run, path)) ?? paths[0]) : paths[0];
}

/** Whether a script in a directory at the front of $PATH takes the place of a tool. */
function isShadowed(run: ContainerRun, name: string): boolean {
  for (const directory of directoriesOf(run)) {
    if (SYSTEM_DIRECTORY.test(directory)) return false;
    if (run.io.readFile(absolute(run, `${directory}/${name}`))) return isExecutable(run, `${directory}/${name}`);
  }
  return false;
}

/** Path of a command, as `type` and `which` print it. */
export function whereIs(run: ContainerRun, name: string): string | undefined {
  if (isRemoved(run, name)) return undefined;
  if (nodeTool(run, name) !== undefined) return name.includes('/') ? name : `/usr/bin/${name}`;
  if (name.includes('/')) {
    const isThere =
      stat(run, name) !== undefined ||
      Object.hasOwn(imageOf(run).binaries, programAt(name)) ||
      nonBusyboxProgram(run, name) !== undefined;
    return isThere ? name : undefined;
  }
  const path = inPath(run, name);
  if (path !== undefined) return path;
  if (!Object.hasOwn(imageOf(run).binaries, name)) return undefined;
  return `${run.commands.tools.has(name) ? '/bin' : '/usr/bin'}/${name}`;
}
