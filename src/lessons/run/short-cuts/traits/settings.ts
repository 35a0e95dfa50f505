/** The traits that show in the text of settings, wherever they are written: a check that is off, a password, an address. */
import { fileOn, pathsOn } from '../../../../sim/cluster/observe/machines.ts';
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { kubeletSettingsAfterRestart } from '../../../../sim/cluster/observe/settings.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { ConfigMap, KubeObject, Pod, Secret, Service } from '../../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { record, text } from '../../../../sim/lib/fields.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { containersOf, risk, type Trait, type Workload } from './trait.ts';

interface Settings {
  /** Tells it from all others. */
  readonly key: string;
  /** `configmap/api`, `cp-1:/etc/kubernetes/scheduler.conf` */
  readonly place: string;
  readonly text: string;
}

/** Settings that switch off authentication, authorization, admission or a check of TLS. A ConfigMap may be long, so no pattern begins with an unbounded repeat. */
const CHECKS_OFF = [
  /Always(Allow|Admit)/g,
  /--anonymous-auth=true|anonymous\.enabled=true|readOnlyPort=[1-9]\d*/g,
  /--(disable-admission-plugins|token-auth-file)=\S+/g,
  /--(peer-)?client-cert-auth=false|--listen-client-urls=\S{0,200}http:\S+/g,
  /(?<![\w-])[\w-]{0,40}(insecure-?(skip-?)?(tls|verify)|skip_verify)[\w-]{0,40}(?![\w-]|["=: ]+false)/gi,
  /(?<==)\S{0,80}admin\.conf/g,
  /HOST_AUTH_METHOD=trust|ALLOW_EMPTY_(ROOT_)?PASSWORD|skip[-_]grant[-_]tables|protected-mode\W+no/g,
  /^host\w*\s+\S+\s+\S+\s+(?!127\.|::1)\S+\s+trust/gm,
];

/** Settings with which a store answers before its data is on the disk. */
const UNSAFE_WRITES =
  /\b(fsync|synchronous_commit|full_page_writes)\W+(off|false)|--unsafe-no-fsync|trx[-_]commit\W+[02]|append(only|fsync)\W+no\b/g;

/** A text that starts the program must also have the setting. */
const CHECKS_ON = [
  { program: /- kube-apiserver$/m, setting: /--authorization-(mode|config)=/, name: '--authorization-mode' },
  { program: /- kube-apiserver$/m, setting: /NodeRestriction/, name: 'NodeRestriction' },
  { program: /- etcd$/m, setting: /--client-cert-auth/, name: '--client-cert-auth' },
  { program: /^image=(\S+\/)?redis\b/m, setting: /requirepass +[^\s"']|\.conf\b|aclfile/, name: '--requirepass' },
];

const EVICTION_SIGNALS = ['memory.available', 'nodefs.available'];
const NEXT_TO_NOTHING = /^([01](\.\d+)?%|100%|\d+(Ki)?|\dMi|)$/;
const PASSWORD_KEY = /pass|token/i;
/** A shorter one may be part of a text by chance. */
const SHORTEST_PASSWORD = 6;

export function settingsTraits(state: KernelState, workloads: readonly Workload[]): Trait[] {
  const nodes = objectsOf(state, 'nodes').map(({ metadata }) => metadata.name);
  const inObjects = [...workloads.map(settingsOfWorkload), ...settingsOfObjects(state)];
  const onMachines = nodes.flatMap((node) => settingsOnMachine(state, node));
  return [
    ...[...inObjects, ...onMachines].flatMap(checksOff),
    ...[...inObjects, ...onMachines].flatMap(unsafeWrites),
    ...borrowedCertificates(onMachines),
    ...nodes.flatMap((node) => kubeletTraits(state, node)),
    ...plainPasswords(state, inObjects),
    ...fixedAddresses(state, inObjects),
    ...workloads.flatMap(({ key, name, pod: { hostAliases = [], dnsConfig } }) =>
      hostAliases.length > 0 || dnsConfig?.nameservers
        ? [risk('pinnedAddress', key, (words) => words.ownNames(name))]
        : [],
    ),
  ];
}

function settingsOfWorkload({ key, name, pod }: Workload): Settings {
  const lines = containersOf(pod).flatMap(({ image, command = [], args = [], env = [] }) => [
    `image=${image}`,
    [...command, ...args].join(' '),
    ...env.flatMap((each) => (each.value ? [`${each.name}=${each.value}`] : [])),
  ]);
  return { key, place: name, text: lines.join('\n') };
}

/** ConfigMaps, and the addresses that somebody has given a Service by hand. */
function settingsOfObjects(state: KernelState): Settings[] {
  const of = ({ kind, metadata: { namespace, name } }: KubeObject, content: string): Settings => {
    const place = `${kind.toLowerCase()}/${name}`;
    return { key: `${namespace} ${place}`, place, text: content };
  };
  const slices = objectsOf(state, 'endpointslices').filter(
    ({ metadata }) => metadata.labels?.['endpointslice.kubernetes.io/managed-by'] !== 'endpointslice-controller.k8s.io',
  );
  return [
    ...(objectsOf(state, 'configmaps') as ConfigMap[]).map((map) => of(map, linesOf(map.data))),
    ...objectsOf(state, 'services').map((service) => of(service, text(service, 'spec', 'externalName'))),
    ...slices.map((slice) => of(slice, JSON.stringify(slice['endpoints'] ?? ''))),
  ];
}

function settingsOnMachine(state: KernelState, node: string): Settings[] {
  const isRead = (path: string) =>
    /^\/etc\/kubernetes\/(manifests\/.*|[\w-]+\.conf)$|\/(pg_hba|postgresql\.auto)\.conf$/.test(path);
  return ['/etc/kubernetes', '/opt', '/mnt', '/var/local']
    .flatMap((directory) => pathsOn(state, node, directory).filter(isRead))
    .map((path) => ({ key: `${node}:${path}`, place: `${node}:${path}`, text: fileOn(state, node, path) ?? '' }));
}

/** `authorization.mode=Webhook`, a line for each value. */
function linesOf(settings: unknown, path = ''): string {
  if (!isRecord(settings)) return `${path}=${settings}`;
  return Object.entries(settings)
    .map(([name, value]) => linesOf(value, path === '' ? name : `${path}.${name}`))
    .join('\n');
}

function checksOff({ key, place, text: content }: Settings): Trait[] {
  const off = CHECKS_OFF.flatMap((pattern) => content.match(pattern) ?? []).map((each) => each.replace(/\s+/g, ' '));
  const missing = CHECKS_ON.filter(({ program, setting }) => program.test(content) && !setting.test(content));
  return [
    ...off.map((setting) => risk('checksOff', `${key} ${setting}`, (words) => words.checkOff(place, setting))),
    ...missing.map(({ name }) => risk('checksOff', `${key} ${name}`, (words) => words.checkMissing(place, name))),
  ];
}

function unsafeWrites({ key, place, text: content }: Settings): Trait[] {
  const [setting] = content.match(UNSAFE_WRITES) ?? [];
  return setting ? [risk('lostData', key, (words) => words.unsafeWrites(place, setting))] : [];
}

/** A component's kubeconfig that is a copy of the administrator's. */
function borrowedCertificates(files: readonly Settings[]): Trait[] {
  return files
    .filter(({ place, text: content }) => /(kubelet|scheduler|manager)\.conf$/.test(place) && /-admin\b/.test(content))
    .map(({ key, place }) => risk('allRights', key, (words) => words.adminConfig(place)));
}

function kubeletTraits(state: KernelState, node: string): Trait[] {
  const kubelet = processOf(state, `${node}/kubelet`);
  const settings = kubelet && kubeletSettingsAfterRestart(state, kubelet);
  if (settings === undefined) return [];
  const off = EVICTION_SIGNALS.filter((signal) => NEXT_TO_NOTHING.test(text(record(settings, 'evictionHard'), signal)));
  return [
    ...checksOff({ key: node, place: `kubelet (${node})`, text: linesOf(settings) }),
    ...off.map((signal) => risk('noLimits', `${node} ${signal}`, (words) => words.noEviction(node, signal))),
  ];
}

function plainPasswords(state: KernelState, all: readonly Settings[]): Trait[] {
  const stored = (objectsOf(state, 'secrets') as Secret[]).flatMap(({ metadata, data = {} }) =>
    Object.entries(data)
      .filter(([key]) => PASSWORD_KEY.test(key) && metadata.namespace !== 'kube-system')
      .map(([, value]) => ({ secret: `secret/${metadata.name}`, password: decodeBase64(value)?.trim() })),
  );
  const passwords = stored.flatMap(({ password = '' }) => (password.length < SHORTEST_PASSWORD ? [] : [password]));
  const isPlain = (content: string) =>
    /(?<!RANDOM_ROOT_)PASSWORD=(?!\$)/.test(content) || passwords.some((password) => content.includes(password));
  return [
    ...all
      .filter((settings) => isPlain(settings.text))
      .map(({ key, place }) => risk('plainPassword', key, (words) => words.plainPassword(place))),
    ...stored
      .filter(({ password }) => password === '')
      .map(({ secret }) => risk('checksOff', secret, (words) => words.emptyPassword(secret))),
  ];
}

/** The addresses of the API and of DNS are fixed when a cluster is made, so they may be written down. */
function fixedAddresses(state: KernelState, all: readonly Settings[]): Trait[] {
  const pods = (objectsOf(state, 'pods') as Pod[]).filter(({ spec }) => spec.hostNetwork !== true);
  const services = (objectsOf(state, 'services') as Service[]).filter(
    ({ metadata }) =>
      !['default/kubernetes', 'kube-system/kube-dns'].includes(`${metadata.namespace}/${metadata.name}`),
  );
  const passing = new Set([...pods.map(({ status }) => status?.podIP), ...services.map(({ spec }) => spec.clusterIP)]);
  return all.flatMap(({ key, place, text: content }) => {
    const written = content.match(/\b\d+([.-])\d+\1\d+\1\d+\b/g) ?? [];
    const address = written.find((each) => passing.has(each.replaceAll('-', '.')));
    return address ? [risk('pinnedAddress', `${key} address`, (words) => words.fixedAddress(place, address))] : [];
  });
}
