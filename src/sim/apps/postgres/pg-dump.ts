/** `pg_dump`: prints rows as INSERT statements, like the real one with `--inserts`. */

import type { ContainerTool } from '../../linux/container/container-run.ts';
import { write } from '../../sh/streams.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import { hasOption, optionOf } from '../shared/databases/client-options.ts';
import type { StatementAnswer } from '../shared/databases/protocol.ts';
import type { Question } from '../shared/databases/question.ts';
import {
  postgresProblem,
  postgresVersion,
  readPostgresOptions,
  sendToPostgres,
  type Target,
  targetOf,
} from './connection.ts';

interface State {
  readonly target: Target;
  readonly hasRows: boolean;
  readonly hasTables: boolean;
  tables: readonly string[] | undefined;
  question: Question;
}

const NAMES = {
  s: 'schema only', 'schema-only': 'schema only', a: 'data only', 'data-only': 'data only', inserts: 'ignored', O: 'ignored', 'no-owner': 'ignored', x: 'ignored',
  'no-privileges': 'ignored', c: 'clean', clean: 'clean', F: 'format', format: 'format', f: 'file', file: 'file', t: 'table', table: 'table', v: 'ignored', verbose: 'ignored',
}; // biome-ignore format: a table

export const pgDump: ContainerTool<State> = {
  start(run, args) {
    const options = readPostgresOptions(args, NAMES, ['format', 'file', 'table']);
    if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of pg_dump`);
    const other =
      ['clean', 'file', 'table'].find((name) => hasOption(options, name)) ??
      (/^(p|plain)$/.test(optionOf(options, 'format') ?? 'p') ? undefined : 'format');
    if (other !== undefined) return fail(run, `not simulated: pg_dump --${other}`, 64);
    const target = targetOf(run, options, optionOf(options, 'database') ?? options.rest[0]);
    const question = sendToPostgres(run, target, {
      statements: ['SELECT tablename FROM pg_tables ORDER BY tablename'],
    });
    return {
      target,
      hasRows: !hasOption(options, 'schema only'),
      hasTables: !hasOption(options, 'data only'),
      tables: undefined,
      question,
    };
  },
  go(run, state) {
    for (;;) {
      const { question, target } = state;
      if (question.answer === undefined) return { k: 'question', question };
      const problem = postgresProblem(question, question.answer);
      if (problem !== undefined) return fail(run, `pg_dump: error: ${problem}`);
      if (question.answer.k !== 'reply' || question.answer.reply.k !== 'answers') return 1;
      const { answers, version } = question.answer.reply;
      const failure = answers.find((answer) => answer?.k === 'error');
      if (failure?.k === 'error') return fail(run, `pg_dump: error: query failed: ERROR:  ${failure.error.text}`);
      if (state.tables === undefined) {
        state.tables = rowsOf(answers[0]).map(([name]) => name ?? '');
        const head = `--\n-- PostgreSQL database dump\n--\n\n-- Dumped from database version ${version}\n-- Dumped by pg_dump version ${postgresVersion(run)}\n\n`;
        write(run, `${head}SET client_encoding = 'UTF8';\n\n`);
        state.question = sendToPostgres(run, target, {
          statements: [
            ...state.tables.flatMap((table) => [`\\d ${table}`, `SELECT * FROM "${table}"`]),
            'SELECT sequencename, last_value FROM pg_sequences',
          ],
        });
        continue;
      }
      const parts = state.tables.map((table, index) => ({
        table,
        shape: answers[index * 2],
        rows: rowsOf(answers[index * 2 + 1]),
      }));
      if (state.hasTables) for (const { table, shape } of parts) write(run, createText(table, shape));
      if (state.hasRows) for (const { table, shape, rows } of parts) write(run, insertText(table, shape, rows));
      if (state.hasRows) write(run, sequenceText(rowsOf(answers[parts.length * 2])));
      // Constraints come last, so that tables can be restored in any order.
      if (state.hasTables) for (const { table, shape } of parts) write(run, keyText(table, shape, false));
      if (state.hasTables) for (const { table, shape } of parts) write(run, keyText(table, shape, true));
      write(run, '--\n-- PostgreSQL database dump complete\n--\n\n');
      return 0;
    }
  },
};

type Rows = readonly (readonly (string | null)[])[];

function rowsOf(answer: StatementAnswer | undefined): Rows {
  return answer?.k === 'result' && answer.result.k === 'rows' ? answer.result.rows : [];
}

function createText(table: string, shape: StatementAnswer | undefined): string {
  const lines = rowsOf(shape).map(([name, type, , required, fallback]) => {
    const isSerial = fallback?.startsWith('nextval(') === true;
    const kind = isSerial ? (type === 'bigint' ? 'bigserial' : 'serial') : type;
    const value =
      isSerial || !fallback
        ? ''
        : fallback.startsWith('generated')
          ? ` ${fallback.toUpperCase()}`
          : ` DEFAULT ${fallback}`;
    return `    ${name} ${kind}${value}${required === '' || isSerial ? '' : ' NOT NULL'}`;
  });
  return `--\n-- Name: ${table}; Type: TABLE; Schema: public\n--\n\nCREATE TABLE public.${table} (\n${lines.join(',\n')}\n);\n\n\n`;
}

function insertText(table: string, shape: StatementAnswer | undefined, rows: Rows): string {
  const isNumber = rowsOf(shape).map(([, type]) => /^((small|big)?int|numeric|real|double)/.test(type ?? ''));
  const quoted = (cell: string | null, index: number) =>
    cell === null || isNumber[index] ? (cell ?? 'NULL') : `'${cell.replaceAll("'", "''")}'`;
  const isFixed = rowsOf(shape).some(([, , , , fallback]) => fallback?.startsWith('generated always'));
  const overriding = isFixed ? ' OVERRIDING SYSTEM VALUE' : '';
  const lines = rows.map((row) => `INSERT INTO public.${table}${overriding} VALUES (${row.map(quoted).join(', ')});\n`);
  return `--\n-- Data for Name: ${table}; Type: TABLE DATA; Schema: public\n--\n\n${lines.join('')}\n\n`;
}

/** Without these statements, a restored table would give its next row an id that is in use. */
function sequenceText(sequences: Rows): string {
  return sequences
    .map(([name, last]) => `SELECT pg_catalog.setval('public.${name}', ${last ?? 1}, ${last !== null});\n\n\n`)
    .join('');
}

/** Builds ALTER TABLE statements from the lists of indexes and constraints that `\d` prints below the columns. */
function keyText(table: string, shape: StatementAnswer | undefined, isForeign: boolean): string {
  const footer = shape?.k === 'result' ? (shape.result.footer ?? []) : [];
  return footer
    .flatMap((line) => {
      const [, name = '', what = '', columns = ''] =
        /^ {4}"([^"]+)" (PRIMARY KEY|UNIQUE CONSTRAINT|)(?:, )?btree \((.*)\)$/.exec(line) ?? [];
      const [, foreign] = /^ {4}("[^"]+" FOREIGN KEY .*)$/.exec(line) ?? [];
      if (isForeign)
        return foreign === undefined
          ? []
          : [`ALTER TABLE ONLY public.${table}\n    ADD CONSTRAINT ${foreign.replaceAll('"', '')};\n\n\n`];
      if (name === '') return [];
      if (what === '') return [`CREATE INDEX ${name} ON public.${table} USING btree (${columns});\n\n\n`];
      return [
        `ALTER TABLE ONLY public.${table}\n    ADD CONSTRAINT ${name} ${what.replace(' CONSTRAINT', '')} (${columns});\n\n\n`,
      ];
    })
    .join('');
}
