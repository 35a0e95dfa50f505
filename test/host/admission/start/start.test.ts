/** Starts our kube-apiserver and the real one with the same wrong flags or files, and compares the errors with which they exit. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findProgram } from '../../../../src/host/dev/bench/real-servers.ts';
import { makeCertificates } from '../../../../src/host/serve/certificate.ts';
import { integer } from '../../../../src/sim/lib/fields.ts';
import { createWorld } from '../../../sim/k8s/apiserver/world.ts';
import { CASES, type Case } from './cases.ts';

const program = findProgram('kube-apiserver');
const folder = mkdtempSync(join(tmpdir(), 'k8sd-start-'));
const { server, client } = makeCertificates('ca', { server: 'server', client: { cn: 'client' } });
const FILES = { 'server.crt': server.certificate, 'server.key': server.key, 'client.key': client.key };

const listen = () =>
  new Promise<Server>((resolve) => {
    const listener = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1', () => resolve(listener));
  });
/** Every case fails before the server needs etcd. */
const [etcd, spare] = [await listen(), await listen()];
const USUAL_FLAGS = [
  '--advertise-address=127.0.0.1',
  '--bind-address=127.0.0.1',
  `--secure-port=${integer(spare.address(), 'port')}`,
  `--etcd-servers=http://127.0.0.1:${integer(etcd.address(), 'port')}`,
  '--endpoint-reconciler-type=none',
  '--authorization-mode=RBAC',
  '--service-account-issuer=https://localhost',
  '--service-account-key-file=/pki/server.crt',
  '--service-account-signing-key-file=/pki/server.key',
  '--service-cluster-ip-range=10.96.0.0/12',
  '--tls-cert-file=/pki/server.crt',
  '--tls-private-key-file=/pki/server.key',
];
spare.close();
afterAll(() => {
  etcd.close();
  rmSync(folder, { recursive: true });
});

function argumentsOf({ flags }: Case): string[] {
  const words = flags.split(/\s+/);
  const nameOf = (word: string) => word.split('=')[0];
  const usual = USUAL_FLAGS.filter((flag) => !words.map(nameOf).includes(nameOf(flag)));
  return [...usual, ...words.filter((word) => word.includes('='))];
}

const filesOf = ({ file = '' }: Case) => Object.entries({ ...FILES, file });

/** The error in a log, without the places in Go's source, which change with each version. */
function errorIn(log: string): string {
  const error = /^Error: .*|"command failed" err=.*/ms.exec(log)?.[0] ?? log;
  return error.replace(/in scheme \\".*?\\"/, 'in scheme').trim();
}

function ourError(one: Case): string {
  const world = createWorld(argumentsOf(one), false);
  for (const [name, content] of filesOf(one)) world.kernel.files.writeHost('cp-1', `/pki/${name}`, content);
  world.run(0.1);
  return errorIn(world.log().join('\n'));
}

function realError(path: string, one: Case): string {
  const cache = '/tmp/scratch/apiserver/k' + Bun(JSON.stringify([one.flags, one.file])); if (existsSync(cache)) return errorIn(readFileSync(cache, 'utf8')); //CACHE
  for (const [name, content] of filesOf(one)) writeFileSync(join(folder, name), content);
  const words = argumentsOf(one).map((word) => word.replace('/pki', folder));
  const { stderr } = spawnSync(path, words, { encoding: 'utf8', timeout: 20_000, killSignal: 'SIGKILL' });
  writeFileSync(cache, stderr.replaceAll(folder, '/pki')); //CACHE
  return errorIn(stderr.replaceAll(folder, '/pki'));
}
function Bun(s: string) { let h = 0; for (const c of s) h = (h * 31 + c.charCodeAt(0)) >>> 0; return h; } //CACHE

it.each(CASES.map((one) => [one.flags.split(/\s/)[0], one.says, one] as const))('%s: %s', (_flag, says, one) => {
  const ours = ourError(one);
  if (program !== undefined) expect(ours).toBe(realError(program, one));
  expect(ours).toContain(says);
});
