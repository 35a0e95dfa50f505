/** Which of the node's programs a container can run in the node's root directory. It keeps its own capabilities and namespaces there. */

import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { baseName } from '../../../lib/paths.ts';
import { fail, notSimulated } from '../../../sh/tools/options.ts';
import { IP_CHANGE } from '../../network/ip-command.ts';
import { HOST_PIDS } from '../container-processes.ts';
import type { ContainerRun } from '../container-run.ts';
import { containerOf } from './container-image.ts';

/** Checks one requirement of a program. @returns the exit status if the container does not meet it */
type Need = (run: ContainerRun, name: string, args: readonly string[]) => number | undefined;

const capability =
  (needed: string, message: (name: string, operand: string) => string, status = 1): Need =>
  (run, name, args) =>
    hasCapability(run.me.config, needed) || args.some((arg) => /^(-V|-h|--version|--help)$/.test(arg))
      ? undefined
      : fail(run, message(name, args.find((arg) => !arg.startsWith('-')) ?? ''), status);

/** Applies only if one of the arguments matches. */
const when =
  (argument: RegExp, need: Need): Need =>
  (run, name, args) =>
    args.some((arg) => argument.test(arg)) ? need(run, name, args) : undefined;

/** The node's shell would use the node's network instead of the pod's. */
const network: Need = (run, name) =>
  run.io.processes().find(({ pid }) => pid === 1)?.ip === run.io.ip
    ? undefined
    : notSimulated(run, `the node's ${name} in a pod without hostNetwork`);

/** systemd's clients ask the socket for the pid of their peer, which another PID namespace does not have. */
const systemd: Need = (run) =>
  run.me.config?.pidNamespace === HOST_PIDS
    ? undefined
    : fail(run, 'Failed to connect to system scope bus via local transport: No data available');

const writable: Need = (run, name) =>
  /^\S+ \/ \S+ ro\b/m.test(run.io.readFile('/proc/mounts') ?? '')
    ? notSimulated(run, `the node's ${name} on a read-only mount`)
    : undefined;

const DENIED = 'Operation not permitted';
const NOT_ROOT = 'Could not fetch rule set generation id: Permission denied (you must be root)';
const privileged = capability('SYS_ADMIN', (name) => `not simulated: ${name} without the capability SYS_ADMIN`, 64);
const iptables = [capability('NET_ADMIN', (name) => `${name} v1.8.9 (nf_tables): ${NOT_ROOT}`, 4), network];
const netlink = capability('NET_ADMIN', () => `RTNETLINK answers: ${DENIED}`, 2);
const absent: Need = (run, name) => notSimulated(run, `${name} in a container: use ssh ${run.io.host}`);

const NEEDS: ReadonlyMap<string, readonly Need[]> = new Map(Object.entries<readonly Need[]>({
  containerd: [], crictl: [when(/^config$/, writable)], ctr: [], journalctl: [when(/^--vacuum/, writable)], lsmod: [], runc: [],
  systemctl: [systemd, when(/^edit$/, absent)], service: [systemd], hostnamectl: [systemd], reboot: [systemd], poweroff: [systemd], shutdown: [systemd],
  kubelet: [when(/^(?!--(version|help)$)/, absent)], kubectl: [network, when(/^edit$/, absent), when(/^(config|cp)$/, writable)],
  kubeadm: [network, when(/^(init|join|reset)$/, privileged), when(/^(init|join|reset|renew|upgrade)$/, writable)],
  etcdctl: [network, when(/^save$/, writable)], etcdutl: [when(/^restore$/, writable)],
  apt: [network, writable], 'apt-get': [network, writable], 'apt-mark': [writable], 'apt-cache': [], dpkg: [],
  ss: [network], ip: [when(IP_CHANGE, netlink), when(/^(exec|-n|-netns)$/, privileged), network], bridge: [when(IP_CHANGE, netlink), network],
  iptables, 'iptables-save': iptables, 'iptables-restore': iptables, ip6tables: iptables, 'ip6tables-save': iptables, 'ip6tables-restore': iptables,
  nft: [capability('NET_ADMIN', () => `${DENIED} (you must be root)`), network],
  conntrack: [capability('NET_ADMIN', () => 'conntrack v1.4.8 (conntrack-tools): Operation failed: sorry, you must be root or get CAP_NET_ADMIN capability to do this'), network],
  modprobe: [capability('SYS_MODULE', (_, module) => `modprobe: ERROR: could not insert '${module}': ${DENIED}`)],
  rmmod: [capability('SYS_MODULE', (_, module) => `rmmod: ERROR: could not remove module ${module}: ${DENIED}`)],
  swapon: [when(/^(-a|--all|\/)/, privileged)], swapoff: [capability('SYS_ADMIN', () => 'swapoff: Not superuser.', 16)],
  apparmor_parser: [privileged], 'aa-status': [privileged], vi: [absent], vim: [absent], nano: [absent],
})); // biome-ignore format: a table reads best as running text

export function isNodeProgram(name: string): boolean {
  return NEEDS.has(name);
}

/** Prints why the container cannot run the program. @returns the exit status, or undefined if it can */
export function refuseOnNode(run: ContainerRun, name: string, args: readonly string[]): number | undefined {
  if (run.io.account(run).uid !== 0 || containerOf(run)?.config.security?.firstHostUser !== undefined)
    return notSimulated(run, `the node's ${name} for another user than the node's root`);
  for (const need of NEEDS.get(name) ?? []) {
    const status = need(run, name, args);
    if (status !== undefined) return status;
  }
  return undefined;
}

/** Input is read before a command starts, so only for commands that want it: the others must leave it to a loop around them. */
export function readsInput([program = '', ...args]: readonly string[]): boolean {
  const name = baseName(program);
  if (name === 'tee' || args.some((arg) => /^(-f|--\w+=)?(-|\/dev\/stdin)$/.test(arg))) return true;
  return /^(sh|bash|cat|apparmor_parser|ip6?tables-restore)$/.test(name) && args.every((arg) => arg.startsWith('-'));
}
