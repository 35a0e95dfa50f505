/** Starts our kube-apiserver and the real one with the same wrong flags or files, and compares the errors with which they exit. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { freePort, startRealEtcd } from '../../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../../src/host/nodejs/find-program.ts';
import { makeCertificates } from '../../../../src/host/serve/certificate.ts';
import { createWorld } from '../../../sim/k8s/apiserver/world.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { CASES, type Case } from './cases.ts';

const program = findProgram('kube-apiserver');
const folder = mkdtempSync(join(tmpdir(), 'k8sd-start-'));
const { server, client } = makeCertificates('ca', { server: 'server', client: { cn: 'client' } });
const etcd = await startRealEtcd();
const { ca, cert, key } = etcd?.tls ?? { ca: server.certificate, cert: client.certificate, key: client.key };
const FILES = {
  'server.crt': server.certificate,
  'server.key': server.key,
  'etcd.ca': ca,
  'etcd.crt': cert,
  'etcd.key': key,
};
const USUAL_FLAGS = [
  '--advertise-address=127.0.0.1',
  '--bind-address=127.0.0.1',
  `--secure-port=${await freePort()}`,
  `--etcd-servers=${etcd?.url ?? 'https://127.0.0.1:2379'}`,
  '--etcd-cafile=/pki/etcd.ca',
  '--etcd-certfile=/pki/etcd.crt',
  '--etcd-keyfile=/pki/etcd.key',
  '--endpoint-reconciler-type=none',
  '--authorization-mode=RBAC',
  '--service-account-issuer=https://localhost',
  '--service-account-key-file=/pki/server.crt',
  '--service-account-signing-key-file=/pki/server.key',
  '--service-cluster-ip-range=10.96.0.0/12',
  '--tls-cert-file=/pki/server.crt',
  '--tls-private-key-file=/pki/server.key',
];
afterAll(() => {
  etcd?.end();
  rmSync(folder, { recursive: true });
});

function argumentsOf({ flags }: Case): string[] {
  const words = flags.split(/\s+/);
  const nameOf = (word: string) => word.split('=')[0];
  const usual = USUAL_FLAGS.filter((flag) => !words.map(nameOf).includes(nameOf(flag)));
  return [...usual, ...words.filter((word) => word.includes('='))];
}

const filesOf = ({ file = '' }: Case) => Object.entries({ ...FILES, file });

/** The error in a log, without places in Go's source, the names of its structs, and what other goroutines log before the process ends. */
function errorIn(log: string): string {
  const error = /^Error: .*|"command failed" err=.*|(?<=^F\d{4} [^\]]*\] )[^\n]*/ms.exec(log)?.[0] ?? log;
  return error
    .replace(/\n[IW]\d{4} [\d:.]+ .*/g, '')
    .replace(/in scheme \\".*?\\"/, 'in scheme')
    .replace(/struct field \w+/, 'struct field ')
    .trim();
}

function ourError(one: Case): string {
  const world = createWorld(argumentsOf(one), false);
  for (const [name, content] of filesOf(one)) world.kernel.files.writeHost('cp-1', `/pki/${name}`, content);
  world.run(0.1);
  return errorIn(world.log().join('\n'));
}

function realError(path: string, one: Case): string {
  for (const [name, content] of filesOf(one)) writeFileSync(join(folder, name), content);
  const words = argumentsOf(one).map((word) => word.replace('/pki', folder));
  const { stderr } = spawnSync(path, words, { encoding: 'utf8', timeout: 20_000, killSignal: 'SIGKILL' });
  return errorIn(stderr.replaceAll(folder, '/pki'));
}

const cases = sweep(CASES, oneIn(4));

it.each(cases.map((one) => [one.flags.split(/\s/)[0], one.says, one] as const))('%s: %s', (_flag, says, one) => {
  const ours = ourError(one);
  if (program && etcd) expect(ours).toBe(realError(program, one).replace(...(one.reword ?? ['', ''])));
  expect(ours).toContain(says);
});
