/** `kubeadm certs check-expiration|renew|certificate-key`. @source cmd/kubeadm/app/cmd/certs.go */

import { type ClusterConfiguration, YEAR_MS } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { nextFloat, randomStream } from '../../../../sim/kernel/random.ts';
import { decodeBase64, encodeBase64 } from '../../../../sim/lib/base64.ts';
import {
  type Certificate,
  issue,
  newKeyId,
  parseCertificates,
  privateKeyPem,
} from '../../../../sim/lib/certificates/certificate.ts';
import { columns } from '../../../../sim/lib/text-columns.ts';
import { formatDate } from '../../../../sim/lib/time/strftime.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { kubeadmFlags } from './flags.ts';
import { certsHelp, renewHelp } from './help.ts';
import { writeFile } from './node-files.ts';
import { clusterFrom, parseDocument } from './options.ts';
import { newCertificateKey } from './uploaded-certificates.ts';

const PKI = '/etc/kubernetes/pki';
export const CERTS_FLAGS = `cert-dir='${PKI}' config='' kubeconfig='' o output='text' allow-missing-template-keys=true show-managed-fields=false h help=false`;
const DAY_MS = 86_400_000;

interface ManagedCertificate {
  readonly name: string;
  readonly path: string;
  readonly ca: 'ca' | 'etcd-ca' | 'front-proxy-ca';
  readonly about: string;
}

const MANAGED: readonly ManagedCertificate[] = [
  {
    name: 'admin.conf',
    path: '/etc/kubernetes/admin.conf',
    ca: 'ca',
    about: 'certificate embedded in the kubeconfig file for the admin to use and for kubeadm itself',
  },
  { name: 'apiserver', path: `${PKI}/apiserver.crt`, ca: 'ca', about: 'certificate for serving the Kubernetes API' },
  {
    name: 'apiserver-etcd-client',
    path: `${PKI}/apiserver-etcd-client.crt`,
    ca: 'etcd-ca',
    about: 'certificate the apiserver uses to access etcd',
  },
  {
    name: 'apiserver-kubelet-client',
    path: `${PKI}/apiserver-kubelet-client.crt`,
    ca: 'ca',
    about: 'certificate for the API server to connect to kubelet',
  },
  {
    name: 'controller-manager.conf',
    path: '/etc/kubernetes/controller-manager.conf',
    ca: 'ca',
    about: 'certificate embedded in the kubeconfig file for the controller manager to use',
  },
  {
    name: 'etcd-healthcheck-client',
    path: `${PKI}/etcd/healthcheck-client.crt`,
    ca: 'etcd-ca',
    about: 'certificate for liveness probes to healthcheck etcd',
  },
  {
    name: 'etcd-peer',
    path: `${PKI}/etcd/peer.crt`,
    ca: 'etcd-ca',
    about: 'certificate for etcd nodes to communicate with each other',
  },
  { name: 'etcd-server', path: `${PKI}/etcd/server.crt`, ca: 'etcd-ca', about: 'certificate for serving etcd' },
  {
    name: 'front-proxy-client',
    path: `${PKI}/front-proxy-client.crt`,
    ca: 'front-proxy-ca',
    about: 'certificate for the front proxy client',
  },
  {
    name: 'scheduler.conf',
    path: '/etc/kubernetes/scheduler.conf',
    ca: 'ca',
    about: 'certificate embedded in the kubeconfig file for the scheduler manager to use',
  },
  {
    name: 'super-admin.conf',
    path: '/etc/kubernetes/super-admin.conf',
    ca: 'ca',
    about: 'certificate embedded in the kubeconfig file for the super-admin',
  },
];
const AUTHORITIES = {
  ca: `${PKI}/ca`,
  'etcd-ca': `${PKI}/etcd/ca`,
  'front-proxy-ca': `${PKI}/front-proxy-ca`,
} as const;

export async function certsCommand(words: readonly string[], io: CommandIo): Promise<number> {
  if (words.includes('generate-csr')) return notSimulated(io, 'kubeadm certs generate-csr');
  const flags = kubeadmFlags(io, 'certs', CERTS_FLAGS, words);
  const [sub = '', name] = flags.args;
  const asksHelp = flags.is('help');
  if (sub === '' || (sub === 'renew' && asksHelp)) {
    io.stdout(sub === '' ? certsHelp() : renewHelp(MANAGED));
    return asksHelp ? 0 : 1;
  }
  switch (sub) {
    case 'check-expiration':
      return checkExpiration(io);
    case 'renew':
      return renew(name, io);
    case 'certificate-key':
      await io.gateway.sleep(1);
      io.stdout(`${newCertificateKey(io)}\n`);
      return 0;
    default:
      return notSimulated(io, `kubeadm certs ${sub}`);
  }
}

function certificateIn(content: string): Certificate | undefined {
  const embedded = /client-certificate-data: (\S+)/.exec(content)?.[1];
  return parseCertificates(embedded === undefined ? content : (decodeBase64(embedded) ?? ''))[0];
}

function residual(ms: number): string {
  if (ms < 0) return '<invalid>';
  const days = Math.floor(ms / DAY_MS);
  if (days >= 365) return `${Math.floor(days / 365)}y`;
  return days > 0 ? `${days}d` : `${Math.floor(ms / 3_600_000)}h`;
}

const when = (ms: number) => formatDate(ms, '%b %d, %Y %H:%M UTC');

/** Reads the ClusterConfiguration; without a reachable cluster, kubeadm uses defaults and continues. @source cmd/kubeadm/app/cmd/certs.go getInternalCfg */
async function readConfiguration(phase: string, io: CommandIo): Promise<ClusterConfiguration | undefined> {
  io.stdout(
    `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n`,
  );
  const { exitCode, stdout } = await io.run(
    'kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=10s get configmap kubeadm-config -n kube-system -o jsonpath={.data.ClusterConfiguration}',
  );
  io.stdout(
    exitCode === 0
      ? '\n'
      : `[${phase}] Error reading configuration from the Cluster. Falling back to default configuration\n\n`,
  );
  return exitCode === 0 ? clusterFrom(parseDocument(stdout), io) : undefined;
}

async function checkExpiration(io: CommandIo): Promise<number> {
  const { files } = machineOf(io);
  if (!files.has(`${PKI}/ca.crt`))
    return fail(io, `failed to load existing certificate authority: couldn't load the certificate file ${PKI}/ca.crt`);
  const now = io.gateway.now(io.host);
  const external = (ca: ManagedCertificate['ca']) => (files.has(`${AUTHORITIES[ca]}.key`) ? 'no' : 'yes');
  const rows = MANAGED.map(({ name, path, ca }) => {
    const content = files.get(path)?.content;
    const certificate = content === undefined ? undefined : certificateIn(content);
    if (certificate === undefined) return [`!MISSING! ${name}`, '', '', '', '', ''];
    return [name, when(certificate.notAfter), residual(certificate.notAfter - now), ca, external(ca), ''];
  });
  await readConfiguration('check-expiration', io);
  io.stdout(
    columns(
      [['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED', ''], ...rows],
      3,
      10,
    ),
  );
  const authorities = Object.entries(AUTHORITIES).flatMap(([name, path]) => {
    const certificate = certificateIn(files.get(`${path}.crt`)?.content ?? '');
    return certificate === undefined
      ? []
      : [
          [
            name,
            when(certificate.notAfter),
            residual(certificate.notAfter - now),
            files.has(`${path}.key`) ? 'no' : 'yes',
            '',
          ],
        ];
  });
  io.stdout(
    `\n${columns([['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED', ''], ...authorities], 3, 10)}`,
  );
  return 0;
}

async function renew(name: string | undefined, io: CommandIo): Promise<number> {
  if (name === undefined) return fail(io, 'missing subcommand; "renew" is not meant to be run on its own');
  const chosen = name === 'all' ? MANAGED : MANAGED.filter((managed) => managed.name === name);
  if (chosen.length === 0)
    return fail(io, `invalid subcommand "${name}"\nTo see the stack trace of this error execute with --v=5 or higher`);
  const cluster = await readConfiguration('renew', io);
  for (const { name: own, about, ca } of chosen) {
    const result = renewCertificate(io, own, cluster?.validityMs);
    const external = `Detected external ${AUTHORITIES[ca].slice(PKI.length + 1)}, ${about} can't be renewed`;
    io.stdout(`${{ renewed: `${about} renewed`, missing: `MISSING! ${about}`, external }[result]}\n`);
  }
  if (name === 'all')
    io.stdout(
      '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
    );
  return 0;
}

/**
 * Issues a certificate for the same names, with a new key.
 * @returns `external` if the CA's key is not on this machine
 * @source cmd/kubeadm/app/phases/certs/renewal
 */
export function renewCertificate(
  io: CommandIo,
  name: string,
  validityMs = YEAR_MS,
): 'renewed' | 'missing' | 'external' {
  const { files } = machineOf(io);
  const managed = MANAGED.find((each) => each.name === name);
  const content = files.get(managed?.path ?? '')?.content;
  const old = content === undefined ? undefined : certificateIn(content);
  if (managed === undefined || content === undefined || old === undefined) return 'missing';
  const { path, ca } = managed;
  const authority = {
    certificate: files.get(`${AUTHORITIES[ca]}.crt`)?.content ?? '',
    key: files.get(`${AUTHORITIES[ca]}.key`)?.content ?? '',
  };
  if (authority.key === '') return 'external';
  const now = io.gateway.now(io.host);
  const { subject, sans, usages, isCa } = old;
  const random = randomStream(now, `${io.host}/${path}`);
  const keyId = newKeyId(() => nextFloat(random));
  const key = privateKeyPem(keyId);
  const times = { notBefore: now, notAfter: now + validityMs };
  const fresh = issue(authority, { subject, keyId, sans, usages, isCa, ...times });
  if (path.endsWith('.conf')) {
    const text = content
      .replace(/(client-certificate-data: )\S+/, `$1${encodeBase64(fresh)}`)
      .replace(/(client-key-data: )\S+/, `$1${encodeBase64(key)}`);
    writeFile(io, path, text);
  } else {
    writeFile(io, path.replace(/\.crt$/, '.key'), key);
    writeFile(io, path, fresh);
  }
  return 'renewed';
}
