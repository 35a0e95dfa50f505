/** What makes a trial judge any program: failed reads, traps that must close, the invariant, and messages from the program's own requests. */
import { expect, test } from 'vitest';
import { FAIL, played, printedIn, timesOf } from './made-up-trial.ts';

const reading = (what: string, name = what) => `kubectl get ${what} &> /dev/null || echo ${name};`;

test.each([1, 20])('each distinct read fails once, in a loop that sleeps %d s', async (seconds) => {
  const script = `while sleep ${seconds}; do ${reading('nodes')} ${reading('pods')} ${reading('pods', 'again')} done`;
  const result = await played({ script }, { waitSeconds: seconds + 1 }, { failReads: 9 });
  expect(printedIn(result).sort()).toEqual(['again', 'nodes', 'pods']);
});

test('a script that only watches has no read to fail, and its pass says so', async () => {
  const script = 'kubectl get --raw "/api/v1/nodes?watch=true" > /dev/null';
  const result = await played({ script }, { failReads: 9, run: 'test <round> = 1' });
  expect(result).toMatchObject({ ok: true, effort: { requests: 1 } });
  expect(result.remarks).toMatchObject([{ en: expect.stringMatching(/^Failed reads were not tested/) }]);
});

test('a streamed list is a read, and the plain list that client-go falls back on fails with it', async () => {
  const streamed = 'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1';
  const script = `while sleep 1; do kubectl get --raw "/api/v1/nodes?${streamed}" &> /dev/null || { echo streamed; ${reading('nodes', 'plain')} }; done`;
  const result = await played({ script }, { failReads: 9 });
  expect([printedIn(result), result.remarks]).toEqual([['streamed', 'plain'], []]);
});

test('each kind of write fails once, whatever the name of its object, and does not arrive', async () => {
  const script = `while sleep 1; do n=$((n + 1))
    kubectl create configmap c$n &> /dev/null || { echo create; kubectl get configmap c$n -o name 2> /dev/null; }
    kubectl label node node-1 n=$n --overwrite &> /dev/null || echo label
  done`;
  expect(printedIn(await played({ script }, { failWrites: 9 })).sort()).toEqual(['create', 'label']);
});

test('a failure names the failed write, which the program has not repeated', async () => {
  const script = 'sleep 1; kubectl create configmap once; sleep 99';
  const { detail } = await played({ script }, { failWrites: 1, until: 'kubectl get configmap once' });
  expect(detail.en).toMatch(/^The API server answered one write with error 503: POST \S+configmaps \(once\)\n/);
});

test('a late watch delays the events of one resource, in their order, and a failure names it', async () => {
  const script = 'for kind in configmaps secrets; do kubectl get $kind --watch-only -o name & done; wait';
  const result = await played(
    { script },
    { waitSeconds: 2 },
    {
      lateWatch: { resource: 'configmaps', bySeconds: 5 },
      run: 'kubectl create configmap late; kubectl create secret generic prompt; sleep 1',
    },
    { run: 'kubectl create configmap behind; sleep 7; kubectl create configmap prompt', waitSeconds: 1 },
    { lateWatch: { resource: 'secrets', bySeconds: 5 }, run: 'kubectl delete secret prompt; sleep 1; false' },
  );
  expect(timesOf(result).slice(1)).toEqual([
    '2 secret/prompt',
    '7 configmap/late',
    '7 configmap/behind',
    '10 configmap/prompt',
  ]);
  expect(result.detail.en).toMatch(/^The watch of secrets was 5 s late\./);
});

test('a late watch of a resource that the cluster lacks is a mistake of the author', async () => {
  const trial = played({ script: 'sleep 9' }, { lateWatch: { resource: 'configmap', bySeconds: 3 } });
  await expect(trial).rejects.toThrow('the cluster has no resource configmap; use its plural');
});

test('a pass names a crash with its error, but not a script that has simply ended', async () => {
  const remarksOf = async (script: string) => (await played({ script }, { waitSeconds: 15 })).remarks;
  expect(await remarksOf('kubectl get pod x')).toMatchObject([
    { en: expect.stringMatching(/^scheduler.sh ended by itself.* 2 times, first with status 1. .*"x" not found$/) },
  ]);
  expect(await remarksOf('kubectl get pods')).toEqual([]);
});

test('a failure names the failed read, and the last requests with their answers', async () => {
  const script =
    'while sleep 1; do kubectl get nodes || kubectl create configmap blind; kubectl get pod x; done &> /dev/null';
  const { detail } = await played({ script }, { failReads: 9, until: '! kubectl get configmap blind' });
  expect(detail.en).toMatch(/^The API server answered one read with error 503: GET \/api\/v1\/nodes\n/);
  expect(detail.en.split('Last requests:\n')[1]?.split('\n').sort()).toEqual([
    '  GET /api/v1/namespaces/default/pods/x → 404 pods "x" not found',
    '  GET /api/v1/nodes → 200',
    '  POST /api/v1/namespaces/default/configmaps (blind) → 201',
  ]);
});

test('an error that the program has long left behind is not quoted, but its silence is', async () => {
  const { detail } = await played({ script: 'kubectl get pod x; sleep 99' }, { waitSeconds: 20 }, FAIL);
  expect(detail.en).not.toContain('Last error');
  expect(detail.en).toContain('scheduler.sh has sent no request for 19 s and has no open watch');
});

test('a trial waits until its trap has closed, and fails if it never does', async () => {
  const before = 'POST /api/v1/namespaces/default/configmaps';
  const parts = [
    { program: { action: 'pause', before }, caught: true },
    { program: { action: 'resume' }, until: 'kubectl get configmap late', withinSeconds: 1 },
  ] as const;
  expect((await played({ script: 'sleep 20; kubectl create configmap late' }, ...parts)).ok).toBe(true);
  expect((await played({ script: 'sleep 99' }, ...parts)).detail.en).toBe(
    `No request with "${before}" came within 30 s.`,
  );
});

test('a trial ends with the invariant of its project', async () => {
  const invariant = [{ run: '! kubectl get configmap stray', failure: { en: 'Stray.', es: 'Sobra.' } }];
  expect((await played({ script: 'sleep 9', invariant }, { waitSeconds: 2 })).ok).toBe(true);
  const { detail } = await played({ script: 'kubectl create configmap stray', invariant }, { waitSeconds: 2 });
  expect(detail.en).toMatch(/^Stray\./);
});

test('a pass counts the requests, and the time until the write that it waited for', async () => {
  const script = 'kubectl get nodes; sleep 7; kubectl create configmap done; sleep 99';
  const { effort } = await played(
    { script },
    { waitSeconds: 3, until: 'kubectl get configmap done' },
    { waitSeconds: 9 },
  );
  expect(effort).toEqual({ requests: 2, seconds: expect.closeTo(4, 0) });
});

test.each([
  ['kubectl get nodes --watch > /dev/null', /has an open watch, but has sent no request for 19 s/],
  ['kubectl get nodes --watch -o name', /open watch and printed "node.node-\d", but .* why it writes nothing/],
  ['kubectl get nodes --watch > /dev/null & sleep 1; kubectl create configmap a; wait', /hangs or has missed a change/],
  ['kubectl create configmap Bad; sleep 99', /last request of \S+ failed, .* read that answer below.*→ 422 /s],
  ['kubectl create namespace default; sleep 99', /has sent no request for \d+ s and has no open watch/],
  [
    'kubectl get nodes; while sleep 2; do kubectl get lease -n kube-system kube-controller-manager; done',
    /waited 16 s for the Lease kube-controller-manager.*turn its leader election off/,
  ],
])('a program that only waits is told what for: %s', async (script, sentence) => {
  expect((await played({ script }, { waitSeconds: 20 }, FAIL)).detail.en).toMatch(sentence);
});
