import type { Sentences } from '../../../sim/diagnosis/finding.ts';
import type { ChangedField, ChangedLines, ChangesKinds, Typed } from './kinds.ts';
import { fieldsText, linesText, type ObjectChange, shownOf } from './shown-changes.ts';

export const changesSpanish: Sentences<ChangesKinds> = {
  notProven: ({ change }) => `Quizá tenga que ver, pero no está probado: ${change}`,
  trigger: ({ change, restartFails }) =>
    `Solo el detonante${restartFails ? ' (un simple reinicio también falla)' : ''}: ${change}`,
  fileCreated: ({ host, path, typed }) => `${who(typed)} creó ${path}${typed ? '' : ` en ${host}`}`,
  injected: ({ fault }) => `alguien provocó la avería «${fault}»`,
  fileWritten: ({ host, path, lines, typed }) =>
    `${who(typed)} cambió ${path}${typed ? '' : ` en ${host}`}${what(lines)}`,
  fileRemoved: ({ host, path }) => `alguien quitó ${path} de ${host}`,
  unitAsked: ({ host, verb, unit }) => `alguien ejecutó «systemctl ${verb} ${unit}» en ${host}`,
  ran: ({ host, commandLine }) => ran({ host, line: commandLine }),
  signalled: ({ signal, process }) => `alguien envió ${signal} a ${process}`,
  created: (change) => onObject('creó', change),
  deleted: (change) => onObject('borró', change),
  evicted: (change) => onObject('desalojó', change),
  changed: (change) => onObject('cambió', change, what(change.lines, change.fields)),
};

function onObject(verb: string, change: ObjectChange, changed = ''): string {
  const { typed, object, details } = shownOf(change, changed);
  return typed && object === undefined ? `${ran(typed)}${details}` : `${who(typed)} ${verb} ${object}${details}`;
}

function ran({ host, line }: Typed): string {
  return `alguien ejecutó «${line}»${host === 'laptop' ? '' : ` en ${host}`}`;
}

function who(typed: Typed | undefined): string {
  return typed === undefined ? 'alguien' : `${ran(typed)}, que`;
}

function what(lines: ChangedLines | undefined, fields: readonly ChangedField[] = []): string {
  if (lines !== undefined) return `: ${lines.areRemoved ? 'le falta ' : ''}${linesText(lines, (line) => `«${line}»`)}`;
  return fields.length === 0 ? '' : `: ${fieldsText(fields)}`;
}
