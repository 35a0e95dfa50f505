/** Nodes, and objects of a cluster or namespace: volumes, configuration, limits, events. */
import type {
  Condition,
  LabelSelector,
  ObjectReference,
  Opt,
  ResourceList,
  ResourceRequirements,
  StringMap,
  Time,
  Typed,
} from './meta.ts';
import type { NodeSelectorTerm } from './pod.ts';

export interface Taint {
  readonly key: string;
  readonly value?: Opt<string>;
  readonly effect: string;
  readonly timeAdded?: Opt<Time>;
}

export interface Node extends Typed<'Node'> {
  readonly spec?: Opt<{
    readonly podCIDR?: Opt<string>;
    readonly podCIDRs?: Opt<readonly string[]>;
    readonly providerID?: Opt<string>;
    readonly externalID?: Opt<string>;
    readonly configSource?: unknown;
    readonly taints?: Opt<readonly Taint[]>;
    readonly unschedulable?: Opt<boolean>;
  }>;
  readonly status?: Opt<NodeStatus>;
}

interface NodeSystemInfo {
  readonly machineID?: string;
  readonly systemUUID?: string;
  readonly bootID?: string;
  readonly kernelVersion?: string;
  readonly osImage?: string;
  readonly containerRuntimeVersion?: string;
  readonly kubeletVersion?: string;
  readonly kubeProxyVersion?: string;
  readonly operatingSystem?: string;
  readonly architecture?: string;
  readonly runningInUserNamespace?: boolean;
}

export interface NodeStatus {
  readonly capacity?: Opt<ResourceList>;
  readonly allocatable?: Opt<ResourceList>;
  readonly phase?: Opt<string>;
  readonly conditions?: Opt<readonly Condition[]>;
  readonly addresses?: Opt<readonly { readonly type: string; readonly address: string }[]>;
  readonly daemonEndpoints?: Opt<{ readonly kubeletEndpoint?: Opt<{ readonly Port: number }> }>;
  readonly nodeInfo?: Opt<NodeSystemInfo>;
  readonly images?: Opt<readonly { readonly names?: Opt<readonly string[]>; readonly sizeBytes?: Opt<number> }[]>;
  readonly volumesAttached?: Opt<readonly { readonly name: string; readonly devicePath: string }[]>;
  readonly volumesInUse?: Opt<readonly string[]>;
  readonly [field: string]: unknown;
}

export interface Lease extends Typed<'Lease'> {
  readonly spec?: Opt<{
    readonly holderIdentity?: Opt<string>;
    readonly leaseDurationSeconds?: Opt<number>;
    /** RFC 3339 with microseconds (MicroTime). */
    readonly acquireTime?: Opt<string>;
    readonly renewTime?: Opt<string>;
    readonly leaseTransitions?: Opt<number>;
  }>;
}

export interface KubeEvent extends Typed<'Event'> {
  readonly involvedObject: ObjectReference;
  readonly reason?: Opt<string>;
  readonly message?: Opt<string>;
  readonly source?: Opt<{ readonly component?: Opt<string>; readonly host?: Opt<string> }>;
  readonly firstTimestamp?: Opt<Time | null>;
  readonly lastTimestamp?: Opt<Time | null>;
  readonly eventTime?: Opt<string | null>;
  readonly count?: Opt<number>;
  readonly type?: Opt<string>;
  readonly action?: Opt<string>;
  readonly related?: Opt<ObjectReference>;
  readonly reportingComponent?: Opt<string>;
  readonly reportingInstance?: Opt<string>;
  readonly series?: Opt<{ readonly count: number; readonly lastObservedTime: string }>;
}

export interface PersistentVolumeClaim extends Typed<'PersistentVolumeClaim'> {
  readonly spec: {
    readonly accessModes?: Opt<readonly string[]>;
    readonly selector?: Opt<LabelSelector>;
    readonly resources?: Opt<ResourceRequirements>;
    readonly volumeName?: Opt<string>;
    readonly storageClassName?: Opt<string | null>;
    readonly volumeMode?: Opt<string>;
    readonly [field: string]: unknown;
  };
  readonly status?: Opt<{ readonly phase?: Opt<string>; readonly [field: string]: unknown }>;
}

export interface PersistentVolume extends Typed<'PersistentVolume'> {
  readonly spec: {
    readonly capacity?: Opt<ResourceList>;
    readonly accessModes?: Opt<readonly string[]>;
    readonly claimRef?: Opt<ObjectReference>;
    readonly storageClassName?: Opt<string>;
    readonly volumeMode?: Opt<string>;
    readonly persistentVolumeReclaimPolicy?: Opt<string>;
    readonly nodeAffinity?: Opt<{
      readonly required?: Opt<{ readonly nodeSelectorTerms: readonly NodeSelectorTerm[] }>;
    }>;
    readonly [source: string]: unknown;
  };
  readonly status?: Opt<{ readonly phase?: Opt<string>; readonly [field: string]: unknown }>;
}

export interface ConfigMap extends Typed<'ConfigMap'> {
  readonly data?: Opt<StringMap>;
  /** Base64. */
  readonly binaryData?: Opt<StringMap>;
  readonly immutable?: Opt<boolean>;
}

export interface Secret extends Typed<'Secret'> {
  readonly type?: Opt<string>;
  /** Base64. */
  readonly data?: Opt<StringMap>;
  readonly stringData?: Opt<StringMap>;
  readonly immutable?: Opt<boolean>;
}

export interface Namespace extends Typed<'Namespace'> {
  readonly spec?: Opt<{ readonly finalizers?: Opt<readonly string[]> }>;
  readonly status?: Opt<{ readonly phase?: Opt<string>; readonly conditions?: Opt<readonly Condition[]> }>;
}

export interface ResourceQuota extends Typed<'ResourceQuota'> {
  readonly spec?: Opt<{
    readonly hard?: Opt<ResourceList>;
    readonly scopes?: Opt<readonly string[]>;
    readonly scopeSelector?: Opt<{
      readonly matchExpressions?: Opt<
        readonly {
          readonly scopeName: string;
          readonly operator: string;
          readonly values?: Opt<readonly string[]>;
        }[]
      >;
    }>;
  }>;
  readonly status?: Opt<{ readonly hard?: Opt<ResourceList>; readonly used?: Opt<ResourceList> }>;
}

export interface LimitRangeItem {
  readonly type: string;
  readonly max?: Opt<ResourceList>;
  readonly min?: Opt<ResourceList>;
  readonly default?: Opt<ResourceList>;
  readonly defaultRequest?: Opt<ResourceList>;
  readonly maxLimitRequestRatio?: Opt<ResourceList>;
}

export interface LimitRange extends Typed<'LimitRange'> {
  readonly spec: { readonly limits: readonly LimitRangeItem[] };
}

export interface PriorityClass extends Typed<'PriorityClass'> {
  readonly value: number;
  readonly globalDefault?: Opt<boolean>;
  readonly description?: Opt<string>;
  readonly preemptionPolicy?: Opt<string>;
}

export interface StorageClass extends Typed<'StorageClass'> {
  readonly provisioner: string;
  readonly parameters?: Opt<StringMap>;
  readonly reclaimPolicy?: Opt<string>;
  readonly mountOptions?: Opt<readonly string[]>;
  readonly allowVolumeExpansion?: Opt<boolean>;
  readonly volumeBindingMode?: Opt<string>;
  readonly allowedTopologies?: Opt<
    readonly {
      readonly matchLabelExpressions?: Opt<
        readonly { readonly key: string; readonly values?: Opt<readonly string[]> }[]
      >;
    }[]
  >;
}
