/** Pod Security: the levels that a namespace asks for, the level that a pod meets, and the pods that the API server refuses. */
import { runningContainersOf } from '../../../sim/cluster/observe/close-ups/node-pods.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import { type CheckedPod, LEVELS, type Rule, violations } from '../../../sim/k8s/api/pods/pod-security-checks.ts';
import type { KubeObject, Pod, PodSpec, StringMap } from '../../../sim/k8s/api/types.ts';
import { hasEntry } from '../subject/entries.ts';
import { all } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { securityWords } from './pod-security-words.ts';
import { remark } from './remark.ts';
import type { Detail, Thing } from './thing.ts';

const LABEL = 'pod-security.kubernetes.io/';
const MODES = ['enforce', 'warn', 'audit'] as const;

interface ModeRule extends Rule {
  readonly mode: (typeof MODES)[number];
}

interface Template {
  readonly metadata?: { readonly annotations?: StringMap | undefined } | undefined;
  readonly spec: PodSpec;
}

/** The modes and levels in a namespace's labels. Unless the entry `security` asks for them, only those that forbid something. */
export function securityOfNamespace(subject: Subject, namespace: KubeObject): Detail[] {
  const rules = rulesOf(namespace).filter((rule) => isAsked(subject) || isStrict(rule));
  if (rules.length === 0 && isAsked(subject))
    return [{ kind: 'rule', name: securityWords[subject.language].noLevel, value: '' }];
  return rules.map(({ level, mode }, index) => ({
    kind: 'rule',
    name: index === 0 ? `Pod Security: ${mode}` : mode,
    value: level,
  }));
}

/** @returns undefined unless the namespace sets a level that forbids something */
export function gateOf({ language, world }: Subject, namespace: string): Thing | undefined {
  const rules = rulesOf(objectNamed(world.kernel.state, `namespace/${namespace}`));
  if (!rules.some(isStrict)) return undefined;
  return {
    key: `gate/${namespace}`,
    shape: 'policy',
    kind: '',
    name: securityWords[language].gate,
    details: rules.map(({ level, mode }) => ({ kind: 'rule', name: mode, value: level })),
    health: rules.some((rule) => rule.mode === 'enforce' && isStrict(rule)) ? 'good' : 'off',
    word: '',
  };
}

/** The entry `security` asks for the frame of each namespace. The sandbox draws it around the pods that a gate protects. */
export function needsFrame(subject: Subject, namespace: string): boolean {
  return isAsked(subject) || (!subject.focus && gateOf(subject, namespace) !== undefined);
}

/** The strictest level that a pod meets, and for the entry `security` the user that it really runs as. */
export function securityOfPod(subject: Subject, pod: Pod): Detail[] {
  const rules = rulesIn(subject, pod).filter(isStrict);
  if (!isAsked(subject)) return rules.length === 0 ? [] : [levelOf(pod, rules)];
  return [levelOf(pod, rules), ...userOf(subject, pod)];
}

/**
 * The labels alone prove no refusal, because the API server may exempt a namespace, and a controller may be down.
 * @returns the level of the workload's template, if its controller has failed to create a pod and the enforced level forbids that template
 */
export function refusedLevelOf(subject: Subject, workload: KubeObject, template: Template): Detail | undefined {
  const enforced = rulesIn(subject, workload).filter(({ mode }) => mode === 'enforce');
  if (enforced.every((rule) => meets(template, rule))) return undefined;
  const { namespace, uid } = workload.metadata;
  const hasFailed = all(subject.world, 'Event', namespace).some(
    ({ involvedObject, reason }) => reason === 'FailedCreate' && involvedObject.uid === uid,
  );
  return hasFailed ? levelOf(template, enforced) : undefined;
}

function isAsked({ entries }: Subject): boolean {
  return hasEntry(entries, 'security');
}

function isStrict({ level }: Rule): boolean {
  return level !== 'privileged';
}

function rulesIn({ world }: Subject, { metadata }: KubeObject): ModeRule[] {
  return rulesOf(objectNamed(world.kernel.state, `namespace/${metadata.namespace}`));
}

function rulesOf(namespace: KubeObject | undefined): ModeRule[] {
  const labels = namespace?.metadata.labels ?? {};
  return MODES.flatMap((mode) => {
    const level = LEVELS.find((each) => each === labels[LABEL + mode]);
    return level ? { mode, level, version: labels[`${LABEL}${mode}-version`] ?? 'latest' } : [];
  });
}

function meets({ metadata, spec }: Template, rule: Rule): boolean {
  const checked: CheckedPod = { annotations: metadata?.annotations ?? {}, spec };
  return violations(checked, rule).length === 0;
}

/** A level is checked in the version that the namespace has pinned for it. */
function levelOf(pod: Template, rules: readonly Rule[]): Detail {
  const isMet = (level: Rule['level']) =>
    meets(pod, rules.find((rule) => rule.level === level) ?? { level, version: 'latest' });
  const health = rules.every((rule) => meets(pod, rule)) ? 'good' : 'warning';
  const name = LEVELS.findLast(isMet) ?? 'privileged';
  return { kind: 'rule', name, value: '', health: rules.length > 0 ? health : undefined };
}

/** Of several containers, one that runs as root matters most. */
function userOf({ language, world }: Subject, pod: Pod): Detail[] {
  const users = runningContainersOf(world.kernel.state, pod).map(({ user }) => user?.uid ?? 0);
  if (users.length === 0) return [];
  const [words, lowest] = [securityWords[language], Math.min(...users)];
  return [remark(lowest === 0 ? words.asRoot : words.asUser(lowest))];
}
