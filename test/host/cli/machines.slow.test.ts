import { afterAll, expect, test } from 'vitest';
import { createActor, createMachine } from 'xstate';
import { removeTemporaryFolder, run as runLine } from '../../support/run-line.ts';

afterAll(removeTemporaryFolder);

const run = (words: string) => runLine(`k8s-descompuesto ${words}`);

test('machines lists the statecharts with their states', async () => {
  const { out } = await run('machines');
  expect(out).toMatch(/^etcd +.*follower, preCandidate, candidate, leader/m);
  expect(out).toMatch(/^nginx +\(plain server\)$/m);
});

test('a machine is found by its id or by a program, and names its inner machines', async () => {
  expect((await run('machines kubelet')).out).toMatch(/^See also: container, pod$/m);
  expect((await run('machines whoami')).out).toMatch(/^server: /);
  expect((await run('machines kube-scheduler --mermaid')).out).toMatch(/^stateDiagram-v2\n.*filtering --> scoring/s);
});

test('XState starts a machine from its JSON', async () => {
  const json = JSON.parse((await run('machines nginx --json')).out);
  expect(createActor(createMachine(json)).start().getSnapshot().value).toBe(json.initial);
});

test.each([
  ['machines kublet', 'there is no statechart "kublet", did you mean kubelet?'],
  ['machines --json --mermaid', 'use either --json or --mermaid.'],
])('%s is refused in one sentence', async (line, sentence) => {
  expect(await run(line)).toMatchObject({ status: 2, out: '', errors: expect.stringContaining(sentence) });
});
