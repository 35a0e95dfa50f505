/** Resolves scripts that were written or mounted into a container and are run by path. */
import type { ContainerConfig } from '../../k8s/api/protocols/cri.ts';
import type { Io } from '../../kernel/io.ts';
import { interpreterLine } from '../../lib/linux/interpreter-line.ts';
import { baseName, normalPath, parentOf } from '../../lib/paths.ts';
import { type CommandResult, isStandIn, missingProgram, resolveCommand } from '../containerd/command.ts';
import { rootfs } from '../containerd/containerd-state.ts';
import type { ImageConfig } from '../containerd/images.ts';
import { installedName, startInstalled } from './installed-program.ts';

const MAX_LINKS = 40;
/** Where package managers install programs. */
const PATHS = ['/usr/local/bin', '/usr/bin', '/bin'];

interface ScriptContainer {
  readonly id: string;
  readonly config: ContainerConfig;
}

/** Where an image has its programs. */
export const PROGRAM_DIRECTORIES = ['/bin', '/usr/bin'];

/** Files of the node. */
export type Disk = Pick<Io, 'readFile' | 'readNode'>;

/** Finds the program for a command line: a program of the image, or the interpreter in a script's `#!` line. A script takes precedence over a stand-in. */
export function resolveIn(
  disk: Disk,
  container: ScriptContainer,
  image: ImageConfig,
  argv: readonly string[],
): CommandResult {
  const [path = '', ...args] = argv;
  const isGone = isRemoved(disk, container, baseName(path));
  const resolved = isGone ? missingProgram(path) : resolveCommand(image, argv);
  const places = path.includes('/') ? [path] : PATHS.map((directory) => `${directory}/${path}`);
  if (!resolved.ok && path !== '') {
    const installed = places.map((place) => installedName(disk.readFile(machinePath(container, place))));
    const name = installed.find((one) => one !== undefined);
    if (name !== undefined) return startInstalled(name, args);
    const binary = places.find((place) => disk.readFile(machinePath(container, place))?.startsWith('\x7fELF'));
    if (binary !== undefined) return { ok: false, error: `not simulated: the machine code in ${binary}` };
  }
  if ((resolved.ok && !isStandIn(resolved.program)) || !path.startsWith('/')) return resolved;
  const onMachine = machinePath(container, path);
  const mounted = disk.readFile(onMachine);
  const own = image.files[path];
  const text = mounted ?? (typeof own === 'object' ? own.text : own);
  if (text === undefined || (resolved.ok && !text.startsWith('#!'))) return resolved;
  if (mounted !== undefined && (modeOf(disk, onMachine) & 0o111) === 0)
    return { ok: false, error: `exec: "${path}": permission denied` };
  const line = interpreterLine(text);
  if (line === undefined) return { ok: false, error: `exec ${path}: exec format error` };
  const command = [line.program, ...line.options, path, ...args];
  const direct = line.program.endsWith('\r') ? missingProgram(line.program) : resolveCommand(image, command);
  // `env` does start, and reports the missing program itself.
  const started = direct.ok || line.env === undefined ? direct : resolveCommand(image, [line.env, ...command]);
  return started.ok ? started : { ok: false, error: `exec ${path}: no such file or directory` };
}

/** Whether a program of the image has been deleted or moved away in this container. */
function isRemoved(disk: Disk, container: ScriptContainer, name: string): boolean {
  return PROGRAM_DIRECTORIES.some(
    (directory) => disk.readNode(machinePath(container, `${directory}/${name}`))?.kind === 'removed',
  );
}

/** File mode, following symbolic links. */
function modeOf(disk: Disk, path: string): number {
  let at = path;
  for (let links = 0; links < MAX_LINKS; links++) {
    const node = disk.readNode(at);
    if (node?.kind !== 'link') return node?.mode ?? 0o644;
    at = normalPath(node.target.startsWith('/') ? node.target : `${parentOf(at)}/${node.target}`);
  }
  return 0;
}

/** Path on the node of a path in the container. */
function machinePath({ id, config }: ScriptContainer, path: string): string {
  const mount = config.mounts
    .filter(({ containerPath }) => path === containerPath || path.startsWith(`${containerPath}/`))
    .sort((a, b) => b.containerPath.length - a.containerPath.length)[0];
  return mount === undefined ? rootfs(id) + path : mount.hostPath + path.slice(mount.containerPath.length);
}
