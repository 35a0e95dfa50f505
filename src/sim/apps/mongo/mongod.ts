/** `mongod` in a container, started by the image's entrypoint. @source docker-library/mongo docker-entrypoint.sh */

import { formatDate } from '../../lib/time/strftime.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import {
  allowsEmptyPassword, beginSetup, bitnamiLog, emptyPassword, endSetup, isBitnami, printUnlessBitnami,replicaVariable, reportProblems, 
} from '../bitnami/bitnami.ts'; // biome-ignore format: a list of names reads best as running text
import { containerFiles } from '../shared/container-files.ts';
import { makeDirectory, writeData } from '../shared/databases/data-files.ts';
import {
  initScripts,
  isAmbiguous,
  isWritable,
  quoteForShell,
  runLine,
  switchProblem,
  variableOf,
} from '../shared/databases/entrypoint.ts';
import { end, type IncomingRequest, isHttpRequest, print, type Server, type ServerRun } from '../shared/server.ts';
import { type Collection, type MongoData, saveCollection } from './collections.ts';
import { isMongoRequest, type MongoReply, type MongoRequest, OPEN_WARNING } from './protocol.ts';
import { settingsOf } from './settings.ts';
import {
  currentDatabase,
  type MongoSession,
  newMongoSession,
  runMongoShell,
  type ShellEnvironment,
  type ShellOutcome,
} from './shell.ts';
import { createUser, logIn } from './users.ts';

interface MongodState {
  readonly version: string;
  readonly options: ReadonlyMap<string, string>;
  readonly data: MongoData;
  readonly connections: Map<number, MongoSession>;
  nextConnection: number;
  startedAtMs: number;
  /** `temporary`: runs initialization scripts on localhost only. */
  stage: 'starting' | 'temporary' | 'serving' | 'stopping';
  readonly scripts: string[];
}

type MongodRun = ServerRun<MongodState>;

export const mongod: Server<MongodState> = {
  init: ({ env, args }) => ({
    version: env['MONGO_VERSION'] ?? env['APP_VERSION'] ?? '8.0.0',
    options: optionsOf(args),
    data: { collections: new Map(), changed: new Set(), processId: '', counter: 0 },
    connections: new Map(),
    nextConnection: 1,
    startedAtMs: 0,
    stage: 'starting',
    scripts: [],
  }),
  start,
  onTimer(run, name) {
    if (name === 'fill') initializeData(run);
    else if (name === 'serve') serve(run);
    else run.io.exit(0);
  },
  onChildExit(run, _process, exitCode) {
    if (run.state.stage !== 'temporary') return;
    if (exitCode !== 0) run.io.exit(exitCode);
    else nextScript(run);
  },
  onRequest,
  stop,
};

/** Parses options such as `--port 27018 --auth --dbpath=/data`. */
function optionsOf(args: readonly string[]): ReadonlyMap<string, string> {
  const options = new Map<string, string>();
  for (const [at, arg] of args.entries()) {
    const [, name, value] = /^--?([\w.]+)(?:=(.*))?$/.exec(arg) ?? [];
    if (name !== undefined) options.set(name, value ?? (args[at + 1]?.startsWith('-') === false ? args[at + 1]! : ''));
  }
  return options;
}

function directoryOf(run: MongodRun): string {
  return run.state.options.get('dbpath') ?? (isBitnami(run) ? '/bitnami/mongodb/data/db' : '/data/db');
}

function portOf({ state, me }: MongodRun): number {
  return Number(state.options.get('port') ?? me.env['MONGODB_PORT_NUMBER'] ?? 27_017);
}

/** The root user that the entrypoint creates. */
function rootOf(run: MongodRun) {
  if (!isBitnami(run))
    return {
      user: variableOf(run, 'MONGO_INITDB_ROOT_USERNAME'),
      password: variableOf(run, 'MONGO_INITDB_ROOT_PASSWORD'),
    };
  const password = variableOf(run, 'MONGODB_ROOT_PASSWORD');
  return { user: password === '' ? '' : variableOf(run, 'MONGODB_ROOT_USER') || 'root', password };
}
const majorOf = ({ state }: MongodRun) => Number.parseFloat(state.version);

/** Since version 4.4, each log line is a JSON object. */
function log(run: MongodRun, severity: string, component: string, id: number, text: string, attr?: object): void {
  const { io } = run;
  // Bitnami's setup hides the server's log.
  if (isBitnami(run) && run.state.stage === 'temporary') return;
  const time = `${formatDate(io.wallMs(), '%FT%T')}.${String(io.wallMs() % 1_000).padStart(3, '0')}`;
  const context = run.state.stage === 'serving' ? 'listener' : 'initandlisten';
  if (majorOf(run) < 4.4) {
    const details = attr === undefined ? '' : ` ${Object.values(attr).join(' ')}`;
    print(run, `${time}+0000 ${severity}  ${component.padEnd(8)} [${context}] ${text}${details}\n`);
    return;
  }
  const fields = {
    t: { $date: `${time}+00:00` },
    s: severity,
    c: component,
    id,
    ctx: context,
    msg: text,
    ...(attr && { attr }),
  };
  print(run, `${JSON.stringify(fields)}\n`);
}

function start(run: MongodRun): void {
  const { io, state } = run;
  if (state.options.has('version')) {
    end(run, 0, `db version v${state.version}\nBuild Info: {\n    "version": "${state.version}",\n    "modules": [],\n    "allocator": "tcmalloc-google"\n}`, 'stdout'); // biome-ignore format: a message
    return;
  }
  if (isBitnami(run)) {
    beginSetup(run, 'MONGODB_* env vars...');
    const lacks = variableOf(run, 'MONGODB_USERNAME') !== '' && variableOf(run, 'MONGODB_ROOT_PASSWORD') === '';
    if (!reportProblems(run, lacks && !allowsEmptyPassword(run) ? [emptyPassword('MONGODB_ROOT_PASSWORD')] : []))
      return;
    bitnamiLog(run, 'Initializing MongoDB...');
  }
  const refused = switchProblem(run, 'mongodb', directoryOf(run));
  if (refused !== undefined) {
    end(run, 1, refused);
    return;
  }
  const { user, password } = rootOf(run);
  for (const name of ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'])
    if (isAmbiguous(run, name)) {
      end(run, 1, `error: both ${name} and ${name}_FILE are set (but are exclusive)`);
      return;
    }
  if ((user === '') !== (password === '')) {
    end(run, 1, "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'\n       both must be specified for a user to be created"); // biome-ignore format: a message
    return;
  }
  const directory = directoryOf(run);
  if (!isWritable(run, directory)) {
    log(run, 'E', 'STORAGE', 20_568, 'Error setting up listener or storage', {
      error: `IllegalOperation: Attempted to create a lock file on a read-only directory: ${directory}`,
    });
    io.exit(100);
    return;
  }
  const hasData = io.readFile(`${directory}/WiredTiger`) !== undefined;
  bitnamiLog(run, hasData ? 'Deploying MongoDB with persisted data...' : 'Deploying MongoDB from scratch...');
  const isFilled = !hasData && (user !== '' || initScripts(run).length > 0);
  makeDirectory(io, directory, run.me.config?.user?.uid || 999);
  const random = () => Math.floor(io.random() * 0xfffff).toString(16).padStart(5, '0'); // biome-ignore format: one expression
  load(run, random() + random());
  if (!hasData) writeData(io, `${directory}/WiredTiger`, `WiredTiger\nWiredTiger 12.0.0: (November 15, 2024)\n`);
  io.setTimer('stage', SECOND, { type: 'TIMER', name: isFilled ? 'fill' : 'serve' });
}

/** One file per collection, so that the data persists exactly as long as its volume. */
function pathOf(run: MongodRun, name: string): string {
  return `${directoryOf(run)}/collection-${name.replace(/[/%]/g, (letter) => `%${letter.charCodeAt(0).toString(16)}`)}.wt`;
}

function load(run: MongodRun, processId: string): void {
  const { io, state } = run;
  Object.assign(state.data, { processId });
  for (const path of io.listFiles(directoryOf(run))) {
    const text = path.endsWith('.wt') ? (io.readFile(path) ?? '') : '';
    if (!text.startsWith('{"name"')) continue;
    const collection = JSON.parse(text) as Collection;
    saveCollection(state.data, collection);
  }
  state.data.changed.clear();
}

/** @returns the path of the file for which the disk has no space */
function save(run: MongodRun): string | undefined {
  const { data } = run.state;
  for (const name of data.changed) {
    const collection = data.collections.get(name);
    const path = pathOf(run, name);
    if (collection === undefined) run.io.removeFile(path);
    else if (writeData(run.io, path, JSON.stringify(collection)) !== undefined) return path;
  }
  data.changed.clear();
  return undefined;
}

/** Initializes new data, as the entrypoint does with a temporary server that listens on localhost. */
function initializeData(run: MongodRun): void {
  const { io, state } = run;
  printUnlessBitnami(
    run,
    'about to fork child process, waiting until server is ready for connections.\nforked process: 29\n',
  );
  state.stage = 'temporary';
  io.listen(portOf(run), { ip: '127.0.0.1' });
  log(run, 'I', 'NETWORK', 23_016, 'Waiting for connections', { port: portOf(run), ssl: 'off' });
  printUnlessBitnami(run, 'child process started successfully, parent exiting\n');
  const { user, password } = rootOf(run);
  if (user !== '') {
    const roles = [{ role: 'root', db: 'admin' }];
    createUser(state.data, 'admin', { user, pwd: password, roles }, io.wallMs());
    printUnlessBitnami(run, majorOf(run) < 5 ? `Successfully added user: {\n\t"user" : "${user}",\n\t"roles" : [\n\t\t{\n\t\t\t"role" : "root",\n\t\t\t"db" : "admin"\n\t\t}\n\t]\n}\n` : '{ ok: 1 }\n'); // biome-ignore format: messages
  }
  if (isBitnami(run)) createOwnUser(run);
  save(run);
  state.scripts.push(...initScripts(run));
  nextScript(run);
}

/** Bitnami's image can also create a user for one database. */
function createOwnUser(run: MongodRun): void {
  const [user, pwd, database] = ['USERNAME', 'PASSWORD', 'DATABASE'].map((name) => variableOf(run, `MONGODB_${name}`));
  bitnamiLog(run, 'Creating users...');
  if (user && pwd) {
    bitnamiLog(run, `Creating user '${user}'...`);
    createUser(run.state.data, database || 'test', { user, pwd, roles: ['readWrite'] }, run.io.wallMs());
  }
  bitnamiLog(run, 'Users created');
  bitnamiLog(run, 'Enabling authentication...');
}

function nextScript(run: MongodRun): void {
  const { state, io, me } = run;
  const script = state.scripts.shift();
  if (script === undefined) {
    io.unlisten(portOf(run));
    printUnlessBitnami(run, '\nMongoDB init process complete; ready for start up.\n\n');
    state.stage = 'starting';
    io.setTimer('stage', SECOND, { type: 'TIMER', name: 'serve' });
    return;
  }
  const name = '/usr/local/bin/docker-entrypoint.sh';
  const isShell = script.endsWith('.sh');
  if (!isShell && !script.endsWith('.js')) {
    printUnlessBitnami(run, `${name}: ignoring ${script}\n\n`);
    nextScript(run);
    return;
  }
  printUnlessBitnami(run, `${name}: running ${script}\n`);
  const client = `${majorOf(run) < 5 ? 'mongo' : 'mongosh'} --quiet ${quoteForShell(me.env['MONGO_INITDB_DATABASE'] ?? 'test')}`;
  runLine(run, 'initdb', isShell ? `bash ${quoteForShell(script)}` : `${client} ${quoteForShell(script)}`, {});
}

/** Whether clients must authenticate, which is so once a root user is configured. */
function isLocked(run: MongodRun): boolean {
  if (run.state.stage === 'temporary') return false;
  return settingsOf(run).needsLogin || rootOf(run).user !== '';
}

const NO_TLS = 'not simulated: TLS in MongoDB';

function serve(run: MongodRun): void {
  const { io, state } = run;
  state.startedAtMs = io.wallMs();
  endSetup(run);
  log(run, 'I', 'CONTROL', 4_615_611, 'MongoDB starting', {
    pid: 1,
    port: portOf(run),
    dbPath: directoryOf(run),
    architecture: '64-bit',
    host: io.hostname,
  });
  if (!isLocked(run)) log(run, 'W', 'CONTROL', 22_120, OPEN_WARNING);
  const { needsTls, isReplica, isLocal, isIpv4Only } = settingsOf(run);
  if (needsTls) io.log(NO_TLS);
  if (isReplica && replicaVariable(run) === undefined)
    io.log('not simulated: replica sets; this server has data of its own');
  if (!io.listen(portOf(run), { ip: isLocal ? '127.0.0.1' : undefined, isIpv4Only })) {
    log(run, 'E', 'CONTROL', 20_568, 'Error setting up listener', {
      error: { code: 9_001, codeName: 'SocketException', errmsg: 'Address already in use' },
    });
    io.exit(48);
    return;
  }
  if (io.writeFile(`/tmp/mongodb-${portOf(run)}.sock`, '') === 'read-only file system') {
    log(run, 'E', 'CONTROL', 20_568, 'Error setting up listener', {
      error: { code: 9_001, codeName: 'SocketException', errmsg: 'Read-only file system' },
    });
    io.exit(48);
    return;
  }
  state.stage = 'serving';
  log(run, 'I', 'NETWORK', 23_015, 'Listening on', { address: '0.0.0.0' });
  log(run, 'I', 'NETWORK', 23_016, 'Waiting for connections', { port: portOf(run), ssl: 'off' });
}

function onRequest(run: MongodRun, { call, fromIp, body }: IncomingRequest): void {
  const { io, state } = run;
  if (!isMongoRequest(body)) {
    const text = 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n';
    if (isHttpRequest(body)) io.reply(call, { status: 200, headers: { 'Content-Type': 'text/plain' }, body: text });
    else io.cancel(call, 'malformed HTTP response');
    return;
  }
  const { connection, database, env, user, userDatabase, password, stays } = body;
  const known = state.connections.get(connection);
  const session = known ?? newMongoSession(state.nextConnection++, database, env);
  if (state.stage !== 'temporary' && settingsOf(run).needsTls) {
    io.reply(call, replyFor(run, session, [{ text: `${NO_TLS}\n`, isError: true }], 64));
    return;
  }
  if (known === undefined && user !== '') session.account = logIn(state.data, userDatabase, user, password);
  if (known === undefined && user !== '' && session.account === undefined) {
    log(run, 'I', 'ACCESS', 5_286_307, 'Failed to authenticate', {
      client: fromIp,
      user,
      db: userDatabase,
      error: 'AuthenticationFailed: Authentication failed',
    });
    io.reply(call, replyFor(run, session, [{ text: 'MongoServerError: Authentication failed.\n', isError: true }], 1));
    return;
  }
  const { output, status, pauseMs } = runScripts(run, session, body, fromIp);
  state.connections.delete(session.id);
  if (stays && status === undefined) keepConnection(state, session);
  const reply = replyFor(run, session, output, status);
  if (pauseMs === 0) io.reply(call, reply);
  else io.setTimer(`reply ${call}`, pauseMs * MILLISECOND, { type: 'LATE_REPLY', call, response: reply });
}

const MAX_CONNECTIONS = 100;

/** Clients may disconnect without notice, so the connection idle for longest is dropped when there are too many. */
function keepConnection({ connections }: MongodState, session: MongoSession): void {
  connections.set(session.id, session);
  const [oldest] = connections.keys();
  if (connections.size > MAX_CONNECTIONS && oldest !== undefined) connections.delete(oldest);
}

function replyFor(
  run: MongodRun,
  session: MongoSession,
  output: MongoReply['output'],
  status: number | undefined,
): MongoReply {
  const { version, startedAtMs } = run.state;
  return {
    k: 'mongo',
    version,
    connection: session.id,
    database: currentDatabase(session),
    isOpen: !isLocked(run),
    startedAtMs,
    output,
    status,
  };
}

/** Scripts stop at the first error; an interactive session continues. */
function runScripts(
  run: MongodRun,
  session: MongoSession,
  { scripts, isOld, stays, wantsJson }: MongoRequest,
  fromIp: string,
) {
  const { io, state } = run;
  const output: { readonly text: string; readonly isError: boolean }[] = [];
  let pauseMs = 0;
  let last: ShellOutcome | undefined;
  const shell: ShellEnvironment = {
    data: state.data,
    nowMs: io.wallMs(),
    version: state.version,
    isLocked: isLocked(run),
    isReplica: settingsOf(run).isReplica,
    isRemote: fromIp !== '127.0.0.1' && fromIp !== io.ip,
    isSecondary: replicaVariable(run) !== undefined,
    isOld,
    wantsJson: wantsJson === true,
    natives: {
      io,
      files: containerFiles(run),
      pending: { timers: new Map(), servers: new Map(), signals: new Map(), soon: [], nextTimer: 1 },
      hostname: io.hostname,
      print: (text, isError) => output.push({ text, isError }),
    },
    pause: (ms) => {
      pauseMs += Math.max(0, ms);
    },
  };
  for (const script of scripts) {
    last = runMongoShell(shell, session, script);
    if (last.k !== 'value' && !stays) break;
  }
  const full = save(run);
  if (full !== undefined)
    output.push({ text: `MongoServerError[OutOfDiskSpace]: No space left on device: ${full}\n`, isError: true });
  const status = statusOf(last, output, stays);
  return { output, status: full === undefined ? status : 1, pauseMs };
}

function statusOf(
  last: ShellOutcome | undefined,
  output: { text: string; isError: boolean }[],
  stays: boolean,
): number | undefined {
  if (last === undefined) return stays ? undefined : 0;
  if (last.k === 'exit') return last.status;
  if (last.text !== '')
    output.push({
      text: `${last.k === 'not simulated' ? 'not simulated: ' : ''}${last.text}\n`,
      isError: last.k !== 'value',
    });
  if (stays) return undefined;
  return last.k === 'value' ? 0 : last.k === 'error' ? 1 : 64;
}

function stop(run: MongodRun): void {
  const { io, state } = run;
  // Until the server runs, process 1 is the entrypoint's shell, for which Linux ignores SIGTERM.
  if (state.stage !== 'serving') return;
  log(run, 'I', 'CONTROL', 23_377, 'Received signal', { signal: 15, error: 'Terminated' });
  state.stage = 'stopping';
  io.unlisten(portOf(run));
  log(run, 'I', 'CONTROL', 23_138, 'Shutting down', { exitCode: 0 });
  io.setTimer('stage', SECOND / 5, { type: 'TIMER', name: 'stopped' });
}
