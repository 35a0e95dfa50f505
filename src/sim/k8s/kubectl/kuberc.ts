/** `kubectl kuberc`, which is not simulated. */
import { PRINT_FLAGS, type Subcommand } from './subcommand.ts';

const kubercSetCommand: Subcommand = {
  name: 'set',
  short: 'Set values in the kuberc configuration',
  usage: 'kubectl kuberc set --section (defaults|aliases) --command COMMAND [options]',
  examples: [],
  flags: [
    'allowlist-entry=[]',
    'appendarg=[]',
    "command=''",
    "kuberc=''",
    "name=''",
    'option=[]',
    'overwrite=false',
    "policy=''",
    'prependarg=[]',
    "section=''",
  ],
};

const kubercViewCommand: Subcommand = {
  name: 'view',
  short: 'Display the current kuberc configuration',
  usage: 'kubectl kuberc view [options]',
  examples: [],
  flags: [...PRINT_FLAGS, "kuberc=''"],
};

export const kubercCommand: Subcommand = {
  name: 'kuberc',
  short: 'Manage kuberc configuration files',
  usage: 'kubectl kuberc SUBCOMMAND [options]',
  examples: [],
  subcommands: [kubercSetCommand, kubercViewCommand],
};
