/** The pods' network namespaces as a node's shell meets them: as files in /run/netns, and from inside after `nsenter --net`. */

import { openPortsAt } from '../../../sim/kernel/network/ports.ts';
import { SYSCTL } from '../../../sim/lib/linux/kernel-parameters.ts';
import { isWithin } from '../../../sim/lib/paths.ts';
import { podPorts } from '../../../sim/linux/container/container-system.ts';
import { sandboxRecords } from '../../../sim/linux/containerd/sandbox-record.ts';
import type { Host } from '../../../sim/sh/host.ts';
import { ShellError } from '../../../sim/sh/task.ts';
import type { Gateway } from '../gateway/gateway.ts';

const DIRECTORY = /^(\/var)?\/run\/netns$/;

export function netnsNameAt(path: string): string | undefined {
  return /^(?:\/var)?\/run\/netns\/([^/]+)$/.exec(path)?.[1];
}

/** Adds a file for each named namespace. It is a mount point, which cannot be removed. */
export function withNetnsFiles(io: Host, { world }: Gateway): Host {
  const names = () => sandboxRecords(world.kernel.state, io.host).flatMap(({ netns }) => netns ?? []);
  const isNamespace = (path: string) => {
    const name = netnsNameAt(path);
    return name !== undefined && names().includes(name);
  };
  const hasDirectory = () => io.isDirectory('/run/netns');
  return extended(io, {
    baseFile: (run, path) => (isNamespace(path) ? { text: '', mode: 0o444 } : io.baseFile(run, path)),
    baseNames(run, directory) {
      if (DIRECTORY.test(directory)) return names();
      return [...io.baseNames(run, directory), ...(directory === '/var/run' && hasDirectory() ? ['netns'] : [])];
    },
    isBaseDirectory: (run, path) =>
      (/^\/var\/run(\/netns)?$/.test(path) && hasDirectory()) || io.isBaseDirectory(run, path),
    fileProblem: (run, path, access, operation) =>
      access === 'w' && isNamespace(path) ? 'Device or resource busy' : io.fileProblem(run, path, access, operation),
  });
}

/** The pod's address and ports take the place of the node's. Its own kernel parameters are not kept where this shell can read them. */
export function inPodNetwork(io: Host, { world }: Gateway, podIp: string): Host {
  const record = () => sandboxRecords(world.kernel.state, io.host).find(({ sandbox }) => sandbox.ip === podIp);
  const refuse = (what: string) => new ShellError(`not simulated: ${what} in a pod's network: use kubectl exec`, 64);
  const checkPath = (path: string) => {
    if (isWithin(path, `${SYSCTL}net`)) throw refuse(path);
    return path;
  };
  const checkName = (name: string) => {
    if (name.startsWith('net.')) throw refuse(`sysctl ${name}`);
    return name;
  };
  return extended(io, {
    ip: podIp,
    hasIpv6: () => [podIp, ...(record()?.sandbox.additionalIps ?? [])].some((ip) => ip.includes(':')),
    listeningPorts: () => podPorts(openPortsAt(world.kernel.state, io.host, podIp)),
    namespacesOf(run, row) {
      const found = io.namespacesOf(run, row);
      const net = row.process === undefined ? record()?.namespaces.net : undefined;
      return found && { ...found, net: net ?? found.net };
    },
    readFile: (path) => io.readFile(checkPath(path)),
    writeFile: (path, ...rest) => io.writeFile(checkPath(path), ...rest),
    appendFile: (path, text) => io.appendFile(checkPath(path), text),
    sysctl: (run, name) => io.sysctl(run, checkName(name)),
    setSysctl: (run, name, value) => io.setSysctl(run, checkName(name), value),
  });
}

/** Spreading the host would freeze its getters, such as `now`. */
function extended(io: Host, changes: Partial<Host>): Host {
  return Object.setPrototypeOf(changes, io);
}
