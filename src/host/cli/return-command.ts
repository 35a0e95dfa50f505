/** The command that opens the tutor again, from any folder. */

import { basename, delimiter, dirname, join, resolve, sep } from 'node:path';
import { quotePath } from '../../platform/path.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { SandboxPlace } from '../../ui/tutor/modes/sandbox/sandbox.ts';
import { decideLanguage } from '../../ui/words/decide-language.ts';
import { chosenLanguage } from './chosen-language.ts';
import type { CommandContext } from './command.ts';
import type { Parsed } from './flags.ts';

const NAME = 'k8s-descompuesto';

/** @param demo  the file of the demo that it opens. @returns the words of this command line that the next start needs too */
export function lastingWords(parsed: Parsed, demo?: string): string[] {
  const { lists, operands, switches } = parsed;
  const values = parsed.values.has('run') ? new Map([['files', '.'], ...parsed.values]) : parsed.values;
  const folders = (flag: string) =>
    [lists.get(flag) ?? values.get(flag) ?? []]
      .flat()
      .filter((path) => demo === undefined || resolve(path) !== resolve(demo))
      .map((path) => `--${flag} ${quotePath(resolve(path))}`);
  // Without its project, `--files` would open a sandbox.
  const project = values.has('files') && operands.length > 0 ? ['learn', ...operands] : [];
  const screen = ['screen-reader', 'no-alt-screen', 'large'].filter((flag) => switches.has(flag));
  const run = values.has('run') ? flagWords(parsed, ['run', 'speed']) : [];
  const cluster = demo === undefined ? undefined : values.get('cluster');
  return [
    ...(demo === undefined ? project : ['learn', quotePath(resolve(demo))]),
    ...(cluster === undefined ? [] : [clusterWords(cluster)]),
    ...run,
    ...['files', 'lessons', 'examples'].flatMap(folders),
    ...screen.map((flag) => `--${flag}`),
  ];
}

/**
 * @param lasting  the `lastingWords` of the command line
 * @param given    the flags of the command line that have chosen the sandbox's first cluster
 * @returns        the words that open the sandbox's cluster again, with its folder
 */
export function sandboxWords(
  { folder, newCluster, path }: SandboxPlace,
  lasting: readonly string[],
  given: readonly string[],
): string[] {
  const named = newCluster === undefined ? given : newCluster === 'website' ? [] : [clusterWords(newCluster)];
  return [
    ...(path === undefined ? named : [`--state ${quotePath(path)}`]),
    ...(folder === undefined ? [] : [`--files ${quotePath(folder)}`]),
    ...lasting.filter((word) => /^--(lessons |examples |screen-reader$|no-alt-screen$)/.test(word)),
  ];
}

/** @returns the flags of this command line that choose a new cluster */
export function givenClusterWords({ switches, values }: Parsed): string[] {
  const cluster = values.get('cluster');
  return cluster === undefined
    ? []
    : [clusterWords(cluster), ...(switches.has('with-secrets') ? ['--with-secrets'] : [])];
}

function clusterWords(cluster: string): string {
  return `--cluster ${quotePath(/[./\\]/.test(cluster) ? resolve(cluster) : cluster)}`;
}

/**
 * @param script    the absolute path with which Node was started
 * @param language  is named only if the next start would choose another one
 */
export function returnCommand(
  script: string,
  words: readonly string[],
  language: Language,
  context: Pick<CommandContext, 'environment' | 'platform'>,
): string {
  const isDefault = decideLanguage(undefined, context.environment, chosenLanguage(context)) === language;
  return [programOf(script, context.environment), ...words, ...(isDefault ? [] : ['--lang', language])].join(' ');
}

/** A command for the present folder. @param kept  the flags of this command line that it repeats */
export function suggestedCommand(
  words: readonly string[],
  kept: readonly string[],
  parsed: Parsed,
  { environment }: Pick<CommandContext, 'environment'>,
): string {
  return [programOf(process.argv[1] ?? '', environment), ...words, ...flagWords(parsed, kept)].join(' ');
}

function flagWords({ lists, values }: Parsed, flags: readonly string[]): string[] {
  return flags.flatMap((flag) =>
    [lists.get(flag) ?? values.get(flag) ?? []].flat().map((value) => `--${flag} ${quotePath(value)}`),
  );
}

function programOf(script: string, environment: CommandContext['environment']): string {
  const path = (environment['PATH'] ?? environment['Path'] ?? '').split(delimiter);
  const isInPath = (folder: string) => path.includes(folder) || path.includes(folder + sep);
  const [prefix = '', inPackages] = script.split(`${sep}node_modules${sep}`);
  // npx adds node_modules/.bin to PATH only while it runs. On Windows, a global command stands beside node_modules.
  if (inPackages !== undefined) return isInPath(prefix) ? NAME : `npx ${NAME}`;
  if (isInPath(dirname(script))) return basename(script);
  const isFromSource = basename(script) === 'dev-main.mjs';
  return `node ${quotePath(isFromSource ? join(dirname(script), 'dev.mjs') : script)}`;
}
