/** What makes a trial judge any program: failed reads, traps that must close, the invariant, and messages from the program's own requests. */
import { expect, test } from 'vitest';
import { FAIL, played, printedIn } from './made-up-trial.ts';

const reading = (what: string, name = what) => `kubectl get ${what} &> /dev/null || echo ${name};`;

test.each([1, 20])('each distinct read fails once, in a loop that sleeps %d s', async (seconds) => {
  const script = `while sleep ${seconds}; do ${reading('nodes')} ${reading('pods')} ${reading('pods', 'again')} done`;
  const result = await played({ script }, { waitSeconds: seconds + 1 }, { failReads: 9 });
  expect(printedIn(result).sort()).toEqual(['again', 'nodes', 'pods']);
});

test('a program that only watches has no read to fail', async () => {
  const script = 'kubectl get --raw "/api/v1/nodes?watch=true" > /dev/null';
  const result = await played({ script }, { failReads: 9, run: 'test <round> = 1' });
  expect(result).toMatchObject({ ok: true, effort: { requests: 1 } });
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
  ['kubectl get nodes --watch', /has an open watch, but has sent no request for 19 s/],
  [
    'while sleep 2; do kubectl get lease -n kube-system kube-controller-manager; done',
    /turn its leader election off.*leases.* → 200$/s,
  ],
])('a program that only waits is told what for: %s', async (script, sentence) => {
  expect((await played({ script }, { waitSeconds: 20 }, FAIL)).detail.en).toMatch(sentence);
});
