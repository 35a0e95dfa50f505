import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createCluster } from '../../../src/host/library/create-cluster.lazy.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { absentDownload } from '../../../src/shell/laptop/network/urls/known-urls.ts';

const home = mkdtempSync(join(tmpdir(), 'k8sd-examples-'));
afterAll(() => rmSync(home, { recursive: true }));

const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`;

function checkout(name: string): string {
  const root = join(home, name);
  for (const [path, text] of Object.entries({
    'content/en/examples/pods/simple-pod.yaml': configMap('newer'),
    'content/en/examples/shop/a.yaml': configMap('english'),
    'content/es/examples/shop/a.yaml': configMap('spanish'),
    'content/en/private.txt': 'private\n',
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  symlinkSync('../private.txt', join(root, 'content/en/examples/link.txt'));
  return root;
}

const website = checkout('website');

async function type(words: readonly string[], environment: Record<string, string> = {}) {
  let out = '';
  const write = (text: string) => {
    out += text;
  };
  const status = await runWords(words, {
    platform: createNodePlatform({}),
    environment: { XDG_STATE_HOME: home, ...environment },
    stdin: { isTTY: false },
    stdout: { isTTY: false, write },
    stderr: { write },
  });
  return { status, out };
}

const shell = (script: string, folder = website) => type(['shell', '--examples', folder, '-c', script]);
const URL = 'https://k8s.io/examples/shop/a.yaml';

test.each(['', 'content/en', 'content/en/examples'])('--examples takes the folder %j of a checkout', async (below) => {
  const script = `kubectl apply -f ${URL} -f https://kubernetes.io/es/examples/shop/a.yaml`;
  expect((await shell(script, join(website, below))).out).toBe(
    'configmap/english created\nconfigmap/spanish created\n',
  );
});

test('curl, wget and kustomizations read it too, also on a node', async () => {
  const { out } = await shell(`
    curl -s http://k8s.io/examples/shop/a.yaml
    ssh node-1 wget -qO- https://raw.githubusercontent.com/kubernetes/website/main/content/es/examples/shop/a.yaml
    echo 'resources: [${URL}]' > kustomization.yaml; kubectl create -k .`);
  expect(out).toBe(`${configMap('english')}${configMap('spanish')}configmap/english created\n`);
});

test('the checkout wins over a built-in file, and the others stay', async () => {
  const files = ['pods/simple-pod.yaml', 'security/podsecurity-baseline.yaml'];
  const { out } = await shell(files.map((file) => `kubectl create -f https://k8s.io/examples/${file}`).join(';'));
  expect(out).toBe('configmap/newer created\nnamespace/my-baseline-namespace created\n');
});

test.each(['shop/b.yaml', 'shop', '../private.txt', '%2e%2e/private.txt', 'link.txt'])(
  '%s is no example',
  async (path) => {
    const { status, out } = await shell(`kubectl apply -f https://k8s.io/examples/${path}`);
    expect(status).toBe(64);
    expect(out).toContain(`There is no file ${decodeURIComponent(path)} in `);
  },
);

test('a wrong folder gets one sentence that names its origin', async () => {
  expect(await shell('true', join(home, 'none'))).toEqual({
    status: 2,
    out: `k8s-descompuesto: --examples ${join(home, 'none')}: there is no such folder.\n`,
  });
  expect((await type(['shell', '-c', 'true'], { K8SD_EXAMPLES: home })).out).toContain(
    `K8SD_EXAMPLES=${home}: it is not a checkout`,
  );
  expect((await type(['doctor'], { K8SD_EXAMPLES: home })).status).toBe(1);
  expect((await type(['doctor'], { K8SD_EXAMPLES: website })).out).toMatch(/ok +examples .*examples\n/);
});

test('an address is decoded, and still does not lead out of the folder', async () => {
  writeFileSync(
    join(website, 'content/en/examples/shop/a ñ.yaml'),
    '\uFEFFapiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: spaced\r\n',
  );
  const outside = ['%2e%2e%2fprivate.txt', 'a%00', '%zz'].map(
    (path) => `curl -s https://k8s.io/examples/${path} 2>/dev/null; echo $?`,
  );
  const { out } = await shell(`kubectl apply -f https://k8s.io/examples/shop/a%20%C3%B1.yaml; ${outside.join(';')}`);
  expect(out).toMatch(/^configmap\/spaced created\n(Simulator limit .* There is no file .*\n64\n){3}$/);
});

test('a file arrives byte for byte', async () => {
  const bytes = Uint8Array.from({ length: 3_000 }, (_, i) => [0xff, 0xfe, 13, 10][i] ?? (i * i + (i >> 3)) % 256);
  writeFileSync(join(website, 'content/en/examples/blob'), bytes);
  const { out } = await shell('curl -sLO https://k8s.io/examples/blob; sha256sum blob');
  expect(out).toBe(`${createHash('sha256').update(bytes).digest('hex')}  blob\n`);
});

test('the refusal names the way out', async () => {
  for (const K8SD_LANG of ['en', 'es'])
    expect((await type(['shell', '-c', `curl ${URL}`], { K8SD_LANG })).out).toMatch(
      /^not simulated: .*git clone.*--examples.*K8SD_EXAMPLES/s,
    );
  expect(absentDownload(URL, { examples: 'browser', language: () => 'en' })).toContain('`nano a.yaml`');
});

test('a session replays without the folder', async () => {
  const [gone, state] = [checkout('gone'), join(home, 'saved.session')];
  await type(['shell', '--state', state, '-c', `kubectl apply -f ${URL}; curl -sO ${URL}`], { K8SD_EXAMPLES: gone });
  rmSync(gone, { recursive: true });
  expect((await type(['replay', state])).status).toBe(0);
  expect((await type(['shell', '--state', state, '-c', 'kubectl get -f a.yaml -o name'])).out).toBe(
    'configmap/english\n',
  );
});

test('the library reads K8SD_EXAMPLES', async () => {
  vi.stubEnv('K8SD_EXAMPLES', website);
  const cluster = await createCluster();
  expect((await cluster.run(`curl -s ${URL}`)).stdout).toBe(configMap('english'));
  await cluster.close();
  vi.unstubAllEnvs();
});
