/** What a command has changed, and how a run records that. */
import { describe, expect, test } from 'vitest';
import { differencesOf } from '../../../../src/lessons/run/moments/differences.ts';
import { hidden } from '../../../../src/lessons/run/moments/edit.ts';
import type { Problem } from '../../../../src/lessons/run/moments/moment.ts';
import { MomentWatch } from '../../../../src/lessons/run/moments/moment-watch.ts';
import { readChanges, remember } from '../../../../src/lessons/run/moments/read-changes.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { plainWorld } from '../../../support/plain-world.ts';

type Fake = ReturnType<typeof plainWorld>;

const DELETING = 'metadata: { deletionTimestamp: now, finalizers: [a] }';
const OWNED = 'pod/owned owner: ReplicaSet/a';
const START = {
  objects: [
    'configmap/a data: { k: old }',
    `configmap/stuck ${DELETING}`,
    'secret/s data: { k: old }',
    OWNED,
    'pod/bare',
    'deployment/web',
    'csr/c',
  ],
  files: Object.fromEntries(
    ['/etc/d/a', '/etc/d/b', '/etc/d/c', '/root/a', '/a.log'].map((path) => [`cp-1:${path}`, 'old']),
  ),
  processes: { 'cp-1/kubelet': {}, 'cp-1/containerd': { exitCode: 0 } },
};

function changesBy(act: (fake: Fake) => void) {
  const fake = plainWorld(START);
  const before = remember(fake.state);
  act(fake);
  return readChanges(before, fake.state, fake.world.inputs);
}
const summariesOf = (act: (fake: Fake) => void) =>
  changesBy(act).map(({ kind, at, name, isScratch }) => `${isScratch ? 'scratch ' : ''}${kind} at ${at}: ${name}`);

const RELEASE = 'secret/sh.helm.release.v1.shop.v2';

test.each<[method: string, object: string, line: string, change: string | undefined, subresource?: string]>([
  ['GET', 'configmap/a', '', undefined],
  ['PUT', 'configmap/a data: { k: new }', '', 'object at configmap/default/a: ConfigMap a'],
  ['PUT', 'configmap/a data: { k: old }, annotations: { kubectl.kubernetes.io/last: x }', '', undefined],
  ['PUT', 'configmap/a data: { k: new }', 'kubeadm init phase x', 'action at configmap/default/a: kubeadm init phase'],
  ['PUT', 'event/e', '', undefined],
  ['DELETE', 'configmap/none', '', undefined],
  ['PUT', 'secret/sh.helm.release.v1.shop.v1', 'helm install shop', 'object at release/default/shop: release shop'],
  ['PUT', RELEASE, 'helm rollback shop', 'action at release/default/shop: helm rollback shop'],
  ['PUT', RELEASE, 'helm -n a upgrade shop chart', 'restart at release/default/shop: helm upgrade shop'],
  ['POST', 'pod/bare', 'k exec -- rm a', 'scratch restart at pod/default/bare: kubectl exec', '/exec'],
  ['DELETE', OWNED, 'kubectl delete pod', 'restart at pod/default/owned: kubectl delete pod'],
  ['PUT', `${OWNED}, ${DELETING}`, 'kubectl drain', 'restart at pod/default/owned: kubectl drain'],
  ['PUT', `${OWNED}, metadata: { uid: new }`, 'kubectl drain', 'restart at pod/default/owned: kubectl drain'],
  ['PUT', `${OWNED}, labels: { a: b }`, '', 'object at pod/default/owned: Pod owned'],
  ['PUT', `${OWNED}, spec: { nodeName: n }`, '', undefined],
  ['DELETE', 'pod/bare', '', 'object at pod/default/bare: Pod bare'],
  ['PUT', 'pod/new', '', 'scratch object at pod/default/new: Pod new'],
  ['PUT', 'replicaset/r owner: Deployment/web', '', 'object at replicaset/default/r: ReplicaSet r'],
  ['PUT', 'deployment/web', 'kubectl rollout restart x', 'restart at deployment/default/web: kubectl rollout restart'],
  [
    'PUT',
    'csr/c',
    'kubectl certificate approve',
    'action at certificatesigningrequest/default/c: kubectl certificate approve',
    '/approval',
  ],
])('%s of %s by "%s"', (method, object, line, change, subresource = undefined) => {
  expect(summariesOf(({ request }) => request(method, object, line, subresource))).toEqual(change ? [change] : []);
});

test('an object counts as deleted when it begins to wait for its finalizers, and later has lost them', () => {
  expect(changesBy(({ request }) => request('PUT', `configmap/a ${DELETING}`))).toMatchObject([{ after: undefined }]);
  expect(changesBy(({ request }) => request('DELETE', 'configmap/stuck')).flatMap(differencesOf)).toEqual([
    { label: 'finalizers', before: 'a', after: undefined },
  ]);
});

test('the values of Secrets and of secret files are hidden, and no others', () => {
  const changes = changesBy(({ request, writeFile }) => {
    request('PUT', 'secret/s data: { k: new }');
    request('PUT', 'configmap/a data: { k: new }');
    writeFile('cp-1:/etc/token', 'new');
    writeFile('cp-1:/etc/d/a', '-----BEGIN new');
    writeFile('cp-1:/etc/d/b', 'new');
  });
  expect(changes.map(({ after }) => after?.includes('new'))).toEqual([false, true, false, false, true]);
});

const NODE = 'node/default/cp-1';
const unit = (verb: string, name: string) => ({ type: 'unit', host: 'cp-1', verb, unit: `${name}.service` });
const LONG = 'x'.repeat(45);

test.each<[object, string, string | undefined]>([
  [unit('stop', 'kubelet'), '', 'action at cp-1/kubelet: systemctl stop kubelet'],
  [unit('disable', 'kubelet'), '', 'action at cp-1/kubelet: systemctl disable kubelet'],
  [unit('restart', 'kubelet'), '', 'restart at cp-1/kubelet: systemctl restart kubelet'],
  [unit('start', 'kubelet'), '', undefined],
  [unit('enable', 'kubelet'), '', undefined],
  [unit('restart', 'containerd'), '', 'start at cp-1/containerd: containerd'],
  [{ type: 'start', host: 'cp-1', program: 'etcd', args: ['a', 'b', LONG] }, '', 'restart at cp-1/etcd: etcd a b'],
  [{ type: 'start', host: 'laptop', program: 'curl', args: [] }, '', undefined],
  [
    { type: 'run', host: 'cp-1', program: 'nft', args: ['flush', 'ruleset', 'now'] },
    '',
    `action at ${NODE}: nft flush ruleset now`,
  ],
  [{ type: 'set-file-status', host: 'cp-1', path: '/etc/a' }, `chmod 600 /${LONG}`, `action at ${NODE}: chmod`],
  [{ type: 'set-file-status', host: 'cp-1', path: '/tmp/a' }, 'chmod', undefined],
  [{ type: 'request', body: {} }, 'etcdctl put key value', 'action at etcd: etcdctl put'],
  [{ type: 'signal', process: 'cp-1/etcd' }, 'pkill etcd', 'restart at etcd: pkill etcd'],
])('the input %j of "%s"', (input, line, change) => {
  expect(summariesOf(({ log }) => log(input, line))).toEqual(change ? [change] : []);
  expect(summariesOf(({ log }) => log(input, line, { refused: true }))).toEqual([]);
});

const inFolder = (...names: string[]) => names.map((name) => `cp-1:/etc/d/${name}`);

test.each<[string[], string | undefined, string[]]>([
  [inFolder('a'), 'old', []],
  [['cp-1:/root/a'], 'new', [`file at ${NODE}: a`]],
  [['cp-1:/root/a'], undefined, [`scratch file at ${NODE}: a`]],
  [['cp-1:/root/b'], 'new', [`scratch file at ${NODE}: b`]],
  [['cp-1:/a.log'], 'new', [`scratch file at ${NODE}: a.log`]],
  [['laptop:/opt/a'], 'new', ['scratch file at kubectl: a']],
  [['laptop:/root/.kube/config'], 'new', ['file at kubectl: kubeconfig']],
  [inFolder('a', 'b'), undefined, [`file at ${NODE}: a`, `file at ${NODE}: b`]],
  [inFolder('a', 'b', 'c'), undefined, Array(3).fill(`file at ${NODE}: d/*`)],
  [inFolder('a', 'b', 'c'), 'new', ['a', 'b', 'c'].map((name) => `file at ${NODE}: ${name}`)],
])('the files %j with the content %s', (files, content, changes) => {
  const write = ({ writeFile }: Fake) => {
    for (const file of files) writeFile(file, content);
  };
  expect(summariesOf(write)).toEqual(changes);
});

test.each([
  ['/etc/d/a', '/etc/d/z', ['rename']],
  ['/etc/d/a', '/etc/a', ['file', 'file']],
  ['/etc/d/a', '/etc/d/b', ['file', 'file']],
  ['/etc/d/a', '/tmp/z', ['file']],
  ['/root/a', '/etc/z', ['file', 'file']],
])('a move from %s to %s is %j', (path, to, kinds) => {
  const changes = changesBy(({ world, writeFile, log }) => {
    writeFile(`cp-1:${path}`, undefined);
    writeFile(`cp-1:${to}`, 'moved');
    Object.assign(world, { inputs: [] });
    log({ type: 'rename-file', host: 'cp-1', path, to });
  });
  expect(changes.map(({ kind }) => kind)).toEqual(kinds);
});

describe('the watch', () => {
  function watching() {
    const fake = plainWorld(START);
    const watch = new MomentWatch(fake.world);
    const edit = (content: string, file = 'cp-1:/etc/d/a') => {
      fake.world.advance(SECOND);
      const end = watch.begin(0);
      fake.writeFile(file, content);
      end();
    };
    const momentIn = (state: Problem['state']) =>
      watch.after([state], () => [{ key: 'a', task: 0, at: NODE, words: undefined, wanted: '', state }])[0];
    return { fake, watch, edit, momentIn };
  }

  test('takes the commands that run within a command as one, and puts scratch work last', () => {
    const { fake, watch, edit } = watching();
    const end = watch.begin(3);
    edit('a', 'laptop:/note');
    edit('first');
    watch.catchUp(4);
    edit('second');
    end();
    fake.request('GET', 'configmap/a');
    expect(watch.edits()).toMatchObject([{ before: 'old', after: 'second', task: 3, inputs: 0 }, { name: 'note' }]);
  });

  test("gives a request of the learner's own kubectl half a second, and leaves out what belongs to no task", () => {
    const { fake, watch } = watching();
    fake.request('PUT', 'configmap/early');
    for (const [waitUs, task] of [
      [SECOND / 2, 1],
      [SECOND / 2 - 1, 2],
      [1, 3],
    ] as const) {
      if (task === 2) fake.request('PUT', 'configmap/late');
      fake.world.advance(waitUs);
      watch.catchUp(task);
    }
    expect(watch.edits()).toMatchObject([{ name: 'ConfigMap late', task: 1 }]);
  });

  test('saves a long content as its hash', () => {
    const { watch, edit } = watching();
    const [fits, long] = ['x'.repeat(8_000), 'x'.repeat(8_001)];
    for (const content of [fits, long]) edit(content);
    expect(watch.keep().edits[1]).toMatchObject({ before: fits, after: hidden(long) });
  });

  test('notes when a problem went after an edit, and forgets that when it is back or after an undo', () => {
    const { fake, watch, edit, momentIn } = watching();
    momentIn('fading');
    edit('new');
    const atUs = fake.world.now;
    momentIn('fading');
    edit('other', 'cp-1:/etc/d/b');
    expect(momentIn('solved')?.repair).toMatchObject({ text: { en: 'a old → new' }, atUs });
    watch.forget({ atUs, inputs: 1 });
    expect(watch.keep()).toMatchObject({ edits: [{ name: 'a' }], ends: { a: { inputs: 1, atUs } } });
    momentIn('present');
    expect(watch.keep().ends).toEqual({});
  });

  test('shows no repair once its file is as before', () => {
    const { fake, edit, momentIn } = watching();
    edit('new');
    expect(momentIn('solved')?.repair?.at).toBe(NODE);
    fake.writeFile('cp-1:/etc/d/a', 'old');
    expect(momentIn('solved')?.repair).toBeUndefined();
  });
});
