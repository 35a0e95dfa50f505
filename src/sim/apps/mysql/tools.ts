/** Clients of MySQL and MariaDB, by command name. */
import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { write } from '../../sh/streams.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import { type ClientOptions, hasOption, optionOf } from '../shared/databases/client-options.ts';
import type { Question } from '../shared/databases/question.ts';
import { mysql } from './client.ts';
import { isMariadb, mysqlProblem, readMysqlOptions, sendToMysql } from './connection.ts';
import { mysqldump } from './dump.ts';
import { clientVersion } from './output.ts';

interface Admin {
  readonly name: string;
  readonly options: ClientOptions;
  readonly command: string;
  readonly question: Question;
}

/** Command of `mysqladmin` → SQL statements. */
const COMMANDS: Readonly<Record<string, (args: readonly string[]) => readonly string[]>> = {
  ping: () => [],
  status: () => ['Uptime', 'Threads_connected'].map((name) => `SHOW STATUS LIKE '${name}'`),
  create: ([database = '']) => [`CREATE DATABASE \`${database}\``],
  drop: ([database = '']) => [`DROP DATABASE \`${database}\``],
  'flush-privileges': () => ['FLUSH PRIVILEGES'],
  reload: () => ['FLUSH PRIVILEGES'],
};

const mysqladmin: ContainerTool<Admin> = {
  start(run, args, name) {
    const options = readMysqlOptions(
      args,
      { s: 'silent', silent: 'silent', f: 'force', force: 'force', w: 'wait', wait: 'wait' },
      [],
    );
    const [command = '', ...rest] = options.rest;
    const isMaria = isMariadb(name, run);
    if (options.unknown !== undefined) return notSimulated(run, `the option ${options.unknown} of ${name}`);
    if (hasOption(options, 'version')) {
      write(run, `${name}  Ver ${clientVersion(run, isMaria)} for Linux on x86_64 (MySQL Community Server - GPL)\n`);
      return 0;
    }
    if (command === '') return fail(run, `Usage: ${name} [OPTIONS] command command....`);
    if (/^(shutdown|processlist|variables|extended-status|kill|password|version)$/.test(command))
      return notSimulated(run, `${name} ${command}`);
    if (!Object.hasOwn(COMMANDS, command)) return fail(run, `${name}: Unknown command: '${command}'`);
    if (optionOf(options, 'password') !== undefined && !isMaria)
      write(run, `${name}: [Warning] Using a password on the command line interface can be insecure.\n`, 2);
    const question = sendToMysql(run, options, { database: '', statements: COMMANDS[command]!(rest) });
    return { name, options, command, question };
  },
  go(run, { name, options, command, question }) {
    const { answer, host } = question;
    if (answer === undefined) return { k: 'question', question };
    const problem = mysqlProblem(question, answer, isMariadb(name, run));
    if (problem !== undefined) {
      const where = host === '' ? 'localhost' : host;
      const connected = answer.k === 'reply';
      const hint =
        host === ''
          ? `Check that mysqld is running and that the socket: '${question.socket}' exists!\n`
          : `Check that mysqld is running on ${where} and that the port is ${question.port}.\nYou can check this by doing 'telnet ${where} ${question.port}'\n`;
      if (!hasOption(options, 'silent'))
        write(
          run,
          `${name}: connect to server at '${where}' failed\nerror: '${problem.text}'\n${connected ? '' : hint}`,
          2,
        );
      // `ping` succeeds even if the password is rejected, because the server is up.
      return connected && command === 'ping' ? 0 : 1;
    }
    if (answer.k !== 'reply' || answer.reply.k !== 'answers') return 1;
    const [first] = answer.reply.answers;
    if (first?.k === 'error')
      return fail(
        run,
        `${name}: ${command === 'create' || command === 'drop' ? `${command.toUpperCase()} DATABASE` : command} failed; error: '${first.error.text}'`,
      );
    const rows = answer.reply.answers.flatMap((each) =>
      each?.k === 'result' && each.result.k === 'rows' ? each.result.rows : [],
    );
    write(run, outcome(run, name, command, rows));
    return 0;
  },
};

function outcome(
  run: ContainerRun,
  name: string,
  command: string,
  status: readonly (readonly (string | null)[])[],
): string {
  const counted = (wanted: string) => status.find(([variable]) => variable === wanted)?.[1] ?? '0';
  if (command === 'ping') return isMariadb(name, run) ? 'mysqld is alive\n' : 'mysqld is alive\n';
  if (command === 'status')
    return `Uptime: ${counted('Uptime')}  Threads: ${counted('Threads_connected')}  Questions: 1  Slow queries: 0  Opens: 119  Flush tables: 3  Open tables: 38  Queries per second avg: 0.010\n`;
  return '';
}

/** MariaDB's health check for probes: tests whether the server accepts TCP connections. It needs no password. */
const healthcheck: ContainerTool<{ readonly question: Question }> = {
  start: (run) => {
    const options = readMysqlOptions(['--protocol=tcp', '--user=healthcheck'], {}, []);
    return { question: sendToMysql(run, options, { database: '', statements: [] }) };
  },
  go: (_run, { question }) => {
    if (question.answer === undefined) return { k: 'question', question };
    return question.answer.k === 'reply' ? 0 : 1;
  },
};

export const MYSQL_TOOLS: Readonly<Record<string, ContainerTool>> = {
  mysql: mysql as ContainerTool,
  mariadb: mysql as ContainerTool,
  mysqladmin: mysqladmin as ContainerTool,
  'mariadb-admin': mysqladmin as ContainerTool,
  mysqldump: mysqldump as ContainerTool,
  'mariadb-dump': mysqldump as ContainerTool,
  'healthcheck.sh': healthcheck as ContainerTool,
};
