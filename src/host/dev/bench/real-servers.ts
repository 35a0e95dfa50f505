/** Starts the real etcd and kube-apiserver from PATH on free loopback ports, as peers for benchmarks. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { findProgram } from '../../nodejs/find-program.ts';
import { remove } from '../../nodejs/remove.ts';
import { makeCertificates } from '../../serve/certificate.ts';

export interface RealServer {
  readonly url: string;
  /** Credentials of an administrator, as PEM. */
  readonly tls: Readonly<Record<'ca' | 'cert' | 'key', string>>;
  /** Milliseconds from the start of the first process until it was ready. */
  readonly readyMs: number;
  end(): void;
}

const POLL_MS = 20;
const START_LIMIT_MS = 120_000;
/** How much of a server's log an error quotes. */
const LOG_CHARACTERS = 500;

/** @returns undefined where etcd is not installed */
export async function startRealEtcd(): Promise<RealServer | undefined> {
  if (findProgram('etcd') === undefined) return undefined;
  return startServers(startEtcd);
}

/** A kube-apiserver with RBAC on an etcd of its own. @returns the reason if it cannot be started */
export async function startRealApiServer(
  moreFlags: Readonly<Record<string, string>> = {},
): Promise<RealServer | string> {
  if (findProgram('etcd') === undefined || findProgram('kube-apiserver') === undefined)
    return 'it needs kube-apiserver and etcd in PATH';
  return startServers((place) => startApiServer(place, moreFlags)).catch((problem: Error) => problem.message);
}

async function startApiServer(place: ServerFolder, moreFlags: Readonly<Record<string, string>>): Promise<string> {
  const etcd = await startEtcd(place);
  const { directory, file } = place;
  const port = await freePort();
  const url = `https://127.0.0.1:${port}`;
  const flags = {
    'bind-address': '127.0.0.1',
    'secure-port': String(port),
    'advertise-address': '127.0.0.1',
    // The Service `kubernetes` cannot have a loopback address as its endpoint.
    'endpoint-reconciler-type': 'none',
    'cert-dir': directory,
    'tls-cert-file': file('server.crt'),
    'tls-private-key-file': file('server.key'),
    'client-ca-file': file('ca.crt'),
    'authorization-mode': 'Node,RBAC',
    'etcd-servers': etcd,
    'etcd-cafile': file('ca.crt'),
    'etcd-certfile': file('client.crt'),
    'etcd-keyfile': file('client.key'),
    'service-account-issuer': url,
    'service-account-key-file': file('server.crt'),
    'service-account-signing-key-file': file('server.key'),
    'service-cluster-ip-range': '10.96.0.0/12',
    ...moreFlags,
  };
  await place.start('kube-apiserver', flags, `${url}/readyz`);
  return url;
}

/** A temporary folder with certificates, and the processes that use it. */
interface ServerFolder {
  readonly directory: string;
  file(name: string): string;
  /** Starts a program and waits until `health` answers with status 200. */
  start(program: string, flags: Readonly<Record<string, string>>, health: string): Promise<void>;
}

async function startEtcd({ file, start }: ServerFolder): Promise<string> {
  const [own, peer] = [`https://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
  const flags = {
    'data-dir': file('data'),
    'listen-client-urls': own,
    'advertise-client-urls': own,
    'listen-peer-urls': peer,
    'initial-advertise-peer-urls': peer,
    'initial-cluster': `default=${peer}`,
    'trusted-ca-file': file('ca.crt'),
    'cert-file': file('server.crt'),
    'key-file': file('server.key'),
    'client-cert-auth': 'true',
  };
  await start('etcd', flags, `${own}/health`);
  return own;
}

/** @param startAll  returns the URL for clients */
async function startServers(startAll: (place: ServerFolder) => Promise<string>): Promise<RealServer> {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-real-'));
  const file = (name: string) => join(directory, name);
  const pairs = makeCertificates('bench-ca', { server: 'bench', client: { cn: 'bench', o: ['system:masters'] } });
  const tls = { ca: pairs.authority.certificate, cert: pairs.client.certificate, key: pairs.client.key };
  writeFileSync(file('ca.crt'), tls.ca);
  for (const name of ['server', 'client'] as const) {
    writeFileSync(file(`${name}.crt`), pairs[name].certificate);
    writeFileSync(file(`${name}.key`), pairs[name].key);
  }
  const children: ChildProcess[] = [];
  const end = () => {
    process.off('exit', end);
    for (const child of children) child.kill('SIGKILL');
    remove(directory);
  };
  process.on('exit', end);
  const start: ServerFolder['start'] = (program, flags, health) => {
    const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const child = spawn(findProgram(program) ?? program, words, { stdio: ['ignore', 'ignore', 'pipe'] });
    children.push(child);
    return untilHealthy(program, child, health, tls);
  };
  const from = performance.now();
  try {
    return { url: await startAll({ directory, file, start }), tls, readyMs: performance.now() - from, end };
  } catch (problem) {
    end();
    throw problem;
  }
}

async function untilHealthy(program: string, child: ChildProcess, url: string, tls: RealServer['tls']): Promise<void> {
  let log = '';
  const remember = (text: unknown) => {
    log = (log + String(text)).slice(-LOG_CHARACTERS);
  };
  child.stderr?.on('data', remember);
  child.on('error', remember);
  let hasEnded = false;
  child.on('close', () => {
    hasEnded = true;
  });
  const deadline = performance.now() + START_LIMIT_MS;
  while ((await statusOf(url, tls)) !== 200) {
    if (hasEnded || performance.now() > deadline)
      throw new Error(`the ${program} in PATH did not start: ${log.trim().split('\n').at(-1)}`);
    await wait(POLL_MS);
  }
}

/** @returns undefined if nobody answers */
function statusOf(url: string, tls: RealServer['tls']): Promise<number | undefined> {
  return new Promise((resolve) => {
    const request = get(url, { ...tls, agent: false, timeout: 5_000 }, (response) =>
      resolve(response.resume().statusCode),
    );
    request.on('timeout', () => request.destroy());
    request.on('error', () => resolve(undefined));
  });
}

export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' && address !== null ? address.port : 0));
    });
  });
}
