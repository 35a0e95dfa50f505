/**
 * The options of `kubeadm init`, from flags or from the documents in `--config`.
 * @source cmd/kubeadm/app/cmd/init.go, app/apis/kubeadm/validation/validation.go, app/util/config/initconfiguration.go
 */

import type {
  ClusterConfiguration,
  ControlPlaneNode,
  ExtraArgs,
  ExtraVolume,
  OwnImage,
} from '../../../../sim/cluster/bootstrap/configuration.ts';
import { PKI } from '../../../../sim/cluster/bootstrap/pki.ts';
import { strictDecodingError, unknownField } from '../../../../sim/k8s/api/encoding/decode.ts';
import { readDocument, readYamlDocument, type VersionedDocument } from '../../../../sim/k8s/api/encoding/document.ts';
import { aggregateText, type FieldError, fieldErrorText, invalid } from '../../../../sim/k8s/api/field-error.ts';
import { KubectlError, RawExit } from '../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../sim/k8s/kubectl/flags.ts';
import { logPrefix } from '../../../../sim/k8s/kubectl/request-log.ts';
import { type Cidr, formatCidr, parseCidr, sizeOf } from '../../../../sim/lib/address.ts';
import { at, has, objects, record, text, texts } from '../../../../sim/lib/fields.ts';
import { checkFields } from '../../../../sim/lib/flags/settings.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { badGoDuration, parseGoDuration } from '../../../../sim/lib/time/time.ts';
import { parseKubernetesVersion } from '../../../../sim/lib/versions/kubernetes-version.ts';
import { KUBERNETES_VERSION, minorOf, versionsOf } from '../../../../sim/lib/versions/releases.ts';
import { splitYamlDocuments } from '../../../../sim/lib/yaml/documents.ts';
import { loadYaml } from '../../../../sim/lib/yaml/load.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { checkApiVersion, type Reader, readerOn } from './api-versions.ts';
import { KUBEADM_FIELDS } from './fields.ts';
import { versionOf } from './installed.ts';

export interface InitOptions {
  readonly cluster: ClusterConfiguration;
  readonly node: ControlPlaneNode & { readonly port: number };
  readonly taints: readonly JsonObject[];
  readonly kubeletExtraArgs: ExtraArgs;
  /** Changes of the KubeletConfiguration. */
  readonly kubelet: JsonObject;
  /** Changes of the KubeProxyConfiguration. */
  readonly proxy: JsonObject;
  readonly isDryRun: boolean;
  /** '' = no patches. */
  readonly patchDirectory: string;
  /** '' = generate one. */
  readonly token: string;
  readonly tokenTtlMs: number;
  readonly certificateKey: string;
  /** Names of checks, in lower case. */
  readonly ignored: readonly string[];
  readonly skippedPhases: readonly string[];
}

export const INIT_FLAGS =
  "apiserver-advertise-address='' apiserver-bind-port=6443 apiserver-cert-extra-sans=[] cert-dir='/etc/kubernetes/pki' certificate-key='' " +
  "config='' control-plane-endpoint='' cri-socket='' dry-run=false feature-gates='' ignore-preflight-errors=[] " +
  "image-repository='registry.k8s.io' kubernetes-version='stable-1' node-name='' patches='' pod-network-cidr='' service-cidr='10.96.0.0/12' " +
  "service-dns-domain='cluster.local' skip-certificate-key-print=false skip-phases=[] skip-token-print=false token='' token-ttl=24h0m0s " +
  'upload-certs=false';
/** Flags that can be combined with --config. */
const WITH_CONFIG =
  /^(config|ignore-preflight-errors|dry-run|kubeconfig|node-name|kubeconfig-dir|upload-certs|print-manifest|v|skip-.*)$/;
export const CONTROL_PLANE_TAINT = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };

export function notSimulatedError(what: string): RawExit {
  return new RawExit(`not simulated: ${what}\n`, 64);
}

/** @throws KubectlError with kubeadm's message */
export async function readInitOptions(flags: Flags, io: CommandIo): Promise<InitOptions> {
  const path = flags.text('config');
  const documents = path === '' ? [] : await readDocuments(path, flags, io);
  const init = documentOf(documents, 'InitConfiguration');
  const registration = record(init, 'nodeRegistration');
  const [token = {}] = objects(init, 'bootstrapTokens');
  const ignored = [...flags.list('ignore-preflight-errors'), ...texts(registration, 'ignorePreflightErrors')];
  const given = documentOf(documents, 'ClusterConfiguration');
  const cluster = path === '' ? clusterFromFlags(flags, io) : clusterFrom(given, io);
  const skipped = flags.changed('skip-phases') ? flags.list('skip-phases') : texts(init, 'skipPhases');
  // An add-on that is left out is stored as disabled, so that upgrades leave it out too.
  const lacks = (addon: string) => skipped.includes('addon') || skipped.includes(`addon/${addon}`);
  const options: InitOptions = {
    cluster: {
      ...cluster,
      ...(lacks('coredns') && { dns: { ...cluster.dns, disabled: true } }),
      ...(lacks('kube-proxy') && { proxy: { disabled: true } }),
    },
    node: {
      name: flags.text('node-name') || text(registration, 'name') || io.host,
      ip: addressOf(
        flags.text('apiserver-advertise-address') || text(init, 'localAPIEndpoint', 'advertiseAddress'),
        io,
      ),
      port: Number(record(init, 'localAPIEndpoint')['bindPort'] ?? flags.number('apiserver-bind-port')),
    },
    taints: has(registration, 'taints') ? objects(registration, 'taints') : [CONTROL_PLANE_TAINT],
    kubeletExtraArgs: argsOf(registration['kubeletExtraArgs']),
    kubelet: documentOf(documents, 'KubeletConfiguration'),
    proxy: documentOf(documents, 'KubeProxyConfiguration'),
    isDryRun: flags.changed('dry-run') ? flags.is('dry-run') : init['dryRun'] === true,
    patchDirectory: flags.text('patches') || text(init, 'patches', 'directory'),
    token: flags.text('token') || text(token, 'token'),
    tokenTtlMs: durationIn(token, 'ttl') ?? flags.durationMs('token-ttl'),
    certificateKey: flags.text('certificate-key') || text(init, 'certificateKey'),
    ignored: ignored.map((name) => name.toLowerCase()),
    skippedPhases: [
      ...skipped,
      ...(cluster.dns?.disabled ? ['addon/coredns'] : []),
      ...(cluster.proxy?.disabled ? ['addon/kube-proxy'] : []),
    ],
  };
  const problems = problemsOf(options).map(fieldErrorText);
  if (problems.length > 0) throw new KubectlError(aggregateText(problems));
  return options;
}

function ofThisMachine(io: CommandIo): Pick<ClusterConfiguration, 'kubeadmVersion' | 'hasExternalCa'> {
  const { files } = machineOf(io);
  const hasExternalCa = files.has(`${PKI}/ca.crt`) && !files.has(`${PKI}/ca.key`);
  return { kubeadmVersion: versionOf(io, 'kubeadm'), hasExternalCa };
}

function clusterFromFlags(flags: Flags, io: CommandIo): ClusterConfiguration {
  return {
    ...ofThisMachine(io),
    kubernetesVersion: chosenVersion(flags.text('kubernetes-version'), io),
    controlPlaneEndpoint: withPort(flags.text('control-plane-endpoint'), flags.number('apiserver-bind-port')),
    imageRepository: flags.text('image-repository'),
    podSubnet: flags.text('pod-network-cidr'),
    serviceSubnet: flags.text('service-cidr'),
    nodeMask: 24,
    dnsDomain: flags.text('service-dns-domain'),
    certSans: flags.list('apiserver-cert-extra-sans'),
    extraArgs: {},
  };
}

/** Converts a ClusterConfiguration, from a file or the ConfigMap `kubeadm-config`. */
export function clusterFrom(document: JsonObject, io: CommandIo): ClusterConfiguration {
  const component = (name: string) => argsOf(record(document, name)['extraArgs']);
  const dataDir = text(document, 'etcd', 'local', 'dataDir');
  const etcd = argsOf(record(document, 'etcd', 'local')['extraArgs']);
  if (has(document, 'etcd', 'external')) throw notSimulatedError('kubeadm with an external etcd');
  const all = {
    'kube-apiserver': component('apiServer'),
    'kube-controller-manager': component('controllerManager'),
    'kube-scheduler': component('scheduler'),
    etcd: dataDir === '' || dataDir === '/var/lib/etcd' ? etcd : { 'data-dir': dataDir, ...etcd },
  };
  const local = record(document, 'etcd', 'local');
  const lists = <Item>(field: string, convert: (item: JsonObject) => Item) =>
    Object.fromEntries(
      Object.entries(SECTIONS)
        .map(([name, path]) => [name, objects(document, ...path, field).map(convert)] as const)
        .filter(([, items]) => items.length > 0),
    );
  const disabled = (addon: string) => (at(document, addon, 'disabled') === true ? true : undefined);
  return {
    ...ofThisMachine(io),
    kubernetesVersion: chosenVersion(text(document, 'kubernetesVersion') || 'stable-1', io),
    controlPlaneEndpoint: withPort(text(document, 'controlPlaneEndpoint'), 6_443),
    imageRepository: text(document, 'imageRepository') || 'registry.k8s.io',
    podSubnet: text(document, 'networking', 'podSubnet'),
    serviceSubnet: text(document, 'networking', 'serviceSubnet') || '10.96.0.0/12',
    nodeMask: 24,
    dnsDomain: text(document, 'networking', 'dnsDomain') || 'cluster.local',
    certSans: texts(document, 'apiServer', 'certSANs'),
    extraArgs: Object.fromEntries(Object.entries(all).filter(([, args]) => Object.keys(args).length > 0)),
    extraVolumes: lists('extraVolumes', extraVolume),
    extraEnvs: lists('extraEnvs', (variable) => variable),
    clusterName: text(document, 'clusterName') || undefined,
    validityMs: durationIn(document, 'certificateValidityPeriod'),
    caValidityMs: durationIn(document, 'caCertificateValidityPeriod'),
    dns: { ...ownImage(record(document, 'dns')), disabled: disabled('dns') },
    proxy: { disabled: disabled('proxy') },
    etcd: {
      ...ownImage(local),
      ...(has(local, 'serverCertSANs') && { serverCertSANs: texts(local, 'serverCertSANs') }),
      ...(has(local, 'peerCertSANs') && { peerCertSANs: texts(local, 'peerCertSANs') }),
    },
  };
}

/** Component → its section of a ClusterConfiguration. */
const SECTIONS = {
  'kube-apiserver': ['apiServer'],
  'kube-controller-manager': ['controllerManager'],
  'kube-scheduler': ['scheduler'],
  etcd: ['etcd', 'local'],
};

function extraVolume(volume: JsonObject): ExtraVolume {
  return {
    name: text(volume, 'name'),
    hostPath: text(volume, 'hostPath'),
    mountPath: text(volume, 'mountPath'),
    readOnly: volume['readOnly'] === true || undefined,
    pathType: text(volume, 'pathType') || undefined,
  };
}

function ownImage(section: JsonObject): OwnImage {
  return {
    imageRepository: text(section, 'imageRepository') || undefined,
    imageTag: text(section, 'imageTag') || undefined,
  };
}

/** @returns milliseconds; undefined if the field is absent @throws KubectlError if it is no duration */
function durationIn(section: JsonObject, field: string): number | undefined {
  if (!has(section, field)) return undefined;
  const written = String(section[field]);
  const durationUs = parseGoDuration(written);
  if (durationUs === undefined) throw new KubectlError(badGoDuration(written));
  return durationUs / 1_000;
}

/** Extra arguments: a list of names and values, or a map in versions before v1beta4. */
export function argsOf(value: unknown): ExtraArgs {
  if (Array.isArray(value)) {
    const valuesOf = (name: string) =>
      value.filter((arg) => text(arg, 'name') === name).map((arg) => text(arg, 'value'));
    return Object.fromEntries(value.filter(isRecord).map((arg) => [text(arg, 'name'), valuesOf(text(arg, 'name'))]));
  }
  return isRecord(value) ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, String(each)])) : {};
}

export async function readDocuments(path: string, flags: Flags, io: CommandIo): Promise<JsonObject[]> {
  const mixed = flags.written.map((word) => word.replace(/^--|=.*$/gs, '')).filter((name) => !WITH_CONFIG.test(name));
  if (mixed.length > 0)
    throw new KubectlError(`can not mix '--config' with arguments [${[...new Set(mixed)].sort().join(' ')}]`);
  const reader = readerOn(io);
  const documents = parseDocuments(await readFile(path, io), reader, (problem) =>
    reader.warn('initconfiguration.go:333', problem),
  );
  for (const document of documents) checkSupport(document, io);
  return documents;
}

export async function readFile(path: string, io: CommandIo): Promise<string> {
  const full = resolvePath(io.cwd, path);
  if (!(await io.fs.exists(full)))
    throw new KubectlError(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  return io.fs.readFile(full);
}

/**
 * The documents of a configuration file.
 * @param complain  gets the error of strict decoding for each document with unknown fields or repeated keys
 * @throws KubectlError if it is not YAML, or a version is unknown
 * @source cmd/kubeadm/app/util/marshal.go SplitConfigDocuments
 */
export function parseDocuments(content: string, reader: Reader, complain?: (problem: string) => void): JsonObject[] {
  const { documents, error } = splitYamlDocuments(content);
  if (error !== undefined) throw new KubectlError(error);
  const found = new Map<string, JsonObject>();
  for (const part of documents) {
    const document = readYamlDocument(part);
    if (typeof document === 'string')
      throw new KubectlError(
        `could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: ${document}`,
      );
    const { apiVersion, kind, fields = {} } = document;
    if (found.has(kind))
      throw new KubectlError(`invalid configuration: kind "${kind}" is specified twice in YAML file`);
    if (kind === '' || apiVersion === '')
      throw new KubectlError(
        `invalid configuration for GroupVersionKind ${apiVersion || '/'}, Kind=${kind}: kind and apiVersion is mandatory information that must be specified`,
      );
    checkApiVersion(apiVersion, kind, reader);
    const problem = strictProblem(document);
    if (problem !== undefined) complain?.(problem);
    // kubeadm decodes the text a second time, and then takes a leading brace for JSON.
    const decoded = readDocument(part);
    if (typeof decoded === 'string') throw new KubectlError(decoded);
    found.set(kind, fields);
  }
  return [...found.values()];
}

function strictProblem({ apiVersion, kind, fields = {}, repeated }: VersionedDocument): string | undefined {
  const [group, version] = apiVersion.split('/');
  const support = KUBEADM_FIELDS[kind];
  const unknown = support === undefined ? [] : checkFields(support, fields).unknown;
  const complaints = [...repeated(), ...unknown.map(unknownField)];
  if (complaints.length === 0) return undefined;
  return `error unmarshaling configuration schema.GroupVersionKind{Group:"${group}", Version:"${version}", Kind:"${kind}"}: ${strictDecodingError(complaints)}`;
}

/** Without them, kubeadm would make a very different cluster. It goes on without the other fields that are not simulated. */
const INDISPENSABLE = ['certificatesDir', 'featureGates', 'etcd.external', 'discovery.file'];
/** The same socket as the default. */
const SOCKET = /^(unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock$/;

function checkSupport(document: JsonObject, io: CommandIo): void {
  const kind = text(document, 'kind');
  const fields = KUBEADM_FIELDS[kind];
  if (fields === undefined) return;
  const { mistyped, unsimulated } = checkFields(fields, document);
  if (mistyped[0] !== undefined) throw new KubectlError(mistyped[0]);
  if (objects(document, 'bootstrapTokens').length > 1) unsimulated.push('bootstrapTokens after the first');
  for (const name of new Set(unsimulated)) {
    if (INDISPENSABLE.includes(name)) throw notSimulatedError(`${name} of kubeadm's ${kind}`);
    if (!SOCKET.test(text(document, ...name.split('.'))))
      io.stderr(`not simulated: ${name} of kubeadm's ${kind}, accepted without any effect.\n`);
  }
}

export function documentOf(documents: readonly JsonObject[], kind: string): JsonObject {
  return documents.find((document) => text(document, 'kind') === kind) ?? {};
}

export function parseDocument(content: string): JsonObject {
  const document = loadYaml(content);
  if (!document.ok) throw new KubectlError(`yaml: ${document.error}`);
  return isRecord(document.value) ? document.value : {};
}

/** The newest version that this kubeadm can install, which it learns from the Internet. */
export function stableVersion(io: CommandIo): string {
  const own = minorOf(versionOf(io, 'kubeadm'));
  if (own < minorOf(KUBERNETES_VERSION))
    io.stderr(
      `${logPrefix('I', io.gateway.now(io.host))} version.go:260] remote version is much newer: ${KUBERNETES_VERSION}; falling back to: stable-1.${own}\n`,
    );
  return versionsOf(own)[0] ?? KUBERNETES_VERSION;
}

function chosenVersion(wanted: string, io: CommandIo): string {
  const own = versionOf(io, 'kubeadm');
  const label = /^(?:stable|latest)(?:-1(?:\.(\d+))?)?$/.exec(wanted);
  if (label !== null) return label[1] === undefined ? stableVersion(io) : (versionsOf(Number(label[1]))[0] ?? own);
  if (!/^v?(0|[1-9]\d*)\.(0|[1-9]\d*)\.\d[-\w.+]*$/.test(wanted))
    throw new KubectlError(
      `version "${wanted}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );
  const version = wanted.startsWith('v') ? wanted : `v${wanted}`;
  const parsed = parseKubernetesVersion(version, 'semantic');
  if (typeof parsed === 'string') throw new KubectlError(`couldn't parse Kubernetes version "${version}": ${parsed}`);
  if (minorOf(version) < minorOf(own) - 1)
    throw new KubectlError(
      `this version of kubeadm only supports deploying clusters with the control plane version >= 1.${minorOf(own) - 1}.0. Current version: ${version}`,
    );
  return version;
}

function withPort(endpoint: string, port: number): string {
  return endpoint === '' || /:\d+$/.test(endpoint) ? endpoint : `${endpoint}:${port}`;
}

function addressOf(wanted: string, io: CommandIo): string {
  const { ip } = machineOf(io);
  if (wanted === '') return ip;
  if (!/^\d+(\.\d+){3}$/.test(wanted))
    throw new KubectlError(`couldn't use "${wanted}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`);
  return wanted;
}

const ONE_OR_TWO_FAMILIES = 'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking';

function problemsOf({ cluster, token }: InitOptions): FieldError[] {
  const errors: FieldError[] = [];
  const read = (name: string, list: string, least: number): readonly Cidr[] => {
    const subnets = list.split(',').map(parseCidr);
    const known = subnets.filter((subnet) => subnet !== undefined);
    if (known.length < subnets.length) {
      errors.push(invalid(name, list, "couldn't parse subnet"));
      return [];
    }
    if (known.length > 2 || (known.length === 2 && known[0]?.family === known[1]?.family))
      errors.push(invalid(name, list, ONE_OR_TWO_FAMILIES));
    else if (known[0]?.family === 6) throw notSimulatedError('a cluster whose first address family is IPv6');
    for (const subnet of known) {
      const size = sizeOf(subnet);
      const detail = `subnet with ${size} address(es) is too small, the minimum is ${least}`;
      if (size < least) errors.push(invalid(name, formatCidr(subnet), detail));
    }
    return known;
  };
  if (token !== '' && !/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token))
    errors.push(invalid('bootstrapTokens.0.token', token, 'the bootstrap token is invalid'));
  for (const subnet of read('networking.serviceSubnet', cluster.serviceSubnet, 10)) {
    const bits = subnet.family === 4 ? 32 : 128;
    const detail = `specified service subnet is too large; for ${bits}-bit addresses, the mask must be >= ${bits - 20}`;
    if (subnet.prefix < bits - 20) errors.push(invalid('networking.serviceSubnet', formatCidr(subnet), detail));
  }
  if (cluster.podSubnet === '') return errors;
  for (const subnet of read('networking.podSubnet', cluster.podSubnet, 14)) {
    const [mask, nodeMask] = [subnet.prefix, subnet.family === 4 ? cluster.nodeMask : 64];
    const detail =
      mask > nodeMask
        ? `the size of pod subnet with mask ${mask} is smaller than the size of node subnet with mask ${nodeMask}`
        : `pod subnet mask (${mask}) and node-mask (${nodeMask}) difference is greater than 16`;
    if (mask > nodeMask || nodeMask - mask > 16)
      errors.push(invalid('networking.podSubnet', formatCidr(subnet), detail));
  }
  return errors;
}
