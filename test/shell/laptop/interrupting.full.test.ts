import { expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

const world = createWorld(NAMED_CLUSTERS.single, 1);
world.advance(60_000_000);
const shell = createShell(createGateway(world));
// Each kustomization includes the next one twice.
await shell.runScript(
  'for i in $(seq 40); do mkdir d$i; echo "resources: [../d$((i + 1)), ../d$((i + 1))/.]" > d$i/kustomization.yaml; done',
);
await shell.runScript('mkdir d41; echo "resources: []" > d41/kustomization.yaml');

/** Presses Ctrl-C from a timer after the first output, which works only if the command yields to the event loop. */
async function interrupted(line: string): Promise<string> {
  const abort = new AbortController();
  let output = '';
  const write = (text: string) => {
    if (output === '') setTimeout(() => abort.abort(), 20);
    output += text;
  };
  await shell.run(line, write, abort.signal);
  return output;
}

it.each([
  "awk 'BEGIN { while (1) {} }'",
  "echo a | sed 'G;D'",
  "yes | awk '{ n++ }'",
  "jq -n 'range(5e6) | tostring' > /dev/null",
  'cat /dev/zero | wc -c',
  'kubectl kustomize d1',
  'ping -i 0 -c 2000000000 node-1 > /dev/null',
])('Ctrl-C ends %s', async (line) => {
  expect(await interrupted(`echo started; ${line}; echo finished`)).toBe('started\n');
});

it('Ctrl-C ends kubectl before its next object, without errors', async () => {
  await shell.runScript(
    "seq 5000 | sed 's/.*/---\\n{apiVersion: v1, kind: ConfigMap, metadata: {name: c&}}/' > m.yaml",
  );
  expect(await interrupted('kubectl apply -f m.yaml')).toMatch(/^(configmap\/c\d+ created\n)+$/);
  await shell.runScript('sleep 5');
  expect((await shell.runScript('kubectl get configmap c5000')).exitCode).toBe(1);
});
