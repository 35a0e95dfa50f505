import { describe, expect, it } from 'vitest';
import { type EtcdConfig, parseEtcdFlags, parseInitialCluster } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

const words = (line: string) => line.split(' ').filter((word) => word !== '');

/** @param file  the content of /etcd.yaml */
function parse(line: string, env: Record<string, string> = {}, file?: string) {
  return parseEtcdFlags(words(line), undefined, {
    env,
    readFile: (path) => (path === '/etcd.yaml' ? file : undefined),
  });
}

describe('the command line of etcd', () => {
  it.each<[string, Partial<Record<keyof EtcdConfig, unknown>>]>([
    [
      '',
      {
        name: 'default',
        dataDir: 'default.etcd',
        initialClusterState: 'new',
        compaction: undefined,
        discovery: undefined,
        listenMetricsUrls: [],
        features: [],
      },
    ],
    ['--name a', { dataDir: 'a.etcd', initialCluster: [{ name: 'a', url: 'http://localhost:2380' }] }],
    ['-name=a -data-dir /data', { name: 'a', dataDir: '/data' }],
    ['--force-new-cluster --name=a', { forceNewCluster: true, name: 'a' }],
    ['--pre-vote=false', { preVote: false, strictReconfigCheck: true }],
    ['--name=a --data-dir=/data --data-dir=', { dataDir: 'a.etcd' }],
    ['--name=a --', { name: 'a' }],
    ['--initial-cluster-state=new', { initialClusterState: 'new' }],
    ['--initial-cluster-state=existing', { initialClusterState: 'existing' }],
    ['--heartbeat-interval=200', { heartbeatUs: 200_000 }],
    ['--election-timeout=50000', { electionTimeoutUs: 50 * SECOND }],
    ['--quota-backend-bytes=0', { quotaBytes: 2 * 1024 ** 3 }],
    ['--quota-backend-bytes=-1', { quotaBytes: Number.MAX_SAFE_INTEGER }],
    ['--quota-backend-bytes=5', { quotaBytes: 5 }],
    [
      '--listen-peer-urls=http://[::1]:2380,http://0.0.0.0:1',
      { listenPeerUrls: ['http://[::1]:2380', 'http://0.0.0.0:1'] },
    ],
    ['--listen-metrics-urls=', { listenMetricsUrls: [] }],
    ['--watch-progress-notify-interval=0', { watchProgressIntervalUs: 600 * SECOND }],
    ['--auto-compaction-retention=2', { compaction: { mode: 'periodic', retention: 7_200 * SECOND } }],
    ['--auto-compaction-retention=5m', { compaction: { mode: 'periodic', retention: 300 * SECOND } }],
    [
      '--auto-compaction-mode=revision --auto-compaction-retention=2',
      { compaction: { mode: 'revision', retention: 2 } },
    ],
    ['--auto-compaction-mode=revision', { compaction: undefined }],
    ['--feature-gates=LeaseCheckpoint=true,CompactHashCheck=false', { features: ['LeaseCheckpoint'] }],
    ['--discovery-srv=a --discovery-srv-name=b', { discovery: { kind: 'srv', domain: 'a', serviceName: 'b' } }],
    [
      '--discovery-token=t --discovery-endpoints=a:1,b:1',
      { discovery: { kind: 'etcd', endpoints: ['a:1', 'b:1'] }, initialClusterToken: 't' },
    ],
  ])('takes %j', (line, config) => {
    expect(parse(line)).toMatchObject({ ok: true, config, unsimulated: [] });
  });

  const url = (value: string, why: string) => [
    `--listen-peer-urls=${value}`,
    `invalid value "${value}" for flag -listen-peer-urls: ${why}`,
  ];

  it.each([
    ['---name=a', 'bad flag syntax: ---name=a'],
    ['--=a', 'bad flag syntax: --=a'],
    ['--nope', 'flag provided but not defined: -nope'],
    ['--name', 'flag needs an argument: -name'],
    ['--pre-vote=yes', 'invalid boolean value "yes" for -pre-vote: parse error'],
    ['--max-txn-ops=-1', 'invalid value "-1" for flag -max-txn-ops: parse error'],
    ['--max-learners=x', 'invalid value "x" for flag -max-learners: parse error'],
    ['--corrupt-check-time=5', 'invalid value "5" for flag -corrupt-check-time: parse error'],
    ['--initial-cluster-state=old', 'invalid value "old" for flag -initial-cluster-state: invalid value'],
    url('ftp://a:1', 'URL scheme must be http, https, unix, or unixs: ftp://a:1'),
    url('http://a', 'URL address does not have the form "host:port": http://a'),
    url('http:a:1', 'URL address does not have the form "host:port": http:a:1'),
    url('http://a:1/', 'URL must not contain a path: http://a:1/'),
    url('10.0.0.1:2380', 'parse "10.0.0.1:2380": first path segment in URL cannot contain colon'),
  ])('exits with 2 and its usage for %s', (line, error) => {
    const result = parse(line);
    expect(result.ok || [result.exitCode, ...result.lines.slice(0, 2)]).toEqual([
      2,
      error,
      expect.stringMatching(/^Usage:/),
    ]);
  });

  const oneMethod = expect.stringMatching(/^multiple discovery or bootstrap flags are set/);

  it.each([
    ['start', expect.stringMatching(/^.start. is not a valid flag$/)],
    ['-', expect.stringMatching(/^.-. is not a valid flag$/)],
    ['--heartbeat-interval=0', '--heartbeat-interval must be >0 (set to 0ms)'],
    ['--election-timeout=0', '--election-timeout must be >0 (set to 0ms)'],
    [
      '--heartbeat-interval=201',
      '--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[201ms]',
    ],
    ['--election-timeout=50001', '--election-timeout[50001ms] is too long, and should be set less than 50000ms'],
    ['--listen-peer-urls=http://cp-1:2380', 'expected IP in URL for binding (http://cp-1:2380)'],
    ['--auto-compaction-mode=daily', 'unknown auto-compaction-mode "daily"'],
    ['--initial-cluster=a=http://a:1 --discovery-srv=a', oneMethod],
    ['--discovery-srv=a --discovery-endpoints=a:1', oneMethod],
    ['--discovery-endpoints=a:1', 'both --discovery-token and --discovery-endpoints must be set'],
  ])('exits with 1 for %s', (line, failure) => {
    expect(parse(line)).toMatchObject({ ok: false, exitCode: 1, failure });
  });

  it.each(['-h', '--help'])('prints the usage for %s', (line) => {
    expect(parse(line)).toMatchObject({ ok: false, exitCode: 0, lines: expect.arrayContaining(['Usage:']) });
  });

  it.each([
    ['--experimental-watch-progress-notify-interval=5s', { watchProgressIntervalUs: 5 * SECOND }],
    ['--experimental-initial-corrupt-check', { features: ['InitialCorruptCheck'] }],
    ['--discovery=http://a/b', { discovery: { kind: 'url', url: 'http://a/b' }, initialClusterToken: 'http://a/b' }],
  ])('takes %s in 3.6', (flag, config) => {
    expect(parseEtcdFlags([flag], '3.6.8')).toMatchObject({ ok: true, config });
  });

  it('prints its version', () => {
    expect(JSON.stringify(parseEtcdFlags(['--version'], '3.5.1'))).toMatch(/"exitCode":0.*etcd Version: 3\.5\.1/);
  });

  it.each([
    ['--max-learners=2', '3.5.24', false],
    ['--experimental-max-learners=2', '3.5.24', true],
    ['--log-format=json', '3.5.24', false],
    ['--enable-v2', '3.5.24', true],
    ['--enable-v2', '3.6.8', false],
  ])('knows %s in %s: %s', (flag, version, ok) => {
    expect(parseEtcdFlags([flag], version).ok).toBe(ok);
  });

  it('names the feature gates that are switched on but not simulated', () => {
    const gates = '--feature-gates=AllAlpha=false,SetMemberLocalAddr=true,LeaseCheckpoint=true';
    expect(parse(gates)).toMatchObject({ unsimulated: ['feature gate SetMemberLocalAddr'] });
  });

  it('ignores an empty item of --initial-cluster', () => {
    expect(parseInitialCluster('a=http://a:1,')).toEqual([{ name: 'a', url: 'http://a:1' }]);
  });
});

describe('the variables ETCD_*', () => {
  it('stand for flags, unless they are empty or unknown', () => {
    const env = {
      ETCD_DATA_DIR: '/data',
      ETCD_MAX_TXN_OPS: '',
      ETCD_NOPE: '1',
      ETCD_VERSION: '3.6',
      HOME_SNAPSHOT_COUNT: '1',
    };
    expect(parse('--name=a', env)).toMatchObject({
      config: { name: 'a', dataDir: '/data', maxTxnOps: 128, snapshotCount: 10_000 },
    });
  });

  it('must be valid, and must not repeat a flag', () => {
    expect(parse('', { ETCD_CORRUPT_CHECK_TIME: '5' })).toMatchObject({
      exitCode: 1,
      failure: 'invalid value "5" for ETCD_CORRUPT_CHECK_TIME: parse error',
    });
    expect(parse('--name=a', { ETCD_NAME: 'b' })).toMatchObject({
      failure: expect.stringMatching(/^conflicting environment variable .*: ETCD_NAME$/),
    });
  });
});

describe('the configuration file', () => {
  const read = (file?: string) =>
    parse('--config-file=/etcd.yaml --name=flag --max-txn-ops=1', { ETCD_DATA_DIR: '/env' }, file);

  it('replaces all flags and variables', () => {
    expect(read('name: file')).toMatchObject({ config: { name: 'file', dataDir: 'file.etcd', maxTxnOps: 128 } });
    expect(parse('', { ETCD_CONFIG_FILE: '/etcd.yaml' }, 'name: file')).toMatchObject({ config: { name: 'file' } });
  });

  it.each<[string, object]>([
    ['corrupt-check-time: 5000000000', { corruptCheckUs: 5 * SECOND }],
    ['corrupt-check-time: 5s', { corruptCheckUs: 5 * SECOND }],
    ['max-txn-ops: 5', { maxTxnOps: 5 }],
    ['max-txn-ops:\nnope: 1', { maxTxnOps: 128 }],
    ['name: {a: b}', { name: 'default' }],
    ['listen-client-urls: http://0.0.0.0:1', { advertiseClientUrls: ['http://localhost:2379'] }],
    ['advertise-client-urls: http://a:1', { advertiseClientUrls: ['http://a:1'] }],
    [
      'client-transport-security: {cert-file: a}\npeer-transport-security: {cert-file: b}',
      { clientTls: { certFile: 'a' }, peerTls: { certFile: 'b' } },
    ],
    ['cert-file: a', { clientTls: { certFile: '' } }],
    [
      'discovery-config: {discovery-token: t, endpoints: ["a:1"]}',
      { discovery: { endpoints: ['a:1'] }, initialClusterToken: 't' },
    ],
  ])('takes %j', (file, config) => {
    expect(read(file)).toMatchObject({ config });
  });

  it.each([
    [undefined, /^open \/etcd.yaml: no such file or directory$/],
    ['a: [', /^error converting YAML to JSON: yaml: /],
    ['max-txn-ops: x', /^invalid value "x" for max-txn-ops/],
  ])('stops the start if it is %j', (file, failure) => {
    expect(read(file)).toMatchObject({ exitCode: 1, failure: expect.stringMatching(failure) });
  });
});
