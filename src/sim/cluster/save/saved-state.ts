/**
 * A snapshot of a cluster in a stable format: what an administrator could read on the machines, and the memory of the programs that cannot
 * rebuild theirs from it. Saved sessions contain one, so that later versions of the simulator can continue from it (docs/FORMATS.md). Fields
 * may be added, but never change their meaning.
 */

import type { ContainerConfig, ContainerUser, CriContainer, SandboxConfig } from '../../k8s/api/protocols/cri.ts';
import type { EtcdId, EtcdValue } from '../../k8s/api/protocols/etcd.ts';
import type { AlarmMember, EtcdMember, EtcdSnapshotAuth } from '../../k8s/api/protocols/etcd-maintenance.ts';
import type { ManagedFieldsEntry } from '../../k8s/api/types.ts';
import type { Device } from '../../k8s/client/netlink.ts';
import type { PodInterface } from '../../k8s/client/pod-interfaces.ts';
import type { AutoscalerHistory } from '../../k8s/controllers/workloads/autoscaler-limits.ts';
import type { HostMount } from '../../kernel/files/mounts.ts';
import type { MetLimit } from '../../kernel/met-limit.ts';
import type { RecordedFault } from '../faults/active-faults.ts';

export interface SavedState {
  /** Virtual time since the cluster was created, microseconds. */
  readonly atUs: number;
  /** Wall-clock time at virtual time 0, epoch milliseconds. Default: that of the spec. */
  readonly startMs?: number;
  /** By name. */
  readonly hosts: Readonly<Record<string, SavedHost>>;
  /** Impaired links: `cp-1>node-1`. */
  readonly links: Readonly<Record<string, SavedLink>>;
  /** Persistent faults that were injected and not healed, oldest first. */
  readonly faults: readonly RecordedFault[];
  /** `kubeadm init` was still running. */
  readonly isInitializing?: true;
  /** Id of the next call. Absent in saved states of version 0.1.0 and of commit 91dc6d9f, which have neither `processes` nor `managedFields`. */
  readonly nextCall?: number;
  /** Containers that have failed, by `POD-UID/CONTAINER`. */
  readonly backOffs?: Readonly<Record<string, SavedBackOff>>;
  /** Containers of static pods that are ready, named in the same way. Those of other pods have a status in the API. */
  readonly readyStatic?: readonly string[];
  /** Lifecycle hooks that are running, or that a new kubelet would run again: `NAMESPACE/POD/CONTAINER (preStop)`. */
  readonly hooks?: readonly string[];
  /** By `Host.cluster`, which is empty for the first one. */
  readonly countdowns?: Readonly<Record<string, SavedCountdowns>>;
  /** Absent up to version 1.1.0. */
  readonly execs?: readonly SavedExec[];
  /** The limits of the simulator that the run has met. Absent if there are none. */
  readonly limits?: readonly MetLimit[];
}

/** A command that runs in a container beside its main process, with the fields of the request that started it. */
export interface SavedExec {
  readonly host: string;
  /** Its name in `SavedHost.processes`. */
  readonly process: string;
  /** For users: `NAMESPACE/POD/CONTAINER (COMMAND)`. */
  readonly title: string;
  readonly container: string;
  readonly id: number;
  readonly program: string;
  readonly args: readonly string[];
  readonly stdin?: string;
  readonly keepsStdin: boolean;
  readonly tty: boolean;
  readonly isProbe?: true;
}

/** What components are waiting for. */
export interface SavedCountdowns {
  /** Containers that have got SIGTERM, by id: the virtual time of their SIGKILL in microseconds. */
  readonly kills?: Readonly<Record<string, number>>;
  /** Pods on nodes with a NoExecute taint, by `NAMESPACE/NAME`: the virtual time of their deletion. */
  readonly evictions?: Readonly<Record<string, { readonly uid: string; readonly dueMs: number }>>;
  /** Recent recommendations and changes of HorizontalPodAutoscalers, by `NAMESPACE/NAME`. */
  readonly autoscalers?: Readonly<Record<string, AutoscalerHistory>>;
  /** Nodes that the cluster autoscaler does not need: since when, in epoch milliseconds. */
  readonly unneededNodes?: Readonly<Record<string, number>>;
}

/** The kubelet's last delays, each with the time at which it set it in epoch milliseconds. */
export interface SavedBackOff {
  readonly restart: readonly [delayMs: number, atMs: number];
  readonly pull: readonly [delayMs: number, atMs: number, error: string];
}

export interface SavedLink {
  readonly cut?: true;
  readonly extraUs?: number;
  /** Share of lost packets, 0…1. */
  readonly loss?: number;
}

export interface SavedHost {
  readonly ip: string;
  readonly zone: string;
  readonly isOff?: true;
  readonly clockSkewMs: number;
  readonly fsyncUs: number;
  readonly isDiskFull?: true;
  /** Size in bytes of directories with their own disk. */
  readonly smallDisks?: Readonly<Record<string, number>>;
  /**
   * By path: the content, plus the time of the last change (epoch milliseconds) if it was changed, plus the size on disk in bytes if larger
   * than the content.
   */
  readonly files: Readonly<Record<string, string | readonly [content: string, modifiedMs: number, size?: number]>>;
  /** Directories, symbolic links, and files with an unusual owner or mode, by path. Undefined: there are none. */
  readonly nodes?: Readonly<Record<string, SavedNode>>;
  /** Journals of units and logs of containers, by name, each line as `VIRTUAL-MICROSECONDS TEXT`. */
  readonly logs: Readonly<Record<string, readonly string[]>>;
  /** Services, by name. */
  readonly units: Readonly<Record<string, SavedUnit>>;
  /** Running programs that nothing starts again, such as those that the user started from a shell: `kubectl port-forward …`. */
  readonly started?: readonly string[];
  /** Processes stopped by SIGSTOP, and processes with stalled watches. */
  readonly frozen?: readonly string[];
  readonly stalled?: readonly string[];
  readonly runtime?: SavedRuntime;
  readonly network?: SavedNetwork;
  /** Data directories of etcd, by path. */
  readonly etcd?: Readonly<Record<string, SavedEtcd>>;
  /** Merge patches that undo the fault `edit-object`, by the fault's words. */
  readonly undoneEdits?: Readonly<Record<string, unknown>>;
  /** Mounted volumes by directory, and the directories with a tmpfs. */
  readonly mounts?: Readonly<Record<string, HostMount>>;
  readonly tmpfs?: readonly string[];
  /** CPU time used since it was powered on, in microseconds of one core. */
  readonly cpuUs?: number;
  /** Processes that continue where they were, by name. */
  readonly processes?: Readonly<Record<string, SavedProcess>>;
}

export interface SavedProcess {
  readonly program: string;
  /** `Saving.version` of the program. */
  readonly version: number;
  /** A `Checkpoint`, as `pack` writes it. */
  readonly data: string;
  /** Hash of `data`. */
  readonly checksum: number;
}

export interface SavedNode {
  /** `removed`: a container has deleted a file of its image. */
  readonly kind: 'file' | 'directory' | 'link' | 'fifo' | 'removed';
  /** Default 0o755; 0o644 for files, 0o777 for links. */
  readonly mode?: number;
  /** Default root. */
  readonly uid?: number;
  readonly gid?: number;
  /** Target of a symbolic link; for a hard link, the path on the machine's disk under which the file is stored. */
  readonly target?: string;
  /** Number of hard links, if more than one. */
  readonly links?: number;
  /** Epoch milliseconds. */
  readonly modifiedMs?: number;
}

/** Properties as `systemctl show` prints them. */
export interface SavedUnit {
  readonly state: 'active' | 'inactive' | 'failed' | 'activating' | 'deactivating';
  readonly pid: number;
  readonly restarts: number;
  readonly result: 'success' | 'exit-code' | 'signal' | 'resources' | 'start-limit-hit';
  readonly exitCode: number;
  readonly signal: string;
  readonly sinceMs: number;
  readonly startedAtMs: number;
}

/** State of containerd, as the CRI reports it. */
export interface SavedRuntime {
  /** By id. */
  readonly images: Readonly<Record<string, PulledImage>>;
  readonly sandboxes: Readonly<Record<string, SavedSandbox>>;
  readonly containers: Readonly<Record<string, SavedContainer>>;
  /** The last assigned address, and the addresses in use by sandbox. */
  readonly lastAddress: number;
  readonly addresses: Readonly<Record<string, string>>;
  /** Addresses whose bridge port has hairpin mode enabled. */
  readonly hairpins: readonly string[];
  /** How pods are connected to the host, by address, unless it is the bridge `cni0` with the MTU of Ethernet. */
  readonly interfaces?: Readonly<Record<string, PodInterface>>;
}

export interface PulledImage {
  readonly tags: readonly string[];
  readonly digest: string;
  readonly repository: string;
  readonly sizeBytes: number;
  /** Name under which it was pulled. */
  readonly name: string;
  readonly isPinned?: true;
}

export interface SavedSandbox {
  readonly config: SandboxConfig;
  /** Whether iptables rules forward ports of the node to it. */
  readonly hasHostPorts?: true;
  readonly isReady: boolean;
  readonly ip: string;
  readonly additionalIps?: readonly string[];
  readonly createdAtMs: number;
}

export interface SavedContainer {
  readonly sandbox: string;
  readonly config: ContainerConfig;
  readonly state: CriContainer['state'];
  readonly createdAtMs: number;
  readonly startedAtMs: number;
  readonly finishedAtMs: number;
  readonly exitCode: number;
  readonly reason: string;
  readonly message: string;
  /** Name of its main process while it runs. */
  readonly process: string;
  /** Absent if version 0.1.0 created it. It then runs as root, because its files have no owners. */
  readonly user?: ContainerUser;
  /** What its program has reported as not simulated. */
  readonly notSimulated?: string;
}

export interface SavedNetwork {
  /** As `iptables-save` prints it. */
  readonly iptables: string;
  /** Output of `nft list ruleset`, without the tables of iptables. */
  readonly nftables?: string | undefined;
  readonly routes: readonly {
    readonly to: string;
    readonly via?: string | undefined;
    readonly dev: string;
    readonly src?: string | undefined;
    readonly protocol?: 'kernel' | 'static' | 'boot' | 'bird' | '17' | undefined;
    readonly isOnLink?: true | undefined;
  }[];
  readonly interfaces: Readonly<Record<string, string>>;
  /** The numbers of all interfaces, and the last index given out. Absent up to 1.3.0: the interfaces are then numbered anew. */
  readonly numbers?: { readonly devices: Readonly<Record<string, Device>>; readonly lastIndex: number };
  /** Like `interfaces` and `iptables`, for IPv6. Absent where it is disabled. */
  readonly ipv6Interfaces?: Readonly<Record<string, string>>;
  readonly ip6tables?: string;
  readonly sysctls: Readonly<Record<string, number>>;
  /** MTUs that differ from that of Ethernet, by interface. */
  readonly mtus?: Readonly<Record<string, number>>;
  /** By interface. */
  readonly tunnels?: Readonly<Record<string, SavedTunnel>>;
}

export type SavedTunnel =
  | { readonly kind: 'ipip' }
  | {
      readonly kind: 'vxlan';
      readonly id: number;
      readonly port: number;
      readonly local: string;
      readonly mac: string;
      /** Next hop → MAC address. */
      readonly neighbours: Readonly<Record<string, string>>;
      /** MAC address → address of the host that has it. */
      readonly fdb: Readonly<Record<string, string>>;
    };

/** Data directory of an etcd member: the store as of `appliedIndex`, and the log entries after it. */
export interface SavedEtcd {
  readonly isInitialized: boolean;
  /** Only before the first start of a cluster with several control planes. */
  readonly firstMembers?: readonly { readonly name: string; readonly url: string }[];
  readonly memberId: EtcdId;
  readonly clusterId: EtcdId;
  readonly term: number;
  readonly vote: EtcdId;
  readonly commit: number;
  readonly appliedIndex: number;
  readonly appliedTerm: number;
  /** Committed and uncommitted entries after `appliedIndex`. */
  readonly log: readonly unknown[];
  readonly members: readonly EtcdMember[];
  readonly removed: readonly EtcdId[];
  readonly voters: readonly EtcdId[];
  readonly learners: readonly EtcdId[];
  readonly alarms: readonly AlarmMember[];
  readonly clusterVersion: string;
  readonly downgradeTarget: string;
  readonly revision: number;
  /** Size of the database file in bytes. */
  readonly fileBytes: number;
  readonly keys: Readonly<Record<string, SavedKey>>;
  /** TTL, and the remaining seconds at the last checkpoint. */
  readonly leases: Readonly<Record<EtcdId, readonly [ttlSeconds: number, remainingSeconds: number]>>;
  readonly auth?: EtcdSnapshotAuth;
}

/** The newest value of a key; older ones are compacted. */
export interface SavedKey {
  readonly value: EtcdValue;
  /** Revisions of its creation and last change. */
  readonly created: number;
  readonly changed: number;
  readonly version: number;
  readonly lease?: EtcdId;
  /** `metadata.managedFields` of an API object. */
  readonly managedFields?: readonly ManagedFieldsEntry[];
}
