/** Connects a talk to its room: tells the followers the step, and counts them and their guesses. */

import { encode } from 'uqr';
import { laptopPrompt } from '../../../shell/laptop/machine/laptop-prompt.ts';
import { clip, withoutColours } from '../line.ts';
import { createMemo } from '../memo.ts';
import type { LinkSlide } from '../state.ts';
import type { Tutor } from '../tutor.ts';
import type { LessonView } from '../view.ts';
import type { ViewModel } from '../view-model.ts';
import type { Room, SpeakerBeat, SpeakerPosition } from './room.ts';
import { type Scenery, sceneryOf } from './scenery.ts';
import type { SpeakerNotes } from './speaker-notes.ts';
import { stageViewOf } from './stage-view.ts';
import type { Report } from './talk-state.ts';

/** Count the audience twice a second, however many messages it sends. */
const ticksPerCount = 10;
/** Every follower gets each change of the scenery, so within a beat only one a second is sent. */
const ticksPerScenery = 20;
/** Limits of the output that every follower gets. */
const maxLines = 60;
const maxColumns = 240;

/** The slide that invites the audience, before anybody has joined. */
export function invitationTo({ address, otherAddresses = [] }: Pick<Room, 'address' | 'otherAddresses'>): LinkSlide {
  return { link: address, otherLinks: otherAddresses, code: encode(address, { border: 0 }).data, followers: 0 };
}

export class RoomLink {
  readonly #tutor: Tutor;
  readonly #room: Room;
  readonly #notes: SpeakerNotes;
  readonly #lastScenery = createMemo<Scenery>();
  #ticks = 0;
  /** The last count, as JSON. */
  #counted = '';

  constructor(tutor: Tutor, room: Room, notes: SpeakerNotes) {
    this.#tutor = tutor;
    this.#room = room;
    this.#notes = notes;
  }

  tick(report: Report): void {
    const { guesses } = this.#tutor.state.stage;
    // Each beat clears the guesses, so the followers learn of a new beat at once.
    if (this.#ticks++ % ticksPerCount !== 0 && guesses) return;
    const model = this.#tutor.model();
    if (!model.lesson || !model.policy.isScripted) return;
    this.#sendPosition(model, model.lesson);
    this.#count(model.lesson, report);
  }

  #sendPosition(model: ViewModel, { id, question, stepCount, stepIndex }: LessonView): void {
    const { answer, cover, reveal } = model.state.stage;
    const position: SpeakerPosition = {
      lesson: id,
      step: stepIndex,
      stepCount,
      isOver: typeof cover === 'object' && cover.followers === undefined,
      output: outputOfStep(this.#tutor),
      revealed: reveal?.step,
      beat: beatOf(model),
    };
    const second = Math.floor(this.#ticks / ticksPerScenery);
    const scenery = this.#lastScenery([JSON.stringify(position), second], () => sceneryOf(model));
    this.#room.moveTo({ ...position, scenery }, answer === undefined && !reveal ? (question?.options.length ?? 0) : 0);
  }

  #count({ goals }: LessonView, report: Report): void {
    const { followers, guesses, solved } = this.#room.tally();
    const audience = { followers, solved: goals.length > 0 ? solved : undefined };
    const counted = JSON.stringify([audience, guesses]);
    const hasChanged = counted !== this.#counted;
    this.#counted = counted;
    if (hasChanged) this.#notes.showAudience(audience);
    if (hasChanged || !this.#tutor.state.stage.guesses) report({ type: 'vote.counted', guesses, followers });
  }
}

/** Followers keep the step while an invitation, the list of parts or a black screen covers it. */
function beatOf(model: ViewModel): SpeakerBeat {
  const stage = { ...model.state.stage, cover: undefined, markedPart: undefined };
  const { body, isPaused, verdict } = stageViewOf({ ...model, state: { ...model.state, stage } });
  const options = ('options' in body ? body.options : (verdict?.options ?? [])).map(({ id, isRight, votes }) => ({
    id,
    isRight,
    votes: isRight === undefined ? 0 : votes,
  }));
  return { layout: body.layout, page: stage.page ?? 0, isBefore: stage.before !== undefined, options, isPaused };
}

function outputOfStep({ shell, state }: Tutor): string[] {
  const { lines = [] } = shell?.terminal.scrollback ?? {};
  const { firstLine = 0 } = state.stage;
  // A command may have cleared the screen. The last line is unfinished.
  return lines
    .slice(firstLine < lines.length ? firstLine : 0, -1)
    .slice(-maxLines)
    .filter((line) => typeof line === 'string')
    .map((line) => clip(withoutColours(line).replace(laptopPrompt, '$ '), maxColumns));
}
