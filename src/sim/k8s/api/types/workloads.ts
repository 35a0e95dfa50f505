/** Workload controllers, autoscalers and disruption budgets. */
import type { PersistentVolumeClaim } from './cluster.ts';
import type {
  Condition,
  LabelSelector,
  ObjectMeta,
  ObjectReference,
  Opt,
  Quantity,
  StringMap,
  Time,
  Typed,
} from './meta.ts';
import type { PodTemplateSpec } from './pod.ts';

export interface Deployment extends Typed<'Deployment'> {
  readonly spec: {
    readonly replicas?: Opt<number>;
    readonly selector: LabelSelector;
    readonly template: PodTemplateSpec;
    readonly strategy?: Opt<{
      readonly type?: Opt<string>;
      readonly rollingUpdate?: Opt<{
        readonly maxUnavailable?: Opt<number | string>;
        readonly maxSurge?: Opt<number | string>;
      }>;
    }>;
    readonly minReadySeconds?: Opt<number>;
    readonly revisionHistoryLimit?: Opt<number>;
    readonly paused?: Opt<boolean>;
    readonly progressDeadlineSeconds?: Opt<number>;
  };
  readonly status?: Opt<{
    readonly observedGeneration?: Opt<number>;
    readonly replicas?: Opt<number>;
    readonly updatedReplicas?: Opt<number>;
    readonly readyReplicas?: Opt<number>;
    readonly availableReplicas?: Opt<number>;
    readonly unavailableReplicas?: Opt<number>;
    readonly terminatingReplicas?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
    readonly collisionCount?: Opt<number>;
  }>;
}

export interface ReplicaSet extends Typed<'ReplicaSet'> {
  readonly spec: {
    readonly replicas?: Opt<number>;
    readonly minReadySeconds?: Opt<number>;
    readonly selector: LabelSelector;
    readonly template: PodTemplateSpec;
  };
  readonly status?: Opt<{
    readonly replicas: number;
    readonly fullyLabeledReplicas?: Opt<number>;
    readonly readyReplicas?: Opt<number>;
    readonly availableReplicas?: Opt<number>;
    readonly terminatingReplicas?: Opt<number>;
    readonly observedGeneration?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}

export interface DaemonSet extends Typed<'DaemonSet'> {
  readonly spec: {
    readonly selector: LabelSelector;
    readonly template: PodTemplateSpec;
    readonly updateStrategy?: Opt<{
      readonly type?: Opt<string>;
      readonly rollingUpdate?: Opt<{
        readonly maxUnavailable?: Opt<number | string>;
        readonly maxSurge?: Opt<number | string>;
      }>;
    }>;
    readonly minReadySeconds?: Opt<number>;
    readonly revisionHistoryLimit?: Opt<number>;
  };
  readonly status?: Opt<{
    readonly currentNumberScheduled: number;
    readonly numberMisscheduled: number;
    readonly desiredNumberScheduled: number;
    readonly numberReady: number;
    readonly observedGeneration?: Opt<number>;
    readonly updatedNumberScheduled?: Opt<number>;
    readonly numberAvailable?: Opt<number>;
    readonly numberUnavailable?: Opt<number>;
    readonly collisionCount?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}

export interface Job extends Typed<'Job'> {
  readonly spec: {
    readonly parallelism?: Opt<number>;
    readonly completions?: Opt<number>;
    readonly activeDeadlineSeconds?: Opt<number>;
    readonly backoffLimit?: Opt<number>;
    readonly selector?: Opt<LabelSelector>;
    readonly manualSelector?: Opt<boolean>;
    readonly template: PodTemplateSpec;
    readonly ttlSecondsAfterFinished?: Opt<number>;
    readonly completionMode?: Opt<string>;
    readonly suspend?: Opt<boolean>;
    readonly [field: string]: unknown;
  };
  readonly status?: Opt<{
    readonly conditions?: Opt<readonly Condition[]>;
    readonly startTime?: Opt<Time>;
    readonly completionTime?: Opt<Time>;
    readonly active?: Opt<number>;
    readonly succeeded?: Opt<number>;
    readonly failed?: Opt<number>;
    readonly ready?: Opt<number>;
    readonly terminating?: Opt<number>;
    readonly [field: string]: unknown;
  }>;
}

export interface PodDisruptionBudget extends Typed<'PodDisruptionBudget'> {
  readonly spec: {
    readonly minAvailable?: Opt<number | string>;
    readonly maxUnavailable?: Opt<number | string>;
    readonly selector?: Opt<LabelSelector>;
    readonly unhealthyPodEvictionPolicy?: Opt<string>;
  };
  readonly status?: Opt<{
    readonly observedGeneration?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
    readonly disruptionsAllowed?: Opt<number>;
    readonly disruptedPods?: Opt<Readonly<Record<string, Time>>>;
    readonly [field: string]: unknown;
  }>;
}

export interface StatefulSet extends Typed<'StatefulSet'> {
  readonly spec: {
    readonly replicas?: Opt<number>;
    readonly serviceName?: Opt<string>;
    readonly selector: LabelSelector;
    readonly template: PodTemplateSpec;
    readonly volumeClaimTemplates?: Opt<readonly PersistentVolumeClaim[]>;
    readonly podManagementPolicy?: Opt<string>;
    readonly updateStrategy?: Opt<{
      readonly type?: Opt<string>;
      readonly rollingUpdate?: Opt<{
        readonly partition?: Opt<number>;
        readonly maxUnavailable?: Opt<number | string>;
      }>;
    }>;
    readonly revisionHistoryLimit?: Opt<number>;
    readonly minReadySeconds?: Opt<number>;
    readonly persistentVolumeClaimRetentionPolicy?: Opt<{
      readonly whenDeleted?: Opt<string>;
      readonly whenScaled?: Opt<string>;
    }>;
    readonly ordinals?: Opt<{ readonly start?: Opt<number> }>;
  };
  readonly status?: Opt<{
    readonly observedGeneration?: Opt<number>;
    readonly replicas: number;
    readonly readyReplicas?: Opt<number>;
    readonly currentReplicas?: Opt<number>;
    readonly updatedReplicas?: Opt<number>;
    readonly availableReplicas?: Opt<number>;
    readonly currentRevision?: Opt<string>;
    readonly updateRevision?: Opt<string>;
    readonly collisionCount?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}

export interface CronJob extends Typed<'CronJob'> {
  readonly spec: {
    readonly schedule: string;
    readonly timeZone?: Opt<string>;
    readonly startingDeadlineSeconds?: Opt<number>;
    readonly concurrencyPolicy?: Opt<string>;
    readonly suspend?: Opt<boolean>;
    readonly jobTemplate: { readonly metadata?: Opt<Partial<ObjectMeta>>; readonly spec: Job['spec'] };
    readonly successfulJobsHistoryLimit?: Opt<number>;
    readonly failedJobsHistoryLimit?: Opt<number>;
  };
  readonly status?: Opt<{
    readonly active?: Opt<readonly ObjectReference[]>;
    readonly lastScheduleTime?: Opt<Time>;
    readonly lastSuccessfulTime?: Opt<Time>;
  }>;
}

export interface ReplicationController extends Typed<'ReplicationController'> {
  readonly spec: {
    readonly replicas?: Opt<number>;
    readonly minReadySeconds?: Opt<number>;
    readonly selector?: Opt<StringMap>;
    readonly template?: Opt<PodTemplateSpec>;
  };
  readonly status?: Opt<{
    readonly replicas: number;
    readonly fullyLabeledReplicas?: Opt<number>;
    readonly readyReplicas?: Opt<number>;
    readonly availableReplicas?: Opt<number>;
    readonly observedGeneration?: Opt<number>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}

export interface ControllerRevision extends Typed<'ControllerRevision'> {
  readonly data?: unknown;
  readonly revision: number;
}

export interface MetricTarget {
  readonly type: string;
  readonly value?: Opt<Quantity>;
  readonly averageValue?: Opt<Quantity>;
  readonly averageUtilization?: Opt<number>;
}

export interface MetricSpec {
  readonly type: string;
  readonly object?: Opt<{ readonly target: MetricTarget; readonly [field: string]: unknown }>;
  readonly pods?: Opt<{ readonly target: MetricTarget; readonly [field: string]: unknown }>;
  readonly resource?: Opt<{ readonly name: string; readonly target: MetricTarget }>;
  readonly containerResource?: Opt<{
    readonly name: string;
    readonly container: string;
    readonly target: MetricTarget;
  }>;
  readonly external?: Opt<{
    readonly target: MetricTarget;
    readonly metric?: { readonly name: string; readonly selector?: Opt<LabelSelector> };
  }>;
}

export interface MetricStatus {
  readonly type: string;
  readonly object?: Opt<{ readonly current: Omit<MetricTarget, 'type'> }>;
  readonly pods?: Opt<{ readonly current: Omit<MetricTarget, 'type'> }>;
  readonly resource?: Opt<{ readonly name: string; readonly current: Omit<MetricTarget, 'type'> }>;
  readonly containerResource?: Opt<{
    readonly name: string;
    readonly container: string;
    readonly current: Omit<MetricTarget, 'type'>;
  }>;
  readonly external?: Opt<{ readonly current: Omit<MetricTarget, 'type'> }>;
}

export interface ScalingRules {
  readonly stabilizationWindowSeconds?: Opt<number>;
  readonly selectPolicy?: Opt<string>;
  readonly policies?: Opt<readonly { readonly type: string; readonly value: number; readonly periodSeconds: number }[]>;
  readonly tolerance?: Opt<Quantity>;
}

export interface HorizontalPodAutoscaler extends Typed<'HorizontalPodAutoscaler'> {
  readonly spec: {
    readonly scaleTargetRef: { readonly kind: string; readonly name: string; readonly apiVersion?: Opt<string> };
    readonly minReplicas?: Opt<number>;
    readonly maxReplicas: number;
    readonly metrics?: Opt<readonly MetricSpec[]>;
    readonly behavior?: Opt<{ readonly scaleUp?: Opt<ScalingRules>; readonly scaleDown?: Opt<ScalingRules> }>;
  };
  readonly status?: Opt<{
    readonly observedGeneration?: Opt<number>;
    readonly lastScaleTime?: Opt<Time>;
    readonly currentReplicas?: Opt<number>;
    readonly desiredReplicas: number;
    readonly currentMetrics?: Opt<readonly MetricStatus[] | null>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}
