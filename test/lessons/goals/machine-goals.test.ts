/** The goals about nodes, processes, logs, settings and etcd. */
import { expect, test } from 'vitest';
import { unmetKey } from '../../../src/lessons/goals/etcd-goals.ts';
import { isOnlyMirror } from '../../../src/lessons/goals/mirror-pod.ts';
import { NONE } from '../../../src/sim/k8s/etcd/raft/message.ts';
import { type Contents, plainWorld } from '../../support/plain-world.ts';
import { degreesOf, lacksOf } from './lack-of.ts';

const LOG = '/var/log/pods/default_web-1_uid/app/0.log';
const WEB = { 'node-1/nginx': { log: LOG }, 'cp-1/redis': { log: '/var/log/pods/default_db-1_uid/app/0.log' } };
const logged = (...lines: [number, string][]) => ({ logs: { [`node-1:${LOG}`]: lines } });
const ONE_OF_THREE = 'Only 1 of the 3 nodes is ready.';

test.each<[string, Contents, string[]]>([
  ['nodesReady: 1', { objects: ['node/a ready: true', 'node/b'] }, []],
  ['nodesReady: 2', { objects: ['node/a ready: true'] }, ['The cluster has 1 node, not 2.']],
  [
    'nodesReady: 2',
    { objects: ['node/a ready: true', 'node/b', 'node/c'] },
    [ONE_OF_THREE, 'The nodes b, c are not ready.', '=', 'The node b is not ready.'],
  ],
  ['process: { process: cp-1/etcd }', {}, ['', 'The process etcd on cp-1 is not running.']],
  [
    'process: { process: cp-1/etcd }',
    { processes: { 'cp-1/etcd': { paused: true } } },
    ['', 'The process etcd on cp-1 is frozen.'],
  ],
  ['process: { process: cp-1/etcd }', { processes: { 'cp-1/etcd': { state: 'a' } } }, []],
  ['process: { process: cp-1/etcd, state: a }', { processes: { 'cp-1/etcd': { state: 'a' } } }, []],
  [
    'process: { process: cp-1/etcd, state: b }',
    { processes: { 'cp-1/etcd': { state: 'a' } } },
    ['', 'The process etcd on cp-1 is in the state a, not b.'],
  ],
  ['containers: { pods: default/web-, count: 1 }', { processes: WEB }, []],
  ['containers: { pods: default/web-, host: node-1, count: 1 }', { processes: WEB }, []],
  ['containers: { pods: default/web-, count: 0 }', { processes: WEB }, ['The nodes still run 1 container of web.']],
  ['containers: { pods: default/, count: 1 }', { processes: WEB }, ['The nodes run 2 containers of default, not 1.']],
  [
    'containers: { pods: default/web-, host: cp-1, count: 1 }',
    { processes: WEB },
    ['No container of web is running.', '=', '=', 'The node cp-1 runs 0 containers of default/web, not 1.'],
  ],
  ['log: { pods: default/web-, has: open }', logged([1, 'now open'], [2, 'closed']), []],
  ['log: { pods: default/web-, has: open, within: 30s }', { processes: WEB, ...logged([71, 'open']) }, []],
  [
    'log: { pods: default/web-, has: open, within: 30s }',
    { processes: WEB, ...logged([70, 'open']) },
    ['The log of web has had no new line for 30 s.'],
  ],
  [
    'log: { pods: default/web-, has: open, within: 30s }',
    { objects: ['pod/db status: { phase: Failed }', 'pod/web-1 status: { phase: Pending }'], ...logged([99, 'open']) },
    ['No container of web is running.', 'The pod web-1 has the status Pending.'],
  ],
  [
    'log: { pods: default/web-, has: open }',
    { processes: WEB, logs: { 'cp-1:/var/log/other': [[1, 'open']] } },
    ['The log of web is still empty.'],
  ],
  [
    'log: { pods: default/web-, has: open }',
    { logs: { [`cp-1:${LOG}`]: [[1, 'old']], ...logged([2, 'closed'], [3, ' ']).logs } },
    ['', 'The log of web ends with “closed”.', '=', 'The log of web lacks “open”. It ends with “closed”.'],
  ],
  ['reservations: node-9', {}, ['']],
  ['encrypted: { keys: /registry/secrets/ }', { objects: ['pod/a'] }, ['No object is encrypted as the goal asks.']],
  ['encrypted: { keys: /registry/secrets/ }', { objects: ['secret/a'] }, ['No object is encrypted as the goal asks.']],
])('%s in %j', (goal, contents, texts) => {
  expect(lacksOf(goal, contents)).toEqual(texts);
});

const manager = (flags: Record<string, string>) => ({
  program: 'kube-controller-manager',
  memory: { flags: { values: new Map(Object.entries(flags)) } },
});
const RUNS_WITH = 'The process m on cp-1 runs with --dir=/a//b.';

test.each<[string, string[]]>([
  ['name: --dir, equals: /a/b', []],
  ['name: --dir, equals: /a', ['', RUNS_WITH]],
  ['name: --dir, not: /a, has: b, lacks: c', []],
  ['name: --dir, not: /a/b', ['', RUNS_WITH]],
  ['name: --dir, has: c', ['', RUNS_WITH]],
  ['name: --dir, lacks: b', ['', RUNS_WITH]],
  ['name: --port, equals: <none>', []],
  ['name: --port, not: <none>', ['', '=', 'The process m on cp-1 runs without --port.']],
  ['name: --port, sameAs: node-1/m', []],
  ['name: --dir, sameAs: node-1/m', ['', `${RUNS_WITH} The process m on node-1 runs without --dir.`]],
  ['name: --dir, sameAs: node-2/m', ['', 'The process m on node-2 is not running.']],
])('a setting with %s', (fields, texts) => {
  const processes = { 'cp-1/m': manager({ dir: '/a//b' }), 'node-1/m': manager({}) };
  expect(lacksOf(`setting: { of: cp-1/m, ${fields} }`, { processes })).toEqual(texts);
});

function member(state: string, { lead = 'a', appliedIndex = 500, clusterId = 'one', size = 2, ...more } = {}) {
  const disk = { clusterId, store: { appliedIndex, members: { size } } };
  return { state, memory: { server: { raft: { lead }, disk } }, ...more };
}
const [LEADER, FOLLOWER] = [member('leader'), member('follower')];
const NO_LEADER = ['The etcd cluster has no leader.'];
const ONE_WORKS = ['Only 1 of 2 etcd members works.'];
const UNIT = 'etcdUnit: { unit: etcd, members: 2 }';
const ONE_TOGETHER = ['The etcd cluster has 1 running member, not 2.'];

test.each<[string, object[], string[]]>([
  ['etcdHealthy: 2', [LEADER, member('follower', { appliedIndex: 401 })], []],
  ['etcdHealthy: 2', [LEADER, member('follower', { appliedIndex: 400 })], ['One etcd member still has to catch up.']],
  ['etcdHealthy: 2', [FOLLOWER, FOLLOWER], NO_LEADER],
  ['etcdHealthy: 2', [LEADER, LEADER], NO_LEADER],
  ['etcdHealthy: 2', [LEADER, { ...FOLLOWER, paused: true }], ONE_WORKS],
  ['etcdHealthy: 2', [LEADER, { ...FOLLOWER, ownNetwork: true }], ONE_WORKS],
  ['etcdHealthy: 2', [LEADER, member('follower', { lead: NONE })], ONE_WORKS],
  ['etcdHealthy: 2', [member('leader', { size: 1 })], ['The etcd cluster has 1 member, not 2.']],
  ['etcdHealthy: 2', [member('leader', { size: 3 })], ['Only 1 of 3 etcd members works.']],
  [UNIT, [LEADER, FOLLOWER], []],
  [UNIT, [member('leader', { clusterId: 'two' }), LEADER, FOLLOWER], []],
  [UNIT, [], ['The etcd cluster has 0 members, not 2.']],
  [UNIT, [LEADER, { ...FOLLOWER, paused: true }, { ...FOLLOWER, name: 'other' }], ONE_TOGETHER],
  [UNIT, [member('leader', { size: 3 }), FOLLOWER], ['The etcd cluster has 3 members, not 2.']],
  [UNIT, [FOLLOWER, FOLLOWER], ['The members of etcd have no leader.']],
  [UNIT, [LEADER, member('leader', { clusterId: 'two' })], ['The members of etcd have formed 2 clusters, not one.']],
  ['etcdLeader: { machine: cp-1 }', [LEADER, FOLLOWER], []],
  ['etcdLeader: { machine: cp-1 }', [FOLLOWER, LEADER], ['The etcd leader is cp-2.']],
  ['etcdLeader: { machine: cp-1, leads: false }', [FOLLOWER, LEADER], []],
  ['etcdLeader: { machine: cp-1, leads: false }', [LEADER, LEADER], ['The etcd leader is cp-1, cp-2.']],
  ['etcdLeader: { machine: cp-1, leads: false }', [FOLLOWER, { ...LEADER, program: 'kube-scheduler' }], NO_LEADER],
])('%s, case %#', (goal, members, texts) => {
  const processes = Object.fromEntries(members.map((each, index) => [`cp-${index + 1}/etcd`, each]));
  expect(lacksOf(goal, { processes })).toEqual(texts);
});

test.each([
  ['', '/lock', 'mine', []],
  ['cp-1', '/lock', 'mine', []],
  ['', '/other', '', []],
  ['node-1', '/lock', 'mine', ['The key does not exist.']],
  ['', '/lock', '', ['The key is still there.']],
  ['', '/lock', 'yours', ['', 'The key /lock has the value “mine”.']],
])('on the machine "%s", the key %s should be "%s"', (machine, key, equals, texts) => {
  const { world, writeKey } = plainWorld();
  writeKey('/lock', 'mine');
  expect(degreesOf(unmetKey(world, { kind: 'etcdKey', machine, key, equals }))).toEqual(texts);
});

test.each<[string, string, Record<string, string>, string[]]>([
  ['/copy/a', '/all/a', { '/copy/a': '1', '/all/a': '1', '/all/b': '2' }, []],
  ['/copy/a', '/all/a', {}, []],
  ['/copy/a', '/all/a', { '/copy/a': '1', '/all/a': '2' }, ['', 'The key /copy/a differs from /all/a.']],
  ['/copy/', '/all/', { '/copy/a': '1', '/all/a': '1' }, []],
  [
    '/copy/',
    '/all/',
    { '/copy/a': '1', '/all/a': '1', '/all/b': '2' },
    ['', 'The key /all/b exists, but /copy/b does not.'],
  ],
  ['/copy/', '/all/', { '/copy/a': '1' }, ['', 'The key /copy/a exists, but /all/a does not.']],
])('%s is compared with %s among %j', (key, sameAs, keys, texts) => {
  const { world, writeKey } = plainWorld();
  for (const [name, value] of Object.entries({ '/other': '0', ...keys })) writeKey(name, value);
  expect(degreesOf(unmetKey(world, { kind: 'etcdKey', machine: '', key, equals: '', sameAs }))).toEqual(texts);
});

test.each([
  ['kubernetes.io/config.mirror', ['19'], true],
  ['kubernetes.io/config.mirror', ['20'], false],
  ['kubernetes.io/config.mirror', ['19', '40'], false],
  ['kubernetes.io/config.mirror', [], false],
  ['other', ['19'], false],
])('a pod of second 30 with %s, whose containers started at %j, is only a new mirror: %s', (key, starts, expected) => {
  const at = (second: string) => `"2026-01-01T00:00:${second}Z"`;
  const statuses = starts.map((second) => `{ state: { running: { startedAt: ${at(second)} } } }`);
  const pod = `pod/a annotations: { ${key}: x }, metadata: { creationTimestamp: ${at('30')} }, status: { containerStatuses: [${statuses}] }`;
  expect(isOnlyMirror(plainWorld({ objects: [pod] }).world, 'default/a')).toBe(expected);
});

test.each([
  ['30000', '30000', true],
  ['9000', '30000', false],
  ['1h30m', '10m', true],
  ['90ms', '20s', false],
  ['never', '0', false],
])('a setting of %s is at least %s: %s', (value, least, isMet) => {
  const processes = { 'cp-1/m': manager({ wait: value }) };
  expect(lacksOf(`setting: { of: cp-1/m, name: --wait, atLeast: ${least} }`, { processes }).length === 0).toBe(isMet);
});

test('a nested setting reads as in its file, without dots', () => {
  const processes = { 'cp-1/m': manager({}) };
  expect(
    lacksOf('setting: { of: cp-1/m, name: authentication.anonymous.enabled, equals: "false" }', { processes }).at(-1),
  ).toBe('The process m on cp-1 runs without “enabled” under anonymous.');
});
