/**
 * Certificates and keys that `kubeadm init` creates in /etc/kubernetes/pki, and those of the kubelets.
 * By default, CA certificates are valid for ten years, all others for one.
 * @source cmd/kubeadm/app/phases/certs/certlist.go, app/util/pkiutil/pki_helpers.go
 */

import { nextFloat, randomStream } from '../../kernel/random.ts';
import {
  type Authority,
  issue,
  type KeyUsage,
  newKeyId,
  privateKeyPem,
  tokenKeyPair,
} from '../../lib/certificates/certificate.ts';
import { EPOCH_MS } from '../../lib/units.ts';
import { serviceIp } from '../spec/hosts.ts';
import type { HostSpec } from '../spec/spec.ts';
import { type ClusterConfiguration, YEAR_MS } from './configuration.ts';

export const PKI = '/etc/kubernetes/pki';
export const KUBELET_PKI = '/var/lib/kubelet/pki';
/** Certificates are backdated to tolerate clock differences. */
const BACKDATE_MS = 5 * 60_000;

/** What keys are computed from, so that they are reproducible. A ClusterSpec is one. */
export interface KeySource extends Pick<ClusterConfiguration, 'validityMs' | 'caValidityMs'> {
  readonly name: string;
  /** Time at which certificates are issued, epoch milliseconds. */
  readonly startMs?: number | undefined;
}

export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

/** CAs and keys shared by all machines of a cluster. */
export interface ClusterPki {
  readonly ca: Authority;
  readonly etcdCa: Authority;
  readonly frontProxyCa: Authority;
  readonly serviceAccountKey: { readonly private: string; readonly public: string };
}

export function clusterPki(keys: KeySource): ClusterPki {
  return {
    ca: authority(keys, 'kubernetes'),
    etcdCa: authority(keys, 'etcd-ca'),
    frontProxyCa: authority(keys, 'front-proxy-ca'),
    serviceAccountKey: tokenKeyPair(keyId(keys, 'sa')),
  };
}

/** A key and its certificate. */
export function keyPair(
  keys: KeySource,
  ca: Authority,
  owner: string,
  subject: { readonly cn: string; readonly o?: readonly string[] },
  usages: readonly KeyUsage[],
  sans: readonly string[] = [],
): KeyPair {
  const id = keyId(keys, `${owner}/${subject.cn}`);
  const certificate = issue(ca, {
    subject,
    keyId: id,
    notBefore: issuedMs(keys) - BACKDATE_MS,
    notAfter: issuedMs(keys) + (keys.validityMs ?? YEAR_MS),
    sans,
    usages,
  });
  return { certificate, key: privateKeyPem(id) };
}

/** /etc/kubernetes/pki of one control plane. */
export function controlPlanePki(
  keys: KeySource,
  cluster: ClusterConfiguration,
  pki: ClusterPki,
  node: Pick<HostSpec, 'name' | 'ip'>,
): Record<string, string> {
  const files: Record<string, string> = {
    [`${PKI}/ca.crt`]: pki.ca.certificate,
    [`${PKI}/ca.key`]: pki.ca.key,
    [`${PKI}/etcd/ca.crt`]: pki.etcdCa.certificate,
    [`${PKI}/etcd/ca.key`]: pki.etcdCa.key,
    [`${PKI}/front-proxy-ca.crt`]: pki.frontProxyCa.certificate,
    [`${PKI}/front-proxy-ca.key`]: pki.frontProxyCa.key,
    [`${PKI}/sa.key`]: pki.serviceAccountKey.private,
    [`${PKI}/sa.pub`]: pki.serviceAccountKey.public,
  };
  for (const { name, ca, cn, usages, sans = [] } of leafCertificates(cluster, node)) {
    const pair = keyPair(keys, pki[ca], `${node.name}/${name}`, { cn }, usages, sans);
    files[`${PKI}/${name}.crt`] = pair.certificate;
    files[`${PKI}/${name}.key`] = pair.key;
  }
  return files;
}

/** A certificate that one of the CAs signs for a control plane. */
export interface LeafCertificate {
  /** Path below the PKI directory, without extension. */
  readonly name: string;
  readonly ca: 'ca' | 'etcdCa' | 'frontProxyCa';
  readonly cn: string;
  readonly usages: readonly KeyUsage[];
  readonly sans?: readonly string[];
}

export function leafCertificates(
  cluster: Pick<ClusterConfiguration, 'controlPlaneEndpoint' | 'dnsDomain' | 'serviceSubnet' | 'certSans' | 'etcd'>,
  { name, ip }: Pick<HostSpec, 'name' | 'ip'>,
): readonly LeafCertificate[] {
  const service = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc'];
  const endpoint = cluster.controlPlaneEndpoint.replace(/:\d+$/, '');
  const apiSans = [
    name,
    ...service,
    `kubernetes.default.svc.${cluster.dnsDomain}`,
    serviceIp(cluster.serviceSubnet, 1),
    ip,
    ...(endpoint === '' ? [] : [endpoint]),
    ...cluster.certSans,
  ];
  const etcdSans = (more: readonly string[] = []) => [...new Set([name, 'localhost', ip, '127.0.0.1', '::1', ...more])];
  const serverAndClient: readonly KeyUsage[] = ['server auth', 'client auth'];
  const client: readonly KeyUsage[] = ['client auth'];
  return [
    { name: 'apiserver', ca: 'ca', cn: 'kube-apiserver', usages: ['server auth'], sans: [...new Set(apiSans)] },
    { name: 'apiserver-kubelet-client', ca: 'ca', cn: 'kube-apiserver-kubelet-client', usages: client },
    { name: 'front-proxy-client', ca: 'frontProxyCa', cn: 'front-proxy-client', usages: client },
    {
      name: 'etcd/server',
      ca: 'etcdCa',
      cn: name,
      usages: serverAndClient,
      sans: etcdSans(cluster.etcd?.serverCertSANs),
    },
    { name: 'etcd/peer', ca: 'etcdCa', cn: name, usages: serverAndClient, sans: etcdSans(cluster.etcd?.peerCertSANs) },
    { name: 'etcd/healthcheck-client', ca: 'etcdCa', cn: 'kube-etcd-healthcheck-client', usages: client },
    { name: 'apiserver-etcd-client', ca: 'etcdCa', cn: 'kube-apiserver-etcd-client', usages: client },
  ];
}

/** The kubelet's client certificate and its self-signed serving certificate. */
export function kubeletPki(keys: KeySource, pki: ClusterPki, host: HostSpec): Record<string, string> {
  const client = keyPair(
    keys,
    pki.ca,
    `${host.name}/kubelet-client`,
    { cn: `system:node:${host.name}`, o: ['system:nodes'] },
    ['client auth'],
  );
  const cn = `${host.name}@${Math.floor(issuedMs(keys) / 1_000)}`;
  const caKeyId = keyId(keys, `${host.name}/kubelet-serving-ca`);
  const own: Authority = {
    certificate: issue('self', {
      subject: { cn: `${host.name}-ca@${Math.floor(issuedMs(keys) / 1_000)}` },
      keyId: caKeyId,
      notBefore: issuedMs(keys) - 3_600_000,
      notAfter: issuedMs(keys) + YEAR_MS,
      isCa: true,
    }),
    key: privateKeyPem(caKeyId),
  };
  const serving = keyPair(keys, own, `${host.name}/kubelet`, { cn }, ['server auth'], [host.name]);
  return {
    [`${PKI}/ca.crt`]: pki.ca.certificate,
    [`${KUBELET_PKI}/kubelet-client-current.pem`]: client.certificate + client.key,
    [`${KUBELET_PKI}/kubelet.crt`]: serving.certificate,
    [`${KUBELET_PKI}/kubelet.key`]: serving.key,
  };
}

function authority(keys: KeySource, cn: string): Authority {
  const id = keyId(keys, `${cn}`);
  const certificate = issue('self', {
    subject: { cn },
    keyId: id,
    notBefore: issuedMs(keys) - BACKDATE_MS,
    notAfter: issuedMs(keys) + (keys.caValidityMs ?? 10 * YEAR_MS),
    isCa: true,
  });
  return { certificate, key: privateKeyPem(id) };
}

function issuedMs({ startMs }: KeySource): number {
  return startMs ?? EPOCH_MS;
}

function keyId(keys: KeySource, name: string): string {
  const stream = randomStream(0, `pki/${keys.name}/${name}`);
  return newKeyId(() => nextFloat(stream));
}
