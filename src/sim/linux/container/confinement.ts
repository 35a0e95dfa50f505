/** What the kernel lets the processes of a container do, beyond file permissions: capabilities, seccomp and AppArmor. */

import type { ContainerConfig } from '../../k8s/api/protocols/cri.ts';
import type { Io } from '../../kernel/io.ts';
import { capabilitiesOf, hasCapability } from '../../lib/linux/capabilities.ts';
import type { Task } from '../../sh/task.ts';
import { CONFIG_FILE, readConfiguration } from '../containerd/configuration.ts';
import { type AppArmorProfile, DEFAULT_PROFILE, judgeFile, loadedProfiles, readProfile } from './app-armor.ts';
import type { ContainerProcessConfig } from './container-process.ts';
import { auditLine, readFilter, type SeccompFilter, verdictOn } from './seccomp.ts';

export interface Confinement {
  /** The bounding set; by default, that of the runtime. */
  readonly capabilities?: readonly string[];
  readonly noNewPrivs?: true;
  /** `default` is the runtime's own profile. */
  readonly seccomp?: SeccompFilter | 'default';
  /** Absent: the runtime's own profile. */
  readonly appArmor?: AppArmorProfile | 'unconfined';
  readonly guardsPorts?: true;
  readonly guardsPings?: true;
}

/** @returns undefined if everything is as usual */
export function confinementOf(
  disk: Pick<Io, 'readFile'>,
  { security = {}, seccompProfile }: ContainerConfig,
): Confinement | undefined {
  const capabilities = capabilitiesOf(security);
  const { noNewPrivs, hasDefaultSeccomp, appArmorProfile, privileged } = security;
  const read = readConfiguration(disk.readFile(CONFIG_FILE) ?? '');
  const settings = typeof read === 'string' ? undefined : read;
  const guardsPorts = security.guardsPorts === true || settings?.guardsPorts === true;
  const guardsPings = security.guardsPings === true || settings?.guardsPings === true;
  const seccomp = seccompProfile === undefined ? hasDefaultSeccomp && 'default' : readFilter(disk, seccompProfile);
  const appArmor =
    appArmorProfile === 'unconfined' || privileged === true
      ? 'unconfined'
      : appArmorProfile !== undefined && readProfile(disk, appArmorProfile);
  const confinement: Confinement = {
    ...(capabilities && { capabilities }),
    ...(noNewPrivs && { noNewPrivs }),
    ...(seccomp && { seccomp }),
    ...(appArmor && { appArmor }),
    ...(guardsPorts && { guardsPorts }),
    ...(guardsPings && { guardsPings }),
  };
  return Object.keys(confinement).length === 0 ? undefined : Object.freeze(confinement);
}

/** Whether a program may listen on a port. */
export function mayListen(
  config: Pick<ContainerProcessConfig, 'user' | 'confinement'> | undefined,
  port: number,
): boolean {
  return port >= 1_024 || config?.confinement?.guardsPorts !== true || hasCapability(config, 'NET_BIND_SERVICE');
}

/** Why containerd cannot create a container with this AppArmor profile; undefined if it can. */
export function appArmorProblem(disk: Pick<Io, 'readFile'>, { security }: ContainerConfig): string | undefined {
  const name = security?.appArmorProfile;
  if (name === undefined || name === 'unconfined' || security?.privileged === true || loadedProfiles(disk).has(name))
    return undefined;
  return `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${name}`;
}

/** Whether AppArmor lets a container start a program, which the image has in one of these directories. */
export function mayStart(confinement: Confinement | undefined, program: string): boolean {
  const profile = confinement?.appArmor;
  if (profile === undefined || profile === 'unconfined') return true;
  const places = program.startsWith('/')
    ? [program]
    : ['/bin', '/usr/bin'].map((directory) => `${directory}/${program}`);
  return places.every((place) => !judgeFile(profile, place, 'x').isRefused);
}

interface Caller {
  readonly io: Io;
  readonly me: { readonly config?: ContainerProcessConfig | undefined };
  /** What a shell runs. */
  readonly task?: Task;
}

/** Name of the calling program, as the kernel logs it. The shell itself opens the files of redirections. */
function nameOf({ task, io }: Caller): string {
  const frame = task?.frames.at(-1);
  const isCalled = frame?.k === 'command' && (frame.stage === 'called' || frame.stage === 'tool');
  const command = isCalled ? frame.words.fields[0] : task?.title.split(' ')[0];
  const path = command ?? io.self;
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Asks seccomp about a system call, and logs it if the profile says so.
 * @returns the error message of a refused call
 */
export function callProblem(caller: Caller, call: string): string | undefined {
  const { io, me } = caller;
  const { config } = me;
  const seccomp = config?.confinement?.seccomp;
  if (config === undefined || seccomp === undefined || seccomp === 'default') return undefined;
  const verdict = verdictOn(seccomp, call);
  if (verdict === 'logs')
    io.kernelLog(auditLine(io, call, `/bin/${nameOf(caller)}`, config.user?.uid ?? 0, config.pid ?? 1));
  return verdict === 'refuses' ? 'Operation not permitted' : undefined;
}

/** Letters in the log for operations that are neither reading nor writing. */
const MASKS: Readonly<Record<string, string>> = {
  mknod: 'c',
  mkdir: 'c',
  symlink: 'c',
  link: 'l',
  unlink: 'd',
  rmdir: 'd',
};

/** Asks AppArmor, and logs what no rule allows. @returns the error message if access is refused */
export function fileProblem(
  caller: Caller,
  path: string,
  access: 'r' | 'w' | 'x',
  operation = access === 'x' ? 'exec' : 'open',
): string | undefined {
  const { io, me } = caller;
  const profile = me.config?.confinement?.appArmor;
  if (profile === undefined || profile === 'unconfined') return undefined;
  const { isRefused, log } = judgeFile(profile, path, access);
  if (log !== undefined) {
    const mask = MASKS[operation] ?? access;
    const uid = me.config?.user?.uid ?? 0;
    const stamp = `audit(${(io.wallMs() / 1_000).toFixed(3)}:${Math.floor(io.now / 1_000)})`;
    io.kernelLog(
      `audit: type=1400 ${stamp}: apparmor="${log}" operation="${operation}" class="file" profile="${profile.name}" name="${path}" pid=${me.config?.pid ?? 1} comm="${nameOf(caller)}" requested_mask="${mask}" denied_mask="${mask}" fsuid=${uid} ouid=0`,
    );
  }
  return isRefused ? 'Permission denied' : undefined;
}

/** Content of /proc/PID/attr/current. */
export function appArmorLabel(config: ContainerProcessConfig | undefined): string {
  const profile = config?.confinement?.appArmor;
  if (profile === 'unconfined') return 'unconfined';
  return profile === undefined ? `${DEFAULT_PROFILE} (enforce)` : `${profile.name} (${profile.mode})`;
}
