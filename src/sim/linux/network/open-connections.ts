/** Conntrack entries of open TCP connections. A host's table keeps an entry for two minutes after a packet; the socket keeps it for good. */

import type { Socket } from '../../kernel/state.ts';
import { newConnection, reinstate } from '../netfilter/conntrack.ts';
import { freshPort } from './host.ts';
import { newPacket } from './packet.ts';
import type { NetView, TrackedEntry } from './packet-path.ts';

/**
 * Puts the socket's entries into the tables, so that its next packet is ESTABLISHED and is translated like its first.
 * @returns its source port
 */
export function resumeTracking(view: NetView, socket: Socket): number {
  socket.sourcePort ??= freshPort(view.host(socket.from.host)!);
  const { sourcePort } = socket;
  const entries = entriesOf(socket) ?? untranslatedEntries(socket, sourcePort);
  socket.tracked = entries;
  for (const { host, connection } of entries) {
    const conntrack = view.host(host)?.conntrack;
    if (conntrack !== undefined) reinstate(conntrack, connection, view.nowUs);
  }
  return sourcePort;
}

/** Lets `conntrack` list the socket's entries as ESTABLISHED, from now on for `forUs`. */
export function markOpen(socket: Socket, nowUs: number, forUs: number): void {
  for (const { connection } of entriesOf(socket) ?? [])
    connection.open = { seenUs: nowUs, untilUs: Math.max(connection.open?.untilUs ?? 0, nowUs + forUs) };
}

function entriesOf(socket: Socket): readonly TrackedEntry[] | undefined {
  return socket.tracked as readonly TrackedEntry[] | undefined;
}

/** The entries of a connection that was opened without sending a packet. */
function untranslatedEntries({ from, to, ip, port }: Socket, sourcePort: number): readonly TrackedEntry[] {
  const source = { ip: ip === '127.0.0.1' ? ip : from.ip, port: sourcePort };
  const packet = newPacket('tcp', source, { ip, port });
  return [...new Set([from.host, to])].map((host) => ({ host, connection: newConnection(packet) }));
}
