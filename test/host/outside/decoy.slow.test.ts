/** A decoy on loopback stands for the user's real cluster. Real clients reach it on their own, but never as our child. */
import { exec } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../support/folders.ts';
import { findPython, hasJava } from '../../support/tools.ts';
import { unpacked } from '../serve/real-tools.ts';
import { PATH, patiently, start } from './children.ts';

const python = findPython();
const kubectl = `"${unpacked('kubectl')}" get --raw /api/v1/nodes`;
const run = promisify(exec);

/** Each program asks by default loading, by ~/.kube/config, and as in a pod if the variables say that it is in one. */
const folder = folderWith({
  token: 'made-up',
  'ask.py': `
import os
from kubernetes import client, config
from kubernetes.config.incluster_config import InClusterConfigLoader
def ask(): print(client.CoreV1Api().list_node().kind)
config.load_kube_config(); ask()
config.load_kube_config(os.path.expanduser('~/.kube/config')); ask()
try: InClusterConfigLoader('token', 'token').load_and_set()
except config.ConfigException: exit()
settings = client.Configuration.get_default_copy()
settings.host = settings.host.replace('https', 'http')
client.Configuration.set_default(settings); ask()`,
  'ask.mjs': `
import { homedir } from 'node:os';
import { CoreV1Api, KubeConfig } from ${JSON.stringify(createRequire(import.meta.url).resolve('@kubernetes/client-node'))};
const config = new KubeConfig();
const ask = async () => console.log((await config.makeApiClient(CoreV1Api).listNode()).kind);
config.loadFromDefault(); await ask();
config.loadFromFile(homedir() + '/.kube/config'); await ask();
const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
if (host) {
  config.loadFromClusterAndUser({ name: 'c', server: 'http://' + host + ':' + port, skipTLSVerify: true }, { name: 'u' });
  await ask();
}`,
  'ask.sh': `
${kubectl}
env -u KUBECONFIG ${kubectl}
[ -z "$KUBERNETES_SERVICE_HOST" ] || ${kubectl} --server "http://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"`,
});

/** Answers every request with an empty list whose kind is `name`. */
async function startServer(name: string) {
  const seen = { connections: 0 };
  const server = createServer((_, response) =>
    response.setHeader('content-type', 'application/json').end(JSON.stringify({ kind: name, items: [] })),
  );
  server.on('connection', () => seen.connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = server.address();
  const port = String(typeof address === 'object' && address?.port);
  const config = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server: `http://127.0.0.1:${port}`, 'insecure-skip-tls-verify': true } }],
    users: [{ name, user: {} }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  });
  return { seen, port, config, kubeconfig: join(folderWith({ config }), 'config') };
}

it.for([
  ["Python's client", python && `${python} ask.py`],
  ["JavaScript's client", 'node ask.mjs'],
  ['kubectl', 'sh ask.sh'],
])('%s reaches only the trial', async ([, line], { skip }) => {
  if (line === undefined) return skip();
  const [decoy, trial] = [await startServer('decoy'), await startServer('trial')];
  const environment = {
    PATH,
    HOME: folderWith({ '.kube/config': decoy.config }),
    KUBECONFIG: decoy.kubeconfig,
    KUBERNETES_MASTER: `http://127.0.0.1:${decoy.port}`,
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
    KUBERNETES_SERVICE_PORT: decoy.port,
  };
  const { stdout, stderr } = await start(line, { folder, environment, kubeconfig: trial.kubeconfig }).ended;
  expect(stdout.match(/decoy|trial/g), stderr).toEqual(['trial', 'trial']);
  expect(decoy.seen.connections).toBe(0);

  const control = await run(line, { cwd: folder, env: environment });
  expect(control.stdout.match(/decoy|trial/g)).toEqual(['decoy', 'decoy', 'decoy']);
});

it.skipIf(!python)("Python finds the user's packages, and prints at once", async () => {
  const environment = { PATH, HOME: folderWith() };
  await run(`site=$(${python} -m site --user-site); mkdir -p "$site"; echo 'print("found")' > "$site/mine.py"`, {
    env: environment,
  });
  const { seen } = start(`${python} -c 'import mine, time; time.sleep(100)'`, { environment });
  await expect.poll(() => seen.stdout, patiently).toBe('found\n');
});

it.skipIf(!hasJava())("Java's user.home is the program's home", async () => {
  const { stdout, stderr } = await start('echo ~; java -XshowSettings:properties -version').ended;
  expect(stderr).toContain(`user.home = ${stdout}`);
});
