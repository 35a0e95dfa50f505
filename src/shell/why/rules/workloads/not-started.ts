/** Explains a pod that has a node, but whose containers the kubelet cannot create. */

import type { UnreadyCause } from '../../../../sim/cluster/observe/unready/cause.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToImage, lastChangeToObject } from '../../changes/past-inputs.ts';
import { POD_NETWORKS } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  proven,
  type Statement,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangesToPodData, lastChangeToOwner, lastWarning, topOwnerOf } from '../../readers/owners.ts';
import { whySwitchedOff } from '../control-plane/controllers.ts';
import { whyUndecryptable } from '../control-plane/encryption.ts';
import { whyRangeFull } from '../control-plane/pod-addresses.ts';
import { agentsOf, lastChangeToCni, lastCniDaemonSetRemoval, whyBridgeDiffers } from '../network/pod-network.ts';
import { claimsOf, whyClaim } from '../storage/claims.ts';
import { whyVolume } from '../storage/volumes.ts';
import { whyNoProfile } from './confinement.ts';
import { whyPullWaits } from './dependencies.ts';

type Waiting = Extract<UnreadyCause, { readonly reason: string }>;

export function whyNotStarted(context: Investigation, pod: Pod, cause: Waiting): Finding {
  const { message, reason } = cause;
  const subject = refTo(context, pod);
  const waits: Statement =
    message === ''
      ? { kind: 'podStarts', subject, status: reason }
      : { kind: 'podWaits', subject, reason, error: message };
  if (message.includes('failed to setup network')) return finding(waits, whyNoAddress(context, pod, message));
  // After any other warning, an earlier one about volumes is out of date.
  const awaitsVolumes = /Mount|Volume/.test(cause.warning?.reason ?? '');
  const ofVolumes = awaitsVolumes ? lastWarning(context, pod, (text) => VOLUME_ERROR.test(text)) : '';
  return finding(
    waits,
    deepest(
      whyNoProfile(context, pod, message),
      message === '' ? whyPullWaits(context, pod) : undefined,
      message.includes('kube-root-ca.crt') ? whySwitchedOff(context, /^root-ca/) : undefined,
      /secret/i.test(message) ? whyUndecryptable(context, '/registry/secrets') : undefined,
      whyVolume(context, pod, ofVolumes),
      message.includes('PVC is not bound') ? whyNotBound(context, pod) : undefined,
      changeToMissingImage(context, pod, cause),
      changeToMissingData(context, pod, message),
      lastChangeToOwner(context, pod),
    ),
  );
}

const VOLUME_ERROR = /Waiting for detach|Multi-Attach|Attach(Volume)?\.|Mount(Volume|Device)/;

function changeToMissingData(context: Investigation, pod: Pod, message: string): Finding | undefined {
  if (/find key|non-existent (config|secret) key/.test(message))
    return latest(lastChangeToOwner(context, pod), ...lastChangesToPodData(context, pod));
  const [, kind, name] = /(configmap|secret|persistentvolumeclaim)s? "([^"]+)" not found/.exec(message) ?? [];
  if (name === undefined) return undefined;
  return lastChangeToObject(context, { resource: `${kind}s`, namespace: pod.metadata.namespace ?? '', name });
}

/** The registry has said that the image does not exist, so the change that names it needs no experiment. */
function changeToMissingImage(context: Investigation, pod: Pod, cause: Waiting): Finding | undefined {
  const isMissing = cause.mistake?.kind === 'unknownImage' || cause.reason === 'InvalidImageName';
  const image = isMissing ? cause.container?.spec.image : undefined;
  return image ? proven(lastChangeToImage(context, topOwnerOf(context, pod), image)) : undefined;
}

/** A pod that names its node starts before its claim is bound. If the claim waits for the scheduler's choice, it waits forever. */
function whyNotBound(context: Investigation, pod: Pod): Finding | undefined {
  const claim = claimsOf(context, pod).find((each) => each.status?.phase !== 'Bound');
  if (claim === undefined) return undefined;
  const subject = refTo(context, claim);
  return whyClaim(context, claim) ?? finding({ kind: 'bypassesScheduler', subject }, lastChangeToOwner(context, pod));
}

/** A CNI plugin failed: because its DaemonSet does not work on this node, or because of what somebody changed there. */
function whyNoAddress(context: Investigation, { spec: { nodeName = '' } }: Pod, message: string): Finding | undefined {
  const known =
    deepest(whyBridgeDiffers(context, nodeName, message), whyRangeFull(context, nodeName, message)) ??
    deepest(...agentsOf(context, nodeName).map((agent) => context.examine(context, agent)));
  if (known !== undefined) return known;
  for (const { pools } of POD_NETWORKS)
    if (pools !== undefined && message.includes(pools.error))
      return lastChangeToObject(context, { resource: pools.resource, namespace: '' });
  return lastChangeToCni(context, machineOfNode(context, nodeName)) ?? lastCniDaemonSetRemoval(context);
}
