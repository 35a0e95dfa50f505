/** Data types of a lesson: its steps and its texts. `task/task.ts` has those of its task. */

import type { SharedFile } from '../../../platform/shared-folder.ts';
import type { BlockFile } from '../../../shell/laptop/home/block-files.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { LoggedChange } from '../../texts/logged-change.ts';
import { mentions, termsIn, withoutCodeSpans } from '../../texts/terms.ts';
import type { Forbidden, Goal, Hint, HintCondition, Premise, WeakFix } from '../task/goal.ts';
import type { Mark } from '../task/mark.ts';
import type { Rulings } from '../task/rulings.ts';
import type { Fix, Task } from '../task/task.ts';
import type { ListedControl } from './controls.ts';
import type { CloseUpPart } from './pictures.ts';
import type { Project, Stage } from './project.ts';

/** The built-in tracks. A pack may name others. */
export const TRACKS = [
  'basics',
  'at-work',
  'tour',
  'talk',
  'by-hand',
  'etcd',
  'kubelet',
  'pod-network',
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
  'projects',
] as const;

/** How much a lesson guides the learner, from the most to the least. */
export const GUIDANCES = ['learn', 'worked', 'faded', 'fix', 'symptom', 'incident'] as const;
export type Guidance = (typeof GUIDANCES)[number];

/** Steps around a task. `tasks.ts` divides the task further if steps have solutions of their own. */
export interface Lesson extends Task {
  readonly track: string;
  readonly minutes: number;
  readonly mode: Guidance;
  /** The entries of the scene, such as `service/web` or `etcd`; if empty, they follow from the goals. */
  readonly picture: readonly string[];
  /** If the lesson or a step has such a list, the scene offers exactly those controls. */
  readonly controls?: readonly ListedControl[] | undefined;
  /** The causes that the scene shows once they are no secret. `tasks.ts` gives each to its task. */
  readonly marks?: readonly Mark[] | undefined;
  /** A pod whose log has a line for each request that it sends, or `laptop` in an incident; the screen shows them as a strip. */
  readonly requests?: string | undefined;
  /** Only in an exercise: the random values that its text does not give. No goal may show them. */
  readonly unstated?: readonly string[];
  /** Recent changes, as an on-call engineer would be told. */
  readonly changeLog?: readonly LoggedChange[];
  /** Only in an incident: identifies the catalogue from which it was drawn. */
  readonly catalogueMark?: string | undefined;
  readonly steps: readonly Step[];
  /** Only a written lesson has it. */
  readonly teaches?: Vocabulary;
  /** What its steps assume about the cluster, by name. */
  readonly premises?: Readonly<Record<string, Premise>> | undefined;
  /** Present if its steps are the stages of a project. */
  readonly project?: Project | undefined;
  /** Present if it is a task of a graded exam. `study` is the id of the lesson that explains it. */
  readonly review?: { readonly study: string | undefined };
  /** The folder from which a written lesson was loaded. */
  readonly folder?: string;
  /** Present if it was read from a single file, see `demo/`. */
  readonly demo?: DemoSource;
  /** Replaces the id in saved files. Demos with the same file name have the same id, but each has its own progress. */
  readonly savedName?: string;
  /** The lesson comes from a folder or a file that the user named. */
  readonly isFromPack?: boolean;
  readonly texts: Bilingual<LessonText>;
}

export interface DemoFile extends BlockFile {
  /** Only the command below the block has its name. */
  readonly isGuessed: boolean;
}

/** What a demo keeps of its Markdown file or shell script. */
export interface DemoSource {
  /** The path, as the user gave it. */
  readonly file: string;
  /** It is a shell script. */
  readonly isScript?: true;
  /** By step id, the line of the file at which each command of the step begins. */
  readonly commandLines: Readonly<Record<string, readonly number[]>>;
  /** By step id, the output that the author has pasted below each command of the step; '' if there is none. */
  readonly outputs: Readonly<Record<string, readonly string[]>>;
  /** What the demo leaves out, such as a block that looks like commands. */
  readonly warnings: readonly DemoWarning[];
  /** By step id, the blocks of the step's text that are files. Absent if the demo has none. */
  readonly blockFiles?: Readonly<Record<string, readonly DemoFile[]>>;
  /** In a demo that is handed out: the files that its commands read, each with its path. They take the place of its folder. */
  readonly files?: readonly (readonly [string, SharedFile])[];
  /** The images that its texts name by their index, see `texts/images.ts`. */
  readonly images?: readonly DemoImage[];
  /** The folder in which a handout prints the demo and its files, if another demo's have the same names. */
  readonly subfolder?: string;
}

export interface DemoImage {
  /** The first line of the file that names it. */
  readonly line: number;
  /** As the author wrote it. In a demo that is handed out it is a `data:` address, or empty if the image is not shown. */
  readonly address: string;
}

export interface DemoWarning {
  readonly file: string;
  /** From 1; 0 for the whole file. */
  readonly line: number;
  readonly message: LocalizedText;
  /** It is only good to know, so a demo that has it is still ok. */
  readonly isNote?: boolean;
}

/** A lesson that an author has written in a folder. Unlike an exercise or an incident, it has a place in the course. */
export interface WrittenLesson extends Lesson {
  readonly folder: string;
  /** 1…3 */
  readonly level: number;
  readonly prerequisites: readonly string[];
  readonly concepts: readonly string[];
  readonly teaches: Vocabulary;
  /** The commands and terms that it uses without explaining them. */
  readonly needs: Vocabulary;
  readonly certs: readonly string[];
  readonly sources: readonly string[];
  /** The errors and warnings that its cluster prints, for the search. */
  readonly messages?: readonly string[];
  /** The short version, see short-version.ts. */
  readonly short?: { readonly minutes: number; readonly steps: readonly string[] } | undefined;
  readonly hints: readonly Hint[];
  readonly forbid: readonly Forbidden[];
  readonly weak: readonly WeakFix[];
  readonly decoys: readonly Fix[];
  readonly changeLog: readonly LocalizedText[];
  /** The things that stay broken after the first solution, as `why` names them: `service/orders`, `cp-2`. */
  readonly staysBroken?: readonly string[] | undefined;
  readonly presenter: PresenterSettings;
  readonly texts: Bilingual<WrittenText>;
}

export interface PresenterSettings {
  readonly notes: boolean;
  /** The steps that begin the parts of a talk. */
  readonly checkpoints: readonly string[];
  /** Every part works from the lesson's start, so a jump restores the start. */
  readonly freshParts?: boolean | undefined;
  /** The activity that the last slide offers the room. */
  readonly encore?: 'incident' | undefined;
}

export interface Vocabulary {
  /** A program with its verb or flag: `kubectl edit`, `kubectl -l`, `ssh`. */
  readonly commands: readonly string[];
  /** Terms of the glossary, by their English names. */
  readonly terms: readonly string[];
}

export interface Step {
  readonly id: string;
  readonly show: readonly string[];
  readonly ask?: Question | undefined;
  /** The premises and goals that its text assumes, before its own commands and its task. */
  readonly premise?: readonly string[] | undefined;
  /** The cluster's clock stands while the learner reads it. */
  readonly holdClock?: boolean | undefined;
  /** Goals that must be met before the step counts as done. */
  readonly goals: readonly string[];
  /** Objects and rollouts that its commands create and later steps need. */
  readonly creates: readonly string[];
  /** Commands that meet its goals after the earlier steps. With it, each step with goals is a task of its own, see tasks.ts. */
  readonly solution?: Fix | undefined;
  readonly decoys?: readonly Fix[] | undefined;
  readonly marks?: readonly Mark[] | undefined;
  /** For this task, they override the lesson's. */
  readonly shortCuts?: Rulings | undefined;
  /** The steps since the previous task give only the symptom of this one. */
  readonly symptomOnly?: boolean | undefined;
  /** Replaces the lesson's picture from this step on. */
  readonly picture?: readonly string[] | undefined;
  /** Replaces the lesson's controls from this step on. */
  readonly controls?: readonly ListedControl[] | undefined;
  /** The close-up leaves out these parts before this step. */
  readonly introduces?: readonly CloseUpPart[] | undefined;
  /** After each command, its close-up or statechart replays what the command has set off. */
  readonly slowly?: boolean | undefined;
  /** A presenter runs its commands unseen. */
  readonly offstage?: boolean | undefined;
  /** In a script: the indexes of the commands that a presenter runs unseen, with the click of the next one. */
  readonly quiet?: readonly number[];
  /** In a script: for each command, a word that the shell expands to what a presenter types; '' to type it as it is. */
  readonly words?: readonly string[];
  /** A presenter types its first command with the key that opens it. */
  readonly typesAtOnce?: boolean | undefined;
  /** After its commands, a presenter lets time run until this holds. */
  readonly waitFor?: Goal | undefined;
}

/** A step with the usual panes, for a lesson that the program puts together. */
export function plainStep(id: string, goals: Task['goals'] = {}): Step {
  return { id, show: ['cluster', 'shell'], goals: Object.keys(goals), creates: [] };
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

/** The data of a lesson that lists show and search. */
export interface LessonHead
  extends Pick<
    WrittenLesson,
    | 'id'
    | 'track'
    | 'level'
    | 'minutes'
    | 'certs'
    | 'concepts'
    | 'skills'
    | 'mode'
    | 'isFromPack'
    | 'savedName'
    | 'teaches'
  > {
  /** The commands of its texts and solutions, for searches. */
  readonly commands: readonly string[];
  /** The glossary's terms in its steps, by their English names. */
  readonly glossaryTerms: readonly string[];
  /** Present if it is a project. */
  readonly stages?: readonly Pick<Stage, 'id' | 'title' | 'taughtBy'>[];
  readonly texts: Bilingual<Pick<LessonText, 'title' | 'subject' | 'summary'>>;
}

/** The rest of a lesson. */
export interface LessonBody extends Omit<WrittenLesson, keyof LessonHead> {
  readonly texts: Bilingual<Omit<WrittenText, 'title' | 'subject' | 'summary'>>;
}

export function headOf(lesson: WrittenLesson): LessonHead {
  const { id, track, level, minutes, certs, concepts, skills, mode, solutions, texts } = lesson;
  const ofList = ({ title, subject, summary }: LessonText) => ({ title, subject, summary });
  const shown = Object.values(texts.en.steps).flatMap(commandsIn);
  const commands = new Set(
    [...shown, ...solutions.flat(), ...lesson.steps.flatMap(({ solution = [] }) => solution)].map(withoutArguments),
  );
  return {
    id,
    track,
    level,
    minutes,
    certs,
    concepts,
    skills,
    mode,
    commands: [...commands],
    teaches: lesson.teaches,
    ...(lesson.isFromPack && { isFromPack: true }),
    ...(lesson.savedName !== undefined && { savedName: lesson.savedName }),
    ...(lesson.project && {
      stages: lesson.project.stages.map(({ id, title, taughtBy }) => ({ id, title, taughtBy })),
    }),
    glossaryTerms: [...new Set(Object.values(texts.en.steps).flatMap(termsIn))],
    texts: { en: ofList(texts.en), es: ofList(texts.es) },
  };
}

/** `kubectl get pods -o wide` → `kubectl get pods` */
function withoutArguments(line: string): string {
  return /^[a-z][\w.-]*(?: [a-z][a-z-]*){0,2}(?= |$)/.exec(line)?.[0] ?? '';
}

/** Splits a lesson into the data for lists and the rest; `joinLesson` reverses it. */
export function splitLesson(lesson: WrittenLesson): [LessonHead, LessonBody] {
  const {
    id: _id,
    track: _track,
    level: _level,
    minutes: _minutes,
    certs: _certs,
    skills: _skills,
    teaches: _teaches,
    ...others
  } = lesson;
  const { concepts: _concepts, mode: _mode, isFromPack: _isFromPack, savedName: _savedName, texts, ...body } = others;
  const rest = ({ title: _title, subject: _subject, summary: _summary, ...words }: WrittenText) => words;
  return [headOf(lesson), { ...body, texts: { en: rest(texts.en), es: rest(texts.es) } }];
}

export function joinLesson(
  { commands: _commands, glossaryTerms: _terms, stages: _stages, ...head }: LessonHead,
  { texts: { en, es }, ...body }: LessonBody,
): WrittenLesson {
  return { ...head, ...body, texts: { en: { ...head.texts.en, ...en }, es: { ...head.texts.es, ...es } } };
}

/** The part of an incident's ticket that stays on the screen while the learner works. */
export interface Ticket {
  /** `Incident 4711` */
  readonly title: string;
  /** `the list of orders does not load` */
  readonly symptom: string;
  /** What to do about the recent changes, Markdown. */
  readonly task: string;
  /** The learner's latest progress, Markdown. It is said once, and never taken back. */
  readonly news?: string | undefined;
  /** The part of the post-mortem that `more` shows, Markdown. */
  readonly appendix?: string | undefined;
}

/** The texts of a lesson in one language. */
export interface LessonText {
  readonly title: string;
  /** The lesson's subject in plain words: the area, not the cause. */
  readonly subject: string;
  readonly summary: string;
  readonly ticket?: Ticket;
  /** Shown when it is solved, Markdown: one sentence to keep, and the command that failed before. */
  readonly success?: string;
  /** Markdown by step id. */
  readonly steps: Readonly<Record<string, string>>;
  /** The paragraph of a step's text that its author has named as the task, by step id. */
  readonly tasks?: Readonly<Record<string, string>>;
  /** Texts of the options, by `<step>/<option>`. */
  readonly options: Readonly<Record<string, string>>;
  /** Why an option is wrong, by `<step>/<option>`. */
  readonly replies?: Readonly<Record<string, string>>;
  readonly hints: Readonly<Record<string, string>>;
  readonly goals: Readonly<Record<string, string>>;
  readonly premises?: Readonly<Record<string, string>>;
  /** Remarks on weak fixes. */
  readonly weak?: Readonly<Record<string, string>>;
  /** Speaker notes by step id. */
  readonly notes?: Readonly<Record<string, string>>;
  /** The text that a talk shows until the result of a step is there, by step id. */
  readonly before?: Readonly<Record<string, string>>;
  /** Replaces the summary in a talk, see `big-screen.ts`. */
  readonly opening?: string;
  /** They replace the texts of the steps in a talk, by step id. */
  readonly slides?: Readonly<Record<string, string>>;
  /** The names of a talk's parts, by the id of their first step. A part without one is named by its first headline. */
  readonly parts?: Readonly<Record<string, string>>;
  /** For a program in another language: the steps that have a section `## bash`, without it. */
  readonly withoutBash?: Readonly<Record<string, string>>;
}

/** A part that the author has left out is empty. */
export type WrittenText = Required<Omit<LessonText, 'ticket' | RareSection>> & Pick<LessonText, RareSection>;
type RareSection = 'before' | 'opening' | 'parts' | 'premises' | 'replies' | 'slides' | 'tasks' | 'withoutBash';

/** @returns for each step, its terms that neither an earlier step nor `known` has */
export function newTermsByStep({ steps, texts }: Lesson, known: ReadonlySet<string>): string[][] {
  const seen = new Set(known);
  return steps.map(({ id }) => {
    const text = texts.en.steps[id] ?? '';
    const terms = termsIn(text).filter((term) => !seen.has(term) && mentions(withoutCodeSpans(text), term));
    for (const term of terms) seen.add(term);
    return terms;
  });
}
