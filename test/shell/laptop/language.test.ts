import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import type { Shell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import type { Language } from '../../../src/sim/lib/language.ts';

let language: Language = 'es';
let shell: Shell;

beforeAll(() => {
  const world = createWorld(NAMED_CLUSTERS.single, 1);
  world.advance(60_000_000);
  shell = enter(world, { language: () => language }).shell;
});

const say = async (line: string) => (await shell.runScript(line)).stdout;

test("our own commands use the learner's current language", async () => {
  language = 'es';
  expect(await say('help')).toContain('probar algo en una copia del clúster');
  const trace = await say('kubectl get nodes; trace -n 2000');
  expect(trace).toMatch(/tú → kube-apiserver@cp-1 {2}GET nodes\n/);
  expect(trace).toMatch(/kube-proxy@node-1 {2}escribe las reglas de /);
  expect(await say('fault inject power node-1; sleep 60; why node-1')).toContain('node-1 está sin corriente.');
  expect(await say('rewind 5s')).toMatch(/^Retrocediste 5 s, hasta \d:\d\d\n/);
  language = 'en';
  expect(await say('help')).toContain('try something in a copy of the cluster');
  expect(await say('why node-1')).toContain('node-1 has no power.');
});

test('the output of real programs is not translated', async () => {
  language = 'es';
  expect(await say('kubectl get nodes')).toMatch(/^NAME +STATUS +ROLES/);
  expect(await say('echo $LANG')).toBe('C.UTF-8\n');
});
