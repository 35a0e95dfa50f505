/** The ports and Unix sockets on which processes listen. */
import type { Address, ListenOptions, OpenPort } from '../io.ts';
import { meetLimit } from '../limits.ts';
import type { Forward, KernelState, Process } from '../state.ts';
import { networkSpace, socketKey } from './dial.ts';

export interface Ports {
  listen(process: Process, port: number, options: ListenOptions): boolean;
  unlisten(process: Process, port: number, ip?: string): void;
  listenAt(process: Process, path: string): void;
  forwardTo(process: Process, port: number, addresses: readonly Address[], ip?: string): void;
}

interface PortKernel {
  readonly state: KernelState;
  readonly files: {
    hostPath(process: Process, path: string): string;
    removeHost(host: string, path: string): void;
    writeHost(host: string, path: string, content: string): void;
  };
}

export function createPorts(kernel: PortKernel): Ports {
  const { state } = kernel;
  return {
    listen(process, port, options) {
      const keys = [`${networkSpace(process)}@127.0.0.1:${port}`];
      const space = process.ownNetwork ? `${process.host}/` : '';
      if (options.ip === undefined || options.ip === '0.0.0.0') keys.push(`${space}${process.ip}:${port}`);
      else if (options.ip !== '127.0.0.1') keys.splice(0, 1, `${space}${options.ip}:${port}`);
      const { protocol = 'tcp' } = options;
      const only = protocol === 'both' ? undefined : protocol;
      const [taken] = keys.flatMap((key) => state.listeners.get(key) ?? []);
      if (only !== undefined && taken?.only !== undefined && taken.only !== only)
        meetLimit(state, process, `not simulated: two listeners on port ${port}, one for TCP and one for UDP`);
      if (taken !== undefined) return false;
      const forward: Forward | undefined =
        options.forward === undefined
          ? undefined
          : { addresses: options.forward, next: 0, tellsRefusals: options.tellsRefusals === true };
      for (const key of keys) {
        state.listeners.set(key, {
          process,
          isOpen: true,
          only,
          tls: options.tls,
          forward,
          ...(options.maySpeakFirst === true && { maySpeakFirst: true }),
          ...(options.isIpv4Only === true && { isIpv4Only: true }),
        });
        process.ports.add(key);
      }
      return true;
    },

    unlisten(process, port, ip = '') {
      for (const key of [...process.ports]) {
        if (!key.endsWith(`${ip}:${port}`)) continue;
        close(state, key);
        process.ports.delete(key);
      }
    },

    listenAt(process, path) {
      const socket = kernel.files.hostPath(process, path);
      const key = socketKey(process.host, socket);
      close(state, key);
      kernel.files.removeHost(process.host, socket);
      kernel.files.writeHost(process.host, socket, '');
      state.listeners.set(key, { process, isOpen: true, tls: undefined, forward: undefined });
      process.ports.add(key);
    },

    forwardTo(process, port, addresses, ip = '') {
      for (const key of process.ports) {
        const forward = key.endsWith(`${ip}:${port}`) ? state.listeners.get(key)?.forward : undefined;
        if (forward !== undefined) forward.addresses = addresses;
      }
    },
  };
}

/** The TCP and UDP ports of a network namespace, in the order of their numbers. @param ip  of the host, or of one of its pods */
export function openPortsAt(state: KernelState, host: string, ip: string): OpenPort[] {
  return [...state.processes.values()]
    .filter((process) => process.host === host && process.ip === ip)
    .flatMap((process) => portsOf(state, process))
    .sort((a, b) => a.port - b.port || (a.address < b.address ? -1 : 1));
}

function portsOf({ listeners }: KernelState, { id, host, ip, ports }: Process): OpenPort[] {
  const bound = [...ports]
    .filter((key) => !key.startsWith(socketKey(host, '')))
    .map((key) => {
      const [, address = '', port] = /([^@/]*):(\d+)$/.exec(key) ?? [];
      return { address, port: Number(port), only: listeners.get(key)?.only };
    });
  return bound.flatMap(({ address, port, only }) => {
    const isOn = (wanted: string) => bound.some((other) => other.port === port && other.address === wanted);
    const isOnAll = isOn(ip) && isOn('127.0.0.1');
    if (isOnAll && address !== ip) return [];
    const protocols = only === undefined ? (['tcp', 'udp'] as const) : [only];
    return protocols.map((protocol) => ({ protocol, address: isOnAll ? '*' : address, port, process: id }));
  });
}

export function closePorts(state: KernelState, process: Process): void {
  for (const key of process.ports) close(state, key);
  process.ports.clear();
}

function close(state: KernelState, key: string): void {
  const listener = state.listeners.get(key);
  if (listener !== undefined) listener.isOpen = false;
  state.listeners.delete(key);
}
