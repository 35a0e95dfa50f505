/** `kubectl alpha`, which is not simulated. */
import type { Subcommand } from './subcommand.ts';

export const alphaCommand: Subcommand = {
  name: 'alpha',
  short: 'Commands for features in alpha',
  usage: 'kubectl alpha [flags] [options]',
  examples: [],
};
