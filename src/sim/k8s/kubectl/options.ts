/** `kubectl options`. kubectl.ts prints the list before it parses any flags. */
import type { Subcommand } from './subcommand.ts';

export const optionsCommand: Subcommand = {
  name: 'options',
  short: 'Print the list of flags inherited by all commands',
  usage: 'kubectl options [flags] [options]',
  examples: [['List the global flags, such as --namespace and --context', 'kubectl options']],
};
