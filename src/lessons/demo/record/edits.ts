/** A demo has no person at an editor. So a saved file becomes a here-document, and `kubectl edit` becomes `kubectl patch`. */

import { fileNameOf } from '../../../platform/path.ts';
import {
  filesReadIn,
  HOME,
  isFolderCopy,
  realFilesIn,
  usesPrivateFile,
} from '../../../shell/laptop/home/real-files.ts';
import { isOnMachine, type ShellPlace } from '../../../shell/laptop/terminals/place.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { apiRequestOf } from '../../../shell/why/changes/changes.ts';
import type { LoggedInput, World } from '../../../sim/cluster/world.ts';
import { isUndoable } from '../../run/rewinds.ts';
import type { Entry, TypedLine } from './typed-lines.ts';

const LAPTOP = 'laptop';
const PREFIX = String.raw`^(?:\w+=\S+ +|sudo +|ssh +(?:-t +)?\S+ +["']?)*`;
const FILE_EDITOR = new RegExp(`${PREFIX}(?:vim?|nano|edit|editor) `);
const OBJECT_EDITOR = new RegExp(`${PREFIX}(?:kubectl|k) +(?:-\\S+ +(?:[^-\\s]\\S* +)?)*edit `);
const OTHER_EDITOR = new RegExp(`${PREFIX}(?:systemctl +edit |(?:kubectl|k) .* --edit\\b)`);
const MERGE_PATCH = 'application/merge-patch+json';

/** The files of `--files` that the user has changed outside, in an editor of their own. The demo finds only their last version in its folder. */
export class EditedFiles {
  readonly #changed = new Set<string>();
  readonly #private: ReadonlySet<string>;
  /** By path, the version that the laptop has now and the demo has not written yet. */
  readonly #due = new Map<string, string>();
  /** Those of them that no command has read. */
  readonly #unread = new Set<string>();
  /** The files that commands have written while the cluster had something private, as in `laptop:/root/a`. */
  readonly #derived = new Set<string>();
  readonly isRealCluster: boolean;
  #hasSecrets: boolean;

  constructor(world: World) {
    this.isRealCluster = world.spec.copy !== undefined;
    this.#hasSecrets = this.isRealCluster;
    const first = new Map<string, string>();
    for (const { content, path } of copiesIn(world.inputs)) {
      if ((first.get(path) ?? content) !== content) this.#changed.add(path);
      else first.set(path, content);
    }
    this.#private = new Set(realFilesIn(world).used.map((name) => HOME + name));
  }

  noteCopies(inputs: readonly LoggedInput[]): void {
    for (const logged of inputs) {
      for (const { content, path } of copiesIn([logged])) {
        if (this.#changed.has(path)) this.#due.set(path, content);
        this.#unread.add(path);
      }
      for (const path of filesReadIn(logged.input)) this.#unread.delete(path);
    }
  }

  /** Call it for commands that are no editors. An editor would save what they have written again, as if the user had typed it. */
  noteWrites(inputs: readonly LoggedInput[]): void {
    for (const logged of inputs) {
      const { input } = logged;
      this.#hasSecrets ||= usesPrivateFile(input);
      if (this.#hasSecrets && 'path' in input && !isFolderCopy(logged))
        this.#derived.add(`${input.host}:${input.type === 'rename-file' ? input.to : input.path}`);
    }
  }

  /** The text of a private file must not get into a demo. */
  isPrivate(host: string, path: string): boolean {
    return (host === LAPTOP && this.#private.has(path)) || this.#derived.has(`${host}:${path}`);
  }

  /** @returns the commands that write the files which this command names, by their own name or by a folder's */
  takeFor({ line, place }: TypedLine, inputs: readonly LoggedInput[]): Entry[] {
    const readNow = new Set(inputs.flatMap(({ input }) => filesReadIn(input)));
    const isRead = (path: string) => readNow.has(path) || !this.#unread.has(path);
    const words = new Set(line.split(/[\s/='"<,;]+/));
    const isNamed = (path: string) => ['.', ...path.slice(HOME.length).split('/')].some((name) => words.has(name));
    const named = [...this.#due].filter(([path]) => isOnMachine(place, LAPTOP) && isNamed(path) && isRead(path));
    for (const [path] of named) this.#due.delete(path);
    return named
      .filter(([path]) => !this.isPrivate(LAPTOP, path))
      .map(([path, content]) => ({ kind: 'offstage', text: fileCommand(pathFrom(place, LAPTOP, path), content) }));
  }
}

/** @param inputs  those that the command has made */
export function withoutEditors(command: TypedLine, inputs: readonly LoggedInput[], files: EditedFiles): Entry[] {
  const opensEditor = (text: string) => [FILE_EDITOR, OBJECT_EDITOR, OTHER_EDITOR].some((each) => each.test(text));
  const parts = command.line.split(/ *(?:&&|;) */);
  const isChange = inputs.some(isUndoable);
  const due = files.takeFor(command, inputs);
  if (!parts.every(opensEditor)) files.noteWrites(inputs);
  if (command.line.includes('\n') || !parts.some(opensEditor))
    return [...due, { kind: 'command', text: command.line, isChange }];
  return [
    ...due,
    ...parts.flatMap((text): Entry[] => {
      if (FILE_EDITOR.test(text)) return savedFile({ ...command, line: text }, inputs, files);
      if (OBJECT_EDITOR.test(text) && files.isRealCluster) return [{ kind: 'leftOut', text }];
      if (OBJECT_EDITOR.test(text)) return command.end?.exitCode === 0 ? patchesIn(inputs) : [];
      if (OTHER_EDITOR.test(text)) return [{ kind: 'leftOut', text }];
      return text === '' ? [] : [{ kind: 'command', text, isChange }];
    }),
  ];
}

/** The room saw the file in the editor, so `cat` shows it. */
function savedFile({ line, place }: TypedLine, inputs: readonly LoggedInput[], files: EditedFiles): Entry[] {
  const writes = inputs
    .filter(isUndoable)
    .flatMap(({ input }) => (input.type === 'write-file' && line.includes(fileNameOf(input.path)) ? input : []));
  const last = writes.at(-1);
  if (last === undefined) return [];
  const { content, host, path } = last;
  if (files.isPrivate(host, path)) return [{ kind: 'leftOut', text: line }];
  const name = pathFrom(place, host, path);
  const login = isOnMachine(place, host) ? undefined : `ssh ${host}`;
  return [
    { kind: 'offstage', text: fileCommand(name, content, login) },
    { kind: 'command', text: [login ?? [], 'cat', name].flat().join(' '), isChange: true },
  ];
}

/** kubectl opens the editor again after a refused patch, so only the last one for each object counts. */
function patchesIn(inputs: readonly LoggedInput[]): Entry[] {
  const patches = new Map<string, string>();
  for (const { input } of inputs) {
    const api = apiRequestOf(input);
    if (api?.request.method !== 'PATCH') continue;
    const { body, contentType } = api.request;
    const namespace = api.namespace && api.namespace !== 'default' ? ` -n ${api.namespace}` : '';
    const part = api.subresource ? ` --subresource ${api.subresource}` : '';
    const type = contentType === MERGE_PATCH ? ' --type merge' : '';
    patches.set(`${api.resource} ${api.name}${namespace}${part}`, `${type} -p ${quote(JSON.stringify(body))}`);
  }
  return [...patches].map(([object, patch]) => ({
    kind: 'command',
    text: `kubectl patch ${object}${patch}`,
    isChange: true,
  }));
}

/** @param name  as a word of the shell @param login  the command that reaches the file's machine */
export function fileCommand(name: string, content: string, login?: string): string {
  const lines = content.replace(/\n$/, '').split('\n');
  let end = 'EOF';
  while (lines.some((line) => line.trim() === end)) end += '_';
  const write = `cat > ${name}`;
  return [`${login ? `${login} ${quote(write)}` : write} <<'${end}'`, ...lines, end].join('\n');
}

function copiesIn(inputs: readonly LoggedInput[]) {
  return inputs
    .filter(isFolderCopy)
    .flatMap(({ input }) => (input.type === 'write-file' && input.path.startsWith(HOME) ? input : []));
}

function pathFrom(place: ShellPlace, host: string, path: string): string {
  const isAtHome = isOnMachine(place, host) && `${place.directory}/` === HOME;
  return quote(isAtHome && path.startsWith(HOME) ? path.slice(HOME.length) : path);
}
