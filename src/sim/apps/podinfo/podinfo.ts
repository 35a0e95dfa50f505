import { GRPC_HEALTH_PATH, healthResponse } from '../../k8s/api/protocols/grpc-health.ts';
import { metricsText } from '../../k8s/api/protocols/prometheus.ts';
import type { CallId } from '../../kernel/io.ts';
import { type FlagTable, parseFlags } from '../../lib/flags/flag-table.ts';
import { isRecord } from '../../lib/is-record.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { SECOND } from '../../lib/units.ts';
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import { YAML_ANY } from '../../lib/yaml/typed.ts';
import { takeMemory } from '../../linux/container/container-process.ts';
import type { RedisReply } from '../redis/store.ts';
import { containerFiles } from '../shared/container-files.ts';
import {
  type HandlerResponse,
  type HttpCall,
  headersOf,
  httpCallOf,
  httpError,
  responseOf,
} from '../shared/go-http.ts';
import { headerOf } from '../shared/http-text.ts';
import { end, httpRequestOf, type IncomingRequest, replyAfter, type Server, type ServerRun } from '../shared/server.ts';
import { announce, askCache, type CacheCall, type CacheOutcome, cacheOutcome } from './cache.ts';

const text = (value = '') => ({ type: 'string', default: value }) as const;
const int = (value: number) => ({ type: 'int', default: String(value) }) as const;
const boolFlag = { type: 'bool', default: 'false' } as const;

/** Each flag can also be set by a variable: `PODINFO_UI_MESSAGE`. */
const FLAGS: FlagTable = {
  'backend-url': { type: 'strings' },
  'cache-server': text(),
  'cert-path': text('/data/cert'),
  config: text('config.yaml'),
  'config-path': text(),
  'data-path': text('/data'),
  'grpc-port': int(0),
  'grpc-service-name': text('podinfo'),
  h2c: boolFlag,
  host: text(),
  'http-client-timeout': { type: 'duration', default: '2m' },
  'http-server-timeout': { type: 'duration', default: '30s' },
  level: text('info'),
  'otel-service-name': text(),
  port: int(9898),
  'port-metrics': int(0),
  prefix: text('/'),
  'random-delay': boolFlag,
  'random-delay-max': int(5),
  'random-delay-min': int(0),
  'random-delay-unit': text('s'),
  'random-error': boolFlag,
  'secure-port': int(0),
  'server-shutdown-timeout': { type: 'duration', default: '5s' },
  'stress-cpu': int(0),
  'stress-memory': int(0),
  'ui-color': text('#34577c'),
  'ui-logo': text('https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif'),
  'ui-message': text(),
  'ui-path': text('./ui'),
  unhealthy: boolFlag,
  unready: boolFlag,
};

interface Podinfo {
  settings: Readonly<Record<string, string>>;
  isHealthy: boolean;
  isReady: boolean;
  /** Set by `/fault_injection/enable`: most paths then answer 500. */
  failsOnPurpose: boolean;
  /** Status code → number of responses. */
  readonly answers: Record<string, number>;
}

/** State of an `/echo` request, which calls all back ends at once. */
interface Echo {
  readonly call: CallId;
  readonly urls: readonly string[];
  readonly results: string[];
  /** Back ends that have not answered yet. */
  open: number;
}

export const podinfo: Server<
  Podinfo,
  BackendCall | CacheCall | { readonly isAnnouncement: true },
  AppResponse | RedisReply
> = {
  holdsData: true,
  init: () => ({ settings: {}, isHealthy: false, isReady: false, failsOnPurpose: false, answers: {} }),
  start,
  onRequest,
  onReply(run, { tag, ok, body, error }) {
    if ('isAnnouncement' in tag) return;
    if ('key' in tag) cacheAnswered(run, tag, ok ? ('k' in body ? body : 'redigo: unexpected response line') : error);
    else backendAnswered(run, tag, ok ? ('k' in body ? 'malformed HTTP response' : body) : error);
  },
  stop(run) {
    const { state, io } = run;
    state.isHealthy = false;
    state.isReady = false;
    log(run, 'info', 'signals/shutdown.go:51', 'Shutting down HTTP/HTTPS server', { timeout: 5 });
    io.setTimer('stop', state.settings['level'] === 'debug' ? 0 : 3 * SECOND, { type: 'TIMER', name: 'stop' });
  },
  onTimer(run, name) {
    if (name === 'stop') run.io.exit(0);
    else if (name === 'announce') keepAnnouncing(run);
    else takeMemory(run.io, run.me.config, Number(run.state.settings['stress-memory']) * 1_000_000);
  },
};

export function podinfoVersion({ me }: ServerRun): string {
  return /^\d+\.\d+\.\d+/.exec(me.config?.tag ?? '')?.[0] ?? '6.14.1';
}

/** Settings in order of precedence: flags, variables, the file of `--config`, defaults. */
function readSettings(run: ServerRun): Record<string, string> | string {
  const { me } = run;
  const parsed = parseFlags(FLAGS, me.args);
  if (!parsed.ok) return parsed.error;
  const settings: Record<string, string> = {};
  const given = (name: string) => parsed.flags.values.get(name) ?? '';
  const file = fileSettings(run, given('config-path'), given('config'));
  for (const name of Object.keys(FLAGS)) {
    const variable = me.env[`PODINFO_${name.toUpperCase().replaceAll('-', '_')}`];
    settings[name] = parsed.flags.set.has(name) ? given(name) : variable || (file[name] ?? given(name));
  }
  // A Service named podinfo sets PODINFO_PORT to `tcp://10.96.0.1:9898`, which is not a port number.
  for (const name of ['port', 'secure-port']) if (!/^\d+$/.test(settings[name] ?? '')) settings[name] = given(name);
  settings['ui-message'] ||= `greetings from podinfo v${podinfoVersion(run)}`;
  return settings;
}

function fileSettings(run: ServerRun, directory: string, name: string): Readonly<Record<string, string>> {
  const content = containerFiles(run).read(`${directory === '' ? '' : `${directory}/`}${name}`);
  if (content === undefined) return {};
  const loaded = loadTypedYaml(content, YAML_ANY, 'v3');
  if (!loaded.ok || !isRecord(loaded.value)) return {};
  return Object.fromEntries(Object.entries(loaded.value).map(([key, value]) => [key, String(value)]));
}

function start(run: ServerRun<Podinfo>): void {
  const { state, io, me } = run;
  const version = podinfoVersion(run);
  if (me.args.includes('--version') || me.args.includes('-v')) {
    end(run, 0, version, 'stdout');
    return;
  }
  const settings = readSettings(run);
  if (typeof settings === 'string') {
    end(run, 2, `Error: ${settings}`);
    return;
  }
  state.settings = settings;
  const cpus = Number(settings['stress-cpu']);
  if (cpus > 0) log(run, 'info', 'podinfo/main.go:252', 'starting CPU stress', { cores: cpus });
  io.spin(cpus);
  if (Number(settings['stress-memory']) > 0) io.setTimer('grow', SECOND, { type: 'TIMER', name: 'grow' });
  if (settings['cache-server']) keepAnnouncing(run);
  const { port = '' } = settings;
  log(run, 'info', 'podinfo/main.go:153', 'Starting podinfo', { version, revision: 'unknown', port });
  log(run, 'info', 'http/server.go:224', 'Starting HTTP Server.', { addr: `${settings['host']}:${port}` });
  for (const name of ['port', 'port-metrics', 'grpc-port']) {
    const number = Number(settings[name]);
    if (number === 0 || io.listen(number)) continue;
    const error = `listen tcp :${number}: bind: address already in use`;
    log(run, 'fatal', 'http/server.go:226', 'HTTP server crashed', { error });
    io.exit(1);
    return;
  }
  state.isHealthy = settings['unhealthy'] !== 'true';
  state.isReady = settings['unready'] !== 'true';
}

function log(
  run: ServerRun,
  level: string,
  caller: string,
  msg: string,
  more: Readonly<Record<string, unknown>>,
): void {
  const ts = `${formatDate(run.io.wallMs(), '%FT%T')}.${String(Math.floor(run.io.wallMs()) % 1_000).padStart(3, '0')}Z`;
  run.io.log(JSON.stringify({ level, ts, caller, msg, ...more }));
}

function onRequest(run: ServerRun<Podinfo>, incoming: IncomingRequest): void {
  const { state, io } = run;
  const request = httpRequestOf(run, incoming);
  if (request === undefined) return;
  const httpCall = httpCallOf(request, incoming);
  const { port, call } = incoming;
  if (port === Number(state.settings['grpc-port'])) {
    const service = /"service":"([^"]*)"/.exec(request.body ?? '')?.[1] ?? '';
    const isKnown = service === '' || service === state.settings['grpc-service-name'];
    if (request.path === GRPC_HEALTH_PATH) io.reply(call, healthResponse(isKnown ? 'SERVING' : undefined));
    else io.cancel(call, 'not simulated: gRPC');
    return;
  }
  const prefix = (state.settings['prefix'] ?? '/').replace(/\/+$/, '');
  const own = httpCall.path.startsWith(prefix) ? httpCall.path.slice(prefix.length) || '/' : httpCall.path;
  const answer =
    port === Number(state.settings['port-metrics']) && own === '/healthz' ? { body: 'OK' } : route(run, httpCall, own);
  const status = String(answer?.status ?? 200);
  state.answers[status] = (state.answers[status] ?? 0) + 1;
  if (answer !== undefined) replyAfter(run, call, responseOf(io, answer), answer.delayUs ?? randomDelayUs(run));
}

function randomDelayUs({ state: { settings }, io }: ServerRun<Podinfo>): number {
  if (settings['random-delay'] !== 'true') return 0;
  const [least, most] = [Number(settings['random-delay-min']), Number(settings['random-delay-max'])];
  const delay = least + Math.floor(io.random() * (most - least));
  return delay * (settings['random-delay-unit'] === 'ms' ? SECOND / 1_000 : SECOND);
}

/** Formats JSON like podinfo: indented, without a newline at the end. */
function pretty(value: unknown, status = 200): HandlerResponse {
  const headers = { 'Content-Type': 'application/json; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };
  return { status, headers, body: JSON.stringify(value, null, 2) };
}

type Handler = (run: ServerRun<Podinfo>, httpCall: HttpCall, parameter: string) => HandlerResponse | undefined;

/** Methods, path and handler. The last part of a path may be a parameter. The first match applies. */
const ROUTES: readonly (readonly [methods: string, path: RegExp, handler: Handler])[] = [
  ['GET', /^\/healthz$/, ({ state }) => healthAnswer(state.isHealthy)],
  ['GET', /^\/readyz$/, ({ state }) => healthAnswer(state.isReady)],
  ['GET', /^\/metrics$/, metrics],
  ['GET POST', /^\/fault_injection\/(enable|disable|status)$/, injectFaults],
  ['GET', /^\/(?:api\/info)?$/, info],
  ['GET', /^\/version$/, (run) => pretty({ commit: 'unknown', version: podinfoVersion(run) })],
  ['GET POST PUT PATCH DELETE', /^(?:\/api)?\/echo(?:\/.*)?$/, echo],
  ['GET POST', /^\/env$/, ({ me }) => pretty(Object.entries(me.env).map(([name, value]) => `${name}=${value}`))],
  ['GET POST', /^\/headers$/, headers],
  [
    'GET',
    /^\/delay\/(\d+)$/,
    (_run, _httpCall, wait) => ({ ...pretty({ delay: Number(wait) }), delayUs: Number(wait) * SECOND }),
  ],
  [
    'GET',
    /^\/chunked\/(\d+)$/,
    (_run, _httpCall, wait) => ({ ...pretty({ delay: Number(wait) }), delayUs: Number(wait) * SECOND }),
  ],
  ['POST', /^\/readyz\/(enable|disable)$/, setReady],
  ['GET POST PUT', /^\/status\/(\d+)$/, (_run, _httpCall, code) => pretty({ status: Number(code) }, Number(code))],
  ['GET POST PUT DELETE', /^\/cache\/([^/]+)$/, cache],
  ['GET', /^\/configs$/, configs],
  ['GET', /^\/panic$/, panic],
];

function route(run: ServerRun<Podinfo>, httpCall: HttpCall, path: string): HandlerResponse | undefined {
  const { method } = httpCall.request;
  const isKnown = ROUTES.some(([, pattern]) => pattern.test(path));
  const found = ROUTES.find(([methods, pattern]) => methods.split(' ').includes(method) && pattern.test(path));
  if (found === undefined) return isKnown ? { status: 405 } : unknownPath(path);
  const isExcluded = /^\/(healthz|readyz|metrics|fault_injection\/.*)$/.test(path);
  if (run.state.failsOnPurpose && !isExcluded) return httpError('{"status":"fault injection enabled"}', 500);
  if (run.state.settings['random-error'] === 'true' && run.io.random() < 1 / 3)
    return { status: [500, 400, 409][Math.floor(run.io.random() * 3)] ?? 500 };
  return found[2](run, httpCall, found[1].exec(path)?.[1] ?? '');
}

function unknownPath(path: string): HandlerResponse {
  return /^\/(store|token|ws|swagger|debug)\b/.test(path)
    ? httpError(`not simulated: podinfo ${path}`, 501)
    : httpError('404 page not found', 404);
}

function healthAnswer(isOk: boolean): HandlerResponse {
  return isOk ? pretty({ status: 'OK' }) : { status: 503 };
}

function info(run: ServerRun<Podinfo>, { request }: HttpCall): HandlerResponse {
  const { state: { settings }, io } = run; // biome-ignore format: one expression
  if (headerOf(request, 'User-Agent')?.startsWith('Mozilla') === true && request.path === '/')
    return {
      body: `<!DOCTYPE html>\n<html>\n<head>\n  <title>${io.hostname}</title>\n</head>\n<body>\n<h1>${settings['ui-message']}</h1>\nServed by <b>${io.hostname}</b>\n</body>\n</html>\n`,
    };
  return pretty({
    hostname: io.hostname,
    version: podinfoVersion(run),
    revision: 'unknown',
    color: settings['ui-color'],
    logo: settings['ui-logo'],
    message: settings['ui-message'],
    goos: 'linux',
    goarch: 'amd64',
    runtime: 'go1.26.4',
    num_goroutine: '8',
    num_cpu: String((io.readFile('/proc/cpuinfo') ?? '').match(/^processor/gm)?.length ?? 1),
  });
}

function headers(run: ServerRun<Podinfo>, { request }: HttpCall): HandlerResponse {
  const own = [['X-Api-Revision', 'unknown'], ['X-Api-Version', podinfoVersion(run)]] as const; // biome-ignore format: two pairs
  const all = [...headersOf(request), ...own].sort(([a], [b]) => (a < b ? -1 : 1));
  return pretty(Object.fromEntries(all.map(([name, value]) => [name, [value]])));
}

function setReady({ state }: ServerRun<Podinfo>, _httpCall: HttpCall, wanted: string): HandlerResponse {
  state.isReady = wanted === 'enable';
  return { status: 202 };
}

function injectFaults({ state }: ServerRun<Podinfo>, { request }: HttpCall, wanted: string): HandlerResponse {
  if ((wanted === 'status') !== (request.method === 'GET')) return { status: 405 };
  if (wanted !== 'status') state.failsOnPurpose = wanted === 'enable';
  const answer = { fault_injection: state.failsOnPurpose ? 'enabled' : 'disabled' };
  return pretty(answer, wanted === 'status' ? 200 : 202);
}

function configs(run: ServerRun<Podinfo>): HandlerResponse {
  const directory = run.state.settings['config-path'] ?? '';
  if (directory === '') return pretty({});
  const files = containerFiles(run);
  const names = files.names(directory).filter((name) => files.stat(`${directory}/${name}`)?.kind === 'file');
  return pretty(Object.fromEntries(names.map((name) => [name, files.read(`${directory}/${name}`) ?? ''])));
}

function panic(run: ServerRun<Podinfo>): undefined {
  log(run, 'info', 'http/panic.go:16', 'Panic command received', {});
  run.io.exit(255);
}

/** Request counters. The real podinfo also has a histogram of durations. */
function metrics({ state }: ServerRun<Podinfo>): HandlerResponse {
  const samples = Object.entries(state.answers).map(([status, value]) => ({ labels: { status }, value }));
  const help = 'The total number of HTTP requests.';
  const body = metricsText([{ name: 'http_requests_total', type: 'counter', help, samples }]);
  return { headers: { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }, body };
}

function echo(run: ServerRun<Podinfo>, { request, call }: HttpCall): HandlerResponse | undefined {
  const { state: { settings }, io } = run; // biome-ignore format: one expression
  const body = request.body ?? '';
  const urls = (settings['backend-url'] ?? '').split(',').filter((url) => url !== '');
  const headers = { 'Content-Type': 'application/octet-stream', 'X-Color': settings['ui-color'] ?? '' };
  if (urls.length === 0) return { status: 202, headers, body };
  const state: Echo = { call, urls, results: urls.map(() => ''), open: urls.length };
  for (const [at, url] of urls.entries()) {
    const [, host = '', path = '/'] = /^https?:\/\/([^/]+)(\/.*)?$/.exec(url) ?? [];
    const sent = { Host: host, 'User-Agent': 'Go-http-client/1.1', 'X-Api-Version': podinfoVersion(run) };
    const address = host.includes(':') ? host : `${host}:80`;
    io.request(
      address,
      { method: 'POST', path, headers: sent, body },
      { tag: { state, at } satisfies BackendCall, timeoutMs: 120_000 },
    );
  }
  return undefined;
}

/** The request to the backend with index `at`. */
interface BackendCall {
  readonly state: Echo;
  readonly at: number;
}

/** @param reply  the response, or the error of the connection */
function backendAnswered(
  { io, state: { settings } }: ServerRun<Podinfo>,
  { state, at }: BackendCall,
  reply: AppResponse | string,
): void {
  const url = state.urls[at] ?? '';
  if (typeof reply === 'string') state.results[at] = `backend ${url} call failed Post "${url}": ${reply}`;
  else if (reply.status >= 400) state.results[at] = `backend ${url} response status code ${reply.status}`;
  else state.results[at] = reply.body;
  if (--state.open > 0) return;
  const { headers, ...rest } = pretty(state.results);
  io.reply(state.call, responseOf(io, { ...rest, headers: { ...headers, 'X-Color': settings['ui-color'] ?? '' } }));
}

function cache(run: ServerRun<Podinfo>, httpCall: HttpCall, key: string): HandlerResponse | undefined {
  const outcome = askCache(run.io, run.state.settings['cache-server'] ?? '', httpCall, key);
  return outcome && logged(run, outcome);
}

function keepAnnouncing(run: ServerRun<Podinfo>): void {
  announce(run.io, run.state.settings['cache-server'] ?? '', podinfoVersion(run));
  run.io.setTimer('announce', 30 * SECOND, { type: 'TIMER', name: 'announce' });
}

function cacheAnswered(run: ServerRun<Podinfo>, tag: CacheCall, reply: RedisReply | string): void {
  run.io.reply(tag.call, responseOf(run.io, logged(run, cacheOutcome(tag, reply))));
}

function logged(run: ServerRun<Podinfo>, { response, warning }: CacheOutcome): HandlerResponse {
  if (warning !== undefined) log(run, 'warn', ...warning);
  return response;
}
