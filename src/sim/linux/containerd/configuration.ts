/**
 * containerd's config.toml. Versions 2 and 3 of the file put the settings of the CRI plugin into different tables; here they all begin with `cri.`.
 * @source containerd:docs/cri/config.md, containerd:docs/man/containerd-config.toml.5.md
 */

import {
  LOG_IS_FIXED,
  NO_SOCKETS,
  ONLY_CONTAINERS_ARE_KILLED,
  ONLY_TUNING,
} from '../../k8s/client/settings/common-flags.ts';
import { findEntry, type Support } from '../../lib/flags/support.ts';

export const CONFIG_FILE = '/etc/containerd/config.toml';

/** `*` stands for the name of a runtime. A key that is not listed is not simulated, unless its value is empty. */
export const CONTAINERD_FIELDS: Support = {
  works: `disabled_plugins cri.registry_megabytes_per_second:int=50 cri.enable_unprivileged_ports:bool=true cri.enable_unprivileged_icmp:bool=true
    cri.containerd.runtimes.*`,
  harmless: {
    [LOG_IS_FIXED]: 'debug.level debug.format cri.max_container_log_line_size',
    [NO_SOCKETS]: `grpc.max_recv_message_size grpc.max_send_message_size cri.stream_server_address cri.stream_server_port cri.stream_idle_timeout
      cri.disable_tcp_service`,
    [ONLY_TUNING]: `cri.snapshotter cri.containerd.snapshotter cri.discard_unpacked_layers cri.containerd.discard_unpacked_layers
      cri.disable_snapshot_annotations cri.containerd.disable_snapshot_annotations cri.max_concurrent_downloads cri.stats_collect_period
      cri.image_pull_with_sync_fs`,
    [ONLY_CONTAINERS_ARE_KILLED]: 'oom_score cri.restrict_oom_score_adj',
    'both versions of the file are read alike': 'version',
    'the kubelet takes the cgroup driver from containerd': 'cri.containerd.runtimes.*.options.SystemdCgroup',
    'no machine has devices, huge pages or SELinux': `cri.enable_cdi cri.cdi_spec_dirs cri.device_ownership_from_security_context
      cri.tolerate_missing_hugetlb_controller cri.disable_hugetlb_controller cri.enable_selinux cri.selinux_category_range`,
  },
  notSimulated: `root=/var/lib/containerd state=/run/containerd imports grpc.address=/run/containerd/containerd.sock metrics.address
    cri.pinned_images.sandbox|cri.sandbox_image cri.registry.config_path cri.registry.mirrors cri.registry.configs cri.image_pull_progress_timeout=5m0s
    cri.image_decryption.key_model=node cri.disable_apparmor cri.disable_proc_mount cri.unset_seccomp_profile cri.ignore_image_defined_volumes
    cri.containerd.default_runtime_name=runc cri.containerd.runtimes.*.sandboxer=podsandbox cri.containerd.runtimes.*.base_runtime_spec
    cri.containerd.runtimes.*.options.BinaryName cri.cni.bin_dirs|cri.cni.bin_dir=/opt/cni/bin cri.cni.conf_dir=/etc/cni/net.d cri.cni.max_conf_num=1
    cri.cni.conf_template cri.containerd.runtimes.*.runtime_type=io.containerd.runc.v2`,
};

export interface ContainerdConfiguration {
  readonly isCriDisabled: boolean;
  readonly registryBytesPerSecond: number;
  /** Names of the runtime handlers. */
  readonly runtimes: readonly string[];
  /** Whether only root may listen on ports below 1024, or ping. */
  readonly guardsPorts: boolean;
  readonly guardsPings: boolean;
  readonly unsimulated: readonly string[];
}

const CRI_TABLES = /^plugins\.(cri|io\.containerd\.(grpc\.v1\.cri|cri\.v1\.(runtime|images)))(?=\.|$)/;
const RUNTIME = /^cri\.containerd\.runtimes\.([\w-]+)/;
/** Sandboxes always have this image, whatever its version. */
const PAUSE = /^registry\.k8s\.io\/pause:[\d.]+$/;

let last: { readonly content: string; readonly result: ContainerdConfiguration | string } | undefined;

/** Cached, because it is read for every container. @returns an error message if the text is not TOML */
export function readConfiguration(content: string): ContainerdConfiguration | string {
  if (last?.content !== content) last = { content, result: parseConfiguration(content) };
  return last.result;
}

function parseConfiguration(content: string): ContainerdConfiguration | string {
  const values = readToml(content);
  if (typeof values === 'string') return values;
  const unsimulated = [...values].flatMap(([key, value]) => {
    const name = key
      .replace(RUNTIME, 'cri.containerd.runtimes.*')
      .replace(/^(cri\.registry\.(mirrors|configs))\..*/, '$1');
    const entry = findEntry(CONTAINERD_FIELDS, name);
    const isUsual = value === entry?.default || /^(|false|0|0s)$/.test(value) || PAUSE.test(value);
    return isUsual || (entry !== undefined && entry.verdict !== 'notSimulated') ? [] : name.replace(/^cri\./, '');
  });
  return {
    isCriDisabled: (values.get('disabled_plugins') ?? '').split(',').some((name) => CRI_TABLES.test(`plugins.${name}`)),
    registryBytesPerSecond: (Number(values.get('cri.registry_megabytes_per_second')) || 50) * 1_000_000,
    runtimes: [...new Set([...values.keys()].flatMap((key) => RUNTIME.exec(key)?.[1] ?? []))],
    guardsPorts: values.get('cri.enable_unprivileged_ports') === 'false',
    guardsPings: values.get('cri.enable_unprivileged_icmp') === 'false',
    unsimulated,
  };
}

/** @returns values by their whole key, without quotes; a list is separated by commas, and a table has the value '' */
function readToml(content: string): Map<string, string> | string {
  const values = new Map<string, string>();
  const lines = content.split('\n').map((line) => line.replace(/(^|\s)#.*$/, '').trim());
  const bare = (written: string) => written.replace(/["'[\]\s]/g, '').replace(/,$/, '');
  let table = '';
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? '';
    const [, key, value = ''] = /^("[^"]*"|'[^']*'|[\w.-]+)\s*=\s*(\S.*)$/.exec(line) ?? [];
    if (/^\[\[?[^\]]+\]\]?$/.test(line)) {
      table = bare(line).replace(CRI_TABLES, 'cri');
      values.set(table, '');
    } else if (key !== undefined) {
      let whole = value;
      while (whole.startsWith('[') && !whole.endsWith(']') && index + 1 < lines.length) whole += lines[++index];
      values.set(table === '' ? bare(key) : `${table}.${bare(key)}`, bare(whole));
    } else if (line !== '') {
      const found = (line.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
      return `toml: line ${index + 1}: expected newline but got U+${found}`;
    }
  }
  return values;
}
