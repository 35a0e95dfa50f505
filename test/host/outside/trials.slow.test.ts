/** A real process in a trial: what the trial can do to it, and what it says about one that misbehaves. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { outsideCommand } from '../../../src/host/outside/outside-command.ts';
import { START_SECONDS, type WaitNews } from '../../../src/lessons/projects/start-wait.ts';
import { FAIL, played, printedIn, timesOf } from '../../lessons/projects/made-up-trial.ts';
import { VARIATION } from '../../support/sweep.ts';
import { ownEnvironment } from './children.ts';

const root = mkdtempSync(join(tmpdir(), 'k8sd-trials-'));
afterAll(() => rmSync(root, { recursive: true }));

const commandOf = (line: string, folder = root, startSeconds = START_SECONDS) => ({
  command: outsideCommand({ line, folder, speed: 1, environment: ownEnvironment(), startSeconds }),
});

function program(code: string, line = 'node p.mjs', startSeconds = START_SECONDS) {
  const folder = mkdtempSync(join(root, 'program-'));
  const client = new URL('bare-client.mjs', import.meta.url);
  writeFileSync(join(folder, 'p.mjs'), `import { create, get, send, sleep } from '${client}';\n${code}`);
  return commandOf(line, folder, startSeconds);
}

describe.concurrent('a real process', () => {
  test.each([
    ['no-such-program', /^The program of "no-such-program" was not found/],
    ['/', /^"\/" cannot be executed/],
    [
      'node -e "throw Error(1)"',
      /ended with status 1 before its first request.* may have used another cluster.*\nLast error of .*: Error: 1$/,
    ],
    ['node -e "let let"', /in its output\.\nLast error of .*: SyntaxError: /],
    ['node -e "JSON.parse(undefined)"', /may have used another cluster/],
    [
      "printf 'a.go:%s\\n' '4:7: undefined: metav1' '5:1: too many errors' >&2; exit 1",
      /in its output\.\nLast error of .*: a\.go:4:7: undefined: metav1$/,
    ],
    ['yes', /^yes was stopped, because it floods its output/],
  ])('%s gets a sentence', async (line, sentence) => {
    expect((await played(commandOf(line), { waitSeconds: 5 })).detail.en).toMatch(sentence);
  });

  test('gets a sentence if it never connects', async () => {
    const { detail } = await played(commandOf('sleep 999', root, { ...START_SECONDS, first: 2 }), { waitSeconds: 5 });
    expect(detail.en).toMatch(/^"sleep 999" sent no request in 2 s.* may have used another cluster/);
  });

  test('may take long for its first start, while the trial says so, but not for a later one', VARIATION, async () => {
    const seconds = { shown: 1, explained: 2, first: 100, again: 2 };
    const slow = program("await get('nodes?watch=true');", 'echo compiling; sleep 3; node p.mjs', seconds);
    const told: WaitNews[] = [];
    const result = await played(
      { ...slow, onWait: (news) => told.push(news) },
      { waitSeconds: 1 },
      { program: { action: 'kill' }, waitSeconds: 11 },
    );
    expect(told.slice(0, 3)).toMatchObject([
      { kind: 'began' },
      { kind: 'long', wait: { lastLine: 'compiling', limitSeconds: 100 } },
      { kind: 'ended' },
    ]);
    expect(timesOf(result).slice(0, 4)).toEqual(['0 started', '0 compiling', '1 killed', '11 started']);
    expect(result.detail.en).toContain('sent no request in 2 s');
  });

  test('is stopped when it floods the API server', VARIATION, async () => {
    const flood = program("for (;;) await Promise.all(Array.from({ length: 99 }, () => get('secrets')));");
    expect((await played(flood, { until: 'false' })).detail.en).toMatch(
      /^node p.mjs was stopped, because it sent over 1000/,
    );
  });

  test('is told that it hangs, and does not live through a long wait', VARIATION, async () => {
    const { detail } = await played(
      program("await get('nodes'); for (;;) await sleep(9e4);"),
      { waitSeconds: 300 },
      FAIL,
    );
    expect(detail.en).toMatch(/has sent no request for 30\d s.*\nLast requests:\n {2}GET \/api\/v1\/nodes → 200$/);
  });

  test('loses no time while it starts, and is started again ten seconds after a kill', async () => {
    const slow = program("await sleep(1500); console.log('up'); await sleep(500); await get('nodes?watch=true');");
    const result = await played(slow, { waitSeconds: 1 }, { program: { action: 'kill' }, waitSeconds: 11 });
    expect(timesOf(result).join(', ')).toBe('0 started, 0 up, 1 killed, 11 started, 11 up');
  });

  test('is killed after a write, which arrives, and an Event does not count', async () => {
    const writer = program(`await send('POST', '/api/v1/namespaces/default/events', {});
      for (const name of 'ab') console.log(await create(name));`);
    const result = await played(
      writer,
      { killAfterWrites: 1, until: 'kubectl get configmap a' },
      { waitSeconds: 3, until: '! kubectl get configmap b', withinSeconds: 0.5 },
    );
    expect(result.ok).toBe(true);
    expect(result.log?.slice(1)).toMatchObject([
      { kind: 'killed', after: 'POST /api/v1/namespaces/default/configmaps (a)' },
    ]);
  });

  test('is killed for its write, also if another kill comes in the same moment', VARIATION, async () => {
    const run = 'until kubectl get configmap a; do sleep 0.02; done';
    const part = { killAfterWrites: 1, run, program: { action: 'kill' }, waitSeconds: 1 } as const;
    const { log } = await played(program("await create('a');"), part);
    expect(log?.at(-1)).toMatchObject({ kind: 'killed', after: expect.stringContaining('(a)') });
  });

  test('is held before a request, in both of its copies', VARIATION, async () => {
    const result = await played(
      program("await get('nodes'); console.log(await create('late')); await sleep(9e4);"),
      { program: { action: 'start' } },
      { program: { action: 'pause', before: '"late"' }, caught: true },
      { run: 'sleep 5; ! kubectl get configmap late', program: { action: 'resume' }, waitSeconds: 5 },
    );
    expect([result.ok, ...printedIn(result).sort()]).toEqual([true, '201', '409']);
  });

  test('gets 503 once for each of its reads', VARIATION, async () => {
    const reader = program(`for (;; await sleep(500))
      for (const name of ['nodes', 'secrets']) if ((await get(name)) === 503) console.log(name);`);
    expect(printedIn(await played(reader, { waitSeconds: 2 }, { failReads: 9 })).sort()).toEqual(['nodes', 'secrets']);
  });

  test('gets 503 for a watch that begins with all objects, and not for one that continues', VARIATION, async () => {
    const watcher = program(`for (;; await sleep(300))
      for (const from of ['', '1'])
        if ((await get('nodes?watch=true&timeoutSeconds=1&resourceVersion=' + from)) === 503) console.log('from', from);`);
    expect(printedIn(await played(watcher, { failReads: 9 }))).toEqual(['from ']);
  });

  test('gets a late watch late, and its other answers at once', VARIATION, async () => {
    const watcher = program(`await get('nodes'); await sleep(1000);
      for (const name of ['configmaps', 'secrets'])
        get(name + '?watch=true&timeoutSeconds=1').then(() => console.log(name));
      console.log(await create('now')); await sleep(9e4);`);
    const result = await played(watcher, { lateWatch: { resource: 'configmaps', bySeconds: 3 }, waitSeconds: 9 });
    expect(printedIn(result)).toEqual(['201', 'secrets', 'configmaps']);
    const [secrets, configmaps] = result.log!.slice(-2).map(({ atUs }) => atUs);
    expect((configmaps! - secrets!) / 1e6).toBeGreaterThan(2);
  });

  test('leaves no Lease behind when it is killed, unless somebody else has taken that since', VARIATION, async () => {
    const leader = program(`for (const name of ['own', 'taken'])
      await send('POST', '/apis/coordination.k8s.io/v1/namespaces/default/leases', { metadata: { name }, spec: { holderIdentity: 'me' } });
      await sleep(9e4);`);
    const result = await played(
      leader,
      { until: `kubectl patch lease taken -p 'spec: {holderIdentity: other}'`, waitSeconds: 2 },
      { program: { action: 'kill' }, waitSeconds: 1 },
      { run: 'test "$(kubectl get leases -o name)" = lease.coordination.k8s.io/taken' },
    );
    expect(result.detail.en).toBe('');
  });

  test('passes after a panic, which the pass names', async () => {
    const trace = [
      'panic: interface conversion: interface {} is cache.DeletedFinalStateUnknown, not *v1.Pod',
      'goroutine 7 [running]:',
      'k8s.io/apimachinery/pkg/util/runtime.logPanic({0x1c, 0x2})',
      'panic({0x17d2e00?, 0xc000?})',
      '\t/usr/local/go/src/runtime/panic.go:860 +0x13a',
      'created by main.handleErrors in goroutine 1',
    ];
    const panics = program(`await get('nodes'); console.error(${JSON.stringify(trace.join('\n'))}); process.exit(2);`);
    expect((await played(panics, { waitSeconds: 5 })).remarks).toMatchObject([
      { en: `node p.mjs ended by itself during the trial, with status 2. Its error: ${trace[0]}` },
    ]);
  });

  test('loses its watch with the API server', VARIATION, async () => {
    const result = await played(
      program("await get('nodes?watch=true'); console.log(await get('nodes')); await sleep(9e4);"),
      { waitSeconds: 1 },
      { run: 'ssh cp-1 "systemctl stop kubelet; pkill -9 kube-apiserver"', waitSeconds: 5 },
    );
    expect(printedIn(result)).toEqual(['ECONNRESET']);
  });
});

test('a process finds its port open, also if the tutor is busy just after its start', VARIATION, async () => {
  const { command } = program("console.log(await get('nodes')); await sleep(9e4);");
  const join: typeof command.join = (...given) => {
    const clock = command.join(...given);
    const run = clock.run.bind(clock);
    clock.run = (...parts) => {
      const started = run(...parts);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
      return started;
    };
    return clock;
  };
  expect(printedIn(await played({ command: { ...command, join } }, { waitSeconds: 2 }))).toEqual(['200']);
});
