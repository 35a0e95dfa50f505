/** Output that JavaScript engines would word, round or cut off differently. */
import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { jsonParseProblem } from '../../../src/sim/apps/shared/javascript/json-errors.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

let shell: ReturnType<typeof enter>['shell'];

beforeAll(async () => {
  ({ shell } = enter(await bootedWorld(NAMED_CLUSTERS.small, 1)));
  await shell.runScript(`kubectl run js --image=node:22 -- sleep 9999; kubectl wait --for=condition=Ready pod/js --timeout=5m
    mkdir -p c/templates; printf 'apiVersion: v2\\nname: c\\nversion: 1.0.0\\n' > c/Chart.yaml`);
});

const node = (script: string) => `kubectl exec js -- node -e 'try { ${script} } catch (e) { console.log(e.message) }'`;
const helm = (template: string) => `echo '${template}' > c/templates/a.yaml; helm template c`;

test.each([
  [`jq -nc '[pow(10; -5), pow(2; 0.5), (1000 | log10), (8 | log2), (27 | cbrt)]'`, '[1e-05,1.4142135623730951,3,3,3]'],
  // The digits are glibc's.
  [
    `jq -nc '[pow(2; 1.5), pow(-7; 19), pow(1.05; -3), (0.6 | log10), (64 | sin), (0.24 | cos), (0.8 | atan)]'`,
    '[2.8284271247461903,-11398895185373144,0.863837598531476,-0.22184874961635637,0.9200260381967906,0.9713379748520297,0.6747409422235527]',
  ],
  [`awk 'BEGIN { printf "%.17g %.17g", log(10), sin(1) }'`, '2.3025850929940459 0.8414709848078965'],
  [`jq -n '[${'1,'.repeat(20_000)}1] | length'`, '20001'],
  ['ssh node-1 \'journalctl --since "Jan 1 2026"\'', 'Failed to parse timestamp'],
  ['ssh node-1 \'journalctl -u kubelet --since "2020-01-01 10:00" | wc -l | grep -c "[1-9][0-9]"\'', '1'],
  [
    'ssh node-1 \'for t in 2020-1-1 "20-01-01 9:00" "Jan 01 00:00:00"; do journalctl -n 1 --since "$t"; done | wc -l\'',
    '3',
  ],
  [node('1n'), 'not simulated: this script'],
  [node('JSON.parse("{bad")'), "Expected property name or '}' in JSON at position 1 (line 1 column 2)"],
  [node('const a = {}; a.a = a; JSON.stringify(a)'), 'Converting circular structure to JSON'],
  [node('(1).toFixed(101)'), 'toFixed() digits argument must be between 0 and 100'],
  [helm('a: {{ (fromJson "{} x").Error }}'), "invalid character 'x' after top-level value"],
])('%# prints the same on every engine', async (script, expected) => {
  const { stdout, stderr } = await shell.runScript(script);
  expect(stdout + stderr).toContain(expected);
});

test.each([
  ['', 'Unexpected end of JSON input'],
  ['undefined', '"undefined" is not valid JSON'],
  ['<html>', `Unexpected token '<', "<html>" is not valid JSON`],
  ['<!DOCTYPE html><html lang="en">', `Unexpected token '<', "<!DOCTYPE "... is not valid JSON`],
  ['{"a":1,\n}', 'Expected double-quoted property name in JSON at position 8 (line 2 column 1)'],
  ['[1 2]', "Expected ',' or ']' after array element in JSON at position 3 (line 1 column 4)"],
  ['"a', 'Unterminated string in JSON at position 2 (line 1 column 3)'],
  ['{"a":[1,{}],"b":[]}', undefined],
])('JSON.parse(%j) has the message of Node 22', (text, message) => {
  expect(jsonParseProblem(text)).toBe(message);
});
