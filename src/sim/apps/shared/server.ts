/** Interface of the small servers: an object with a method for each kind of event. */

import type { ConnectedEvent, ReplyEvent } from '../../kernel/events.ts';
import type { CallId, Io, ProcessPart } from '../../kernel/io.ts';
import type { ProcessStart } from '../../kernel/kernel.ts';
import { writePipe } from '../../kernel/pipe.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { badRequestTo } from '../../lib/network/raw-text.ts';
import type { Us } from '../../lib/units.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';

/** Memory of a server process. Plain data. */
export interface ServerMemory {
  /** Name in the table of servers. */
  readonly server: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
  startedAt: Us;
  /** State of the server's own program. */
  readonly state: object;
}

/** Context of a method call, created for each event. */
export interface ServerRun<State extends object = object> {
  readonly me: ServerMemory;
  readonly state: State;
  readonly io: Io;
}

/** An incoming request. */
export interface IncomingRequest {
  readonly call: CallId;
  readonly port: number;
  readonly fromIp: string;
  /** PEM of the chain that the client has shown in the TLS handshake. */
  readonly clientCertificate?: string | undefined;
  /** An `AppRequest`, `RawText`, or a request in another protocol. */
  readonly body: unknown;
}

/**
 * Methods that a server does not need are left out.
 * @typeParam Tag  the tags that it gives to its own requests
 * @typeParam Response  the body of their responses
 */
export interface Server<State extends object = object, Tag = unknown, Response = unknown> {
  /** Its memory has data of its users, or the progress of its work, which a new start would lose. */
  readonly holdsData?: true;
  /** See `Program`. */
  readonly omitsTls?: true;
  /** Removes the flags that may stand before or after any of its subcommands. */
  withoutRootFlags?(args: readonly string[]): readonly string[];
  /** The processes that `ps` shows for it, if they are not just its command line. */
  parts?(me: ServerMemory): readonly ProcessPart[];
  /** Its initial state. */
  init(start: ProcessStart): State;
  start(run: ServerRun<State>): void;
  onRequest?(run: ServerRun<State>, onRequest: IncomingRequest): void;
  onReply?(run: ServerRun<State>, reply: ReplyEvent<Tag, Response>): void;
  /** Result of `io.connect`, which only opens a connection. */
  onConnected?(run: ServerRun<State>, result: ConnectedEvent<Tag>): void;
  /** A timer that was set with the event `{ type: 'TIMER', name }`. */
  onTimer?(run: ServerRun<State>, name: string): void;
  /** A process that it started has exited. */
  onChildExit?(run: ServerRun<State>, process: string, exitCode: number): void;
  /** SIGTERM. Default: exit status 2, as the Go runtime does as process 1. */
  stop?(run: ServerRun<State>): void;
  /** SIGHUP: reload the configuration. */
  reload?(run: ServerRun<State>): void;
}

export function memoryOf(server: string, program: Server, start: ProcessStart): ServerMemory {
  const { args, env, config } = start;
  return { server, args, env, config: containerConfigOf(config), startedAt: 0, state: program.init(start) };
}

/** Writes to the container's log, or to the client of `kubectl exec`. */
export function print({ me, io }: ServerRun, text: string, stream: 'stdout' | 'stderr' = 'stdout'): void {
  if (me.config?.output !== undefined) writePipe(io, me.config.output, { stream, text });
  else if (text !== '')
    for (const line of text.replace(/\n$/, '').split('\n'))
      io.log(line, stream === 'stderr' ? { isError: true } : undefined);
}

/** Prints a last line and exits. */
export function end(run: ServerRun, status: number, text = '', stream: 'stdout' | 'stderr' = 'stderr'): void {
  if (text !== '') print(run, `${text}\n`, stream);
  run.io.exit(status);
}

/** Exit status for features that are not simulated. */
const NOT_SIMULATED = 64;

/** Exits, with a message in the log and in the pod's events. */
export function endNotSimulated(run: ServerRun, what: string): void {
  const { me, io } = run;
  const message = `not simulated: ${what}`;
  if (me.config?.isInit === true)
    io.send(`${io.host}/containerd`, { type: 'STAND_IN', container: me.config.container, message });
  end(run, NOT_SIMULATED, message);
}

/** Responds after a delay, unless the client has disconnected by then. */
export function replyAfter({ io }: ServerRun, call: CallId, response: AppResponse, delayUs: Us): void {
  if (delayUs <= 0) io.reply(call, response);
  else io.setTimer(`reply ${call}`, delayUs, { type: 'LATE_REPLY', call, response });
}

export function isHttpRequest(body: unknown): body is AppRequest {
  return typeof body === 'object' && body !== null && 'path' in body && typeof body.path === 'string';
}

/** @returns undefined, after closing the connection, if the request is not HTTP */
export function httpRequestOf({ io }: ServerRun, { call, body }: IncomingRequest): AppRequest | undefined {
  if (isHttpRequest(body)) return body;
  refuseOtherProtocol(io, call, body);
  return undefined;
}

/** A web server's reaction to a request that is not HTTP. @param rest  the headers and body of its 400 */
export function refuseOtherProtocol(io: Io, call: CallId, body: unknown, rest?: string): void {
  const answer = badRequestTo(body, rest);
  if (answer === undefined) io.cancel(call, 'malformed HTTP response');
  else io.reply(call, answer);
}

/** Whether a request is a probe of the kubelet. Probes are not logged, because they would hide other requests. */
export function isProbe({ headers }: AppRequest): boolean {
  return headers?.['User-Agent']?.startsWith('kube-probe') === true;
}
