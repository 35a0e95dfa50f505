/** The commands of kubectl 1.35. A command is found by its path, such as `auth can-i`; the path of kubectl itself is ''. */

import { alphaCommand } from './alpha.ts';
import { applyCommand } from './apply.ts';
import { authCommand } from './auth.ts';
import { certificateCommand } from './certificate.ts';
import { apiResourcesCommand, apiVersionsCommand, clusterInfoCommand, versionCommand } from './cluster-facts.ts';
import { completionCommand } from './completion.ts';
import { configCommand } from './config.ts';
import { cpCommand } from './cp.ts';
import { createCommand } from './create.ts';
import { debugCommand } from './debug.ts';
import { deleteCommand } from './delete.ts';
import { describeCommand } from './describe.ts';
import { diffCommand } from './diff.ts';
import { cordonCommand, drainCommand, uncordonCommand } from './drain.ts';
import { eventsCommand } from './events.ts';
import { attachCommand, execCommand } from './exec.ts';
import { explainCommand } from './explain.ts';
import { exposeCommand } from './expose.ts';
import { type FlagSpec, parseSpecs } from './flags.ts';
import { getCommand } from './get.ts';
import { kustomizeCommand } from './kustomize.ts';
import { annotateCommand, labelCommand } from './label.ts';
import { logsCommand } from './logs.ts';
import { optionsCommand } from './options.ts';
import { patchCommand } from './patch.ts';
import { pluginCommand } from './plugin.ts';
import { portForwardCommand } from './port-forward.ts';
import { proxyCommand } from './proxy.ts';
import { editCommand, replaceCommand } from './replace.ts';
import { rolloutCommand } from './rollout.ts';
import { runCommand } from './run.ts';
import { autoscaleCommand, scaleCommand } from './scale.ts';
import { setCommand } from './set-group.ts';
import type { Subcommand } from './subcommand.ts';
import { taintCommand } from './taint.ts';
import { topCommand } from './top.ts';
import { waitCommand } from './wait.ts';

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
      alphaCommand,
      apiResourcesCommand,
      apiVersionsCommand,
      configCommand,
      pluginCommand((name) => commandAt(name) !== undefined),
      versionCommand,
    ],
  },
];

const kubectl: Subcommand = {
  name: 'kubectl',
  short: '',
  usage: 'kubectl [flags] [options]',
  subcommands: [...SECTIONS.flatMap(({ commands }) => commands), optionsCommand],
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
