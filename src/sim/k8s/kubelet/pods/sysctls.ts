/** Which kernel parameters a pod may set. @source pkg/kubelet/sysctl */
import { USUAL_PARAMETERS } from '../../../lib/linux/kernel-parameters.ts';
import type { Pod } from '../../api/types.ts';

/** They cannot affect other pods or the node. */
const SAFE = [
  'kernel.shm_rmid_forced',
  ...'ip_local_port_range ip_local_reserved_ports ip_unprivileged_port_start ping_group_range tcp_fin_timeout tcp_keepalive_intvl tcp_keepalive_probes tcp_keepalive_time tcp_notsent_lowat tcp_rmem tcp_slow_start_after_idle tcp_syncookies tcp_wmem'
    .split(' ')
    .map((name) => `net.ipv4.${name}`),
];

/** The pod's parameters by their names with dots. */
export function sysctlsOf({ spec }: Pod): Readonly<Record<string, string>> {
  const given = (spec.securityContext?.['sysctls'] ?? []) as readonly {
    readonly name: string;
    readonly value: string;
  }[];
  return Object.fromEntries(given.map(({ name, value }) => [name.replaceAll('/', '.'), value]));
}

const NUMBERS = /^\s*(\d+(\s+|$))*$/;

/** A real pod gets no sandbox if a parameter that takes numbers is given something else. */
export function sysctlValueProblem(pod: Pod): string | undefined {
  const takesNumbers = (name: string) =>
    name === 'net.ipv4.ping_group_range' || /^\d/.test(USUAL_PARAMETERS.get(name) ?? '');
  const wrong = Object.entries(sysctlsOf(pod)).find(([name, value]) => takesNumbers(name) && !NUMBERS.test(value));
  return (
    wrong && `not simulated: the runtime's error for ${wrong.join('=')}; this sysctl takes numbers, separated by spaces`
  );
}

/** @param allowedUnsafe  names, or prefixes that end in `*` @returns undefined if all are allowed */
export function forbiddenSysctl(pod: Pod, allowedUnsafe: readonly string[]): string | undefined {
  for (const name of Object.keys(sysctlsOf(pod))) {
    const fits = (pattern: string) =>
      pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
    if (!SAFE.includes(name) && !allowedUnsafe.some(fits)) return `forbidden sysctl: "${name}" not allowlisted`;
    // The API server refuses all sysctls of a shared network, but not every name that an IPC prefix allows.
    if (pod.spec['hostIPC'] === true && !name.startsWith('net.'))
      return `forbidden sysctl: "${name}" not allowed with host IPC enabled`;
  }
  return undefined;
}
