/** Draws and proves exercises before they are needed, and remembers those that cannot be proved. */
import type { PlannedExercise } from '../../../../lessons/skills/day.ts';
import type { Depth, DrawnExercise } from '../../../../lessons/skills/draw.ts';
import { InputError } from '../../../../platform/input-error.ts';

/** @param unproved  ids of the exercises to pass over */
export type ChooseExercise = (unproved: ReadonlySet<string>) => PlannedExercise | undefined;

export interface ProvedExercise extends DrawnExercise {
  readonly planned: PlannedExercise;
  /** Present if the exercise is set up but not yet proved. Says whether `prepare` has meanwhile ended with other values, or with none. */
  readonly isRefused?: () => boolean;
}

export interface Proofs {
  readonly unproved: ReadonlySet<string>;
  /** @returns the first exercise of this choice that can be proved; undefined if none is left */
  first(choose: ChooseExercise): Promise<ProvedExercise | undefined>;
  /** Like `first`, but an exercise whose proof has not begun is only set up. */
  firstPlayable(choose: ChooseExercise): Promise<ProvedExercise | undefined>;
  /** Proves these in the background, one after the other, and drops what an earlier call has not begun. Their errors show only in `first`. */
  prepare(choices: readonly ChooseExercise[]): void;
}

/** Each holds a cluster. The placement needs the open exercise and two that may follow. */
const MAX_KEPT = 4;
/** The exercise that has just opened is drawn first. */
const FRAME_MS = 300;

const keyOf = ({ id, seed }: PlannedExercise) => `${id} ${seed}`;

export function createProofs(draw: (planned: PlannedExercise, depth: Depth) => Promise<DrawnExercise>): Proofs {
  const kept = new Map<string, Promise<DrawnExercise>>();
  const unproved = new Set<string>();
  /** The seed that has passed the proof, by the key of the exercise. */
  const passed = new Map<string, number>();
  let wanted: readonly ChooseExercise[] = [];

  const drawOnce = (planned: PlannedExercise) => {
    const key = keyOf(planned);
    const drawn = kept.get(key) ?? draw(planned, 'proved');
    kept.set(key, drawn);
    for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old);
    return drawn;
  };
  const drawUnproved = async (planned: PlannedExercise) => {
    const drawn = await draw(planned, 'playable');
    const isRefused = () => unproved.has(planned.id) || (passed.get(keyOf(planned)) ?? drawn.seed) !== drawn.seed;
    return { ...drawn, planned, isRefused };
  };
  const prove = async (choose: ChooseExercise, depth: Depth = 'proved'): Promise<ProvedExercise | undefined> => {
    for (let planned = choose(unproved); planned; planned = choose(unproved)) {
      try {
        if (depth === 'playable' && !kept.has(keyOf(planned))) return await drawUnproved(planned);
        const drawn = await drawOnce(planned);
        passed.set(keyOf(planned), drawn.seed);
        return { ...drawn, planned };
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        unproved.add(planned.id);
      }
    }
    return undefined;
  };
  const proveAll = async (choices: readonly ChooseExercise[]) => {
    await new Promise((resolve) => setTimeout(resolve, FRAME_MS));
    for (const choose of choices) if (wanted === choices) await prove(choose);
  };
  return {
    unproved,
    first(choose) {
      wanted = [];
      return prove(choose);
    },
    firstPlayable(choose) {
      wanted = [];
      return prove(choose, 'playable');
    },
    prepare(choices) {
      wanted = choices;
      proveAll(choices).catch(() => {});
    },
  };
}
