/** `kubectl completion`. */
import { notSimulated, usageError } from './errors.ts';
import type { Session } from './session.ts';
import type { Subcommand } from './subcommand.ts';

/** The simulated shell has its own completion, so its script only has to be valid. */
function completion(session: Session): undefined {
  const [shell] = session.flags.args;
  if (shell === undefined) throw usageError(session.command, 'Shell not specified.');
  if (!['bash', 'zsh', 'fish', 'powershell'].includes(shell))
    throw usageError(session.command, `Unsupported shell type "${shell}".`);
  if (shell !== 'bash') throw notSimulated(`completion ${shell}`);
  session.out('# bash completion for kubectl: this shell completes its commands without a script.\n');
  return undefined;
}

export const completionCommand: Subcommand = {
  name: 'completion',
  short: 'Output shell completion code for the specified shell (bash, zsh, fish, or powershell)',
  usage: 'kubectl completion SHELL [options]',
  examples: [['Let Tab complete kubectl in this bash', 'source <(kubectl completion bash)']],
  run: completion,
};
