/**
 * A saved session: seed, spec and inputs, from which the same simulator replays it with its full history, and the saved state at its end,
 * from which later versions continue. Guarantees: docs/FORMATS.md.
 */

import type { Us } from '../../lib/units.ts';
import type { Forgotten } from '../input-log.ts';
import type { LoggedInput } from '../inputs.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import type { World } from '../world.ts';
import type { SavedState } from './saved-state.ts';
import { SIMULATOR_ID } from './simulator-id.ts';
import { takeSavedState } from './take-state.ts';

export interface Session {
  readonly format: 'k8s-descompuesto-session';
  readonly version: 2;
  /** Id of the simulator that recorded it. */
  readonly simulator: string;
  readonly seed: number;
  readonly spec: ClusterSpec;
  /** Saved state from which the inputs start; undefined = a new cluster. */
  readonly origin?: SavedState | undefined;
  readonly inputs: readonly LoggedInput[];
  /** Set if the history was too long: `inputs` then has gaps, and cannot be replayed. */
  readonly forgotten?: Forgotten | undefined;
  /** Position at the time of saving: executed events, virtual microseconds, hash chain. */
  readonly step: number;
  readonly at: Us;
  readonly hash: string;
  /** Final state. */
  readonly image: SavedState;
  /** Background jobs of the shells on the laptop and the nodes, which no way of opening continues. */
  readonly jobs?: readonly string[];
}

export function sessionOf(world: World): Session {
  const { kernel, seed, spec, origin, inputs, forgotten } = world;
  return {
    format: 'k8s-descompuesto-session',
    version: 2,
    simulator: SIMULATOR_ID,
    seed,
    spec,
    ...(origin && { origin }),
    inputs: [...inputs],
    ...(forgotten && { forgotten }),
    step: kernel.state.steps,
    at: kernel.state.now,
    hash: world.hashChain(),
    image: takeSavedState(kernel, world.broken()),
  };
}
