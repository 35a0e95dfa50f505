/**
 * The features that a kubelet declares in its node's status, and those that a pod needs.
 * @source staging/src/k8s.io/component-helpers/nodedeclaredfeatures/features
 */
import { objects, texts } from '../../../lib/fields.ts';
import { isKnownTo } from '../../../lib/versions/releases.ts';
import { semanticEqual } from '../equal.ts';
import type { KubeObject, PodSpec } from '../types.ts';

const POD_RESIZE = 'InPlacePodLevelResourcesVerticalScaling';
const INIT_RESIZE = 'InPlacePodVerticalScalingInitContainers';
const RESTART_ALL = 'RestartAllContainersOnContainerExits';

/** Sorted. The oldest kubelets declare none. */
export function featuresOfKubelet(version: string): readonly string[] {
  return isKnownTo(version, 'status.declaredFeatures')
    ? ['ExtendWebSocketsToKubelet', POD_RESIZE, INIT_RESIZE, RESTART_ALL]
    : [];
}

export function featuresToRun({ containers = [], initContainers = [] }: PodSpec): string[] {
  const rules = [...containers, ...initContainers].flatMap((container) => objects(container, 'restartPolicyRules'));
  return rules.some(({ action }) => action === 'RestartAllContainers') ? [RESTART_ALL] : [];
}

export function featuresToUpdate(spec: PodSpec, old: PodSpec): string[] {
  const resizesInit = old.initContainers?.some(
    ({ restartPolicy, resources }, i) =>
      restartPolicy !== 'Always' && !semanticEqual(resources, spec.initContainers?.[i]?.resources),
  );
  return [...(semanticEqual(spec.resources, old.resources) ? [] : [POD_RESIZE]), ...(resizesInit ? [INIT_RESIZE] : [])];
}

export function missingFeatures(needed: readonly string[], node: KubeObject): string[] {
  const declared = texts(node, 'status', 'declaredFeatures');
  return needed.filter((feature) => !declared.includes(feature));
}
