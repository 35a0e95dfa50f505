/** The file for `kubeadm join --config`: a JoinConfiguration says the same as the flags. */

import type { ExtraArgs } from '../../../../../sim/cluster/bootstrap/configuration.ts';
import { has, objects, record, text, texts } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { argsOf } from '../options.ts';

/** @returns the arguments of `kubeadm join` that stand for the file */
export function joinArguments(document: JsonObject): string[] {
  const discovery = record(document, 'discovery', 'bootstrapToken');
  const registration = record(document, 'nodeRegistration');
  const controlPlane = record(document, 'controlPlane');
  const endpoint = record(controlPlane, 'localAPIEndpoint');
  const token = text(discovery, 'token');
  const values: Readonly<Record<string, string>> = {
    'discovery-token': token,
    'tls-bootstrap-token': text(document, 'discovery', 'tlsBootstrapToken') || token,
    'discovery-token-ca-cert-hash': texts(discovery, 'caCertHashes').join(','),
    'discovery-token-unsafe-skip-ca-verification': discovery['unsafeSkipCAVerification'] === true ? 'true' : '',
    'node-name': text(registration, 'name'),
    'ignore-preflight-errors': texts(registration, 'ignorePreflightErrors').join(','),
    'skip-phases': texts(document, 'skipPhases').join(','),
    patches: text(document, 'patches', 'directory'),
    'dry-run': document['dryRun'] === true ? 'true' : '',
    'control-plane': has(document, 'controlPlane') ? 'true' : '',
    'certificate-key': text(controlPlane, 'certificateKey'),
    'apiserver-advertise-address': text(endpoint, 'advertiseAddress'),
    'apiserver-bind-port': endpoint['bindPort'] === undefined ? '' : String(endpoint['bindPort']),
  };
  const server = text(discovery, 'apiServerEndpoint');
  const flags = Object.entries(values).flatMap(([name, value]) => (value === '' ? [] : [`--${name}=${value}`]));
  return server === '' ? flags : [server, ...flags];
}

/** Flags of the kubelet that the file adds. Workers register with their taints; control planes get theirs from kubeadm. */
export function kubeletArguments(document: JsonObject): ExtraArgs {
  const registration = record(document, 'nodeRegistration');
  const taints = objects(registration, 'taints').map(
    (taint) => `${text(taint, 'key')}=${text(taint, 'value')}:${text(taint, 'effect')}`,
  );
  return {
    ...(taints.length > 0 && { 'register-with-taints': taints.join(',') }),
    ...argsOf(registration['kubeletExtraArgs']),
  };
}
