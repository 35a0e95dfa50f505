/** The gRPC server for etcd's clients. */
import type { Duplex } from 'node:stream';
import {
  type Metadata,
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type sendUnaryData,
} from '@grpc/grpc-js';
import { GRPC_CODES, type GrpcError } from '../../../shell/laptop/network/etcd-messages/codes.ts';
import type { Fields } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import { type Rpc, rpcs } from '../../../shell/laptop/network/etcd-messages/schema.ts';
import { openCall } from './call.ts';
import type { Caller } from './caller.ts';
import { decode, encode } from './wire.ts';

export interface GrpcServer {
  /** Serves a connection that is ready for HTTP/2. */
  take(connection: Duplex): void;
  close(): void;
}

/** Identifies the client by its address, such as `127.0.0.1:41234`. */
export type CallerOf = (peer: string, metadata: (name: string) => string | undefined) => Caller;

/** etcd's --max-request-bytes (1.5 MB) plus 0.5 MB overhead. */
const MAX_BYTES = 2 * 1024 * 1024;
/** Number of unread responses after which a client is disconnected. */
const MAX_UNREAD = 20_000;

/** A request that is too large or malformed. */
class Refusal {
  readonly error: GrpcError;
  constructor(error: GrpcError) {
    this.error = error;
  }
}

type Asked = Fields | Refusal;

export function openGrpcServer(callerOf: CallerOf): GrpcServer {
  const server = new Server({
    // The library's limit protects our memory; requests above etcd's own limit get etcd's error message below.
    'grpc.max_receive_message_length': 64 * 1024 * 1024,
    'grpc.max_send_message_length': -1,
    'grpc.keepalive_time_ms': 2 * 3_600_000,
    'grpc.keepalive_timeout_ms': 20_000,
    'grpc.enable_channelz': 0,
  });
  const callerFor = (call: { getPeer(): string; metadata: Metadata }) =>
    callerOf(call.getPeer(), (name) => call.metadata.get(name)[0]?.toString());

  for (const rpc of rpcs) {
    const encodeAnswer = (answer: object) => encode(answer, rpc.response);
    const read = (bytes: Buffer) => readRequest(bytes, rpc);
    if (rpc.isStream) {
      const handle = (stream: ServerDuplexStream<Asked, object>) => serveStream(rpc, callerFor(stream), stream);
      server.register(rpc.path, handle, encodeAnswer, read, 'bidi');
    } else {
      const handle = (call: ServerUnaryCall<Asked, object>, done: sendUnaryData<object>) =>
        serveUnary(rpc, callerFor(call), call, done);
      server.register(rpc.path, handle, encodeAnswer, read, 'unary');
    }
  }
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  return {
    take: (connection) => injector.injectConnection(connection),
    close: () => server.forceShutdown(),
  };
}

function readRequest(bytes: Buffer, rpc: Rpc): Asked {
  if (bytes.length > MAX_BYTES) {
    const message = `grpc: received message larger than max (${bytes.length} vs. ${MAX_BYTES})`;
    return new Refusal({ code: 'ResourceExhausted', message });
  }
  try {
    return decode(bytes, rpc.request, rpc.method) as Fields;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return new Refusal({ code: 'Internal', message: `grpc: error unmarshalling request: ${why}` });
  }
}

function statusOf({ code, message }: GrpcError) {
  return { code: GRPC_CODES[code].number, details: message };
}

function serveUnary(rpc: Rpc, caller: Caller, call: ServerUnaryCall<Asked, object>, done: sendUnaryData<object>): void {
  if (call.request instanceof Refusal) {
    done(statusOf(call.request.error));
    return;
  }
  let answer: object = {};
  const conversation = openCall(rpc, caller, {
    send(sent) {
      answer = sent;
    },
    end: (error) => (error === undefined ? done(null, answer) : done(statusOf(error))),
  });
  call.on('cancelled', conversation.closeConnections);
  conversation.take(call.request);
}

function serveStream(rpc: Rpc, caller: Caller, stream: ServerDuplexStream<Asked, object>): void {
  const end = (error?: GrpcError) => {
    if (error === undefined) stream.end();
    else stream.emit('error', statusOf(error));
  };
  const conversation = openCall(rpc, caller, {
    send(answer) {
      stream.write(answer);
      if (stream.writableLength <= MAX_UNREAD) return;
      conversation.closeConnections();
      end({ code: 'ResourceExhausted', message: 'k8s-descompuesto: too many answers were not read' });
    },
    end,
  });
  stream.on('data', (request: Asked) => {
    if (!(request instanceof Refusal)) conversation.take(request);
    else {
      conversation.closeConnections();
      end(request.error);
    }
  });
  stream.on('end', conversation.finish);
  stream.on('cancelled', conversation.closeConnections);
}
