/** `etcdctl make-mirror`: copies all existing keys to another cluster, then every change. @source etcd:etcdctl/ctlv3/command/make_mirror_command.go */
import { etcdErrors, prefixRangeEnd, type TxnOp } from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { CommandIo } from '../../context/command.ts';
import { type EtcdClient, openClient } from './client.ts';
import { BAD_ARGS, EtcdctlError } from './errors.ts';
import { type EtcdctlOptions, type FlagSpec, flag } from './options.ts';

export const MIRROR_FLAGS: readonly FlagSpec[] = [
  flag('dest-cacert', 'text', '', 'Verify certificates of TLS enabled secure servers using this CA bundle'),
  flag('dest-cert', 'text', '', 'Identify secure client using this TLS certificate file for the destination cluster'),
  flag('dest-insecure-transport', 'switch', 'true', 'Disable transport security for client connections'),
  flag('dest-key', 'text', '', 'Identify secure client using this TLS key file'),
  flag(
    'dest-password',
    'text',
    '',
    "Destination password for authentication (if this option is used, --user option shouldn't include password)",
  ),
  flag(
    'dest-prefix',
    'text',
    '',
    'destination prefix to mirror a prefix to a different prefix in the destination cluster',
  ),
  flag(
    'dest-user',
    'text',
    '',
    'Destination username[:password] for authentication (prompt if password is not supplied)',
  ),
  flag(
    'max-txn-ops',
    'number',
    '128',
    'Maximum number of operations permitted in a transaction during syncing updates.',
  ),
  flag('no-dest-prefix', 'switch', 'false', 'mirror key-values to the root of the destination cluster'),
  flag('prefix', 'text', '', 'Key-value prefix to mirror'),
  flag('rev', 'number', '0', 'Specify the kv revision to start to mirror'),
];
/** Keys per read. */
const BATCH = 1000;
const REPORT_MS = 30_000;

export async function makeMirror(_client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const [destination] = options.args;
  if (destination === undefined || options.args.length !== 1)
    throw new EtcdctlError('make-mirror takes one destination argument', BAD_ARGS);
  const hasPrefix = !options.is('no-dest-prefix');
  if (!hasPrefix && options.text('dest-prefix') !== '') {
    const message = '`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one';
    throw new EtcdctlError(message, BAD_ARGS);
  }
  const prefix = options.text('prefix');
  const newPrefix = options.text('dest-prefix') || (hasPrefix ? prefix : '');
  const renamed = (key: string) => key.replace(prefix, newPrefix);
  const target = await openClient(io, options, { endpoints: [destination], timeoutMs: 0, prefix: 'dest-' });
  const source = await openClient(io, options, { timeoutMs: 0 });
  const range = prefix === '' ? { key: '\0', rangeEnd: '\0' } : { key: prefix, rangeEnd: prefixRangeEnd(prefix) };
  let total = 0;
  const over = new AbortController();
  const tell = async ({ gateway }: CommandIo) => {
    while (await gateway.sleep(REPORT_MS, over.signal).then(() => !over.signal.aborted)) io.stdout(`${total}\n`);
  };
  void io.runConcurrently(tell);
  try {
    let revision = Math.max(0, options.number('rev') - 1);
    if (revision === 0) {
      for (let { key } = range; ; ) {
        const page = { key, rangeEnd: range.rangeEnd, limit: BATCH, revision };
        const { header, kvs, more } = await source.must('Range', { method: 'Range', ...page });
        if (revision === 0) ({ revision } = header);
        for (const kv of kvs) {
          await target.must('Put', { method: 'Put', key: renamed(kv.key), value: kv.value });
          total++;
        }
        if (!more) break;
        key = `${kvs.at(-1)?.key}\0`;
      }
    }
    const stream = source.stream('Watch', { method: 'Watch', ...range, startRevision: revision + 1 });
    for (;;) {
      const { done, value } = await stream.next();
      if (done) {
        if (io.signal.aborted) return 0;
        throw new EtcdctlError(value);
      }
      if (value.compactRevision !== 0) throw new EtcdctlError(etcdErrors.compacted.message);
      let ops: TxnOp[] = [];
      const commit = async () => {
        if (ops.length > 0) await target.must('Txn', { method: 'Txn', compare: [], success: ops, failure: [] });
        ops = [];
      };
      let last = 0;
      for (const { type, kv } of value.events) {
        if ((last !== 0 && kv.modRevision > last) || ops.length === options.number('max-txn-ops')) await commit();
        last = kv.modRevision;
        const key = renamed(kv.key);
        ops.push(type === 'PUT' ? { method: 'Put', key, value: kv.value } : { method: 'DeleteRange', key });
        total++;
      }
      await commit();
    }
  } finally {
    over.abort();
  }
}
