/** Opens a session from a user's file or text, and tells damage in it from a bug of ours. */

import { DamagedSession } from './check/damage.ts';
import { damageInObjects } from './check/objects.ts';
import { type OpenedSession, type OpenOptions, openSession } from './open-session.ts';
import { type OpenFailure, ourBug, type ReadSession, type SavedSession } from './session-text.ts';

export type OpenResult<Result> = ({ readonly ok: true } & Result) | OpenFailure;

export function tryToOpen(read: ReadSession, options?: OpenOptions): Promise<OpenResult<OpenedSession>> {
  return trySession(read, async (session) => openSession(session, options));
}

/** An exception in `use` counts as damage only if the damage is found. */
export async function trySession<Result>(
  read: ReadSession,
  use: (session: SavedSession) => Promise<Result>,
): Promise<OpenResult<Result>> {
  if (!read.ok) return read;
  try {
    return { ok: true, ...(await use(read.session)) };
  } catch (error) {
    const damage = error instanceof DamagedSession ? error.damage : damageInObjects(read.session);
    return damage === undefined ? ourBug(error) : { ok: false, problem: 'damaged', ...damage };
  }
}
