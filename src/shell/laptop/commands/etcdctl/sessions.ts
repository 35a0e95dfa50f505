/**
 * `etcdctl lock` and `elect`: each client creates a key below a common prefix, attached to a lease that it renews. The oldest key wins.
 * @source etcd:client/v3/concurrency
 */
import {
  type EtcdKeyValue,
  prefixRangeEnd,
  type RangeResponse,
  type TxnResponse,
} from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { CommandIo } from '../../context/command.ts';
import { quote } from '../../text/bash-text.ts';
import { CANCELED, type EtcdClient, openClient } from './client.ts';
import { BAD_ARGS, EtcdctlError } from './errors.ts';
import { renewals } from './keep-alive.ts';
import { rangeText } from './key-values.ts';
import type { EtcdctlOptions, FlagSpec } from './options.ts';

export const LOCK_FLAGS: readonly FlagSpec[] = [
  { name: 'ttl', kind: 'number', fallback: '10', about: 'timeout for session' },
];
export const ELECT_FLAGS: readonly FlagSpec[] = [
  { name: 'listen', short: 'l', kind: 'switch', fallback: 'false', about: 'observation mode' },
];

interface Session {
  readonly lease: string;
  /** Client without a timeout, because waiting for a lock may take forever. */
  readonly client: EtcdClient;
  /** Client that still works after Ctrl-C, to clean up. */
  readonly cleanupClient: EtcdClient;
  isExpired(): boolean;
  /** Stops renewing the lease, so that it expires. */
  close(): void;
}

async function openSession(options: EtcdctlOptions, io: CommandIo, ttlSeconds: number): Promise<Session> {
  const client = await openClient(io, options, { timeoutMs: 0 });
  const { id: lease } = await client.must('LeaseGrant', { method: 'LeaseGrant', ttlSeconds });
  let isExpired = false;
  const over = new AbortController();
  const keeper = io.runConcurrently(async (own) => {
    const keeping = { ...own, signal: over.signal };
    const kept = renewals(await openClient(keeping, options), options, keeping, lease);
    while (!(await kept.next()).done);
    isExpired = !over.signal.aborted;
  });
  const cleanupClient = await openClient({ ...io, signal: new AbortController().signal }, options);
  return {
    lease,
    client,
    cleanupClient,
    isExpired: () => isExpired,
    close() {
      over.abort();
      keeper.catch(() => {});
    },
  };
}

interface Claim {
  readonly key: string;
  /** Create revision of the key: the lowest one wins. */
  readonly revision: number;
  readonly response: TxnResponse;
}

async function claim({ client, lease }: Session, prefix: string, value: string): Promise<Claim> {
  const key = `${prefix}${lease}`;
  const response = await client.must('Txn', {
    method: 'Txn',
    compare: [{ key, target: 'CREATE', result: 'EQUAL', operand: 0 }],
    success: [{ method: 'Put', key, value, lease }],
    failure: [{ method: 'Range', key }],
  });
  const [known] = response.succeeded ? [] : (response.responses[0] as RangeResponse).kvs;
  return { key, revision: known?.createRevision ?? response.header.revision, response };
}

/** Waits until no older key exists below the prefix, watching only the next older key. */
async function waitForOlder({ client }: Session, prefix: string, { revision }: Claim): Promise<void> {
  for (;;) {
    const older = await client.must('Range', {
      method: 'Range',
      key: prefix,
      rangeEnd: prefixRangeEnd(prefix),
      limit: 1,
      sortOrder: 'DESCEND',
      sortTarget: 'CREATE',
      maxCreateRevision: revision - 1,
    });
    const [last] = older.kvs;
    if (last === undefined) return;
    await waitForEvent(client, last.key, older.header.revision, 'DELETE');
  }
}

async function waitForEvent(
  client: EtcdClient,
  key: string,
  startRevision: number,
  wanted: 'PUT' | 'DELETE',
  rangeEnd = '',
): Promise<EtcdKeyValue> {
  const stream = client.stream('Watch', { method: 'Watch', key, rangeEnd, startRevision });
  for (;;) {
    const { done, value } = await stream.next();
    if (done) throw new EtcdctlError(value === '' ? CANCELED : value);
    const found = value.events.find(({ type }) => type === wanted);
    if (found === undefined) continue;
    await stream.return('');
    return found.kv;
  }
}

async function release({ cleanupClient }: Session, { key }: Claim): Promise<void> {
  await cleanupClient.must('DeleteRange', { method: 'DeleteRange', key });
}

/** Keeps the lock or the leadership until interrupted or until the lease is lost. */
async function hold(session: Session, io: CommandIo, lost: string): Promise<void> {
  await io.gateway.wait(() => session.isExpired(), io.signal);
  if (!io.signal.aborted) throw new EtcdctlError(lost);
}

export async function lock(_client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const [name, ...command] = options.args;
  if (name === undefined)
    throw new EtcdctlError('lock takes a lock name argument and an optional command to execute', BAD_ARGS);
  const session = await openSession(options, io, options.number('ttl') > 0 ? options.number('ttl') : 60);
  try {
    const own = await claim(session, `${name}/`, '');
    let { revision } = own.response.header;
    try {
      await waitForOlder(session, `${name}/`, own);
      const now = await session.client.must('Range', { method: 'Range', key: own.key });
      if (now.kvs.length === 0) throw new EtcdctlError('mutex: session is expired');
      if (own.revision < now.header.revision && own.response.header.revision !== own.revision) {
        ({ revision } = now.header);
      }
      if (command.length === 0) {
        io.stdout(rangeText(now, options, { isHex: options.is('hex') }));
        await hold(session, io, 'session expired');
        return 0;
      }
      const env = `ETCD_LOCK_KEY=${quote(own.key)} ETCD_LOCK_REV=${revision}`;
      const exitCode = await io.runInPlace(`${env} ${command.map(quote).join(' ')}`);
      if (exitCode !== 0) throw new EtcdctlError(`exit status ${exitCode}`, exitCode);
      return 0;
    } finally {
      await release(session, own);
    }
  } finally {
    session.close();
  }
}

export async function elect(_client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const [name = '', proposal, ...more] = options.args;
  const isListening = options.is('listen');
  if (name === '' || more.length > 0)
    throw new EtcdctlError('elect takes one election name argument and an optional proposal argument', BAD_ARGS);
  if (proposal === undefined && !isListening) throw new EtcdctlError('no proposal argument but -l not set', BAD_ARGS);
  if (proposal !== undefined && isListening) throw new EtcdctlError('proposal given but -l is set', BAD_ARGS);
  const session = await openSession(options, io, 60);
  try {
    if (proposal === undefined) return await observe(session, `${name}/`, options, io);
    const own = await claim(session, `${name}/`, proposal);
    try {
      await waitForOlder(session, `${name}/`, own);
      const now = await session.client.must('Range', { method: 'Range', key: own.key });
      io.stdout(rangeText(now, options, { isHex: options.is('hex') }));
      await hold(session, io, 'elect: session expired');
      return 0;
    } finally {
      await release(session, own);
    }
  } finally {
    session.close();
  }
}

/** Prints the current leader and each new one until interrupted. */
async function observe({ client }: Session, prefix: string, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const rangeEnd = prefixRangeEnd(prefix);
  try {
    for (;;) {
      const first = { limit: 1, sortOrder: 'ASCEND', sortTarget: 'CREATE' } as const;
      const found = await client.must('Range', { method: 'Range', key: prefix, rangeEnd, ...first });
      let [leader] = found.kvs;
      leader ??= await waitForEvent(client, prefix, found.header.revision, 'PUT', rangeEnd);
      const show = (kv: EtcdKeyValue) =>
        io.stdout(rangeText({ ...found, kvs: [kv], more: false, count: 0 }, options, { isHex: options.is('hex') }));
      show(leader);
      const startRevision = Math.max(found.header.revision, leader.modRevision) + 1;
      const stream = client.stream('Watch', { method: 'Watch', key: leader.key, startRevision });
      for (let isGone = false; !isGone; ) {
        const { done, value } = await stream.next();
        if (done) {
          if (io.signal.aborted) return 0;
          throw new EtcdctlError('elect: observer lost');
        }
        for (const { type, kv } of value.events) {
          isGone ||= type === 'DELETE';
          if (!isGone) show(kv);
        }
      }
      await stream.return('');
    }
  } catch (error) {
    if (io.signal.aborted) return 0;
    throw error;
  }
}
