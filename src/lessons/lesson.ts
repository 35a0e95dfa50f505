/** Data types of a lesson: `lesson.yaml` and its texts. */
import type { Fault, World } from '../sim/cluster/world.ts';
import type { Rulings } from './short-cuts/rules.ts';
import { commandsIn } from './texts/commands-in.ts';
import { termsIn } from './texts/terms.ts';

/** The built-in chapters. A pack may name others. */
export const TRACKS = [
  'basics',
  'tour',
  'talk',
  'by-hand',
  'etcd',
  'kubelet',
  'proxy',
  'apiserver',
  'scheduler',
  'controllers',
  'network',
  'storage',
  'addons',
  'nodes',
  'packaging',
  'incidents',
] as const;

export const MODES = ['learn', 'worked', 'faded', 'fix', 'symptom', 'incident'] as const;
export type Mode = (typeof MODES)[number];

export const LANGUAGES = ['en', 'es'] as const;
export type LessonLanguage = (typeof LANGUAGES)[number];

export interface Lesson {
  readonly id: string;
  readonly track: string;
  /** 1…3 */
  readonly level: number;
  readonly minutes: number;
  readonly prerequisites: readonly string[];
  readonly concepts: readonly string[];
  /** Ids of the skills that it trains. */
  readonly skills: readonly string[];
  readonly teaches: Vocabulary;
  /** What it uses without explaining it. */
  readonly needs: Vocabulary;
  readonly certs: readonly string[];
  readonly mode: Mode;
  readonly sources: readonly string[];
  readonly world: LessonWorld;
  /** What the picture shows, such as `service/web` or `etcd`; if empty, it follows from the goals. */
  readonly picture: readonly string[];
  /** Of an incident: the one that kubectl uses, which the picture need not repeat. */
  readonly namespace?: string;
  /** A pod whose log has a line for each request that it sends, or `laptop` in an incident; the screen shows them as a strip. */
  readonly requests?: string | undefined;
  /** The short version, see short-version.ts. */
  readonly short?: { readonly minutes: number; readonly steps: readonly string[] } | undefined;
  /** Recent changes, as an on-call engineer would be told. */
  readonly changeLog: readonly Readonly<Record<LessonLanguage, string>>[];
  readonly steps: readonly Step[];
  readonly goals: Readonly<Record<string, Goal>>;
  readonly forbid: readonly Forbidden[];
  readonly shortCuts?: Rulings | undefined;
  readonly hints: readonly Hint[];
  /** Each solution is a list of commands, as a learner types them. */
  readonly solutions: readonly (readonly string[])[];
  readonly weak: readonly WeakFix[];
  readonly decoys: readonly (readonly string[])[];
  readonly presenter: PresenterSettings;
  /** Folder it was loaded from. */
  readonly folder: string;
  /** It comes from a folder that the user named. */
  readonly isFromPack?: boolean;
  readonly texts: Readonly<Record<LessonLanguage, LessonText>>;
}

export interface PresenterSettings {
  readonly notes: boolean;
  /** The steps that begin the parts of a talk. */
  readonly checkpoints: readonly string[];
  /** Every part works from the lesson's start, so a jump restores the start. */
  readonly freshParts?: boolean | undefined;
  /** What the last slide offers the room. */
  readonly encore?: 'incident' | undefined;
}

export interface Vocabulary {
  /** A program with its verb or flag: `kubectl edit`, `kubectl -l`, `ssh`. */
  readonly commands: readonly string[];
  /** Terms of the glossary, by their English names. */
  readonly terms: readonly string[];
}

export interface LessonWorld {
  readonly cluster: string;
  /** Id of the lesson whose world this one includes. */
  readonly after?: string | undefined;
  readonly seed: number;
  /** Wall-clock time when the manifests are applied, see story-clock.ts. */
  readonly clock?: string | undefined;
  /** Contents of the manifest files, in order. */
  readonly manifests: readonly { readonly name: string; readonly text: string }[];
  /** Files on the learner's laptop: name → text. */
  readonly files: Readonly<Record<string, string>>;
  /** Virtual seconds to wait before the timeline starts, and again after its last entry before the lesson opens. */
  readonly settleSeconds: number;
  readonly timeline: readonly TimelineEntry[];
}

export interface TimelineEntry {
  /** Seconds after the manifests have settled. */
  readonly atSeconds: number;
  /** Wall-clock time of the entry; the machines are suspended until then. */
  readonly clock?: string | undefined;
  readonly fault?: Fault | undefined;
  /** Alternative to `fault`: a command, run on the laptop. */
  readonly run?: string | undefined;
}

export interface Step {
  readonly id: string;
  readonly show: readonly string[];
  readonly ask?: Question | undefined;
  /** Goals that must be met before the step counts as done. */
  readonly goals: readonly string[];
  /** Objects and rollouts that its commands create and later steps need. */
  readonly creates: readonly string[];
  /** Commands that meet its goals after the earlier steps. With it, each step with goals is a task of its own, see tasks.ts. */
  readonly solution?: readonly string[] | undefined;
  readonly decoys?: readonly (readonly string[])[] | undefined;
  /** For this task, they override the lesson's. */
  readonly shortCuts?: Rulings | undefined;
  /** The steps since the previous task give only the symptom of this one. */
  readonly symptomOnly?: boolean | undefined;
  /** Replaces the lesson's picture from this step on. */
  readonly picture?: readonly string[] | undefined;
  /** A presenter runs its commands unseen. */
  readonly offstage?: boolean | undefined;
  /** After its commands, a presenter lets time run until this holds. */
  readonly waitFor?: Goal | undefined;
}

export interface Question {
  readonly options: readonly string[];
  readonly answer: string;
  /** Step that shows the actual outcome. */
  readonly observeAt: string | undefined;
  /**
   * Texts that real commands print in the broken cluster and that support the answer. With evidence the question is a hypothesis ("what do
   * you suspect, and what did you see?"), without it a prediction.
   */
  readonly evidence: readonly string[];
  /** For a prediction: output that shows the outcome. The verdict waits for one of these lines. */
  readonly shownBy: readonly string[];
  /** For a prediction about a repair: what holds if the learner's repair put it to the test. Otherwise there is no verdict. */
  readonly testedBy?: readonly HintCondition[] | undefined;
  /** Other options that count as right if the learner has already seen one of these lines. */
  readonly also: readonly { readonly answer: string; readonly evidence: readonly string[] }[];
}

/** An observable outcome. */
export interface Goal {
  readonly predicate: Predicate;
  /** What else must hold for the goal's sentence to be true. */
  readonly and?: readonly Predicate[] | undefined;
  readonly stableForSeconds: number;
}

export type Predicate =
  /** An HTTP request from a pod or host returns this status, and a page with this text if given; 0 = no answer. */
  | {
      readonly kind: 'reach';
      readonly from: string;
      readonly to: string;
      readonly status: number;
      readonly says?: string | undefined;
    }
  /** About this share of the requests returns a page with this text. */
  | {
      readonly kind: 'share';
      readonly from: string;
      readonly to: string;
      readonly says: string;
      readonly percent: number;
    }
  /** This many pods match the selector and are Ready, on at least this many `nodes`. */
  | {
      readonly kind: 'podsReady';
      readonly namespace: string;
      readonly selector: string;
      readonly count: number;
      readonly nodes?: number | undefined;
      /** Only pods that belong to a controller count. */
      readonly owned?: boolean | undefined;
      /** Only pods of this controller count: `deployment/web`. */
      readonly of?: string | undefined;
      /** Only pods count in which a container's command, or without one its image, contains this text. */
      readonly runs?: string | undefined;
      /** Only pods count in which a readiness probe contains this text. */
      readonly probe?: string | undefined;
    }
  | { readonly kind: 'nodesReady'; readonly count: number }
  /** A field of an object is this text, or with `isPart` contains it. `target`: `deployment/web`; `path`: `spec.ports[name=http].port`. */
  | {
      readonly kind: 'object';
      readonly target: string;
      readonly path: string;
      readonly equals: string;
      readonly isPart?: boolean;
    }
  | { readonly kind: 'exists'; readonly target: string }
  /** The object matches this part of a manifest, see object-pattern.ts; with `ready` it, or all of its pods, are also Ready. */
  | { readonly kind: 'like'; readonly target: string; readonly pattern: unknown; readonly ready: boolean }
  /** The objects of a kind that match the selector and the pattern `where` have exactly these names, or are this many. */
  | {
      readonly kind: 'objects';
      readonly type: string;
      readonly namespace: string;
      readonly selector: string;
      readonly where: unknown;
      readonly names?: readonly string[] | undefined;
      readonly count?: number | undefined;
    }
  /** The Service has ready endpoints, and each is a pod of one of these controllers. */
  | { readonly kind: 'endpoints'; readonly target: string; readonly of: readonly string[] }
  /** RBAC allows the user nothing beyond these grants and what everyone may do; with `isExact` also all of them. */
  | {
      readonly kind: 'rights';
      readonly as: string;
      readonly groups: readonly string[];
      readonly grants: readonly Grant[];
      readonly isExact: boolean;
      /** If not empty, rights to other resources do not matter. */
      readonly about: readonly string[];
    }
  /** A file is a valid manifest in which the target matches the pattern; with `applied` the live object agrees with it. */
  | {
      readonly kind: 'manifest';
      readonly host: string;
      readonly path: string;
      readonly target: string;
      readonly pattern: unknown;
      readonly applied: boolean;
      readonly lacks?: string | undefined;
    }
  /** A file holds exactly these words; with `areNames` in any order, and with or without `kind/` before each. */
  | {
      readonly kind: 'answer';
      readonly host: string;
      readonly path: string;
      readonly words: readonly string[];
      readonly areNames: boolean;
    }
  /** This script ends with status 0 on the laptop, in a copy of the cluster. */
  | { readonly kind: 'succeeds'; readonly script: string }
  /** This many etcd members agree on a leader and have applied the same entries. */
  | { readonly kind: 'etcdHealthy'; readonly members: number }
  /** This machine's etcd member is the leader, or is not. */
  | { readonly kind: 'etcdLeader'; readonly machine: string; readonly leads: boolean }
  /** This many members of an etcd cluster started by the learner run as this systemd unit and have a leader. */
  | { readonly kind: 'etcdUnit'; readonly unit: string; readonly members: number }
  /** Value of a key in one member's store; '' = the key does not exist. */
  | { readonly kind: 'etcdKey'; readonly machine: string; readonly key: string; readonly equals: string }
  /** All values below a key in the cluster's etcd are encrypted with this prefix, and there is at least one. */
  | { readonly kind: 'encrypted'; readonly keys: string; readonly prefix: string }
  /** On this node, host-local has reserved the address of each pod, and no other. */
  | { readonly kind: 'reservations'; readonly host: string }
  /** Status of the newest revision of a Helm release. */
  | { readonly kind: 'release'; readonly name: string; readonly namespace: string; readonly status: string }
  /** A file on a machine has one text outside its comments, and `lacks` another anywhere. */
  | {
      readonly kind: 'file';
      readonly host: string;
      readonly path: string;
      readonly has: string;
      readonly lacks?: string | undefined;
    }
  /** The log of a container, as `kubectl logs` shows it, contains this text. `pods`: how its pod's name begins. */
  | {
      readonly kind: 'log';
      readonly pods: string;
      readonly has: string;
      /** Only running containers count, and only lines of the last so many seconds. */
      readonly withinSeconds?: number | undefined;
    }
  /** The disk at this path has this much free space. */
  | { readonly kind: 'room'; readonly host: string; readonly path: string; readonly kilobytes: number }
  /** Number of containers that actually run on the nodes, or on one `host`, for pods with this name prefix. */
  | { readonly kind: 'containers'; readonly pods: string; readonly host: string | undefined; readonly count: number }
  /** A process exists, in this state if given. */
  | { readonly kind: 'process'; readonly process: string; readonly state: string | undefined }
  /** RBAC allows or forbids a request. */
  | {
      readonly kind: 'canI';
      readonly as: string;
      readonly verb: string;
      readonly resource: string;
      readonly namespace: string;
      readonly allowed: boolean;
    }
  /** A write through the API server succeeds. */
  | { readonly kind: 'apiWritable' }
  /** The API server answers a GET request for this path. */
  | { readonly kind: 'answers'; readonly path: string }
  /** A check of an incident, which no lesson file can name. It must not change the world. */
  | {
      readonly kind: 'judged';
      judge(world: World): Promise<{ readonly met: boolean; readonly detail: Record<LessonLanguage, string> }>;
    };

export type PredicateOf<Kind extends Predicate['kind']> = Extract<Predicate, { kind: Kind }>;

/** Each of these verbs on each of these resources. An empty namespace is the whole cluster; no names are all objects. */
export interface Grant {
  readonly namespace: string;
  readonly verbs: readonly string[];
  readonly resources: readonly string[];
  readonly names: readonly string[];
}

/** Predicates that only read the state; the others send requests. */
export const PASSIVE = [
  'podsReady',
  'nodesReady',
  'object',
  'exists',
  'like',
  'objects',
  'endpoints',
  'rights',
  'manifest',
  'answer',
  'release',
  'etcdHealthy',
  'etcdLeader',
  'etcdUnit',
  'etcdKey',
  'encrypted',
  'reservations',
  'containers',
  'process',
  'file',
  'log',
  'room',
] as const;
export type PassivePredicate = Extract<Predicate, { kind: (typeof PASSIVE)[number] }>;

export function isPassive(predicate: Predicate): predicate is PassivePredicate {
  return PASSIVE.some((kind) => kind === predicate.kind);
}

/** A fix that works but that an engineer would not leave in place. It counts as solved, with a remark, unless it keeps a goal open. */
export interface WeakFix {
  /** Key of the remark: heading `weak <say>` in the texts. */
  readonly say: string;
  /** Conditions that all hold after this fix, but not after a good solution. */
  readonly when: readonly WeakCondition[];
  /** The goal whose sentence stays false after this fix. The remark is then shown as the reason. */
  readonly keepsOpen?: string | undefined;
  /** Commands of this fix. */
  readonly run: readonly string[];
}

export type WeakCondition = HintCondition | { readonly kind: 'tried'; readonly predicate: Predicate };

/** A shortcut that avoids the actual problem. */
export type Forbidden =
  | { readonly kind: 'deleted'; readonly target: string }
  /** Pods of this namespace were orphaned from their controller. */
  | { readonly kind: 'orphans'; readonly namespace: string }
  | {
      readonly kind: 'canI';
      readonly as: string;
      readonly verb: string;
      readonly resource: string;
      readonly namespace: string;
    };

export interface Hint {
  /** With conditions: shown first, but only while all of them hold. Without: part of the regular sequence. */
  readonly when: readonly HintCondition[];
  /** Key of the hint: heading `hint <say>` in the texts. */
  readonly say: string;
  /** The goals that it is about: it is not given while all of them hold. */
  readonly goals?: readonly string[] | undefined;
  /** It is not given once all of these hold, because its fault is then repaired. */
  readonly until?: readonly HintCondition[] | undefined;
  /** Shown as soon as its conditions hold, without being requested; does not count as help. */
  readonly unasked: boolean;
}

export type HintCondition =
  /** The learner has not run a command with this text. */
  | { readonly kind: 'notRun'; readonly text: string }
  | { readonly kind: 'run'; readonly text: string }
  | { readonly kind: 'goal'; readonly goal: string; readonly met: boolean }
  /** A predicate holds in the cluster, or does not. */
  | { readonly kind: 'world'; readonly predicate: PassivePredicate; readonly met: boolean };

/** The data of a lesson that lists show and search. */
export interface LessonHead
  extends Pick<
    Lesson,
    'id' | 'track' | 'level' | 'minutes' | 'certs' | 'concepts' | 'skills' | 'mode' | 'sources' | 'isFromPack'
  > {
  /** The commands of its texts and solutions, for searches. */
  readonly commands: readonly string[];
  /** The glossary's terms in its steps, by their English names. */
  readonly glossaryTerms: readonly string[];
  /** A name or a cluster file, as in `world.cluster`. */
  readonly cluster: string;
  readonly texts: Readonly<Record<LessonLanguage, Pick<LessonText, 'title' | 'subject' | 'summary'>>>;
}

/** The rest of a lesson. */
export interface LessonBody extends Omit<Lesson, keyof LessonHead> {
  readonly texts: Readonly<Record<LessonLanguage, Omit<LessonText, 'title' | 'subject' | 'summary'>>>;
}

export function headOf(lesson: Lesson): LessonHead {
  const { id, track, level, minutes, certs, concepts, skills, mode, sources, solutions, texts } = lesson;
  const ofList = ({ title, subject, summary }: LessonText) => ({ title, subject, summary });
  const shown = Object.values(texts.en.steps).flatMap(commandsIn);
  const commands = new Set(
    [...shown, ...solutions.flat(), ...lesson.steps.flatMap(({ solution = [] }) => solution)].map(withoutArguments),
  );
  return {
    ...{ id, track, level, minutes, certs, concepts, skills, mode, sources, commands: [...commands] },
    cluster: lesson.world.cluster,
    ...(lesson.isFromPack && { isFromPack: true }),
    glossaryTerms: [...new Set(Object.values(texts.en.steps).flatMap(termsIn))],
    texts: { en: ofList(texts.en), es: ofList(texts.es) },
  };
}

/** `kubectl get pods -o wide` → `kubectl get pods` */
function withoutArguments(line: string): string {
  return /^[a-z][\w.-]*(?: [a-z][a-z-]*){0,2}(?= |$)/.exec(line)?.[0] ?? '';
}

/** Splits a lesson into the data for lists and the rest; `joinLesson` reverses it. */
export function splitLesson(lesson: Lesson): [LessonHead, LessonBody] {
  const {
    id: _id,
    track: _track,
    level: _level,
    minutes: _minutes,
    certs: _certs,
    skills: _skills,
    ...others
  } = lesson;
  const { concepts: _concepts, mode: _mode, sources: _sources, isFromPack: _isFromPack, texts, ...body } = others;
  const rest = ({ title: _title, subject: _subject, summary: _summary, ...words }: LessonText) => words;
  return [headOf(lesson), { ...body, texts: { en: rest(texts.en), es: rest(texts.es) } }];
}

export function joinLesson(
  { commands: _commands, glossaryTerms: _terms, cluster: _cluster, ...head }: LessonHead,
  { texts: { en, es }, ...body }: LessonBody,
): Lesson {
  return { ...head, ...body, texts: { en: { ...head.texts.en, ...en }, es: { ...head.texts.es, ...es } } };
}

/** The texts of a lesson in one language. */
export interface LessonText {
  readonly title: string;
  /** What it teaches, in plain words: the area, not the cause. */
  readonly subject: string;
  readonly summary: string;
  /** Shown when it is solved, Markdown: one sentence to keep, and the command that failed before. Empty if the author wrote none. */
  readonly success: string;
  /** Markdown by step id. */
  readonly steps: Readonly<Record<string, string>>;
  /** Texts of the options, by `<step>/<option>`. */
  readonly options: Readonly<Record<string, string>>;
  readonly hints: Readonly<Record<string, string>>;
  readonly goals: Readonly<Record<string, string>>;
  /** Remarks on weak fixes. */
  readonly weak: Readonly<Record<string, string>>;
  /** Speaker notes by step id. */
  readonly notes: Readonly<Record<string, string>>;
}
