/**
 * The Container Runtime Interface (CRI), by which the kubelet and crictl talk to containerd on the same machine.
 * Requests go to 127.0.0.1:CRI_PORT, which stands for the socket /run/containerd/containerd.sock. Messages are immutable.
 * @source staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto
 */
import { formatMicroTime } from '../../../lib/time/time.ts';
import type { StringMap } from '../types.ts';

export const CRI_PORT = 10_010;

export interface SandboxConfig {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly attempt: number;
  readonly hostname: string;
  readonly hostNetwork: boolean;
  readonly hostPid?: true;
  readonly hostIpc?: true;
  /** Handler of the pod's RuntimeClass, such as `runsc`. */
  readonly runtimeHandler?: string;
  readonly labels: StringMap;
  readonly annotations: StringMap;
  readonly logDirectory: string;
  readonly portMappings: readonly {
    readonly hostPort: number;
    readonly containerPort: number;
    readonly protocol: string;
    readonly hostIp: string;
  }[];
  /** For containers that mount no /etc/resolv.conf. Without it, they get a copy of the node's. */
  readonly dns?: DnsConfig;
  /** crictl asked for it. Not part of the real CRI: the real kubelet finds such a sandbox by listing all of them every second. */
  readonly isManual?: true;
}

export interface DnsConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

export interface Sandbox {
  readonly id: string;
  readonly config: SandboxConfig;
  readonly state: 'SANDBOX_READY' | 'SANDBOX_NOTREADY';
  readonly createdAtMs: number;
  /** Empty with host networking, and after the sandbox has stopped. */
  readonly ip: string;
  readonly additionalIps?: readonly string[];
}

export interface CriMount {
  readonly containerPath: string;
  /** Empty for an image volume. */
  readonly hostPath: string;
  readonly readOnly: boolean;
  /** A directory of the node with `mountPropagation: None`. */
  readonly isPrivate?: true;
  /** Mounts the files of an image, or of a directory in it. */
  readonly image?: { readonly id: string; readonly subPath: string };
}

/** Part of a command's output. */
export type ExecOutput = { readonly stdout: string } | { readonly stderr: string };

/** Input to an open stream. */
export type StreamInput =
  | { readonly stdin: string }
  | { readonly ends: true }
  /** Resizes the client's terminal. */
  | { readonly rows: number; readonly columns: number };

/** 0 = no limit. */
export interface CgroupLimits {
  readonly memoryLimitBytes: number;
  readonly cpuLimitMillis: number;
  readonly cpuRequestMillis: number;
}

export interface ContainerLimits extends CgroupLimits {
  /** No cgroup has it. It is kept here so that a kubelet that starts again can tell what a resize has changed. */
  readonly memoryRequestBytes?: number;
  /** Of a pod with resources of its own, which its containers share. */
  readonly pod?: CgroupLimits;
}

export interface ContainerConfig extends ContainerLimits {
  readonly name: string;
  readonly attempt: number;
  /** As in the pod's spec. */
  readonly image: string;
  /** The image's id, as PullImage or ImageStatus gave it. */
  readonly imageRef: string;
  /** Replaces the image's entrypoint; empty: keep it. */
  readonly command: readonly string[];
  /** Replaces the image's CMD. */
  readonly args: readonly string[];
  readonly workingDir: string;
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly mounts: readonly CriMount[];
  readonly labels: StringMap;
  readonly annotations: StringMap;
  /** Below the sandbox's log directory: `nginx/0.log`. */
  readonly logPath: string;
  /** For `/proc/PID/oom_score_adj`. */
  readonly oomScoreAdjust?: number;
  /** Keeps stdin open; otherwise the program reads end-of-file at once. */
  readonly stdin: boolean;
  /** The PID namespace that it shares: that of its pod, its node or another container. By default, it has its own. */
  readonly pids?: 'POD' | 'NODE' | { readonly target: string };
  /** Allocates a terminal. */
  readonly tty?: true;
  /** Path on the node of a Localhost profile. */
  readonly seccompProfile?: string;
  /** What the container's processes may do, where it differs from the runtime's defaults. */
  readonly security?: SecurityConfig;
  /** User and groups that replace the image's user. */
  readonly user?: RequestedUser;
  /** Only mounted volumes are writable. */
  readonly readOnlyRoot?: true;
  /** What the pod expects of the program. Not part of the real CRI; needed to stand in for programs that are not simulated. */
  readonly expected?: Expected;
}

/** Capabilities have no prefix `CAP_`. */
export interface SecurityConfig {
  readonly privileged?: true;
  /** No paths below /proc are hidden or read-only. */
  readonly isProcUnmasked?: true;
  readonly addCapabilities?: readonly string[];
  readonly dropCapabilities?: readonly string[];
  /** Programs cannot gain rights, for example by setuid. */
  readonly noNewPrivs?: true;
  /** The runtime's own seccomp profile; that of a file is in `seccompProfile`. */
  readonly hasDefaultSeccomp?: true;
  /** Name of a profile that is loaded on the node, or `unconfined`. */
  readonly appArmorProfile?: string;
  /** Ports below 1024 need the capability NET_BIND_SERVICE. */
  readonly guardsPorts?: true;
  /** Pings need the capability NET_RAW. */
  readonly guardsPings?: true;
  /** Kernel parameters of the pod's namespaces. */
  readonly sysctls?: StringMap;
  /** In a user namespace: the user of the node that root is mapped to. */
  readonly firstHostUser?: number;
}

export interface Expected {
  /** Ports that the pod declares or probes. */
  readonly ports: readonly number[];
  /** Why the program is expected to finish: it runs in an init container, in a Job's pod, or in an ephemeral container. */
  readonly ends: 'init' | 'job' | 'debug' | undefined;
}

export interface RequestedUser {
  readonly uid?: number;
  readonly gid?: number;
  /** Supplementary groups. */
  readonly groups: readonly number[];
  /** No further groups from the image's /etc/group. */
  readonly isStrict?: true;
}

export interface ContainerUser {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

export interface CriContainer {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly config: ContainerConfig;
  readonly state: 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN';
  readonly createdAtMs: number;
  /** 0 = not yet. */
  readonly startedAtMs: number;
  readonly finishedAtMs: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`, `Unknown`. */
  readonly reason: string;
  readonly message: string;
  /** The kernel's process id while the container runs. */
  readonly process: string;
  /** The user it runs as; absent in sessions saved by an earlier version. */
  readonly user?: ContainerUser;
  /** The part of its program that is not simulated; something else runs in its place. */
  readonly notSimulated?: string;
}

export interface CriImage {
  /** Digest of the image's configuration: `sha256:…`. */
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
  readonly sizeBytes: number;
  readonly pinned: boolean;
  /** USER of its Dockerfile, without the group; empty: root. */
  readonly user: string;
}

export interface RuntimeCondition {
  readonly type: 'RuntimeReady' | 'NetworkReady';
  readonly status: boolean;
  readonly reason: string;
  readonly message: string;
}

/** Resource usage of a container. */
export interface ContainerStats {
  readonly id: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly startedAtMs: number;
  readonly memoryBytes: number;
  /** CPU time so far, in seconds of one core. */
  readonly cpuSeconds: number;
  /** Size of the writable layer; measured only when one pod is requested. */
  readonly writableLayerBytes?: number;
}

/** An item of the GetContainerEvents stream. */
export interface ContainerEvent {
  readonly type:
    | 'CONTAINER_STARTED'
    | 'CONTAINER_CHANGED'
    | 'CONTAINER_STOPPED'
    | 'CONTAINER_DELETED'
    | 'MANUAL_SANDBOX_STARTED'
    | 'SANDBOX_STOPPED';
  readonly podUid: string;
  /** Id of the container or sandbox. */
  readonly id: string;
}

export interface CriMethods {
  Version: { request: object; response: { readonly runtimeName: string; readonly runtimeVersion: string } };
  Status: {
    request: object;
    response: { readonly conditions: readonly RuntimeCondition[]; readonly runtimeHandlers: readonly string[] };
  };
  RunPodSandbox: { request: { readonly config: SandboxConfig }; response: { readonly sandbox: Sandbox } };
  StopPodSandbox: { request: { readonly id: string }; response: object };
  RemovePodSandbox: { request: { readonly id: string }; response: object };
  ListPodSandbox: { request: { readonly podUid?: string }; response: { readonly items: readonly Sandbox[] } };
  PodSandboxStatus: { request: { readonly id: string }; response: { readonly sandbox: Sandbox } };
  CreateContainer: {
    request: { readonly sandboxId: string; readonly config: ContainerConfig };
    response: { readonly id: string };
  };
  StartContainer: { request: { readonly id: string }; response: object };
  /** Sends SIGTERM, then SIGKILL after `timeoutSeconds`. Answers when the container has stopped. */
  StopContainer: { request: { readonly id: string; readonly timeoutSeconds: number }; response: object };
  /** Resizes a running container. */
  UpdateContainerResources: { request: { readonly id: string } & ContainerLimits; response: object };
  RemoveContainer: { request: { readonly id: string }; response: object };
  ListContainers: { request: { readonly podUid?: string }; response: { readonly containers: readonly CriContainer[] } };
  ContainerStatus: { request: { readonly id: string }; response: { readonly container: CriContainer } };
  /** Streams `ExecOutput`. Real runtimes answer with a URL to connect to; here the call itself is that connection. */
  Exec: {
    request: {
      readonly id: string;
      readonly command: readonly string[];
      readonly stdin?: string;
      /** Stdin stays open: more arrives as INPUT with a `StreamInput`. */
      readonly keepsStdin?: true;
      /** With a terminal, stdout and stderr are one stream. */
      readonly tty: boolean;
    };
    response: { readonly exitCode: number };
  };
  /**
   * Connects to the stdin of the container's first process and streams its terminal's output, if it has one. `ends`: end of input also closes the
   * process's stdin; otherwise it ends the call.
   */
  Attach: {
    request: {
      readonly id: string;
      readonly stdin: string;
      readonly keepsStdin?: true;
      readonly ends: boolean;
    };
    /** `isDetached`: the container goes on. */
    response: { readonly exitCode: number; readonly isDetached?: true };
  };
  /** Answers when the command has finished. */
  ExecSync: {
    request: { readonly id: string; readonly command: readonly string[]; readonly stdin?: string };
    response: { readonly stdout: string; readonly stderr: string; readonly exitCode: number };
  };
  /** Stats of running containers. */
  ListContainerStats: {
    /** `withLayers` also measures the writable layers, which is slow. */
    request: { readonly podUid?: string; readonly withLayers?: boolean };
    response: { readonly stats: readonly ContainerStats[] };
  };
  PullImage: {
    request: { readonly image: string };
    response: { readonly imageRef: string; readonly image: CriImage };
  };
  /** Not of the CRI, but of containerd's own API on the same socket, as `ctr images import` calls it. The name stands for the archive. */
  ImportImage: { request: { readonly image: string }; response: object };
  ImageStatus: { request: { readonly image: string }; response: { readonly image: CriImage | undefined } };
  ListImages: { request: object; response: { readonly images: readonly CriImage[] } };
  RemoveImage: { request: { readonly image: string }; response: object };
  ImageFsInfo: { request: object; response: { readonly usedBytes: number } };
  /** Streams ContainerEvent items until either side disconnects. */
  GetContainerEvents: { request: object; response: object };
}

export type CriMethod = keyof CriMethods;
export type CriRequest = { readonly [M in CriMethod]: { readonly method: M } & CriMethods[M]['request'] }[CriMethod];
export type CriRequestOf<M extends CriMethod> = { readonly method: M } & CriMethods[M]['request'];
export type CriFailure = { readonly ok: false; readonly error: string };
export type CriResult<M extends CriMethod> = ({ readonly ok: true } & CriMethods[M]['response']) | CriFailure;

export function hasLogFile({ logDirectory }: SandboxConfig, { logPath }: ContainerConfig): boolean {
  return logDirectory !== '' && logPath !== '';
}

/** Where a container's output goes: its log file, or else a pipe that nobody reads. */
export function outputPathOf(sandbox: SandboxConfig, { id, config }: Pick<CriContainer, 'id' | 'config'>): string {
  return hasLogFile(sandbox, config)
    ? `${sandbox.logDirectory}/${config.logPath}`
    : `/run/containerd/io.containerd.grpc.v1.cri/containers/${id}/io/${id}-stdout`;
}

/** A line of a container's log file. */
export function criLogLine(line: {
  readonly wallMs: number;
  readonly text: string;
  readonly isPartial?: true;
  readonly isError?: true;
}): string {
  const time = formatMicroTime(Math.floor(line.wallMs) * 1_000).replace('Z', '000Z');
  return `${time} ${line.isError ? 'stderr' : 'stdout'} ${line.isPartial ? 'P' : 'F'} ${line.text}\n`;
}
