/** Seccomp profiles: which system calls the kernel refuses or logs. @source contrib/seccomp/seccomp.go WithProfile, man seccomp(2) */

import type { Io } from '../../kernel/io.ts';
import { jsonSyntaxError } from '../../lib/go-json.ts';

interface Profile {
  readonly defaultAction?: string;
  readonly syscalls?: readonly { readonly names?: readonly string[]; readonly action?: string }[];
}

/** The start of the runtime's own profile, which allows some 370 system calls. @source containerd contrib/seccomp/seccomp_default.go */
export const DEFAULT_SECCOMP = {
  defaultAction: 'SCMP_ACT_ERRNO',
  architectures: ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'],
  syscalls: [{ names: ['accept', 'accept4', 'access', 'adjtimex', 'alarm', 'bind', '…'], action: 'SCMP_ACT_ALLOW' }],
};

export type Verdict = 'allows' | 'logs' | 'refuses';

/** What a profile says about the system calls that programs of containers make here. */
export interface SeccompFilter {
  readonly usual: Verdict;
  readonly calls: Readonly<Record<string, Verdict>>;
}

/** Why containerd cannot create a container with this profile; undefined if it can. */
export function profileProblem(io: Io, path: string): string | undefined {
  const text = io.readFile(path);
  if (text === undefined) return `cannot load seccomp profile "${path}": open ${path}: no such file or directory`;
  const complaint = jsonSyntaxError(text)?.message;
  return complaint && `decoding seccomp profile failed "${path}": ${complaint}`;
}

export function readFilter(io: Pick<Io, 'readFile'>, path: string): SeccompFilter {
  const { defaultAction = 'SCMP_ACT_ALLOW', syscalls = [] } = parse(io.readFile(path) ?? '{}') ?? {};
  const calls: Record<string, Verdict> = {};
  for (const { names = [], action = 'SCMP_ACT_ALLOW' } of syscalls)
    for (const name of names) calls[name] ??= verdictOf(action);
  return { usual: verdictOf(defaultAction), calls };
}

function verdictOf(action: string): Verdict {
  if (action === 'SCMP_ACT_LOG') return 'logs';
  return /^SCMP_ACT_(ALLOW|NOTIFY|TRACE)$/.test(action) ? 'allows' : 'refuses';
}

/** Numbers of the system calls on x86-64, as in audit lines. */
const NUMBERS: Readonly<Record<string, number>> = {
  execve: 59, openat: 257, mkdir: 83, rmdir: 84, unlink: 87, chmod: 90, chown: 92, rename: 82, link: 86, symlink: 88, mknod: 133, kill: 62,
  socket: 41, connect: 42, accept4: 288, bind: 49, listen: 50, getsockname: 51, mount: 165, umount2: 166, sethostname: 170, chroot: 161,
  clock_settime: 227, unshare: 272, setns: 308, setuid: 105, setgid: 106, sched_yield: 24, futex: 202, epoll_pwait: 281,
}; // biome-ignore format: a table reads best as running text

/** Calls with the same effect, one of which a C library makes. */
const SAME: Readonly<Record<string, readonly string[]>> = {
  mkdir: ['mkdirat'],
  unlink: ['unlinkat'],
  rmdir: ['unlinkat'],
  chmod: ['fchmodat'],
  chown: ['lchown', 'fchownat'],
  rename: ['renameat2'],
  link: ['linkat'],
  symlink: ['symlinkat'],
  mknod: ['mknodat'],
};

/** A profile names a call or one with the same effect: the strictest of these rules counts. */
export function verdictOn({ usual, calls }: SeccompFilter, call: string): Verdict {
  const found = [call, ...(SAME[call] ?? [])].flatMap((name) => calls[name] ?? []);
  return found.find((verdict) => verdict === 'refuses') ?? found[0] ?? usual;
}

/** The calls for which a profile is asked, and those that no simulated program would make. */
const CHECKED = new Set([
  ...Object.entries(SAME).flat(2),
  ...'execve mount umount2 unshare setns clock_settime'.split(' '),
  ...'acct add_key bpf delete_module finit_module init_module kexec_load keyctl perf_event_open pivot_root ptrace reboot swapoff swapon'.split(
    ' ',
  ),
]);

/** @returns the limit of the simulator, if a profile refuses calls that programs make here without asking it */
export function uncheckedCalls(filter: SeccompFilter | 'default' | undefined): string | undefined {
  if (typeof filter !== 'object') return undefined;
  const named = Object.keys(filter.calls).filter((call) => filter.calls[call] === 'refuses' && !CHECKED.has(call));
  const calls = filter.usual === 'refuses' ? 'most system calls that it does not list' : named.slice(0, 5).join(', ');
  return calls === '' ? undefined : `not simulated: the seccomp profile's refusal of ${calls}`;
}

/** What the kernel logs about a call. @param program  its path */
export function auditLine(io: Io, call: string, program: string, uid: number, pid: number): string {
  const seconds = (io.wallMs() / 1_000).toFixed(3);
  const name = program.slice(program.lastIndexOf('/') + 1);
  return `audit: type=1326 audit(${seconds}:${Math.floor(io.now / 1_000)}): auid=4294967295 uid=${uid} gid=${uid} ses=4294967295 subj=cri-containerd.apparmor.d pid=${pid} comm="${name}" exe="${program}" sig=0 arch=c000003e syscall=${NUMBERS[call] ?? 0} compat=0 ip=0x46fe1f code=0x7ffc0000`;
}

/** Calls that a server makes when it starts. */
export const STARTING = ['openat', 'futex', 'socket', 'bind', 'listen', 'getsockname', 'epoll_pwait', 'sched_yield'];

function parse(text: string): Profile | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
