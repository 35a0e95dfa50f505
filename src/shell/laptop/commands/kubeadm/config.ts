/**
 * `kubeadm config print|images|migrate|validate`: configuration files, and the images of a control plane.
 * @source cmd/kubeadm/app/cmd/config.go
 */

import { configurationText, imagesOf } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { kubeProxyConfiguration } from '../../../../sim/cluster/bootstrap/kube-proxy.ts';
import { kubeletConfiguration } from '../../../../sim/cluster/bootstrap/node-files.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../sim/k8s/kubectl/flags.ts';
import { objects, record, text } from '../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../sim/lib/is-record.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { minorOf } from '../../../../sim/lib/versions/releases.ts';
import { sorted, yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { readerOn } from './api-versions.ts';
import { kubeadmFlags, structuredOutput } from './flags.ts';
import { pullImage } from './images.ts';
import { versionOf } from './installed.ts';
import {
  CONTROL_PLANE_TAINT,
  clusterFrom,
  documentOf,
  notSimulatedError,
  parseDocuments,
  readFile,
} from './options.ts';
import { newToken } from './token.ts';

export const CONFIG_FLAGS =
  "component-configs=[] config='' cri-socket='' feature-gates='' image-repository='registry.k8s.io' kubeconfig='' " +
  "kubernetes-version='stable-1' new-config='' old-config='' allow-experimental-api=false o output='text' allow-missing-template-keys=true show-managed-fields=false";
const API = 'kubeadm.k8s.io/v1beta4';
const SOCKET = 'unix:///var/run/containerd/containerd.sock';
const TOKEN = 'abcdef.0123456789abcdef';
const TIMEOUTS = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
};
const PULLING = { imagePullPolicy: 'IfNotPresent', imagePullSerial: true };

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function configCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const flags = kubeadmFlags(io, 'config', CONFIG_FLAGS, words);
  if (flags.is('allow-experimental-api')) throw notSimulatedError('kubeadm config --allow-experimental-api');
  const [command = '', sub = ''] = flags.args;
  if (command === '' || (command === 'images' && sub === '')) throw new KubectlError('\nerror: subcommand is required');
  switch (`${command} ${sub}`.trim()) {
    case 'print':
    case 'print init-defaults':
      io.stdout(initDefaults(flags, io));
      return 0;
    case 'print join-defaults':
      io.stdout(joinDefaults(io.host));
      return 0;
    case 'print reset-defaults':
      io.stdout(document('ResetConfiguration', { certificatesDir: '/etc/kubernetes/pki', criSocket: SOCKET }));
      return 0;
    case 'print upgrade-defaults':
      io.stdout(upgradeDefaults());
      return 0;
    case 'images list': {
      const images = await wantedImages(flags, io);
      io.stdout(structuredOutput(flags)?.('Images', { images }) ?? images.map((image) => `${image}\n`).join(''));
      return 0;
    }
    case 'images pull':
      for (const image of await wantedImages(flags, io)) {
        const problem = await pullImage(io, image);
        if (problem !== undefined) throw new KubectlError(`failed to pull image "${image}": ${problem}`);
        io.stdout(`[config/images] Pulled ${image}\n`);
      }
      return 0;
    case 'validate':
      if (!flags.changed('config')) throw new KubectlError('the --config flag is mandatory');
      await readStrict(flags.text('config'), io);
      io.stdout('ok\n');
      return 0;
    case 'migrate':
      return migrate(flags, io);
    default:
      throw new KubectlError(
        `unknown command "${sub || command}" for "kubeadm config${sub === '' ? '' : ` ${command}`}"`,
      );
  }
}

function document(kind: string, fields: object): string {
  return yamlOf(sorted({ apiVersion: API, kind, ...fields, timeouts: TIMEOUTS }));
}

function initDocument(token: string, name: string, address: string, taints: unknown): string {
  return document('InitConfiguration', {
    bootstrapTokens: [
      {
        groups: ['system:bootstrappers:kubeadm:default-node-token'],
        token,
        ttl: '24h0m0s',
        usages: ['signing', 'authentication'],
      },
    ],
    localAPIEndpoint: { advertiseAddress: address, bindPort: 6443 },
    nodeRegistration: { criSocket: SOCKET, ...PULLING, name, taints },
  });
}

function initDefaults(flags: Flags, io: CommandIo): string {
  const version = `1.${minorOf(versionOf(io, 'kubeadm'))}.0`;
  const cluster = clusterFrom({ kubernetesVersion: version }, io);
  const components: Readonly<Record<string, () => string>> = {
    KubeletConfiguration: () => kubeletConfiguration(cluster),
    KubeProxyConfiguration: () => kubeProxyConfiguration(cluster),
  };
  const wanted = flags.list('component-configs').map((kind) => {
    if (!Object.hasOwn(components, kind))
      throw new KubectlError(
        '--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]',
      );
    return components[kind]?.() ?? '';
  });
  const own = configurationText({ ...cluster, kubernetesVersion: version });
  return [initDocument(TOKEN, 'node', '1.2.3.4', null), own, ...wanted].join('---\n');
}

function joinDefaults(name: string): string {
  return document('JoinConfiguration', {
    caCertPath: '/etc/kubernetes/pki/ca.crt',
    discovery: {
      bootstrapToken: { apiServerEndpoint: 'kube-apiserver:6443', token: TOKEN, unsafeSkipCAVerification: true },
      tlsBootstrapToken: TOKEN,
    },
    nodeRegistration: { criSocket: SOCKET, ...PULLING, name, taints: null },
  });
}

function upgradeDefaults(): string {
  const common = { certificateRenewal: true, etcdUpgrade: true, ...PULLING };
  return document('UpgradeConfiguration', { apply: common, diff: {}, node: common, plan: { etcdUpgrade: true } });
}

async function wantedImages(flags: Flags, io: CommandIo): Promise<string[]> {
  const path = flags.text('config');
  const given =
    path === ''
      ? { kubernetesVersion: flags.text('kubernetes-version'), imageRepository: flags.text('image-repository') }
      : documentOf(await readStrict(path, io), 'ClusterConfiguration');
  return Object.values(imagesOf(clusterFrom(given, io)));
}

async function readStrict(path: string, io: CommandIo): Promise<JsonObject[]> {
  return parseDocuments(await readFile(path, io), readerOn(io), (problem) => {
    throw new KubectlError(problem);
  });
}

/** Writes an older configuration in the newest version, with the defaults. */
async function migrate(flags: Flags, io: CommandIo): Promise<number> {
  const old = flags.text('old-config');
  if (old === '') throw new KubectlError('the --old-config flag is mandatory');
  const documents = await readStrict(old, io);
  if (documents.some(({ kind }) => kind === 'JoinConfiguration'))
    throw notSimulatedError('kubeadm config migrate of a JoinConfiguration');
  const init = documentOf(documents, 'InitConfiguration');
  const registration = record(init, 'nodeRegistration');
  const token = text(objects(init, 'bootstrapTokens')[0], 'token') || (await newToken(io));
  const address = text(init, 'localAPIEndpoint', 'advertiseAddress') || machineOf(io).ip;
  const taints = registration['taints'] ?? [CONTROL_PLANE_TAINT];
  const fresh = [
    initDocument(token, text(registration, 'name') || io.host, address, taints),
    configurationText(clusterFrom(documentOf(documents, 'ClusterConfiguration'), io)),
  ].join('---\n');
  const path = flags.text('new-config');
  if (path === '') io.stdout(fresh);
  else await io.fs.writeFile(resolvePath(io.cwd, path), fresh);
  return 0;
}
