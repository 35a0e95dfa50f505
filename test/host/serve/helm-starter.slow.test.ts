/** Our starter chart has templates of its own, but the real helm must render the same objects from it as from the chart that it creates itself. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { loadAll } from 'js-yaml';
import { afterAll, expect, test } from 'vitest';
import { starterChart } from '../../../src/shell/laptop/commands/helm/starter-chart.ts';
import { runReal } from './real-tools.ts';

const directory = mkdtempSync(join(tmpdir(), 'k8sd-starter-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function helm(...args: string[]): Promise<string> {
  const { stdout, stderr, exitCode } = await runReal('helm', args, join(directory, 'no-cluster'), { directory });
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 });
  return stdout;
}

await helm('create', 'shop');
for (const [path, content] of starterChart('shop')) {
  const file = join(directory, 'ours', path);
  mkdirSync(dirname(file), { recursive: true });
  // The real chart names an older nginx.
  writeFileSync(file, content.replace('appVersion: "1.27"', 'appVersion: "1.16.0"'));
}

const EVERYTHING = {
  image: { repository: 'httpd', tag: '2.4', pullPolicy: 'Always' },
  resources: { requests: { cpu: '100m' } },
  securityContext: { runAsNonRoot: true },
  volumeMounts: [{ name: 'cache', mountPath: '/cache' }],
  livenessProbe: null,
  podLabels: { team: 'web' },
  podAnnotations: { note: 'two\nlines' },
  podSecurityContext: { fsGroup: 7 },
  imagePullSecrets: [{ name: 'registry' }],
  volumes: [{ name: 'cache', emptyDir: {} }],
  affinity: { podAffinity: {} },
  nodeSelector: { disk: 'ssd' },
  tolerations: [{ operator: 'Exists' }],
  serviceAccount: { name: 'robot', automount: false, annotations: { role: 'reader' } },
  autoscaling: { enabled: true, maxReplicas: 4 },
  service: { type: 'NodePort', port: 8080 },
  ingress: {
    enabled: true,
    className: 'nginx',
    annotations: { a: 'b' },
    tls: [{ hosts: ['a.test'], secretName: 'a' }],
  },
};

test.each([
  ['shop', {}],
  ['my', EVERYTHING],
  ['my-shop', { replicaCount: 0, serviceAccount: { create: false }, ingress: { enabled: true } }],
  ['my', { nameOverride: 'store', serviceAccount: { create: false, name: 'robot' } }],
  ['my', { fullnameOverride: `${'a'.repeat(62)}-b` }],
])('the release %s with the values of case %#', async (release, values) => {
  const objectsOf = async (chart: string) =>
    loadAll(await helm('template', release, chart, '--set-json', JSON.stringify(values)));
  expect(await objectsOf('ours')).toEqual(await objectsOf('shop'));
});

test('the real helm finds no fault in it', async () => {
  expect(await helm('lint', '--strict', 'ours')).toContain('0 chart(s) failed');
});
