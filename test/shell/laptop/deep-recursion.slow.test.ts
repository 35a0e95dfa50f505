/** Each interpreter goes deeper than the engine's call stack would allow, and says `not simulated` at a limit of ours. */
import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../support/sweep.ts';

let shell: ReturnType<typeof enter>['shell'];

beforeAll(async () => {
  ({ shell } = enter(await bootedWorld(NAMED_CLUSTERS.small, 1)));
  await shell.runScript(`kubectl run js --image=node:22 -- sleep 9999; kubectl run mongo --image=mongo:7
    kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=x; kubectl wait --for=condition=Ready pod --all --timeout=5m; sleep 30
    mkdir -p c/templates; printf 'apiVersion: v2\\nname: c\\nversion: 1.0.0\\n' > c/Chart.yaml`);
}, 60_000);

const jq = (program: string) => `jq -nc '${program}'`;
const node = (script: string) => `kubectl exec js -- node -e '${script}'`;
const mongosh = (script: string) => `kubectl exec mongo -- mongosh --quiet --eval '${script}'`;
const sql = (query: string) => `kubectl exec db -- psql -U postgres -tAc '${query}'`;
const helm = (template: string) => `echo '${template}' > c/templates/a.yaml; helm template c`;
const nested = (open: string, inner: string, close: string, levels = 5_000) =>
  open.repeat(levels) + inner + close.repeat(levels);
const countDown = (call: string, from: number) =>
  helm(
    `{{ define "f" }}{{ if gt . 0 }}{{ ${call} "f" (sub . 1) }}{{ else }}end{{ end }}{{ end }}a: {{ ${call} "f" ${from} }}`,
  );
const tpl = (from: number) =>
  helm(
    `{{ $t := "{{ if .n }}{{ tpl .t (set . \`n\` (sub .n 1)) }}{{ else }}end{{ end }}" }}a: {{ tpl $t (dict "t" $t "n" ${from}) }}`,
  );
const DEEP = 'def deep(wrap): reduce range(10000) as $i (0; wrap);';

test.each([
  ['jq: calls', jq('def f: if . <= 0 then 0 else 1 + (. - 1 | f) end; 10000 | f'), '10000'],
  ['jq: calls in arrays', jq('def f: if . <= 0 then 0 else [. - 1 | f][0] + 1 end; 10000 | f'), '10000'],
  ['jq: calls in reduce', jq('def f: reduce select(. > 0) as $n (0; ($n - 1 | f) + 1); 10000 | f'), '10000'],
  ['jq: an error from far below', jq('def f: if . > 0 then 1 + (. - 1 | f) else error("x") end; try (9000 | f) catch .'), '"x"'],
  ['jq: a recursive stream', jq('def f: ., (. + 1 | f); last(limit(20000; 0 | f))'), '19999'],
  ['jq: comparing', jq(`${DEEP} deep([.]) < [deep([.])] and deep({a: .}) == deep({a: .})`), 'true'],
  ['jq: flatten and contains', jq(`${DEEP} deep([.]) | [flatten, contains(.), (tojson | length)]`), '[[0],true,20001]'],
  ['jq: merging', jq(`${DEEP} deep({a: .}) | . * . | keys`), '["a"]'],
  ['jq: paths', jq('[range(5000) | 0] as $p | null | setpath($p; 1) | delpaths([$p]) | getpath($p[1:])'), '[]'],
  ['jq: parentheses', jq(nested('(1+', '1', ')')), '5001'],
  ['node: calls', node('const f = n => n ? n + f(n - 1) : 0; console.log(f(10000))'), '50005000'],
  ['node: callbacks', node('const f = n => n ? [n - 1].map(f)[0] + 1 : 0; console.log(f(5000))'), '5000'],
  ['node: data', node('let a = [1]; for (let i = 0; i < 9000; i++) a = [a]; console.log(JSON.stringify(a).length, String(a))'), '18003 1'],
  ['node: endless calls', node('const f = n => { for (let i = 0; i < 5; i++) n++; f(n) }; try { f(0) } catch (e) { console.log(e.name) }'), 'RangeError'],
  ['mongosh: calls', mongosh('function f(n) { return n ? n + f(n - 1) : 0 }; f(10000)'), '50005000'],
  ['helm: include', countDown('include', 1_000), 'a: end'],
  ['helm: template', countDown('template', 10_000), 'a: end'],
  ['helm: tpl', tpl(1_000), 'a: end'],
  ['helm: else if', helm(`a: {{ if 0 }}${'{{ else if 0 }}'.repeat(5_000)}{{ else }}end{{ end }}`), 'a: end'],
  ['helm: parentheses', helm(`a: {{ ${nested('(add1 ', '0', ')')} }}`), 'a: 5000'],
  ['awk: parentheses', `awk 'function f() { return ${nested('(1+', '1', ')')} } BEGIN { print f() }'`, '5001'],
  ['awk: else if', `awk 'BEGIN { ${'if (0) x; else '.repeat(7_000)} print "end" }'`, 'end'],
  ['arithmetic', `let 'a = ${nested('(1+', '1', ')')}'; echo $a`, '5001'],
  ['expr', `expr ${nested('\\( 1 + ', '1', ' \\)')}`, '5001'],
  ['test', `test ${nested('\\( ! ', 'a', ' \\)')}; echo $?`, '0'],
  ['SQL: operators', sql(`select ${nested('(', '1', '+1)')} where ${'1=2 or '.repeat(5_000)} true`), '5001'],
  ['SQL: UNION', sql(`select count(*) from (${'select 1 union all '.repeat(2_000)} select 1) as ones`), '2001'],
])('%s', async (_, script, lastLine) => {
  const { stdout, stderr } = await shell.runScript(script);
  expect([stdout.trimEnd().split('\n').at(-1), stderr]).toEqual([lastLine, '']);
}); // biome-ignore format: a table

test.each([
  ['include', countDown('include', 1_001), 'rendering template has a nested reference name: f'],
  [
    'template',
    helm('{{ define "a" }}{{ template "a" }}{{ end }}{{ template "a" }}'),
    'exceeded maximum template depth (100000)',
  ],
])('helm has its real limit for %s', VARIATION, async (_, script, message) => {
  expect(await shell.runScript(script)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(message) });
});

test.each([
  ['calls in jq', jq('def f: 1 + f; try f catch 0')],
  ['the input of jq', `echo '${nested('[', '', ']')}' | jq length`],
  ['tpl', tpl(-1)],
  ['the text of a script for node', node(nested('(', '1', ')'))],
  ['sort in node', node('const f = () => [1, 2].sort(f); f()')],
  ['a manifest', `echo 'a: ${nested('[', '', ']')}' | kubectl apply -f -`],
])('our limit for %s is not blamed on the script', VARIATION, async (_, script) => {
  expect(await shell.runScript(script)).toMatchObject({
    exitCode: 64,
    stderr: expect.stringMatching(/^not simulated: /),
  });
});
