/** Pods, pod templates and pod status. */
import type {
  Condition,
  LabelSelector,
  ObjectMeta,
  ObjectReference,
  Opt,
  Quantity,
  ResourceList,
  ResourceRequirements,
  StringMap,
  Time,
  Typed,
} from './meta.ts';

export interface Pod extends Typed<'Pod'> {
  readonly spec: PodSpec;
  readonly status?: Opt<PodStatus>;
}

export interface PodTemplateSpec {
  readonly metadata?: Opt<Partial<ObjectMeta>>;
  readonly spec: PodSpec;
}

export interface PodSpec {
  readonly containers: readonly Container[];
  readonly initContainers?: Opt<readonly Container[]>;
  readonly ephemeralContainers?: Opt<readonly Container[]>;
  readonly volumes?: Opt<readonly Volume[]>;
  readonly restartPolicy?: Opt<string>;
  readonly terminationGracePeriodSeconds?: Opt<number>;
  readonly activeDeadlineSeconds?: Opt<number>;
  readonly dnsPolicy?: Opt<string>;
  readonly dnsConfig?: Opt<{
    readonly nameservers?: Opt<readonly string[]>;
    readonly searches?: Opt<readonly string[]>;
    readonly options?: Opt<readonly { readonly name?: Opt<string>; readonly value?: Opt<string> }[]>;
  }>;
  readonly nodeSelector?: Opt<StringMap>;
  readonly serviceAccountName?: Opt<string>;
  readonly serviceAccount?: Opt<string>;
  readonly automountServiceAccountToken?: Opt<boolean>;
  readonly nodeName?: Opt<string>;
  readonly hostNetwork?: Opt<boolean>;
  readonly hostPID?: Opt<boolean>;
  readonly hostname?: Opt<string>;
  readonly subdomain?: Opt<string>;
  readonly affinity?: Opt<Affinity>;
  readonly schedulerName?: Opt<string>;
  readonly tolerations?: Opt<readonly Toleration[]>;
  readonly hostAliases?: Opt<readonly { readonly ip: string; readonly hostnames?: Opt<readonly string[]> }[]>;
  readonly priorityClassName?: Opt<string>;
  readonly priority?: Opt<number>;
  readonly preemptionPolicy?: Opt<string>;
  readonly runtimeClassName?: Opt<string>;
  readonly overhead?: Opt<ResourceList>;
  readonly enableServiceLinks?: Opt<boolean>;
  readonly readinessGates?: Opt<readonly { readonly conditionType: string }[]>;
  readonly schedulingGates?: Opt<readonly { readonly name: string }[]>;
  readonly topologySpreadConstraints?: Opt<readonly TopologySpreadConstraint[]>;
  readonly resources?: Opt<ResourceRequirements>;
  readonly securityContext?: Opt<Readonly<Record<string, unknown>>>;
  readonly imagePullSecrets?: Opt<readonly { readonly name: string }[]>;
  readonly resourceClaims?: Opt<readonly Readonly<Record<string, unknown>>[]>;
  readonly os?: Opt<{ readonly name: string }>;
  readonly [field: string]: unknown;
}

export interface ContainerPort {
  readonly containerPort: number;
  readonly hostPort?: Opt<number>;
  readonly hostIP?: Opt<string>;
  readonly name?: Opt<string>;
  readonly protocol?: Opt<string>;
}

/** A variable in a file of a volume. */
export interface FileKeySelector {
  readonly volumeName: string;
  readonly path: string;
  readonly key: string;
  readonly optional?: Opt<boolean>;
}

export interface EnvVar {
  readonly name: string;
  readonly value?: Opt<string>;
  readonly valueFrom?: Opt<{
    readonly fieldRef?: Opt<{ readonly apiVersion?: Opt<string>; readonly fieldPath: string }>;
    readonly resourceFieldRef?: Opt<{
      readonly resource: string;
      readonly containerName?: Opt<string>;
      readonly divisor?: Opt<Quantity>;
    }>;
    readonly fileKeyRef?: Opt<FileKeySelector>;
    readonly configMapKeyRef?: Opt<{
      readonly name?: Opt<string>;
      readonly key: string;
      readonly optional?: Opt<boolean>;
    }>;
    readonly secretKeyRef?: Opt<{
      readonly name?: Opt<string>;
      readonly key: string;
      readonly optional?: Opt<boolean>;
    }>;
  }>;
}

export interface Container {
  readonly name: string;
  readonly image?: Opt<string>;
  readonly command?: Opt<readonly string[]>;
  readonly args?: Opt<readonly string[]>;
  readonly workingDir?: Opt<string>;
  readonly ports?: Opt<readonly ContainerPort[]>;
  readonly env?: Opt<readonly EnvVar[]>;
  readonly envFrom?: Opt<
    readonly {
      readonly prefix?: Opt<string>;
      readonly configMapRef?: Opt<{ readonly name?: Opt<string>; readonly optional?: Opt<boolean> }>;
      readonly secretRef?: Opt<{ readonly name?: Opt<string>; readonly optional?: Opt<boolean> }>;
    }[]
  >;
  readonly resources?: Opt<ResourceRequirements>;
  readonly restartPolicy?: Opt<string>;
  readonly volumeMounts?: Opt<
    readonly {
      readonly name: string;
      readonly mountPath: string;
      readonly readOnly?: Opt<boolean>;
      readonly recursiveReadOnly?: Opt<string>;
      readonly mountPropagation?: Opt<string>;
      readonly subPath?: Opt<string>;
      readonly subPathExpr?: Opt<string>;
    }[]
  >;
  readonly livenessProbe?: Opt<Probe>;
  readonly readinessProbe?: Opt<Probe>;
  readonly startupProbe?: Opt<Probe>;
  readonly lifecycle?: Opt<{
    readonly preStop?: Opt<ProbeHandler & { readonly sleep?: Opt<{ readonly seconds: number }> }>;
    readonly postStart?: Opt<ProbeHandler & { readonly sleep?: Opt<{ readonly seconds: number }> }>;
  }>;
  readonly terminationMessagePath?: Opt<string>;
  readonly terminationMessagePolicy?: Opt<string>;
  readonly imagePullPolicy?: Opt<string>;
  readonly securityContext?: Opt<Readonly<Record<string, unknown>>>;
  readonly stdin?: Opt<boolean>;
  readonly tty?: Opt<boolean>;
  readonly [field: string]: unknown;
}

export interface ProbeHandler {
  readonly httpGet?: Opt<{
    readonly path?: Opt<string>;
    readonly port: number | string;
    readonly host?: Opt<string>;
    readonly scheme?: Opt<string>;
    readonly httpHeaders?: Opt<readonly { readonly name: string; readonly value: string }[]>;
  }>;
  readonly tcpSocket?: Opt<{ readonly port: number | string; readonly host?: Opt<string> }>;
  readonly exec?: Opt<{ readonly command?: Opt<readonly string[]> }>;
  readonly grpc?: Opt<{ readonly port: number; readonly service?: Opt<string> }>;
}

export interface Probe extends ProbeHandler {
  readonly initialDelaySeconds?: Opt<number>;
  readonly timeoutSeconds?: Opt<number>;
  readonly periodSeconds?: Opt<number>;
  readonly successThreshold?: Opt<number>;
  readonly failureThreshold?: Opt<number>;
  readonly terminationGracePeriodSeconds?: Opt<number>;
}

export interface Volume {
  readonly name: string;
  readonly hostPath?: Opt<{ readonly path: string; readonly type?: Opt<string> }>;
  readonly emptyDir?: Opt<Readonly<Record<string, unknown>>>;
  readonly configMap?: Opt<{
    readonly name?: Opt<string>;
    readonly optional?: Opt<boolean>;
    readonly defaultMode?: Opt<number>;
    readonly items?: Opt<readonly { readonly key: string; readonly path: string }[]>;
  }>;
  readonly secret?: Opt<{
    readonly secretName?: Opt<string>;
    readonly optional?: Opt<boolean>;
    readonly defaultMode?: Opt<number>;
    readonly items?: Opt<readonly { readonly key: string; readonly path: string }[]>;
  }>;
  readonly persistentVolumeClaim?: Opt<{ readonly claimName: string; readonly readOnly?: Opt<boolean> }>;
  readonly projected?: Opt<{
    readonly sources?: Opt<readonly Readonly<Record<string, unknown>>[]>;
    readonly defaultMode?: Opt<number>;
  }>;
  readonly [source: string]: unknown;
}

export interface Toleration {
  readonly key?: Opt<string>;
  readonly operator?: Opt<string>;
  readonly value?: Opt<string>;
  readonly effect?: Opt<string>;
  readonly tolerationSeconds?: Opt<number>;
}

export interface NodeSelectorRequirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: Opt<readonly string[]>;
}

export interface NodeSelectorTerm {
  readonly matchExpressions?: Opt<readonly NodeSelectorRequirement[]>;
  readonly matchFields?: Opt<readonly NodeSelectorRequirement[]>;
}

export interface PodAffinityTerm {
  readonly labelSelector?: Opt<LabelSelector>;
  readonly namespaces?: Opt<readonly string[]>;
  readonly namespaceSelector?: Opt<LabelSelector>;
  readonly topologyKey: string;
  readonly matchLabelKeys?: Opt<readonly string[]>;
  readonly mismatchLabelKeys?: Opt<readonly string[]>;
}

export interface PodAffinity {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: Opt<readonly PodAffinityTerm[]>;
  readonly preferredDuringSchedulingIgnoredDuringExecution?: Opt<
    readonly { readonly weight: number; readonly podAffinityTerm: PodAffinityTerm }[]
  >;
}

export interface Affinity {
  readonly nodeAffinity?: Opt<{
    readonly requiredDuringSchedulingIgnoredDuringExecution?: Opt<{
      readonly nodeSelectorTerms: readonly NodeSelectorTerm[];
    }>;
    readonly preferredDuringSchedulingIgnoredDuringExecution?: Opt<
      readonly { readonly weight: number; readonly preference: NodeSelectorTerm }[]
    >;
  }>;
  readonly podAffinity?: Opt<PodAffinity>;
  readonly podAntiAffinity?: Opt<PodAffinity>;
}

export interface TopologySpreadConstraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly whenUnsatisfiable: string;
  readonly labelSelector?: Opt<LabelSelector>;
  readonly minDomains?: Opt<number>;
  readonly nodeAffinityPolicy?: Opt<string>;
  readonly nodeTaintsPolicy?: Opt<string>;
  readonly matchLabelKeys?: Opt<readonly string[]>;
}

export interface ContainerState {
  readonly waiting?: Opt<{ readonly reason?: Opt<string>; readonly message?: Opt<string> }>;
  readonly running?: Opt<{ readonly startedAt?: Opt<Time> }>;
  readonly terminated?: Opt<{
    readonly exitCode: number;
    readonly signal?: Opt<number>;
    readonly reason?: Opt<string>;
    readonly message?: Opt<string>;
    readonly startedAt?: Opt<Time>;
    readonly finishedAt?: Opt<Time>;
    readonly containerID?: Opt<string>;
  }>;
}

export interface ContainerStatus {
  readonly name: string;
  readonly state?: Opt<ContainerState>;
  readonly lastState?: Opt<ContainerState>;
  readonly ready: boolean;
  readonly restartCount: number;
  readonly image: string;
  readonly imageID: string;
  readonly containerID?: Opt<string>;
  readonly started?: Opt<boolean>;
  readonly resources?: Opt<ResourceRequirements>;
  readonly allocatedResources?: Opt<ResourceList>;
  readonly [field: string]: unknown;
}

export interface PodStatus {
  readonly phase?: Opt<string>;
  readonly conditions?: Opt<readonly Condition[]>;
  readonly message?: Opt<string>;
  readonly reason?: Opt<string>;
  readonly nominatedNodeName?: Opt<string>;
  readonly hostIP?: Opt<string>;
  readonly hostIPs?: Opt<readonly { readonly ip: string }[]>;
  readonly podIP?: Opt<string>;
  readonly podIPs?: Opt<readonly { readonly ip: string }[]>;
  readonly startTime?: Opt<Time>;
  readonly initContainerStatuses?: Opt<readonly ContainerStatus[]>;
  readonly containerStatuses?: Opt<readonly ContainerStatus[]>;
  readonly ephemeralContainerStatuses?: Opt<readonly ContainerStatus[]>;
  readonly qosClass?: Opt<string>;
  readonly observedGeneration?: Opt<number>;
  readonly [field: string]: unknown;
}

export interface Binding extends Typed<'Binding'> {
  readonly target: ObjectReference;
}
