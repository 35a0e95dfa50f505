/** Completion for kubectl command lines: commands, flags, kinds, names. */

import { nameOf, objects, text } from '../../lib/fields.ts';
import type { CommandContext } from './client.ts';
import { commandAt, flagsOf, resolveCommand, subcommandsOf } from './commands.ts';
import { pathOf } from './discovery.ts';
import { KubectlError } from './errors.ts';
import { globalFlags, parseFlags, parseSpecs } from './flags.ts';
import { fieldPaths } from './read/explain.ts';
import { Session } from './session.ts';
import type { Task } from './task.ts';
import { containersOf } from './troubleshoot/target-pod.ts';

/**
 * Candidates for the word under the cursor.
 * @param argv    words before the cursor without `kubectl`; the last one is the word being typed ('' for a new word)
 */
export function* complete(argv: readonly string[], context: CommandContext): Task<readonly string[]> {
  const word = argv.at(-1) ?? '';
  const before = argv.slice(0, -1);
  const { path, rest } = commandIn(before);
  const given = new Set(rest);
  const matching = (candidates: readonly string[]): string[] =>
    [...new Set(candidates)].filter((each) => each.startsWith(word) && !given.has(each)).sort();
  if (word.startsWith('-')) {
    const specs = [...flagsOf(path), ...parseSpecs(globalFlags)].filter((spec) => !spec.hidden);
    return matching(specs.flatMap((spec) => [`--${spec.name}`, ...(spec.short === '' ? [] : [`-${spec.short}`])]));
  }
  const children = subcommandsOf(path).filter((name) => name !== 'alpha');
  if (children.length > 0 && rest.length === 0 && !wantsValue(before.at(-1))) return matching(children);
  try {
    return matching(yield* fromCluster(context, path, before, word));
  } catch (error) {
    if (error instanceof KubectlError) return [];
    throw error;
  }
}

/** The command in a list of words, which flags may precede, and its arguments. */
function commandIn(words: readonly string[]): { path: string; rest: readonly string[] } {
  let path = '';
  for (const [index, word] of words.entries()) {
    if (word.startsWith('-') || wantsValue(words[index - 1])) continue;
    const found = resolveCommand(path, word);
    if (found === undefined) return { path, rest: words.slice(index) };
    path = found;
  }
  return { path, rest: [] };
}

/** Whether the word is a global flag whose value follows. The shell splits `--namespace=x` after the `=`. */
function wantsValue(word = ''): boolean {
  const flag = word.replace(/=$/, '');
  return parseSpecs(globalFlags).some(
    ({ kind, name, short }) => kind !== 'switch' && (flag === `--${name}` || (short !== '' && flag === `-${short}`)),
  );
}

const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];

/** Values that do not depend on the cluster. A command's `flagValues` take precedence. */
const fixedValues: Readonly<Record<string, readonly string[]>> = {
  output: ['custom-columns=', 'go-template=', 'json', 'jsonpath=', 'kyaml', 'name', 'wide', 'yaml'],
  'dry-run': ['client', 'none', 'server'],
  cascade: ['background', 'foreground', 'orphan'],
  validate: ['ignore', 'strict', 'warn'],
  verb: verbs,
  for: ['condition=', 'create', 'delete', 'jsonpath='],
  'for=condition': ['Available', 'Complete', 'ContainersReady', 'Failed', 'Progressing', 'Ready'],
  'field-selector': ['metadata.name=', 'metadata.namespace=', 'spec.nodeName=', 'status.phase='],
  'field-selector=status.phase': ['Failed', 'Pending', 'Running', 'Succeeded', 'Unknown'],
  'sort-by': ['.metadata.creationTimestamp', '.metadata.name', '.spec.nodeName', '.status.startTime'],
};

function* fromCluster(
  context: CommandContext,
  path: string,
  before: readonly string[],
  word: string,
): Task<readonly string[]> {
  const specs = [...flagsOf(path), ...parseSpecs(globalFlags)];
  // In `--for=condition=Rea`, complete the part after the last `=`; the flag is before the first.
  const [previous = '', inner = ''] = (before.at(-1) ?? '').split('=');
  const named = specs.find(
    (spec) => previous === `--${spec.name}` || (spec.short !== '' && previous === `-${spec.short}`),
  );
  const valued = named !== undefined && named.kind !== 'switch' ? named.name : '';
  const complete = valued === '' ? before : before.slice(0, -1);
  const flags = parseFlags(specs, complete);
  flags.args.splice(0, path === '' ? 0 : path.split(' ').length);
  const session = yield* Session.open(context, flags, `kubectl ${path}`);
  if (valued !== '') return yield* valuesOf(session, path, inner === '' ? valued : `${valued}=${inner}`);
  const [type] = flags.args;
  const operand = commandAt(path)?.completes;
  if (operand === undefined) return [];
  if (typeof operand === 'object') return yield* namesOf(session, operand.namesOf);
  if (operand === 'context') return entries(session, 'contexts');
  if (operand === 'pod') return word.includes('/') ? yield* slashNames(session, word) : yield* namesOf(session, 'pods');
  if (operand === 'verb' && type === undefined) return verbs;
  if (operand === 'field' && word.includes('.')) return yield* fieldPaths(session, word);
  if (word.includes('/')) return yield* slashNames(session, word);
  if (type === undefined) {
    const before = word.slice(0, word.lastIndexOf(',') + 1);
    return (yield* session.discovery()).resources
      .filter((each) => each.verbs.includes('list') || each.verbs.length === 0)
      .map((each) => before + each.name);
  }
  return type.includes('/') ? [] : yield* namesOf(session, type);
}

/** The values of a flag that do not depend on the cluster. One that ends with `=` is only the start of a value. */
export function fixedValuesOf(path: string, flag: string): readonly string[] | undefined {
  return commandAt(path)?.flagValues?.[flag] ?? fixedValues[flag];
}

/** Candidates for a flag's value. */
function* valuesOf(session: Session, path: string, flag: string): Task<readonly string[]> {
  const fixed = fixedValuesOf(path, flag);
  if (fixed) return fixed;
  switch (flag) {
    case 'namespace':
      return yield* namesOf(session, 'namespaces');
    case 'context':
    case 'cluster':
    case 'user':
      return entries(session, `${flag}s`);
    case 'container': {
      const [pod = ''] = session.flags.args;
      const found = yield* session.get(yield* session.mapping('pods'), session.namespace, pod.replace(/^pods?\//, ''));
      return containersOf(found).map((place) => place.name);
    }
    default:
      return [];
  }
}

const entries = (session: Session, list: string): string[] =>
  objects(session.kubeconfig.config, list).map((each) => text(each, 'name'));

function* slashNames(session: Session, word: string): Task<string[]> {
  const type = word.slice(0, word.indexOf('/'));
  return (yield* namesOf(session, type)).map((name) => `${type}/${name}`);
}

function* namesOf(session: Session, type: string): Task<string[]> {
  const resource = yield* session.mapping(type);
  const list = yield* session.object({
    method: 'GET',
    path: pathOf(resource, resource.namespaced ? session.namespace : ''),
  });
  return objects(list, 'items')
    .map(nameOf)
    .filter((name) => name !== '' && text(list, 'kind') !== 'Status');
}
