/** Port-forwarding over SPDY (pairs of streams) and websockets (pairs of channels). */
import { Duplex } from 'node:stream';
import type { Frames } from './channels.ts';
import { type ForwardOptions, forwardConnection } from './port-forward.ts';
import type { SpdyStream } from './spdy.ts';

type Forwarding = Pick<ForwardOptions, 'live' | 'from' | 'request' | 'sandbox'>;

/** Each connection has a data stream and an error stream with the same `requestid`. */
export function forwardSpdyStreams(options: Forwarding): (stream: SpdyStream) => void {
  const errors = new Map<string, SpdyStream>();
  return (stream) => {
    const id = stream.headers.get('requestid') ?? '';
    if (stream.headers.get('streamtype') === 'error') {
      errors.set(id, stream);
      return;
    }
    const error = errors.get(id);
    errors.delete(id);
    stream.on('close', () => error?.end());
    forwardConnection(stream, {
      ...options,
      port: Number(stream.headers.get('port')),
      complain: (problem) => void error?.write(problem),
    });
  };
}

/** Why the ports in the query of a websocket cannot be used. @source staging/src/k8s.io/cri-streaming/pkg/streaming/portforward/websocket.go */
export function portsProblem(ports: readonly string[]): string | undefined {
  if (ports.length === 0) return 'query parameter "port" is required';
  const wrong = ports.find((port) => !/^\d+$/.test(port) || Number(port) > 65_535);
  if (wrong !== undefined) {
    const why = /^\d+$/.test(wrong) ? 'value out of range' : 'invalid syntax';
    return `unable to parse "${wrong}" as a port: strconv.ParseUint: parsing "${wrong}": ${why}`;
  }
  return ports.some((port) => Number(port) === 0) ? 'port "0" must be > 0' : undefined;
}

/** Channel 2n carries the data of the n-th port, channel 2n + 1 its errors; both start with the port number. */
export function forwardWebsocket(frames: Frames, ports: readonly number[], options: Forwarding): void {
  const { send } = frames;
  let open = ports.length;
  const connections = ports.map((port, index) => {
    const number = Buffer.alloc(2);
    number.writeUInt16LE(port);
    send(2 * index, number);
    send(2 * index + 1, number);
    const connection = new Duplex({
      read: () => undefined,
      write(chunk: Buffer, _encoding, done) {
        send(2 * index, chunk);
        done();
      },
    });
    connection.on('error', () => undefined);
    // The client cannot close a single channel, so the server's end is the end of the connection.
    connection.on('finish', () => connection.destroy());
    connection.on('close', () => --open === 0 && frames.close());
    const complain = (problem: string) => send(2 * index + 1, Buffer.from(problem));
    forwardConnection(connection, { ...options, port, complain });
    return connection;
  });
  frames.onFrame((channel = 0, bytes) => connections[channel / 2]?.push(bytes));
  frames.onGone(() => {
    for (const connection of connections) connection.destroy();
  });
}
