/** `node test/sim/libraries/record.ts [TOPIC…]` rewrites the answers with the real kubectl, helm and kube-apiserver. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';
import { writeKubeconfig } from '../../../src/host/serve/kubeconfig.ts';
import { runReal } from '../../host/serve/real-tools.ts';
import { answerOf, fileOf, type Programs, prepare, recorded, TOPICS } from './topics.ts';

const server = await startRealApiServer();
if (typeof server === 'string') throw new Error(server);
const directory = mkdtempSync(join(tmpdir(), 'record-'));
const kubeconfig = join(directory, 'kubeconfig');

async function run(tool: 'kubectl' | 'helm', args: string[], stdin = '') {
  const env = { HOME: directory };
  const { stdout, stderr, exitCode } = await runReal(tool, args, kubeconfig, { stdin, directory, env });
  return { out: stdout, err: stderr, code: exitCode };
}

const real: Programs = {
  kubectl: (args, stdin) => run('kubectl', args, stdin),
  helm: (args, files) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), text);
    }
    return run('helm', args);
  },
};

try {
  const { ca, cert: certificate, key } = server.tls;
  writeKubeconfig(kubeconfig, { server: server.url, ca, certificate, key });
  await prepare(real);
  const wanted = process.argv.slice(2);
  for (const [topic, ask] of Object.entries(TOPICS)) {
    if (wanted.length > 0 && !wanted.includes(topic)) continue;
    const lines = readFileSync(fileOf(topic), 'utf8').split('\n', 1);
    for (const { question } of recorded(topic))
      lines.push(JSON.stringify(question), `  ${answerOf(await ask(real, question))}`);
    writeFileSync(fileOf(topic), `${lines.join('\n')}\n`);
  }
} finally {
  server.end();
  rmSync(directory, { recursive: true });
}
