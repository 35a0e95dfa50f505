/**
 * Opens a session saved by any version. The simulator that recorded it replays it, with the whole history to rewind; any other one continues from the
 * session's image.
 */

import type { FirstSession } from '../released/simulator-0.1.0.js';
import { SIMULATOR_ID } from '../sim/simulator-id.ts';
import { replayInPieces, type Session, type World, worldFromImage } from '../sim/world.ts';
import { inSlices } from './run-in-slices.ts';
import { exactSession, type SavedSession, wholeImage, withCredentials } from './session-text.ts';

export interface OpenedSession {
  readonly world: World;
  /** Set if it continues from the image; the time before cannot be rewound. */
  readonly continued?: {
    /** Processes that ended because this version cannot run them. */
    readonly lost: readonly string[];
  };
}

/**
 * @param onShare   called regularly with the completed share, 0…1
 * @param mostRows  longer histories are not replayed: the session continues from its image, which is immediate
 */
export async function openSession(
  saved: SavedSession,
  onShare: (share: number) => void = () => {},
  mostRows = Number.POSITIVE_INFINITY,
): Promise<OpenedSession> {
  if (saved.version === 1) return continueFrom(saved, await imageOfFirst(saved, onShare));
  if (saved.simulator === SIMULATOR_ID && saved.step <= mostRows) {
    const world = await inSlices(replayInPieces(await exactSession(saved)), onShare);
    if (world.hashChain() === saved.hash) return { world };
  }
  return continueFrom(saved, await wholeImage(saved, saved.image));
}

function continueFrom({ spec, seed }: SavedSession, image: Session['image']): OpenedSession {
  const { world, lost } = worldFromImage(spec, seed, image);
  return { world, continued: { lost } };
}

/** Replays a session of the first release with its own simulator to create the image. */
async function imageOfFirst(session: FirstSession, onShare: (share: number) => void): Promise<Session['image']> {
  const released = await import('../released/simulator-0.1.0.js');
  const whole = withCredentials(session, released.credentialsOf(session.spec));
  const world = await inSlices(released.replayInPieces(whole), onShare);
  return JSON.parse(JSON.stringify(released.imageOf(world))) as Session['image'];
}
