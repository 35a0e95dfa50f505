/** Keys and certificates from the machine's own openssl. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '../../src/host/nodejs/find-program.ts';

export const hasOpenssl = findProgram('openssl') !== undefined;

export function openssl(words: string, input = ''): string {
  return execFileSync('openssl', words.split(' '), { input, encoding: 'utf8', stdio: 'pipe' });
}

export interface RealFiles {
  readonly ca: string;
  readonly caKey: string;
  readonly certificate: string;
  readonly key: string;
}

export const P256 = 'ec -pkeyopt ec_paramgen_curve:P-256';

const SIGNS = '-addext keyUsage=critical,keyCertSign,cRLSign';

/** A CA and a server's certificate, valid for a day. @param more  options for the server's certificate. @param ofCa  those for the CA's */
export function realCertificates(names: string, newKey = P256, more = '', ofCa = SIGNS): RealFiles {
  const cwd = mkdtempSync(join(tmpdir(), 'certificates-'));
  const request = `req -x509 -nodes -days 1 -newkey ${newKey}`;
  const leaf = `-addext subjectAltName=${names} -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth`;
  const run = (words: string) => execFileSync('openssl', words.trim().split(' '), { cwd, stdio: 'pipe' });
  const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
  try {
    run(`${request} -subj /CN=my-ca -keyout ca.key -out ca.crt ${ofCa}`);
    run(
      `${request} -subj /C=ES/O=shop/CN=server -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key ${leaf} ${more}`,
    );
    return { ca: read('ca.crt'), caKey: read('ca.key'), certificate: read('tls.crt'), key: read('tls.key') };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
