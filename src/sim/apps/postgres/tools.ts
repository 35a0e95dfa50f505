/** Clients of PostgreSQL, by command name. */

import type { ContainerTool } from '../../linux/container/container-run.ts';
import { write } from '../../sh/streams.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import { type ClientOptions, hasOption, optionOf } from '../shared/databases/client-options.ts';
import type { Question } from '../shared/databases/question.ts';
import { postgresProblem, postgresVersion, readPostgresOptions, sendToPostgres, targetOf } from './connection.ts';
import { pgDump } from './pg-dump.ts';
import { psql } from './psql.ts';

/** @source postgres src/bin/scripts/pg_isready.c */
const pgIsready: ContainerTool<{ readonly isQuiet: boolean; readonly question: Question }> = {
  start(run, args) {
    const options = readPostgresOptions(args, { t: 'timeout', timeout: 'timeout' }, ['timeout']);
    if (options.unknown !== undefined)
      return fail(
        run,
        `pg_isready: unrecognized option '${options.unknown}'\npg_isready: hint: Try "pg_isready --help" for more information.`,
        3,
      );
    if (hasOption(options, 'version')) {
      write(run, `pg_isready (PostgreSQL) ${postgresVersion(run)}\n`);
      return 0;
    }
    const target = targetOf(run, options, optionOf(options, 'database'));
    return {
      isQuiet: hasOption(options, 'quiet'),
      question: sendToPostgres(
        run,
        { ...target, connectTimeout: optionOf(options, 'timeout') ?? '3' },
        { statements: [] },
      ),
    };
  },
  go(run, { isQuiet, question }) {
    const { answer, host, port, socket } = question;
    if (answer === undefined) return { k: 'question', question };
    const isUp = answer.k === 'reply';
    // While starting, the server rejects connections with this message.
    const isRejecting = isUp && answer.reply.k === 'refused' && answer.reply.error.text.includes('starting up');
    const place = host === '' ? socket.replace(/\/\.s\.PGSQL\.\d+$/, '') : host;
    const what = isRejecting ? 'rejecting connections' : isUp ? 'accepting connections' : 'no response';
    if (!isQuiet) write(run, `${place}:${port} - ${what}\n`);
    return isRejecting ? 1 : isUp ? 0 : 2;
  },
};

interface Script {
  readonly tool: string;
  readonly question: Question;
}

/** Tools that run a single statement, such as `createdb`. */
function script(
  tool: string,
  failure: string,
  statement: (name: string, options: ClientOptions) => string,
): ContainerTool<Script> {
  return {
    start(run, args) {
      const options = readPostgresOptions(
        args,
        { O: 'owner', owner: 'owner', 'if-exists': 'lenient', s: 'superuser', superuser: 'superuser' },
        ['owner'],
      );
      if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of ${tool}`);
      const target = targetOf(run, options, 'postgres');
      const name = `"${(options.rest[0] ?? target.user).replaceAll('"', '""')}"`;
      const owner = optionOf(options, 'owner');
      const text = statement(hasOption(options, 'lenient') ? `IF EXISTS ${name}` : name, options);
      return {
        tool,
        question: sendToPostgres(run, target, {
          statements: [owner === undefined ? text : `${text} OWNER "${owner}"`],
        }),
      };
    },
    go(run, { question }) {
      const { answer } = question;
      if (answer === undefined) return { k: 'question', question };
      const problem = postgresProblem(question, answer);
      if (problem !== undefined) return fail(run, `${tool}: error: ${problem}`);
      const [first] = answer.k === 'reply' && answer.reply.k === 'answers' ? answer.reply.answers : [];
      return first?.k === 'error' ? fail(run, `${tool}: error: ${failure}: ERROR:  ${first.error.text}`) : 0;
    },
  };
}

export const POSTGRES_TOOLS: Readonly<Record<string, ContainerTool>> = {
  createdb: script('createdb', 'database creation failed', (name) => `CREATE DATABASE ${name}`) as ContainerTool,
  createuser: script(
    'createuser',
    'creation of new role failed',
    (name, options) => `CREATE ROLE ${name} LOGIN${hasOption(options, 'superuser') ? ' SUPERUSER' : ''}`,
  ) as ContainerTool,
  dropdb: script('dropdb', 'database removal failed', (name) => `DROP DATABASE ${name}`) as ContainerTool,
  pg_dump: pgDump as ContainerTool,
  pg_isready: pgIsready as ContainerTool,
  psql: psql as ContainerTool,
};
