/** What the routines of one picture share: the cluster's objects, the lesson's goals, what may be told, and what is lit so far. */

import { checkPassive } from '../../../../lessons/goals/goals.ts';
import { isPassive, type Predicate } from '../../../../lessons/task/goal.ts';
import { objectsOf, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type * as Api from '../../../../sim/k8s/api/types.ts';
import type { Focus } from '../../scene/focus.ts';
import type { Language } from '../../text/language.ts';
import { subjectId } from '../../xray/subjects.ts';
import { type Card, isTrouble, type State, unrevealed } from '../panorama.ts';
import { emptySubject, type Subject } from '../subject.ts';
import { type Words, wordsIn } from '../words.ts';

export interface PictureContext {
  readonly world: World;
  /** The routines add to it. */
  readonly subject: Subject;
  readonly words: Words;
  readonly isSecret: boolean;
  /** The namespace in which the learner works, if the lesson names one. */
  readonly home: string | undefined;
  /** The learner builds what the picture lists: it shows what exists, and what does not exist yet is no fault. */
  readonly isBuilding: boolean;
  readonly goals: readonly ShownGoal[];
  /** The goals that the picture shows already. Each of the others adds its own entries. */
  readonly drawn: Set<ShownGoal>;
  all<Kind extends keyof Kinds>(kind: Kind, namespace?: string): readonly Kinds[Kind][];
}

export interface ShownGoal<Of extends Predicate = Predicate> {
  readonly predicate: Of;
  /** Undefined until the goal's request has been sent. */
  readonly isMet: boolean | undefined;
  /** Why its request failed, in English. */
  readonly detail: string;
  /** The goal is open, although its predicate may hold: there are further conditions, or a weak fix. */
  readonly isOpen: boolean;
}

interface Kinds {
  ClusterRole: Api.RoleObject;
  ClusterRoleBinding: Api.RoleBindingObject;
  CronJob: Api.CronJob;
  DaemonSet: Api.DaemonSet;
  Deployment: Api.Deployment;
  EndpointSlice: Api.EndpointSlice;
  Ingress: Api.Ingress;
  Job: Api.Job;
  NetworkPolicy: Api.NetworkPolicy;
  Node: Api.Node;
  PersistentVolume: Api.PersistentVolume;
  PersistentVolumeClaim: Api.PersistentVolumeClaim;
  Pod: Api.Pod;
  ReplicaSet: Api.ReplicaSet;
  Role: Api.RoleObject;
  RoleBinding: Api.RoleBindingObject;
  Secret: Api.Secret;
  Service: Api.Service;
  StatefulSet: Api.StatefulSet;
}

const aboutObjects: readonly Predicate['kind'][] = ['exists', 'like', 'log', 'object', 'podsReady', 'release'];

export function pictureContextOf(world: World, { goals, isSecret, lesson }: Focus, language: Language): PictureContext {
  const lists = new Map<string, readonly Api.KubeObject[]>();
  const isBuilding = lesson.mode === 'learn' && lesson.picture.length > 0;
  const shown = Object.entries(lesson.goals).filter(
    ([, { predicate }]) => !isBuilding || !aboutObjects.includes(predicate.kind),
  );
  return {
    world,
    subject: emptySubject(),
    isBuilding,
    words: wordsIn[language],
    isSecret,
    home: lesson.namespace,
    drawn: new Set(),
    goals: shown.map(([id, { predicate, and = [] }]): ShownGoal => {
      const { since, wasOpen = false, detail, reason } = goals[id] ?? {};
      const isKeptOpen = reason !== undefined;
      const hasFailed = since === undefined && wasOpen;
      if (!isPassive(predicate)) {
        const isMet = since !== undefined || isKeptOpen || (hasFailed ? false : undefined);
        return { predicate, isMet, detail: detail?.en ?? '', isOpen: isKeptOpen || (hasFailed && and.length > 0) };
      }
      const isMet = checkPassive(world, predicate).met;
      const lacksMore = and.some((each) => (isPassive(each) ? !checkPassive(world, each).met : hasFailed));
      return { predicate, isMet, detail: '', isOpen: !isMet || isKeptOpen || lacksMore };
    }),
    all<Kind extends keyof Kinds>(kind: Kind, namespace?: string) {
      const key = `${kind}/${namespace}`;
      const list = lists.get(key) ?? objectsOf(world.kernel.state, kind, namespace);
      lists.set(key, list);
      return list.filter((object): object is Kinds[Kind] => object.kind === kind);
    },
  };
}

type PredicateOf<Kind> = Extract<Predicate, { kind: Kind }>;

/** The goals of this kind that `isAbout` accepts. They count as drawn from now on. */
export function take<Kind extends Predicate['kind']>(
  context: PictureContext,
  kind: Kind,
  isAbout: (predicate: PredicateOf<Kind>) => boolean = () => true,
): ShownGoal<PredicateOf<Kind>>[] {
  const taken = context.goals
    .filter((goal): goal is ShownGoal<PredicateOf<Kind>> => goal.predicate.kind === kind)
    .filter(({ predicate }) => isAbout(predicate));
  for (const goal of taken) context.drawn.add(goal);
  return taken;
}

export const isUnmet = ({ isMet }: ShownGoal): boolean => isMet === false;
export const good = (word: string): State => ({ health: 'good', word });
export const warning = (word: string): State => ({ health: 'warning', word });
export const broken = (word: string): State => ({ health: 'broken', word });
export const off = (word: string): State => ({ health: 'off', word });
export const absent = ({ isBuilding, words }: PictureContext): State => (isBuilding ? off : broken)(words.missing);

/** The first state that is a trouble, else the first that says anything. */
export function worstOf(...states: readonly (State | false | undefined)[]): State {
  const revealed = states.filter((state): state is State => !!state && state.health !== 'unrevealed');
  return revealed.find(isTrouble) ?? revealed[0] ?? unrevealed;
}

/** A card without a state. */
export function card(shape: Card['shape'], kind: string, name: string, rest: Partial<Card> = {}): Card {
  return { key: `${kind} ${name}`, shape, kind, name, detail: '', isLit: true, ...unrevealed, ...rest };
}

/** Gives each card but the last an arrow to the next, unless it has one. */
export function linked(cards: readonly Card[]): Card[] {
  return cards.map((each, index) => ({
    ...each,
    link: index < cards.length - 1 ? (each.link ?? 'unrevealed') : undefined,
  }));
}

export function named<Item extends Api.KubeObject>(objects: readonly Item[], name: unknown): Item | undefined {
  return objects.find(({ metadata }) => metadata.name === name);
}

/** `deploy/web` → `deployment/default/web`, the same for every way to name an object. */
export function fullTarget(target: string): string {
  const { kind, namespace, name } = partsOfTarget(target);
  return `${findKind(kind)?.singular ?? kind.toLowerCase()}/${namespace}/${name}`;
}

export function targetOf({ kind, metadata }: Api.KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.namespace ?? 'default'}/${metadata.name}`;
}

/** The X-ray does not open custom resources. */
export function idOf(object: Api.KubeObject): string | undefined {
  const kind = findKind(object.kind);
  return kind?.apiVersion === object.apiVersion ? subjectId(kind, object) : undefined;
}

/** The value at `spec.rules.0.name`, in an object of any shape. */
export function valueAt(object: unknown, path: string): unknown {
  const step = (value: unknown, key: string): unknown =>
    typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
  return path.split('.').reduce(step, object);
}

export function textAt(object: unknown, path: string): string {
  const value = valueAt(object, path);
  return value === undefined || typeof value === 'object' ? '' : String(value);
}

/** A map of texts as `app=web,env=prod`. */
export function pairsAt(object: unknown, path: string): string {
  return Object.entries(valueAt(object, path) ?? {})
    .map((pair) => pair.join('='))
    .join(',');
}

export function listAt(object: unknown, path: string): readonly unknown[] {
  const value = valueAt(object, path);
  return Array.isArray(value) ? value : [];
}
