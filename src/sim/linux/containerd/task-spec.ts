/** Builds the specification of a container's main process from its configuration and image. */
import {
  type ContainerConfig,
  type ContainerLimits,
  type ContainerUser,
  outputPathOf,
} from '../../k8s/api/protocols/cri.ts';
import type { CpuShare } from '../../kernel/cpu.ts';
import { sharedMemoryOf } from '../../kernel/files/disks.ts';
import { sourceOf } from '../../kernel/files/resolve-path.ts';
import type { Io, Mount } from '../../kernel/io.ts';
import { confinementOf, mayStart } from '../container/confinement.ts';
import { HOST_PIDS } from '../container/container-processes.ts';
import { userOf } from '../container/image-user.ts';
import { type Disk, resolveIn } from '../container/scripts.ts';
import { commandOf } from './command.ts';
import {
  type ContainerdDisk,
  findImage,
  rootfs,
  type StoredContainer,
  type StoredSandbox,
} from './containerd-state.ts';
import { type ImageConfig, type ImageRegistry, imageFiles } from './images.ts';
import { type TaskLimits, type TaskSpec, TERMINAL } from './shim.machine.ts';

/** The user that the pod asks for, or else the one of the image with this name. */
export function containerUser(image = '', asked: ContainerConfig['user'], registry: ImageRegistry): ContainerUser {
  const found = registry.lookUp(image);
  if (!found.ok) return userOf('', asked, () => undefined);
  const { files, user } = found.image;
  return userOf(user, asked, (path) => {
    const file = files[path];
    return typeof file === 'string' ? file : file?.text;
  });
}

/** Root without supplementary groups has every permission, so its accesses need no check. */
function isPlainRoot({ uid, groups }: ContainerUser = { uid: 0, gid: 0, groups: [0] }): boolean {
  return uid === 0 && groups.length === 1 && groups[0] === 0;
}

export function taskSpec(
  machine: Disk & Pick<Io, 'mounts'>,
  disk: ContainerdDisk,
  container: StoredContainer,
  sandbox: StoredSandbox,
  registry: ImageRegistry,
): TaskSpec | string {
  const { config } = container;
  const stored = findImage(disk, config.imageRef);
  const found = stored === undefined ? undefined : registry.lookUp(stored.name);
  if (found === undefined || !found.ok) return `image "${config.imageRef}": not found`;
  const { image } = found;
  const line = commandOf(config, image);
  const command = resolveIn(machine, container, image, line);
  if (!command.ok) return command.error;
  const confinement = confinementOf(machine, config);
  if (!mayStart(confinement, line[0] ?? '')) return `exec: "${line[0]}": permission denied`;
  const kernelFiles = config.security?.privileged ? 'writable' : config.security?.isProcUnmasked && 'unmasked';
  const mounts: Mount[] = [
    {
      path: '/',
      source: rootfs(container.id),
      ...(config.readOnlyRoot && { readOnly: true }),
      ...(kernelFiles && { kernelFiles }),
    },
  ];
  if (!config.mounts.some(({ containerPath }) => containerPath === '/dev/shm' || containerPath === '/dev'))
    mounts.push({ path: '/dev/shm', source: sharedMemoryOf(sandbox.id) });
  if (config.readOnlyRoot === true)
    for (const path of image.volumes) mounts.push({ path, source: `${rootfs(container.id)}${path}` });
  for (const { containerPath, hostPath, readOnly, isPrivate, image: shown } of config.mounts) {
    const files = shown && imageFiles(registry, findImage(disk, shown.id)?.name ?? '', shown.subPath);
    if (typeof files === 'string') return files;
    if (files === undefined)
      mounts.push({
        path: containerPath,
        source: hostPath,
        ...(readOnly ? { readOnly } : {}),
        ...(isPrivate && { shows: [...machine.mounts().keys()] }),
      });
    else mounts.push({ path: containerPath, files, readOnly: true });
  }
  if (image.files['/etc/os-release'] !== undefined) mounts.push(...runDirectoryLink(mounts));
  return Object.freeze({
    container: container.id,
    tag: image.name.slice(image.name.lastIndexOf('/')).split(':')[1] ?? '',
    names: processNames(config, sandbox),
    program: command.program,
    args: command.args,
    env: environmentOf(config, image, sandbox.config.hostname),
    mounts,
    log: outputPathOf(sandbox.config, container),
    podUid: container.podUid,
    memoryBytes: memoryOf(command.program, config, image),
    oomScoreAdjust: config.oomScoreAdjust ?? 0,
    stdin: config.stdin,
    ...(config.tty && { tty: true }),
    ...(!isPlainRoot(container.user) && { user: container.user }),
    ...(confinement && { confinement }),
    ...(config.expected && { expected: config.expected }),
    ...taskLimits(config, sandbox.id),
    ...pidNamespaceOf(disk, container),
  });
}

/** In a distribution /var/run is a link to /run, so both show the same files, and a volume at one of them is at the other too. */
function runDirectoryLink(mounts: readonly Mount[]): Mount[] {
  const at = (wanted: string) => mounts.find(({ path }) => path === wanted);
  const [run, varRun] = [at('/run'), at('/var/run')];
  if (at('/var') !== undefined || (run !== undefined && varRun !== undefined)) return [];
  // The files lie below /var/run on disk, where sessions of earlier releases have the socket of PostgreSQL.
  const shown = run ?? varRun ?? { source: sourceOf(mounts, '/var/run'), ...(at('/')?.readOnly && { readOnly: true }) };
  return [{ ...shown, path: run === undefined ? '/run' : '/var/run', isLink: true }];
}

/** @source containerd internal/cri/server/container_create.go: the namespaces of its NamespaceOption */
function pidNamespaceOf(disk: ContainerdDisk, { sandboxId, config }: StoredContainer): Pick<TaskSpec, 'pidNamespace'> {
  const { pids } = config;
  if (pids === undefined) return {};
  if (pids === 'NODE') return { pidNamespace: HOST_PIDS };
  if (pids === 'POD') return { pidNamespace: sandboxId };
  const target = disk.containers.get(pids.target);
  const shared = target === undefined ? {} : pidNamespaceOf(disk, target);
  return { pidNamespace: pids.target, ...shared };
}

const SHELL_BYTES = 2_000_000;

/** Init containers and Jobs that run a script need less memory than the image's server. */
function memoryOf(program: string, { expected }: ContainerConfig, { memoryBytes }: ImageConfig): number {
  const isScript = program === 'busybox' && expected?.ends !== undefined;
  return isScript ? Math.min(SHELL_BYTES, memoryBytes) : memoryBytes;
}

/** Environment variables in the order in which `env` prints them. @source containerd internal/cri/server/container_create.go buildLinuxSpec */
function environmentOf(
  config: ContainerConfig,
  image: ImageConfig,
  hostname: string,
): Readonly<Record<string, string>> {
  // PATH comes first; every image sets it.
  const env: Record<string, string> = { PATH: '', ...(config.tty && TERMINAL), HOSTNAME: hostname };
  for (const pair of image.env) env[pair.slice(0, pair.indexOf('='))] = pair.slice(pair.indexOf('=') + 1);
  for (const { name, value } of config.env) env[name] = value;
  return env;
}

export function taskLimits(limits: ContainerLimits, sandboxId: string): TaskLimits {
  const { memoryLimitBytes, pod } = limits;
  if (pod === undefined) return { memoryLimitBytes, cpu: cpuOf(limits) };
  const cpu = { ...cpuOf(limits), slice: { name: sandboxId, ...cpuOf(pod) } };
  return { memoryLimitBytes, cpu };
}

function cpuOf({ cpuLimitMillis, cpuRequestMillis }: ContainerLimits): CpuShare {
  return { limitMillis: cpuLimitMillis, weight: Math.max(2, cpuRequestMillis) };
}

/** Static pods are named after their component: `cp-1/etcd`. Others have the pod's name: `node-1/default/web-5d9c/nginx`. */
function processNames(config: ContainerConfig, sandbox: StoredSandbox): string[] {
  const { namespace, name, annotations } = sandbox.config;
  const long = `${namespace}/${name}/${config.name}`;
  const isStatic = annotations['kubernetes.io/config.source'] === 'file';
  const names = isStatic && !RESERVED.has(config.name) ? [config.name, long] : [long];
  return [...names, `${long}#${config.attempt}`, `${long}#${sandbox.id.slice(0, 8)}`];
}

const RESERVED: ReadonlySet<string> = new Set(['systemd', 'kubelet', 'containerd']);
