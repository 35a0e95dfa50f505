import { expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

function open() {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(60_000_000);
  return { world, shell: createShell(createGateway(world)) };
}

test('filters print their input immediately, and Ctrl-C ends the whole pipeline', async () => {
  const { shell } = open();
  const write = () => {};
  const start = 'kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web';
  await shell.run(start, write, new AbortController().signal);
  const controller = new AbortController();
  let seen = '';
  const status = await shell.run(
    'kubectl logs -f web | grep nginx | sed s/nginx/NGINX/ | cut -d] -f2-',
    (text) => {
      seen += text;
      if (seen.includes('NGINX')) controller.abort();
    },
    controller.signal,
  );
  expect(seen).toContain(' 1#1: NGINX/1.29.4\n');
  expect(status).toBe(130);
  let after = '';
  await shell.run(
    'echo next | cat',
    (text) => {
      after += text;
    },
    new AbortController().signal,
  );
  expect(after).toBe('next\n');
});

test('the commands of a pipeline run in a deterministic order', async () => {
  const script = `
    for i in 1 2 3; do kubectl create configmap c$i; echo made $i >&2; done |
      while read l; do echo "$l"; kubectl label "\${l% *}" seen=yes; for j in $(seq 300); do :; done; done |
      tee /tmp/log | grep -c labeled
    (sleep 1; echo a >&2) | (sleep 1; echo b >&2) | (sleep 1; echo c >&2)`;
  const run = async () => {
    const { world, shell } = open();
    const output: string[] = [];
    const take = (text: string) => void output.push(text);
    await shell.runScript(script, { screen: { out: take, err: take } });
    return { output: output.join(''), inputs: world.inputs, hash: world.hashChain() };
  };
  const first = await run();
  expect(first.output).toMatch(/made 1\n[\s\S]*3\na\nb\nc\n$/);
  expect(await run()).toEqual(first);
});

test('writing to a full pipe blocks until the reader continues', async () => {
  const { shell } = open();
  const script = 'while true; do echo "$(seq 1000)"; echo again >&2; done | (sleep 5; head -1)';
  const { stdout, stderr } = await shell.runScript(script);
  expect(stdout).toBe('1\n');
  // 16 lines of about 4 kB fill a pipe of 64 kB, its capacity in Linux. `head` makes room for one more.
  expect(stderr).toBe('again\n'.repeat(17));
});

test('history expansion finds lines by number and by prefix', async () => {
  const { shell } = open();
  let output = '';
  const lines = ['echo one', 'printf "%s\\n" two', '!1', '!echo', '!-3 three', '!nope', 'echo "!spec"'];
  for (const line of lines) {
    const write = (text: string) => {
      output += text;
    };
    await shell.run(line, write, new AbortController().signal);
  }
  expect(output).toBe(
    'one\ntwo\necho one\none\necho one\none\nprintf "%s\\n" two three\ntwo\nthree\nbash: !nope: event not found\n!spec\n',
  );
});
