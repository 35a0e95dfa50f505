/** Types a line in a copy of the cluster while the learner waits, so the line gets only a short time. */
import type { Prepared } from '../../start/prepare.ts';
import { withinLimit } from '../../start/time-limit.ts';
import type { Typed } from './type-line.ts';

const LINE_SECONDS = 60;
/** A loop that waits for nothing uses hardly any virtual time. */
const LINE_ROUNDS = 2_000;

export async function typeInCopy(
  { gateway, shell }: Prepared,
  line: string,
  limitSeconds = LINE_SECONDS,
): Promise<Typed> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const endless = new AbortController();
  const cancel = gateway.alarmAfterRounds(LINE_ROUNDS, () => endless.abort());
  const exitCode = await withinLimit(gateway, limitSeconds, (signal) => shell.run(line, write, signal), endless.signal);
  cancel();
  return { line, exitCode, output };
}
