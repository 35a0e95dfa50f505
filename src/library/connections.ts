/** Keeps track of the connections to a cluster's port: whether they have asked yet, and whether they come from this process. */
import type { Server, Socket } from 'node:net';
import { realNowMs } from '../node/real-time.ts';
import { countChildProcesses } from './silence.ts';

export interface Connections {
  /** Whether a client in this process has connected and not sent a request yet. */
  isConnecting(): boolean;
  /** Whether a client in this process is connected. */
  hasInsider(): boolean;
  /** Whether a client in another process is connected. */
  hasOutsider(): boolean;
  /** Whether a process that was started after the port opened is running: it may connect soon. */
  expectsOutsider(): boolean;
}

interface Connection {
  readonly isInsider: boolean;
  readonly openedAtMs: number;
  hasAsked: boolean;
}

/** A pool may open a connection and not use it. */
const LONGEST_HANDSHAKE_MS = 5_000;

export function trackConnections(server: Server, onConnection: () => void): Connections {
  /** By the client's port. */
  const open = new Map<number | undefined, Connection>();
  const childrenBefore = countChildProcesses();
  server.on('connection', (socket: Socket) => {
    const { remotePort } = socket;
    open.set(remotePort, { isInsider: isFromThisProcess(socket), openedAtMs: realNowMs(), hasAsked: false });
    socket.on('close', () => open.delete(remotePort));
    onConnection();
  });
  for (const event of ['request', 'upgrade']) {
    server.prependListener(event, ({ socket }: { readonly socket: Socket }) => {
      const connection = open.get(socket.remotePort);
      if (connection !== undefined) connection.hasAsked = true;
    });
  }
  const some = (is: (connection: Connection) => boolean) => [...open.values()].some(is);
  return {
    isConnecting: () =>
      some(
        ({ isInsider, hasAsked, openedAtMs }) =>
          isInsider && !hasAsked && realNowMs() - openedAtMs < LONGEST_HANDSHAKE_MS,
      ),
    hasInsider: () => some(({ isInsider }) => isInsider),
    hasOutsider: () => some(({ isInsider, hasAsked }) => !isInsider && hasAsked),
    expectsOutsider: () => countChildProcesses() > childrenBefore,
  };
}

/** Looks for the other end among the sockets of this thread. Node has no documented way to list them. */
function isFromThisProcess({ localPort, remotePort }: Socket): boolean {
  const { _getActiveHandles } = process as { _getActiveHandles?(): readonly (Partial<Socket> | undefined)[] };
  const handles = _getActiveHandles?.call(process);
  const isOtherEnd = (other: Partial<Socket> | undefined) =>
    other?.localPort === remotePort && (other?.connecting === true || other?.remotePort === localPort);
  return handles?.some(isOtherEnd) ?? true;
}
