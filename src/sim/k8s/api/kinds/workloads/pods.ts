import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { appArmorWarnings, withAppArmorFields } from '../../pods/app-armor-annotation.ts';
import { defaultPod, defaultPodStatus } from '../../pods/pod-defaults.ts';
import { withPodLevelDefaults } from '../../pods/pod-level-defaults.ts';
import { podQosClass } from '../../pods/pod-resources.ts';
import { podCells } from '../../pods/pod-row.ts';
import { columns } from '../../table.ts';
import type {
  Condition,
  LabelSelectorRequirement,
  Pod,
  PodAffinityTerm,
  PodStatus,
  TopologySpreadConstraint,
} from '../../types.ts';
import { validatePodStatus } from '../../validation/pods/pod-status-validation.ts';
import { validatePodUpdate } from '../../validation/pods/pod-update.ts';
import { validatePod, validatePodCreation } from '../../validation/pods/pod-validation.ts';
import { nameWarnings, podWarnings } from '../../validation/pods/pod-warnings.ts';

/** @source pkg/registry/core/pod/strategy.go */
export const pods = defineKind<Pod>({
  kind: 'Pod',
  plural: 'pods',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  subresources: [
    'attach',
    'binding',
    'ephemeralcontainers',
    'eviction',
    'exec',
    'log',
    'portforward',
    'proxy',
    'resize',
    'status',
  ],
  schema: 'core.Pod',
  defaults: defaultPod,
  prepareCreate(pod) {
    const prepared = withAppArmorFields(withMatchLabelKeys(withFields(pod, { spec: withPodLevelDefaults(pod.spec) })));
    return {
      ...prepared,
      status: {
        phase: 'Pending',
        qosClass: podQosClass(prepared),
        ...((pod.spec.schedulingGates?.length ?? 0) > 0 && {
          conditions: [{ ...SCHEDULING_GATED, lastTransitionTime: pod.metadata.creationTimestamp }],
        }),
      },
    };
  },
  // A client that does not know the pod's own resources must not remove them.
  prepareUpdate: (pod, old) =>
    withFields(pod, { spec: withFields(pod.spec, { resources: pod.spec.resources ?? old.spec.resources }) }),
  raisesGeneration: specChanged,
  prepareStatusUpdate(pod, old) {
    const { ownerReferences: _own, deletionTimestamp: _at, ...metadata } = pod.metadata;
    const kept = {
      ...metadata,
      ...(old.metadata.ownerReferences !== undefined && { ownerReferences: old.metadata.ownerReferences }),
      ...(old.metadata.deletionTimestamp !== undefined && { deletionTimestamp: old.metadata.deletionTimestamp }),
    };
    return { ...pod, metadata: kept, status: defaultPodStatus(withAlignedPodIps(withOmittedKept(pod, old))) };
  },
  validateStatusUpdate: validatePodStatus,
  validate(pod) {
    const errors = validatePod(pod);
    validatePodCreation(errors, pod);
    return errors;
  },
  revalidateOnUpdate: false,
  validateUpdate: validatePodUpdate,
  warnings(pod, old, sent = pod) {
    if (old !== undefined) return [];
    return [
      ...appArmorWarnings(sent),
      ...nameWarnings(pod, "in the Pod's hostname"),
      ...podWarnings(pod.spec, pod.metadata.annotations),
    ];
  },
  deletionGraceSeconds(pod, requestedSeconds) {
    const { phase } = pod.status ?? {};
    if ((pod.spec.nodeName ?? '') === '' || phase === 'Failed' || phase === 'Succeeded') return 0;
    const seconds = requestedSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0;
    return seconds < 0 ? 1 : seconds;
  },
  columns: columns('Name,Ready,Status,Restarts,Age|IP,Node,Nominated Node,Readiness Gates'),
  row: podCells,
  fieldLabels: [
    'spec.nodeName',
    'spec.restartPolicy',
    'spec.schedulerName',
    'spec.serviceAccountName',
    'spec.hostNetwork',
    'status.phase',
    'status.podIP',
    'status.podIPs',
    'status.nominatedNodeName',
    'spec.host',
  ],
  selectableFields: (pod) => ({
    'spec.nodeName': pod.spec.nodeName ?? '',
    'spec.host': pod.spec.nodeName ?? '',
    'spec.restartPolicy': pod.spec.restartPolicy ?? '',
    'spec.schedulerName': pod.spec.schedulerName ?? '',
    'spec.serviceAccountName': pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': String(pod.spec.hostNetwork ?? false),
    'status.phase': pod.status?.phase ?? '',
    'status.podIP': pod.status?.podIPs?.[0]?.ip ?? pod.status?.podIP ?? '',
    'status.nominatedNodeName': pod.status?.nominatedNodeName ?? '',
  }),
});

const SCHEDULING_GATED: Condition = {
  type: 'PodScheduled',
  status: 'False',
  lastProbeTime: null,
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
};

/** Adds `matchLabelKeys` to the label selectors, with the pod's own label values. */
function withMatchLabelKeys(pod: Pod): Pod {
  const labels = pod.metadata.labels ?? {};
  const { affinity, topologySpreadConstraints } = pod.spec;
  let spec = pod.spec;
  if (topologySpreadConstraints !== undefined) {
    const constraints = mapSame(topologySpreadConstraints, (constraint) =>
      withRequirements<TopologySpreadConstraint>(constraint, requirements(constraint.matchLabelKeys, 'In')),
    );
    spec = withFields(spec, { topologySpreadConstraints: constraints });
  }
  if (affinity?.podAffinity !== undefined || affinity?.podAntiAffinity !== undefined) {
    const changeTerm = (term: PodAffinityTerm): PodAffinityTerm =>
      withRequirements<PodAffinityTerm>(term, [
        ...requirements(term.matchLabelKeys, 'In'),
        ...requirements(term.mismatchLabelKeys, 'NotIn'),
      ]);
    let next = affinity;
    for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
      const given = next[side];
      if (given === undefined) continue;
      let changed = given;
      const hard = given.requiredDuringSchedulingIgnoredDuringExecution;
      const soft = given.preferredDuringSchedulingIgnoredDuringExecution;
      if (hard !== undefined) {
        changed = withFields(changed, { requiredDuringSchedulingIgnoredDuringExecution: mapSame(hard, changeTerm) });
      }
      if (soft !== undefined) {
        const weighted = mapSame(soft, (term) =>
          withFields(term, { podAffinityTerm: changeTerm(term.podAffinityTerm) }),
        );
        changed = withFields(changed, { preferredDuringSchedulingIgnoredDuringExecution: weighted });
      }
      next = withFields(next, { [side]: changed });
    }
    spec = withFields(spec, { affinity: next });
  }
  return withFields(pod, { spec });

  function requirements(keys: readonly string[] | undefined, operator: string): LabelSelectorRequirement[] {
    return (keys ?? []).flatMap((key) => {
      const value = labels[key];
      return value === undefined ? [] : [{ key, operator, values: [value] }];
    });
  }
}

function withRequirements<T extends PodAffinityTerm | TopologySpreadConstraint>(
  term: T,
  added: readonly LabelSelectorRequirement[],
): T {
  if (added.length === 0 || term.labelSelector === undefined) return term;
  const matchExpressions = [...(term.labelSelector.matchExpressions ?? []), ...added];
  return { ...term, labelSelector: { ...term.labelSelector, matchExpressions } };
}

/** A status update without `observedGeneration`, QoS class or the statuses of device claims keeps the old values. */
function withOmittedKept(pod: Pod, old: Pod): NonNullable<Pod['status']> {
  const status = pod.status ?? {};
  const before = old.status ?? {};
  const observedGeneration = status.observedGeneration || before.observedGeneration;
  const qosClass = status.qosClass ?? before.qosClass;
  let next = status;
  if (observedGeneration !== undefined) next = withFields(next, { observedGeneration });
  if (qosClass !== undefined) next = withFields(next, { qosClass });
  for (const name of ['resourceClaimStatuses', 'extendedResourceClaimStatus'])
    next = withFields(next, { [name]: status[name] ?? before[name] });
  if (next.conditions === undefined) return next;
  const conditions = mapSame(next.conditions, (condition) => {
    if (condition.observedGeneration) return condition;
    const generation = before.conditions?.find(({ type }) => type === condition.type)?.observedGeneration;
    return generation === undefined ? condition : { ...condition, observedGeneration: generation };
  });
  return withFields(next, { conditions });
}

/** `podIP` is the first of `podIPs`, and wins if they differ. */
function withAlignedPodIps(status: PodStatus): PodStatus {
  const { podIP, podIPs } = status;
  if (podIP === podIPs?.[0]?.ip) return status;
  return podIP ? { ...status, podIPs: [{ ip: podIP }] } : withFields(status, { podIP: podIPs?.[0]?.ip || undefined });
}
