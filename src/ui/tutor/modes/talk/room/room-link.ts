/** Connects a talk to its room: tells the followers the step and the moment of the cluster, and counts them and their guesses. */

import { encode } from 'uqr';
import { planOfId } from '../../../../../lessons/incidents/plan.ts';
import { laptopPrompt } from '../../../../../shell/laptop/prompt/laptop-prompt.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import type { SpeakerMoment } from '../../../../cluster/time/leader.ts';
import { textOfInput } from '../../../../cluster/time/mirror.ts';
import { clip, withoutColours } from '../../../../words/line.ts';
import type { Channel } from '../../../core/channel.ts';
import type { ClusterProvider } from '../../../live-cluster/cluster-provider.ts';
import { WorldProvider } from '../../../live-cluster/provider.ts';
import type { Scrollback } from '../../../prompt/shell/scrollback.ts';
import type { LessonView } from '../../lesson/view/step-view.ts';
import { bigScreenLinesOf } from '../big-screen/big-screen-output.ts';
import type { LinkSlide, TalkModel } from '../big-screen/big-screen-state.ts';
import { bigScreenViewOf } from '../big-screen/big-screen-view.ts';
import { runningPaneOf, runningRowsOf } from '../big-screen/running-pane.ts';
import { type Scenery, sceneryOf } from '../big-screen/scenery.ts';
import type { Presentation } from '../notes/board.ts';
import type { Report } from '../talk-state.ts';
import type { Room, SpeakerBeat, SpeakerPosition } from './room.ts';

/** Count the audience twice a second, however many messages it sends. */
const ticksPerCount = 10;
/** Every follower gets each change of the scenery and of the cluster's moment, so within a beat only one a second is sent. */
const ticksPerScenery = 20;
/** Limits of the output that every follower gets. */
const maxLines = 60;
const maxColumns = 240;
/** Limit of the cluster's inputs that every follower gets. Only a script or an attached client makes so many. */
const maxInputCharacters = 4_000_000;

/** The speaker's cluster as the room sees it. */
interface ShownCluster {
  readonly scenery: Scenery;
  readonly running?: SpeakerPosition['running'];
  readonly moment?: SpeakerMoment;
  readonly inputs?: readonly string[];
}

/** The slide that invites the audience, before anybody has joined. */
export function invitationTo({ address, otherAddresses = [] }: Pick<Room, 'address' | 'otherAddresses'>): LinkSlide {
  return { link: address, otherLinks: otherAddresses, code: encode(address, { border: 0 }).data, followers: 0 };
}

interface Speaker {
  /** The shell's output. */
  lines(): Readonly<Scrollback['lines']>;
  /** Whether the beats on the way to another beat are running. */
  isTravelling(): boolean;
  /** Shows the counts in the speaker's notes. */
  showAudience(audience: Presentation['room']): void;
}

export class RoomLink {
  readonly #tutor: Channel<TalkModel>;
  readonly #room: Room;
  readonly #speaker: Speaker;
  readonly #lastCluster = memoizeLast<ShownCluster>();
  #ticks = 0;
  /** The last count, as JSON. */
  #counted = '';

  constructor(tutor: Channel<TalkModel>, room: Room, speaker: Speaker) {
    this.#tutor = tutor;
    this.#room = room;
    this.#speaker = speaker;
  }

  tick(report: Report): void {
    const { guesses } = this.#tutor.state.bigScreen;
    // Each beat clears the guesses, so the followers learn of a new beat at once.
    if (this.#ticks++ % ticksPerCount !== 0 && guesses) return;
    const model = this.#tutor.model();
    if (model.lesson && !model.policy.isScripted && planOfId(model.lesson.id))
      this.#room.moveTo({ lesson: model.lesson.id, step: 0, stepCount: 1, isOver: false }, 0);
    if (!model.lesson || !model.policy.isScripted) return;
    // The beats on the way to another beat run behind a black screen, so followers must not see them either.
    if (this.#speaker.isTravelling()) return;
    this.#sendPosition(model, model.lesson);
    this.#count(model.lesson, report);
  }

  #sendPosition(model: TalkModel, { id, question, stepCount, stepIndex }: LessonView): void {
    const { answer, cover, firstLine, reveal } = model.state.bigScreen;
    const position: SpeakerPosition = {
      lesson: id,
      step: stepIndex,
      stepCount,
      isOver: typeof cover === 'object' && cover.followers === undefined,
      output: outputOfStep(this.#speaker.lines(), firstLine),
      revealed: reveal?.step,
      beat: beatOf(model),
    };
    const second = Math.floor(this.#ticks / ticksPerScenery);
    const { inputs, ...shown } = this.#lastCluster([JSON.stringify(position), second], () => ({
      scenery: sceneryOf(model),
      ...runningOf(model, position),
      ...historyOf(this.#tutor.cluster),
    }));
    const optionCount = answer === undefined && !reveal ? (question?.options.length ?? 0) : 0;
    this.#room.moveTo({ ...position, ...shown }, optionCount, inputs);
  }

  #count({ goals }: LessonView, report: Report): void {
    const { followers, guesses, solved } = this.#room.tally();
    const audience = { followers, solved: goals.length > 0 ? solved : undefined };
    const counted = JSON.stringify([audience, guesses]);
    const hasChanged = counted !== this.#counted;
    this.#counted = counted;
    if (hasChanged) this.#speaker.showAudience(audience);
    if (hasChanged || !this.#tutor.state.bigScreen.guesses) report({ type: 'vote.counted', guesses, followers });
  }
}

/** While `slowly` plays or the speaker looks back, the moment is in the past. @returns undefined if the cluster cannot be repeated */
function historyOf(cluster: ClusterProvider): Omit<ShownCluster, 'scenery'> | undefined {
  if (!(cluster instanceof WorldProvider) || cluster.world.forgotten || cluster.world.origin) return undefined;
  const { history, world } = cluster;
  const inputs = world.inputs.map(textOfInput);
  if (inputs.reduce((sum, { length }) => sum + length, 0) > maxInputCharacters) return undefined;
  const isPaused = cluster.clock().isPaused || history.shown !== world;
  const { inputCount, kernel, now } = history.shown;
  return { inputs, moment: { atUs: now, inputs: inputCount, steps: kernel.state.steps, isPaused } };
}

/** Followers keep the step while an invitation, the list of parts or a black screen covers it. */
function beatOf(model: TalkModel): SpeakerBeat {
  const bigScreen = { ...model.state.bigScreen, cover: undefined, markedPart: undefined };
  const { body, isPaused, verdict } = bigScreenViewOf({ ...model, state: { ...model.state, bigScreen } });
  const options = ('options' in body ? body.options : (verdict?.options ?? [])).map(({ id, isRight, votes }) => ({
    id,
    isRight,
    votes: isRight === undefined ? 0 : votes,
  }));
  return {
    layout: body.layout,
    page: bigScreen.page ?? 0,
    isBefore: bigScreen.before !== undefined,
    isBeforeOutcome: model.cluster.slowly?.isBeforeOutcome,
    options,
    isPaused,
  };
}

/** It travels with the scenery, because a loop may print many lines in a second. */
function runningOf(model: TalkModel, { beat }: SpeakerPosition): Pick<SpeakerPosition, 'running'> | undefined {
  const running = runningPaneOf(bigScreenViewOf(model).running, runningRowsOf(beat?.layout ?? 'black'));
  return running.length > 0 ? { running } : undefined;
}

function outputOfStep(lines: Readonly<Scrollback['lines']>, firstLine = 0): string[] {
  // A command may have cleared the screen. The last line is unfinished.
  return bigScreenLinesOf(lines.slice(firstLine < lines.length ? firstLine : 0, -1))
    .slice(-maxLines)
    .filter((line) => typeof line === 'string')
    .map((line) => clip(withoutColours(line).replace(laptopPrompt, '$ '), maxColumns));
}
