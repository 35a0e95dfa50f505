/** Opens a saved session from a file or from the text that `share` prints. */

import { quotePath } from '../../platform/path.ts';
import type { KeyFolder } from '../../shell/laptop/sessions/exact-state.ts';
import { type OpenedSession, openSession } from '../../shell/laptop/sessions/open-session.ts';
import { type OpenFailure, type SavedSession, sessionFromText } from '../../shell/laptop/sessions/session-text.ts';
import { trySession } from '../../shell/laptop/sessions/try-session.ts';
import type { Language } from '../../sim/lib/language.ts';
import { readRecording } from '../../ui/ink/player.ts';
import { textFor } from '../../ui/tutor/app/text/text.ts';
import { formatMoment } from '../../ui/words/format-time.ts';
import { readText } from '../nodejs/read-text.ts';
import { progressDirectory } from '../nodejs/state-folder.ts';
import type { CommandContext } from './command.ts';

export interface Refusal {
  readonly ok: false;
  readonly message: string;
  readonly isMissing?: boolean;
}

/** Shared text, or a link of the web page with it, is accepted in place of a file name, but it cannot be saved to. */
export function isSharedText(given: string): boolean {
  return /^\W*(https?:\S*moment=)?k8sd\d+\./.test(given);
}

export function keyFolderOf({ environment, platform }: CommandContext): KeyFolder {
  return { files: platform.files, directory: progressDirectory(environment) };
}

export function openGivenSession(given: string, context: CommandContext, language: Language) {
  const keyFolder = keyFolderOf(context);
  return withSession(given, context, language, async (session, onShare) => ({
    ...(await openSession(session, { onShare, keyFolder })),
    session,
  }));
}

/** Reads and checks a session, then passes it to `use`, with a function that shows the progress of a long replay. */
export async function withSession<Result>(
  given: string,
  context: CommandContext,
  language: Language,
  use: (session: SavedSession, onShare: (share: number) => void) => Promise<Result>,
): Promise<({ readonly ok: true } & Result) | Refusal> {
  const isText = isSharedText(given);
  const name = isText ? 'the shared text' : given;
  const refuse = (message: string) => ({ ok: false, message }) as const;
  let content = given;
  try {
    if (!isText) content = readText(given);
  } catch (error) {
    const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    return { ...refuse(`${name}: ${isMissing ? 'there is no such file' : 'it cannot be read'}.`), isMissing };
  }
  if (!isText && readRecording(content))
    return refuse(
      `${name} is a recording of the terminal, not a saved cluster. To play it: k8s-descompuesto play ${quotePath(given)}`,
    );
  const progress = createProgressLine(context, language);
  const read = await sessionFromText(content, context.platform.brotli);
  const tried = await trySession(read, (session) => use(session, progress.show));
  progress.clear();
  if (!tried.ok && tried.problem === 'bug') throw tried.error;
  return tried.ok ? tried : refuse(`${name} ${describe(tried)}`);
}

function describe({ problem, place, reason = 'is missing or has a wrong value' }: OpenFailure): string {
  if (problem === 'foreign') return 'is no saved session.';
  if (problem === 'newer') return 'comes from a newer version of k8s-descompuesto: update, then open it.';
  const what = place === undefined ? 'some of it is missing or changed' : `${place} ${reason}`;
  return `is damaged: ${what}. Copy it again, whole.`;
}

const QUIET_MS = { terminal: 500, pipe: 3_000 };
/** Without a terminal, only a replay that will take longer than this is reported, and that often. */
const LONG_MS = 30_000;

function createProgressLine({ stdout, stderr }: CommandContext, language: Language) {
  const { opening, stillOpening } = textFor(language).sandbox;
  const startMs = performance.now();
  let nextMs = stdout.isTTY ? QUIET_MS.terminal : QUIET_MS.pipe;
  let isShown = false;
  return {
    show(share: number) {
      const tookMs = performance.now() - startMs;
      if (tookMs < nextMs) return;
      const [isLong, percent] = [tookMs > share * LONG_MS, Math.floor(100 * share)];
      if (stdout.isTTY) {
        stderr.write(`\r${isLong ? stillOpening(percent) : opening(percent)}\x1b[K`);
        isShown = true;
      } else if (isLong) {
        stderr.write(`${stillOpening(percent)}\n`);
        nextMs = tookMs + LONG_MS;
      }
    },
    clear: () => void (isShown && stderr.write('\r\x1b[K')),
  };
}

/** Says why a session continues from its saved state, and what was lost. @returns '' if there is nothing to say */
export function aboutOpened({ world, continued, lost }: OpenedSession): string {
  const reason = continued?.isTooLong ? 'too long to replay' : 'saved by another version';
  const from = `${reason}: it continues from ${formatMoment(world.origin?.atUs ?? 0)} with its components restarted, and nothing before that can be rewound.`;
  const named = `Not carried over: ${lost.join(', ')}. These programs have ended, or begin again without what they held in memory.`;
  return [...(continued ? [from] : []), ...(lost.length > 0 ? [named] : [])].join(' ');
}
