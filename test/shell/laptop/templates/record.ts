/** `node test/shell/laptop/templates/record.ts` asks the real helm, kubectl and prometheus (from PATH) for the answers that the recordings lack. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { runReal } from '../../../host/serve/real-tools.ts';
import { casesOf, chartWith, HELM_ARGS, helmAnswer, kubectlAnswer, POD, SERIES } from './recordings.ts';

const directory = mkdtempSync(join(tmpdir(), 'k8sd-templates-'));
const kubeconfig = join(directory, 'none');

async function askHelm(template: string): Promise<string> {
  for (const [name, text] of Object.entries(chartWith(template))) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const { stdout, stderr } = await runReal('helm', HELM_ARGS, kubeconfig, { directory, env: { TZ: 'UTC' } });
  return helmAnswer(stdout, stderr);
}

async function askKubectl(template: string): Promise<string> {
  const args = ['label', '--local', '-f', '-', 'app=web', '--overwrite', '-o', `go-template=${template}`];
  const { stdout, stderr } = await runReal('kubectl', args, kubeconfig, { stdin: JSON.stringify(POD) });
  return kubectlAnswer(stdout, stderr);
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  await once(server.close(), 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Starts a server with one rule, and waits until its alert fires or it rejects the rule. */
async function askPrometheus(template: string): Promise<string> {
  const expr = Object.entries(SERIES.labels).reduce(
    (inner, [name, value]) => `label_replace(${inner}, "${name}", "${value}", "", "")`,
    `vector(${SERIES.value})`,
  );
  const group = { name: 'g', interval: '100ms', rules: [{ alert: 'A', expr, annotations: { a: template } }] };
  writeFileSync(join(directory, 'rules'), JSON.stringify({ groups: [group] }));
  writeFileSync(join(directory, 'prometheus.yml'), 'rule_files: [rules]');
  const address = `127.0.0.1:${await freePort()}`;
  const server = spawn('prometheus', [`--web.listen-address=${address}`, '--log.format=json'], { cwd: directory });
  const closed = once(server, 'close');
  let log = '';
  server.stderr.on('data', (chunk) => {
    log += chunk;
  });
  let answer: string | undefined;
  while (answer === undefined && server.exitCode === null) {
    await setTimeout(100);
    const alerts = await fetch(`http://${address}/api/v1/alerts`).then(
      (reply) => reply.text(),
      () => '',
    );
    answer = /"annotations":\{"a":(".*?")\},"state"/.exec(alerts)?.[1];
  }
  server.kill();
  await closed;
  return answer === undefined
    ? JSON.parse(`"${/template: (?:[^"\\]|\\.)*/.exec(log)?.[0]}"`)
    : JSON.stringify(JSON.parse(answer));
}

for (const [name, ask] of Object.entries({ helm: askHelm, kubectl: askKubectl, prometheus: askPrometheus })) {
  const file = new URL(`${name}.txt`, import.meta.url);
  let recording = '';
  for (const { line, template, answer } of casesOf(readFileSync(file, 'utf8')))
    recording += `${line}\n= ${answer || (await ask(template))}\n`;
  writeFileSync(file, recording);
}
rmSync(directory, { recursive: true });
