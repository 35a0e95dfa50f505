/** Connects a presentation to its room: tells the followers the step, and shows their number and guesses. */

import { encode } from 'uqr';
import { laptopPrompt } from '../../../shell/laptop/machine/laptop-prompt.ts';
import { clip, withoutColours } from '../line.ts';
import { createMemo } from '../memo.ts';
import type { Picture } from '../pictures/picture.ts';
import type { LinkSlide } from '../state.ts';
import type { Tutor } from '../tutor.ts';
import type { ViewModel } from '../view-model.ts';
import type { Presentation } from './board.ts';
import type { Presenter } from './presenter.ts';
import type { Room, SpeakerBeat } from './room.ts';
import { stageViewOf } from './stage-view.ts';

export interface RoomStageOptions {
  /** Called with the figures for the speaker's notes when they change. */
  readonly onAudience: (audience: NonNullable<Presentation['room']>) => void;
}

/** Count the audience twice a second, however many messages it sends. */
const ticksPerCount = 10;
/** Every follower gets each picture, so within a beat there is only one a second. */
const ticksPerPicture = 20;
/** Of the output that every follower gets. */
const maxLines = 60;
const maxColumns = 240;

/** The slide that invites the audience, before anybody has joined. */
export function invitationTo({ address, otherAddresses = [] }: Pick<Room, 'address' | 'otherAddresses'>): LinkSlide {
  return { link: address, otherLinks: otherAddresses, code: encode(address, { border: 0 }).data, followers: 0 };
}

export function withRoom(presenter: Presenter, tutor: Tutor, room: Room, options: RoomStageOptions): Presenter {
  const empty = invitationTo(room);
  let mustInvite = true;
  let ticks = 0;
  let counted = '';
  const lastPicture = createMemo<Picture>();

  const slide = () => (typeof tutor.state.stage.cover === 'object' ? tutor.state.stage.cover : undefined);
  const isInviting = () => slide()?.followers !== undefined;
  const invitation = () => ({ ...empty, followers: room.tally().followers });
  const invite = () => {
    tutor.send({ type: 'stage.change', stage: { cover: isInviting() ? undefined : invitation() } });
    const { roomIsLocal, roomIsPublic } = tutor.text().present;
    if (isInviting()) presenter.remark(room.isPublic ? roomIsPublic : roomIsLocal);
  };

  const pictureFor = (beat: string) =>
    lastPicture([beat, Math.floor(ticks / ticksPerPicture)], () => tutor.cluster.picture(tutor.state.language));

  /** @returns whether the screen changed */
  const exchange = (): boolean => {
    const { lesson: view, screen } = tutor.model();
    if (!view || screen !== 'talk') return false;
    if (mustInvite) invite();
    mustInvite = false;
    const isOver = slide() !== undefined && !isInviting();
    const { answer, reveal } = tutor.state.stage;
    const optionCount = answer === undefined && !reveal ? (view.question?.options.length ?? 0) : 0;
    const place = { lesson: view.id, step: view.stepIndex, stepCount: view.stepCount, isOver };
    const shown = { ...place, output: outputOfStep(tutor), revealed: reveal?.step, beat: beatOf(tutor.model()) };
    room.moveTo({ ...shown, picture: pictureFor(JSON.stringify(shown)) }, optionCount);
    const { followers, guesses, solved } = room.tally();
    const audience = { followers, solved: view.goals.length > 0 ? solved : undefined };
    const now = JSON.stringify([audience, guesses]);
    // Each beat clears the guesses.
    if (now === counted && tutor.state.stage.guesses) return false;
    if (now !== counted) options.onAudience(audience);
    counted = now;
    const cover = isInviting() ? invitation() : tutor.state.stage.cover;
    tutor.send({ type: 'stage.change', stage: { guesses, cover } });
    return true;
  };

  return {
    ...presenter,
    invite,
    tick() {
      const hasMoved = presenter.tick();
      const isDue = ticks++ % ticksPerCount === 0 || !tutor.state.stage.guesses;
      return (isDue && exchange()) || hasMoved;
    },
  };
}

/** Followers keep the step while an invitation, the list of parts or a black screen covers it. */
function beatOf(model: ViewModel): SpeakerBeat {
  const stage = { ...model.state.stage, cover: undefined, markedPart: undefined };
  const { body, isPaused } = stageViewOf({ ...model, state: { ...model.state, stage } });
  const options = ('options' in body ? body.options : []).map(({ id, isRight, votes }) => ({
    id,
    isRight,
    votes: body.layout === 'answer' ? votes : 0,
  }));
  return { layout: body.layout, page: stage.page ?? 0, options, isPaused };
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
