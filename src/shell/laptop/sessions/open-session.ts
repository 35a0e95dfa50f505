/**
 * Opens a session saved by any version. If it has a valid exact state, or a replay arrives at the saved cluster, the whole history can be rewound;
 * otherwise it continues from the session's saved state.
 */

import type { FirstSession } from '../../../../frozen/simulator-0.1.0.js';
import { withExecs } from '../../../sim/cluster/save/complete-execs.ts';
import { completeSavedState, isComplete, withUsers } from '../../../sim/cluster/save/complete-state.ts';
import { hasSameLogs, isSameCluster } from '../../../sim/cluster/save/same-cluster.ts';
import { SIMULATOR_ID } from '../../../sim/cluster/save/simulator-id.ts';
import { replayInPieces, type SavedState, type World, worldFromSavedState } from '../../../sim/cluster/world.ts';
import { inSlices } from '../gateway/run-in-slices.ts';
import { DamagedSession } from './check/damage.ts';
import { type KeyFolder, resumeSession } from './exact-state.ts';
import { type SavedSession, withCredentials } from './session-text.ts';
import { type History, mayHaveExecs, runTwin } from './twin-session.ts';
import { withRelease } from './unrecorded-release.ts';

const HOUR_US = 3_600_000_000;
/** In this simulator no process outlived the command that had started it, so its saved states lack none. */
const SIMULATOR_1_0_0 = '698e329e4a7a8aff';

export interface OpenedSession {
  readonly world: World;
  /** Set if it continues from the saved state; the time before cannot be rewound. */
  readonly continued?: {
    /** Programs that have ended, or have started again without their memory. */
    readonly lost: readonly string[];
    /** The reason is not another version, but that the session has forgotten its oldest inputs. */
    readonly isTooLong?: true;
  };
  /** Names all that ran and does not continue: those programs, and the background jobs of the user's shells. */
  readonly lost: readonly string[];
}

type Opened = Omit<OpenedSession, 'lost'>;

export interface OpenOptions {
  /** Called regularly with the completed share, 0…1. */
  readonly onShare?: (share: number) => void;
  /** Longer histories are not replayed: the session continues from its saved state, which is immediate if no part of that has to be completed. */
  readonly maxRows?: number;
  /** Without it, the session's exact state is not used. */
  readonly keyFolder?: KeyFolder;
}

export async function openSession(saved: SavedSession, options: OpenOptions = {}): Promise<OpenedSession> {
  const opened = await openCluster(saved, options);
  const jobs = (saved.version === 2 && saved.jobs) || [];
  const names = new Set([...(opened.continued?.lost ?? []), ...jobs]);
  // The file may come from a stranger.
  return { ...opened, lost: [...names].map((name) => name.replace(/\p{Cc}/gu, ' ')) };
}

async function openCluster(
  saved: SavedSession,
  { onShare = () => {}, maxRows = Number.POSITIVE_INFINITY, keyFolder }: OpenOptions,
): Promise<Opened> {
  if (saved.version === 1) return openFirst(saved, onShare);
  const { image, ...history } = saved;
  const resumed = keyFolder && (await resumeSession(history, keyFolder, onShare));
  if (resumed !== undefined) return { world: resumed };
  const isReplayed = saved.step <= maxRows && saved.forgotten === undefined;
  const world = isReplayed ? await inSlices(replayInPieces(history), onShare) : undefined;
  const hasSameEvents = world !== undefined && world.hashChain() === saved.hash;
  // The hash covers the kinds and times of events, but not their content. Only another simulator may word its logs differently.
  if (hasSameEvents) {
    const replayed = world.save().image;
    if (isSameCluster(image, replayed) && (saved.simulator !== SIMULATOR_ID || hasSameLogs(image, replayed)))
      return { world };
  }
  if (saved.simulator === SIMULATOR_1_0_0) return continueFrom(history, { ...image, execs: [] }, onShare);
  return continueFrom(
    history,
    isComplete(image) ? image : withUsers(image, history.origin, history.spec.images),
    onShare,
  );
}

async function continueFrom(history: History, saved: SavedState, onShare: (share: number) => void): Promise<Opened> {
  const twin = () => inSlices(runTwin(history), onShare);
  let image = saved;
  if (!isComplete(saved)) image = completeSavedState(saved, await twin());
  else if (saved.execs === undefined && mayHaveExecs(history, saved)) image = withExecs(saved, await twin());
  const { world, lost } = worldFromSavedState(history.spec, history.seed, image);
  return { world, continued: { lost, ...(history.forgotten && { isTooLong: true }) } };
}

/** A session of the first release has no saved state, so its own simulator replays it to make one. */
async function openFirst(session: FirstSession, onShare: (share: number) => void): Promise<Opened> {
  const released = await import('../../../../frozen/simulator-0.1.0.js');
  const whole = withCredentials(session, released.credentialsOf(session.spec));
  const world = await inSlices(released.replayInPieces(whole), (share) => onShare(share / 2));
  if ((world.kernel.nextAt() ?? session.at) < session.at - HOUR_US)
    throw new DamagedSession({ place: 'at', reason: 'is long after its last event' });
  const image = JSON.parse(JSON.stringify(released.imageOf(world))) as SavedState;
  const history = withRelease({ ...whole, image });
  return continueFrom(history, history.image, (share) => onShare((1 + share) / 2));
}
