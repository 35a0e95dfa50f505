/**
 * Upgrades connections to streams for exec, attach and port-forward, over websockets or SPDY/3.1. The simulated call to the kubelet comes first,
 * so that a missing pod, a forbidden user or a dead kubelet gives an ordinary HTTP error.
 * @source staging/src/k8s.io/apiserver/pkg/util/proxy, staging/src/k8s.io/cri-streaming/pkg/streaming
 */
import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import { parseRequest } from '../../../shell/laptop/network/http/convert-request.ts';
import { PLAIN_FORM, wireOf } from '../../../shell/laptop/network/http/reply.ts';
import { type HttpRequest, type HttpResponse, isOn } from '../../../sim/k8s/api/http.ts';
import { badRequest, notSimulated } from '../../../sim/k8s/api/status.ts';
import type { ClientRequest, LiveWorld } from '../live-world.ts';
import { framesOf, spdyChannels, websocketChannels } from './channels.ts';
import { runExec } from './exec.ts';
import { forwardSpdyStreams, forwardWebsocket, portsProblem } from './port-forward-streams.ts';
import { eventMessages, LOG_PROTOCOLS, logMessages, serveRead } from './read-socket.ts';
import { type SpdyStream, serveSpdy } from './spdy.ts';

export interface UpgradeOptions {
  readonly live: LiveWorld;
  readonly from: Pick<ClientRequest, 'host' | 'address' | 'tls'>;
}

const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
const WEBSOCKET_PROTOCOLS = {
  exec: [
    'v5.channel.k8s.io',
    'v4.channel.k8s.io',
    'v4.base64.channel.k8s.io',
    'channel.k8s.io',
    'base64.channel.k8s.io',
    '',
  ],
  portforward: [TUNNEL, 'v4.channel.k8s.io', 'v4.base64.channel.k8s.io', ''],
} as const;
/** Browsers cannot set headers on a websocket. @source staging/src/k8s.io/apiserver/pkg/authentication/request/websocket/protocol.go */
const TOKEN_PROTOCOL = 'base64url.bearer.authorization.k8s.io.';
const SPDY_PROTOCOLS = { exec: ['v4.channel.k8s.io'], portforward: ['portforward.k8s.io'] } as const;
const MAX_MESSAGE_LENGTH = 4 * 1024 * 1024;

/** The negotiated subprotocol. We send it ourselves, because the library rejects names with a slash. */
const agreed = new WeakMap<IncomingMessage, string>();
/** After `close`, the library drops what the client has not read within this time. Its default of 30 s would cut off the output of a slow reader. */
const CLOSE_TIMEOUT_MS = 24 * 3_600_000;
const websocketOptions = {
  noServer: true,
  maxPayload: MAX_MESSAGE_LENGTH,
  perMessageDeflate: false,
  closeTimeout: CLOSE_TIMEOUT_MS,
};
const websockets = new WebSocketServer(websocketOptions);
websockets.on('headers', (headers, request) => {
  const protocol = agreed.get(request);
  if (protocol) headers.push(`Sec-WebSocket-Protocol: ${protocol}`);
});

export function serveUpgrade(options: UpgradeOptions, request: IncomingMessage, socket: Duplex, head: Buffer): void {
  socket.on('error', () => socket.destroy());
  const url = request.url ?? '/';
  const action = /\/pods\/[^/?]+\/(exec|attach|portforward)(?:\?|$)/.exec(url)?.[1];
  const isWebsocket = request.headers.upgrade?.toLowerCase() === 'websocket';
  const { offered, token } = offeredProtocols(request, isWebsocket);
  const headers = token === undefined ? request.headers : { authorization: `Bearer ${token}`, ...request.headers };
  const whole = parseRequest(request.method ?? 'GET', url, headers);
  if (isWebsocket && whole?.streams === 'events') {
    serveRead(options, whole, socket, eventMessages, (begin) =>
      openWebsocket(offered[0], request, socket, head, begin),
    );
    return;
  }
  const asked = whole?.request;
  if (isWebsocket && whole !== undefined && /\/pods\/[^/]+\/log$/.test(whole.request.path)) {
    const protocol = offered.find((name) => LOG_PROTOCOLS.includes(name));
    if (protocol === undefined) refuse(socket, { status: 403, body: '' });
    else
      serveRead(options, whole, socket, logMessages(protocol), (begin) =>
        openWebsocket(protocol, request, socket, head, begin),
      );
    return;
  }
  if (action === undefined || asked === undefined) {
    refuse(socket, { status: 501, body: notSimulated('upgrading this connection') });
    return;
  }
  const kind = action === 'portforward' ? 'portforward' : 'exec';
  const accepted: readonly string[] = (isWebsocket ? WEBSOCKET_PROTOCOLS : SPDY_PROTOCOLS)[kind];
  const protocol = offered.find((name) => accepted.includes(name));
  if (protocol === undefined) {
    const why = `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${accepted.join(' ')}]`;
    refuse(socket, { status: 400, body: badRequest(why) });
    return;
  }
  const query = new URLSearchParams(url.slice(url.indexOf('?') + 1 || url.length));
  const values = Object.fromEntries(query);
  const isAsked = (name: string) => isOn(values, name);
  const ports = query.getAll('ports').flatMap((list) => list.split(','));
  // With SPDY, each stream names its port.
  const hasPorts = kind === 'portforward' && isWebsocket && protocol !== TUNNEL;
  const problem = kind === 'exec' ? streamsProblem(isAsked) : hasPorts ? portsProblem(ports) : undefined;
  const container = query.get('container') ?? undefined;
  const opening: HttpRequest = { ...asked, method: 'POST', body: { opens: true, container } };
  const clientRequest: ClientRequest = { type: 'request', ...options.from, body: opening, timeoutMs: 0 };
  const call = options.live.ask(clientRequest, (event) => {
    if (event.type !== 'REPLY') return;
    const answer = event.body;
    if (answer === undefined) socket.destroy();
    else if (answer.status !== 101) refuse(socket, answer);
    else if (problem !== undefined) refuse(socket, { status: 400, body: problem });
    else upgrade(String(answer.body));
  });
  if (typeof call === 'string') socket.destroy();

  /** @param sandbox  of the pod whose ports are forwarded */
  function upgrade(sandbox: string): void {
    const forwarding = { ...options, request: opening, sandbox };
    const exec = {
      ...options,
      // Streams that the client did not request are not sent.
      request: {
        ...opening,
        query: { ...values, stdout: String(isAsked('stdout')), stderr: String(isAsked('stderr')) },
      },
      command: query.getAll('command'),
      container,
      hasInput: isAsked('stdin'),
      isTerminal: isAsked('tty'),
    };
    if (!isWebsocket) {
      socket.write(
        `HTTP/1.1 101 Switching Protocols\r\nUpgrade: SPDY/3.1\r\nConnection: Upgrade\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
      );
      if (head.length > 0) socket.unshift(head);
      if (kind === 'portforward') serveSpdy(socket, forwardSpdyStreams(forwarding));
      else {
        const wanted =
          1 +
          ['stdin', 'stdout', 'stderr', 'tty'].filter(isAsked).length -
          (isAsked('tty') && isAsked('stderr') ? 1 : 0);
        serveSpdy(
          socket,
          whenAllOpen(wanted, (streams) => runExec(exec, spdyChannels(socket, streams))),
        );
      }
      return;
    }
    openWebsocket(protocol, request, socket, head, (websocket) => {
      if (kind === 'exec')
        runExec(exec, websocketChannels(framesOf(websocket, protocol), protocol ?? '', exec.request.query));
      else if (protocol === TUNNEL) serveSpdy(createWebSocketStream(websocket), forwardSpdyStreams(forwarding));
      else forwardWebsocket(framesOf(websocket, protocol), ports.map(Number), forwarding);
    });
  }
}

function streamsProblem(isAsked: (name: string) => boolean): string | undefined {
  return ['stdin', 'stdout', 'stderr'].some(isAsked)
    ? undefined
    : 'you must specify at least 1 of stdin, stdout, stderr';
}

function openWebsocket(
  protocol: string | undefined,
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  begin: (websocket: WebSocket) => void,
): void {
  agreed.set(request, protocol ?? '');
  delete request.headers['sec-websocket-protocol'];
  websockets.handleUpgrade(request, socket, head, (websocket) => {
    websocket.on('error', () => websocket.terminate());
    begin(websocket);
  });
}

/** The client's protocols in its order, and the token among them. No protocol at all counts as the empty name. */
function offeredProtocols(
  { headers }: IncomingMessage,
  isWebsocket: boolean,
): { offered: string[]; token: string | undefined } {
  const given = headers[isWebsocket ? 'sec-websocket-protocol' : 'x-stream-protocol-version'];
  const names = [given ?? ''].flat().flatMap((text) => text.split(',').map((name) => name.trim()));
  const encoded = names.find((name) => isWebsocket && name.startsWith(TOKEN_PROTOCOL))?.slice(TOKEN_PROTOCOL.length);
  return {
    offered: names.filter((name) => !name.startsWith(TOKEN_PROTOCOL)),
    token: encoded && Buffer.from(encoded, 'base64url').toString(),
  };
}

/** Waits until the client has opened all streams that it needs. */
function whenAllOpen(
  wanted: number,
  begin: (streams: ReadonlyMap<string, SpdyStream>) => void,
): (stream: SpdyStream) => void {
  const streams = new Map<string, SpdyStream>();
  return (stream) => {
    streams.set(stream.headers.get('streamtype') ?? '', stream);
    if (streams.size === wanted) begin(streams);
  };
}

/** Sends an ordinary HTTP response instead of upgrading the connection. */
export function refuse(socket: Duplex, response: HttpResponse): void {
  const { status, headers, content } = wireOf(response, PLAIN_FORM, false);
  const lines = Object.entries({ ...headers, 'content-length': String(content.length), connection: 'close' });
  const head = lines.map(([name, value]) => `${name}: ${String(value)}\r\n`).join('');
  socket.end(Buffer.concat([Buffer.from(`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n${head}\r\n`), content]));
}
