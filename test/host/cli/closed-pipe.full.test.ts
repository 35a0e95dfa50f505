/** The exit status of the built program when nobody reads its output, as after `| head -1`. */
import { afterAll, describe, expect, test } from 'vitest';
import { removeTemporaryFolder, run } from '../../support/run-line.ts';

afterAll(removeTemporaryFolder);

const manifest = (name: string) => `echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}' >a.yaml;`;

describe.concurrent('after a closed pipe', () => {
  test.each([
    [`${manifest('Bad_')} k8s-descompuesto check -f a.yaml`, 1],
    [`${manifest('Bad_')} k8s-descompuesto check -f a.yaml -o junit`, 1],
    [`${manifest('good')} k8s-descompuesto check -f a.yaml -o json`, 0],
    ['k8s-descompuesto check 2>&1', 2],
    ['k8s-descompuesto lessons --lessons nosuch', 1],
    ['k8s-descompuesto verify nosuch --lessons nosuch --json', 1],
    ["k8s-descompuesto shell -c 'kubectl get nodes; sleep 1; kubectl get nodes; exit 3'", 3],
    ["k8s-descompuesto shell -c 'while true; do kubectl get pods -A; done'", 141],
    ['k8s-descompuesto --help', 0],
  ])('%s ends with %i', async (line, status) => {
    expect((await run(`${line} | true`)).status).toBe(status);
  });

  test('a session is still saved', async () => {
    const { out } =
      await run(`k8s-descompuesto shell --state s -c 'echo a; sleep 1; kubectl create namespace kept' | true
      k8s-descompuesto shell --state s -c 'kubectl get namespace kept -o name'`);
    expect(out).toBe('namespace/kept\n');
  });
});
