/**
 * The Secret `kubeadm-certs`: the CAs of a cluster, encrypted with the certificate key. A machine that has this key can join as a control plane.
 * @source cmd/kubeadm/app/phases/copycerts/copycerts.go
 */

import { PKI } from '../../../../sim/cluster/bootstrap/pki.ts';
import { KubectlError, StatusError } from '../../../../sim/k8s/kubectl/errors.ts';
import { binding } from '../../../../sim/k8s/manifests/objects.ts';
import { decodeBase64, encodeBase64 } from '../../../../sim/lib/base64.ts';
import { sha256Hex } from '../../../../sim/lib/certificates/certificate.ts';
import { record, text } from '../../../../sim/lib/fields.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { type ClusterClient, createOrUpdate } from './cluster-client.ts';
import { writeFile } from './node-files.ts';
import { newToken, tokenSecret } from './token.ts';

const NAME = 'kubeadm-certs';
const SECRETS = '/api/v1/namespaces/kube-system/secrets';
const SHARED = [
  'ca.crt',
  'ca.key',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'sa.pub',
  'sa.key',
  'etcd/ca.crt',
  'etcd/ca.key',
];
const LIFETIME_MS = 2 * 3_600_000;

export function newCertificateKey(io: CommandIo): string {
  return sha256Hex(`certificate key/${io.host}/${io.gateway.world.now}`);
}

/** The Secret belongs to a token that expires after two hours, and is deleted with it. */
export async function uploadCertificates(io: CommandIo, client: ClusterClient, key: string): Promise<void> {
  io.stdout(`[upload-certs] Storing the certificates in Secret "${NAME}" in the "kube-system" Namespace\n`);
  checkKey(key);
  const proxy = tokenSecret(
    await newToken(io),
    'Proxy for managing TTL for the kubeadm-certs secret',
    LIFETIME_MS,
    io.gateway.now(io.host),
  );
  await createOrUpdate(io, client, [proxy]);
  const owner = await client.request({ method: 'GET', path: `${SECRETS}/${proxy.metadata.name}` });
  const { files } = machineOf(io);
  const data = SHARED.map((name) => {
    const content = files.get(`${PKI}/${name}`)?.content;
    return [name.replace('/', '-'), content === undefined ? '' : encodeBase64(encrypt(content, key))];
  });
  const role = `kubeadm:${NAME}`;
  await createOrUpdate(io, client, [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name: NAME,
        namespace: 'kube-system',
        ownerReferences: [
          {
            apiVersion: 'v1',
            kind: 'Secret',
            name: proxy.metadata.name,
            uid: text(owner, 'metadata', 'uid'),
            controller: true,
            blockOwnerDeletion: true,
          },
        ],
      },
      data: Object.fromEntries(data),
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: role, namespace: 'kube-system' },
      rules: [{ apiGroups: [''], resourceNames: [NAME], resources: ['secrets'], verbs: ['get'] }],
    },
    binding(
      'Role',
      role,
      role,
      [
        {
          apiGroup: 'rbac.authorization.k8s.io',
          kind: 'Group',
          name: 'system:bootstrappers:kubeadm:default-node-token',
        },
      ],
      'kube-system',
    ),
  ]);
}

export async function downloadCertificates(io: CommandIo, client: ClusterClient, key: string): Promise<void> {
  io.stdout(`[download-certs] Downloading the certificates in Secret "${NAME}" in the "kube-system" Namespace\n`);
  checkKey(key);
  const secret = await client.request({ method: 'GET', path: `${SECRETS}/${NAME}` }).catch((error: unknown) => {
    if (error instanceof StatusError && error.isNotFound)
      throw new KubectlError(
        `error downloading the secret: Secret "${NAME}" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
      );
    throw error;
  });
  const data = record(secret, 'data');
  const contents = SHARED.map((name) => {
    const stored = decodeBase64(text(data, name.replace('/', '-'))) ?? '';
    return [name, stored === '' ? '' : decrypt(stored, key)] as const;
  });
  io.stdout(`[download-certs] Saving the certificates to the folder: "${PKI}"\n`);
  for (const [name, content] of contents) if (content !== '') writeFile(io, `${PKI}/${name}`, content);
}

function checkKey(key: string): void {
  if (!/^([0-9a-f]{2})+$/i.test(key))
    throw new KubectlError('error decoding certificate key: encoding/hex: invalid byte or odd length hex string');
}

/** Stands for AES-GCM: unreadable without the key, and a wrong key is noticed. */
function encrypt(content: string, key: string): string {
  const hidden = encodeBase64(combine(content, key));
  return `${sha256Hex(`${key}/${hidden}`)}.${hidden}`;
}

function decrypt(stored: string, key: string): string {
  const [tag, hidden = ''] = stored.split('.');
  if (tag !== sha256Hex(`${key}/${hidden}`))
    throw new KubectlError('error decoding secret data with provided key: cipher: message authentication failed');
  return combine(decodeBase64(hidden) ?? '', key);
}

/** XOR with a stream that the key determines, so that a second call restores the text. The texts are ASCII. */
function combine(content: string, key: string): string {
  let stream = '';
  for (let block = 0; stream.length < content.length; block++) stream += sha256Hex(`${key}/${block}`);
  return [...content]
    .map((char, i) => String.fromCharCode(char.charCodeAt(0) ^ (stream.charCodeAt(i) & 0x0f)))
    .join('');
}
