/**
 * Keeps a follower's cluster in the state of the speaker's. The simulation is deterministic, so it is enough to replay the speaker's inputs up to the
 * speaker's moment. A wait, a pause, a step back and a late arrival are all the same case: go back to the last shared moment, and replay from there.
 */
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { followInPieces, isChange, type LoggedInput, type World } from '../../../sim/cluster/world.ts';
import type { Leader, SpeakerMoment } from './leader.ts';

type Moment = Pick<SpeakerMoment, 'atUs' | 'inputs'>;

interface MirrorOptions {
  readonly world: World;
  /** Earlier inputs have set the lesson up, and are the same in both clusters. */
  readonly earliestUs: number;
  readonly leader: Leader;
  readonly returnTo: (moment: Moment) => void;
  /** Runs a replay of inputs, which are not the learner's. */
  readonly demonstrate: (replay: () => void) => void;
}

const texts = new WeakMap<LoggedInput, string>();

/** The form in which inputs are sent and compared. */
export function textOfInput(logged: LoggedInput): string {
  const text = texts.get(logged) ?? JSON.stringify(logged);
  texts.set(logged, text);
  return text;
}

export class Mirror {
  readonly #options: MirrorOptions;
  /** The number of inputs after the last pass. */
  #inputCount: number;
  /** The speaker's inputs took other steps here, so the two clusters did not begin alike. */
  #hasDiverged = false;

  constructor(options: MirrorOptions) {
    this.#options = options;
    this.#inputCount = options.world.inputCount;
  }

  /** @param endMs  by `performance.now()`. @returns the moment that it is moving to; undefined if the cluster must run on its own */
  pass(endMs: number): SpeakerMoment | undefined {
    const { leader, world } = this.#options;
    if (world.inputsSince(this.#inputCount).some(({ input }) => isChange(input))) leader.onOwnChange();
    const speaker = this.#hasDiverged || world.forgotten ? undefined : leader.cluster();
    if (speaker) this.#moveTo(speaker.moment, speaker.inputs.slice(0, speaker.moment.inputs), endMs);
    this.#inputCount = world.inputCount;
    return speaker?.moment;
  }

  #moveTo({ atUs, steps }: SpeakerMoment, inputs: readonly string[], endMs: number): void {
    const { demonstrate, earliestUs, returnTo, world } = this.#options;
    const shared = this.#sharedCount(inputs);
    const missing: LoggedInput[] = inputs.slice(shared).map((text) => JSON.parse(text));
    const log = { inputs: [...world.inputs.slice(0, shared), ...missing] };
    const [own, next] = [world.inputs[shared], missing[0]];
    const sharedUs = Math.min(world.now, atUs, own?.at ?? atUs, next?.at ?? atUs);
    if (own || sharedUs < world.now) returnTo({ atUs: Math.max(earliestUs, sharedUs), inputs: shared });
    // A rewind cannot stop between two events of the same microsecond, so that microsecond is replayed with its inputs.
    if (world.kernel.state.steps > (next?.step ?? steps) && world.now > earliestUs)
      returnTo({ atUs: world.now - 1, inputs: shared });
    const replay = () => void oneSlice(followInPieces(world, log, atUs, { steps }), endMs);
    if (world.inputCount >= log.inputs.length) {
      replay();
      return;
    }
    demonstrate(replay);
    this.#hasDiverged = this.#sharedCount(inputs) < world.inputCount;
  }

  #sharedCount(inputs: readonly string[]): number {
    const { earliestUs, world } = this.#options;
    const other = world.inputs.findIndex((own, index) => own.at >= earliestUs && textOfInput(own) !== inputs[index]);
    return other < 0 ? world.inputCount : other;
  }
}
