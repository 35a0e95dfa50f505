/** Finds the field that keeps the kubelet or the runtime from starting a container. */

import { summarizePod } from '../../../k8s/api/pods/pod-row.ts';
import type { ContainerState, Pod } from '../../../k8s/api/types.ts';
import { isWithin } from '../../../lib/paths.ts';
import { isTrue } from '../objects.ts';
import {
  type ContainerCause,
  fieldOf,
  type Mistake,
  type PlacedContainer,
  type PodCause,
  wrongValue,
} from './cause.ts';
import { variableMistake, volumeMistake } from './references.ts';
import { settingMistake } from './security.ts';
import { type Examined, lastWarningOf, type PodEvent } from './surroundings.ts';

const IMAGE_REASON = /Image/;
const UNKNOWN_IMAGE = /: not found$|repository does not exist/;
/** Some registries answer like this for a repository that does not exist. */
const DENIED = /403 Forbidden|401 UNAUTHORIZED/i;
/** Other errors of a pull may come from the node or the network. */
const WRONG_NAME = /invalid reference format|no such host|not simulated/;

export function startingCause(subject: Examined, waiting: ContainerState['waiting']): PodCause {
  const { events, pod } = subject;
  const warning = openWarningOf(subject);
  const message = waiting?.message || warning?.message || '';
  // The kubelet turns to the containers only after it has mounted the volumes.
  const isMounted = events.some(({ container }) => container !== undefined);
  const mistake = isMounted ? undefined : volumeMistake(pod, message);
  return { kind: 'starting', reason: waiting?.reason ?? summarizePod(pod).status, message, warning, mistake };
}

/** The newest warning about a step that the pod has not passed since. */
function openWarningOf({ cluster, events, pod }: Examined): PodEvent | undefined {
  const progress = events.findLastIndex(({ isWarning, reason }) => !isWarning && /^Pull(ing|ed)$/.test(reason));
  const warning = events
    .slice(progress + 1)
    .findLast((event) => event.isWarning && event.reason !== 'FailedScheduling');
  if (warning?.reason !== 'NetworkNotReady') return warning;
  // This warning repeats so often that the kubelet drops the pod's later Events for minutes.
  const node = cluster.all('nodes').find(({ metadata }) => metadata.name === pod.spec.nodeName);
  return node !== undefined && isTrue(node, 'Ready') ? undefined : warning;
}

/** @param reason  of the waiting container, with its message */
export function waitingCause(
  subject: Examined,
  container: PlacedContainer,
  reason: string,
  message: string,
): ContainerCause {
  const warning = lastWarningOf(subject, container);
  const evidence = { container, reason, warning, message: message || warning?.message || '' };
  if (IMAGE_REASON.test(reason))
    return {
      kind: 'noImage',
      ...evidence,
      mistake: imageMistake(subject.pod, container, reason, warning?.message ?? message),
    };
  const mistake =
    reason === 'PostStartHookError'
      ? wrongValue(fieldOf(container, 'lifecycle', 'postStart'))
      : (variableMistake(container, message) ?? startMistake(subject.pod, container, message));
  return { kind: 'notCreated', ...evidence, mistake };
}

function imageMistake(pod: Pod, container: PlacedContainer, reason: string, error: string): Mistake | undefined {
  const field = fieldOf(container, 'image');
  if (reason === 'ErrImageNeverPull') return wrongValue(fieldOf(container, 'imagePullPolicy'));
  if (UNKNOWN_IMAGE.test(error)) return { kind: 'unknownImage', field };
  const isPublic = (pod.spec.imagePullSecrets ?? []).length === 0;
  return reason === 'InvalidImageName' || WRONG_NAME.test(error) || (isPublic && DENIED.test(error))
    ? wrongValue(field)
    : undefined;
}

/** @param error  why the container could not be created, or its process not be started */
export function startMistake(pod: Pod, container: PlacedContainer, error: string): Mistake | undefined {
  if (/OOM|memory limit/.test(error)) return memoryMistake(container);
  return (
    settingMistake(pod, container, error) ?? mountMistake(container, error) ?? programMistake(pod, container, error)
  );
}

/** Without a limit, the whole node has run out of memory. */
export function memoryMistake(container: PlacedContainer): Mistake | undefined {
  const hasLimit = container.spec.resources?.limits?.['memory'] !== undefined;
  return hasLimit ? { kind: 'memoryLimit', field: fieldOf(container, 'resources', 'limits', 'memory') } : undefined;
}

function mountMistake(container: PlacedContainer, error: string): Mistake | undefined {
  const target = /to rootfs at "([^"]+)"/.exec(error)?.[1];
  const volume = /subPath for volumeMount "([^"]+)"/.exec(error)?.[1];
  const [field, other] = (container.spec.volumeMounts ?? []).flatMap(({ mountPath, name, subPath }, index) => {
    // With a subPath that the volume lacks, the kubelet mounts a new directory.
    const isBlamed = mountPath === target || (name === volume && subPath !== undefined);
    return isBlamed ? [fieldOf(container, 'volumeMounts', index, subPath ? 'subPath' : 'mountPath')] : [];
  });
  return field && !other ? wrongValue(field) : undefined;
}

function programMistake(pod: Pod, container: PlacedContainer, error: string): Mistake | undefined {
  const { args = [], command = [], volumeMounts = [], workingDir } = container.spec;
  const program = /exec: "([^"]+)"/.exec(error)?.[1];
  if (program === undefined) return undefined;
  const mount = volumeMounts.findLast(({ mountPath }) => isWithin(program, mountPath));
  // If a volume lacks the program, either may be wrong.
  if (mount) return error.includes('permission denied') ? modeMistake(pod, mount.name) : undefined;
  if (command.length > 0) return wrongValue(fieldOf(container, 'command', 0));
  if (args[0] === program) return wrongValue(fieldOf(container, 'args', 0));
  return workingDir && program.startsWith('./') ? wrongValue(fieldOf(container, 'workingDir')) : undefined;
}

/** By default, the files of a ConfigMap or a Secret are not executable. */
function modeMistake({ spec: { volumes = [] } }: Pod, volume: string): Mistake | undefined {
  const index = volumes.findIndex(({ name }) => name === volume);
  const source = (['configMap', 'secret', 'projected'] as const).find((each) => volumes[index]?.[each]);
  return source && wrongValue(['volumes', index, source, 'defaultMode']);
}
