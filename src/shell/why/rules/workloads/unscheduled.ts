/** Explains a pod that has no node. */

import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { type Memories, processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import type { DecisionRecord } from '../../../../sim/cluster/observe/scheduler.ts';
import { surroundingsOf } from '../../../../sim/cluster/observe/unready/surroundings.ts';
import { unreadyCause } from '../../../../sim/cluster/observe/unready/unready.ts';
import { runsIn } from '../../../../sim/diagnosis/diagnosis.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import { matchesRequiredNodeAffinity } from '../../../../sim/k8s/api/pods/node-selector.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { isKubeletConfigFile, lastChangeToFile, lastChangeToObject } from '../../changes/past-inputs.ts';
import { askAddons } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import {
  defined,
  distinct,
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  processesOf,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyNode, whyNoInstance } from '../control-plane/components.ts';
import { whyPodIsDenied } from '../control-plane/denied.ts';
import { kubeletOf } from '../control-plane/static-pods.ts';
import { whyPodHasNoLease } from '../control-plane/waiting.ts';
import { claimsOf, whyClaim } from '../storage/claims.ts';
import { whyCrowded } from './crowding.ts';
import { whyRepelled } from './overlaps.ts';
import { whyPortTaken, whyVolumeElsewhere } from './placement.ts';
import { whyTaintedDomain } from './spreading.ts';

type KubeletConfig = NonNullable<Memories['kubelet']['config']>;

const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

export function whyUnscheduled(context: Investigation, pod: Pod, subject: Ref): Finding {
  const { kind = 'unseen', message = '' } = unreadyCause(surroundingsOf(context.state), pod) ?? {};
  const scheduler = pod.spec.schedulerName ?? 'default-scheduler';
  if (kind === 'unseen' && scheduler !== 'default-scheduler') return whyOtherScheduler(context, pod, scheduler);
  const claims = claimsOf(context, pod).flatMap(
    (claim) => (claim.metadata.deletionTimestamp ? context.examine(context, claim) : whyClaim(context, claim)) ?? [],
  );
  const hasNode = claimsOf(context, pod).some(({ metadata }) => metadata.annotations?.[SELECTED_NODE] !== undefined);
  if (kind === 'unseen')
    return hasNode && claims.length > 0
      ? finding({ kind: 'volumesNotReady', subject }, ...claims)
      : finding({ kind: 'podUnseen', subject }, whyNoInstance(context, 'kube-scheduler'));
  const rejected = decisionAbout(context, `${pod.metadata.namespace}/${pod.metadata.name}`)?.rejected ?? new Map();
  const tainted = [...rejected].filter(([, { plugin }]) => /^(TaintToleration|NodeUnschedulable)$/.test(plugin));
  // A node that the pod would not choose anyway is no cause.
  const suitable = tainted.map(([name]) => name).filter((name) => isChosen(context, pod, name));
  const nodes = distinct(suitable.map((name) => whyNode(context, name)));
  // An unavailable node explains an unscheduled pod only if the pod has no special requirements.
  const others = [...rejected.values()].filter(({ plugin }) => !/^(TaintToleration|NodeUnschedulable)$/.test(plugin));
  const isOwnNodeLost = nodes.length > 0;
  const isAsking = others.some(({ plugin }) => plugin !== 'NodeAffinity' || !isOwnNodeLost);
  const taints = suitable.flatMap((name) => [
    lastChangeToObject(context, { resource: 'nodes', namespace: '', name }),
    lastChangeToKubelet(context, name, ({ taints }) => taints.length > 0),
  ]);
  const isSmaller = ({ systemReserved, kubeReserved }: KubeletConfig) =>
    message.includes('Too many pods') ||
    (message.includes('Insufficient') && Object.keys({ ...systemReserved, ...kubeReserved }).length > 0);
  const machine = askAddons(({ whyNoNode }) => whyNoNode?.(context, pod));
  if (machine !== undefined) return finding({ kind: 'podUnscheduled', subject, error: message }, machine);
  const obstacles = defined([
    whyPortTaken(context, pod, message),
    ...claimsOf(context, pod).map((claim) => whyVolumeElsewhere(context, claim)),
  ]);
  if (obstacles.some(({ isRemark }) => isRemark !== true))
    return finding({ kind: 'podUnscheduled', subject, error: message }, ...obstacles);
  const crowd = whyCrowded(context, pod, message);
  const repelled = whyRepelled(context, pod, message);
  const found = [
    ...nodes,
    ...claims,
    crowd,
    repelled,
    latest(...[...rejected.keys()].map((name) => lastChangeToKubelet(context, name, isSmaller))),
    isAsking && claims.length === 0 && repelled === undefined && (crowd === undefined || crowd.isRemark === true)
      ? latest(lastChangeToOwner(context, pod), ...inputsOnChosenNodes(context, pod, rejected))
      : undefined,
  ];
  return finding(
    { kind: 'podUnscheduled', subject, error: message },
    ...(found.some(Boolean) ? found : [latest(...taints) ?? lastChangeToOwner(context, pod)]),
    whyTaintedDomain(context, pod, message),
    ...obstacles,
  );
}

/** The change of a node's kubelet, if its configuration matters. */
function lastChangeToKubelet(
  context: Investigation,
  node: string,
  matters: (config: KubeletConfig) => boolean,
): Finding | undefined {
  const host = machineOfNode(context, node);
  const config = kubeletOf(context, host)?.config;
  return config !== undefined && matters(config) ? lastChangeToFile(context, host, isKubeletConfigFile) : undefined;
}

function whyOtherScheduler(context: Investigation, pod: Pod, name: string): Finding {
  const process = processesOf(context, 'kube-scheduler').find(({ memory }) =>
    memory.settings?.configuration.profiles.some(({ schedulerName }) => schedulerName === name),
  );
  const own = process && (objectsOf(context.state, 'pods') as Pod[]).find((each) => runsIn(process, each));
  const cause = own && deepest(whyPodIsDenied(context, own), whyPodHasNoLease(context, own));
  return process === undefined
    ? finding(
        { kind: 'otherScheduler', subject: refTo(context, pod), scheduler: name },
        lastChangeToOwner(context, pod),
      )
    : finding({ kind: 'schedulerIdle', subject: refTo(context, pod), scheduler: name }, cause);
}

/** Whether a node has the labels that the pod asks for. */
function isChosen(context: Investigation, { spec }: Pod, name: string): boolean {
  const node = objectNamed(context.state, `node/${name}`) as Node | undefined;
  return node !== undefined && matchesRequiredNodeAffinity(spec, node);
}

/** Changes that took the pod's nodes away: of a label that it asks for, or of the taints of a node that has these labels. */
function inputsOnChosenNodes(
  context: Investigation,
  pod: Pod,
  rejected: DecisionRecord['rejected'],
): readonly (Finding | undefined)[] {
  const { spec } = pod;
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const keys = [
    ...Object.keys(spec.nodeSelector ?? {}),
    ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
  ];
  return [...rejected].flatMap(([name, { plugin }]) => {
    const isTainted = plugin === 'TaintToleration' && keys.length > 0 && isChosen(context, pod, name);
    if (!isTainted && plugin !== 'NodeAffinity') return [];
    const fields = isTainted ? ['taints'] : keys;
    return fields.map((field) => lastChangeToObject(context, { resource: 'nodes', namespace: '', name, field }));
  });
}

function decisionAbout({ state }: Investigation, pod: string): DecisionRecord | undefined {
  for (const { memory } of processesRunning(state, 'kube-scheduler')) {
    const found = memory.decisions.findLast((decision) => decision.pod === pod);
    if (found !== undefined) return found;
  }
  return undefined;
}
