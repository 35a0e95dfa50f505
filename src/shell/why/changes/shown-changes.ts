/** Chooses what the line of an origin shows, for the sentences of both languages. It does not repeat what the typed command shows. */

import type { ChangedField, ChangedLines, Typed } from './kinds.ts';

const MAX_COMMAND_LENGTH = 66;
const MAX_PATH_LENGTH = 45;
const MAX_VALUE_LENGTH = 60;
/** The first field or line is always shown, and the others if they fit. */
const MAX_LIST_LENGTH = 76;

/** These commands of kubectl do not tell what they change, or only in JSON. */
const OPAQUE = / (patch|edit|undo) | …$/;
/** These may write other objects than the one that they name. */
const INDIRECT = / (-f|-k|--filename|--kustomize|--expose)\b/;
const PATCH = / --type[= ]\S+| (-p|--patch)[= ]('[^']*'?|…)/g;

export interface ObjectChange {
  readonly resource: string;
  readonly name: string;
  readonly typed?: Typed | undefined;
}

interface Shown {
  readonly typed: Typed | undefined;
  /** Undefined if the command names it. */
  readonly object: string | undefined;
  readonly details: string;
}

/** @param details  the changed fields or lines */
export function shownOf({ resource, name, typed }: ObjectChange, details: string): Shown {
  const object = `${resource}/${name}`;
  if (typed === undefined) return { typed, object, details };
  const isNamedBy = (line: string) =>
    /^kubectl /.test(line) && !INDIRECT.test(line) && line.split(/[ /]/).includes(name);
  if (isNamedBy(typed.line) && !OPAQUE.test(typed.line)) return { typed, object: undefined, details: '' };
  const line = details === '' ? typed.line : shortCommand(typed.line);
  return { typed: { ...typed, line }, object: isNamedBy(line) ? undefined : object, details };
}

function shortCommand(line: string): string {
  const bare = line.replace(PATCH, '').replace(/ …$/, '');
  // A cut between a flag and its value would leave the flag alone.
  const start = bare.slice(0, bare.lastIndexOf(' ', MAX_COMMAND_LENGTH)).replace(/ -\w$/, '');
  const short = bare.length > MAX_COMMAND_LENGTH ? start : bare;
  return short === line ? line : `${short} …`;
}

/** `replicas=0, command.0="sleep", "5"`: the next item of a list needs no path. */
export function fieldsText(fields: readonly ChangedField[]): string {
  const texts = fields.map(({ path, value }, at) => {
    if (value === undefined) return shortPath(path);
    const nextItem = fields[at - 1]?.path.replace(/(?<=\.)\d+$/, (index) => String(Number(index) + 1));
    return path === nextItem ? shortValue(value) : `${shortPath(path)}=${shortValue(value)}`;
  });
  return listed(texts);
}

export function linesText({ texts }: ChangedLines, quoted: (text: string) => string): string {
  return listed(texts.map(quoted));
}

/** The first part, and as many of the last ones as fit. */
function shortPath(path: string): string {
  const first = path.indexOf('.');
  const rest = path.indexOf('.', path.length - MAX_PATH_LENGTH + first);
  return path.length <= MAX_PATH_LENGTH || rest <= first ? path : `${path.slice(0, first)}…${path.slice(rest + 1)}`;
}

/** Both ends matter, as in the name of an image. */
function shortValue(value: unknown): string {
  const json = JSON.stringify(value);
  const half = MAX_VALUE_LENGTH / 2;
  return json.length <= MAX_VALUE_LENGTH ? json : `${json.slice(0, half)}…${json.slice(1 - half)}`;
}

function listed(items: readonly string[]): string {
  const end = items.findIndex((_, at) => at > 0 && items.slice(0, at + 1).join(', ').length > MAX_LIST_LENGTH);
  return (end === -1 ? items : [...items.slice(0, end), '…']).join(', ');
}
