/** Draws and proves exercises before they are needed, and remembers those that cannot be proved. */
import type { PlannedExercise } from '../../../lessons/skills/day.ts';
import type { DrawnExercise } from '../../../lessons/skills/draw.ts';
import { InputError } from '../../../platform/input-error.ts';

/** @param unproved  ids of the exercises to pass over */
export type ChooseExercise = (unproved: ReadonlySet<string>) => PlannedExercise | undefined;

export interface ProvedExercise extends DrawnExercise {
  readonly planned: PlannedExercise;
}

export interface Proofs {
  readonly unproved: ReadonlySet<string>;
  /** @returns the first exercise of this choice that can be proved; undefined if none is left */
  first(choose: ChooseExercise): Promise<ProvedExercise | undefined>;
  /** Proves these in the background, one after the other, and drops what an earlier call has not begun. Their errors show only in `first`. */
  prepare(choices: readonly ChooseExercise[]): void;
}

/** Each holds a cluster. The placement needs the open exercise and two that may follow. */
const MAX_KEPT = 4;

export function createProofs(draw: (planned: PlannedExercise) => Promise<DrawnExercise>): Proofs {
  const kept = new Map<string, Promise<DrawnExercise>>();
  const unproved = new Set<string>();
  let wanted: readonly ChooseExercise[] = [];

  const drawOnce = (planned: PlannedExercise) => {
    const key = `${planned.id} ${planned.seed}`;
    const drawn = kept.get(key) ?? draw(planned);
    kept.set(key, drawn);
    for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old);
    return drawn;
  };
  const prove = async (choose: ChooseExercise) => {
    for (let planned = choose(unproved); planned; planned = choose(unproved)) {
      try {
        return { ...(await drawOnce(planned)), planned };
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        unproved.add(planned.id);
      }
    }
    return undefined;
  };
  const proveAll = async (choices: readonly ChooseExercise[]) => {
    for (const choose of choices) if (wanted === choices) await prove(choose);
  };
  return {
    unproved,
    first(choose) {
      wanted = [];
      return prove(choose);
    },
    prepare(choices) {
      wanted = choices;
      proveAll(choices).catch(() => {});
    },
  };
}
