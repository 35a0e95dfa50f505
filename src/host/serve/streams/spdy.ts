/**
 * The server side of SPDY/3.1, limited to what kubectl and kubelets use: streams opened by the client, data in both directions, no flow control.
 * @source github.com/moby/spdystream, draft-mbelshe-httpbis-spdy-00
 */
import { Duplex } from 'node:stream';
import { createHeaderReader, createHeaderWriter, type SpdyHeaders } from './spdy-headers.ts';

const TYPE = { synStream: 1, synReply: 2, rstStream: 3, ping: 6, goAway: 7 } as const;
const VERSION_3 = 0x8003;
const FIN = 1;
const MAX_FRAME_LENGTH = 1 << 20;

export interface SpdyStream extends Duplex {
  readonly headers: SpdyHeaders;
}

class Stream extends Duplex implements SpdyStream {
  readonly headers: SpdyHeaders;
  readonly #send: (data: Buffer, flags: number) => void;

  constructor(headers: SpdyHeaders, send: (data: Buffer, flags: number) => void) {
    super({ allowHalfOpen: true });
    this.headers = headers;
    this.#send = send;
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    for (let at = 0; at < chunk.length; at += MAX_FRAME_LENGTH)
      this.#send(chunk.subarray(at, at + MAX_FRAME_LENGTH), 0);
    done();
  }

  override _final(done: () => void): void {
    this.#send(Buffer.alloc(0), FIN);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.writableFinished) this.#send(Buffer.alloc(0), FIN);
    done(error);
  }
}

/** Serves SPDY on a newly upgraded connection; calls `open` for each stream of the client. */
export function serveSpdy(connection: Duplex, open: (stream: SpdyStream) => void): void {
  const streams = new Map<number, Stream>();
  const readHeaders = createHeaderReader();
  const writeHeaders = createHeaderWriter();
  let pending: Buffer = Buffer.alloc(0);
  let work = Promise.resolve();

  function sendControl(type: number, content: Buffer): void {
    const head = Buffer.alloc(8);
    head.writeUInt16BE(VERSION_3);
    head.writeUInt16BE(type, 2);
    head.writeUInt32BE(content.length, 4);
    if (connection.writable) connection.write(Buffer.concat([head, content]));
  }

  function sendData(id: number, data: Buffer, flags: number): void {
    const head = Buffer.alloc(8);
    head.writeUInt32BE(id);
    head.writeUInt32BE(data.length, 4);
    head.writeUInt8(flags, 4);
    if (connection.writable) connection.write(Buffer.concat([head, data]));
  }

  async function begin(flags: number, content: Buffer): Promise<void> {
    const id = content.readUInt32BE(0) & 0x7fffffff;
    const stream = new Stream(await readHeaders(content.subarray(10)), (data, last) => sendData(id, data, last));
    stream.on('error', () => undefined);
    stream.on('close', () => streams.delete(id));
    streams.set(id, stream);
    const reply = Buffer.alloc(4);
    reply.writeUInt32BE(id);
    sendControl(TYPE.synReply, Buffer.concat([reply, writeHeaders(new Map())]));
    if ((flags & FIN) !== 0) stream.push(null);
    open(stream);
  }

  async function take(first: number, flags: number, content: Buffer): Promise<void> {
    if ((first & 0x80000000) === 0) {
      const stream = streams.get(first);
      if (content.length > 0) stream?.push(content);
      if ((flags & FIN) !== 0) stream?.push(null);
      return;
    }
    switch (first & 0xffff) {
      case TYPE.synStream:
        return begin(flags, content);
      case TYPE.rstStream: {
        const id = content.readUInt32BE(0);
        streams.get(id)?.destroy();
        streams.delete(id);
        return;
      }
      case TYPE.ping:
        sendControl(TYPE.ping, content);
        return;
      case TYPE.goAway:
        connection.end();
    }
  }

  connection.on('data', (piece: Buffer) => {
    pending = pending.length === 0 ? piece : Buffer.concat([pending, piece]);
    while (pending.length >= 8) {
      const length = pending.readUInt32BE(4) & 0xffffff;
      if (length > MAX_FRAME_LENGTH) {
        connection.destroy();
        return;
      }
      if (pending.length < 8 + length) return;
      const [first, flags, content] = [pending.readUInt32BE(0), pending.readUInt8(4), pending.subarray(8, 8 + length)];
      pending = pending.subarray(8 + length);
      // Headers are decompressed asynchronously, so a queue keeps the frames in order.
      work = work.then(() => take(first, flags, content)).catch(() => void connection.destroy());
    }
  });
  connection.on('error', () => connection.destroy());
  connection.on('close', () => {
    for (const stream of streams.values()) stream.destroy();
  });
}
