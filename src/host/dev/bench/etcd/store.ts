/** The simulated etcd's store, raft and watches, called directly: no sockets and no timers. */

import { createWorld, NAMED_CLUSTERS, type World } from '../../../../sim/cluster/world.ts';
import type { PutRequest, ResponseHeader } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { applyPut } from '../../../../sim/k8s/etcd/store/apply-kv.ts';
import { createStore, type Store } from '../../../../sim/k8s/etcd/store/store.ts';
import { addWatcher, createWatchHub, notify } from '../../../../sim/k8s/etcd/store/watch.ts';
import { atLeast, atMost, type Benchmark, cpuMs, median } from '../benchmark.ts';
import { retainedBytes } from '../memory.ts';

const SECOND = 1_000_000;
const KILOBYTE = 'x'.repeat(1_024);

const header = (revision: number): ResponseHeader => ({ clusterId: '1', memberId: '1', revision, raftTerm: 1 });

function put(store: Store, key: string, value: string) {
  const request: PutRequest = { method: 'Put', key, value };
  const applied = applyPut(store, request, header);
  if (!applied.ok) throw new Error(applied.error.message);
  return applied.changes;
}

const storePuts: Benchmark = {
  name: 'etcd-store',
  what: 'Puts of 1 kB per second of CPU into the store of one member, all with different values, over 10,000 keys.',
  async run() {
    const rates: number[] = [];
    for (let round = 0; round < 7; round++) {
      const store = createStore();
      const values = Array.from({ length: 50_000 }, (_, index) => `${index}${KILOBYTE}`.slice(0, 1_024));
      const ms = await cpuMs(() => {
        for (const [index, value] of values.entries()) put(store, `key-${index % 10_000}`, value);
      });
      rates.push((values.length * 1_000) / ms);
    }
    return atLeast('etcd-store', Math.round(median(rates)), 'puts/s CPU', 100_000);
  },
};

/** Sends `count` puts to a member's client port, 256 concurrent. */
function putMany(world: World, count: number): void {
  const file = (name: string) =>
    world.kernel.state.hosts.get('cp-1')?.files.get(`/etc/kubernetes/pki/etcd/${name}`)?.content;
  const tls = { ca: file('ca.crt'), certificate: file('healthcheck-client.crt'), key: file('healthcheck-client.key') };
  let [asked, answered] = [0, 0];
  const ask = () => {
    const body = { method: 'Put', key: `bench/${asked % 10_000}`, value: `${asked++}${KILOBYTE}`.slice(0, 1_024) };
    const result = world.inject({ type: 'request', host: 'cp-1', address: '127.0.0.1:2379', body, tls });
    if (!result.ok || result.call === undefined) throw new Error('nobody to ask');
    const stop = world.onAnswer(result.call, (event) => {
      stop();
      if (event.type === 'REPLY' && !event.ok) throw new Error(event.error);
      answered++;
      if (asked < count) ask();
    });
  };
  for (let i = 0; i < 256; i++) ask();
  while (answered < count) world.advance(1_000);
}

const raftPuts: Benchmark = {
  name: 'etcd-raft',
  what: 'Puts of 1 kB per second of CPU that the three members of the cluster `ha` commit through raft, 256 concurrent.',
  async run() {
    const world = createWorld(NAMED_CLUSTERS.ha, 1);
    world.advance(60 * SECOND);
    const rates: number[] = [];
    for (let round = 0; round < 7; round++) {
      const ms = await cpuMs(() => putMany(world, 5_000));
      rates.push(5_000_000 / ms);
    }
    return atLeast('etcd-raft', Math.round(median(rates)), 'puts/s CPU', 10_000);
  },
};

/** @returns CPU time in microseconds of one change that matches one of `watchers` watchers; the others watch other keys */
async function costOfChange(watchers: number): Promise<number> {
  const [store, hub] = [createStore(), createWatchHub()];
  for (let call = 1; call <= watchers; call++)
    addWatcher(hub, { method: 'Watch', key: `key-${call}` }, call, 'bench', store.mvcc);
  const times: number[] = [];
  for (let round = 0; round < 7; round++) {
    const change = (index: number) => notify(hub, store.mvcc, put(store, `key-${1 + (index % 100)}`, 'x'));
    const ms = await cpuMs(() => {
      for (let index = 0; index < 50_000; index++)
        if (change(index).length !== 1) throw new Error('a watcher missed it');
    });
    times.push(ms / 50);
  }
  return median(times);
}

const watchers: Benchmark = {
  name: 'etcd-watchers',
  what: 'CPU time to notify one of 10,000 watchers, relative to one of 100: watchers of other keys should cost nothing.',
  async run() {
    const few = await costOfChange(100);
    const result = atMost('etcd-watchers', (await costOfChange(10_000)) / few, '×', 2);
    return { ...result, peer: { name: 'µs with 100', value: Math.round(few * 100) / 100 }, ratio: result.value };
  },
};

const memory: Benchmark = {
  name: 'etcd-memory',
  what: 'Memory of one member with 200,000 keys and a million revisions of 100 bytes each.',
  async run() {
    const before = retainedBytes();
    const store = createStore();
    const filler = 'x'.repeat(100);
    // V8 keeps a concatenated string as pieces, which would distort the figure; this makes a flat one.
    const distinct = (index: number) => Buffer.from(`${index}${filler}`.slice(0, 100)).toString('latin1');
    for (let index = 0; index < 1_000_000; index++)
      put(store, `/registry/things/default/${index % 200_000}`, distinct(index));
    const megabytes = (retainedBytes() - before) / 1_048_576;
    if (store.mvcc.revision !== 1_000_001) throw new Error('revisions are missing');
    return atMost('etcd-memory', Math.round(megabytes), 'MB', 1_024);
  },
};

export const etcdBenchmarks: readonly Benchmark[] = [storePuts, raftPuts, watchers, memory];
