/** The limits of the simulator that still apply, and that touch the subject of a question. */

import {
  containerOfLog,
  limitsIn,
  type MetLimit,
  placeOfLimit,
  settingsByComponent,
  textOfLimit,
} from '../../../../sim/cluster/observe/limits/met-limits.ts';
import { unenforcedPolicies } from '../../../../sim/cluster/observe/limits/unenforced-policies.ts';
import { customObjects, isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject, PersistentVolumeClaim, Pod } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { type Finding, type Investigation, remark } from '../../core/finding.ts';
import type { Question } from '../../core/question.ts';
import { allStatuses } from '../../readers/containers.ts';
import { scopeOf } from './scope.ts';

const MAX_LINES = 4;
/** Longer than the longest back-off, so that what fails again and again stays recent. */
const RECENT_US = 360 * SECOND;
/** The exit status of a program that has met a limit. */
const NOT_SIMULATED = 64;

/** One remark for each sentence, however many pods have met it; the newest first. */
export function limitsMet(question: Question): readonly Finding[] {
  const { context } = question;
  const policies = unenforcedPolicies(context.state, question.way === undefined ? [] : [question.way]);
  if (context.state.limits.size === 0 && policies.length === 0) return [];
  const touches = scopeOf(question);
  const limits = limitsIn(context.state).filter((limit) => {
    const object = objectOf(context, limit);
    const client = podOfLog(context, limit.client ?? '');
    return stillApplies(context, limit, object) && touches(limit, [object, client]);
  });
  const bySentence = new Map(limits.flatMap((limit) => (limit.setting === undefined ? [[limit.text, limit]] : [])));
  const others = [...bySentence.values(), ...policies].reverse();
  return [
    ...settingsByComponent(limits).map(({ part, what, isFatal }) =>
      remark({ kind: 'settingsNotSimulated', component: part, settings: what, isFatal }),
    ),
    ...others
      .slice(0, MAX_LINES)
      .map((limit) =>
        remark({ kind: 'limitMet', place: placeOfLimit(limit), sentence: textOfLimit(context.state, limit) }),
      ),
    ...(others.length > MAX_LINES ? [remark({ kind: 'moreLimits', count: others.length - MAX_LINES })] : []),
  ];
}

/** The object that it is about, or the pod that has met it, if that still exists. */
function objectOf(context: Investigation, { object, log }: MetLimit): KubeObject | undefined {
  if (object === undefined) return podOfLog(context, log);
  const { kind, namespace, name, uid } = object;
  // A custom kind may have the name of a built-in one, as Calico's NetworkPolicy does.
  const readers = findKind(kind) === undefined ? [customObjects] : [objectsOf, customObjects];
  // The Events of a node have its name for a uid.
  return readers
    .flatMap((read) => read(context.state, kind, namespace || undefined))
    .find(({ metadata }) => metadata.uid === uid || (uid === name && metadata.name === name));
}

function podOfLog({ state }: Investigation, log: string): KubeObject | undefined {
  const container = containerOfLog(log);
  return (
    container &&
    objectsOf(state, 'pods', container.namespace).find(
      ({ metadata }) => (metadata.annotations?.['kubernetes.io/config.hash'] ?? metadata.uid) === container.uid,
    )
  );
}

function stillApplies({ state, running }: Investigation, limit: MetLimit, object: KubeObject | undefined): boolean {
  if (limit.isOver === true) return false;
  if (limit.object !== undefined) return object !== undefined && !(limit.isEvent === true && hasRecovered(object));
  const isRecent = limit.at >= state.now - RECENT_US;
  const container = containerOfLog(limit.log);
  const isOfApplication = container !== undefined && limit.process.split('/').length > 2;
  // What a component has refused was a request for one of its pages, and its client has been told.
  if (limit.client !== undefined && (!isRecent || (!isOfApplication && containerOfLog(limit.client) === undefined)))
    return false;
  if (/\/exec-\d+/.test(limit.process)) return isRecent && object !== undefined;
  if (!isOfApplication || limit.setting !== undefined) {
    const successor = running.get(limit.setting?.program ?? '')?.find(({ host }) => host === limit.host);
    const process = state.processes.get(limit.process) ?? (limit.setting?.isFatal === true ? successor : undefined);
    if (process !== undefined) return process.startedAt <= limit.at;
    return isRecent && limit.setting?.isFatal !== false && (!isOfApplication || object !== undefined);
  }
  if (object === undefined) return false;
  const statuses = allStatuses(object as Pod);
  const { restartCount = 0, lastState } = statuses.find(({ name }) => name === container.container) ?? {};
  return container.attempt >= restartCount || (isRecent && lastState?.terminated?.exitCode === NOT_SIMULATED);
}

function hasRecovered(object: KubeObject): boolean {
  if (object.kind === 'PersistentVolumeClaim') return (object as PersistentVolumeClaim).status?.phase === 'Bound';
  return object.kind === 'Pod' && (isTrue(object, 'Ready') || (object as Pod).status?.phase === 'Succeeded');
}
