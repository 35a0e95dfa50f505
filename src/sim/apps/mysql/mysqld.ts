/** `mysqld` and `mariadbd` in a container, started by the image's entrypoint. */

import type { CallId } from '../../kernel/io.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { SECOND } from '../../lib/units.ts';
import {
  allowsEmptyPassword, beginSetup, bitnamiLog, emptyPassword, endSetup, isBitnami, printUnlessBitnami,reportProblems, 
} from '../bitnami/bitnami.ts'; // biome-ignore format: a list of names reads best as running text
import { containerFiles } from '../shared/container-files.ts';
import { dictionaryPath, loadStore, makeDirectory, saveStore, writeData } from '../shared/databases/data-files.ts';
import {
  initScripts,
  isAmbiguous,
  isWritable,
  quoteForShell,
  runLine,
  switchProblem,
  variableOf,
} from '../shared/databases/entrypoint.ts';
import { heldCount, isPoolRequest, tellLosses } from '../shared/databases/held-connections.ts';
import type { DatabaseRequest } from '../shared/databases/protocol.ts';
import {
  connectionsBeside,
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
import { isSuperuser } from '../sql/access.ts';
import { newMysqlStore } from '../sql/new-store.ts';
import type { Session } from '../sql/session.ts';
import { MYSQL_SETTINGS } from '../sql/settings.ts';
import { mysqlConfig, writeAutoFile } from './config.ts';
import { authenticate, loginRefusal } from './login.ts';
import { asMariadbMessage } from './mariadb-messages.ts';
import {
  type CopyReply,
  isCopyRequest,
  onSourceReply,
  type Replication,
  replicate,
  requestChanges,
  resumeReplication,
  sendChanges,
  serveReplica,
} from './replication.ts';

export interface MysqlState extends DatabaseServer {
  readonly isMaria: boolean;
  /** `temporary`: initializes new data and listens on the socket only. */
  stage: 'entrypoint' | 'temporary' | 'starting' | 'serving' | 'stopping';
  /** Initialization scripts still to run. */
  readonly scripts: string[];
  readonly replication: Replication;
}

type MysqlRun = ServerRun<MysqlState>;

/** @param program  `mysqld` or `mariadbd` */
export function mysqlServer(program: string): Server<MysqlState, unknown, CopyReply> {
  return {
    init: ({ env, host }) => {
      const isMaria = program === 'mariadbd' || env['MARIADB_VERSION'] !== undefined;
      const release = env[isMaria ? 'MARIADB_VERSION' : 'MYSQL_VERSION'] ?? env['APP_VERSION'] ?? '';
      const version = /\d+\.\d+\.\d+/.exec(release)?.[0] ?? '9.6.0';
      const hostname = env['HOSTNAME'] ?? host;
      const shown = isMaria ? `${version}-MariaDB-ubu2404` : version;
      const settings = new Map(
        Object.entries({
          ...MYSQL_SETTINGS,
          hostname,
          version: shown,
          version_comment: isMaria ? 'mariadb.org binary distribution' : 'MySQL Community Server - GPL',
        }),
      );
      return {
        isMaria,
        facts: { dialect: 'mysql', version: shown, hostname, settings, startedAtMs: 0, replica: new Map() },
        directory: '/var/lib/mysql',
        store: { databases: new Map(), users: new Map() },
        nextConnection: 8,
        connections: new Map(),
        stage: 'entrypoint',
        scripts: [],
        replication: { source: undefined, isRunning: false, version: 0, waiting: [], problem: '' },
      };
    },
    start,
    onTimer,
    onChildExit: scriptEnded,
    onRequest,
    onReply: onSourceReply,
    stop,
  };
}

function entrypointLog(run: MysqlRun, text: string, type: 'Note' | 'Warn' | 'ERROR' = 'Note'): void {
  printUnlessBitnami(
    run,
    `${formatDate(run.io.wallMs(), '%F %T')}+00:00 [${type}] [Entrypoint]: ${text}\n`,
    type === 'Note' ? 'stdout' : 'stderr',
  );
}

/** Writes a line in the format of the server's log. */
export function serverLog(run: MysqlRun, text: string, code = '', type = 'System', thread = 0): void {
  const { io, state } = run;
  // Bitnami's setup hides the server's log.
  if (isBitnami(run) && /^(entrypoint|temporary)$/.test(state.stage)) return;
  const ms = String(io.wallMs() % 1_000).padStart(3, '0');
  const date = formatDate(io.wallMs(), '%F %T');
  if (state.isMaria) print(run, `${date} ${thread} [${type === 'System' ? 'Note' : type}] ${text}\n`);
  else if (state.facts.version.startsWith('5.'))
    print(run, `${date.replace(' ', 'T')}.${ms}000Z ${thread} [${type === 'System' ? 'Note' : type}] ${text}\n`);
  else print(run, `${date.replace(' ', 'T')}.${ms}000Z ${thread} [${type}] [${code}] [Server] ${text}\n`);
}

function start(run: MysqlRun): void {
  const { me, io, state } = run;
  const { isMaria, facts } = state;
  if (isBitnami(run)) beginSetup(run, 'MYSQL_*/MARIADB_* env vars');
  const brand = isMaria ? 'MariaDB' : 'MySQL';
  const release = me.env[isMaria ? 'MARIADB_VERSION' : 'MYSQL_VERSION'] ?? facts.version;
  entrypointLog(run, `Entrypoint script for ${brand} Server ${release} started.`);
  const problem = mysqlConfig(run);
  if (problem !== undefined) {
    const daemon = isMaria ? 'mariadbd' : 'mysqld';
    entrypointLog(
      run,
      `${daemon} failed while attempting to check config\n\tcommand was: ${daemon} ${me.args.join(' ')} --verbose --help\n\t${problem}`,
      'ERROR',
    );
    io.exit(1);
    return;
  }
  if ((me.config?.user?.uid ?? 0) === 0) {
    const refused = switchProblem(run, 'mysql', state.directory);
    if (refused?.startsWith('chown') !== true) entrypointLog(run, "Switching to dedicated user 'mysql'");
    if (refused !== undefined) {
      end(run, 1, refused);
      return;
    }
    entrypointLog(run, `Entrypoint script for ${brand} Server ${release} started.`);
  }
  const isPrepared = io.readFile(dictionaryPath(state.directory, 'mysql')) !== undefined;
  if (isBitnami(run)) {
    if (!reportProblems(run, bitnamiProblems(run))) return;
    reportSteps(run, isPrepared);
  }
  if (isPrepared) {
    io.setTimer('stage', SECOND, { type: 'TIMER', name: 'start' });
    state.stage = 'starting';
    return;
  }
  const missing = isBitnami(run) ? undefined : missingVariable(run);
  if (missing !== undefined) {
    entrypointLog(run, missing, 'ERROR');
    io.exit(1);
    return;
  }
  initialize(run);
}

/** Value of `MYSQL_DATABASE` and similar variables. MariaDB's own names, such as `MARIADB_DATABASE`, take precedence. */
export function settingOf(run: MysqlRun, name: string): string {
  const own = run.state.isMaria ? variableOf(run, `MARIADB_${name}`) : '';
  return own || variableOf(run, `MYSQL_${name}`);
}

function bitnamiProblems(run: MysqlRun): string[] {
  const prefix = run.state.isMaria ? 'MARIADB' : 'MYSQL';
  const wanted = settingOf(run, 'USER') === '' ? ['ROOT_PASSWORD'] : ['ROOT_PASSWORD', 'PASSWORD'];
  if (allowsEmptyPassword(run)) return [];
  return wanted.filter((name) => settingOf(run, name) === '').map((name) => emptyPassword(`${prefix}_${name}`));
}

/** Logs the steps of Bitnami's setup. */
function reportSteps(run: MysqlRun, isPrepared: boolean): void {
  const name = run.state.isMaria ? 'mariadb' : 'mysql';
  const start = `Starting ${name} in background`;
  const steps = isPrepared ? ['Using persisted data'] : ['Installing database', start, 'Configuring authentication'];
  for (const text of [`Initializing ${name} database`, ...steps, 'Running mysql_upgrade', `Stopping ${name}`, start])
    bitnamiLog(run, text);
}

function missingVariable(run: MysqlRun): string | undefined {
  const { isMaria } = run.state;
  for (const name of ['MYSQL_ROOT_PASSWORD', 'MYSQL_DATABASE', 'MYSQL_USER', 'MYSQL_PASSWORD'])
    if (isAmbiguous(run, name)) return `Both ${name} and ${name}_FILE are set (but are exclusive)`;
  const ways = [
    'ROOT_PASSWORD',
    'ALLOW_EMPTY_PASSWORD',
    'RANDOM_ROOT_PASSWORD',
    ...(isMaria ? ['ROOT_PASSWORD_HASH', 'ALLOW_EMPTY_ROOT_PASSWORD'] : []),
  ];
  const hasWay = ways.some((way) => settingOf(run, way) !== '');
  if (!hasWay && isMaria)
    return 'Database is uninitialized and password option is not specified\n\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD';
  const list = '    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD';
  if (!hasWay)
    return `Database is uninitialized and password option is not specified\n    You need to specify one of the following as an environment variable:\n${list}`;
  if (settingOf(run, 'USER') === 'root' && !isMaria)
    return `MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user\n    Remove MYSQL_USER="root" and use one of the following to control the root user password:\n${list}`;
  return undefined;
}

function initialize(run: MysqlRun): void {
  const { io, state, me } = run;
  const { directory, facts, isMaria } = state;
  const others = containerFiles(run)
    .names(directory)
    .filter((name) => name !== 'lost+found');
  entrypointLog(run, 'Initializing database files');
  const daemon = isMaria ? 'mariadbd' : '/usr/sbin/mysqld';
  if (!isMaria)
    serverLog(run, `${daemon} (mysqld ${facts.version}) initializing of server in progress as process 80`, 'MY-013169');
  const isBlocked = !isWritable(run, directory);
  if (isBlocked && isBitnami(run)) {
    end(run, 1, `mkdir: cannot create directory '${directory}': Permission denied`);
    return;
  }
  if (isBlocked || (others.length > 0 && !isMaria)) {
    if (isBlocked)
      print(
        run,
        `mysqld: Can't create/write to file '${directory}/is_writable' (OS errno 13 - Permission denied)\n`,
        'stderr',
      );
    const why = isBlocked ? 'the data directory exists and is not writable' : 'the data directory has files in it';
    serverLog(run, `--initialize specified but ${why}. Aborting.`, isBlocked ? 'MY-010460' : 'MY-010457', 'ERROR');
    serverLog(
      run,
      `The designated data directory ${directory}/ is unusable. You can remove all files that the server added to it.`,
      'MY-013236',
      'ERROR',
    );
    serverLog(run, 'Aborting', 'MY-010119', 'ERROR');
    io.exit(1);
    return;
  }
  makeDirectory(io, directory, me.config?.user?.uid || 999);
  for (const file of ['ibdata1', 'auto.cnf', 'mysql/general_log.CSV']) writeData(io, `${directory}/${file}`, '');
  io.setTimer('stage', (isMaria ? 3 : 8) * SECOND, { type: 'TIMER', name: 'initialized' });
}

function onTimer(run: MysqlRun, name: string): void {
  const { io, state } = run;
  if (name === 'initialized') initializeData(run);
  else if (name === 'start') serve(run);
  else if (name === 'copies') requestChanges(run, -1);
  else if (name === 'stopped') {
    serverLog(
      run,
      `/usr/sbin/mysqld: Shutdown complete (mysqld ${state.facts.version})  ${state.facts.settings.get('version_comment')}.`,
      'MY-010910',
    );
    io.exit(0);
  }
}

function readyLine({ state }: MysqlRun, port: string): string {
  const { facts, isMaria } = state;
  const socket = isMaria ? facts.settings.get('socket')?.replace('/var/run/', '/run/') : facts.settings.get('socket');
  const daemon = isMaria ? 'mariadbd' : facts.version.startsWith('5.') ? 'mysqld' : '/usr/sbin/mysqld';
  const separator = isMaria || facts.version.startsWith('5.') ? '\n' : ' ';
  return `${daemon}: ready for connections.${separator}Version: '${facts.version}'  socket: '${socket}'  port: ${port}  ${facts.settings.get('version_comment')}${isMaria ? '' : '.'}`;
}

/** Creates the socket file, by which clients in the container find the server. Exits if the file system is read-only. */
function openSocket(run: MysqlRun): boolean {
  const socket = run.state.facts.settings.get('socket')!;
  if (run.io.writeFile(socket, '') !== 'read-only file system') return true;
  serverLog(run, `Could not create unix socket lock file ${socket}.lock.`, 'MY-010273', 'ERROR');
  serverLog(run, 'Unable to setup unix socket lock file.', 'MY-010268', 'ERROR');
  serverLog(run, 'Aborting', 'MY-010119', 'ERROR');
  run.io.exit(1);
  return false;
}

/** Initializes new data with a temporary server: creates what the variables ask for and runs scripts. */
function initializeData(run: MysqlRun): void {
  const { io, state } = run;
  entrypointLog(run, 'Database files initialized');
  entrypointLog(run, 'Starting temporary server');
  const store = newMysqlStore();
  const problem = saveStore(io, state, store);
  if (problem !== undefined || !io.listen(port(run), { ip: '127.0.0.1' })) {
    serverLog(
      run,
      problem === undefined
        ? `Can't start server: Bind on TCP/IP port: Address already in use`
        : `Disk is full writing '${problem}'`,
      'MY-010262',
      'ERROR',
    );
    io.exit(1);
    return;
  }
  state.store = store;
  state.stage = 'temporary';
  if (!openSocket(run)) return;
  serverLog(run, readyLine(run, '0'), 'MY-010931');
  entrypointLog(run, 'Temporary server started.');
  const session = newSession(state, io, { user: 'root', from: 'localhost', account: 'root@localhost', database: '' });
  const quoted = (text: string) => `'${text.replace(/['\\]/g, '\\$&')}'`;
  const isRandom = settingOf(run, 'RANDOM_ROOT_PASSWORD') !== '';
  const password = isRandom
    ? Array.from({ length: 32 }, () => Math.floor(io.random() * 36).toString(36)).join('')
    : settingOf(run, 'ROOT_PASSWORD');
  if (isRandom) entrypointLog(run, `GENERATED ROOT PASSWORD: ${password}`);
  const [database, user, userPassword] = ['DATABASE', 'USER', 'PASSWORD'].map((name) => settingOf(run, name)) as [
    string,
    string,
    string,
  ];
  const host = settingOf(run, 'ROOT_HOST') || '%';
  const statements = [
    ...(host === 'localhost'
      ? []
      : [
          `CREATE USER 'root'@${quoted(host)} IDENTIFIED BY ${quoted(password)}`,
          `GRANT ALL ON *.* TO 'root'@${quoted(host)} WITH GRANT OPTION`,
        ]),
    `ALTER USER 'root'@'localhost' IDENTIFIED BY ${quoted(password)}`,
  ];
  if (database !== '') {
    entrypointLog(run, `Creating database ${database}`);
    statements.push(`CREATE DATABASE IF NOT EXISTS \`${database}\``);
  }
  if (user !== '' && userPassword === '')
    entrypointLog(run, 'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created', 'Warn');
  if (user !== '' && userPassword !== '') {
    entrypointLog(run, `Creating user ${user}`);
    statements.push(`CREATE USER ${quoted(user)}@'%' IDENTIFIED BY ${quoted(userPassword)}`);
    if (database !== '') {
      entrypointLog(run, `Giving user ${user} access to schema ${database}`);
      statements.push(`GRANT ALL ON \`${database}\`.* TO ${quoted(user)}@'%'`);
    }
  }
  runAll(state, io, session, { statements, isForced: true });
  printUnlessBitnami(run, '\n');
  state.scripts.push(...initScripts(run));
  nextScript(run, { MYSQL_PWD: password });
}

function nextScript(run: MysqlRun, env: Readonly<Record<string, string>>): void {
  const { state, me } = run;
  const script = state.scripts.shift();
  if (script === undefined) {
    restart(run);
    return;
  }
  const isShell = script.endsWith('.sh');
  if (!isShell && !script.endsWith('.sql')) {
    entrypointLog(run, `/usr/local/bin/docker-entrypoint.sh: ignoring ${script}`, 'Warn');
    nextScript(run, env);
    return;
  }
  entrypointLog(run, `/usr/local/bin/docker-entrypoint.sh: running ${script}`);
  const database = settingOf(run, 'DATABASE');
  const client = `${state.isMaria ? 'mariadb' : 'mysql'} -uroot${database === '' ? '' : ` --database=${quoteForShell(database)}`}`;
  const given = isShell ? me.env : env;
  runLine(run, 'initdb', isShell ? `bash ${quoteForShell(script)}` : `${client} < ${quoteForShell(script)}`, given);
}

function scriptEnded(run: MysqlRun, _process: string, exitCode: number): void {
  if (run.state.stage !== 'temporary') return;
  printUnlessBitnami(run, '\n');
  // The entrypoint stops at the first error. Whatever was created before remains.
  if (exitCode !== 0) run.io.exit(exitCode);
  else nextScript(run, { MYSQL_PWD: settingOf(run, 'ROOT_PASSWORD') });
}

function restart(run: MysqlRun): void {
  const { io, state } = run;
  entrypointLog(run, 'Stopping temporary server');
  serverLog(
    run,
    `Received SHUTDOWN from user root. Shutting down mysqld (Version: ${state.facts.version}).`,
    'MY-013172',
  );
  io.unlisten(port(run));
  io.removeFile(state.facts.settings.get('socket')!);
  entrypointLog(run, 'Temporary server stopped');
  printUnlessBitnami(run, '\n');
  entrypointLog(run, `${state.isMaria ? 'MariaDB' : 'MySQL'} init process done. Ready for start up.`);
  printUnlessBitnami(run, '\n');
  state.stage = 'starting';
  io.setTimer('stage', SECOND, { type: 'TIMER', name: 'start' });
}

function port({ state }: MysqlRun): number {
  return Number(state.facts.settings.get('port'));
}

function serve(run: MysqlRun): void {
  const { io, state } = run;
  const { facts, directory, isMaria } = state;
  endSetup(run);
  if (!isMaria) serverLog(run, `/usr/sbin/mysqld (mysqld ${facts.version}) starting as process 1`, 'MY-010116');
  const store = loadStore(io, directory, 'mysql');
  if (store === undefined || !isWritable(run, directory)) {
    serverLog(
      run,
      store === undefined
        ? 'Data Dictionary initialization failed.'
        : `The innodb_system data file 'ibdata1' must be writable`,
      'MY-010020',
      'ERROR',
    );
    serverLog(run, 'Aborting', 'MY-010119', 'ERROR');
    io.exit(1);
    return;
  }
  const address = state.facts.settings.get('bind_address') ?? '';
  const isLocal = /^(127\.0\.0\.1|localhost)$/.test(address);
  const isIpv4Only = /^[\d.]+$/.test(address);
  if (!io.listen(port(run), { maySpeakFirst: true, isIpv4Only, ip: isLocal ? '127.0.0.1' : undefined })) {
    serverLog(run, `Can't start server: Bind on TCP/IP port: Address already in use`, 'MY-010262', 'ERROR');
    serverLog(run, `Do you already have another mysqld server running on port: ${port(run)} ?`, 'MY-010257', 'ERROR');
    serverLog(run, 'Aborting', 'MY-010119', 'ERROR');
    io.exit(1);
    return;
  }
  state.store = store;
  state.stage = 'serving';
  state.facts.startedAtMs = io.wallMs();
  if (!openSocket(run)) return;
  serverLog(run, readyLine(run, String(port(run))), 'MY-010931');
  resumeReplication(run);
}

function onRequest(run: MysqlRun, { call, fromIp, body }: IncomingRequest): void {
  const { io, state } = run;
  if (isCopyRequest(body)) {
    serveReplica(run, call, body);
    return;
  }
  const request = requestOf(io, call, body, 'mysql');
  if (request === undefined) return;
  if (state.stage === 'temporary' && !request.isLocal) {
    io.cancel(call, 'connection refused');
    return;
  }
  const { settings } = state.facts;
  const most = Number(settings.get('max_connections'));
  const others = connectionsBeside(state, io, request, Number(settings.get('wait_timeout')) * 1_000);
  if (others > most) {
    refuseClient(run, call, 'HY000');
    return;
  }
  const from = request.isLocal ? 'localhost' : fromIp;
  const account = authenticate(state.store, request, from);
  if (account === undefined) {
    const text = `Access denied for user '${request.user}'@'${from}' (using password: ${request.password ? 'YES' : 'NO'})`;
    io.reply(call, refuse(1045, '28000', text));
    return;
  }
  const refusal = loginRefusal(run, request, account);
  if (refusal !== undefined) {
    io.reply(call, refusal);
    return;
  }
  const session = sessionFor(state, io, request, { user: request.user, from, account, database: '' });
  // One more connection is kept for an administrator.
  const limit = isSuperuser({ ...session, store: state.store }) ? most + 1 : most;
  if (others >= limit) {
    refuseClient(run, call, '08004');
    return;
  }
  if (request.database !== session.database) {
    const reply = runAll(state, io, session, { statements: [`USE \`${request.database}\``], isForced: false });
    const [first] = reply.k === 'answers' ? reply.answers : [];
    if (first?.k === 'error') {
      io.reply(call, { k: 'refused', error: first.error });
      return;
    }
  }
  if (isPoolRequest(body))
    openPool(state, io, call, session, Math.min(body.holds, limit - heldCount(state.facts.holders)));
  else runRequest(run, call, session, request);
}

/** @param sqlState  a client that is refused before the handshake gets none, and shows HY000 */
function refuseClient({ io, state: { facts } }: MysqlRun, call: CallId, sqlState: string): void {
  facts.refusedClients = (facts.refusedClients ?? 0) + io.standsFor;
  io.reply(call, refuse(1040, sqlState, 'Too many connections'));
}

function runRequest(run: MysqlRun, call: CallId, session: Session, request: DatabaseRequest): void {
  const { io, state } = run;
  const before = state.store;
  const reply = runAll(state, io, session, request, (statement) => replicate(run, statement));
  if (session.persists !== undefined) writeAutoFile(run, session.persists);
  session.persists = undefined;
  tellLosses(io, state.facts.holders, refuse(2013, 'HY000', 'Lost connection to MySQL server during query'));
  replyTo(io, call, session, request, state.isMaria ? asMariadbMessage(reply) : reply);
  if (state.store !== before) sendChanges(run);
}

function stop(run: MysqlRun): void {
  const { io, state } = run;
  // Until the server runs, process 1 is the entrypoint's shell, for which Linux ignores SIGTERM.
  if (state.stage !== 'serving') return;
  state.stage = 'stopping';
  io.unlisten(port(run));
  io.removeFile(state.facts.settings.get('socket')!);
  serverLog(
    run,
    `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${state.facts.version}).`,
    'MY-013172',
  );
  io.setTimer('stage', SECOND, { type: 'TIMER', name: 'stopped' });
}
