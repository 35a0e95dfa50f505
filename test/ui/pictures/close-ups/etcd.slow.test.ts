import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { committedColumns } from '../../../../src/ui/pictures/close-ups/etcd/columns.ts';
import { etcdMechanism } from '../../../../src/ui/pictures/close-ups/etcd/mechanism.ts';
import type { Move } from '../../../../src/ui/pictures/close-ups/frame.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

let healthy: World;
beforeAll(() => {
  healthy = booted('ha');
});

function cluster() {
  const watched = watch(etcdMechanism, healthy.fork());
  const named = (role: string) => watched.picture().members.find((member) => member.role === role)?.name;
  const film = () => {
    expectToFit(watched.picture('es'));
    const stills = watched.stills();
    for (const { picture } of stills) expectToFit(picture);
    return [
      '',
      ...stills.map(({ picture, sentence }) => `${sentence} [${wayOf(picture.move)}]`),
      '',
      drawn(watched.picture()),
      '',
    ].join('\n');
  };
  return { ...watched, named, film };
}

const wayOf = (move: Move | undefined) =>
  move && `${move.from.key} ${move.isLost ? '✗' : '→'} ${move.to.map(({ key }) => key).join(' ')}: ${move.label}`;

const drop = (host: string | undefined, chain: string, verb = '-I') =>
  `ssh ${host} iptables ${verb} ${chain} -p tcp --dport 2380 -j DROP`;

test('a write goes through the leader to a majority', async () => {
  const { type, named, film } = cluster();
  await type(`ssh ${named('follower')} etcdctl put k v`, 3);
  expect(film()).toMatchInlineSnapshot(`
    "
    cp-1 gets the write, but only the leader may add to the log. [client → cp-1: write]
    cp-1 forwards it. cp-3 adds entry 424, which does not count yet. [cp-1 → cp-3: write]
    cp-1 copies the entry, and will confirm it once it is on disk. [cp-3 → cp-1: 424 k]
    The leader knows that 2 of 3 have it, a majority, and commits it. [cp-1 → cp-3: I have 424]
    cp-1 applies the entry, and only now answers the client. [cp-1 → client: OK]
    The leader has passed the commit on: 3 of 3 know that it counts. [cp-3 → cp-1 cp-2: commit 424]

    etcd · term 2        419 420 421 422 423 424 …427┃      3 connected, 2 needed
    ● cp-1 follower       ■   ■   ■   ■   ■   ■  ▪▪▪ ┃      ◂╮ copies the log
    ● cp-2 follower       ■   ■   ■   ■   ■   ■  ▪▪▪ ┃      ◂┤ copies the log
    ★ cp-3 leader         ■   ■   ■   ■   ■   ■  ▪▪▪ ┃      ─╯ sends its log
    ■ 424 put k · committed, on 3 of 3
    "
  `);
});

test("the controllers' reactions do not take the place of the user's entry", VARIATION, async () => {
  const { type, picture } = cluster();
  await type('kubectl create deployment web --image=nginx');
  const [entry] = picture().entries;
  await type('true', 5);
  expect(picture().entries[0]).toMatchObject({ index: entry?.index, what: 'put deployments/default/web' });
});

test('the leader loses power, then a second member, and one returns', async () => {
  const { type, named, film } = cluster();
  const first = named('leader');
  await type('kubectl create configmap hello', 1);
  await type(`fault inject power ${first}`, 5);
  expect(film()).toMatchInlineSnapshot(`
    "
    The heartbeats of cp-3 stop. Each follower waits a random time. [cp-3 ✗ cp-1 cp-2: heartbeat]
    After 1.57 s, cp-1 asks as a pre-candidate: would you vote for me? [cp-1 → cp-2: pre-vote?]
    A majority would elect cp-1, so it starts term 3 and calls a vote. [cp-1 → cp-2: vote for me]
    cp-2 gives its one vote to cp-1, whose log is up to date. [cp-2 → cp-1: yes]
    cp-1 wins with 2 of 3 votes, and opens term 3 in the log. [cp-1 → cp-2: heartbeat]
    2 of 3 is a majority: etcd takes writes, with no member to spare. [cp-1 → cp-2: heartbeat]

    etcd · term 3        421 422 423 424  ⋯  426 …429┃      2 connected, 2 needed
    ★ cp-1 leader         ■   ■   ■   ■   ▪   ■  ▪▪▪ ┃      ─╮ sends its log
    ● cp-2 follower       ■   ■   ■   ■   ▪   ■  ▪▪▪ ┃      ◂┤ copies the log
    ✗ cp-3 no power       ■   ■   ■   ■   ▪   ·  ··· ┃      ✗╯ 4 entries behind
    ■ 424 put configmaps/default/hello · committed, on 3 of 3
    "
  `);
  await type(`fault inject power ${named('follower')}`, 5);
  expect(film()).toMatchInlineSnapshot(`
    "
    cp-2 stops. Its log stays on its disk, and it is still a member. [cp-1 ✗ cp-2: heartbeat]
    cp-1 no longer hears from a majority, so it steps down. [cp-1 ✗ cp-2 cp-3: heartbeat]
    cp-1 asks who would vote for it, but reaches no majority. [cp-1 ✗ cp-2 cp-3: pre-vote?]
    1 of 3 is no majority: nobody can lead, and nothing is written. [cp-1 ✗ cp-2 cp-3: pre-vote?]

    etcd · term 3        421 422 423 424  ⋯  426 …429┃430   1 connected, 2 needed
    ◐ cp-1 pre-candidate  ■   ■   ■   ■   ▪   ■  ▪▪▪ ┃ □    ─╮ 1 vote, needs 2
    ✗ cp-2 no power       ■   ■   ■   ■   ▪   ■  ▪▪▪ ┃ ·    ✗┤ does not answer
    ✗ cp-3 no power       ■   ■   ■   ■   ▪   ·  ··· ┃ ·    ✗╯ 4 entries behind
    ■ 424 put configmaps/default/hello             ✗ No majority, so no new writes
    "
  `);
  await type(`fault heal power ${first}`);
  expect(film()).toContain(`The leader sends ${first} the entries that it has missed.`);
});

test('the timers run down without heartbeats, and the shortest one calls the election', VARIATION, async () => {
  const { type, named, picture, stills, world } = cluster();
  const shares = () => picture().members.flatMap(({ timer }) => timer?.left ?? []);
  expect(shares()).toEqual([1, 1]);
  await type(`fault inject power ${named('leader')}`);
  const before = shares();
  world.advance(500_000);
  expect(shares().map((left, at) => left > 0 && left < (before[at] ?? 0) - 0.2)).toEqual([true, true]);
  world.advance(5_000_000);
  expect(`\n${drawn(stills()[1]!.picture, 100, 16)}\n`).toMatchInlineSnapshot(`
    "
                                   ╭────────────────────────────────────╮
                                   │ ◐ cp-1 pre-candidate · term 2      │
                   ╭╌╌╌✗╌╌╌╌╌╌╌╌╌╌╌┤     ■419 ■420 ■421 ■422 ■423 ┃     ├───────────────╮
                   ┆               │ asks for pre-votes                 │               │
                   ┆               ╰──────── timer ░░░░░░░░░░░░ 0.00 s ─╯               │
                   ┆                                                                    │
                   ┆                                                               pre-vote? ▾
                   ┆                                                                    │
                   ┆                                                                    │
    ╭──────────────┴─────────────────────╮                        ╭─────────────────────┴──────────────╮
    │ ✗ cp-3 no power · term 2           │                        │ ● cp-2 follower · term 2           │
    │     ■419 ■420 ■421 ■422 ■423 ┃     ├╌╌╌╌╌╌╌╌╌╌╌✗╌╌╌╌╌╌╌╌╌╌╌╌┤     ■419 ■420 ■421 ■422 ■423 ┃     │
    │ does not answer                    │                        │ no heartbeat                       │
    ╰────────────────────────────────────╯                        ╰──────── timer ███░░░░░░░░░ 0.37 s ─╯
                                         ●●┃○ 2 connected, 2 needed
    ◐ New writes wait for a leader
    "
  `);
});

test('each press of Write adds an entry of its own, and ends without a majority too', VARIATION, async () => {
  const { type, picture, controls } = cluster();
  const press = (at: string) =>
    type(controls().flatMap((each) => (each.at === at && 'line' in each ? each.line : []))[0] ?? '', 4);
  for (const at of ['client', 'cp-3', 'client']) await press(at);
  expect(picture().entries.map(({ what }) => what)).toEqual(expect.arrayContaining(['put key-1', 'put key-2']));
  expect(picture().members[2]).toMatchObject({ role: 'no power', timer: undefined });
  expect(
    picture()
      .entries.filter(({ what }) => what.startsWith('put key-'))
      .map(({ term }) => term),
  ).toEqual(['term 3', 'term 2']);
  await press('cp-2');
  expect(await press('client')).toMatch(/^Error: .*\n$/);
});

test("a client's write is lost when no member is left to send anything", VARIATION, async () => {
  const { type, stills } = cluster();
  await type('for n in 1 2 3; do fault inject power cp-$n; done', 2);
  expect(stills().at(-1)?.picture.move).toMatchObject({ from: { key: 'client' }, isLost: true });
});

test('a leader that is stopped cleanly hands over', VARIATION, async () => {
  const { type, named, film } = cluster();
  await type(`ssh ${named('leader')} mv /etc/kubernetes/manifests/etcd.yaml /root`);
  expect(film()).toMatch(/stopped cleanly.*\n.*waits for no timeout/);
});

test('the entry of a leader behind a firewall is replaced', VARIATION, async () => {
  const { type, named, film, picture } = cluster();
  const old = named('leader');
  await type(`${drop(old, 'INPUT')}; ${drop(old, 'OUTPUT')}; ssh ${old} etcdctl put año 1`);
  expect(`\n${drawn(picture())}\n`).toMatchInlineSnapshot(`
    "
    etcd · term 3        419 420 421 422 423 424 …431┃      2 connected, 2 needed
    ★ cp-1 leader         ■   ■   ■   ■   ■   ■  ▪▪▪ ┃      ─╮ sends its log
    ● cp-2 follower       ■   ■   ■   ■   ■   ■  ▪▪▪ ┃      ◂┤ copies the log
    ◐ cp-3 pre-candidate  ■   ■   ■   ■   ■   ✗  ✗·· ┃      ✗╯ cut off
    ✗ 424 put año · never committed
    "
  `);
  await type(`${drop(old, 'INPUT', '-D')}; ${drop(old, 'OUTPUT', '-D')}`);
  expect(film()).toMatch(/drops \d+ uncommitted/);
});

test('a command that does not concern etcd has no steps', VARIATION, async () => {
  const { type, stills } = cluster();
  await type('ssh cp-1 systemctl stop kubelet');
  expect(stills()).toEqual([]);
});

const hosts = ['cp-1', 'cp-2', 'cp-3'];
const actions: readonly ((host: string, other: string) => string)[] = [
  (host) => `fault inject power ${host}`,
  (host) => `fault inject pause ${host}/etcd`,
  (host, other) => `fault inject cut ${host} ${other}`,
  (host) => drop(host, 'INPUT'),
  (host) => drop(host, 'OUTPUT'),
  (host) => `ssh ${host} etcdctl member add voter --peer-urls=https://192.168.56.21:2380`,
  (host) => `ssh ${host} etcdctl member add learner --learner --peer-urls=https://192.168.56.22:2380`,
  () => 'fault heal all; sleep 20',
];

test.each([2, 3])('the picture agrees with etcdctl after random faults, seed %i', VARIATION, async (seed) => {
  const { type, picture } = cluster();
  const choices = fc.tuple(fc.constantFrom(...actions), fc.shuffledSubarray(hosts, { minLength: 2 }));
  for (const [action, [host = '', other = '']] of fc.sample(choices, { seed, numRuns: 3, unbiased: true })) {
    await type(action(host, other), 7);
    const etcd = picture();
    const shown = drawn(etcd);
    for (const language of ['en', 'es'] as const) expectToFit(picture(language));
    const columns = committedColumns(etcd, ({ length }) => length < 9);
    expect(columns.map(({ to }) => to + 1)).toEqual([...columns.slice(1).map(({ from }) => from), etcd.committed + 1]);
    let hasWritten = false;
    for (const name of hosts) {
      const etcdctl = (words: string) => type(`timeout 0.5 ssh ${name} etcdctl ${words}`);
      const look = () => picture().members.find((member) => member.name === name);
      const before = look();
      const output = await etcdctl('endpoint status -w fields');
      const field = (key: string) => new RegExp(`"${key}" : (\\d+)`).exec(output)?.[1];
      if (field('RaftTerm') === undefined) {
        expect(before?.remark.health, shown).not.toBe('good');
        continue;
      }
      expect(before, shown).toMatchObject({
        term: `term ${field('RaftTerm')}`,
        isLeader: field('Leader') === field('MemberID'),
      });
      expect(before?.log.committed).toBeLessThanOrEqual(Number(field('RaftIndex')));
      expect(look()?.log.committed).toBeGreaterThanOrEqual(Number(field('RaftAppliedIndex')));
      const writes = (await etcdctl('put k v')) === 'OK\n';
      const isWithLeader =
        before?.isLeader || etcd.wires.some(({ to, state }) => state === 'leads' && etcd.members[to]?.name === name);
      expect(writes, `${name}\n${shown}`).toBe(isWithLeader && !etcd.obstacle);
      if (writes) expect((await etcdctl('member list')).trim().split('\n')).toHaveLength(etcd.members.length);
      hasWritten ||= writes;
    }
    expect(hasWritten, shown).toBe(etcd.obstacle === undefined);
  }
});

test('the revisions show a compaction, and the clients that a restore has left ahead', VARIATION, async () => {
  const { type, picture } = watch(etcdMechanism, booted('single'), ['revisions']);
  const kinds = () => picture().revisions.spans.map(({ kind }) => kind);
  await type("ssh cp-1 'etcdctl compaction 100; etcdctl snapshot save old.db'");
  await type('ssh cp-1 etcdctl watch k --rev=60');
  expect(picture().headline.text).toBe('etcd has forgotten the changes before revision 100');
  expect(`\n${drawn(picture()).replace(/\d+ now/, 'NNN now')}\n`).toMatchInlineSnapshot(`
    "
    revisions   ░░░░░░░░ compacted ░░░░░░░░ 100  ━━━━━━━━━ kept ━━━━━━━━━ NNN now
    your watch  ✗ from 60
    "
  `);
  await type("ssh cp-1 'for i in $(seq 200); do etcdctl put k $i; done'; kubectl run web --image=nginx:1.27", 3);
  await type("ssh cp-1 'mv /etc/kubernetes/manifests/etcd.yaml .'", 10);
  expect(kinds()).toEqual(['compacted', 'kept']);
  await type("ssh cp-1 'mv /var/lib/etcd lost; etcdutl snapshot restore old.db --data-dir /var/lib/etcd'");
  await type("ssh cp-1 'mv etcd.yaml /etc/kubernetes/manifests'", 20);
  expect(kinds().slice(-2)).toEqual(['kept', 'ahead']);
  expect(`\n${drawn(picture())}\n`).toMatchInlineSnapshot(`
    "
    revisions                ━━━━━━ kept ━━━━━━ 281 now ╌╌╌╌ not reached ╌╌╌╌ 462
    your watch               ● from 60
    kube-controller-manager ─────────────────────────── ▲ has seen 462
    kube-proxy ×2           ─────────────────────────── ▲ has seen 462
    kube-scheduler          ─────────────────────────── ▲ has seen 462 +2
    "
  `);
  expectToFit(picture('es'));
});
