import { describe, expect, it } from 'vitest';
import type { RequestEvent } from '../../../../src/sim/kernel/events.ts';
import { plainServer } from '../../../../src/sim/kernel/statechart.ts';
import type { DnsAnswer, DnsQuestion, DnsRecord } from '../../../../src/sim/lib/network/dns.ts';
import { EtcdWorld } from './etcd-world.ts';

const PLAIN = '_etcd-server._tcp.example.com';
const SECURE = '_etcd-server-ssl._tcp.example.com';

const record = (name: string, type: DnsRecord['type'], data: string): DnsRecord => ({
  name,
  type,
  data,
  ttlSeconds: 60,
});
const srv = (host: string, name = PLAIN, port = 2380) => record(name, 'SRV', `0 0 ${port} ${host}.`);
const addresses = [
  record('own.example.com', 'CNAME', 'alias.example.com'),
  record('own.example.com', 'A', '10.0.0.11'),
  record('other.example.com', 'A', '10.0.0.9'),
];

/** Answers with all records of the name, as a name server also returns aliases. */
const nameServer = plainServer<{ readonly records: DnsRecord[] }, RequestEvent<DnsQuestion>>({
  id: 'nameServer',
  description: 'Answers from a fixed list of records.',
  start: ({ context: { io } }) => void io.listen(53, { protocol: 'udp' }),
  on: {
    REQUEST: ({ context: { me, io }, event: { call, body } }) => {
      const answers = me.records.filter(({ name }) => name === body.name);
      io.log(`${body.type} ${body.name}`);
      io.reply(call, {
        code: answers.length > 0 ? 'NOERROR' : 'NXDOMAIN',
        authoritative: true,
        answers,
      } satisfies DnsAnswer);
    },
  },
});

/** Starts the member `me` at 10.0.0.11. Without records there is no name server. */
function discover(records: DnsRecord[] | undefined, ...flags: string[]): EtcdWorld {
  const world = new EtcdWorld(0);
  if (records !== undefined) {
    world.programs.set('named', {
      name: 'named',
      machine: nameServer,
      init: () => ({ records: [...addresses, ...records] }),
    });
    world.launch('laptop', ['named']);
    world.run(0.1);
  }
  world.kernel.files.writeHost('extra', '/etc/resolv.conf', 'nameserver 10.0.0.9\n');
  world.kernel.files.writeHost('extra', '/etc/hosts', '10.0.0.9 listed.example.com\n');
  const url = 'http://10.0.0.11:2380';
  world.launch('extra', [
    'etcd',
    '--name=me',
    `--listen-peer-urls=${url}`,
    `--initial-advertise-peer-urls=${url}`,
    '--discovery-srv=example.com',
    ...flags,
  ]);
  world.run(records === undefined ? 6 : 0.5);
  return world;
}

const found = (world: EtcdWorld) =>
  world.server('extra')?.config.initialCluster.map(({ name, url }) => `${name}=${url}`);
const noRecords = (name: string, why = 'no such host') =>
  `error querying DNS SRV records for ${name.split('.')[0]} lookup ${name} on 10.0.0.9:53: ${why}`;

describe('discovery through SRV records', () => {
  it('finds the member itself by its address and port, and numbers the others', () => {
    const world = discover([
      srv('other.example.com'),
      srv('own.example.com'),
      srv('own.example.com', PLAIN, 2390),
      srv('gone.example.com'),
    ]);
    const members = [
      '0=http://other.example.com:2380',
      'me=http://own.example.com:2380',
      '1=http://own.example.com:2390',
    ];
    world.run(3);
    expect(found(world)).toEqual(members);
    const [secure, plain] = world.logged('extra', /^get cluster for/);
    expect(secure).toMatchObject({
      msg: 'get cluster for etcd-server-ssl SRV',
      'found-cluster': [],
      error: noRecords(SECURE),
    });
    expect(plain).toMatchObject({
      msg: 'get cluster for etcd-server SRV',
      'found-cluster': members,
      'discovery-srv': 'example.com',
    });
    expect(plain).not.toHaveProperty('error');
    expect(world.logged('extra', 'failed to resolve during SRV discovery')).toMatchObject([
      { error: noRecords(SECURE) },
    ]);
  });

  it('takes members with TLS from the records _etcd-server-ssl', () => {
    const world = discover([srv('other.example.com', SECURE), srv('own.example.com')]);
    world.run(3);
    expect(found(world)).toEqual(['0=https://other.example.com:2380', 'me=http://own.example.com:2380']);
    expect(world.logged('extra', 'failed to resolve during SRV discovery')).toEqual([]);
  });

  it('asks for each name once, and not for addresses and names in /etc/hosts', () => {
    const records = [srv('own.example.com'), srv('listed.example.com'), srv('10.0.0.9')];
    const world = discover(records, '--initial-advertise-peer-urls=http://own.example.com:2380');
    world.run(3);
    expect(world.log('laptop').split('\n').sort()).toEqual(['A own.example.com', `SRV ${SECURE}`, `SRV ${PLAIN}`]);
    expect(found(world)).toEqual([
      'me=http://own.example.com:2380',
      '0=http://listed.example.com:2380',
      '1=http://10.0.0.9:2380',
    ]);
  });

  it('adds --discovery-srv-name to the name of the records', () => {
    const world = discover([srv('own.example.com', '_etcd-server-blue._tcp.example.com')], '--discovery-srv-name=blue');
    expect(found(world)).toEqual(['me=http://own.example.com:2380']);
  });

  it('asks the members that it has found when it joins an existing cluster', () => {
    const world = discover([srv('own.example.com')], '--initial-cluster-state=existing');
    expect(world.startError('extra')).toMatch(/^cannot fetch cluster info from peer urls/);
  });

  it.each([
    ['there are no records', [], `${noRecords(SECURE)}\n${noRecords(PLAIN)}`],
    ['no record is its own', [srv('other.example.com')], 'cannot find local etcd member "me" in SRV records'],
    ['no target has an address', [srv('gone.example.com')], 'lookup gone.example.com on 10.0.0.9:53: no such host'],
    [
      'its record has the other scheme',
      [srv('own.example.com', SECURE)],
      'has scheme mismatch with expected peer http://10.0.0.11:2380',
    ],
  ])('stops the member if %s', (_, records, error) => {
    const world = discover(records);
    expect(world.startError('extra')).toMatch(/^error setting up initial cluster: /);
    expect(world.startError('extra')).toContain(error);
  });

  it('reports a name server that does not answer', () => {
    expect(discover(undefined).startError('extra')).toMatch(/on 10\.0\.0\.9:53: .*(refused|timeout)/);
  });
});
