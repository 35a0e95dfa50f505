/** `kubectl alpha`, which has no commands, so that the help does not list it. kubectl.ts says so before it parses any flags. */
import type { Subcommand } from './subcommand.ts';

export const alphaCommand: Subcommand = {
  name: 'alpha',
  short: 'Commands for features in alpha',
  usage: 'kubectl alpha [flags] [options]',
  examples: [],
};
