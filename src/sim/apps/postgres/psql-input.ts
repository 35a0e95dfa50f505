/** Reads the statements and commands for `psql`: from `-c`, a file, standard input or the prompt. */
import type { ContainerRun } from '../../linux/container/container-run.ts';
import { readText } from '../../sh/files.ts';
import { read } from '../../sh/streams.ts';
import { fail } from '../../sh/tools/options.ts';
import { allOf, type ClientOptions, hasOption } from '../shared/databases/client-options.ts';
import { splitStatements } from '../sql/parse/tokens.ts';

/** An SQL statement, or a command of psql such as `\d`. */
export interface Item {
  readonly text: string;
  /** Text in which psql marks the position of an error: the whole `-c` argument, or this statement. */
  readonly whole: string;
  /** Position of the statement in `whole`. */
  readonly at: number;
  /** Prefix of errors in a file: `psql:init.sql:3: `. */
  readonly place: string;
  /** The same for all items of one `-c` argument, whose rest an error skips. */
  readonly group: number;
}

export interface Input {
  readonly options: ClientOptions;
  readonly variables: Map<string, string>;
  /** Input read so far. */
  text: string;
}

/** Reads all statements and commands. @returns null while more input is expected, or an exit status */
export function gather(run: ContainerRun, input: Input): Item[] | number | null {
  const { options, variables } = input;
  if (hasOption(options, 'list')) return [{ text: '\\l', whole: '', at: 0, place: '', group: 0 }];
  const given = options.given.filter(([name]) => name === 'command' || name === 'file');
  if (given.length === 0 || allOf(options, 'file').includes('-'))
    for (let text = read(run); text !== undefined; text = read(run)) {
      if (text === null) return null;
      input.text += text;
    }
  if (given.length === 0) return itemsOf(input.text, variables, '');
  const items: Item[] = [];
  for (const [name, value = ''] of given) {
    const first = items.length;
    if (name === 'command') {
      items.push(...commandItems(value, first));
      continue;
    }
    const text = value === '-' ? input.text : readText(run, value);
    if (text === undefined) return fail(run, `psql: error: ${value}: No such file or directory`);
    for (const item of itemsOf(text, variables, value === '-' ? '' : value))
      items.push({ ...item, group: first + item.group });
  }
  return items;
}

function commandItems(whole: string, group: number): Item[] {
  const parts = whole.startsWith('\\') ? [{ text: whole.trim(), at: 0 }] : splitStatements(whole, 'postgres');
  return parts.map(({ text, at }) => ({ text, whole, at, place: '', group }));
}

/** Splits input into items: statements end with `;`, commands of psql at the end of the line. */
export function itemsOf(text: string, variables: ReadonlyMap<string, string>, file: string): Item[] {
  const items: Item[] = [];
  let waiting = '';
  const add = (part: string, line: number) => {
    const place = file === '' ? '' : `psql:${file}:${line}: `;
    items.push({ text: part, whole: part, at: 0, place, group: items.length });
  };
  const lines = text.split('\n');
  for (const [index, line] of lines.entries()) {
    if (waiting.trim() === '' && line.trim().startsWith('\\')) {
      add(line.trim(), index + 1);
      continue;
    }
    waiting += `${line}\n`;
    if (!line.includes(';') && index < lines.length - 1) continue;
    const parts = splitStatements(waiting, 'postgres');
    waiting = '';
    for (const part of parts) {
      const filled = withVariables(part.text.trimStart(), variables);
      if (part.isComplete) add(`${filled};`, index + 1);
      else if (index === lines.length - 1) add(filled.trimEnd(), index + 1);
      else waiting = part.text;
    }
  }
  return items;
}

/** Replaces psql's variables: `:'db'`, `:"db"`, `:db`. */
function withVariables(text: string, variables: ReadonlyMap<string, string>): string {
  if (variables.size === 0) return text;
  return text.replace(
    /(^|[^:])(?::'(\w+)'|:"(\w+)"|:(\w+))/g,
    (all, before: string, quoted?: string, name?: string, plain?: string) => {
      const value = variables.get(quoted ?? name ?? plain ?? '');
      if (value === undefined) return all;
      return (
        before + (quoted !== undefined ? `'${value.replaceAll("'", "''")}'` : name !== undefined ? `"${value}"` : value)
      );
    },
  );
}
