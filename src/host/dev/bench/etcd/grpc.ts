/** etcd over gRPC: the simulated member compared with Debian's etcd, using the same client at the same time. */

import { readFileSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { type Rpc, rpcs } from '../../../../shell/laptop/network/etcd-messages/schema.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { encode } from '../../../serve/etcd/wire.ts';
import { againstPeer, type Benchmark, type BenchResult, median } from '../benchmark.ts';
import { startRealEtcd } from '../real-servers.ts';
import { startServe } from '../serve.ts';

const IN_FLIGHT = 64;
const KEYS = 10_000;
const WARM_UP = 10_000;
const ROUNDS = 9;
const ROUND_MS = 700;
const VALUE = 'x'.repeat(1_024);

interface Member {
  readonly session: ClientHttp2Session;
  end(): void;
}

async function ourMember(): Promise<Member> {
  const { output, end } = await startServe('single', '--etcd');
  const setting = (name: string) => steadyRegex(`ETCDCTL_${name}=(.*)`).exec(output)?.[1] ?? '';
  const [ca, cert, key] = ['CACERT', 'CERT', 'KEY'].map((name) => readFileSync(setting(name)));
  return memberAt(setting('ENDPOINTS'), { ca, cert, key }, end);
}

/** @returns undefined where etcd is not installed */
async function realMember(): Promise<Member | undefined> {
  const real = await startRealEtcd();
  return real && memberAt(real.url, real.tls, real.end);
}

function memberAt(url: string, tls: Parameters<typeof connect>[1], endServer: () => void): Member {
  const session = connect(url, tls);
  const end = () => {
    session.destroy();
    endServer();
  };
  return { session, end };
}

function call({ session }: Member, { path, request }: Rpc, message: object): Promise<void> {
  const content = encode(message, request);
  const frame = Buffer.alloc(5 + content.length);
  frame.writeUInt32BE(content.length, 1);
  content.copy(frame, 5);
  return new Promise((resolve, reject) => {
    const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' };
    const stream = session.request(headers);
    let status: unknown;
    stream.on('response', (answered) => {
      status = answered['grpc-status'];
    });
    stream.on('trailers', (trailers) => {
      status = trailers['grpc-status'];
    });
    stream.resume();
    stream.on('close', () => (status === '0' ? resolve() : reject(new Error(`grpc-status ${status}`))));
    stream.on('error', reject);
    stream.end(frame);
  });
}

/** @returns calls per second, measured for ROUND_MS and at least `atLeast` calls */
async function rateOf(member: Member, rpc: Rpc, messageOf: (index: number) => object, atLeast = 0): Promise<number> {
  let done = 0;
  const from = performance.now();
  const lane = async () => {
    while (performance.now() - from < ROUND_MS || done < atLeast) await call(member, rpc, messageOf(done++ % KEYS));
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, lane));
  return (done * 1_000) / (performance.now() - from);
}

/** Alternates between the two servers, so that other load on the machine affects both equally. */
async function compare(name: string, method: string, messageOf: (index: number) => object): Promise<BenchResult> {
  const rpc = rpcs.find((each) => each.method === method);
  if (rpc === undefined) throw new Error(`no method ${method}`);
  const [ours, theirs] = [await ourMember(), await realMember()];
  const rates: (readonly [number, number])[] = [];
  const put = rpcs.find((each) => each.method === 'Put') ?? rpc;
  for (const member of [ours, theirs]) {
    if (member === undefined) continue;
    await rateOf(member, put, (index) => ({ key: `bench/${index % 100}`, value: VALUE }), 100);
    // Warm up the JIT compiler.
    await rateOf(member, rpc, messageOf, WARM_UP);
  }
  for (let round = 0; round < ROUNDS; round++) {
    const rate = await rateOf(ours, rpc, messageOf);
    const peer = theirs === undefined ? Number.NaN : await rateOf(theirs, rpc, messageOf);
    rates.push([rate, peer]);
  }
  ours.end();
  theirs?.end();
  const own = { name, value: median(rates.map(([rate]) => rate)), unit: `${name.replace('etcd-', '')}/s` };
  const real = { name: 'etcd', value: median(rates.map(([, rate]) => rate)) };
  const ratio = median(rates.map(([rate, peer]) => rate / peer));
  return againstPeer(own, theirs === undefined ? 'it needs etcd in PATH' : real, ['≥', 0.5], ratio);
}

const puts: Benchmark = {
  name: 'etcd-puts',
  what: "Puts of 1 kB per second over gRPC with TLS, 64 concurrent, compared with Debian's etcd (package etcd-server) if it is installed.",
  run: () => compare('etcd-puts', 'Put', (index) => ({ key: `bench/${index}`, value: VALUE })),
};

const gets: Benchmark = {
  name: 'etcd-gets',
  what: 'The same for linearizable reads of one key.',
  run: () => compare('etcd-gets', 'Range', (index) => ({ key: `bench/${index % 100}` })),
};

export const etcdGrpcBenchmarks: readonly Benchmark[] = [puts, gets];
