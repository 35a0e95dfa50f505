/** The commands of kubectl. A command is found by its path, such as `auth can-i`; the path of kubectl itself is ''. */

import { authCommand } from './access/auth.ts';
import { certificateCommand } from './access/certificate.ts';
import { configCommand } from './access/config/config.ts';
import { alphaCommand } from './alpha.ts';
import { applyCommand } from './change/apply.ts';
import { deleteCommand } from './change/delete.ts';
import { diffCommand } from './change/diff.ts';
import { annotateCommand, labelCommand } from './change/label.ts';
import { patchCommand } from './change/patch.ts';
import { editCommand, replaceCommand } from './change/replace.ts';
import { rolloutCommand } from './change/rollout.ts';
import { autoscaleCommand, scaleCommand } from './change/scale.ts';
import { setCommand } from './change/set-group.ts';
import { taintCommand } from './change/taint.ts';
import { completionCommand } from './completion.ts';
import { createCommand } from './create/create.ts';
import { exposeCommand } from './create/expose.ts';
import { runCommand } from './create/run.ts';
import { describeCommand } from './describe/describe.ts';
import { type FlagSpec, parseSpecs } from './flags.ts';
import { kubercCommand } from './kuberc.ts';
import { kustomizeCommand } from './kustomize/kustomize.ts';
import { optionsCommand } from './options.ts';
import { pluginCommand } from './plugin.ts';
import { apiResourcesCommand, apiVersionsCommand, clusterInfoCommand, versionCommand } from './read/cluster-info.ts';
import { eventsCommand } from './read/events.ts';
import { explainCommand } from './read/explain.ts';
import { getCommand } from './read/get.ts';
import { logsCommand } from './read/logs.ts';
import { topCommand } from './read/top.ts';
import { waitCommand } from './read/wait.ts';
import type { Subcommand } from './subcommand.ts';
import { cpCommand } from './troubleshoot/cp.ts';
import { debugCommand } from './troubleshoot/debug.ts';
import { cordonCommand, drainCommand, uncordonCommand } from './troubleshoot/drain.ts';
import { attachCommand, execCommand } from './troubleshoot/exec.ts';
import { portForwardCommand } from './troubleshoot/port-forward.ts';
import { proxyCommand } from './troubleshoot/proxy.ts';

interface Section {
  readonly title: string;
  readonly commands: readonly Subcommand[];
}

/** In the order of `kubectl --help`. */
export const SECTIONS: readonly Section[] = [
  { title: 'Basic Commands (Beginner):', commands: [createCommand, exposeCommand, runCommand, setCommand] },
  { title: 'Basic Commands (Intermediate):', commands: [explainCommand, getCommand, editCommand, deleteCommand] },
  { title: 'Deploy Commands:', commands: [rolloutCommand, scaleCommand, autoscaleCommand] },
  {
    title: 'Cluster Management Commands:',
    commands: [
      certificateCommand,
      clusterInfoCommand,
      topCommand,
      cordonCommand,
      uncordonCommand,
      drainCommand,
      taintCommand,
    ],
  },
  {
    title: 'Troubleshooting and Debugging Commands:',
    commands: [
      describeCommand,
      logsCommand,
      attachCommand,
      execCommand,
      portForwardCommand,
      proxyCommand,
      cpCommand,
      authCommand,
      debugCommand,
      eventsCommand,
    ],
  },
  {
    title: 'Advanced Commands:',
    commands: [diffCommand, applyCommand, patchCommand, replaceCommand, waitCommand, kustomizeCommand],
  },
  { title: 'Settings Commands:', commands: [labelCommand, annotateCommand, completionCommand] },
  { title: 'Subcommands provided by plugins:', commands: [] },
  {
    title: 'Other Commands:',
    commands: [
      apiResourcesCommand,
      apiVersionsCommand,
      configCommand,
      kubercCommand,
      pluginCommand((name) => commandAt(name) !== undefined),
      versionCommand,
    ],
  },
];

const kubectl: Subcommand = {
  name: 'kubectl',
  short: '',
  usage: 'kubectl [flags] [options]',
  examples: [],
  subcommands: [...SECTIONS.flatMap(({ commands }) => commands), alphaCommand, optionsCommand],
};

export function commandAt(path: string): Subcommand | undefined {
  let command: Subcommand | undefined = kubectl;
  for (const word of path === '' ? [] : path.split(' '))
    command = command?.subcommands?.find(({ name }) => name === word);
  return command;
}

/** The flags of a command, without the global ones. */
export function flagsOf(path: string): FlagSpec[] {
  return parseSpecs(commandAt(path)?.flags?.join(' ') ?? '');
}

/** Names of the commands directly under a command. */
export function subcommandsOf(path: string): string[] {
  return commandAt(path)?.subcommands?.map(({ name }) => name) ?? [];
}

/** The path of the subcommand with this name or alias: `deploy` under `create` is `create deployment`. */
export function resolveCommand(path: string, word: string): string | undefined {
  const found = commandAt(path)?.subcommands?.find(({ name, aliases }) => name === word || aliases?.includes(word));
  if (found === undefined) return undefined;
  return path === '' ? found.name : `${path} ${found.name}`;
}
