/** `etcdctl check perf` and `datascale`: load tests. @source etcd:etcdctl/ctlv3/command/check.go */

import type { HttpResponse } from '../../../../sim/k8s/api/http.ts';
import { prefixRangeEnd } from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { CommandIo } from '../../context/command.ts';
import { addressOf, type EtcdClient, openClient } from './client.ts';
import { BAD_FEATURE, EtcdctlError, INVALID_INPUT } from './errors.ts';
import type { EtcdctlOptions, FlagSpec } from './options.ts';

const flags = (what: string, about: string): readonly FlagSpec[] => [
  {
    name: 'auto-compact',
    kind: 'switch',
    fallback: 'false',
    about: 'Compact storage with last revision after test is finished.',
  },
  { name: 'auto-defrag', kind: 'switch', fallback: 'false', about: 'Defragment storage after test is finished.' },
  { name: 'load', kind: 'text', fallback: 's', about },
  {
    name: 'prefix',
    kind: 'text',
    fallback: `/etcdctl-check-${what}/`,
    about: `The prefix for writing the ${what === 'perf' ? 'performance' : what} check's keys.`,
  },
];
const LOADS = 'Accepted workloads: s(small), m(medium), l(large), xl(xLarge)';
export const PERF_FLAGS = flags(
  'perf',
  `The performance check's workload model. ${LOADS}. Different workload models use different configurations in terms of number of clients and expected throughput.`,
);
export const DATASCALE_FLAGS = flags('datascale', `The datascale check's workload model. ${LOADS}`);

const SECONDS = 60;
/** Writes per second, clients. */
const PERF: Readonly<Record<string, readonly [number, number]>> = {
  s: [150, 50],
  m: [1_000, 200],
  l: [8_000, 500],
  xl: [15_000, 1_000],
};
/** Keys, clients. */
const DATASCALE: Readonly<Record<string, readonly [number, number]>> = {
  s: [10_000, 50],
  m: [100_000, 200],
  l: [1_000_000, 500],
  xl: [3_000_000, 1_000],
};

interface Report {
  readonly tookUs: number[];
  readonly errors: Map<string, number>;
  readonly seconds: number;
}

function loadOf(options: EtcdctlOptions, loads: typeof PERF): readonly [number, number] {
  const written = options.text('load');
  const short = { small: 's', medium: 'm', large: 'l', xLarge: 'xl' }[written] ?? written;
  const load = loads[short];
  if (load === undefined) throw new EtcdctlError(`unknown load option ${written}`, BAD_FEATURE);
  return load;
}

async function mustBeEmpty(client: EtcdClient, prefix: string): Promise<void> {
  const range = { key: prefix, rangeEnd: prefixRangeEnd(prefix), limit: 1 };
  const { kvs } = await client.must('Range', { method: 'Range', ...range });
  if (kvs.length === 0) return;
  const message = `prefix "${prefix}" has keys. Delete with 'etcdctl del --prefix ${prefix}' first`;
  throw new EtcdctlError(message, INVALID_INPUT);
}

/**
 * Writes with many concurrent clients. @param perSecond  rate limit; 0 for none
 * @param tell  called with the completed share, 0…1
 */
async function write(
  options: EtcdctlOptions,
  io: CommandIo,
  count: number,
  perSecond: number,
  clients: number,
  valueBytes: number,
  tell: (share: number) => void,
): Promise<Report> {
  const { world } = io.gateway;
  const began = world.now;
  const report = { tookUs: [] as number[], errors: new Map<string, number>(), seconds: 0 };
  const value = '\0'.repeat(valueBytes);
  const prefix = options.text('prefix');
  let next = 0;
  let busy = clients;
  const work = async (own: CommandIo) => {
    const client = await openClient(own, options, { timeoutMs: 0 });
    while (next < count && !io.signal.aborted) {
      const number = next++;
      const dueUs = perSecond === 0 ? 0 : began + (number * 1e6) / perSecond;
      if (dueUs > world.now) await own.gateway.sleep((dueUs - world.now) / 1_000, io.signal);
      const key = `${prefix}${String(number).padStart(valueBytes / 4, '\0')}`;
      const result = await client.call('Put', { method: 'Put', key, value });
      if (result.ok) report.tookUs.push(result.tookUs);
      else report.errors.set(result.error, (report.errors.get(result.error) ?? 0) + 1);
      tell(Math.min(1, (number + 1) / count));
    }
    busy--;
  };
  for (let i = 0; i < clients; i++) void io.runConcurrently(work);
  await io.gateway.wait(() => busy === 0, io.signal);
  report.seconds = (world.now - began) / 1e6;
  return report;
}

function bar(io: CommandIo, total: number): (share: number) => void {
  let shown = -1;
  return (share) => {
    const done = Math.floor(share * total);
    const percent = Math.floor(share * 100);
    if (percent === shown) return;
    shown = percent;
    io.stdout(`\r ${done} / ${total} [${'='.repeat(percent >> 1).padEnd(50, '-')}] ${(share * 100).toFixed(2)}%`);
  };
}

async function cleanUp(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<void> {
  const key = options.text('prefix');
  const range = { key, rangeEnd: prefixRangeEnd(key) };
  const { header } = await client.must('DeleteRange', { method: 'DeleteRange', ...range });
  if (options.is('auto-compact')) {
    io.stdout(`Compacting with revision ${header.revision}\n`);
    await client.must('Compact', { method: 'Compact', revision: header.revision, physical: true });
    io.stdout(`Compacted with revision ${header.revision}\n`);
  }
  if (!options.is('auto-defrag')) return;
  for (const endpoint of client.endpoints) {
    io.stdout(`Defragmenting "${endpoint}"\n`);
    const result = await client.callAt(endpoint, 'Defragment', { method: 'Defragment' });
    if (!result.ok) throw new EtcdctlError(result.error);
    io.stdout(`Defragmented "${endpoint}"\n`);
  }
}

function printErrors({ errors }: Report, io: CommandIo): boolean {
  if (errors.size === 0) return false;
  io.stdout('FAIL: too many errors\n');
  for (const [error, count] of errors) io.stdout(`FAIL: ERROR(${error}) -> ${count}\n`);
  return true;
}

export async function checkPerf(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const [perSecond, clients] = loadOf(options, PERF);
  await mustBeEmpty(client, options.text('prefix'));
  const report = await write(options, io, perSecond * SECONDS, perSecond, clients, 1024, bar(io, SECONDS));
  io.stdout(` ${Math.round(report.seconds)}s\n`);
  await cleanUp(client, options, io);
  let isGood = !printErrors(report, io);
  const judge = (good: boolean, pass: string, fail: string) => {
    isGood &&= good;
    io.stdout(`${good ? pass : fail}\n`);
  };
  const { tookUs, seconds } = report;
  const rate = tookUs.length / seconds;
  const writes = `${Math.floor(rate) + 1} writes/s`;
  judge(rate / perSecond > 0.9, `PASS: Throughput is ${writes}`, `FAIL: Throughput too low: ${writes}`);
  const slowest = tookUs.reduce((most, each) => Math.max(most, each), 0) / 1e6;
  const took = `${slowest.toFixed(6)}s`;
  judge(slowest <= 0.5, `PASS: Slowest request took ${took}`, `Slowest request took too long: ${took}`);
  const mean = tookUs.reduce((sum, each) => sum + each, 0) / tookUs.length;
  const deviation = Math.sqrt(tookUs.reduce((sum, each) => sum + (each - mean) ** 2, 0) / tookUs.length) / 1e6;
  judge(deviation <= 0.1, `PASS: Stddev is ${deviation.toFixed(6)}s`, `Stddev too high: ${deviation.toFixed(6)}s`);
  io.stdout(isGood ? 'PASS\n' : 'FAIL\n');
  return isGood ? 0 : 1;
}

export async function checkDatascale(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const [count, clients] = loadOf(options, DATASCALE);
  await mustBeEmpty(client, options.text('prefix'));
  const before = await memoryBytes(client, io);
  if (before === 0) {
    io.stdout('FAIL: Could not read process_resident_memory_bytes before the put operations.\n');
    return 1;
  }
  const what = `${count} key-value pairs, 1024 bytes per key-value, ${clients} concurrent clients`;
  io.stdout(`Start data scale check for work load [${what}].\n`);
  const report = await write(options, io, count, 0, clients, 512, bar(io, count));
  io.stdout(` ${Math.round(report.seconds)}s\n`);
  const after = await memoryBytes(client, io);
  await cleanUp(client, options, io);
  if (printErrors(report, io)) return 1;
  io.stdout(`PASS: Approximate system memory used : ${((after - before) / 1024 / 1024).toFixed(2)} MB.\n`);
  return 0;
}

/** Memory usage that the first endpoint reports at /metrics; 0 if unavailable. */
async function memoryBytes({ endpoints: [endpoint = ''], tlsFor }: EtcdClient, io: CommandIo): Promise<number> {
  const request = { method: 'GET', path: '/metrics' };
  const { host, signal } = io;
  // Here, unlike elsewhere, certificates alone do not turn TLS on.
  const tls = endpoint.startsWith('https://') ? tlsFor(endpoint) : undefined;
  const answer = await io.gateway.call(addressOf(endpoint), request, { host, tls, signal, connection: 'new' });
  const text = answer.ok ? String((answer.body as HttpResponse).body) : '';
  return Number(/^process_resident_memory_bytes (\S+)/m.exec(text)?.[1] ?? 0);
}
