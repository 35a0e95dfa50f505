/**
 * Builds the runtime's container configuration from the pod spec: command, environment, mounts, and the files that every pod gets.
 * @source pkg/kubelet/kuberuntime/kuberuntime_container.go, pkg/kubelet/kubelet_pods.go
 */

import type { Io } from '../../../kernel/io.ts';
import { normalPath } from '../../../lib/paths.ts';
import { hostPortsOf } from '../../api/pods/host-ports.ts';
import type { ContainerConfig, CriMount, SandboxConfig } from '../../api/protocols/cri.ts';
import type { Container, Pod } from '../../api/types.ts';
import type { KubeletConfig } from '../config/config.ts';
import { containerLimits, currentPodLimits } from '../pods/pod-cgroup.ts';
import { type ContainerWorker, containerSpec, type PodWorker, podInForce } from '../pods/worker.ts';
import { isUsed } from '../volumes/mount-checks.ts';
import { leavesVolume, mountSource, podDirectory, volumeGroups } from '../volumes/volumes.ts';
import { type EnvironmentView, environmentOf, expandReferences, type VolumeReader } from './environment.ts';
import { oomScoreAdjust } from './oom-score.ts';
import { resolvConf } from './resolv-conf.ts';
import { rootProblem, securityFields } from './security-context.ts';
import { expectedOf } from './stand-in-behaviour.ts';

/** An annotation of every container that the kubelet creates. */
export const RESTART_COUNT = 'io.kubernetes.container.restartCount';

export type ContainerConfigResult =
  | { readonly ok: true; readonly config: ContainerConfig }
  | { readonly ok: false; readonly error: string };

export function sandboxConfig(io: Io, worker: PodWorker, config: KubeletConfig): SandboxConfig {
  const { pod } = worker;
  const { name, namespace = 'default', labels = {}, annotations = {} } = pod.metadata;
  return {
    name,
    namespace,
    uid: worker.uid,
    attempt: worker.sandboxAttempt,
    hostname: hostnameOf(pod, config),
    hostNetwork: pod.spec.hostNetwork === true,
    ...(pod.spec['hostPID'] === true && { hostPid: true }),
    ...(pod.spec['hostIPC'] === true && { hostIpc: true }),
    ...runtimeOf(worker),
    labels: {
      ...labels,
      'io.kubernetes.pod.name': name,
      'io.kubernetes.pod.namespace': namespace,
      'io.kubernetes.pod.uid': worker.uid,
    },
    annotations,
    dns: dnsOf(io, pod, config).dns,
    logDirectory: logDirectory(pod),
    portMappings: hostPortsOf(pod).map(({ hostPort = 0, containerPort, protocol = 'TCP', hostIP = '' }) => ({
      hostPort,
      containerPort,
      protocol,
      hostIp: hostIP,
    })),
  };
}

export function containerConfig(
  io: Io,
  worker: PodWorker,
  container: ContainerWorker,
  desired: Container,
  view: EnvironmentView,
): ContainerConfigResult {
  const pod = podInForce(worker);
  const spec = containerSpec(pod, desired.name) ?? desired;
  const environment = environmentOf(pod, spec, view, (volume, path) => readVolume(io, worker, volume, path));
  const target = worker.containers.find(({ name }) => name === spec['targetContainerName']);
  if (target !== undefined && target.current === undefined)
    return { ok: false, error: `unable to find target container ${target.name}` };
  if (!environment.ok) return environment;
  const problem = rootProblem(
    pod,
    spec,
    view.images.find(({ id }) => id === container.imageRef),
  );
  if (problem !== undefined) return { ok: false, error: problem };
  const values = new Map(environment.env.map(({ name, value }) => [name, value]));
  const expand = (text: string) => expandReferences(text, (name) => values.get(name));
  const mounts: CriMount[] = [];
  for (const [index, mount] of (spec.volumeMounts ?? []).entries()) {
    const { subPath, error } = subPathOf(mount, values);
    if (error !== undefined) return { ok: false, error };
    const containerPath = normalPath(`/${mount.mountPath}`);
    const image = container.volumeImages.get(mount.name);
    if (image !== undefined) {
      mounts.push({ containerPath, hostPath: '', readOnly: true, image: { id: image, subPath } });
      continue;
    }
    if (subPath !== '' && leavesVolume(io, worker, mount.name, subPath))
      return {
        ok: false,
        error: `failed to prepare subPath for volumeMount "${mount.name}" of container "${spec.name}"`,
      };
    const source = mountSource(io, worker, mount.name, subPath, `${spec.name}/${index}`);
    if (source === undefined)
      return { ok: false, error: `cannot find volume "${mount.name}" to mount into container "${spec.name}"` };
    const isOfNode = worker.pod.spec.volumes?.some(
      ({ name, hostPath }) => name === mount.name && hostPath !== undefined,
    );
    mounts.push({
      containerPath,
      hostPath: source.hostPath,
      readOnly: mount.readOnly === true || source.isReadOnly,
      ...(isOfNode && (mount.mountPropagation ?? 'None') === 'None' && { isPrivate: true }),
    });
  }
  const directory = podDirectory(worker.uid);
  const covered = (path: string) => mounts.some(({ containerPath }) => containerPath === path);
  if (!covered('/etc/hosts'))
    mounts.push({ containerPath: '/etc/hosts', hostPath: `${directory}/etc-hosts`, readOnly: false });
  if (pod.spec['hostIPC'] === true && !covered('/dev/shm'))
    mounts.push({ containerPath: '/dev/shm', hostPath: '/dev/shm', readOnly: false });
  const log = terminationLog(worker.uid, spec.name, container.attempt);
  io.writeFile(log, '');
  io.writeNode(log, { kind: 'file', mode: 0o666, uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() });
  const logPath = normalPath(`/${spec.terminationMessagePath ?? 'dev/termination-log'}`);
  mounts.push({ containerPath: logPath, hostPath: log, readOnly: false });
  const { name, namespace = 'default' } = pod.metadata;
  return {
    ok: true,
    config: {
      name: spec.name,
      attempt: container.attempt,
      image: spec.image ?? '',
      imageRef: container.imageRef,
      command: (spec.command ?? []).map(expand),
      args: (spec.args ?? []).map(expand),
      workingDir: spec.workingDir ?? '',
      env: environment.env,
      mounts,
      labels: {
        'io.kubernetes.container.name': spec.name,
        'io.kubernetes.pod.name': name,
        'io.kubernetes.pod.namespace': namespace,
        'io.kubernetes.pod.uid': worker.uid,
      },
      annotations: { [RESTART_COUNT]: String(container.attempt) },
      logPath: `${spec.name}/${container.attempt}.log`,
      ...containerLimits(pod, spec.resources, currentPodLimits(io, worker)),
      oomScoreAdjust: oomScoreAdjust(pod, spec, view.nodeMemoryBytes),
      stdin: spec.stdin === true,
      ...pidsOf(worker, spec),
      ...(spec.tty === true && { tty: true }),
      ...securityFields(pod, spec, view.seccompDefault, volumeGroups(worker)),
      ...expectedOf(pod, spec, container.kind),
    },
  };
}

/** Variables can give a `subPathExpr` a value that the API server would have refused. @source pkg/kubelet/container/helpers.go ExpandContainerVolumeMounts */
function subPathOf(
  { subPath: plain = '', subPathExpr }: NonNullable<Container['volumeMounts']>[number],
  values: ReadonlyMap<string, string>,
): { readonly subPath: string; readonly error?: string } {
  if (!subPathExpr) return { subPath: plain };
  const missing = new Set<string>();
  const subPath = expandReferences(subPathExpr, (name) => {
    if (!values.get(name)) missing.add(name);
    return values.get(name);
  });
  if (missing.size > 0) return { subPath, error: `missing value for ${[...missing].sort().join(', ')}` };
  if (subPath.startsWith('/')) return { subPath, error: `error SubPath \`${subPath}\` must not be an absolute path` };
  if (!subPath.split('/').includes('..')) return { subPath };
  return { subPath, error: `unable to provision SubPath \`${subPath}\`: must not contain '..'` };
}

/** The RuntimeClass, as an object that the pod needs. */
export function runtimeClassOf({ spec }: Pod): string[] {
  return spec.runtimeClassName ? [`runtimeclass/${spec.runtimeClassName}`] : [];
}

/** The RuntimeClass may have been deleted since the API server admitted the pod. */
export function runtimeClassProblem({ pod, objects }: PodWorker): string | undefined {
  const isMissing = runtimeClassOf(pod).some((name) => typeof objects.get(name) !== 'object');
  return isMissing ? `RuntimeClass "${pod.spec.runtimeClassName}" not found` : undefined;
}

function runtimeOf({ pod, objects }: PodWorker): Pick<SandboxConfig, 'runtimeHandler'> {
  const found = runtimeClassOf(pod).map((name) => objects.get(name))[0];
  return typeof found === 'object' ? { runtimeHandler: String(found['handler']) } : {};
}

/** Reads a file of a volume, for environment variables with a `fileKeyRef`. */
function readVolume(io: Io, worker: PodWorker, volume: string, file: string): ReturnType<VolumeReader> {
  const source = mountSource(io, worker, volume, '', '');
  // The kubelet knows only the volumes that some container mounts.
  if (source === undefined || !isUsed(worker.pod, { name: volume })) return undefined;
  const path = `${source.hostPath}/${file}`;
  return { path, text: leavesVolume(io, worker, volume, file) ? undefined : io.readFile(path) };
}

/** @source pkg/kubelet/util/util.go PidNamespaceForPod, kuberuntime_container.go: an ephemeral container joins its target */
function pidsOf({ pod, containers }: PodWorker, spec: Container): Pick<ContainerConfig, 'pids'> {
  const target = containers.find(({ name }) => name === spec['targetContainerName'])?.current?.id;
  if (pod.spec.hostPID === true) return { pids: 'NODE' };
  if (pod.spec['shareProcessNamespace'] === true) return { pids: 'POD' };
  return target === undefined ? {} : { pids: { target } };
}

/** The runtime writes them into the /etc/resolv.conf that all containers of the sandbox share. */
export function dnsOf(io: Io, pod: Pod, config: KubeletConfig): ReturnType<typeof resolvConf> {
  return resolvConf(config.resolvConf === '' ? undefined : (io.readFile(config.resolvConf) ?? ''), pod, config);
}

/** Runs for each new container, so changes that a container made to /etc/hosts do not survive a restart. */
export function writeHostsFile(io: Io, worker: PodWorker, config: KubeletConfig): void {
  const entries =
    worker.pod.spec.hostNetwork === true
      ? `# Kubernetes-managed hosts file (host network).\n${io.readFile('/etc/hosts') ?? ''}`
      : hostsFile(worker, config);
  io.writeFile(`${podDirectory(worker.uid)}/etc-hosts`, entries + aliasLines(worker.pod));
}

export function terminationLog(uid: string, container: string, attempt: number): string {
  return `${podDirectory(uid)}/containers/${container}/${attempt}`;
}

export function logDirectory(pod: Pod): string {
  const { name, namespace = 'default', uid } = pod.metadata;
  return `/var/log/pods/${namespace}_${name}_${uid}`;
}

/** The pod's short name, and its long one if it has a subdomain. */
function namesOf({ metadata, spec }: Pod, config: KubeletConfig): { readonly short: string; readonly long?: string } {
  const override = spec['hostnameOverride'];
  const given = typeof override === 'string' ? override : spec.hostname || metadata.name;
  const short = given.slice(0, 63).replace(/[-.]+$/, '');
  if (!spec.subdomain || typeof override === 'string') return { short };
  return { short, long: `${short}.${spec.subdomain}.${metadata.namespace}.svc.${config.clusterDomain}` };
}

function hostnameOf(pod: Pod, config: KubeletConfig): string {
  if (pod.spec.hostNetwork === true) return config.hostname;
  const { short, long = short } = namesOf(pod, config);
  return pod.spec['setHostnameAsFQDN'] === true ? long : short;
}

/** Linux limits the length of a host name. @source pkg/kubelet/util/util.go GetNodenameForKernel */
export function hostnameProblem(pod: Pod, config: KubeletConfig): string | undefined {
  const name = hostnameOf(pod, config);
  if (name.length <= 64 || pod.spec.hostNetwork === true) return undefined;
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (64 characters is the max, ${name.length} characters requested)`;
}

function aliasLines({ spec: { hostAliases = [] } }: Pod): string {
  const lines = hostAliases.map((alias) => `${alias.ip}\t${(alias.hostnames ?? []).join('\t')}\n`).join('');
  return lines === '' ? '' : `\n# Entries added by HostAliases.\n${lines}`;
}

function hostsFile({ pod, ip, additionalIps }: PodWorker, config: KubeletConfig): string {
  const { short, long } = namesOf(pod, config);
  const names = long === undefined ? short : `${long}\t${short}`;
  const lines = [ip, ...additionalIps].map((address) => `${address}\t${names}\n`).join('');
  return `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
${lines}`;
}
