import type { Sentences } from '../../../sim/diagnosis/finding.ts';
import type { ChangedField, ChangedLines, ChangesKinds, Typed } from './kinds.ts';
import { fieldsText, linesText, type ObjectChange, shownOf } from './shown-changes.ts';

export const changesEnglish: Sentences<ChangesKinds> = {
  notProven: ({ change }) => `Perhaps related, but not proven: ${change}`,
  trigger: ({ change, restartFails }) =>
    `Only the trigger${restartFails ? ' (a plain restart fails too)' : ''}: ${change}`,
  fileCreated: ({ host, path, typed }) => `${who(typed)} created ${path}${typed ? '' : ` on ${host}`}`,
  injected: ({ fault }) => `somebody injected the fault “${fault}”`,
  fileWritten: ({ host, path, lines, typed }) =>
    `${who(typed)} changed ${path}${typed ? '' : ` on ${host}`}${what(lines)}`,
  fileRemoved: ({ host, path }) => `somebody removed ${path} on ${host}`,
  unitAsked: ({ host, verb, unit }) => `somebody ran “systemctl ${verb} ${unit}” on ${host}`,
  ran: ({ host, commandLine }) => ran({ host, line: commandLine }),
  signalled: ({ signal, process }) => `somebody sent ${signal} to ${process}`,
  created: (change) => onObject('created', change),
  deleted: (change) => onObject('deleted', change),
  evicted: (change) => onObject('evicted', change),
  changed: (change) => onObject('changed', change, what(change.lines, change.fields)),
};

function onObject(verb: string, change: ObjectChange, changed = ''): string {
  const { typed, object, details } = shownOf(change, changed);
  return typed && object === undefined ? `${ran(typed)}${details}` : `${who(typed)} ${verb} ${object}${details}`;
}

function ran({ host, line }: Typed): string {
  return `somebody ran “${line}”${host === 'laptop' ? '' : ` on ${host}`}`;
}

function who(typed: Typed | undefined): string {
  return typed === undefined ? 'somebody' : `${ran(typed)}, which`;
}

function what(lines: ChangedLines | undefined, fields: readonly ChangedField[] = []): string {
  if (lines !== undefined) return `: ${lines.areRemoved ? 'it lacks ' : ''}${linesText(lines, (line) => `“${line}”`)}`;
  return fields.length === 0 ? '' : `: ${fieldsText(fields)}`;
}
