/** Records which of the user's files a world may reveal. The lists are files on the laptop, so they are saved and rewound with the world. */
import { isHidden } from '../../../platform/shared-folder.ts';
import type { Input, LoggedInput, World } from '../../../sim/cluster/world.ts';
import type { Gateway } from '../gateway/gateway.ts';

export const HOME = '/root/';
const host = 'laptop';
/** The log names it as the command of the inputs that copy files. */
const COMMAND = '--files';
/** The same for the inputs that save the blocks of a demo's text. */
export const BLOCK_COMMAND = '--blocks';
/** Each has a path on a line. */
export const LISTS = {
  /** The files that are in the world or in its history. */
  copied: '/etc/k8s-descompuesto/copied-files',
  /** Those of them whose present text a command has read or written. */
  read: '/etc/k8s-descompuesto/read-files',
  /** The private files that a command has read or written. */
  used: '/etc/k8s-descompuesto/used-private-files',
};

type List = keyof typeof LISTS;

type RealFiles = Readonly<Record<'copied' | 'used', readonly string[]>>;

export function injectCopy(gateway: Gateway, input: Input, line = COMMAND): void {
  gateway.forCommand({ host, line, at: gateway.world.now }).inject(input);
}

/** Such an input is no change that the user has made in the shell. */
export function isFolderCopy({ command }: LoggedInput): boolean {
  return command?.line === COMMAND;
}

/** Like `isFolderCopy`, but also true for the blocks of a demo's text, which are none of the user's files. */
export function isGivenFile(logged: LoggedInput): boolean {
  return isFolderCopy(logged) || logged.command?.line === BLOCK_COMMAND;
}

/** For an input of the copy: whether it records that a command has used a private file. */
export function usesPrivateFile(input: Input): boolean {
  return input.type === 'append-file' && input.path === LISTS.used;
}

/** @returns the paths of the files that this input records as read */
export function filesReadIn(input: Input): string[] {
  return input.type === 'append-file' && input.path === LISTS.read
    ? linesOf(input.content).map((name) => HOME + name)
    : [];
}

/** @returns the files that the copy has changed, as in `laptop:/root/web.yaml` */
export function copiedFilesIn(inputs: readonly LoggedInput[]): string[] {
  return inputs.filter(isGivenFile).flatMap(({ input }) => ('path' in input ? `${host}:${input.path}` : []));
}

export function addToList(gateway: Gateway, list: List, names: readonly string[]): void {
  if (names.length === 0) return;
  const listed = new Set(listIn(gateway.world, list));
  const added = names.map(asLine).filter((name) => !listed.has(name));
  if (added.length > 0)
    injectCopy(gateway, { type: 'append-file', host, path: LISTS[list], content: `${added.join('\n')}\n` });
}

/** Call it when a command gets the text of a file on the laptop, or has replaced that text. Only then may the file be shared. */
export function markAsRead(gateway: Gateway, path: string): void {
  const name = listedName(path);
  if (name === undefined || !isListed(gateway.world, 'copied', name) || isListed(gateway.world, 'read', name)) return;
  injectCopy(gateway, { type: 'append-file', host, path: LISTS.read, content: `${name}\n` });
}

/** Call it before these files get a new text from the folder. */
export function markAsUnread(gateway: Gateway, names: readonly string[]): void {
  const changed = new Set(names.map(asLine));
  const read = listIn(gateway.world, 'read');
  const left = read.filter((name) => !changed.has(name));
  const content = left.map((name) => `${name}\n`).join('');
  if (left.length < read.length) injectCopy(gateway, { type: 'write-file', host, path: LISTS.read, content });
}

/** @param alsoUsed  the private files that the shell has used. The copy of a world that `fork` makes does not list them */
export function realFilesIn(world: World, alsoUsed: Iterable<string> = []): RealFiles {
  // A session of 1.2.0 has no lists, and it contains hidden files too.
  const logged = world.inputs
    .filter(isFolderCopy)
    .flatMap(({ input }) => (input.type === 'write-file' && input.path.startsWith(HOME) ? input.path : []))
    .map((path) => asLine(path.slice(HOME.length)));
  // The history still has this list after a command has removed its file.
  const everUsed = world.inputs.flatMap((each) =>
    isFolderCopy(each) && usesPrivateFile(each.input) && 'content' in each.input ? linesOf(each.input.content) : [],
  );
  const used = new Set([...listIn(world, 'used'), ...everUsed, ...alsoUsed, ...logged.filter(isHidden)]);
  const copied = new Set([...listIn(world, 'copied'), ...logged].filter((name) => !used.has(name)));
  return { copied: [...copied].sort(), used: [...used].sort() };
}

/** @returns what the lists call a file; undefined if it is not in the home */
export function listedName(path: string): string | undefined {
  return path.startsWith(HOME) ? asLine(path.slice(HOME.length)) : undefined;
}

export function isListed(world: World, list: List, name: string): boolean {
  const [text, line] = [textOf(world, list), `${asLine(name)}\n`];
  return text.startsWith(line) || text.includes(`\n${line}`);
}

export function linesOf(list: string): string[] {
  return list.split('\n').slice(0, -1);
}

function asLine(name: string): string {
  return name.replaceAll('\n', ' ');
}

function listIn(world: World, list: List): string[] {
  return linesOf(textOf(world, list));
}

function textOf({ kernel }: World, list: List): string {
  return kernel.state.hosts.get(host)?.files.get(LISTS[list])?.content ?? '';
}
