/** Resolves a container's command line to the simulated program that runs it. */
import { STAND_IN_COMMAND } from '../../k8s/api/protocols/copied-node.ts';
import type { ContainerConfig } from '../../k8s/api/protocols/cri.ts';
import type { ImageConfig } from './images.ts';

export type CommandResult =
  | { readonly ok: true; readonly program: string; readonly args: readonly string[] }
  /** The error as runc words it: `exec: "foo": executable file not found in $PATH`. */
  | { readonly ok: false; readonly error: string };

/** Entrypoint scripts that end in `exec "$@"`, and init programs: both only start the program in their arguments. */
const ENTRYPOINTS =
  /^(docker-entrypoint|entrypoint|docker-php-entrypoint|container-entrypoint|__cacert_entrypoint)(\.sh)?$/;
const INITS: ReadonlySet<string> = new Set(['tini', 'dumb-init', 'catatonit']);
/** Missing in an image without a shell. */
const SHELLS: ReadonlySet<string> = new Set(['sh', 'ash', 'bash', 'dash', 'zsh']);

/** The command line of a container: `command` and `args` of the pod, or the image's ENTRYPOINT and CMD. */
export function commandOf(config: Pick<ContainerConfig, 'command' | 'args'>, image: ImageConfig): readonly string[] {
  const command = config.command.length > 0 ? config.command : image.entrypoint;
  const useOwn = config.args.length > 0 || config.command.length > 0;
  return [...command, ...(useOwn ? config.args : image.cmd)];
}

/** Finds the simulated program for a command line. */
export function resolveCommand(image: ImageConfig, argv: readonly string[]): CommandResult {
  const first = argv[0];
  if (first === undefined || first === '') return { ok: false, error: 'no command specified' };
  if (first === STAND_IN_COMMAND) return { ok: true, program: 'copy-stand-in', args: argv.slice(1) };
  const name = first.slice(first.lastIndexOf('/') + 1);
  if (INITS.has(name) && hasProgram(image, name)) {
    const started = argv.slice(argv.indexOf('--') + 1 || 1);
    if (started.length > 0) return resolveCommand(image, started);
  }
  const isListed = hasProgram(image, name) && !(image.own !== undefined && isOutsidePath(first));
  const program = isListed ? image.binaries[name] : unlistedProgram(image, first, name);
  if (program === undefined) return missingProgram(first);
  if (ENTRYPOINTS.test(name)) {
    const next = argv[1];
    const isOwn =
      program === 'stand-in' && next !== undefined && !hasProgram(image, next.slice(next.lastIndexOf('/') + 1));
    const isSetting =
      next?.startsWith('-') === true || (program === 'redis-server' && next?.endsWith('.conf') === true);
    if (next !== undefined && !isSetting && !isOwn) return resolveCommand(image, argv.slice(1));
    if (program === 'busybox') return resolveCommand(image, ['curl', ...argv.slice(1)]);
  }
  const args = argv.slice(1);
  if (program === 'stand-in')
    return { ok: true, program: image.own === undefined ? program : 'own-program', args: [image.name, name, ...args] };
  // A shell begins its messages with the path by which it was called.
  if (program === 'busybox' && /^(\/usr)?\/bin\/(a|ba)?sh$/.test(first)) return { ok: true, program, args: argv };
  // These programs expect their own name as the first argument, because busybox is one binary with many names.
  return { ok: true, program, args: ['busybox', 'kubectl'].includes(program) ? [name, ...args] : args };
}

export function missingProgram(first: string): CommandResult {
  const why = first.includes('/') ? `stat ${first}: no such file or directory` : 'executable file not found in $PATH';
  return { ok: false, error: `exec: "${first}": ${why}` };
}

/** Whether a program replaces one that is not simulated. Its first argument is the name of the image. */
export function isStandIn(program: string): boolean {
  return program === 'stand-in' || program === 'own-program';
}

/** Whether a program does the work of the real one, and does not only keep its container running. */
export function isSimulatedProgram(program: string): boolean {
  return !isStandIn(program) && program !== 'copy-stand-in';
}

export function isShell(name: string): boolean {
  return SHELLS.has(name);
}

/** `/app/sync` is the user's program, although busybox has a command of that name. */
function isOutsidePath(path: string): boolean {
  return path.includes('/') && !/^(\/usr(\/local)?)?\/s?bin\/[^/]+$/.test(path);
}

function hasProgram(image: ImageConfig, name: string): boolean {
  return Object.hasOwn(image.binaries, name);
}

/** The file list of an image that is not simulated is incomplete, so a program given by its path is assumed to exist. */
function unlistedProgram(image: ImageConfig, path: string, name: string): string | undefined {
  if (image.standIn.isUnlisted === true && !SHELLS.has(name)) return 'stand-in';
  const hasStandIn = Object.values(image.binaries).includes('stand-in');
  return hasStandIn && path.includes('/') && !SHELLS.has(name) ? 'stand-in' : undefined;
}
