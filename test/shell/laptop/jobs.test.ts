import { expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell, type Shell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

async function typed(shell: Shell, lines: readonly string[]): Promise<string> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  for (const line of lines) await shell.run(line, write, new AbortController().signal);
  return output;
}

test('a background job runs concurrently with the next lines', async () => {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(30_000_000);
  const shell = createShell(createGateway(world));
  expect(await typed(shell, ['kubectl get pods -w &', 'kubectl run a --image=nginx', 'sleep 5'])).toMatch(
    /^\[1\] 2000\npod\/a created\nNAME .*\na +0\/1 +Pending[\s\S]*a +1\/1 +Running/,
  );
  expect(await typed(shell, ['jobs'])).toBe('[1]+  Running                 kubectl get pods -w &\n');
  expect(await typed(shell, ['kill %1; sleep 1'])).toBe('[1]+  Terminated              kubectl get pods -w\n');
  expect(await typed(shell, ['sleep 1 & sleep 2'])).toMatch(/^\[1\] \d+\n\[1\]\+ {2}Done {20}sleep 1\n$/);
});

test('jobs of a script run concurrently, and wait returns their exit status', async () => {
  const shell = createShell(createGateway(createWorld(NAMED_CLUSTERS.small, 1)));
  const order = 'say() { sleep $1; echo $1; }; for i in 3 1 2; do say $i & done; wait; echo all';
  expect((await shell.runScript(order)).stdout).toBe('1\n2\n3\nall\n');
  expect((await shell.runScript('(exit 3) & wait $!; echo $?')).stdout).toBe('3\n');
  expect((await shell.runScript('(date +%s & sleep 2; wait) | wc -l')).stdout.trim()).toBe('1');
  expect(await shell.runScript('wait 77')).toMatchObject({
    exitCode: 127,
    stderr: 'bash: line 1: wait: pid 77 is not a child of this shell\n',
  });
});

test('jobs -p prints the process IDs, for kill', async () => {
  const shell = createShell(createGateway(createWorld(NAMED_CLUSTERS.small, 1)));
  const { stdout } = await shell.runScript('sleep 100 & sleep 50 & jobs -l; kill $(jobs -p); sleep 1; jobs -r');
  expect(stdout).toBe(
    '[1]-  2000 Running                 sleep 100 &\n[2]+  2001 Running                 sleep 50 &\n',
  );
});

test('a fork bomb ends at the limit, and other jobs continue', async () => {
  const shell = createShell(createGateway(createWorld(NAMED_CLUSTERS.single, 1)));
  const output = await typed(shell, ['sleep 1000 &', 'f() { f & f & }; f; sleep 1']);
  expect(output).toContain('not simulated: more than 1,000 processes of one shell');
  expect(await typed(shell, ['jobs'])).toBe('[1]+  Running                 sleep 1000 &\n');
});

test('kill %1 ends all commands of a job, and a busy loop lets time pass', async () => {
  const shell = createShell(createGateway(createWorld(NAMED_CLUSTERS.single, 1)));
  expect(await typed(shell, ['sleep 100 | cat &', 'kill %1'])).toMatch(/Terminated +sleep 100 \| cat\n$/);
  expect(await typed(shell, ['timeout 0.2 bash -c "while :; do :; done"; echo $?'])).toBe('124\n');
});
