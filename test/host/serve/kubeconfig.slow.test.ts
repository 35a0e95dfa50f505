import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { makeCertificates } from '../../../src/host/serve/certificate.ts';
import { type WrittenKubeconfig, writeKubeconfig } from '../../../src/host/serve/kubeconfig.ts';
import { tidyUp } from '../../../src/host/serve/serve.ts';
import { runReal } from './real-tools.ts';

const directory = mkdtempSync(join(tmpdir(), 'k8sd-config-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** No server listens on this address. */
const { authority, client } = makeCertificates('ca', { server: 'server', client: { cn: 'client' } });
const access = { ...client, ca: authority.certificate, server: 'https://127.0.0.1:1' };
const secret = Buffer.from(access.key).toString('base64');

const mine = `# do not touch
apiVersion: v1
clusters:
- cluster:
    insecure-skip-tls-verify: yes
    server: https://127.0.0.1:2
  name: work
contexts:
- context: {cluster: work, user: me}
  name: work
current-context: "work"
users:
- name: me
  user: {token: t0123}
`;

let file = '';
let count = 0;
beforeEach(() => {
  file = join(directory, `config-${count++}`);
});

const write = (path = file): WrittenKubeconfig => {
  const written = writeKubeconfig(path, access);
  if (typeof written === 'string') throw new Error(written);
  return written;
};
const kubectl = async (line: string) => {
  const { stdout, stderr } = await runReal('kubectl', line.split(' '), file);
  return stdout + stderr;
};

describe('an existing kubeconfig', () => {
  it('keeps working while the cluster is served, and afterwards no command falls through to the real cluster', async () => {
    writeFileSync(file, mine);
    const written = write();
    expect(readFileSync(file, 'utf8')).toContain('insecure-skip-tls-verify: yes\n');
    expect(await kubectl('config current-context')).toBe('k8s-descompuesto\n');
    expect(await kubectl('--context=work get pods')).toContain('127.0.0.1:2 was refused');
    expect(written.retire()).toBe('work');
    expect(readFileSync(file, 'utf8')).toBe(mine.replace('"work"', 'k8s-descompuesto'));
    expect(await kubectl('get pods')).toContain('context was not found');
    expect(await kubectl('--context=work get pods')).toContain('127.0.0.1:2 was refused');
  });

  it('keeps changes that its owner makes in the meantime', async () => {
    writeFileSync(file, mine);
    const written = write();
    await kubectl('config set-context other --cluster=work --user=me');
    await kubectl('config use-context work');
    expect(written.retire()).toBeUndefined();
    const left = readFileSync(file, 'utf8');
    expect(left).not.toContain('k8s-descompuesto');
    expect(left).not.toContain(secret);
    expect(await kubectl('config current-context')).toBe('work\n');
    expect(await kubectl('config get-contexts -o name')).toBe('other\nwork\n');
  });

  it('names the earlier context even if the process was killed', () => {
    writeFileSync(file, mine);
    write();
    expect(write().retire()).toBe('work');
  });

  it('stays a symbolic link, and keeps its permissions', () => {
    const target = `${file}.real`;
    writeFileSync(target, mine);
    chmodSync(target, 0o640);
    symlinkSync(target, file);
    write();
    expect(lstatSync(file).isSymbolicLink()).toBe(true);
    expect(readFileSync(target, 'utf8')).toContain(secret);
    expect(statSync(target).mode & 0o777).toBe(0o640);
  });

  it.each([0o644, 0o600])('has the key itself only if others cannot read it: %#', async (mode) => {
    const keyFile = `${file}.key`;
    writeFileSync(keyFile, access.key);
    writeFileSync(file, mine);
    chmodSync(file, mode);
    writeKubeconfig(file, { ...access, keyFile });
    expect(readFileSync(file, 'utf8').includes(secret)).toBe(mode === 0o600);
    expect(await kubectl('get pods')).toContain('127.0.0.1:1 was refused');
  });

  it('stays unchanged if it is not a kubeconfig', () => {
    for (const text of ['- a\n', 'kind: Pod\n', 'a: [\n']) {
      writeFileSync(file, text);
      expect(writeKubeconfig(file, access)).toContain('stays as it is');
      expect(readFileSync(file, 'utf8')).toBe(text);
    }
  });
});

describe('a new kubeconfig', () => {
  it.each(['new', 'empty'])('keeps the address but loses its keys when the cluster ends: %s file', async (kind) => {
    if (kind === 'empty') writeFileSync(file, '');
    const written = write();
    expect(readFileSync(file, 'utf8')).toContain(secret);
    written.retire();
    expect(readFileSync(file, 'utf8')).not.toContain(secret);
    expect(await kubectl('get pods')).toContain('The connection to the server 127.0.0.1:1 was refused');
  });

  it('loses its keys at the next start if its process was killed, but stays for a day', () => {
    const folder = join(directory, 'serve', '999999999');
    const own = join(directory, 'serve', String(process.pid));
    for (const each of [folder, own]) {
      mkdirSync(each, { recursive: true });
      write(join(each, 'kubeconfig'));
      writeFileSync(join(each, 'client.key'), 'KEY');
    }
    tidyUp(join(directory, 'serve'));
    expect(existsSync(join(folder, 'client.key'))).toBe(false);
    expect(readFileSync(join(folder, 'kubeconfig'), 'utf8')).toContain(access.server);
    expect(readFileSync(join(folder, 'kubeconfig'), 'utf8')).not.toContain(secret);
    expect(existsSync(join(own, 'client.key'))).toBe(true);
  });
});

it('accepts a byte order mark, and leaves a file in UTF-16 as it is', () => {
  const path = join(directory, 'from-windows');
  writeFileSync(path, `\uFEFF${mine}`);
  expect(writeKubeconfig(path, access)).toHaveProperty('retire');
  writeFileSync(path, `\uFEFF${mine}`, 'utf16le');
  expect(writeKubeconfig(path, access)).toContain('is in UTF-16');
  expect(readFileSync(path, 'utf16le')).toBe(`\uFEFF${mine}`);
});
