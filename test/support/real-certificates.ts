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

/** The certificates of a root CA with this path length, of a CA below it, and of a server below that one. */
export function realChain(pathLength: number): Readonly<Record<'root' | 'middle' | 'server', string>> {
  return inFolder((run, read) => {
    const request = `req -x509 -nodes -days 1 -newkey ${P256} -config /dev/null`;
    const make = (name: string, constraints: string, signer?: string) => {
      const signed = signer === undefined ? '' : `-CA ${signer}.crt -CAkey ${signer}.key`;
      run(
        `${request} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt -addext basicConstraints=${constraints} ${signed}`,
      );
      return read(`${name}.crt`);
    };
    const root = make('root', `CA:TRUE,pathlen:${pathLength}`);
    return { root, middle: make('middle', 'CA:TRUE', 'root'), server: make('server', 'CA:FALSE', 'middle') };
  });
}

/** A CA and a server's certificate, valid for a day. @param more  options for the server's certificate. @param ofCa  those for the CA's */
export function realCertificates(names: string, newKey = P256, more = '', ofCa = SIGNS): RealFiles {
  const request = `req -x509 -nodes -days 1 -newkey ${newKey}`;
  const leaf = `-addext subjectAltName=${names} -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth`;
  return inFolder((run, read) => {
    run(`${request} -subj /CN=my-ca -keyout ca.key -out ca.crt ${ofCa}`);
    run(
      `${request} -subj /C=ES/O=shop/CN=server -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key ${leaf} ${more}`,
    );
    return { ca: read('ca.crt'), caKey: read('ca.key'), certificate: read('tls.crt'), key: read('tls.key') };
  });
}

/** Runs openssl in a temporary folder, and reads the files that it writes. */
function inFolder<T>(work: (run: (words: string) => void, read: (name: string) => string) => T): T {
  const cwd = mkdtempSync(join(tmpdir(), 'certificates-'));
  try {
    return work(
      (words) => execFileSync('openssl', words.trim().split(' '), { cwd, stdio: 'pipe' }),
      (name) => readFileSync(join(cwd, name), 'utf8'),
    );
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
