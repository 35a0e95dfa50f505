/**
 * Derives from a lesson's data whether it can run on a real cluster, and what has to be done there. It can if its fault, its solution and its
 * goals lie in API objects of one namespace.
 */

import { dump } from 'js-yaml';
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { SMALL } from '../../../sim/cluster/spec/named-clusters.ts';
import { parseClusterSpec } from '../../../sim/cluster/spec/parse.ts';
import { kindOf } from '../../../sim/k8s/api/kinds.ts';
import { KubectlError } from '../../../sim/k8s/kubectl/errors.ts';
import { parseManifests } from '../../../sim/k8s/kubectl/manifest.ts';
import { at, record, text } from '../../../sim/lib/fields.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import type { WrittenLesson } from '../../format/lesson/lesson.ts';
import { standaloneTask } from '../../format/lesson/tasks.ts';
import type { Forbidden, Predicate } from '../../format/task/goal.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import { isContainedChange, isContainedKind, isReading, type Scope, simulatedCommandIn, wordsOf } from './commands.ts';
import { renamed } from './renamed.ts';
import { hasContainedRights, isHarmlessLabel, withPodSecurity } from './rights.ts';

/** Why a lesson needs the simulation. */
export type Obstacle = 'machines' | 'cluster' | 'outside' | 'nodes' | 'script' | 'images' | 'goals' | 'sequence';

export interface RealLesson {
  /** With the new namespace in its goals, commands and texts. */
  readonly lesson: WrittenLesson;
  readonly namespace: string;
  /** The labels of the lesson's own Namespace object, and the labels with which the cluster enforces Pod Security. */
  readonly namespaceLabels: Readonly<Record<string, unknown>>;
  /** The manifests and the learner's files: name → text. */
  readonly files: Readonly<Record<string, string>>;
  /** Every object in them: `Deployment/web`. */
  readonly objects: readonly string[];
  /** Arguments of kubectl that create the objects and the fault, in order. */
  readonly steps: readonly (readonly string[])[];
}

/** Fields and values that reach out of the namespace, or that would keep it from being deleted. */
const OUTSIDE =
  /\b(host(Path|Network|PID|IPC|Port)|privileged|finalizers|LoadBalancer|NodePort|externalIPs|priorityClassName|volumeClaimTemplates)\b/i;
/** In a patch, where the whole pod is not known: fields that `baseline` restricts. */
const SECURITY = /capabilities|procMount|sysctls|seLinux|appArmor|seccomp|hostProcess/i;
/** Fields whose effect depends on the number and names of the nodes. */
const NODE_BOUND = /\b(nodeName|nodeSelector|nodeAffinity|podAntiAffinity|topologySpreadConstraints)\b/;
/** Registries that exist only in the simulation. */
const MADE_UP_IMAGE = /\bimage"?: *"?[\w.]*\bexample(\.\w+)?\//;

/** @param namespace  a new name for the lesson's namespace */
export function realLessonOf(given: WrittenLesson, namespace: string): RealLesson | Obstacle {
  if (!standaloneTask(given)) return 'sequence';
  const { cluster, timeline } = given.world;
  const solution = given.solutions[0] ?? [];
  const needsMachines = [...timeline.map(({ run = '' }) => run), ...solution].some((line) =>
    /\b(ssh|cloud) /.test(line),
  );
  if (needsMachines || timeline.some(({ fault }) => fault !== undefined)) return 'machines';
  if (!isPlainCluster(cluster)) return 'cluster';
  const own = documentsOf(given)?.find((object) => text(object, 'kind') === 'Namespace');
  const lesson = renamed(given, text(own, 'metadata', 'name') || 'default', namespace);
  const documents = documentsOf(lesson);
  if (documents === undefined) return 'script';
  const created = documents.filter((object) => text(object, 'kind') !== 'Namespace');
  const files = Object.fromEntries(filesOf(lesson).map(([name, content]) => [name, withoutNamespace(content)]));
  const scope = { namespace, files: Object.keys(files) };
  const commands = lesson.world.timeline.flatMap(({ run }) => (run === undefined ? [] : [wordsOf(run)]));
  const changes = commands.filter((words): words is string[] => words !== undefined && !isReading(words));
  // Parsed, so that no spelling hides a field.
  const content = JSON.stringify([created, changes]).replace(/\\\\u([\da-f]{4})/gi, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  if (documents.length - created.length > 1 || !created.every((object) => isContained(object, namespace)))
    return 'outside';
  const labels = record(own, 'metadata', 'labels');
  if (!Object.keys(labels).every(isHarmlessLabel)) return 'outside';
  if (commands.includes(undefined) || changes.some(([program]) => program !== 'kubectl')) return 'script';
  if (OUTSIDE.test(content) || !changes.every((words) => isContainedChange(words, scope))) return 'outside';
  if (changes.some((words) => SECURITY.test(words.join(' ')))) return 'outside';
  if (NODE_BOUND.test(content)) return 'nodes';
  if (!shownCommands(lesson).every((line) => staysInside(line, scope))) return 'outside';
  if (MADE_UP_IMAGE.test(content)) return 'images';
  if (!hasRealGoals(lesson, namespace)) return 'goals';
  const applied = lesson.world.manifests
    .filter(({ name }) => files[name] !== '')
    .map(({ name }) => ['apply', '-f', name]);
  return {
    lesson: withObservableConditions(lesson, namespace),
    namespace,
    namespaceLabels: withPodSecurity(labels),
    files,
    objects: [...new Set(created.map((object) => `${text(object, 'kind')}/${text(object, 'metadata', 'name')}`))],
    steps: [...applied, ...changes.map((words) => words.slice(1))],
  };
}

/** Whether the lesson's cluster has only parts that every real cluster has. The number of workers does not count. */
function isPlainCluster(cluster: string): boolean {
  const parsed = parseClusterSpec(cluster);
  const shape = (spec: object) => dump({ ...spec, name: '', workers: 0 }, { sortKeys: true, noRefs: true });
  return parsed.ok && shape(parsed.spec) === shape(SMALL);
}

function filesOf({ world }: WrittenLesson): (readonly [name: string, content: string])[] {
  return [...Object.entries(world.files), ...world.manifests.map(({ name, text }) => [name, text] as const)];
}

/** The objects in all files; undefined if a file is no manifest, or does not lie directly in the learner's folder. */
function documentsOf(lesson: WrittenLesson): readonly unknown[] | undefined {
  if (!filesOf(lesson).every(([name]) => /^\w[\w.-]*$/.test(name))) return undefined;
  try {
    const documents = filesOf(lesson).flatMap(([, content]) => documentsIn(content));
    return documents.every((object) => text(object, 'metadata', 'name') !== '') ? documents : undefined;
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return undefined;
  }
}

/** Reads as kubectl does, so that no merge key hides a field. @throws if it is no manifest */
function documentsIn(content: string): unknown[] {
  return parseManifests(content, '').map(({ object }) => object);
}

/** The tutor creates the namespace itself. Other files keep their text, because learners edit them. */
function withoutNamespace(content: string): string {
  const documents = documentsIn(content);
  const others = documents.filter((object) => text(object, 'kind') !== 'Namespace');
  return others.length === documents.length ? content : others.map((object) => dump(object)).join('---\n');
}

function isContained(object: unknown, namespace: string): boolean {
  const kind = kindOf(text(object, 'apiVersion'), text(object, 'kind'));
  return (
    isRecord(object) &&
    !('items' in object) &&
    kind !== undefined &&
    isContainedKind(kind.plural) &&
    (at(object, 'metadata', 'namespace') ?? namespace) === namespace &&
    hasContainedRights(object, namespace)
  );
}

/** The commands that the texts and the first solution suggest to the learner. */
function shownCommands({ texts, solutions }: WrittenLesson): string[] {
  const pages = Object.values(texts).flatMap(({ steps, hints }) => [...Object.values(steps), ...Object.values(hints)]);
  return [
    ...pages.flatMap(commandsIn).filter((line) => simulatedCommandIn(line) === undefined),
    ...(solutions[0] ?? []),
  ];
}

/** Whether each kubectl in a line only reads, works inside a pod, or makes a contained change. */
function staysInside(line: string, scope: Scope): boolean {
  const calls = Array.from(
    line.matchAll(/\bkubectl (?:'[^']*'|"[^"]*"|[^|;&)<>'"])*/g),
    ([call]) => wordsOf(call) ?? call.trim().split(/ +/),
  );
  const isInPod = (words: readonly string[]) => words[1] === 'exec' && !words.includes('kube-system');
  return (
    simulatedCommandIn(line) === undefined &&
    !/\bhelm /.test(line) &&
    calls.every((words) => isReading(words) || isInPod(words) || isContainedChange(words, scope))
  );
}

function hasRealGoals({ goals, forbid }: WrittenLesson, namespace: string): boolean {
  const conditions = [...Object.values(goals).map(({ predicate }) => predicate), ...forbid];
  return Object.keys(goals).length > 0 && conditions.every((condition) => isObservable(condition, namespace));
}

/** Leaves out the further conditions of goals, and the weak fixes, that kubectl cannot check. */
function withObservableConditions(lesson: WrittenLesson, namespace: string): WrittenLesson {
  const canSee = (predicate: Predicate) => isObservable(predicate, namespace);
  const goals = Object.entries(lesson.goals).map(([id, goal]) => [id, { ...goal, and: goal.and?.filter(canSee) }]);
  const weak = lesson.weak.filter(({ when }) => when.every((each) => !('predicate' in each) || canSee(each.predicate)));
  return { ...lesson, goals: Object.fromEntries(goals), weak };
}

/** Whether kubectl can check it from what lies in the namespace. */
export function isObservable(condition: Predicate | Forbidden, namespace: string): boolean {
  const isOwn = (target: string) => {
    const { kind, namespace: own } = partsOfTarget(target);
    return isContainedKind(kind) && own === namespace;
  };
  switch (condition.kind) {
    case 'podsReady':
      return condition.namespace === namespace && (condition.nodes ?? 0) <= 1;
    case 'orphans':
      return condition.namespace === namespace;
    case 'object':
    case 'exists':
    case 'like':
    case 'endpoints':
    case 'deleted':
      return isOwn(condition.target);
    case 'objects':
      return isContainedKind(condition.type) && condition.namespace === namespace;
    case 'rights':
      return condition.grants.every((grant) => grant.namespace === namespace);
    case 'reach':
      return isOwn(condition.from) && /^http:\/\/[a-z][a-z\d-]*(:\d+)?(\/|$)/.test(condition.to);
    case 'log':
      return condition.pods.startsWith(`${namespace}/`);
    default:
      return condition.kind === 'canI';
  }
}
