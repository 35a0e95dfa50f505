/** Benchmarks of `serve` in a separate process, over HTTPS with HTTP/2 as kubectl uses. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { againstPeer, atMost, type Benchmark, type BenchResult, median, type PeerLimit } from './benchmark.ts';
import { startRealApiServer } from './real-servers.ts';

const IN_FLIGHT = 64;
const WINDOWS = 7;
const WINDOW_MS = 1_000;
const PODS = 1_000;

interface Client {
  readonly session: ClientHttp2Session;
  readonly tls: Readonly<Record<'ca' | 'cert' | 'key', Buffer>>;
  end(): void;
}

export interface ServeProcess {
  readonly directory: string;
  readonly kubeconfig: string;
  /** Milliseconds from process start until it printed that it is ready. */
  readonly readyMs: number;
  /** What it printed when it was ready. */
  readonly output: string;
  end(): void;
}

/** Runs this program with `serve` in a child process. */
export async function startServe(cluster: string, ...more: readonly string[]): Promise<ServeProcess> {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-bench-'));
  const kubeconfig = join(directory, 'kubeconfig');
  const args = [
    process.argv[1] ?? '',
    'serve',
    '--cluster',
    cluster,
    '--port',
    '0',
    '--kubeconfig',
    kubeconfig,
    ...more,
  ];
  const from = performance.now();
  const env = { ...process.env, XDG_STATE_HOME: directory, XDG_CACHE_HOME: directory };
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'], env });
  const output = await untilReady(child);
  const readyMs = performance.now() - from;
  const end = () => {
    // It may still write there until it has exited.
    child.once('exit', () => rmSync(directory, { recursive: true, force: true }));
    child.kill();
  };
  return { directory, kubeconfig, readyMs, output, end };
}

/** Serves a cluster and connects to it with the kubeconfig that `serve` writes. */
async function serveApart(cluster: string): Promise<Client> {
  const { kubeconfig, end: endServer } = await startServe(cluster);
  const config = load(readFileSync(kubeconfig, 'utf8')) as {
    clusters: [{ cluster: Record<string, string> }];
    users: [{ user: Record<string, string> }];
  };
  const [{ cluster: place }] = config.clusters;
  const [{ user }] = config.users;
  const bytes = (text: string | undefined) => Buffer.from(text ?? '', 'base64');
  const tls = {
    ca: bytes(place['certificate-authority-data']),
    cert: bytes(user['client-certificate-data']),
    key: bytes(user['client-key-data']),
  };
  const session = connect(place['server'] ?? '', tls);
  const end = () => {
    session.destroy();
    endServer();
  };
  return { session, tls, end };
}

function untilReady(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    child.stdout?.on('data', (text) => String(text).includes('is ready') && resolve(String(text)));
    child.on('close', () => reject(new Error('serve ended before it was ready')));
  });
}

/** @returns the HTTP status and the size of the body in bytes */
function ask(session: ClientHttp2Session, headers: Record<string, string>, body?: string): Promise<[number, number]> {
  return new Promise((resolve, reject) => {
    const stream = session.request(headers, { endStream: body === undefined });
    let status = 0;
    let size = 0;
    stream.on('response', (answered) => {
      status = answered[':status'] ?? 0;
    });
    stream.on('data', (piece: Buffer) => {
      size += piece.length;
    });
    stream.on('end', () => resolve([status, size]));
    stream.on('error', reject);
    if (body !== undefined) stream.end(body);
  });
}

type Request = (session: ClientHttp2Session, index: number) => Promise<[number, number]>;

/** @returns a function that measures the requests per second in one window, with IN_FLIGHT concurrent */
function rateMeter(session: ClientHttp2Session, request: Request): () => Promise<number> {
  let sent = 0;
  return async () => {
    const [before, from] = [sent, performance.now()];
    const lane = async () => {
      while (performance.now() - from < WINDOW_MS) {
        const [status] = await request(session, sent++);
        if (status >= 300) throw new Error(`answered ${status}`);
      }
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, lane));
    return ((sent - before) * 1_000) / (performance.now() - from);
  };
}

/** Our figure and the real API server's, or the reason why there is none. */
interface Figures {
  readonly ours: number;
  readonly real: number | string;
}

/** Measures in turns, so that other load on the machine affects both equally. @returns the medians, without a first round that warms up */
async function inTurns(rounds: number, measure: () => Promise<Figures>): Promise<Figures> {
  await measure();
  const figures: Figures[] = [];
  for (let round = 0; round < rounds; round++) figures.push(await measure());
  const reals = figures.map(({ real }) => real);
  const problem = reals.find((real) => typeof real === 'string');
  return { ours: median(figures.map(({ ours }) => ours)), real: problem ?? median(reals.map(Number)) };
}

async function ratesOf(request: Request): Promise<Figures> {
  const client = await serveApart('small');
  const server = await startRealApiServer();
  const ours = rateMeter(client.session, request);
  if (typeof server === 'string')
    return inTurns(WINDOWS, async () => ({ ours: await ours(), real: server })).finally(client.end);
  const session = connect(server.url, server.tls);
  const real = rateMeter(session, request);
  return inTurns(WINDOWS, async () => ({ ours: await ours(), real: await real() })).finally(() => {
    client.end();
    session.destroy();
    server.end();
  });
}

function withPeer(name: string, unit: string, { ours, real }: Figures, limit: PeerLimit): BenchResult {
  const peer = typeof real === 'string' ? real : { name: 'kube-apiserver', value: real };
  return againstPeer({ name, value: ours, unit }, peer, limit);
}

const MAPS = '/api/v1/namespaces/default/configmaps';
const POST = { ':method': 'POST', 'content-type': 'application/json' };
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

const httpsGets: Benchmark = {
  name: 'https-gets',
  what: 'GETs of one object per second over HTTPS, 64 concurrent, including authentication, RBAC and etcd. Compared with the real kube-apiserver, if it and etcd are in PATH.',
  async run() {
    const rates = await ratesOf((session) => ask(session, { ':path': '/api/v1/namespaces/default' }));
    return withPeer('https-gets', 'GETs/s', rates, ['≥', 1]);
  },
};

const httpsCreates: Benchmark = {
  name: 'https-creates',
  what: 'ConfigMaps created per second over HTTPS, 64 concurrent, including admission, validation and etcd. Compared in the same way.',
  async run() {
    const rates = await ratesOf((session, index) =>
      ask(session, { ':path': MAPS, ...POST }, `{"metadata":{"name":"bench-${index}"},"data":{"a":"1"}}`),
    );
    return withPeer('https-creates', 'creates/s', rates, ['≥', 1]);
  },
};

/** A plain HTTP/2 server in a separate process; its response is prepared in advance. */
async function servePlainly(size: number, { cert, key }: Client['tls']) {
  const program = `
    const server = require('node:http2').createSecureServer({ cert: process.env.CERT, key: process.env.KEY });
    const answer = Buffer.alloc(${size}, 'x');
    server.on('request', (request, response) => response.end(answer));
    server.listen(0, '127.0.0.1', () => console.log('is ready', server.address().port));`;
  const env = { ...process.env, CERT: cert.toString(), KEY: key.toString() };
  const child = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'pipe', 'inherit'], env });
  const port = await new Promise<string>((resolve) =>
    child.stdout.on('data', (text) => resolve(String(text).split(' ')[2] ?? '')),
  );
  const session = connect(`https://127.0.0.1:${port.trim()}`, { rejectUnauthorized: false });
  const end = () => {
    session.destroy();
    child.kill();
  };
  return { session, end };
}

const httpsPods: Benchmark = {
  name: 'https-pods',
  what: 'Response time of `kubectl get pods -A` with 1,000 pods, relative to a plain HTTP/2 server that sends the same number of bytes.',
  async run() {
    const client = await serveApart('small');
    const spec = { schedulerName: 'nobody', containers: [{ name: 'web', image: 'nginx:1.27' }] };
    const create = (index: number) => {
      const body = JSON.stringify({ metadata: { name: `bench-${index}` }, spec });
      return ask(client.session, { ':path': '/api/v1/namespaces/default/pods', ...POST }, body);
    };
    await Promise.all(Array.from({ length: PODS }, (_, index) => create(index)));
    const headers = { ':path': '/api/v1/pods?limit=5000', accept: TABLE };
    const [, size] = await ask(client.session, headers);
    const plain = await servePlainly(size, client.tls);
    const [ours, theirs]: [number[], number[]] = [[], []];
    for (let round = 0; round < 200; round++) {
      ours.push(await timeOf(() => ask(client.session, headers)));
      theirs.push(await timeOf(() => ask(plain.session, { ':path': '/' })));
    }
    client.end();
    plain.end();
    return against(median(ours.slice(100)), median(theirs.slice(100)));
  },
};

function against(ours: number, theirs: number): BenchResult {
  const result = atMost('https-pods', ours / theirs, '× plain HTTP/2', 1.5);
  return { ...result, peer: { name: 'ms, plain', value: Math.round(theirs * 100) / 100 }, ratio: result.value };
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work();
  return performance.now() - from;
}

/** Ends the server. */
function readyMsOf({ readyMs, end }: Pick<ServeProcess, 'readyMs' | 'end'>): number {
  end();
  return readyMs;
}

const serveReady: Benchmark = {
  name: 'serve-ready',
  what: 'Time from process start until `serve` answers requests to a running cluster; median of 5. Compared with the time until a real etcd and kube-apiserver are ready, without nodes, if they are in PATH.',
  async run() {
    const times = await inTurns(5, async () => {
      const ours = readyMsOf(await startServe('small'));
      const real = await startRealApiServer();
      return { ours, real: typeof real === 'string' ? real : readyMsOf(real) };
    });
    return withPeer('serve-ready', 'ms', times, ['≤', 1]);
  },
};

export const serveBenchmarks: readonly Benchmark[] = [serveReady, httpsGets, httpsCreates, httpsPods];
