/**
 * The files that kubeadm writes on its machine, with the lines that it prints.
 * @source cmd/kubeadm/app/phases/{certs/certs.go,kubeconfig/kubeconfig.go,kubelet/*.go}
 */

import {
  type ClusterConfiguration,
  type ControlPlaneNode,
  type ExtraArgs,
  listOfArgs,
} from '../../../../sim/cluster/bootstrap/configuration.ts';
import {
  type ClusterPki,
  clusterPki,
  type KeySource,
  keyPair,
  type LeafCertificate,
  leafCertificates,
  PKI,
} from '../../../../sim/cluster/bootstrap/pki.ts';
import { MANIFESTS } from '../../../../sim/cluster/bootstrap/static-pods.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { nextFloat, randomStream } from '../../../../sim/kernel/random.ts';
import type { Authority } from '../../../../sim/lib/certificates/certificate.ts';
import { newKeyId, parseCertificates, tokenKeyPair } from '../../../../sim/lib/certificates/certificate.ts';
import { compareText } from '../../../../sim/lib/fields.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { notSimulatedError } from './options.ts';
import type { Patcher } from './patches.ts';

/** Where kubeadm writes. A dry run has one temporary directory for everything. */
export interface Directories {
  readonly pki: string;
  readonly kubeconfigs: string;
  readonly manifests: string;
  readonly kubelet: string;
}

export const REAL_DIRECTORIES: Directories = {
  pki: PKI,
  kubeconfigs: '/etc/kubernetes',
  manifests: MANIFESTS,
  kubelet: '/var/lib/kubelet',
};
const RUNTIME = 'containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock';

export function writeFile(io: CommandIo, path: string, content: string): void {
  const result = io.gateway.inject({ type: 'write-file', host: io.host, path, content, by: 'kubeadm' });
  if (!result.ok) throw new KubectlError(`couldn't save ${path} to disk: ${result.error}`);
}

/** Keys depend on the time, so that every run of kubeadm makes new ones. */
export function keySource(
  io: CommandIo,
  { validityMs, caValidityMs }: Pick<KeySource, 'validityMs' | 'caValidityMs'>,
): KeySource {
  return { name: `${io.host}/${io.gateway.world.now}`, startMs: io.gateway.now(io.host), validityMs, caValidityMs };
}

const AUTHORITIES = [
  { pki: 'ca', path: 'ca', phase: 'ca' },
  { pki: 'frontProxyCa', path: 'front-proxy-ca', phase: 'front-proxy-ca' },
  { pki: 'etcdCa', path: 'etcd/ca', phase: 'etcd-ca' },
] as const;

export interface CertificatePhase {
  /** `etcd-server` */
  readonly name: string;
  readonly about: string;
  make(io: CommandIo, keys: KeySource, cluster: ClusterConfiguration, node: ControlPlaneNode, directory: string): void;
}

/** The phases below `certs`, in kubeadm's order: each CA comes before the certificates that it signs. */
export function certificatePhases(): CertificatePhase[] {
  const leaves = leafCertificates(
    { controlPlaneEndpoint: '', dnsDomain: '', serviceSubnet: '10.96.0.0/12', certSans: [] },
    { name: '', ip: '' },
  );
  return [
    ...AUTHORITIES.flatMap((authority): CertificatePhase[] => [
      {
        name: authority.phase,
        about: `Generate the self-signed CA ${authority.path}`,
        make: (io, keys, _cluster, _node, directory) => makeAuthority(io, keys, authority, directory),
      },
      ...leaves
        .filter(({ ca }) => ca === authority.pki)
        .map(
          ({ name }): CertificatePhase => ({
            name: name.replace('/', '-'),
            about: `Generate the certificate ${name}`,
            make: (io, keys, cluster, node, directory) =>
              makeLeaf(
                io,
                keys,
                leafCertificates(cluster, node).find((leaf) => leaf.name === name)!,
                node.name,
                directory,
              ),
          }),
        ),
    ]),
    {
      name: 'sa',
      about: 'Generate a private key for signing service account tokens along with its public key',
      make: (io, keys, _cluster, _node, directory) => makeAccountKey(io, keys, directory),
    },
  ];
}

/** CAs and keys on this machine. A missing private key is ''. @param directory  has those that a dry run has added */
export function pkiOf(io: CommandIo, directory = PKI): ClusterPki {
  const { files } = machineOf(io);
  const read = (name: string) => (files.get(`${PKI}/${name}`) ?? files.get(`${directory}/${name}`))?.content ?? '';
  const authority = (name: string): Authority => ({ certificate: read(`${name}.crt`), key: read(`${name}.key`) });
  return {
    ca: authority('ca'),
    etcdCa: authority('etcd/ca'),
    frontProxyCa: authority('front-proxy-ca'),
    serviceAccountKey: { private: read('sa.key'), public: read('sa.pub') },
  };
}

function makeAuthority(
  io: CommandIo,
  keys: KeySource,
  { pki, path }: (typeof AUTHORITIES)[number],
  directory: string,
): void {
  const known = pkiOf(io)[pki];
  if (parseCertificates(known.certificate).length > 0) {
    io.stdout(`[certs] Using existing ${path} ${known.key === '' ? 'keyless ' : ''}certificate authority\n`);
    return;
  }
  io.stdout(`[certs] Generating "${path}" certificate and key\n`);
  const { certificate, key } = clusterPki(keys)[pki];
  writeFile(io, `${directory}/${path}.crt`, certificate);
  writeFile(io, `${directory}/${path}.key`, key);
}

function makeLeaf(io: CommandIo, keys: KeySource, leaf: LeafCertificate, owner: string, directory: string): void {
  const { name, cn, usages, sans = [] } = leaf;
  const authority = pkiOf(io, directory)[leaf.ca];
  const path = `${directory}/${name}`;
  if (machineOf(io).files.has(`${PKI}/${name}.crt`)) {
    io.stdout(`[certs] Using existing ${name} certificate and key on disk\n`);
    return;
  }
  if (authority.key === '') {
    if (authority.certificate !== '') throw notSimulatedError('kubeadm init with an external CA');
    const file = `${PKI}/${AUTHORITIES.find(({ pki }) => pki === leaf.ca)?.path}.crt`;
    throw new KubectlError(
      `couldn't load CA certificate: couldn't load the certificate file ${file}: open ${file}: no such file or directory`,
    );
  }
  io.stdout(`[certs] Generating "${name}" certificate and key\n`);
  const pair = keyPair(keys, authority, `${owner}/${name}`, { cn }, usages, sans);
  writeFile(io, `${path}.crt`, pair.certificate);
  writeFile(io, `${path}.key`, pair.key);
  if (sans.length === 0) return;
  const isAddress = (san: string) => /^[\d.]+$|:/.test(san);
  const names = sans.filter((san) => !isAddress(san)).join(' ');
  io.stdout(
    `[certs] ${name} serving cert is signed for DNS names [${names}] and IPs [${sans.filter(isAddress).join(' ')}]\n`,
  );
}

function makeAccountKey(io: CommandIo, keys: KeySource, directory: string): void {
  if (pkiOf(io).serviceAccountKey.private !== '') {
    io.stdout('[certs] Using the existing "sa" key\n');
    return;
  }
  io.stdout('[certs] Generating "sa" key and public key\n');
  const stream = randomStream(0, `sa/${keys.name}`);
  const pair = tokenKeyPair(newKeyId(() => nextFloat(stream)));
  writeFile(io, `${directory}/sa.key`, pair.private);
  writeFile(io, `${directory}/sa.pub`, pair.public);
}

/** Writes a kubeconfig unless there is one. */
export function writeKubeconfig(io: CommandIo, path: string, content: string): void {
  const known = machineOf(io).files.get(path)?.content;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (known === undefined) {
    io.stdout(`[kubeconfig] Writing "${name}" kubeconfig file\n`);
    writeFile(io, path, content);
    return;
  }
  const authority = (text: string) => /certificate-authority-data: (\S+)/.exec(text)?.[1];
  if (authority(known) !== authority(content))
    throw new KubectlError(
      `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster. Total CA certificates found: 1`,
    );
  io.stdout(`[kubeconfig] Using existing kubeconfig file: "${path}"\n`);
}

export function writeKubeletFlags(
  io: CommandIo,
  nodeName: string,
  extraArgs: ExtraArgs = {},
  directory = REAL_DIRECTORIES.kubelet,
): void {
  const path = `${directory}/kubeadm-flags.env`;
  const args = { ...(nodeName === io.host ? {} : { 'hostname-override': nodeName }), ...extraArgs };
  const words = listOfArgs(args)
    .sort((a, b) => compareText(a.name, b.name))
    .map(({ name, value }) => `--${name}=${value}`);
  io.stdout(`[kubelet-start] Writing kubelet environment file with flags to file "${path}"\n`);
  writeFile(io, path, `KUBELET_KUBEADM_ARGS="${words.join(' ')}"\n`);
}

/** The machine's own settings are a patch of the cluster's KubeletConfiguration. */
export function writeKubeletConfiguration(
  io: CommandIo,
  configuration: string,
  patch: Patcher,
  directory = REAL_DIRECTORIES.kubelet,
): void {
  const say = (path: string) => io.stdout(`[kubelet-start] Writing kubelet configuration to file "${path}"\n`);
  const own = `${directory}/instance-config.yaml`;
  if (!machineOf(io).files.has(own)) {
    say(own);
    writeFile(io, own, `apiVersion: kubelet.config.k8s.io/v1beta1\n${RUNTIME}\nkind: KubeletConfiguration\n`);
  }
  const patched = patch('kubeletconfiguration', configuration);
  io.stdout(
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"\n',
  );
  say(`${directory}/config.yaml`);
  writeFile(io, `${directory}/config.yaml`, patched.replace(/^containerRuntimeEndpoint:.*$/m, RUNTIME));
}
