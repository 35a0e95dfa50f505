/** Data types of incidents: the catalogue, a draft that is drawn from it, and the proved incident. All of them are plain data. */

import type { YamlPlace } from '../../sim/lib/schema/yaml-position.ts';
import type { Mark } from '../format/task/mark.ts';
import type { CauseRulings } from '../format/task/rulings.ts';
import type { Change } from '../format/task/task.ts';
import type { Choices } from '../format/task/values.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { LoggedChange } from '../texts/logged-change.ts';
import type { Demand } from './failure.ts';
import type { Area, IncidentPlan } from './plan.ts';

export interface Catalogue {
  readonly systems: readonly System[];
  readonly causes: readonly Cause[];
  readonly innocent: readonly InnocentChange[];
  /** Of the systems from packs, by id. */
  readonly sources: Readonly<Record<string, SystemSource>>;
  /** The catalogue without the packs, if there are any. */
  readonly builtIn?: Catalogue | undefined;
}

/** Where the fields of a system are written, by names such as `after`, `roles.door` and `journeys.0`. */
export type SystemSource = Readonly<Record<string, YamlPlace>>;

/** An incident saved by release 1.1.0 has none. */
export type Origin = 'built-in' | 'pack';

/** A healthy application with its cluster. */
export interface System {
  readonly id: string;
  readonly origin?: Origin | undefined;
  readonly title: LocalizedText;
  /** Markdown. */
  readonly about: LocalizedText;
  readonly namespace: string;
  readonly host: string;
  readonly cluster: string;
  readonly roles: Choices;
  /** The Deployments that a release restarts. */
  readonly released: readonly string[];
  readonly picture: readonly string[];
  readonly journeys: readonly Journey[];
  readonly fences: readonly Fence[];
  readonly manifests: string;
  /** Scripts that run before and after the manifests. */
  readonly before: string;
  readonly after: string;
}

/** Something that visitors do. */
export interface Journey extends LocalizedText {
  readonly path: string;
  /** A form to post; '' for a GET. */
  readonly send: string;
  /** Text of a right answer. */
  readonly says: string;
  /** That text was stored before the incident. */
  readonly isOldData: boolean;
  /** Further texts that were stored before the incident. No ticket or visitor names them, and only the night looks for them. */
  readonly oldRows?: readonly string[] | undefined;
}

/** A request that must be refused: a visitor's request for `path`, or else a connection from the role `door` to these pods. */
export interface Fence extends LocalizedText {
  readonly path: string;
  readonly pods: string;
  readonly port: number;
}

/** An entry of the catalogue. Its texts have placeholders, such as `<app>`, until it is drawn. */
export interface Entry {
  readonly id: string;
  readonly origin?: Origin | undefined;
  /** Roles that a system must have, besides those that the placeholders name. */
  readonly needs: readonly string[];
  readonly draw: Choices;
}

/** `en` and `es` say what was wrong, in Markdown. Saved incidents contain its fields, so they keep the names of release 1.1.0. */
export interface Cause extends Entry, LocalizedText {
  readonly area: Area;
  /** The cause's line in the change log, if somebody made a change. A drawn cause has this line only if the log shows it. */
  readonly log?: LocalizedText | undefined;
  /** A script that does what that line says, and harms and restarts nothing; or whether `breaks` and the cure make such a change. */
  readonly harmless?: string | boolean | undefined;
  readonly develops?: Onset | undefined;
  readonly alert?: Alert | undefined;
  /** The public post-mortem of an outage like this one. */
  readonly source?: { readonly title: string; readonly url: string } | undefined;
  /** Names of the parts that stay failed after its cure, which `why` may still report. */
  readonly staysBroken?: readonly string[] | undefined;
  /** The workloads and CronJobs that it brings and whose work is needed, so that stopping them is only a relief. */
  readonly keeps?: readonly string[] | undefined;
  /** `study` in its file. */
  readonly lesson: string;
  /** The skills that its repair takes. */
  readonly skills: readonly string[];
  /** Causes with a rare symptom are drawn more often. */
  readonly weight: number;
  /** `Service/shop/api`, `Node/node-1` */
  readonly subject: string;
  /** A pack may have none, and an incident saved by release 1.1.0 has none. */
  readonly marks?: readonly Mark[] | undefined;
  readonly breaks: string;
  /** `settle` in its file. */
  readonly waitSeconds: number;
  /** Nothing can be changed through the API after it, so it comes last and is cured first. */
  readonly stopsApi: boolean;
  /** A command that prints `shows` as long as the cause is there. */
  readonly look: string;
  readonly shows: string;
  readonly shortCuts?: CauseRulings | undefined;
  /** The solution in its file. */
  readonly cure: readonly string[];
}

/** How an outage begins in which nobody typed anything wrong. It comes after all changes and the release. */
export interface Onset {
  readonly run: string;
  /** Extra load that begins after `run` and stays. It starts at half of `rate`, in requests per second, and rises to `rate`. */
  readonly crowd?: { readonly rate: number; readonly riseSeconds: number } | undefined;
  /** How long the cluster runs until the learner is called. */
  readonly waitSeconds: number;
}

/** A measurement that the monitoring watches. `en` and `es` are its sentence, in which `{value}` stands for the measurement. */
export interface Alert extends LocalizedText {
  /** `NodeFilesystemSpaceFillingUp` */
  readonly name: string;
  /** A script for the laptop. The first number that it prints is the measurement. */
  readonly measure: string;
  readonly above: number;
}

/** An alert whose sentence has the measured value filled in. */
export interface FiringAlert extends Alert {
  readonly value: number;
  /** The address of the Prometheus in which the alert fires. If undefined, the alert comes from monitoring outside the cluster. */
  readonly prometheus?: string | undefined;
}

export interface InnocentChange extends Entry {
  /** The line that the change log shows for this change. */
  readonly log: LocalizedText;
  readonly run: string;
  /** The object, and the part of it that a repair must keep. */
  readonly stays: { readonly target: string; readonly has: unknown };
}

/** A cause, a harmless change or the release, as the backstory tells it. */
export type BackstoryChange = Change & Required<Pick<Change, 'waitSeconds'>>;

export interface Draft {
  readonly system: System;
  /** In the order of their cures. */
  readonly causes: readonly Cause[];
  readonly innocent: readonly InnocentChange[];
  readonly changes: readonly BackstoryChange[];
  /** Identifies the catalogue from which the draft was drawn. An incident saved by release 1.1.0 has none. */
  readonly catalogueMark?: string | undefined;
  /** The parts of the night that an exam's task does not ask for. An incident has none. */
  readonly unasked?: readonly Demand[];
}

export type VisitorsSymptom =
  | 'no-answer'
  | 'refused'
  | 'not-found'
  | 'gateway'
  | 'timeout'
  | 'error'
  | 'wrong-page'
  | 'data';

export interface Symptom {
  readonly kind: VisitorsSymptom | 'slow' | 'sometimes' | 'write' | 'open' | 'kubectl' | 'release' | 'alert';
  /** The alert that becomes the ticket. The kind is `alert` if nobody notices anything else yet. */
  readonly alert?: FiringAlert | undefined;
  /** The first journey that fails, or the fence that is open. */
  readonly of?: LocalizedText | undefined;
  /** A journey that works although `of` fails. */
  readonly works?: LocalizedText | undefined;
  readonly status?: number | undefined;
}

/** Where the trouble shows first. `at` is the name of a workload; '' for the visitor. */
export type Hop = { readonly at: string } & (
  | { readonly kind: 'call'; readonly to: string; readonly error: string }
  | { readonly kind: 'answer'; readonly error: string }
  | { readonly kind: 'content' }
  /** `ownMs` is the time at this workload, without that of its calls. */
  | { readonly kind: 'slow'; readonly totalMs: number; readonly ownMs: number }
  | { readonly kind: 'pods'; readonly state: 'missing' | 'pending' | 'unready' }
  | { readonly kind: 'api' }
  | { readonly kind: 'alert'; readonly measure: string }
  | { readonly kind: 'fence'; readonly fence: LocalizedText }
);

/** A draft that has passed the proof, with what the proof has found. Unfinished incidents are saved with it, so its fields keep their names. */
export interface Incident extends Draft {
  readonly plan: IncidentPlan;
  readonly symptom: Symptom;
  /** With the times of the cluster's clock. */
  readonly changeLog: readonly LoggedChange[];
}
