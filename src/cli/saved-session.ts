/** Reads a saved session from a file or from the text that `share` prints. */
import { readText } from '../node/read-text.ts';
import type { Brotli } from '../platform/platform.ts';
import type { OpenedSession } from '../shell/open-session.ts';
import { type SavedSession, type SessionProblem, sessionFromText } from '../shell/session-text.ts';
import { formatMoment } from '../ui/parts/clock.ts';
import { readRecording } from '../ui/player.ts';

/** Shared text, or a link of the web page with it, is accepted in place of a file name, but it cannot be saved to. */
export function isSharedText(given: string): boolean {
  return /^\W*(https?:\S*moment=)?k8sd\d+\./.test(given);
}

/** @returns the session, or an error message */
export function readSession(given: string, brotli: Brotli | undefined): SavedSession | string {
  const isText = isSharedText(given);
  const name = isText ? 'the shared text' : given;
  let content = given;
  try {
    if (!isText) content = readText(given);
  } catch (error) {
    const why =
      error instanceof Error && 'code' in error && error.code === 'ENOENT'
        ? 'there is no such file'
        : 'it cannot be read';
    return `${name}: ${why}.`;
  }
  if (!isText && readRecording(content))
    return `${name} is a recording of the terminal, not a saved cluster. To play it: k8s-descompuesto play ${given}`;
  const read = sessionFromText(content, brotli);
  return read.ok ? read.session : `${name} ${PROBLEMS[read.problem]}`;
}

const PROBLEMS: Readonly<Record<SessionProblem, string>> = {
  foreign: 'is no saved session.',
  damaged: 'is damaged: some of it is missing or changed. Copy it again, whole.',
  newer: 'comes from a newer version of k8s-descompuesto: update, then open it.',
};

/** The message shown when a session comes from another version: what was lost. */
export function aboutContinued({ world, continued }: OpenedSession): string {
  const from = `saved by another version: it continues from ${formatMoment(world.origin?.atUs ?? 0)}, and nothing before that can be rewound.`;
  const lost = continued?.lost ?? [];
  return lost.length === 0
    ? from
    : `${from} Not carried over: ${lost.join(', ')}. These programs have ended, or begin again without what they held in memory.`;
}
