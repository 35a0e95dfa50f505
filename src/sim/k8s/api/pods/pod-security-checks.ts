/**
 * The Pod Security Standards `baseline` and `restricted`: one function per check, with the messages, order and versions of the real ones.
 * @source staging/src/k8s.io/pod-security-admission/policy/check_*.go, registry.go
 */
import type { Container, PodSpec, StringMap } from '../types.ts';

export type Level = 'privileged' | 'baseline' | 'restricted';

/** From the loosest to the strictest. */
export const LEVELS: readonly Level[] = ['privileged', 'baseline', 'restricted'];

/** A level, and the Kubernetes version whose checks apply: `latest` or `v1.x`. */
export interface Rule {
  readonly level: Level;
  readonly version: string;
}

/** `hostPort` and `container "c" uses hostPort 80`. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
}

/** A pod or a pod template. */
export interface CheckedPod {
  readonly annotations: StringMap;
  readonly spec: PodSpec;
}

type Fields = Readonly<Record<string, unknown>>;
/** @param minor  of the rule's version; infinite for `latest` */
type Check = (judged: CheckedPod, all: readonly Container[], minor: number) => Violation | undefined;

export function violations(judged: CheckedPod, { level, version }: Rule): Violation[] {
  if (level === 'privileged') return [];
  const { spec } = judged;
  const all = [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
  const minor = version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice('v1.'.length));
  const checks = level === 'baseline' ? BASELINE : RESTRICTED;
  return checks.flatMap((check) => check(judged, all, minor) ?? []);
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');
const fields = (value: unknown): Fields | undefined =>
  typeof value === 'object' && value !== null ? (value as Fields) : undefined;
const securityOf = (one: { readonly securityContext?: unknown }): Fields => fields(one.securityContext) ?? {};
const quoted = (list: readonly string[]): string => list.map((item) => `"${item}"`).join(', ');
const sorted = (list: Iterable<string>): string[] => [...new Set(list)].sort();
const many = (noun: string, list: readonly unknown[]): string => (list.length === 1 ? noun : `${noun}s`);
const named = (containers: readonly Container[]): string => {
  const names = containers.map(({ name }) => name);
  return `${many('container', names)} ${quoted(names)}`;
};
/** The names that a version allows, from a table of the minor version that added each. */
const allowedIn = (minor: number, added: Readonly<Record<string, number>>): string[] =>
  Object.entries(added).flatMap(([name, first]) => (first <= minor ? [name] : []));

/** Who sets the forbidden field: `pod and container "c"`. */
function settersOf(podDoes: boolean, containers: readonly Container[]): string {
  return [...(podDoes ? ['pod'] : []), ...(containers.length > 0 ? [named(containers)] : [])].join(' and ');
}

const hostNamespaces: Check = ({ spec }) => {
  const shared = ['hostNetwork', 'hostPID', 'hostIPC'].filter((name) => spec[name] === true);
  if (shared.length === 0) return undefined;
  return { reason: 'host namespaces', detail: shared.map((name) => `${name}=true`).join(', ') };
};

const hostPaths: Check = ({ spec }) => {
  const bad = (spec.volumes ?? []).filter(({ hostPath }) => hostPath !== undefined).map(({ name }) => name);
  return bad.length === 0 ? undefined : { reason: 'hostPath volumes', detail: `${many('volume', bad)} ${quoted(bad)}` };
};

const hostPorts: Check = (_judged, all) => {
  const portsOf = ({ ports = [] }: Container) => ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  const bad = all.filter((container) => portsOf(container).length > 0);
  if (bad.length === 0) return undefined;
  const ports = sorted(bad.flatMap(portsOf));
  const detail = `${named(bad)} ${bad.length === 1 ? 'uses' : 'use'} ${many('hostPort', ports)} ${ports.join(', ')}`;
  return { reason: 'hostPort', detail };
};

const hostProbes: Check = (_judged, all) => {
  const hostsOf = (container: Container): string[] => {
    const { postStart, preStop } = fields(container.lifecycle) ?? {};
    const handlers = [container.livenessProbe, container.readinessProbe, container.startupProbe, postStart, preStop];
    return handlers.flatMap((handler) => {
      const { httpGet, tcpSocket } = fields(handler) ?? {};
      return [text(fields(httpGet)?.['host']), text(fields(tcpSocket)?.['host'])].filter((host) => host !== '');
    });
  };
  const bad = all.filter((container) => hostsOf(container).length > 0);
  if (bad.length === 0) return undefined;
  const hosts = sorted(bad.flatMap(hostsOf));
  const names = sorted(bad.map(({ name }) => name));
  const who = `${many('container', names)} ${quoted(names)} ${names.length === 1 ? 'uses' : 'use'}`;
  return {
    reason: 'probe or lifecycle host',
    detail: `${who} ${many('probe or lifecycle host', hosts)} ${quoted(hosts)}`,
  };
};

const privileged: Check = (_judged, all) => {
  const bad = all.filter((container) => securityOf(container)['privileged'] === true);
  if (bad.length === 0) return undefined;
  return { reason: 'privileged', detail: `${named(bad)} must not set securityContext.privileged=true` };
};

const procMount: Check = (_judged, all) => {
  const mountOf = (container: Container) => text(securityOf(container)['procMount']) || 'Default';
  const bad = all.filter((container) => mountOf(container) !== 'Default');
  if (bad.length === 0) return undefined;
  const what = quoted(sorted(bad.map(mountOf)));
  return { reason: 'procMount', detail: `${named(bad)} must not set securityContext.procMount to ${what}` };
};

const PROFILES = ['RuntimeDefault', 'Localhost'];
const profileOf = (one: { readonly securityContext?: unknown }, kind: 'seccompProfile' | 'appArmorProfile') => {
  const profile = fields(securityOf(one)[kind]);
  return profile === undefined ? undefined : text(profile['type']);
};
const isForbidden = (profile: string | undefined): profile is string =>
  profile !== undefined && !PROFILES.includes(profile);

const APP_ARMOR_ANNOTATION = 'container.apparmor.security.beta.kubernetes.io/';
const appArmor: Check = ({ annotations, spec }, all) => {
  const pod = profileOf(spec, 'appArmorProfile');
  const bad = all.filter((container) => isForbidden(profileOf(container, 'appArmorProfile')));
  const profiles = sorted(
    [pod, ...bad.map((container) => profileOf(container, 'appArmorProfile'))].filter(isForbidden),
  );
  const old = Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(APP_ARMOR_ANNOTATION) && !/^$|^runtime\/default$|^localhost\//.test(value))
    .map(([key, value]) => `${key}="${value}"`)
    .sort();
  const setters = settersOf(isForbidden(pod), bad);
  if (setters === '' && old.length === 0) return undefined;
  const who = [setters, old.length > 0 ? many('annotation', old) : ''].filter((each) => each !== '').join(' and ');
  const values = [...profiles, ...old];
  return {
    reason: many('forbidden AppArmor profile', values),
    detail: `${who} must not set AppArmor profile type to ${quoted(values)}`,
  };
};

const SELINUX_TYPES = { '': 0, container_t: 0, container_init_t: 0, container_kvm_t: 0, container_engine_t: 31 };
const seLinux: Check = ({ spec }, all, minor) => {
  const allowed = allowedIn(minor, SELINUX_TYPES);
  const optionsOf = (one: { readonly securityContext?: unknown }) => fields(securityOf(one)['seLinuxOptions']) ?? {};
  const isBad = (one: { readonly securityContext?: unknown }) => {
    const { type, user, role } = optionsOf(one);
    return !allowed.includes(text(type)) || text(user) !== '' || text(role) !== '';
  };
  const containers = all.filter(isBad);
  const setters = settersOf(isBad(spec), containers);
  if (setters === '') return undefined;
  const given = [spec, ...containers].map(optionsOf);
  const types = sorted(given.map(({ type }) => text(type)).filter((type) => !allowed.includes(type)));
  const what = [
    ...(types.length > 0 ? [`${many('type', types)} ${quoted(types)}`] : []),
    ...(given.some(({ user }) => text(user) !== '') ? ['user may not be set'] : []),
    ...(given.some(({ role }) => text(role) !== '') ? ['role may not be set'] : []),
  ];
  return {
    reason: 'seLinuxOptions',
    detail: `${setters} set forbidden securityContext.seLinuxOptions: ${what.join('; ')}`,
  };
};

const seccompAnnotations: Check = ({ annotations }, all) => {
  const keys = [
    'seccomp.security.alpha.kubernetes.io/pod',
    ...all.map(({ name }) => `container.seccomp.security.alpha.kubernetes.io/${name}`),
  ];
  const bad = sorted(
    Object.entries(annotations)
      .filter(([key, value]) => keys.includes(key) && !/^(runtime|docker)\/default$|^localhost\//.test(value))
      .map(([key, value]) => `${key}="${value}"`),
  );
  if (bad.length === 0) return undefined;
  return { reason: 'seccompProfile', detail: `forbidden ${many('annotation', bad)} ${bad.join(', ')}` };
};

const seccomp: Check = ({ spec }, all) => {
  const pod = profileOf(spec, 'seccompProfile');
  const bad = all.filter((container) => isForbidden(profileOf(container, 'seccompProfile')));
  const setters = settersOf(isForbidden(pod), bad);
  if (setters === '') return undefined;
  const types = sorted([pod, ...bad.map((container) => profileOf(container, 'seccompProfile'))].filter(isForbidden));
  const detail = `${setters} must not set securityContext.seccompProfile.type to ${quoted(types)}`;
  return { reason: 'seccompProfile', detail };
};

const seccompIsSet: Check = (judged, all, minor) => {
  const explicit = seccomp(judged, all, minor);
  if (explicit !== undefined || profileOf(judged.spec, 'seccompProfile') !== undefined) return explicit;
  const bad = all.filter((container) => profileOf(container, 'seccompProfile') === undefined);
  if (bad.length === 0) return undefined;
  const detail = `pod or ${named(bad)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`;
  return { reason: 'seccompProfile', detail };
};

const SYSCTLS = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
  'net.ipv4.tcp_notsent_lowat': 37,
  'net.ipv4.tcp_slow_start_after_idle': 37,
};
const sysctls: Check = ({ spec }, _all, minor) => {
  const given = securityOf(spec)['sysctls'];
  const names = Array.isArray(given) ? given.map((one) => text(fields(one)?.['name'])) : [];
  const bad = names.filter((name) => !allowedIn(minor, SYSCTLS).includes(name));
  return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') };
};

const capabilitiesOf = (container: Container, list: 'add' | 'drop'): readonly string[] => {
  const given = fields(securityOf(container)['capabilities'])?.[list];
  return Array.isArray(given) ? given.map(text) : [];
};
/** Containers that add capabilities outside `allowed`: `container "c" must not include "SYS_ADMIN" in …`. */
function addedBeyond(allowed: readonly string[], all: readonly Container[]): string | undefined {
  const beyond = (container: Container) => capabilitiesOf(container, 'add').filter((name) => !allowed.includes(name));
  const bad = all.filter((container) => beyond(container).length > 0);
  if (bad.length === 0) return undefined;
  return `${named(bad)} must not include ${quoted(sorted(bad.flatMap(beyond)))} in securityContext.capabilities.add`;
}

const DEFAULT_CAPABILITIES =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  );
const capabilities: Check = (_judged, all) => {
  const detail = addedBeyond(DEFAULT_CAPABILITIES, all);
  return detail === undefined ? undefined : { reason: 'non-default capabilities', detail };
};

const fewCapabilities: Check = (_judged, all) => {
  const undropped = all.filter((container) => !capabilitiesOf(container, 'drop').includes('ALL'));
  const details = [
    ...(undropped.length > 0 ? [`${named(undropped)} must set securityContext.capabilities.drop=["ALL"]`] : []),
    ...(addedBeyond(['NET_BIND_SERVICE'], all) ?? '').split('\n').filter((detail) => detail !== ''),
  ];
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
};

const escalation: Check = (_judged, all) => {
  const bad = all.filter((container) => securityOf(container)['allowPrivilegeEscalation'] !== false);
  if (bad.length === 0) return undefined;
  const detail = `${named(bad)} must set securityContext.allowPrivilegeEscalation=false`;
  return { reason: 'allowPrivilegeEscalation != false', detail };
};

const VOLUMES = 'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(' ');
const volumeTypes: Check = ({ spec }) => {
  const typeOf = (volume: Fields) =>
    Object.keys(volume).find((key) => key !== 'name' && volume[key] !== undefined) ?? '';
  const bad = (spec.volumes ?? []).filter((volume) => !VOLUMES.includes(typeOf(volume)));
  if (bad.length === 0) return undefined;
  const names = bad.map(({ name }) => name);
  const types = sorted(bad.map((volume) => typeOf(volume) || 'unknown'));
  const who = `${many('volume', names)} ${quoted(names)} ${bad.length === 1 ? 'uses' : 'use'}`;
  const detail = `${who} ${many('restricted volume type', types)} ${quoted(types)}`;
  return { reason: 'restricted volume types', detail };
};

const nonRoot: Check = (judged, all) => {
  const reason = 'runAsNonRoot != true';
  const pod = securityOf(judged.spec)['runAsNonRoot'];
  const containersWith = (value: unknown) => all.filter((container) => securityOf(container)['runAsNonRoot'] === value);
  const setters = settersOf(pod === false, containersWith(false));
  if (setters !== '') return { reason, detail: `${setters} must not set securityContext.runAsNonRoot=false` };
  const silent = pod === true ? [] : containersWith(undefined);
  if (silent.length === 0) return undefined;
  return { reason, detail: `pod or ${named(silent)} must set securityContext.runAsNonRoot=true` };
};

const notUserZero: Check = (judged, all) => {
  const isZero = (one: { readonly securityContext?: unknown }) => securityOf(one)['runAsUser'] === 0;
  const setters = settersOf(isZero(judged.spec), all.filter(isZero));
  return setters === '' ? undefined : { reason: 'runAsUser=0', detail: `${setters} must not set runAsUser=0` };
};

const hostProcess: Check = ({ spec }, all) => {
  const isSet = (one: { readonly securityContext?: unknown }) =>
    fields(securityOf(one)['windowsOptions'])?.['hostProcess'] === true;
  const setters = settersOf(isSet(spec), all.filter(isSet));
  if (setters === '') return undefined;
  return { reason: 'hostProcess', detail: `${setters} must not set securityContext.windowsOptions.hostProcess=true` };
};

function unless(isExempt: (spec: PodSpec, minor: number) => boolean, check: Check): Check {
  return (judged, all, minor) => (isExempt(judged.spec, minor) ? undefined : check(judged, all, minor));
}

const since = (first: number, check: Check) => unless((_spec, minor) => minor < first, check);
const before = (end: number, check: Check) => unless((_spec, minor) => minor >= end, check);
const unlessWindows = (check: Check) =>
  unless((spec, minor) => minor >= 25 && fields(spec['os'])?.['name'] === 'windows', check);
const unlessOwnUsers = (check: Check) => unless((spec, minor) => minor >= 35 && spec['hostUsers'] === false, check);

const BASELINE: readonly Check[] = [
  appArmor,
  capabilities,
  hostNamespaces,
  hostPaths,
  hostPorts,
  since(34, hostProbes),
  privileged,
  unlessOwnUsers(procMount),
  seLinux,
  before(19, seccompAnnotations),
  since(19, seccomp),
  sysctls,
  hostProcess,
];
/** The baseline checks until `restricted` replaces them by a stricter one, then its own. */
const RESTRICTED: readonly Check[] = [
  appArmor,
  before(22, capabilities),
  hostNamespaces,
  hostPorts,
  since(34, hostProbes),
  privileged,
  before(35, procMount),
  seLinux,
  before(19, seccompAnnotations),
  sysctls,
  hostProcess,
  since(8, unlessWindows(escalation)),
  since(22, unlessWindows(fewCapabilities)),
  since(35, procMount),
  volumeTypes,
  unlessOwnUsers(nonRoot),
  since(23, unlessOwnUsers(notUserZero)),
  since(19, unlessWindows(seccompIsSet)),
];
