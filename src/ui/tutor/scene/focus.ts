/** What a lesson tells its scene. */
import type { Lesson } from '../../../lessons/lesson.ts';
import type { RunState } from '../../../lessons/run-state.ts';
import type { World } from '../../../sim/cluster/world.ts';

/** A lesson at one of its steps, as far as its scene depends on it. */
export interface Focus {
  /** Drawn instead of the cluster on screen: that of an incident, as the learner found it. */
  readonly world?: World | undefined;
  /** The objects of its causes. */
  readonly blamed?: readonly string[];
  readonly lesson: Pick<Lesson, 'namespace' | 'goals' | 'mode' | 'picture' | 'requests' | 'track'>;
  /** The learner has not named a suspect yet: show the symptom, and nothing that explains it. */
  readonly isSecret: boolean;
  readonly goals: RunState['goals'];
  /** A statechart shows the states that this text names. */
  readonly stepText?: string;
}
