/**
 * Reads the files of `crictl runp` and `create`, in JSON or YAML. As in the real crictl, a field that the CRI does not have is ignored.
 * @source sigs.k8s.io/cri-tools cmd/crictl/util.go, k8s.io/cri-api pkg/apis/runtime/v1/api.pb.go
 */
import { uuidOf } from '../../../../sim/k8s/api/hash.ts';
import type { ContainerConfig, SandboxConfig } from '../../../../sim/k8s/api/protocols/cri.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { ignoredNotices } from '../../../../sim/lib/flags/support.ts';
import {
  BOOL,
  checked,
  type GoType,
  int,
  map,
  pointer,
  STRING,
  slice,
  struct,
  unmarshalValue,
  type ValueOf,
} from '../../../../sim/lib/go-unmarshal.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { normalPath, resolvePath } from '../../../../sim/lib/paths.ts';
import { loadYaml } from '../../../../sim/lib/yaml/load.ts';
import type { CommandIo } from '../../context/command.ts';
import { CrictlError } from './client.ts';

/** sigs.k8s.io/yaml converts a number or a boolean where the field is a string. */
const TEXT: GoType<string> = {
  name: 'string',
  read: (value, place) => STRING.read(['number', 'boolean'].includes(typeof value) ? String(value) : value, place),
};

const UINT32 = checked(int(64), (value) =>
  value < 0 || value >= 2 ** 32 ? `json: cannot unmarshal number ${value} into Go value of type uint32` : undefined,
);

const isSet = (value: unknown): boolean =>
  isRecord(value) ? Object.values(value).some(isSet) : Array.isArray(value) ? value.length > 0 : Boolean(value);

/** A struct of the CRI. @param absent  its fields that are not simulated, separated by spaces */
function message<T>(name: string, types: { readonly [Field in keyof T]: GoType<T[Field]> }, absent = '') {
  const type = struct<T>(`v1.${name}`, types);
  // Go matches the names of fields in any case.
  const names = [...Object.keys(types), ...absent.split(' ')];
  const exact = (key: string) => names.find((each) => each.toLowerCase() === key.toLowerCase()) ?? key;
  const read: (typeof type)['read'] = (given, place) => {
    const value = isRecord(given)
      ? Object.fromEntries(Object.entries(given).map(([key, item]) => [exact(key), item]))
      : given;
    const field = absent.split(' ').find((each) => isRecord(value) && isSet(value[each]));
    if (field === undefined) return type.read(value, place);
    throw new CrictlError(`the field ${[...place.fields, field].join('.')} in a file of crictl; remove it`, 64);
  };
  return { name: type.name, read };
}

/** Values of NamespaceMode. The default is that of the pod. */
const OF_CONTAINER = 1;
const OF_NODE = 2;
const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];

const MODE = { ...int(32), name: 'v1.NamespaceMode' };
const NAMESPACES = message('NamespaceOption', { network: MODE, pid: MODE }, 'ipc target_id userns_options');
const ID = pointer(message('Int64Value', { value: int(64) }));
const NO_SECURITY =
  'selinux_options supplemental_groups supplemental_groups_policy seccomp apparmor seccomp_profile_path';

const POD = message(
  'PodSandboxConfig',
  {
    metadata: pointer(message('PodSandboxMetadata', { name: TEXT, uid: TEXT, namespace: TEXT, attempt: UINT32 })),
    hostname: TEXT,
    log_directory: TEXT,
    dns_config: pointer(message('DNSConfig', { servers: slice(TEXT), searches: slice(TEXT), options: slice(TEXT) })),
    port_mappings: slice(
      message('PortMapping', { protocol: int(32), container_port: int(32), host_port: int(32), host_ip: TEXT }),
    ),
    labels: map(TEXT),
    annotations: map(TEXT),
    linux: pointer(
      message(
        'LinuxPodSandboxConfig',
        {
          cgroup_parent: TEXT,
          security_context: message(
            'LinuxSandboxSecurityContext',
            { namespace_options: NAMESPACES },
            `run_as_user run_as_group readonly_rootfs privileged ${NO_SECURITY}`,
          ),
        },
        'sysctls overhead resources',
      ),
    ),
  },
  'windows',
);

const CONTAINER = message(
  'ContainerConfig',
  {
    metadata: pointer(message('ContainerMetadata', { name: TEXT, attempt: UINT32 })),
    image: pointer(message('ImageSpec', { image: TEXT, user_specified_image: TEXT }, 'annotations runtime_handler')),
    command: slice(TEXT),
    args: slice(TEXT),
    working_dir: TEXT,
    envs: slice(message('KeyValue', { key: TEXT, value: TEXT })),
    mounts: slice(
      message(
        'Mount',
        { container_path: TEXT, host_path: TEXT, readonly: BOOL },
        'selinux_relabel propagation uidMappings gidMappings recursive_read_only image image_sub_path',
      ),
    ),
    labels: map(TEXT),
    annotations: map(TEXT),
    log_path: TEXT,
    stdin: BOOL,
    tty: BOOL,
    linux: message('LinuxContainerConfig', {
      resources: message(
        'LinuxContainerResources',
        { cpu_period: int(64), cpu_quota: int(64), cpu_shares: int(64), memory_limit_in_bytes: int(64) },
        'oom_score_adj cpuset_cpus cpuset_mems hugepage_limits unified memory_swap_limit_in_bytes',
      ),
      security_context: message(
        'LinuxContainerSecurityContext',
        { namespace_options: NAMESPACES, run_as_user: ID, run_as_group: ID, readonly_rootfs: BOOL },
        `capabilities privileged run_as_username no_new_privs masked_paths readonly_paths apparmor_profile ${NO_SECURITY}`,
      ),
    }),
  },
  'devices stdin_once windows CDI_devices stop_signal',
);

async function load<T>(path: string, type: GoType<T>, io: CommandIo): Promise<T> {
  const text = await io.fs.readFile(resolvePath(io.cwd, path)).catch((error: unknown) => {
    const problem = /^\w+: ([^,]*)/.exec(errorMessage(error))?.[1] ?? errorMessage(error);
    throw new CrictlError(problem.startsWith('no such') ? `config at ${path} not found` : `read ${path}: ${problem}`);
  });
  const yaml = loadYaml(text);
  if (!yaml.ok) throw new CrictlError(`error converting YAML to JSON: yaml: ${yaml.error}`);
  const result = unmarshalValue(yaml.value, type);
  if (!result.ok) throw new CrictlError(`error unmarshaling JSON: while decoding JSON: ${result.error}`);
  return result.value;
}

/** A message in protobuf's text format, quoted. */
function quoted(fields: Readonly<Record<string, string | number>>): string {
  const given = Object.entries(fields).filter(([, value]) => value);
  return JSON.stringify(given.map(([name, value]) => `${name}:${JSON.stringify(value)}`).join(' '));
}

export async function loadSandboxConfig(path: string, io: CommandIo): Promise<SandboxConfig> {
  const { metadata, linux, dns_config: dns, ...pod } = await load(path, POD, io);
  if (metadata === undefined) throw new CrictlError('metadata is not set');
  const uid = metadata.uid || uuidOf(`${io.host} ${metadata.name} ${io.gateway.world.now}`);
  if (metadata.name === '' || metadata.namespace === '')
    throw new CrictlError(`name or namespace is not in metadata ${quoted({ ...metadata, uid })}`);
  if ((pod.labels['io.kubernetes.pod.uid'] ?? uid) !== uid)
    throw new CrictlError('a sandbox whose label io.kubernetes.pod.uid differs from its metadata.uid', 64);
  if (linux?.cgroup_parent === '')
    io.stderr('WARN[0000] cgroup_parent is not set. Use `runtime-config` to get the runtime cgroup driver\n');
  else if (linux !== undefined) io.stderr(ignoredNotices('crictl', ['linux.cgroup_parent']));
  return {
    ...metadata,
    uid,
    hostname: pod.hostname || io.host,
    hostNetwork: linux?.security_context.namespace_options.network === OF_NODE,
    ...(linux?.security_context.namespace_options.pid === OF_NODE && { hostPid: true }),
    labels: pod.labels,
    annotations: pod.annotations,
    logDirectory: pod.log_directory && normalPath(`/${pod.log_directory}`),
    portMappings: pod.port_mappings
      .filter(({ host_port }) => host_port > 0)
      .map(({ protocol, container_port, host_port, host_ip }) => ({
        protocol: PROTOCOLS[protocol] ?? 'TCP',
        containerPort: container_port,
        hostPort: host_port,
        hostIp: host_ip,
      })),
    ...(dns && { dns }),
    isManual: true,
  };
}

/** Its `imageRef` is still the image's name. */
export async function loadContainerConfig(path: string, io: CommandIo): Promise<ContainerConfig> {
  const { metadata, image, linux, ...container } = await load(path, CONTAINER, io);
  if (metadata === undefined) throw new CrictlError('metadata is not set');
  if (metadata.name === '') throw new CrictlError(`name is not in metadata ${quoted(metadata)}`);
  if (image === undefined) throw new CrictlError('image is not set');
  if (image.image === '') throw new CrictlError(`image field is not set in image ${quoted(image)}`);
  return {
    ...metadata,
    image: image.user_specified_image || image.image,
    imageRef: image.image,
    command: container.command,
    args: container.args,
    workingDir: container.working_dir,
    env: container.envs.map(({ key, value }) => ({ name: key, value })),
    mounts: container.mounts.map(({ container_path, host_path, readonly }) => ({
      containerPath: normalPath(`/${container_path}`),
      hostPath: normalPath(`/${host_path}`),
      readOnly: readonly,
    })),
    labels: container.labels,
    annotations: container.annotations,
    logPath: container.log_path,
    stdin: container.stdin,
    ...(container.tty && { tty: true }),
    ...linuxSettings(linux),
  };
}

function linuxSettings({ resources, security_context: security }: ValueOf<typeof CONTAINER>['linux']) {
  const { run_as_user: user, run_as_group: group, namespace_options: namespaces } = security;
  if (group !== undefined && user === undefined)
    throw new CrictlError(
      `rpc error: code = Unknown desc = failed to generate user string: user group "${group.value}" is specified without user`,
    );
  if (namespaces.pid > OF_NODE) throw new CrictlError('the PID namespace of another container in crictl create', 64);
  const periodUs = resources.cpu_period > 0 ? resources.cpu_period : 100_000;
  return {
    memoryLimitBytes: Math.max(0, resources.memory_limit_in_bytes),
    cpuLimitMillis: Math.max(0, Math.ceil((resources.cpu_quota * 1_000) / periodUs)),
    cpuRequestMillis: Math.max(0, Math.round((resources.cpu_shares * 1_000) / 1_024)),
    ...(namespaces.pid !== OF_CONTAINER && { pids: namespaces.pid === OF_NODE ? 'NODE' : 'POD' }),
    ...(user && { user: { uid: user.value, ...(group && { gid: group.value }), groups: [] } }),
    ...(security.readonly_rootfs && { readOnlyRoot: true }),
  } satisfies Partial<ContainerConfig>;
}
