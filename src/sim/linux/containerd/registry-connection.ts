/**
 * The first step of a pull: containerd resolves the registry's name and connects to it, with the resolver and the network of its node.
 * Public registries have no address in the simulation. For them, an NXDOMAIN answer shows that DNS works.
 * The pull then continues if the node lets a connection to the Internet out.
 * @source containerd core/remotes/docker/resolver.go Resolve
 */

import type { ConnectedEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { contains, parseCidr, parseIp } from '../../lib/address.ts';
import { hostsEntry, readResolver } from '../../lib/network/resolver.ts';
import { networkOfProcess } from '../network/connection-routing.ts';
import { letsOut } from '../network/looking.ts';
import type { RegistryServer } from './images.ts';

const DIAL_TIMEOUT_MS = 30_000;
/** It stands for every public registry, and is from a range for documentation. */
const PUBLIC_IP = '203.0.113.10';
const LOCAL_RANGES = [
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
];

/** Its tag is the image. */
export type RegistryReply = ConnectedEvent<string>;

/** @returns false if the registry counts as reached already, so that no reply follows */
export function connectToRegistry(io: Io, image: string, server: RegistryServer): boolean {
  const { host, port, isPublic } = server;
  if (isPublic && asksTheInternet(io, host)) return connectIfBlocked(io, image, server);
  io.connect(`${host}:${port}`, { tag: image, timeoutMs: DIAL_TIMEOUT_MS });
  return true;
}

/** Connects to a public registry only if its own node will stop the connection, so that the reply has the right error and delay. */
export function connectIfBlocked(io: Io, image: string, { port }: RegistryServer): boolean {
  if (letsOut(networkOfProcess(io), { ip: PUBLIC_IP, port }, io.now)) return false;
  io.connect(`${PUBLIC_IP}:${port}`, { tag: image, timeoutMs: DIAL_TIMEOUT_MS });
  return true;
}

/** @returns the text of containerd after `rpc error: `; undefined if the pull goes on */
export function connectionError(server: RegistryServer, { ok, error }: RegistryReply): string | undefined {
  if (ok)
    return `code = Unknown desc = not simulated: a registry at ${server.host}:${server.port}. Describe its images under \`images\` in the cluster file`;
  if (server.isPublic && error.endsWith(':53: no such host')) return undefined;
  const code = error.endsWith('i/o timeout') ? 'DeadlineExceeded' : 'Unknown';
  return `code = ${code} desc = ${server.failedRequest}: ${error}`;
}

/** Whether the node would ask a public name server such as 8.8.8.8, which is not simulated either. */
function asksTheInternet(io: Io, host: string): boolean {
  const read = (path: string) => io.readFile(path);
  const ip = parseIp(readResolver(read).nameserver);
  if (ip === undefined || hostsEntry(read, host) !== undefined) return false;
  return !LOCAL_RANGES.flatMap((range) => parseCidr(range) ?? []).some((range) => contains(range, ip));
}
