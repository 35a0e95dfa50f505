/** Sends wrong requests and flags to a real etcd and to ours, and compares the errors. The real one is Debian's 3.4, and ours is 3.6. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Etcd3, type IRequestOp } from 'etcd3';
import { afterAll, describe, expect, it } from 'vitest';
import { type RealServer, startRealEtcd } from '../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { inOrder } from '../../support/in-order.ts';
import { runReal } from './real-tools.ts';
import { serveCluster } from './served-cluster.ts';

const key = Buffer.from('a');
const PUT = { request_put: { key } };
const DELETE = { request_delete_range: { key } };
const FUTURE = { request_range: { key, revision: 99_999_999 } };
const nested = (success: IRequestOp[], failure: IRequestOp[] = []) => ({ request_txn: { success, failure } });

/** Requests that etcdctl cannot send, or refuses itself. */
const REQUESTS: Readonly<Record<string, (client: Etcd3) => Promise<unknown>>> = {
  'a value that is to be ignored': ({ kv }) => kv.put({ key, value: key, ignore_value: true }),
  'a lease that is to be ignored': ({ kv }) => kv.put({ key, lease: 1, ignore_lease: true }),
  'get without a key': ({ kv }) => kv.range({}),
  'delete without a key': ({ kv }) => kv.deleteRange({}),
  'compare without a key': ({ kv }) => kv.txn({ compare: [{}] }),
  'put without a key in the other branch': ({ kv }) => kv.txn({ failure: [{ request_put: {} }] }),
  'put, and a nested put': ({ kv }) => kv.txn({ success: [PUT, nested([], [PUT])] }),
  'put, and a nested delete': ({ kv }) => kv.txn({ success: [PUT, nested([DELETE])] }),
  'delete, and a nested put': ({ kv }) => kv.txn({ success: [DELETE, nested([PUT])] }),
  'two nested puts': ({ kv }) => kv.txn({ success: [nested([PUT, PUT])] }),
  'a put in each nested branch': ({ kv }) => kv.txn({ success: [nested([PUT], [PUT])] }),
  'a future revision': ({ kv }) => kv.txn({ success: [FUTURE] }),
  'a nested future revision': ({ kv }) => kv.txn({ success: [nested([FUTURE])] }),
  'a compacted revision in a transaction': async ({ kv }) => {
    await kv.put({ key });
    const { header } = await kv.put({ key });
    await kv.compact({ revision: header.revision });
    return kv.txn({ success: [{ request_range: { key, revision: 1 } }] });
  },
  'a serializable transaction': ({ kv }) => kv.txn({ success: [{ request_range: { key, serializable: true } }] }),
  'a lease with an id': ({ leaseClient }) => leaseClient.leaseGrant({ ID: 7, TTL: 600 }),
  'the same id again': ({ leaseClient }) => leaseClient.leaseGrant({ ID: 7, TTL: 600 }),
  'a new member without a URL': ({ cluster }) => cluster.memberAdd({ peerURLs: ['nope'] }),
  'a login without authentication': ({ auth }) => auth.authenticate({ name: 'a', password: 'b' }),
  'authentication without root': ({ auth }) => auth.authEnable(),
  'a user without a name': ({ auth }) => auth.userAdd({ options: {} }),
  'a role without a name': ({ auth }) => auth.roleAdd({}),
  'an unknown role': ({ auth }) => auth.roleGet({ role: 'nope' }),
};

const ROOT = '--user=root:pw';
const COMMANDS = `
endpoint hashkv --rev=99999999
member remove MEMBER
member promote MEMBER
member update MEMBER --peer-urls=nope
member update 1 --peer-urls=http://127.0.0.1:1
member promote 1
user get nope
role grant-permission nope read a
user add root:pw
user add keyless --no-password
role add root
user grant-role root root
auth enable
get a --user=keyless:pw
user list
member remove 1
user delete root ${ROOT}
user revoke-role root root ${ROOT}
role delete root ${ROOT}
`;

/** Variables, flags and a part of the error. */
const STARTS = `
--strict-reconfig-check=x → invalid boolean value "x" for -strict-reconfig-check: parse error
--snapshot-count=-1 → invalid value "-1" for flag -snapshot-count: parse error
--quota-backend-bytes=x → invalid value "x" for flag -quota-backend-bytes: parse error
--grpc-keepalive-timeout=5 → invalid value "5" for flag -grpc-keepalive-timeout: parse error
--initial-cluster-state=x → invalid value "x" for flag -initial-cluster-state: invalid value
--advertise-client-urls=ftp://a:1 → URL scheme must be http, https, unix, or unixs: ftp://a:1
--advertise-client-urls=127.0.0.1:1 → parse "127.0.0.1:1": first path segment in URL cannot contain colon
--advertise-client-urls=http://a → URL address does not have the form "host:port": http://a
--advertise-client-urls=http://a:1/b → URL must not contain a path: http://a:1/b
--config-file=nope.yaml → open nope.yaml: no such file or directory
--config-file=broken.yaml → error converting YAML to JSON: yaml:
---a → bad flag syntax: ---a
--election-timeout=0 → --election-timeout must be >0 (set to 0ms)
--election-timeout=60000 → --election-timeout[60000ms] is too long, and should be set less than 50000ms
--listen-peer-urls=http://a:0 → expected IP in URL for binding (http://a:0)
--auto-compaction-mode=a → unknown auto-compaction-mode
--initial-cluster=default=http://127.0.0.1:1 → --initial-cluster has default=http://127.0.0.1:1 but missing from --initial-advertise-peer-urls=
ETCD_NAME=a --name=b → is shadowed by corresponding command-line flag
ETCD_SNAPSHOT_COUNT=x → for ETCD_SNAPSHOT_COUNT: parse error
--initial-cluster=default → error setting up initial cluster: URL scheme must be http, https, unix, or unixs:
--initial-cluster=default=http://a → error setting up initial cluster: URL address does not have the form
--listen-peer-urls=https://127.0.0.1:0 → : KeyFile and CertFile are not presented
--listen-peer-urls=https://127.0.0.1:0 --peer-cert-file=a → KeyFile and CertFile must both be present[key: , cert: a]
--listen-client-urls=https://127.0.0.1:0 → TLS key/cert (--cert-file, --key-file) must be provided for client url https://127.0.0.1:0 with HTTPS
`;
/** Port 0 and a folder of its own, for the errors that etcd finds after it has opened its ports. */
const PLACE = [
  '--data-dir=data',
  '--listen-peer-urls=http://127.0.0.1:0',
  '--listen-client-urls=http://127.0.0.1:0',
  '--advertise-client-urls=http://127.0.0.1:0',
];

const linesOf = (table: string) => table.trim().split('\n');
const etcdctl = findProgram('etcdctl');
const real = etcdctl === undefined ? undefined : await startRealEtcd();
const cluster = await serveCluster('single', { etcd: true, speed: 5 });
const folder = mkdtempSync(join(tmpdir(), 'k8sd-etcd-'));
afterAll(() => {
  real?.end();
  cluster.end();
  rmSync(folder, { recursive: true });
});

type Server = Pick<RealServer, 'url' | 'tls'>;

const pem = (name: string) => readFileSync(cluster.etcd?.settings[`ETCDCTL_${name}`] ?? '', 'utf8');
const ours: Server = {
  url: cluster.etcd?.endpoints[0]?.server ?? '',
  tls: { ca: pem('CACERT'), cert: pem('CERT'), key: pem('KEY') },
};

async function call({ url, tls }: Server, name: string) {
  const [rootCertificate, certChain, privateKey] = [Buffer.from(tls.ca), Buffer.from(tls.cert), Buffer.from(tls.key)];
  const client = new Etcd3({ hosts: url, credentials: { rootCertificate, certChain, privateKey } });
  const error = await REQUESTS[name]?.(client).then(() => '', String);
  client.close();
  return { error };
}

async function runEtcdctl({ url, tls }: Server, line: string) {
  for (const [name, content] of Object.entries(tls)) writeFileSync(join(folder, name), content);
  const connection = [`--endpoints=${url}`, '--cacert=ca', '--cert=cert', '--key=key'];
  const run = (words: string) =>
    runReal(`/${etcdctl?.slice(1)}`, [...connection, ...words.split(' ')], '', { directory: folder });
  const member = line.includes('MEMBER') ? (await run('member list')).stdout.split(',')[0] : '';
  const { stderr, exitCode } = await run(line.replace('MEMBER', member ?? ''));
  return { exitCode, error: stderr.replace(/^\{"level".*\n/gm, '').replaceAll(url, 'URL') };
}

describe.skipIf(real === undefined)('refuses as the real etcd does', () => {
  const steps = [
    ...Object.keys(REQUESTS).map((line) => ({ line, send: call })),
    ...linesOf(COMMANDS).map((line) => ({ line, send: runEtcdctl })),
  ];
  const answersTo = inOrder(steps, async ({ line, send }) => [
    real && (await send(real, line)),
    await send(ours, line),
  ]);
  it.each(steps)('$line', async (step) => {
    const [expected, actual] = await answersTo(step);
    expect(actual).toEqual(expected);
  });

  it.each(linesOf(STARTS))('etcd %s', async (line) => {
    const [start = '', error = ''] = line.split(' → ');
    const flags = [...PLACE, ...start.split(' ').filter((word) => word.startsWith('-'))];
    const variables = start.split(' ').filter((word) => !word.startsWith('-'));
    writeFileSync(join(folder, 'broken.yaml'), '[');
    const theirs = spawnSync('env', [...variables, 'etcd', ...flags], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 20_000,
    });
    expect(theirs.stderr).toContain(error);
    const script = `echo [ > broken.yaml; ${variables.join(' ')} etcd ${flags.join(' ')} 2>&1`;
    const { stdout, exitCode } = await enter(cluster.world).shell.runScript(`ssh cp-1 '${script}'`);
    expect(stdout).toContain(error);
    expect(exitCode).toBe(theirs.status);
  });
});
