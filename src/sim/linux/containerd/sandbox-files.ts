/**
 * The /etc/hosts and /etc/resolv.conf of a sandbox, for containers that mount no others. The kubelet mounts its own /etc/hosts.
 * @source containerd internal/cri/server/podsandbox/sandbox_run_linux.go setupSandboxFiles, container_create.go linuxContainerMounts
 */
import type { ContainerConfig, DnsConfig } from '../../k8s/api/protocols/cri.ts';
import type { Io } from '../../kernel/io.ts';
import { CONTAINERD_DISK, type StoredSandbox } from './containerd-state.ts';

const NAMES = ['hosts', 'resolv.conf'];

const directoryOf = (sandbox: string) => `${CONTAINERD_DISK}/io.containerd.grpc.v1.cri/sandboxes/${sandbox}`;

export function sandboxResolvConf(sandbox: string): string {
  return `${directoryOf(sandbox)}/resolv.conf`;
}

/** Writes the files when the first container needs them. */
export function withSandboxFiles(io: Io, sandbox: StoredSandbox, config: ContainerConfig): ContainerConfig {
  const missing = NAMES.filter((name) => !config.mounts.some(({ containerPath }) => containerPath === `/etc/${name}`));
  if (missing.length === 0) return config;
  const { dns } = sandbox.config;
  const mounts = missing.map((name) => {
    const hostPath = `${directoryOf(sandbox.id)}/${name}`;
    if (io.readFile(hostPath) === undefined)
      io.writeFile(hostPath, name === 'resolv.conf' && dns ? resolvConfOf(dns) : (io.readFile(`/etc/${name}`) ?? ''));
    return { containerPath: `/etc/${name}`, hostPath, readOnly: config.readOnlyRoot === true };
  });
  return { ...config, mounts: [...config.mounts, ...mounts] };
}

export function removeSandboxFiles(io: Io, sandbox: string): void {
  if (io.isDirectory(directoryOf(sandbox))) io.removeTree(directoryOf(sandbox));
}

export function resolvConfOf({ servers, searches, options }: DnsConfig): string {
  const line = (keyword: string, words: readonly string[]) =>
    words.length === 0 ? '' : `${keyword} ${words.join(' ')}\n`;
  return [line('search', searches), ...servers.map((ip) => line('nameserver', [ip])), line('options', options)].join(
    '',
  );
}
