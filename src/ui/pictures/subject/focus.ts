/** The facts about a lesson that its pictures depend on. */
import type { ListedControl } from '../../../lessons/format/lesson/controls.ts';
import type { Lesson } from '../../../lessons/format/lesson/lesson.ts';
import type { CloseUpPart } from '../../../lessons/format/lesson/pictures.ts';
import type { Moment } from '../../../lessons/run/moments/moment.ts';
import type { RunState } from '../../../lessons/run/run-state.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { ProgramView } from '../../cluster/parts-view.ts';

/** A lesson at one of its steps, as far as its pictures depend on it. */
export interface Focus {
  readonly lesson: Pick<Lesson, 'demo' | 'namespace' | 'goals' | 'mode' | 'picture' | 'requests' | 'track'>;
  /** A learner of the first steps knows no component yet, and gets a replay as an outline. */
  readonly isFirstStep?: boolean;
  /** The lesson's own picture, which that of a step replaces. */
  readonly firstPicture?: readonly string[];
  /** The entries of the earlier steps' pictures. */
  readonly earlierEntries?: readonly string[];
  /** The parts of the close-up that the text has not introduced yet. */
  readonly laterParts?: readonly CloseUpPart[];
  /** The controls that the lesson lists for this step. Without a list, every thing has its own. */
  readonly controls?: readonly ListedControl[] | undefined;
  /** The learner has not named a suspect yet: show the symptom, and nothing that explains it. */
  readonly isSecret: boolean;
  /** The commands before this time have set up the lesson. */
  readonly beganAtUs?: number;
  /** A request that the learner made before this time belongs to another step's text. */
  readonly stepBeganAtUs?: number;
  /** The lesson shows its ending, whose picture is at rest. */
  readonly isAtEnd?: boolean;
  readonly goals: RunState['goals'];
  /** The causes and the repairs that belong to this step. */
  readonly moments?: readonly Moment[];
  /** The learner has named a suspect and seen the evidence, or has asked for the solution. */
  readonly showsCauses?: boolean;
  /** The task tests the learner, who gets no scene until it is solved. */
  readonly isWithheld?: boolean;
  /** A statechart shows the states that this text names. */
  readonly stepText?: string;
  /** The programs of a project, in the cluster that is open. */
  readonly programs?: readonly ProgramView[];
  /** A close-up shows the real components, so it needs a cluster that has them. `world` is undefined until that has started. */
  readonly real?: { readonly names: readonly string[]; readonly world: World | undefined } | undefined;
}

/** Whether something is broken at this step, and the learner has to find it. */
export function isRepair({ isSecret, moments = [] }: Focus): boolean {
  return isSecret || moments.some(({ words }) => words !== undefined);
}

/** Whether a workload's past rollouts are secret too. A lesson that teaches has already shown them, so it hides only the newest image. */
export function isPastSecret({ focus }: { readonly focus: Focus | undefined }): boolean {
  return focus?.isSecret === true && focus.lesson.mode !== 'learn';
}
