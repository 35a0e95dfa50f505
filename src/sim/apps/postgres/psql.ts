/** `psql`. @source https://www.postgresql.org/docs/18/app-psql.html */

import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { hasTerminal, write } from '../../sh/streams.ts';
import type { Wait } from '../../sh/task.ts';
import { INPUT } from '../../sh/tool.ts';
import { fail, notSimulated, reportIgnored } from '../../sh/tools/options.ts';
import { allOf, hasOption, optionOf } from '../shared/databases/client-options.ts';
import type { StatementAnswer } from '../shared/databases/protocol.ts';
import type { Question } from '../shared/databases/question.ts';
import { newPrompt, type Prompt, typedLine, typedPassword } from '../shared/databases/typed-lines.ts';
import { type ErrorReport, postgresErrorText } from '../sql/error-text.ts';
import { splitStatements } from '../sql/parse/tokens.ts';
import { type PsqlFormat, psqlTable } from '../sql/text-table.ts';
import {postgresProblem, postgresVersion, readPostgresOptions, 
  sendToPostgres, type Target, targetOf,
} from './connection.ts'; // biome-ignore format: a list of names reads best as running text
import { gather, type Input, type Item, itemsOf } from './psql-input.ts';

/** Options whose names begin with a dash have no effect. */
const NAMES = {
  c: 'command', command: 'command', f: 'file', file: 'file', t: 'bare', 'tuples-only': 'bare', A: 'unaligned', 'no-align': 'unaligned',
  x: 'expanded', expanded: 'expanded', csv: 'csv', F: 'separator', 'field-separator': 'separator', v: 'set', set: 'set', variable: 'set', l: 'list', list: 'list',
  X: 'ignored', 'no-psqlrc': 'ignored', a: '-a', b: '-b', e: '-e', E: '-E', n: 'ignored', '1': '--single-transaction', 'single-transaction': '--single-transaction', P: 'pset', pset: 'pset',
}; // biome-ignore format: a table

interface State extends Input {
  readonly isInteractive: boolean;
  readonly prompt: Prompt;
  target: Target;
  /** Target of a pending `\\c`, which becomes current once the server accepts the connection. */
  next: Target | undefined;
  /** 0: not connected yet. */
  connection: number;
  isSuperuser: boolean;
  format: PsqlFormat;
  /** Undefined until the input has been read. */
  items: Item[] | undefined;
  /** Statements whose answers are pending. */
  asked: readonly Item[];
  question: Question | undefined;
  asksPassword: boolean;
  status: number;
  isOver: boolean;
}

export const psql: ContainerTool<State> = {
  start(run, args) {
    const options = readPostgresOptions(args, NAMES, ['command', 'file', 'separator', 'set', 'pset']);
    if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of psql`);
    if (hasOption(options, 'version')) {
      write(run, `psql (PostgreSQL) ${postgresVersion(run)}\n`);
      return 0;
    }
    if (hasOption(options, 'pset')) return notSimulated(run, 'psql --pset');
    const ignored = options.given.map(([name]) => name).filter((name) => name.startsWith('-'));
    reportIgnored(run, 'psql', ignored);
    const variables = new Map(
      allOf(options, 'set').map((pair) => [pair.replace(/=[\s\S]*/, ''), pair.slice(pair.indexOf('=') + 1)]),
    );
    const given = targetOf(run, options, optionOf(options, 'database') ?? options.rest[0]);
    const target =
      options.rest[1] === undefined || optionOf(options, 'user') !== undefined
        ? given
        : { ...given, user: options.rest[1] };
    const format: PsqlFormat = {
      isAligned: !hasOption(options, 'unaligned'),
      hasTitles: !hasOption(options, 'bare'),
      isExpanded: hasOption(options, 'expanded'),
      isCsv: hasOption(options, 'csv'),
      separator: optionOf(options, 'separator') ?? '|',
    };
    const isGiven = ['command', 'file', 'list'].some((name) => hasOption(options, name));
    return {
      options,
      variables,
      text: '',
      isInteractive: !isGiven && hasTerminal(run) && hasTerminal(run, 1),
      prompt: newPrompt(),
      target,
      next: undefined,
      connection: 0,
      isSuperuser: false,
      format,
      items: undefined,
      asked: [],
      question: undefined,
      asksPassword: false,
      status: 0,
      isOver: false,
    };
  },
  go(run, state) {
    while (!state.isOver) {
      const outcome = step(run, state);
      if (outcome !== undefined) return outcome;
    }
    return state.status;
  },
};

/** @returns undefined to continue */
function step(run: ContainerRun, state: State): number | Wait | undefined {
  const { question, isInteractive } = state;
  if (state.asksPassword) {
    const password = typedPassword(run);
    if (password === null) return INPUT;
    state.asksPassword = false;
    state.target = { ...state.target, password };
    sendRequest(run, state, state.asked);
  } else if (question !== undefined) return onAnswer(run, state, question);
  else if (state.items !== undefined && state.items.length > 0) nextItems(run, state, state.items);
  else if (isInteractive) {
    state.items = [];
    if (state.connection > 0) return readPromptLine(run, state);
    sendRequest(run, state, []);
  } else if (state.items === undefined) {
    const items = gather(run, state);
    if (items === null) return INPUT;
    if (typeof items === 'number') return items;
    state.items = items;
    // It connects even if it has nothing to send.
    if (items.length === 0) sendRequest(run, state, []);
  } else state.isOver = true;
  return undefined;
}

function sendRequest(run: ContainerRun, state: State, incoming: readonly Item[]): void {
  const { options, variables, isInteractive, next, target } = state;
  const stops = !isInteractive && (hasOption(options, 'command') || variables.has('ON_ERROR_STOP'));
  state.asked = incoming;
  state.question = sendToPostgres(run, next ?? target, {
    connection: next === undefined ? state.connection : 0,
    stays: isInteractive || (state.items ?? []).length > 0,
    statements: incoming.map(({ text }) => text),
    isForced: !stops,
  });
}

function onAnswer(run: ContainerRun, state: State, question: Question): number | Wait | undefined {
  const { isInteractive, next } = state;
  const { answer } = question;
  if (answer === undefined) return { k: 'question', question };
  state.question = undefined;
  const problem = postgresProblem(question, answer);
  if (problem !== undefined) {
    if (problem.endsWith('no password supplied') && hasTerminal(run)) {
      state.asksPassword = true;
      write(run, `Password for user ${(next ?? state.target).user}: `, 2);
      return undefined;
    }
    if (state.connection === 0 || !isInteractive) return fail(run, `psql: error: ${problem}`, 2);
    write(run, `${problem}\n${next === undefined ? '' : 'Previous connection kept\n'}`, 2);
    state.next = undefined;
    return undefined;
  }
  if (answer.k !== 'reply' || answer.reply.k !== 'answers') return 2;
  if (next !== undefined) {
    state.target = next;
    state.next = undefined;
    write(run, `You are now connected to database "${next.database}" as user "${next.user}".\n`);
  } else if (state.connection === 0 && isInteractive)
    write(run, `psql (${postgresVersion(run)})\nType "help" for help.\n\n`);
  state.connection = answer.reply.connection;
  state.isSuperuser = answer.reply.isSuperuser;
  show(run, state, answer.reply.answers);
  return undefined;
}

/** Runs the next command of psql, or sends all statements up to the next one. */
function nextItems(run: ContainerRun, state: State, items: Item[]): void {
  const [first] = items;
  if (first === undefined) return;
  if (isOwn(first.text)) {
    items.shift();
    runOwnCommand(run, state, first.text);
    return;
  }
  const isOther = ({ text, group }: Item) =>
    isOwn(text) || (group !== first.group && hasOption(state.options, 'command'));
  const end = items.findIndex(isOther);
  sendRequest(run, state, items.splice(0, end < 0 ? items.length : end));
}

/** Reads a line at the prompt. @returns undefined to continue */
function readPromptLine(run: ContainerRun, state: State): number | Wait | undefined {
  const { target, text, isSuperuser } = state;
  const line = typedLine(run, state.prompt, `${target.database}${text === '' ? '=' : '-'}${isSuperuser ? '#' : '>'} `);
  if (line.kind === 'waits') return INPUT;
  if (line.kind === 'interrupt') state.text = '';
  if (line.kind === 'end' || (text === '' && line.kind === 'line' && /^\s*(quit|exit)\s*$/.test(line.text)))
    state.isOver = true;
  if (line.kind !== 'line' || state.isOver) return undefined;
  state.text += `${line.text}\n`;
  const isCommand = text === '' && line.text.trim().startsWith('\\');
  const open = isCommand ? undefined : splitStatements(state.text, 'postgres').find(({ isComplete }) => !isComplete);
  state.items = itemsOf(state.text.slice(0, open?.at), state.variables, '');
  state.text = open === undefined ? '' : `${open.text.trim()}\n`;
  return undefined;
}

function isOwn(text: string): boolean {
  return text.startsWith('\\') && !/^\\(d|dt|l|du|dg|dn)\+?(\s|$)/.test(text);
}

function runOwnCommand(run: ContainerRun, state: State, text: string): void {
  const [command = '', first = '', ...rest] = text.replace(/;$/, '').split(/\s+/);
  switch (command) {
    case '\\q':
      state.isOver = true;
      return;
    case '\\c':
    case '\\connect': {
      const { target } = state;
      state.next = {
        ...target,
        database: first === '' || first === '-' ? target.database : first,
        user: rest[0] ?? target.user,
      };
      sendRequest(run, state, []);
      return;
    }
    case '\\x':
      state.format = { ...state.format, isExpanded: !state.format.isExpanded };
      write(run, `Expanded display is ${state.format.isExpanded ? 'on' : 'off'}.\n`);
      return;
    case '\\t':
      state.format = { ...state.format, hasTitles: !state.format.hasTitles };
      write(run, `Tuples only is ${state.format.hasTitles ? 'off' : 'on'}.\n`);
      return;
    case '\\echo':
      write(run, `${[first, ...rest].join(' ')}\n`);
      return;
    case '\\set':
      state.variables.set(first, rest.join(' '));
      return;
    case '\\restrict':
    case '\\unrestrict':
      return;
    default:
      write(
        run,
        /^\\(a|copy|df|di|dp|ds|dv|dx|e|encoding|g|gx|h|i|ir|o|password|pset|r|s|timing|w|z|\?|!|conninfo)$/.test(
          command,
        )
          ? `not simulated: ${command}\n`
          : `invalid command ${command}\n`,
        2,
      );
      state.status = hasOption(state.options, 'command') ? 1 : state.status;
      return;
  }
}

function show(run: ContainerRun, state: State, answers: readonly (StatementAnswer | undefined)[]): void {
  const { options, asked, format } = state;
  for (const [index, answer] of answers.entries()) {
    if (answer === undefined) continue;
    const item = asked[index]!;
    if (answer.k === 'error') {
      write(run, errorOf(answer.error, item), 2);
      if (hasOption(options, 'command')) state.status = 1;
      if (!state.variables.has('ON_ERROR_STOP')) continue;
      state.status = hasOption(options, 'command') ? 1 : 3;
      state.isOver = true;
      return;
    }
    const { result } = answer;
    if (result.k === 'rows') write(run, psqlTable(result, format, result.heading, result.footer));
    else if (result.notice !== '')
      write(
        run,
        result.notice
          .split('\n')
          .map((line) => `${item.place}NOTICE:  ${line}\n`)
          .join(''),
        2,
      );
    if (result.tag !== '' && !hasOption(options, 'quiet')) write(run, `${result.tag}\n`);
  }
}

function errorOf(error: ErrorReport, { text, whole, at, place }: Item): string {
  if (text.startsWith('\\')) return `${error.text}\n`;
  return place + postgresErrorText({ ...error, at: error.at === undefined ? undefined : error.at + at }, whole);
}
