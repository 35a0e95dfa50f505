/** Reads the certificates and keys that the flags of kube-apiserver name. A text as result is the real server's error. */
import type { Io } from '../../../kernel/io.ts';
import { addressAt, parseCidr } from '../../../lib/address.ts';
import {
  checkKeyPair,
  parseCertificates,
  privateKeyIdOf,
  publicKeyIdsOf,
  signingKeyOf,
} from '../../../lib/certificates/certificate.ts';
import { publicKeyOf } from '../../../lib/certificates/real-keys.ts';
import { selfSigned } from '../../api/certificates/self-signed.ts';
import { publishedKeys } from '../../api/certificates/service-account-token.ts';
import { klog } from '../../client/klog.ts';
import type { Credentials, Server } from '../memory.ts';
import type { ServerOptions } from './options.ts';

const missing = (path: string) => `open ${path}: no such file or directory`;

/** @source staging/src/k8s.io/apiserver/pkg/server/options/serving.go (MaybeDefaultWithSelfSignedCerts) */
export function ensureServingCertificate(io: Io, options: ServerOptions): void {
  const { signsItself, tlsCertFile, tlsKeyFile, advertiseAddress, serviceClusterIpRanges } = options;
  if (!signsItself || io.readFile(tlsCertFile) !== undefined) return;
  const serviceIp = serviceClusterIpRanges.flatMap((range) => parseCidr(range) ?? []).map((cidr) => addressAt(cidr, 1));
  const names = ['kubernetes.default.svc', 'kubernetes.default', 'kubernetes', 'localhost', ...serviceIp.slice(0, 1)];
  const made = selfSigned([advertiseAddress, ...names], io.wallMs(), () => io.random());
  io.writeFile(tlsCertFile, made.certificate + made.authority);
  io.writeFile(tlsKeyFile, made.key);
  klog(io, 'I', 'serving.go:380', `Generated self-signed cert (${tlsCertFile}, ${tlsKeyFile})`);
}

export function readCredentials({ io }: Server, options: ServerOptions): Omit<Credentials, 'etcdTls'> | string {
  const wrong = authorityProblem(io, options.clientCaFile, 'client-ca-bundle');
  if (wrong !== undefined) return wrong;
  const read = (path: string) => (path === '' ? undefined : io.readFile(path));
  const clientCa = read(options.clientCaFile) ?? '';
  const serviceAccountKeys: string[] = [];
  for (const path of options.serviceAccountKeyFiles) {
    const pem = io.readFile(path);
    if (pem === undefined) return missing(path);
    const ids = publicKeyIdsOf(pem);
    if (publishedKeys(ids).length === 0)
      return `error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`;
    serviceAccountKeys.push(...ids);
  }
  const signingKey = io.readFile(options.serviceAccountSigningKeyFile);
  if (signingKey === undefined)
    return `failed to parse service-account-issuer-key-file: ${missing(options.serviceAccountSigningKeyFile)}`;
  if (signingKeyOf(signingKey) === undefined) {
    if (publicKeyOf(privateKeyIdOf(signingKey) ?? '')?.type === 'Ed25519')
      return 'failed to build token generator: unknown private key type ed25519.PrivateKey, must be *rsa.PrivateKey, *ecdsa.PrivateKey, or jose.OpaqueSigner';
    return `failed to parse service-account-issuer-key-file: error reading private key file ${options.serviceAccountSigningKeyFile}: data does not contain a valid RSA or ECDSA private key`;
  }
  const [servingCertificate, servingKey] = [io.readFile(options.tlsCertFile), io.readFile(options.tlsKeyFile)];
  if (servingCertificate === undefined) return missing(options.tlsCertFile);
  if (servingKey === undefined) return missing(options.tlsKeyFile);
  const mismatch = checkKeyPair(servingCertificate, servingKey);
  if (mismatch !== undefined) return mismatch;
  const kubeletTls = {
    ca: read(options.kubeletCaFile),
    certificate: read(options.kubeletCertFile),
    key: read(options.kubeletKeyFile),
    insecureSkipVerify: options.kubeletCaFile === '',
  };
  const proxyClient = { certificate: read(options.proxyCertFile), key: read(options.proxyKeyFile) };
  if (options.proxyCertFile !== '' && proxyClient.certificate === undefined) return missing(options.proxyCertFile);
  if (options.proxyCertFile !== '' && options.proxyKeyFile !== '' && proxyClient.key === undefined)
    return missing(options.proxyKeyFile);
  const tokenKeys = { serviceAccountKeys, publicTokenKeys: publishedKeys(serviceAccountKeys), signingKey };
  return { clientCa, servingCertificate, servingKey, ...tokenKeys, kubeletTls, proxyClient };
}

export function readEtcdTls({ io }: Server, options: ServerOptions): Credentials['etcdTls'] | string {
  const { etcdCaFile, etcdCertFile, etcdKeyFile } = options;
  if (etcdCaFile === '' && etcdCertFile === '' && etcdKeyFile === '') return undefined;
  for (const path of [etcdCertFile, etcdKeyFile, etcdCaFile]) {
    if (path !== '' && io.readFile(path) === undefined) return missing(path);
  }
  const read = (path: string) => (path === '' ? undefined : io.readFile(path));
  const certificate = read(etcdCertFile);
  const key = read(etcdKeyFile);
  if (certificate !== undefined && key !== undefined) {
    const error = checkKeyPair(certificate, key);
    if (error !== undefined) return error;
  }
  return options.isEtcdPlain ? undefined : { ca: read(etcdCaFile), certificate, key, isStrict: true };
}

/** @param purpose  the real server's name for this bundle */
export function authorityProblem(io: Io, path: string, purpose: string): string | undefined {
  if (path === '') return undefined;
  const pem = io.readFile(path);
  if (pem === undefined) return missing(path);
  if (parseCertificates(pem).length > 0) return undefined;
  return `error loading CA bundle for "${purpose}::${path}": data does not contain any valid RSA or ECDSA certificates`;
}

export function kubeletFileProblem({ me: { options }, io }: Server): string | undefined {
  const paths = [options.kubeletCaFile, options.kubeletCertFile, options.kubeletKeyFile];
  const lost = paths.find((path) => path !== '' && io.readFile(path) === undefined);
  return lost && `problem initializing API group "": ${missing(lost)}`;
}
