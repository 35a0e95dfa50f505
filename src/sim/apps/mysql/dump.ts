/** `mysqldump`: prints SQL statements that recreate the data. */
import type { ContainerTool } from '../../linux/container/container-run.ts';
import { write } from '../../sh/streams.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import { type ClientOptions, hasOption } from '../shared/databases/client-options.ts';
import type { StatementAnswer } from '../shared/databases/protocol.ts';
import type { Question } from '../shared/databases/question.ts';
import { isMariadb, mysqlProblem, readMysqlOptions, sendToMysql } from './connection.ts';
import { clientVersion } from './output.ts';

interface State {
  readonly name: string;
  readonly options: ClientOptions;
  readonly isAll: boolean;
  /** Databases still to dump, and the tables to dump; none: all tables. */
  readonly databases: string[];
  tables: readonly string[];
  /** What it queries now: names of databases, names of tables, or rows. */
  stage: 'databases' | 'tables' | 'rows';
  question: Question;
}

const NAMES = {
  A: 'all', 'all-databases': 'all', B: 'databases', databases: 'databases', d: 'no data', 'no-data': 'no data', t: 'no create', 'no-create-info': 'no create',
  'single-transaction': 'ignored', 'no-tablespaces': 'ignored', quick: 'ignored', q: 'ignored', routines: 'ignored', R: 'ignored', triggers: 'ignored', events: 'ignored',
  'add-drop-table': 'ignored', 'set-gtid-purged': 'value ignored', 'column-statistics': 'value ignored', 'lock-tables': 'value ignored', 'skip-lock-tables': 'ignored',
  r: 'file', 'result-file': 'file',
}; // biome-ignore format: a table

const SYSTEM_DATABASES = /^(information_schema|performance_schema|mysql|sys)$/;

export const mysqldump: ContainerTool<State> = {
  start(run, args, name) {
    const options = readMysqlOptions(args, NAMES, ['file']);
    if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of ${name}`);
    if (hasOption(options, 'file')) return fail(run, `not simulated: ${name} --result-file`, 64);
    const isAll = hasOption(options, 'all');
    const [database = '', ...tables] = options.rest;
    if (database === '' && !isAll)
      return fail(
        run,
        `Usage: ${name} [OPTIONS] database [tables]\nOR     ${name} [OPTIONS] --databases [OPTIONS] DB1 [DB2 DB3...]\nOR     ${name} [OPTIONS] --all-databases [OPTIONS]\nFor more options, use ${name} --help`,
      );
    const databases = isAll ? [] : hasOption(options, 'databases') ? [...options.rest] : [database];
    const stage = isAll ? 'databases' : 'tables';
    const incoming = isAll ? ['SHOW DATABASES'] : ['SHOW TABLES'];
    const question = sendToMysql(run, options, { database: databases[0] ?? '', statements: incoming });
    return { name, options, isAll, databases, tables: hasOption(options, 'databases') ? [] : tables, stage, question };
  },
  go(run, state) {
    const { name, options, databases } = state;
    for (;;) {
      const { answer } = state.question;
      if (answer === undefined) return { k: 'question', question: state.question };
      const problem = mysqlProblem(state.question, answer, isMariadb(name, run));
      if (problem !== undefined)
        return fail(run, `${name}: Got error: ${problem.code}: ${problem.text} when trying to connect`, 2);
      if (answer.k !== 'reply' || answer.reply.k !== 'answers') return 2;
      const { answers, version } = answer.reply;
      const failure = answers.find((item) => item?.k === 'error');
      if (failure?.k === 'error')
        return fail(run, `${name}: Got error: ${failure.error.code}: ${failure.error.text}`, 2);
      if (state.stage === 'databases') {
        databases.push(...firstColumn(answers[0]).filter((item) => !SYSTEM_DATABASES.test(item)));
        state.stage = 'tables';
      } else if (state.stage === 'tables') {
        const known = firstColumn(answers[0]);
        const missing = state.tables.find((table) => !known.includes(table));
        if (missing !== undefined) return fail(run, `${name}: Couldn't find table: "${missing}"`, 6);
        if (state.tables.length === 0) state.tables = known;
        write(
          run,
          heading(
            clientVersion(run, isMariadb(name, run)),
            state.question.host,
            databases[0]!,
            version,
            state.isAll || hasOption(options, 'databases'),
          ),
        );
        state.stage = 'rows';
        const statements = state.tables.flatMap((table) => [
          `SHOW CREATE TABLE \`${table}\``,
          `SELECT * FROM \`${table}\``,
        ]);
        state.question = sendToMysql(run, options, { database: databases[0]!, statements });
        continue;
      } else {
        for (const [index, table] of state.tables.entries())
          write(run, tableText(table, answers[index * 2], answers[index * 2 + 1], options));
        databases.shift();
        state.tables = [];
        state.stage = 'tables';
      }
      if (databases.length === 0) {
        write(run, '-- Dump completed\n');
        return 0;
      }
      state.question = sendToMysql(run, options, {
        database: databases[0]!,
        statements: ['SHOW TABLES'],
      });
    }
  },
};

function firstColumn(answer: StatementAnswer | undefined): string[] {
  return answer?.k === 'result' && answer.result.k === 'rows' ? answer.result.rows.map(([cell]) => cell ?? '') : [];
}

function heading(client: string, host: string, database: string, server: string, isOneOfMany: boolean): string {
  const create = `--\n-- Current Database: \`${database}\`\n--\n\nCREATE DATABASE IF NOT EXISTS \`${database}\`;\n\nUSE \`${database}\`;\n\n`;
  return `-- MySQL dump 10.13  Distrib ${client}, for Linux (x86_64)
--
-- Host: ${host || 'localhost'}    Database: ${database}
-- ------------------------------------------------------
-- Server version\t${server}

${isOneOfMany ? create : ''}`;
}

function tableText(
  table: string,
  made: StatementAnswer | undefined,
  filled: StatementAnswer | undefined,
  options: ClientOptions,
): string {
  const create = made?.k === 'result' && made.result.k === 'rows' ? (made.result.rows[0]?.[1] ?? '') : '';
  const rows = filled?.k === 'result' && filled.result.k === 'rows' ? filled.result : undefined;
  const quoted = (cell: string | null, index: number) => {
    if (cell === null) return 'NULL';
    return rows?.columns[index]?.isNumeric === true
      ? cell
      : `'${cell.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;
  };
  const structure = `--\n-- Table structure for table \`${table}\`\n--\n\nDROP TABLE IF EXISTS \`${table}\`;\n${create};\n\n`;
  const values = rows?.rows.map((row) => `(${row.map(quoted).join(',')})`).join(',') ?? '';
  const insert = values === '' ? '' : `INSERT INTO \`${table}\` VALUES ${values};\n`;
  const data = `--\n-- Dumping data for table \`${table}\`\n--\n\nLOCK TABLES \`${table}\` WRITE;\n${insert}UNLOCK TABLES;\n\n`;
  return (hasOption(options, 'no create') ? '' : structure) + (hasOption(options, 'no data') ? '' : data);
}
