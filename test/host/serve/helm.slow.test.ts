import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runReal } from './real-tools.ts';
import { type ServedCluster, serveCluster, wordsOf } from './served-cluster.ts';

let cluster: ServedCluster;
beforeAll(async () => {
  cluster = await serveCluster('single');
  for (const [name, content] of Object.entries(CHART)) {
    const path = join(cluster.directory, 'shop', name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
});
afterAll(() => cluster.end());

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 0.1.0\n',
  'values.yaml': 'replicas: 1\n',
  'templates/web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}-web"}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}-web"}
spec: {selector: {app: web}, ports: [{port: 80}]}
`,
  'templates/tests/get.yaml': `apiVersion: v1
kind: Pod
metadata:
  name: "{{ .Release.Name }}-test"
  annotations: {"helm.sh/hook": test}
spec:
  restartPolicy: Never
  containers: [{name: get, image: "busybox:1.36", command: [wget, "-qO-", "{{ .Release.Name }}-web"]}]
`,
};

/** Client-side three-way merges, as in helm 3. */
const MERGE = '--server-side=false --wait --timeout 60s';
const helm = (line: string) => runReal('helm', wordsOf(line), cluster.kubeconfig, { directory: cluster.directory });

it('installs, upgrades, rolls back, tests and uninstalls a chart', async () => {
  const replicas = async () => (await cluster.kubectl('get deploy one-web -o jsonpath={.spec.replicas}')).stdout;
  expect(await helm(`install one ./shop ${MERGE}`)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('STATUS: deployed'),
  });
  expect((await helm(`upgrade one ./shop --set replicas=2 ${MERGE}`)).exitCode).toBe(0);
  expect(await replicas()).toBe('2');
  expect((await helm('test one --timeout 60s')).stdout).toMatch(/Phase:\s+Succeeded/);
  expect((await helm(`rollback one 1 ${MERGE}`)).stdout).toContain('Rollback was a success!');
  expect(await replicas()).toBe('1');
  expect((await helm('history one')).stdout.trim().split('\n')).toHaveLength(4);
  expect((await helm('uninstall one --wait --timeout 60s')).stdout).toBe('release "one" uninstalled\n');
  expect((await cluster.kubectl('get deploy,svc -l app.kubernetes.io/managed-by=Helm -o name')).stdout).toBe('');
});
