/** `postgres` in a container, started by the image's entrypoint. */

import { formatDate } from '../../lib/time/strftime.ts';
import { SECOND } from '../../lib/units.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { beginSetup, bitnamiLog, endSetup, isBitnami, printUnlessBitnami, reportProblems } from '../bitnami/bitnami.ts';
import { containerFiles } from '../shared/container-files.ts';
import { dictionaryPath, loadStore, makeDirectory, saveStore, writeData } from '../shared/databases/data-files.ts';
import {
  initScripts,
  isAmbiguous,
  isOwnDirectory,
  isReadOnlyMount,
  isWritable,
  quoteForShell,
  runLine,
  switchProblem,
  variableOf,
} from '../shared/databases/entrypoint.ts';
import { heldCount, isPoolRequest, tellLosses } from '../shared/databases/held-connections.ts';
import type { StatementAnswer } from '../shared/databases/protocol.ts';
import {
  type DatabaseServer,
  newSession,
  openPool,
  refuse,
  replyTo,
  requestOf,
  runAll,
  sessionFor,
} from '../shared/databases/server.ts';
import { end, type IncomingRequest, print, type Server, type ServerRun } from '../shared/server.ts';
import { newPostgresStore } from '../sql/new-store.ts';
import type { Session } from '../sql/session.ts';
import { POSTGRES_SETTINGS } from '../sql/settings.ts';
import { isOnlyLocal, loadSettings, reserveProblem, settingsInArguments, writeAutoFile } from './config.ts';
import { authenticationFile, postgresContent, postgresProblems, reportContent } from './content.ts';
import { isFromClient, limitFor, refusalOf } from './login.ts';

interface PostgresState extends DatabaseServer {
  /** `temporary`: initializes new data and listens on the socket only. */
  stage: 'entrypoint' | 'temporary' | 'starting' | 'serving' | 'stopping';
  readonly scripts: string[];
}

type PostgresRun = ServerRun<PostgresState>;

export const postgresServer: Server<PostgresState> = {
  init: ({ env, host, args, config }) => {
    // Images based on PostgreSQL's name its version in their tag: `pg16`.
    const version =
      /\d+(\.\d+)*/.exec(env['PG_VERSION'] ?? '')?.[0] ??
      /\d+\.\d+/.exec(env['APP_VERSION'] ?? '')?.[0] ??
      /\d+/.exec(containerConfigOf(config)?.tag ?? '')?.[0] ??
      '18.6';
    const settings = new Map(Object.entries({ ...POSTGRES_SETTINGS, server_version: version }));
    for (const [name, value] of settingsInArguments(args)) settings.set(name, value);
    return {
      facts: {
        dialect: 'postgres',
        version,
        hostname: env['HOSTNAME'] ?? host,
        settings,
        startedAtMs: 0,
        replica: new Map(),
      },
      directory: dataDirectory(env).replace(/(.)\/+$/, '$1'),
      store: { databases: new Map(), users: new Map() },
      nextConnection: 62,
      connections: new Map(),
      stage: 'entrypoint',
      scripts: [],
    };
  },
  start,
  onTimer(run, name) {
    if (name === 'initialized') initializeData(run);
    else if (name === 'start') serve(run);
    else if (name === 'stopped') {
      serverLog(run, 'LOG', 'database system is shut down');
      run.io.exit(0);
    }
  },
  onChildExit: scriptEnded,
  onRequest,
  reload,
  stop,
};

function dataDirectory(env: Readonly<Record<string, string>>): string {
  const fallback = env['BITNAMI_APP_NAME'] === undefined ? '/var/lib/postgresql/data' : '/bitnami/postgresql/data';
  return env['POSTGRESQL_DATA_DIR'] ?? env['PGDATA'] ?? fallback;
}

function serverLog(run: PostgresRun, level: string, text: string, pid = 1): void {
  const { io, state } = run;
  // Bitnami's setup hides the server's log.
  if (isBitnami(run) && state.stage === 'temporary') return;
  const time = `${formatDate(io.wallMs(), '%F %T')}.${String(io.wallMs() % 1_000).padStart(3, '0')}`;
  print(run, `${time} UTC [${pid}] ${level}:  ${text}\n`, 'stderr');
}

const PASSWORD_MISSING = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html`;

function start(run: PostgresRun): void {
  const { io, state, me } = run;
  const { directory, facts } = state;
  facts.startedAtMs = io.wallMs();
  if (isReadOnlyMount(run, run.state.directory)) {
    end(run, 1, `chown: changing ownership of '${run.state.directory}': Read-only file system`);
    return;
  }
  if (isBitnami(run)) {
    beginSetup(run, 'POSTGRESQL_* env vars..');
    if (!reportProblems(run, postgresProblems(run))) return;
    bitnamiLog(run, 'Loading custom pre-init scripts...');
    bitnamiLog(run, 'Initializing PostgreSQL database...');
  }
  for (const name of ['POSTGRES_PASSWORD', 'POSTGRES_USER', 'POSTGRES_DB'])
    if (!isBitnami(run) && isAmbiguous(run, name)) {
      end(run, 1, `error: both ${name} and ${name}_FILE are set (but are exclusive)`);
      return;
    }
  const refused = switchProblem(run, 'postgres', directory);
  if (refused !== undefined) {
    end(run, 1, refused);
    return;
  }
  if (io.readFile(`${directory}/PG_VERSION`) !== undefined) {
    printUnlessBitnami(
      run,
      '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
    );
    bitnamiLog(run, 'Deploying PostgreSQL with persisted data...');
    state.stage = 'starting';
    io.setTimer('stage', SECOND / 2, { type: 'TIMER', name: 'start' });
    return;
  }
  const isOpen = isBitnami(run) || me.env['POSTGRES_HOST_AUTH_METHOD'] === 'trust';
  if (variableOf(run, 'POSTGRES_PASSWORD') === '' && !isOpen) {
    end(run, 1, PASSWORD_MISSING);
    return;
  }
  const problem = directoryProblem(run) ?? oldDataProblem(run);
  if (problem !== undefined) {
    end(run, 1, problem);
    return;
  }
  const major = Number.parseInt(facts.version, 10);
  printUnlessBitnami(
    run,
    `The files belonging to this database system will be owned by user "postgres".
This user must also own the server process.

The database cluster will be initialized with locale "en_US.utf8".
The default database encoding has accordingly been set to "UTF8".
The default text search configuration will be set to "english".

Data page checksums are ${major >= 18 ? 'enabled' : 'disabled'}.

fixing permissions on existing directory ${directory} ... ok
creating subdirectories ... ok
selecting dynamic shared memory implementation ... posix
selecting default "max_connections" ... 100
selecting default "shared_buffers" ... 128MB
selecting default time zone ... Etc/UTC
creating configuration files ... ok
running bootstrap script ... ok
`,
  );
  io.setTimer('stage', 2 * SECOND, { type: 'TIMER', name: 'initialized' });
}

/** @returns initdb's error message for a data directory that it cannot use. @source postgres src/bin/initdb/initdb.c */
function directoryProblem(run: PostgresRun): string | undefined {
  const { directory } = run.state;
  const names = containerFiles(run).names(directory);
  if (names.length > 0) {
    const error = `initdb: error: directory "${directory}" exists but is not empty`;
    if (names.includes('lost+found'))
      return `${error}\ninitdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.`;
    return `${error}\ninitdb: hint: If you want to create a new database system, either remove or empty the directory "${directory}" or run initdb with an argument other than "${directory}".`;
  }
  if (isOwnDirectory(run, directory)) return undefined;
  const owner = containerFiles(run).stat(directory);
  const uid = run.me.config?.user?.uid ?? 0;
  if (uid === 0 || owner === undefined || owner.uid === uid)
    return isWritable(run, directory) ? undefined : `mkdir: cannot create directory '${directory}': Permission denied`;
  return `chmod: changing permissions of '${directory}': Operation not permitted\ninitdb: error: could not change permissions of directory "${directory}": Operation not permitted`;
}

/** Since version 18, the image uses another data directory and refuses to start with a volume at the old path. */
function oldDataProblem(run: PostgresRun): string | undefined {
  const { directory, facts } = run.state;
  const major = Number.parseInt(facts.version, 10);
  if (major < 18 || directory !== `/var/lib/postgresql/${major}/docker`) return undefined;
  const old = '/var/lib/postgresql/data';
  const hasData = run.io.readFile(`${old}/PG_VERSION`) !== undefined;
  const isMount = run.io.sourceOf(old) !== `${run.io.sourceOf('/var/lib/postgresql')}/data`;
  if (!hasData && !isMount) return undefined;
  return `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).  This better reflects how
       PostgreSQL itself works, and how upgrades are to be performed.

       See also https://github.com/docker-library/postgres/pull/1259

       Counter to that, there appears to be PostgreSQL data in:
         ${old}${hasData ? '' : ' (unused mount/volume)'}

       This is usually the result of upgrading the Docker image without
       upgrading the underlying database using "pg_upgrade" (which requires both
       versions).

       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql which will then place PostgreSQL data in a
       subdirectory, allowing usage of "pg_upgrade --link" without mount point
       boundary issues.

       See https://github.com/docker-library/postgres/issues/37 for a (long)
       discussion around this process, and suggestions for how to do so.`;
}

function portOf({ state }: PostgresRun): number {
  return Number(state.facts.settings.get('port'));
}

const socketOf = (run: PostgresRun) => `${isBitnami(run) ? '/tmp' : '/var/run/postgresql'}/.s.PGSQL.${portOf(run)}`;

/** Starts to listen. The temporary server, which initializes new data, is reachable only within the pod. */
function open(run: PostgresRun, isTemporary: boolean): boolean {
  const { io, state } = run;
  const wrongValue = loadSettings(run, isTemporary ? 'setup' : 'start');
  if (wrongValue !== undefined) serverLog(run, 'FATAL', wrongValue);
  const problem = wrongValue === undefined ? reserveProblem(state) : '';
  if (problem !== undefined) {
    end(run, 1, problem);
    return false;
  }
  serverLog(
    run,
    'LOG',
    `starting PostgreSQL ${state.facts.version} (Debian ${state.facts.version}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`,
  );
  const isIpv4Only = /^[\d., ]+$/.test(state.facts.settings.get('listen_addresses') ?? '');
  if (!io.listen(portOf(run), { ip: isTemporary || isOnlyLocal(state) ? '127.0.0.1' : undefined, isIpv4Only })) {
    serverLog(run, 'LOG', `could not bind IPv4 address "0.0.0.0": Address already in use`);
    serverLog(run, 'FATAL', 'could not create any TCP/IP sockets');
    io.exit(1);
    return false;
  }
  if (io.writeFile(socketOf(run), '') === 'read-only file system') {
    serverLog(run, 'FATAL', `could not create lock file "${socketOf(run)}.lock": Read-only file system`);
    io.exit(1);
    return false;
  }
  if (!isTemporary) {
    const [four, six] = isOnlyLocal(state) ? ['127.0.0.1', '::1'] : ['0.0.0.0', '::'];
    serverLog(run, 'LOG', `listening on IPv4 address "${four}", port ${portOf(run)}`);
    if (!isIpv4Only) serverLog(run, 'LOG', `listening on IPv6 address "${six}", port ${portOf(run)}`);
  }
  serverLog(run, 'LOG', `listening on Unix socket "${socketOf(run)}"`);
  serverLog(run, 'LOG', 'database system is ready to accept connections');
  return true;
}

function initializeData(run: PostgresRun): void {
  const { io, state, me } = run;
  const { directory, facts } = state;
  const { user, password, statements } = postgresContent(run);
  makeDirectory(io, directory, me.config?.user?.uid || 999);
  for (const name of ['base', 'pg_wal']) makeDirectory(io, `${directory}/${name}`);
  const files = {
    PG_VERSION: `${facts.version
      .split('.')
      .slice(0, Number.parseInt(facts.version, 10) < 10 ? 2 : 1)
      .join('.')}\n`,
    'postgresql.conf': "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
    'pg_hba.conf': authenticationFile(run, Number.parseInt(facts.version, 10)),
  };
  for (const [name, text] of Object.entries(files)) writeData(io, `${directory}/${name}`, text);
  const store = newPostgresStore(user, password);
  const full = saveStore(io, state, store);
  if (full !== undefined) {
    end(
      run,
      1,
      `initdb: error: could not write file "${full}": No space left on device\ninitdb: removing contents of data directory "${directory}"`,
    );
    return;
  }
  state.store = store;
  printUnlessBitnami(
    run,
    `performing post-bootstrap initialization ... ok
syncing data to disk ... ok


Success. You can now start the database server using:

    pg_ctl -D ${directory} -l logfile start

waiting for server to start....`,
  );
  state.stage = 'temporary';
  if (!open(run, true)) return;
  printUnlessBitnami(run, ' done\nserver started\n');
  if (statements.length > 0) {
    const session = newSession(state, io, { user, from: 'localhost', account: `${user}@%`, database: 'postgres' });
    runAll(state, io, session, { statements, isForced: true });
    printUnlessBitnami(run, 'CREATE DATABASE\n');
  }
  printUnlessBitnami(run, '\n\n');
  reportContent(run);
  state.scripts.push(...initScripts(run));
  nextScript(run);
}

function nextScript(run: PostgresRun): void {
  const { state, io } = run;
  const script = state.scripts.shift();
  const name = '/usr/local/bin/docker-entrypoint.sh';
  if (script === undefined) {
    printUnlessBitnami(run, 'waiting for server to shut down....');
    io.unlisten(portOf(run));
    io.removeFile(socketOf(run));
    serverLog(run, 'LOG', 'received fast shutdown request');
    serverLog(run, 'LOG', 'database system is shut down');
    printUnlessBitnami(run, ' done\nserver stopped\n\nPostgreSQL init process complete; ready for start up.\n\n');
    state.stage = 'starting';
    io.setTimer('stage', SECOND / 2, { type: 'TIMER', name: 'start' });
    return;
  }
  const isShell = script.endsWith('.sh');
  if (!isShell && !script.endsWith('.sql')) {
    printUnlessBitnami(run, `${name}: ignoring ${script}\n\n`);
    nextScript(run);
    return;
  }
  printUnlessBitnami(run, `${name}: running ${script}\n`);
  const { user, database } = postgresContent(run);
  const client = `psql -v ON_ERROR_STOP=1 --username ${quoteForShell(user)} --no-password --no-psqlrc --dbname ${quoteForShell(database)} -f ${quoteForShell(script)}`;
  runLine(run, 'initdb', isShell ? `bash ${quoteForShell(script)}` : client, {
    POSTGRES_USER: user,
    POSTGRES_DB: database,
  });
}

function scriptEnded(run: PostgresRun, _process: string, exitCode: number): void {
  if (run.state.stage !== 'temporary') return;
  printUnlessBitnami(run, '\n\n');
  // The entrypoint stops at the first error. Whatever was created before remains.
  if (exitCode !== 0) run.io.exit(exitCode);
  else nextScript(run);
}

function serve(run: PostgresRun): void {
  const { io, state } = run;
  const { directory, facts } = state;
  endSetup(run);
  const written = (io.readFile(`${directory}/PG_VERSION`) ?? '').trim();
  const own = facts.version
    .split('.')
    .slice(0, Number.parseInt(facts.version, 10) < 10 ? 2 : 1)
    .join('.');
  if (written !== own) {
    serverLog(run, 'FATAL', 'database files are incompatible with server');
    serverLog(
      run,
      'DETAIL',
      `The data directory was initialized by PostgreSQL version ${written}, which is not compatible with this version ${facts.version}.`,
    );
    io.exit(1);
    return;
  }
  const store = loadStore(io, directory, 'postgres');
  if (store === undefined) {
    serverLog(
      run,
      'FATAL',
      `could not open file "${dictionaryPath(directory, 'postgres')}": No such file or directory`,
    );
    io.exit(1);
    return;
  }
  state.store = store;
  if (open(run, false)) state.stage = 'serving';
}

const TERMINATED = 'terminating connection due to administrator command';

function onRequest(run: PostgresRun, { call, fromIp, body }: IncomingRequest): void {
  const { io, state } = run;
  const request = requestOf(io, call, body, 'postgres');
  if (request === undefined) return;
  const { user, database, isLocal } = request;
  if (state.stage === 'temporary' && !isLocal) {
    io.cancel(call, 'connection refused');
    return;
  }
  const refusal = refusalOf(run, request, fromIp);
  if (refusal !== undefined) {
    if (!isFromClient(refusal)) serverLog(run, 'FATAL', refusal, state.nextConnection++);
    io.reply(call, refuse(0, '', isFromClient(refusal) ? refusal : `FATAL:  ${refusal}`));
    return;
  }
  const session = sessionFor(state, io, request, {
    user,
    from: isLocal ? 'localhost' : fromIp,
    account: `${user}@%`,
    database,
  });
  if (isPoolRequest(body)) {
    openPool(state, io, call, session, Math.min(body.holds, limitFor(state, user) - heldCount(state.facts.holders)));
    return;
  }
  const reply = runAll(state, io, session, request);
  if (reply.k === 'answers')
    for (const [index, answer] of reply.answers.entries())
      logError(run, session.id, answer, request.statements[index] ?? '');
  finishAdministration(run, session);
  replyTo(io, call, session, request, reply);
}

/** What ALTER SYSTEM, `pg_reload_conf` and `pg_terminate_backend` have left for the server to do. */
function finishAdministration(run: PostgresRun, session: Session): void {
  if (session.persists !== undefined) writeAutoFile(run, session.persists);
  if (session.reloads === true) reload(run);
  session.persists = undefined;
  session.reloads = false;
  tellLosses(run.io, run.state.facts.holders, refuse(0, '', `FATAL:  ${TERMINATED}`));
}

function reload(run: PostgresRun): void {
  serverLog(run, 'LOG', 'received SIGHUP, reloading configuration files');
  const problem = loadSettings(run, 'reload');
  if (problem !== undefined) serverLog(run, 'LOG', problem);
}

/** Logs an error together with its statement. */
function logError(run: PostgresRun, pid: number, answer: StatementAnswer | undefined, statement: string): void {
  if (answer?.k !== 'error' || statement.startsWith('\\')) return;
  const { text, at, detail } = answer.error;
  serverLog(run, 'ERROR', `${text}${at === undefined ? '' : ` at character ${at + 1}`}`, pid);
  if (detail !== undefined) serverLog(run, 'DETAIL', detail, pid);
  serverLog(run, 'STATEMENT', statement, pid);
}

function stop(run: PostgresRun): void {
  const { io, state } = run;
  // Until the server runs, process 1 is the entrypoint's shell, for which Linux ignores SIGTERM.
  if (state.stage !== 'serving') return;
  state.stage = 'stopping';
  io.unlisten(portOf(run));
  io.removeFile(socketOf(run));
  serverLog(run, 'LOG', 'received fast shutdown request');
  serverLog(run, 'LOG', 'aborting any active transactions');
  serverLog(run, 'LOG', 'shutting down', 27);
  io.setTimer('stage', SECOND / 5, { type: 'TIMER', name: 'stopped' });
}
