import { definitionCalled } from '../../../../sim/cluster/observe/objects.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import { wallMs } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { causesOf } from '../../subject/entries.ts';
import { isRepair } from '../../subject/focus.ts';
import { targetOf, textAt, valuesAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { isRecent, isYounger } from '../ages.ts';
import { broken, type Detail, emptyPlace, good, isFault, type State, unrevealed, warning, working } from '../thing.ts';
import { excerptOf } from './excerpt.ts';
import { usersOf } from './references.ts';
import { objectWordsIn } from './words.ts';

/** An object works only if these conditions are true. kubectl has a column for each. */
const vitalConditions = /^(Ready|Available|Programmed)$/;
/** An HPA ignores a load that is less than a tenth above its target. */
const tolerance = 1.1;
/** A new object may take this long to work before that counts as a fault. */
const mostColumns = 3;

export const neutral = (word: string): State => ({ ...unrevealed, word });

/** The learner builds the subject, so what does not exist yet is no fault. */
export function isBuilding({ focus }: Subject): boolean {
  return focus?.lesson.mode === 'learn' && !isRepair(focus);
}

/** A cause may be repaired by deleting it, and so may anything else if the goals are met without it. */
export function absenceOf(subject: Subject, target: string): State & { readonly isMissing: true } {
  const { focus, language, world } = subject;
  const words = objectWordsIn[language];
  const isDeleted = storedObject(world.kernel.state, target)?.isDeleted === true;
  if (isBuilding(subject)) return emptyPlace(isDeleted ? words.deleted : words.notYet);
  if (!focus && usersOf(world, target).length === 0) return emptyPlace(isDeleted ? words.deleted : words.missing);
  const goals = Object.keys(focus?.lesson.goals ?? {});
  const isSolved = goals.length > 0 && goals.every((id) => focus?.goals[id]?.since !== undefined);
  const isCause = causesOf(focus).includes(target);
  return isSolved || isCause ? emptyPlace(words.missing) : { ...broken(words.missing), isMissing: true };
}

/** What has only just been made, deleted or asked for by a pod is on its way, and no fault. */
export function statusOf(subject: Subject, object: KubeObject): State {
  const status = settledStatusOf(subject, object);
  if (!isFault(status)) return status;
  const { creationTimestamp, deletionTimestamp } = object.metadata;
  const [user] = object.kind === 'PersistentVolumeClaim' ? usersOf(subject.world, targetOf(object)) : [];
  const times = [creationTimestamp, deletionTimestamp, user?.metadata.creationTimestamp];
  return times.some((time) => isRecent(subject.world, time)) ? working(status.word) : status;
}

function settledStatusOf(subject: Subject, object: KubeObject): State {
  const words = objectWordsIn[subject.language];
  const { kind, metadata } = object;
  const at = (field: string) => textAt(object, field);
  if (metadata.deletionTimestamp) return warning('Terminating');
  const vital = valuesAt(object, 'status.conditions').filter((each) => vitalConditions.test(textAt(each, 'type')));
  const failed = vital.find((condition) => textAt(condition, 'status') !== 'True');
  if (failed) return broken(kind === 'Node' ? 'NotReady' : words.not(textAt(failed, 'type')));
  if (at('spec.unschedulable') === 'true') return warning('SchedulingDisabled');
  if (at('status.readyToUse') === 'false') return warning('READYTOUSE false');
  const renewal = at('status.renewalTime');
  if (renewal !== '' && !isYounger(subject.world, renewal, 60)) return warning(words.overdue);
  if (at('spec.type') === 'LoadBalancer' && valuesAt(object, 'status.loadBalancer.ingress').length === 0)
    return warning('EXTERNAL-IP <pending>');
  if (kind === 'Gateway' && at('status.addresses.value') === '') return warning(words.without('ADDRESS'));
  if (kind === 'HorizontalPodAutoscaler') return statusOfAutoscaler(object);
  if (kind === 'PodDisruptionBudget' && at('status.disruptionsAllowed') === '0') return warning(words.noDisruptions);
  const phase = kind === 'CertificateSigningRequest' && !at('status.conditions.type') ? 'Pending' : at('status.phase');
  if (phase === '') return vital.length > 0 ? good(textAt(vital[0], 'type')) : unrevealed;
  if (/^(Active|Available|Bound|Completed?|Ready|Running|Succeeded)$/.test(phase)) return good(phase);
  if (/Failed|Lost|Error/.test(phase)) return broken(excerptOf(phase));
  // Most classes create no volume until a pod uses the claim.
  const isUnused = kind === 'PersistentVolumeClaim' && usersOf(subject.world, targetOf(object)).length === 0;
  if (isUnused && (!subject.focus || isBuilding(subject))) return neutral(phase);
  return (findKind(kind) || /ing$/.test(phase) ? warning : neutral)(excerptOf(phase));
}

/** kubectl's column TARGETS. */
function statusOfAutoscaler(scaler: KubeObject): State {
  const kind = findKind(scaler.kind);
  const targets = String(kind?.row(scaler, 0)[kind.columns.findIndex(({ name }) => name === 'Targets')] ?? '');
  const [, load, wanted] = /(\d+)%\/(\d+)%/.exec(targets) ?? [];
  const canGrow = Number(textAt(scaler, 'status.currentReplicas')) < Number(textAt(scaler, 'spec.maxReplicas'));
  const isBehind = canGrow && Number(load) > tolerance * Number(wanted);
  return (isBehind || targets.includes('<unknown>') ? warning : neutral)(targets);
}

/** The first columns of `kubectl get` that say more than the object's name, its age and its state. */
export function columnsOf(subject: Subject, object: KubeObject, { word }: State): Detail[] {
  const isTelling = ([name, value]: readonly [string, string]) =>
    !/^(name|age|created at|ready)$/i.test(name) && !['', '<none>', '<unset>', 'N/A', word].includes(value);
  return cellsOf(subject, object)
    .filter(isTelling)
    .slice(0, mostColumns)
    .map(([name, value]) => ({ kind: 'value', name: excerptOf(name.toLowerCase()), value: excerptOf(value) }));
}

function cellsOf({ world }: Subject, object: KubeObject): (readonly [string, string])[] {
  const { state } = world.kernel;
  const kind = findKind(object.kind);
  if (kind?.apiVersion === object.apiVersion) {
    const row = kind.row(object, wallMs(state, 'laptop'));
    return kind.columns.flatMap(({ name, priority }, index) =>
      priority === 0 ? [[name, String(row[index] ?? '')] as const] : [],
    );
  }
  const [version] = valuesAt(definitionCalled(state, object.kind), 'spec.versions');
  return valuesAt(version, 'additionalPrinterColumns')
    .filter((column) => Number(textAt(column, 'priority')) === 0 && textAt(column, 'type') !== 'date')
    .map((column) => [textAt(column, 'name'), textAt(object, textAt(column, 'jsonPath').slice(1))]);
}
