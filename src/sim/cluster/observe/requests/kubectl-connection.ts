/** Follows the connection that kubectl on the laptop would open to the API, without sending anything. */
import { wallMs } from '../../../kernel/hosts.ts';
import type { Kernel } from '../../../kernel/kernel.ts';
import { isCut } from '../../../kernel/network/network.ts';
import type { KernelState, Listener } from '../../../kernel/state.ts';
import { splitHostPort } from '../../../lib/address.ts';
import { verify } from '../../../lib/certificates/certificate.ts';
import { hostsEntry } from '../../../lib/network/resolver.ts';
import { fileOn, parseKubeconfig } from '../machines.ts';
import { memoryOf } from '../processes.ts';

const kubeconfig = '/root/.kube/config';

export function hasKubeconfig(state: KernelState): boolean {
  return fileOn(state, 'laptop', kubeconfig) !== undefined;
}

/**
 * Packet filters and DNS are not followed. Behind a load balancer, one server that fails is enough.
 * @returns the end of kubectl's error, such as `connection refused`; undefined if it would connect and be authenticated
 */
export function kubectlConnectionError({ hooks, state }: Kernel): string | undefined {
  const config = parseKubeconfig(fileOn(state, 'laptop', kubeconfig), kubeconfig);
  // Without a server, kubectl calls localhost:8080.
  if (!config.ok) return 'connection refused';
  const { server, tls = {} } = config;
  const name = tls.serverName ?? splitHostPort(server).host;
  const errorOf = ({ process, tls: own }: Listener) => {
    if (process.paused) return 'TLS handshake timeout';
    const nowMs = wallMs(state, process.host);
    const error = own && hooks.handshake?.(tls, own, name, wallMs(state, 'laptop'), nowMs);
    const roots = memoryOf(process, 'kube-apiserver')?.credentials.clientCa;
    const isRejected = roots && tls.certificate && verify(tls.certificate, { roots, nowMs, usage: 'client auth' });
    return error ?? (isRejected ? 'Unauthorized' : undefined);
  };
  const first = listenerAt(state, 'laptop', server);
  if (typeof first !== 'object') return first;
  if (!first.forward) return errorOf(first);
  const behind = first.forward.addresses.map((address) => listenerAt(state, first.process.host, address));
  const open = behind.filter((each) => typeof each === 'object');
  const isDropped = open.length === 0 || (open.length < behind.length && !first.forward.tellsRefusals);
  return isDropped ? 'EOF' : open.map(errorOf).find((error) => error !== undefined);
}

/** @returns an error if nothing listens; undefined if the address is not that of a machine */
function listenerAt(state: KernelState, from: string, address: string): Listener | string | undefined {
  const { host: name, port } = splitHostPort(address);
  const ip = hostsEntry((path) => fileOn(state, from, path), name) ?? name;
  const host = state.hosts.get(state.hostByIp.get(ip) ?? name);
  if (!host) return undefined;
  if (isCut(state.network, from, host.name) || isCut(state.network, host.name, from)) return 'i/o timeout';
  if (!host.powered) return 'no route to host';
  return state.listeners.get(`${host.ip}:${port}`) ?? 'connection refused';
}
