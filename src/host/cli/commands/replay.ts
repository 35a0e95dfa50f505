/** `replay`: runs a saved session again and prints its trace. */

import type { FirstSession, FirstWorld } from '../../../../frozen/simulator-0.1.0.js';
import { inSlices } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { type SavedSession, withCredentials } from '../../../shell/laptop/sessions/session-text.ts';
import { type TraceRow, traceRowsOf } from '../../../sim/cluster/observe/trace.ts';
import { replayInPieces, SIMULATOR_ID } from '../../../sim/cluster/world.ts';
import { parseDuration } from '../../../sim/lib/time/time.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { formatMoment } from '../../../ui/words/format-time.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { withSession } from '../saved-session.ts';

export const runReplay: CommandRun = async (parsed, context) => {
  const [file] = parsed.operands;
  if (file === undefined) return complain(context, 'replay needs the file of a saved session.', exitStatus.usage);
  const asked = parsed.values.get('until');
  const until = asked === undefined ? undefined : parseDuration(asked);
  if (asked !== undefined && until === undefined)
    return complain(context, `--until takes a time such as 90s or 5m, not ${JSON.stringify(asked)}.`, exitStatus.usage);
  const language = decideLanguage(undefined, context.environment) ?? 'en';
  const done = await withSession(file, context, language, async (session, onShare) => ({
    session,
    replayed: isTooLong(session) ? undefined : await replayUntil(session, until, onShare),
  }));
  if (!done.ok) return complain(context, done.message, exitStatus.failed);
  const { session, replayed } = done;
  const reason = isTooLong(session)
    ? 'had too many inputs, and no longer has the oldest ones'
    : 'was saved by another version, which runs it differently';
  if (replayed === undefined)
    return complain(
      context,
      `${file} ${reason}. To continue from its saved state: k8s-descompuesto --state FILE`,
      exitStatus.failed,
    );
  const { rows, isWhole, steps, atUs, hash } = replayed;
  const isSame = until !== undefined || hash === session.hash;
  if (parsed.switches.has('json')) {
    const trace = rows.map(({ atUs, from, to, what, kind }) => ({ atUs, from, to, what, kind }));
    context.stdout.write(
      `${JSON.stringify({ seed: session.seed, cluster: session.spec.name, steps, atUs, hash, ok: isSame, trace }, undefined, 2)}\n`,
    );
  } else {
    for (const row of rows) {
      const who = row.to === '' ? row.from : `${row.from} → ${row.to}`;
      context.stdout.write(`${formatMoment(row.atUs)}  ${who}  ${row.what}\n`);
    }
    if (!isWhole) context.stderr.write('(only the last rows are kept)\n');
  }
  if (!isSame)
    return complain(
      context,
      `this run ended with hash ${hash}, the saved one with ${session.hash}: it comes from another version.`,
      exitStatus.failed,
    );
  return exitStatus.good;
};

const isTooLong = (session: SavedSession) => session.version !== 1 && session.forgotten !== undefined;

interface Replayed {
  readonly rows: readonly TraceRow[];
  /** False if the trace buffer overflowed and the oldest rows are missing. */
  readonly isWhole: boolean;
  readonly steps: number;
  readonly atUs: number;
  readonly hash: string;
}

type OnShare = (share: number) => void;

/** @returns undefined if another version took other steps, which only a whole replay shows */
async function replayUntil(
  session: SavedSession,
  until: number | undefined,
  onShare: OnShare,
): Promise<Replayed | undefined> {
  if (session.version === 1 || session.simulator === SIMULATOR_ID) return runAgain(session, until, onShare);
  const whole = await runAgain(session, undefined, onShare);
  if (whole.hash !== session.hash) return undefined;
  return until === undefined ? whole : runAgain(session, until, onShare);
}

async function runAgain(session: SavedSession, until: number | undefined, onShare: OnShare): Promise<Replayed> {
  const world =
    session.version === 1
      ? await inSlices(await firstPieces(session, until), onShare)
      : await inSlices(replayInPieces(session, until), onShare);
  const { trace, state } = world.kernel;
  return {
    rows: traceRowsOf(world, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    isWhole: trace.rows.length < trace.capacity,
    steps: state.steps,
    atUs: state.now,
    hash: world.hashChain(),
  };
}

async function firstPieces(
  session: FirstSession,
  until: number | undefined,
): Promise<Generator<number, FirstWorld, void>> {
  const released = await import('../../../../frozen/simulator-0.1.0.js');
  return released.replayInPieces(withCredentials(session, released.credentialsOf(session.spec)), until);
}
