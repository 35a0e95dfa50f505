/**
 * `agnhost netexec`: reports its host name and the client's address over HTTP and UDP, calls other servers, runs commands, and exits on request.
 * @source test/images/agnhost/netexec/netexec.go
 */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId, ServerTls } from '../../kernel/io.ts';
import { drainPipe } from '../../kernel/pipe.ts';
import { parseIp } from '../../lib/address.ts';
import { checkKeyPair } from '../../lib/certificates/certificate.ts';
import { type FlagTable, flagInt, flagText, type ParsedFlags } from '../../lib/flags/flag-table.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { isRawText } from '../../lib/network/raw-text.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { formatGoDuration, parseGoDuration } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { cobraFlags } from '../shared/cobra.ts';
import { containerFiles } from '../shared/container-files.ts';
import { datagramResult, getResult, httpGet, lookupProblem, sendDatagram } from '../shared/go-client.ts';
import {
  clientPort,
  goFatal,
  goLog,
  type HandlerResponse,
  type HttpCall,
  headersOf,
  httpError,
  logRequest,
  type Routes,
  redirect,
  responseOf,
  serveRoutes,
} from '../shared/go-http.ts';
import { headerOf } from '../shared/http-text.ts';
import { endNotSimulated, type IncomingRequest, type Server, type ServerRun } from '../shared/server.ts';

const FLAGS: FlagTable = {
  'http-port': { type: 'int', default: '8080' },
  'udp-port': { type: 'int', default: '8081' },
  'sctp-port': { type: 'int', default: '-1' },
  'tls-cert-file': { type: 'string' },
  'tls-private-key-file': { type: 'string' },
  'http-override': { type: 'string' },
  'udp-listen-addresses': { type: 'string' },
  'delay-shutdown': { type: 'int', default: '0' },
};

/** State of a `/dial` request, which calls another server several times in a row. */
interface Dial {
  readonly call: CallId;
  readonly protocol: 'http' | 'udp';
  readonly hostPort: string;
  readonly request: string;
  tries: number;
  last: string;
  readonly responses: string[];
  readonly errors: string[];
}

interface Exit {
  readonly call: CallId;
  readonly status: number;
  /** Whether open connections may finish, so that the caller gets a response. */
  readonly isGraceful: boolean;
}

interface Netexec {
  httpPort: number;
  udpPort: number;
  override: string;
  delayShutdown: number;
  isStopping: boolean;
  /** Commands started by `/shell`: process → call that waits for it. */
  readonly shells: Map<string, CallId>;
  /** Exits scheduled by `/exit`, by timer. */
  readonly exits: Map<string, Exit>;
}

export const netexec: Server<Netexec, Dial, AppResponse> = {
  init: () => ({
    httpPort: 0,
    udpPort: 0,
    override: '',
    delayShutdown: 0,
    isStopping: false,
    shells: new Map(),
    exits: new Map(),
  }),
  start,
  onRequest,
  onReply: dialed,
  onChildExit: shellEnded,
  onTimer: ({ io, state }, name) => {
    const exit = state.exits.get(name);
    if (exit?.isGraceful === true) io.reply(exit.call, responseOf(io, {}));
    io.exit(exit?.status ?? 0);
  },
  stop(run) {
    const { io, state } = run;
    state.isStopping = true;
    if (state.delayShutdown <= 0) {
      io.exit(0);
      return;
    }
    goLog(run, `Sleeping ${state.delayShutdown} seconds before terminating...`);
    io.setTimer('stop', state.delayShutdown * SECOND, { type: 'TIMER', name: 'stop' });
  },
};

function start(run: ServerRun<Netexec>): void {
  const { state, io } = run;
  const flags = cobraFlags(run, FLAGS);
  if (flags === undefined) return;
  if (flagInt(flags, 'sctp-port') !== -1) {
    endNotSimulated(run, 'SCTP');
    return;
  }
  state.httpPort = flagInt(flags, 'http-port');
  state.udpPort = flagInt(flags, 'udp-port');
  state.override = flagText(flags, 'http-override');
  state.delayShutdown = flagInt(flags, 'delay-shutdown');
  const tls = tlsOf(run, flags);
  if (typeof tls === 'string') {
    goFatal(run, tls);
    return;
  }
  goLog(run, `Started HTTP server on port ${state.httpPort}`);
  if (!io.listen(state.httpPort, { tls, protocol: state.udpPort === state.httpPort ? 'both' : 'tcp' })) {
    goFatal(run, `listen tcp :${state.httpPort}: bind: address already in use`);
    return;
  }
  if (state.udpPort !== -1) listenUdp(run, flagText(flags, 'udp-listen-addresses'));
}

/** @param list  addresses, separated by commas; empty: all */
function listenUdp(run: ServerRun<Netexec>, list: string): void {
  const { io, state } = run;
  const { udpPort: port, httpPort } = state;
  const addresses = [...new Set(list.split(','))].sort();
  const invalid = addresses.find((address) => list !== '' && parseIp(address) === undefined);
  // An IPv6 address of a pod or node reaches the same listener as its IPv4 address.
  const ipv4 = addresses.filter((address) => !address.includes(':'));
  const [only] = ipv4.length === 1 && list !== '' ? ipv4 : [];
  const foreign = ipv4.find((address) => !['', '0.0.0.0', '127.0.0.1', io.ip].includes(address));
  const fail = (address: string, why: string) =>
    goFatal(
      run,
      `Error occurred: failed to create listener for UDP address ${address}:${port}:listen udp ${address}:${port}: bind: ${why}`,
    );
  if (invalid !== undefined) goFatal(run, `parseAddress: invalid address ${invalid}`);
  else if (foreign !== undefined) fail(foreign, 'cannot assign requested address');
  else if (port !== httpPort && !io.listen(port, { protocol: 'udp', ip: only }))
    fail(only ?? '', 'address already in use');
  else for (const address of addresses) goLog(run, `Started UDP server on port ${address} ${port}`);
}

/** @returns the certificate and key, an error message if the files are invalid, or undefined without these flags */
export function tlsOf({ me, io }: ServerRun, flags: ParsedFlags): ServerTls | string | undefined {
  const [certificatePath, keyPath] = [flagText(flags, 'tls-cert-file'), flagText(flags, 'tls-private-key-file')];
  if (certificatePath === '') return undefined;
  const files = containerFiles({ me, io });
  const [certificate, key] = [files.read(certificatePath), files.read(keyPath)];
  if (certificate === undefined) return `open ${certificatePath}: no such file or directory`;
  if (key === undefined) return `open ${keyPath}: no such file or directory`;
  return checkKeyPair(certificate, key) ?? { certificate, key, clientAuth: 'none' };
}

function onRequest(run: ServerRun<Netexec>, incoming: IncomingRequest): void {
  const { state, io } = run;
  const { body, port, call } = incoming;
  if (isRawText(body) && body.isDatagram === true) {
    datagram(run, incoming, body.text);
    return;
  }
  if (port !== state.httpPort) {
    io.cancel(call, `dial tcp ${io.ip}:${port}: connect: connection refused`);
    return;
  }
  const isOverridden = state.override !== '' && typeof body === 'object' && body !== null;
  serveRoutes(
    run,
    isOverridden ? { ...incoming, body: { ...body, method: 'GET', path: state.override } } : incoming,
    ROUTES,
  );
}

function variable({ me: { env } }: ServerRun, name: string): string | undefined {
  return Object.hasOwn(env, name) ? env[name] : undefined;
}

function datagram(run: ServerRun<Netexec>, { call, fromIp }: IncomingRequest, text: string): void {
  const { io, state } = run;
  const command = text.trim().toLowerCase();
  const from = `${fromIp}:${clientPort(call)}`;
  const answer = (text: string, logged: string) => {
    goLog(run, logged);
    io.reply(call, { text });
  };
  if (command === 'hostname') answer(io.hostname, 'Sending udp hostName response');
  else if (command.startsWith('echo ')) answer(command.slice(5), `Echoing ${command.slice(5)} to UDP client ${from}`);
  else if (command.startsWith('envvar ')) {
    const name = text.trim().slice('envvar '.length).trim();
    answer(variable(run, name) ?? '', `Sending UDP envvar response for ${name}`);
  } else if (command === 'clientip') answer(from, `Sending clientip back to UDP client ${from}`);
  else if (command === 'serverport')
    answer(String(state.udpPort), `Sending server port to UDP client ${state.udpPort}`);
  else if (command !== '') goLog(run, `Unknown UDP command received from ${from}: ${command}`);
}

const plain = (body: string, status = 200): HandlerResponse => ({ status, body });

const ROUTES: Routes<Netexec> = {
  '/': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /');
    return plain(`NOW: ${goNow(run)}`);
  },
  '/clientip': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /clientip');
    return plain(httpCall.remote);
  },
  '/serverport': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /serverport');
    return plain(String(run.state.httpPort));
  },
  '/header': (run, httpCall) => {
    const { key = '' } = httpCall.form;
    logRequest(run, httpCall, key === '' ? 'GET /header' : `GET /header?key=${key}`);
    if (key !== '') return plain(headerOf(httpCall.request, key) ?? '');
    return plain(
      JSON.stringify(Object.fromEntries(headersOf(httpCall.request).map(([name, value]) => [name, [value]]))),
    );
  },
  '/dial': dial,
  '/echo': (run, httpCall) => {
    const { msg = '', code = '' } = httpCall.form;
    logRequest(run, httpCall, `GET /echo?msg=${msg}&code=${code}`);
    if (code !== '' && !isInteger(code))
      return plain(`argument 'code' must be an integer or empty, got ${JSON.stringify(code)}\n`);
    return plain(msg, code === '' ? 200 : Number(code));
  },
  '/exit': exit,
  '/healthz': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /healthz');
    return plain('', isReady(run) ? 200 : 412);
  },
  '/readyz': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /readyz');
    if (run.state.isStopping) return plain('shutting down', 503);
    return isReady(run) ? plain('ok') : plain('', 412);
  },
  '/envvar': (run, httpCall) => {
    const { var: name = '' } = httpCall.form;
    if (name === '') return httpError("'var' query parameter is required", 400);
    logRequest(run, httpCall, `GET /envvar?var=${name}`);
    const value = variable(run, name);
    return value === undefined ? httpError(`env var ${JSON.stringify(name)} is not set`, 500) : plain(value);
  },
  '/hostname': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /hostname');
    return plain(run.io.hostname);
  },
  '/hostName': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /hostName');
    return plain(run.io.hostname);
  },
  '/redirect': (run, httpCall) => {
    const { location = '', code = '' } = httpCall.form;
    logRequest(run, httpCall, `${httpCall.request.method} /redirect?msg=${location}&code=${code}`);
    if (code !== '' && !isInteger(code))
      return plain(`argument 'code' must be an integer or empty, got ${JSON.stringify(code)}\n`);
    return redirect(httpCall, location, code === '' ? 302 : Number(code));
  },
  '/shell': shell,
  '/shutdown': (run, httpCall) => {
    logRequest(run, httpCall, 'GET /shutdown');
    run.io.exit(0);
    return undefined;
  },
  '/upload': upload,
};

function isInteger(text: string): boolean {
  return /^[+-]?\d+$/.test(text);
}

/** Ready once its UDP server listens. */
function isReady({ state }: ServerRun<Netexec>): boolean {
  return state.udpPort !== -1;
}

/** Formats the time like Go's `time.Now()`: `2026-01-01 09:00:00.123456789 +0000 UTC m=+12.345678901`. */
function goNow({ me, io }: ServerRun): string {
  const ms = io.wallMs();
  const fraction = String(ms % 1_000).padStart(3, '0') + String(io.now % 1_000).padStart(3, '0');
  const since = io.now - me.startedAt;
  const monotonic = `${Math.floor(since / SECOND)}.${String(since % SECOND).padStart(6, '0')}000`;
  return `${formatDate(ms, '%F %T')}.${fraction} +0000 UTC m=+${monotonic}`;
}

function exit(run: ServerRun<Netexec>, httpCall: HttpCall): HandlerResponse | undefined {
  const { code = '', timeout = '', wait = '' } = httpCall.form;
  logRequest(run, httpCall, `GET /exit?code=${code}&timeout=${timeout}&wait=${wait}`);
  for (const [name, text] of Object.entries({ timeout, wait }))
    if (text !== '' && parseGoDuration(text) === undefined)
      return plain(`argument '${name}' must be a valid golang duration or empty, got ${JSON.stringify(text)}\n`);
  if (code !== '' && !isInteger(code))
    return plain(`argument 'code' must be an integer [0-127] or empty, got ${JSON.stringify(code)}\n`);
  const [waitUs, timeoutUs] = [parseGoDuration(wait) ?? 0, parseGoDuration(timeout) ?? 0];
  const name = `exit ${httpCall.call}`;
  // Linux keeps only 8 bits of the exit status.
  run.state.exits.set(name, { call: httpCall.call, status: Number(code) & 255, isGraceful: timeoutUs !== 0 });
  goLog(
    run,
    `Will begin shutdown in ${formatGoDuration(waitUs)}, allowing ${formatGoDuration(timeoutUs)} for connections to close, then will exit with ${Number(code)}`,
  );
  run.io.setTimer(name, Math.max(0, waitUs), { type: 'TIMER', name });
  return undefined;
}

function dial(run: ServerRun<Netexec>, httpCall: HttpCall): HandlerResponse | undefined {
  const { host = '', port = '', request = '', protocol = '', tries = '' } = httpCall.form;
  logRequest(
    run,
    httpCall,
    `GET /dial?host=${host}&protocol=${protocol}&port=${port}&request=${request}&tries=${tries}`,
  );
  if (tries !== '' && !isInteger(tries))
    return httpError(`tries parameter is invalid. strconv.Atoi: parsing ${JSON.stringify(tries)}: invalid syntax`, 400);
  if (request === '') return httpError('request parameter not specified. <nil>', 400);
  const kind = protocol.toLowerCase() || 'http';
  if (kind === 'sctp') return { status: 501, body: 'not simulated: SCTP\n' };
  if (kind !== 'http' && kind !== 'udp') return httpError(`unsupported protocol. ${protocol}`, 400);
  const started: Dial = {
    call: httpCall.call,
    protocol: kind,
    hostPort: `${host}:${port}`,
    request,
    tries: tries === '' ? 1 : Number(tries),
    last: '',
    responses: [],
    errors: [],
  };
  if (started.tries <= 0) return plain('{}');
  callOther(run, started);
  return undefined;
}

function callOther({ io }: ServerRun, dial: Dial): void {
  const { protocol, hostPort, request } = dial;
  if (protocol === 'udp') sendDatagram(io, hostPort, request, dial);
  else httpGet(io, hostPort, `/${request}`, dial);
}

function dialed(run: ServerRun<Netexec>, reply: ReplyEvent<Dial, AppResponse>): void {
  const { io } = run;
  const dial = reply.tag;
  const { call, protocol, hostPort, request, responses, errors } = dial;
  const problem = lookupProblem(reply);
  if (problem !== undefined) {
    io.reply(call, responseOf(io, httpError(`host and/or port param are invalid. ${problem}`, 400)));
    return;
  }
  const result =
    protocol === 'udp'
      ? datagramResult(reply, `${io.ip}:${clientPort(call)}`, hostPort)
      : getResult(reply, `http://${hostPort}/${request}`);
  dial.last = result.ok ? result.body : '';
  if (result.ok) responses.push(result.body);
  else errors.push(protocol === 'udp' ? `reading from udp connection failed. err:'${result.error}'` : result.error);
  if (--dial.tries > 0) {
    callOther(run, dial);
    return;
  }
  // If the last attempt fails, the real program leaves out the earlier responses too.
  const output = { ...(errors.length > 0 && { errors }), ...(dial.last !== '' && { responses }) };
  io.reply(call, responseOf(io, plain(JSON.stringify(output))));
}

function shell(run: ServerRun<Netexec>, httpCall: HttpCall): HandlerResponse | undefined {
  const { io, me, state } = run;
  const command = httpCall.form['shellCommand'] || httpCall.form['cmd'] || '';
  logRequest(run, httpCall, `GET /shell?cmd=${command}`);
  const name = `${io.self.slice(io.host.length + 1)}/shell-${httpCall.call}`;
  const config = {
    ...me.config,
    isInit: false,
    keepsStdin: false,
    output: { name: pipeOf(httpCall.call), reader: io.self },
  };
  const started = io.spawn({
    name,
    program: 'busybox',
    args: ['sh', '-c', command],
    env: me.env,
    log: '',
    isInside: true,
    config,
  });
  if (!started.ok) return plain(JSON.stringify({ error: started.error }));
  state.shells.set(started.process, httpCall.call);
  return undefined;
}

function pipeOf(call: CallId): string {
  return `/run/netexec/${call}`;
}

function shellEnded(run: ServerRun<Netexec>, process: string, exitCode: number): void {
  const { io, state } = run;
  const call = state.shells.get(process);
  if (call === undefined) return;
  state.shells.delete(process);
  const output = drainPipe(io, pipeOf(call))
    .map(({ text }) => text)
    .join('');
  const error = exitCode === 0 ? '' : exitCode === 137 ? 'signal: killed' : `exit status ${exitCode}`;
  const result = { ...(error !== '' && { error }), ...(output !== '' && { output }) };
  goLog(
    run,
    `Output: map[${Object.entries(result)
      .map(([name, text]) => `${name}:${text}`)
      .join(' ')}]`,
  );
  io.reply(call, responseOf(io, plain(JSON.stringify(result))));
}

/** Stores the file of a multipart form, as `curl -F file=@name` sends it. */
function upload(run: ServerRun<Netexec>, httpCall: HttpCall): HandlerResponse {
  logRequest(run, httpCall, 'GET /upload');
  const text = uploadedFile(httpCall.request);
  if (text === undefined) {
    goLog(run, "Unable to upload file: request Content-Type isn't multipart/form-data");
    return plain(JSON.stringify({ error: 'Unable to upload file.' }));
  }
  const path = `/uploads/upload${Math.floor(run.io.random() * 4_294_967_296)}`;
  const problem = containerFiles(run).write(path, text);
  if (problem !== undefined) {
    goLog(run, `Unable to open file for write: open ${path}: ${problem.toLowerCase()}`);
    return plain(JSON.stringify({ error: 'Unable to open file for write' }));
  }
  goLog(run, `Wrote upload to ${path}`);
  return plain(JSON.stringify({ output: path }), 201);
}

const FORM_PART = steadyRegex(/^\r?\n([\s\S]*?)\r?\n\r?\n([\s\S]*?)\r?\n$/);

function uploadedFile(request: AppRequest): string | undefined {
  const boundary = /boundary="?([^";]+)/.exec(headerOf(request, 'Content-Type') ?? '')?.[1];
  if (boundary === undefined) return undefined;
  for (const part of (request.body ?? '').split(`--${boundary}`)) {
    const [, head = '', content] = FORM_PART.exec(part) ?? [];
    if (/name="?file"?/i.test(head)) return content;
  }
  return undefined;
}
