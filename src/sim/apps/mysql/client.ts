/** `mysql` and `mariadb`. @source https://dev.mysql.com/doc/refman/9.4/en/mysql-command-options.html */

import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { hasTerminal, read, write } from '../../sh/streams.ts';
import type { Wait } from '../../sh/task.ts';
import { INPUT } from '../../sh/tool.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import { hasOption, optionOf } from '../shared/databases/client-options.ts';
import type { Question } from '../shared/databases/question.ts';
import { newPrompt, type Prompt, typedLine, typedPassword } from '../shared/databases/typed-lines.ts';
import { isMariadb, mysqlProblem, readMysqlOptions, sendToMysql } from './connection.ts';
import {
  finishedStatements,
  greeting,
  type InputStatement,
  type Output,
  show,
  statementsOf,
  versionText,
} from './output.ts';

const NAMES = {
  e: 'execute', execute: 'execute', N: 'no titles', 'skip-column-names': 'no titles', B: 'batch', batch: 'batch', D: 'database', database: 'database',
  t: 'table', table: 'table', s: 'silent', silent: 'silent', r: 'raw', raw: 'raw', E: 'vertical', vertical: 'vertical', f: 'force', force: 'force',
  A: 'ignored', 'no-auto-rehash': 'ignored', comments: 'ignored', n: 'ignored', unbuffered: 'ignored', 'skip-print-query-on-error': 'ignored',
}; // biome-ignore format: a table

interface State extends Output {
  /** Null until it has been typed, after `-p`. */
  password: string | undefined | null;
  database: string;
  /** 0: not connected yet. */
  connection: number;
  /** Input that has not been sent yet. */
  text: string;
  asked: readonly InputStatement[];
  question: Question | undefined;
  readonly prompt: Prompt;
}

export const mysql: ContainerTool<State> = {
  start(run, args, name) {
    const options = readMysqlOptions(args, NAMES, ['execute', 'database']);
    const isMaria = isMariadb(name, run);
    if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of ${name}`);
    if (hasOption(options, 'version')) {
      write(run, versionText(run, name, isMaria));
      return 0;
    }
    const given = optionOf(options, 'password');
    if (given !== undefined && !isMaria)
      write(run, `${name}: [Warning] Using a password on the command line interface can be insecure.\n`, 2);
    const asks = hasOption(options, 'password') && given === undefined;
    if (asks) write(run, 'Enter password: ', 2);
    return {
      options,
      isMaria,
      isInteractive:
        hasTerminal(run) && hasTerminal(run, 1) && !hasOption(options, 'execute') && !hasOption(options, 'batch'),
      password: asks ? null : (given ?? run.task.vars.get('MYSQL_PWD')),
      database: optionOf(options, 'database') ?? options.rest[0] ?? '',
      connection: 0,
      text: optionOf(options, 'execute') ?? '',
      asked: [],
      question: undefined,
      prompt: newPrompt(),
    };
  },
  go(run, state) {
    for (;;) {
      if (state.question !== undefined) {
        const status = onAnswer(run, state, state.question);
        if (status !== undefined) return status;
        continue;
      }
      if (state.password === null) {
        state.password = typedPassword(run);
        if (state.password === null) return INPUT;
      }
      if (!state.isInteractive) {
        for (
          let text = hasOption(state.options, 'execute') ? undefined : read(run);
          text !== undefined;
          text = read(run)
        ) {
          if (text === null) return INPUT;
          state.text += text;
        }
        sendRequest(run, state, statementsOf(state.text));
      } else if (state.connection === 0) sendRequest(run, state, []);
      else {
        const outcome = readPromptLine(run, state);
        if (outcome !== undefined) return outcome;
      }
    }
  },
};

function sendRequest(run: ContainerRun, state: State, incoming: readonly InputStatement[]): void {
  const { options, isInteractive, password, database, connection } = state;
  state.asked = incoming;
  state.question = sendToMysql(run, options, {
    password: password ?? undefined,
    database,
    connection,
    stays: isInteractive,
    statements: incoming.map(({ text }) => text),
    isForced: isInteractive || hasOption(options, 'force'),
  });
}

/** @returns undefined to continue */
function onAnswer(run: ContainerRun, state: State, question: Question): number | Wait | undefined {
  const { isInteractive, isMaria, asked } = state;
  const { answer } = question;
  if (answer === undefined) return { k: 'question', question };
  state.question = undefined;
  const problem = mysqlProblem(question, answer, isMaria);
  if (problem !== undefined) {
    const text = `ERROR ${problem.code} (${problem.state}): ${problem.text}`;
    // After a connection error, a client that was connected before stays at its prompt.
    if (state.connection === 0) return fail(run, text);
    write(run, `${text}\n`, 2);
    return undefined;
  }
  if (answer.k !== 'reply' || answer.reply.k !== 'answers') return 1;
  const { answers, version, connection, database } = answer.reply;
  if (state.connection === 0 && isInteractive) write(run, greeting(version, connection, isMaria));
  state.connection = connection;
  state.database = database;
  const status = show(run, state, asked, answers);
  return isInteractive ? undefined : status;
}

/** Reads a line at the prompt. @returns undefined to continue */
function readPromptLine(run: ContainerRun, state: State): number | Wait | undefined {
  const { isMaria, database, text, prompt } = state;
  const first = isMaria ? `MariaDB [${database || '(none)'}]> ` : 'mysql> ';
  const line = typedLine(run, prompt, text === '' ? first : '-> '.padStart(first.length));
  if (line.kind === 'waits') return INPUT;
  if (line.kind === 'interrupt') {
    state.text = '';
    return undefined;
  }
  const word = line.kind === 'end' ? 'quit' : text === '' ? line.text.trim().replace(/;$/, '').toLowerCase() : '';
  if (/^(quit|exit|\\q)$/.test(word)) {
    write(run, 'Bye\n');
    return 0;
  }
  if (line.kind !== 'line') return undefined;
  if (/^(help|\\h|\?|status|\\s|source .*|system .*|edit|tee .*|pager .*)$/.test(word)) {
    write(run, `not simulated: ${word}\n`, 2);
    return undefined;
  }
  state.text += `${line.text}\n`;
  if (/\\c\s*$/.test(line.text) || state.text.trim() === '') state.text = '';
  else {
    const { asked, rest } = finishedStatements(state.text);
    state.text = rest;
    if (asked.length > 0) sendRequest(run, state, asked);
  }
  return undefined;
}
