/** The kernel parameters that a container sees. */
import type { ContainerContext } from '../container-run.ts';
import { containerOf } from './container-image.ts';

/** Common parameters, with the values of a fresh machine. */
export const USUAL_SYSCTLS: Readonly<Record<string, string>> = {
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '65536',
  'kernel.hostname': '',
  'kernel.pid_max': '4194304',
  'kernel.shmmax': '18446744073692774399',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'vm.max_map_count': '1048576',
  'vm.overcommit_memory': '0',
  'vm.swappiness': '60',
};

/** The pod's own value, or the usual one. */
export function sysctlValue(run: ContainerContext, name: string): string | undefined {
  if (name === 'kernel.hostname') return run.io.hostname;
  return (
    containerOf(run)?.config.security?.sysctls?.[name] ??
    (Object.hasOwn(USUAL_SYSCTLS, name) ? USUAL_SYSCTLS[name] : undefined)
  );
}
