/**
 * How a machine that joins finds its cluster, and knows that it is the right one: by a bootstrap token and the hash of the CA.
 * @source cmd/kubeadm/app/discovery/token/token.go
 */

import { detachedSignature } from '../../../../../sim/k8s/api/certificates/cluster-info-signature.ts';
import { fieldErrorText, invalid } from '../../../../../sim/k8s/api/field-error.ts';
import { KubectlError, RawExit } from '../../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../../sim/k8s/kubectl/flags.ts';
import { decodeBase64 } from '../../../../../sim/lib/base64.ts';
import { parseCertificates, publicKeyHash } from '../../../../../sim/lib/certificates/certificate.ts';
import { text } from '../../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import type { CommandIo } from '../../../context/command.ts';
import { clientTo, readConfigMap } from '../cluster-client.ts';

const TOKEN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/;
const TIMEOUT_MS = 300_000;
const RETRY_MS = 5_000;

export interface DiscoveredCluster {
  /** URL of the API. */
  readonly server: string;
  readonly ca: string;
}

/** @source cmd/kubeadm/app/apis/kubeadm/validation/validation.go (ValidateDiscovery) */
export function discoveryProblems(
  flags: Flags,
  endpoint: string | undefined,
  token: string,
  ownToken: string,
): string[] {
  if (endpoint === undefined) return [fieldErrorText(invalid('discovery', '', 'bootstrapToken or file must be set'))];
  const errors = [];
  const isPinned = flags.list('discovery-token-ca-cert-hash').length > 0;
  if (!isPinned && !flags.is('discovery-token-unsafe-skip-ca-verification')) {
    const detail =
      'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue';
    errors.push(invalid('discovery.bootstrapToken.caCertHashes', '', detail));
  }
  if (!TOKEN.test(token))
    errors.push(invalid('discovery.bootstrapToken.token', token, 'the bootstrap token is invalid'));
  if (!/:\d*$/.test(endpoint)) {
    const detail = `address ${endpoint}: missing port in address`;
    errors.push(invalid('discovery.bootstrapToken.apiServerEndpoint', endpoint, detail));
  }
  if (!TOKEN.test(ownToken))
    errors.push(invalid('discovery.tlsBootstrapToken', ownToken, 'the bootstrap token is invalid'));
  return errors.map(fieldErrorText);
}

/** Reads the public ConfigMap cluster-info, and trusts it if the token has signed it and the CA has one of the given hashes. */
export async function discover(
  flags: Flags,
  io: CommandIo,
  endpoint: string,
  token: string,
): Promise<DiscoveredCluster> {
  const [id = '', secret = ''] = token.split('.');
  const signature = `jws-kubeconfig-${id}`;
  const untilMs = io.gateway.now(io.host) + TIMEOUT_MS;
  for (;;) {
    const target = { server: `https://${endpoint}`, insecureSkipTlsVerify: true };
    let problem = `could not find a JWS signature in the cluster-info ConfigMap for token ID ${goQuote(id)}`;
    const data = await readConfigMap(io, clientTo(io, target), 'cluster-info', 'kube-public').catch(
      (error: unknown) => {
        if (!(error instanceof KubectlError)) throw error;
        problem = `failed to request the cluster-info ConfigMap: ${error.message}`;
        return {} as JsonObject;
      },
    );
    if (typeof data[signature] === 'string') {
      const kubeconfig = text(data, 'kubeconfig');
      if (detachedSignature(kubeconfig, id, secret) !== data[signature])
        throw new KubectlError(
          "failed to verify JWS signature of received cluster info object, can't trust this API Server",
        );
      return trusted(kubeconfig, flags.list('discovery-token-ca-cert-hash'));
    }
    if (io.gateway.now(io.host) >= untilMs) throw new KubectlError(problem);
    await io.gateway.sleep(RETRY_MS, io.signal);
    if (io.signal.aborted) throw new RawExit('', 130);
  }
}

function trusted(kubeconfig: string, pins: readonly string[]): DiscoveredCluster {
  const server = /server: (\S+)/.exec(kubeconfig)?.[1] ?? '';
  const ca = decodeBase64(/certificate-authority-data: (\S+)/.exec(kubeconfig)?.[1] ?? '') ?? '';
  for (const pin of pins) {
    const [format = '', value] = pin.split(':');
    if (value === undefined)
      throw new KubectlError(
        'invalid discovery token CA certificate hash: invalid hash, expected "format:hex-value". Known format(s) are: sha256',
      );
    if (format.toLowerCase() !== 'sha256')
      throw new KubectlError(
        `invalid discovery token CA certificate hash: unknown hash format ${goQuote(format)}. Known format(s) are: sha256`,
      );
    if (value.length !== 64)
      throw new KubectlError(
        `invalid discovery token CA certificate hash: invalid hash ${goQuote(pin)}, expected a 32 byte SHA-256 hash, found ${Math.floor(value.length / 2)} bytes`,
      );
  }
  const hashes = parseCertificates(ca).map(({ keyId }) => `sha256:${publicKeyHash(keyId)}`);
  if (pins.length > 0 && !hashes.some((hash) => pins.some((pin) => pin.toLowerCase() === hash)))
    throw new KubectlError(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys ${goQuote(hashes.join(':'))} are pinned`,
    );
  return { server, ca };
}
