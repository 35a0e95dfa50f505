/** Runs the script that sets up a system, and finds the lines that fail. The script goes on after them, as it does for an incident. */
import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../shell/laptop/prompt/shell.lazy.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { withinLimit } from '../../start/time-limit.ts';
import type { System } from '../incident.ts';
import { healthyWorld, setUpOf } from '../system-world.ts';

/** What is wrong with a system, and where. */
export interface Complaint {
  /** A key of `SystemSource`. */
  readonly field: string;
  /** Within the text of that field, from 1. */
  readonly line?: number | undefined;
  /** The line of the set-up that has failed. */
  readonly command?: string;
  readonly message: string;
}

export interface SetUpTrace {
  readonly failed: readonly Complaint[];
  /** If not, the last of `failed` says where it stopped. */
  readonly isFinished: boolean;
}

/** Longer than the ten minutes after which a Deployment reports that it makes no progress. */
const LIMIT_MINUTES = 30;
const MAX_ERROR_LENGTH = 300;
/** The traps mark in the standard error where each command begins, and which ones fail. They add no line to the script. */
const TRAPS = `trap 'echo "@@ runs $LINENO" >&2' DEBUG; trap 'echo "@@ fails $LINENO $?" >&2' ERR; `;

export async function traceSetUp(world: World, system: System): Promise<SetUpTrace> {
  const parts = setUpOf(system);
  for (const { field, script } of parts) {
    const { stderr } = await createShell(createGateway(world)).runScript('bash -n', { stdin: `${script}\n` });
    const [, line, message] = /line (\d+):? (.*)/.exec(stderr) ?? [];
    if (message !== undefined)
      return { failed: [{ field, line: Number(line), message: `bash: ${message}` }], isFinished: false };
  }
  const lines = parts.flatMap(({ field, script }) =>
    script.split('\n').map((text, index) => ({ field, line: index + 1, text: text.trim() })),
  );
  const failure = (number: number, what: string, errors: string): Complaint => {
    const { field = 'manifests', line, text = '' } = lines[number - 1] ?? {};
    // The shell counts the lines of the whole script.
    const error = errors
      .replace(/^bash: (?:-c: )?line \d+: /gm, '')
      .replace(/\s+/g, ' ')
      .trim()
      .slice(0, MAX_ERROR_LENGTH);
    return { field, line, command: text, message: `\`${text}\` ${what}${error === '' ? '' : `: ${error}`}` };
  };

  const { stderr, isInterrupted } = await runSetUp(world, system, TRAPS + parts.map(({ script }) => script).join('\n'));
  const failed: Complaint[] = [];
  let [running, errors] = [1, ''];
  for (const piece of stderr.split(/@@ (?=runs \d|fails \d)/).slice(1)) {
    const [, kind, number, status, after = ''] = /^(\w+) (\d+) ?(\d*)(.*)/s.exec(piece) ?? [];
    if (kind === 'fails' && !(isInterrupted && status === '130'))
      failed.push(failure(Number(number), `fails with status ${status}`, errors));
    if (kind === 'runs' && Number(number) !== running) errors = '';
    running = Number(number);
    errors = kind === 'fails' ? after : errors + after;
  }
  const isFinished = running === lines.length && !isInterrupted;
  const what = isInterrupted ? `still runs after ${LIMIT_MINUTES} minutes` : 'ends the set-up';
  return {
    failed: isFinished ? failed : [...failed, failure(running, what, errors)],
    isFinished,
  };
}

function runSetUp(world: World, system: System, script: string) {
  const gateway = createGateway(world);
  for (const [name, content] of Object.entries(healthyWorld(system).files))
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content });
  return withinLimit(gateway, LIMIT_MINUTES * 60, async (signal) => {
    const { stderr } = await createShell(gateway).runScript(script, { signal });
    return { stderr, isInterrupted: signal.aborted };
  });
}
