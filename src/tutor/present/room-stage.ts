/** Connects a presentation to its room: tells the followers the step, and shows their number and guesses. */
import { encode } from 'uqr';
import type { Session } from '../session.ts';
import type { Presentation } from './board.ts';
import type { Presenter } from './presenter.ts';
import type { Room } from './room.ts';

export interface RoomStageOptions {
  /** An interrupted talk continues without the invitation. */
  readonly isResumed: boolean;
  /** Called with the figures for the speaker's notes when they change. */
  readonly onAudience: (audience: NonNullable<Presentation['room']>) => void;
}

/** Count the audience twice a second, however many messages it sends. */
const ticksPerCount = 10;

export function withRoom(presenter: Presenter, session: Session, room: Room, options: RoomStageOptions): Presenter {
  const { state } = session;
  const code = encode(room.address, { border: 0 }).data;
  let mustInvite = !options.isResumed;
  let ticks = 0;
  let counted = '';

  const slide = () => (typeof state.stage.cover === 'object' ? state.stage.cover : undefined);
  const isInviting = () => slide()?.followers !== undefined;
  const invitation = () => ({ link: room.address, code, followers: room.tally().followers });
  const invite = () => {
    state.stage = { ...state.stage, cover: isInviting() ? undefined : invitation() };
    const { roomIsLocal, roomIsPublic } = session.text().present;
    if (isInviting()) session.say(room.isPublic ? roomIsPublic : roomIsLocal);
  };

  /** @returns whether the screen changed */
  const exchange = (): boolean => {
    const view = session.run?.view(state.language);
    if (!view || !state.isPresented) return false;
    if (mustInvite) invite();
    mustInvite = false;
    const isOver = slide() !== undefined && !isInviting();
    const optionCount = state.stage.answer === undefined ? (view.question?.options.length ?? 0) : 0;
    room.moveTo({ lesson: view.id, step: view.stepIndex, stepCount: view.stepCount, isOver }, optionCount);
    const { followers, guesses, solved } = room.tally();
    const audience = { followers, solved: view.goals.length > 0 ? solved : undefined };
    const now = JSON.stringify([audience, guesses]);
    // Each beat replaces the stage, without guesses.
    if (now === counted && state.stage.guesses) return false;
    if (now !== counted) options.onAudience(audience);
    counted = now;
    // The bars are at the end of the text.
    if (optionCount > 0 && guesses.some((count) => count > 0)) state.scroll.lesson = Number.MAX_SAFE_INTEGER;
    state.stage = { ...state.stage, guesses, cover: isInviting() ? invitation() : state.stage.cover };
    return true;
  };

  return {
    ...presenter,
    invite,
    tick() {
      const hasMoved = presenter.tick();
      const isDue = ticks++ % ticksPerCount === 0 || !state.stage.guesses;
      return (isDue && exchange()) || hasMoved;
    },
  };
}
