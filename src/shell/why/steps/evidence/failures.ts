/** Collects the whole errors behind a finding about a pod, container by container. */

import { storedContainer } from '../../../../sim/cluster/observe/machines.ts';
import type { Container, Pod } from '../../../../sim/k8s/api/types.ts';
import type { StoredContainer } from '../../../../sim/linux/containerd/containerd-state.ts';
import { type Investigation, type Kind, machineOfNode } from '../../core/finding.ts';
import { allContainers, allStatuses } from '../../readers/containers.ts';
import { loggedErrors, logOf } from '../../readers/logs.ts';
import { lastEvent } from '../../readers/owners.ts';
import type { Clues } from './clues.ts';

export interface PodContainer {
  readonly pod: Pod;
  readonly container: Container;
  /** Its newest run, with the mounts, variables and user that it really has; undefined if it was never created. */
  readonly stored: StoredContainer | undefined;
}

export interface Failure extends PodContainer {
  readonly kind: Kind;
  readonly hasEnded: boolean;
  /** What the user reads already. */
  readonly said: Clues;
  readonly log: readonly string[];
  /** The message of its failing probe, or ''. */
  readonly probe: string;
  /** The most telling first. */
  readonly errors: readonly string[];
}

export function containersOf(context: Investigation, pod: Pod): readonly PodContainer[] {
  return allContainers(pod).map((container) => {
    const status = statusOf(pod, container);
    const id = status?.containerID ?? status?.lastState?.terminated?.containerID ?? '';
    return { pod, container, stored: storedContainer(context.state, machineOfNode(context, pod.spec.nodeName), id) };
  });
}

export function statusOf(pod: Pod, { name }: Container) {
  return allStatuses(pod).find((each) => each.name === name);
}

export function commandLineOf({ container: { command = [], args = [] } }: PodContainer): string {
  return [...command, ...args].join(' ');
}

/** Findings about the state of a pod. The others are about a call, and only the errors that they quote belong to it. */
export const OF_STATE = new Set<Kind>([
  'containerEnds',
  'containerEnded',
  'podNotReady',
  'probeKills',
  'initRuns',
  'podWaits',
]);
/** A program that gives up explains that in its last lines. */
const LAST_WORDS = 10;

export function failuresOf(context: Investigation, pod: Pod, kind: Kind, said: Clues): Failure[] {
  const isSaid = (line: string) => said.error.includes(line.trim());
  const logged = loggedErrors(context, pod);
  return containersOf(context, pod).flatMap((each) => {
    const { container, stored } = each;
    const { ready, state, lastState, restartCount = 0 } = statusOf(pod, container) ?? {};
    const newest = logOf(context, pod, container.name);
    const hasEnded = kind === 'containerEnds' || kind === 'containerEnded';
    const isBack = hasEnded && state?.running !== undefined;
    const log = isBack ? logOf(context, pod, `${container.name}/${restartCount - 1}`) : newest;
    const quoted = log.filter((line) => line.trim() !== '' && isSaid(line)).reverse();
    const failure = { ...each, kind, hasEnded, said, log };
    const isDone = state?.terminated?.exitCode === 0 && pod.spec.initContainers?.includes(container) === true;
    if (stored === undefined || isDone) return [];
    if (!OF_STATE.has(kind)) {
      const isOthers = quoted.length === 0 && logged.some(({ text }) => isSaid(text));
      return isOthers ? [] : { ...failure, probe: '', errors: [...quoted, said.error] };
    }
    const end = state?.terminated ?? lastState?.terminated;
    const isInnocent = hasEnded ? end === undefined : ready === true && quoted.length === 0;
    if (isInnocent) return [];
    const probe = lastEvent(
      context,
      pod,
      ({ reason, message = '', involvedObject }) =>
        reason === 'Unhealthy' && involvedObject.fieldPath?.endsWith(`{${container.name}}`) === true && isSaid(message),
    );
    const errors = [
      state?.waiting?.reason === 'CrashLoopBackOff' ? '' : (state?.waiting?.message ?? ''),
      end?.message ?? '',
      probe,
      ...quoted,
      ...logged.filter((error) => error.container === container.name).map(({ text }) => text),
      ...(hasEnded && end?.exitCode !== 0 ? log.slice(-LAST_WORDS).reverse() : []),
    ];
    return {
      ...failure,
      probe,
      errors: errors.filter((error) => error !== '' && !/\binfo\b/i.test(error.slice(0, 60))),
    };
  });
}
