/**
 * Runs the input of MongoDB's shell on the server. A script needs the result of each call before it continues, and the simulated JavaScript cannot wait
 * for messages.
 */

import { isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { LimitError } from '../../lib/limit.ts';
import { parseTime } from '../../lib/time/time.ts';
import { call, runProgram } from '../shared/javascript/evaluate.ts';
import { Busy, type Evaluation, Exit, NotSimulated, Thrown } from '../shared/javascript/evaluation.ts';
import { globalsFor, natives } from '../shared/javascript/library.ts';
import { parseJavaScript, TOO_DEEP } from '../shared/javascript/parse.ts';
import {
  errorOf,
  type Fields,
  isFields,
  native,
  numberOf,
  type Scope,
  textOf,
  type Value,
} from '../shared/javascript/values.ts';
import { date, objectId, showInLine, showJson, showValue } from './bson.ts';
import { type MongoData, newId } from './collections.ts';
import { MongoError, UnknownPart } from './errors.ts';
import {collectionMethods, collectionNamed, collectionNames, cursorMethods, databaseMethods, databaseNamed, databaseNames, documentsOf,
  isOtherCollectionMethod, isOtherDatabaseMethod, type Method, 
  type MethodContext, replicaMethods, sizeOf,
} from './shell-methods.ts'; // biome-ignore format: a list of names reads best as running text
import { type Account, logIn, mayDo, usersOf } from './users.ts';

/** Session of one connection. Plain data. */
export interface MongoSession {
  readonly id: number;
  /** Undefined if the client has not authenticated. */
  account: Account | undefined;
  readonly globals: Fields;
  readonly scope: Scope;
  /** Documents that `it` shows next. */
  rest: readonly Fields[];
}

export interface ShellEnvironment {
  readonly data: MongoData;
  readonly nowMs: number;
  readonly version: string;
  /** Whether clients must authenticate. */
  readonly isLocked: boolean;
  /** Whether the server was started with `--replSet`. */
  readonly isReplica: boolean;
  /** Its data would come from another member of the replica set. */
  readonly isSecondary?: boolean;
  /** The client is in another pod. Scripts run in the server, which does not have its files. */
  readonly isRemote?: boolean;
  /** Whether the client is `mongo`, the predecessor of `mongosh`, which formats values differently. */
  readonly isOld: boolean;
  readonly wantsJson: boolean;
  readonly natives: Omit<Parameters<(typeof natives)[string]>[0], 'line'>;
  pause(ms: number): void;
}

export function newMongoSession(id: number, database: string, env: Readonly<Record<string, string>>): MongoSession {
  const own = 'print printjson ObjectId ISODate NumberInt NumberLong sleep quit exit';
  const globals = {
    ...globalsFor({ argv: ['mongosh'], env, version: '20.20.0', pid: 1 }),
    ...Object.fromEntries(own.split(' ').map((name) => [name, native(`mongo.${name}`)])),
    db: databaseNamed(database),
    rs: { '#replicas': '' },
  };
  return { id, account: undefined, globals, scope: { variables: new Map(), above: undefined }, rest: [] };
}

export function currentDatabase({ globals }: MongoSession): string {
  return String((globals['db'] as Fields)['#database']);
}

const PAGE = 20;

type ShellFunction = (shell: ShellEnvironment, session: MongoSession, args: readonly Value[]) => Value;

const functions: Readonly<Record<string, ShellFunction>> = {
  print: ({ natives: { print }, isOld }, _session, args) => {
    print(`${args.map((arg) => (typeof arg === 'string' ? arg : show(arg, isOld))).join(' ')}\n`, false);
    return undefined;
  },
  printjson: ({ natives: { print }, isOld }, _session, [value]) => {
    print(`${show(value, isOld)}\n`, false);
    return undefined;
  },
  ObjectId: ({ data, nowMs }, _session, [given]) => {
    if (given === undefined) return newId(data, nowMs);
    if (/^[\da-f]{24}$/i.test(textOf(given))) return objectId(textOf(given).toLowerCase());
    throw new MongoError('Argument passed in must be a string of 12 bytes or a string of 24 hex characters or an integer', 'BSONError'); // biome-ignore format: a message
  },
  ISODate: ({ nowMs }, _session, [given]) => {
    if (given === undefined || typeof given === 'number') return date(given ?? nowMs);
    const text = textOf(given);
    const whole = text.includes('T') ? text : `${text}T00:00:00`;
    const ms = parseTime(/Z|[+-]\d\d:\d\d$/.test(whole) ? whole : `${whole}Z`);
    if (ms === undefined)
      throw new MongoError(`${showInLine(given)} is not a valid ISODate`, 'MongoshInvalidInputError');
    return date(ms);
  },
  NumberInt: (_shell, _session, [given]) => Math.trunc(numberOf(given)),
  NumberLong: (_shell, _session, [given]) => Math.trunc(numberOf(given)),
  sleep: ({ pause }, _session, [ms]) => {
    pause(numberOf(ms));
    return undefined;
  },
  quit: (_shell, _session, [status]) => {
    throw new Exit(numberOf(status ?? 0) & 0xff);
  },
  exit: (_shell, _session, [status]) => {
    throw new Exit(numberOf(status ?? 0) & 0xff);
  },
};

export type ShellOutcome =
  | { readonly k: 'value'; readonly text: string }
  | { readonly k: 'error'; readonly text: string }
  | { readonly k: 'exit'; readonly status: number }
  | { readonly k: 'not simulated'; readonly text: string };

/** Runs one statement of the prompt, or one script. */
export function runMongoShell(shell: ShellEnvironment, session: MongoSession, script: string): ShellOutcome {
  const run = evaluationFor(shell, session);
  try {
    const command = attempt(run, () => runCommandWord(shell, session, script.trim().replace(/;$/, '')));
    if (command !== undefined) return { k: 'value', text: command };
    const parsed = parseJavaScript(script);
    if (!parsed.ok && parsed.message === TOO_DEEP) return { k: 'not simulated', text: TOO_DEEP };
    if (!parsed.ok) return { k: 'error', text: `SyntaxError: ${parsed.message}. (${parsed.line}:${parsed.column})\n` };
    runProgram(run, parsed.program, session.scope);
    // A cursor runs its query only now.
    const text = attempt(run, () => showResult(shell, session, run.last, methodContextOf(shell, session, run)));
    return { k: 'value', text };
  } catch (problem) {
    return outcomeOf(problem);
  }
}

function outcomeOf(problem: unknown): ShellOutcome {
  if (problem instanceof Exit) return { k: 'exit', status: problem.status };
  if (problem instanceof NotSimulated) return { k: 'not simulated', text: `this script, from line ${problem.line} on` };
  if (problem instanceof UnknownPart) return { k: 'not simulated', text: problem.message };
  if (problem instanceof LimitError) return { k: 'not simulated', text: problem.what };
  if (problem instanceof Busy) return { k: 'not simulated', text: 'a script that runs so long' };
  if (problem instanceof Thrown) return { k: 'error', text: errorText(problem.value) };
  if (isStackOverflow(problem)) return { k: 'not simulated', text: 'so much data or nesting in a script' };
  throw problem;
}

function errorText(value: Value): string {
  if (typeof value === 'string') return `Error: ${value}`;
  const codeName = isFields(value) ? value['codeName'] : undefined;
  return typeof codeName === 'string' ? textOf(value).replace(':', `[${codeName}]:`) : textOf(value);
}

function evaluationFor(shell: ShellEnvironment, session: MongoSession): Evaluation {
  const run: Evaluation = {
    globals: session.globals,
    steps: 0,
    last: undefined,
    depth: 0,
    deepest: 0,
    line: 1,
    memberOf,
    construct: (name, args) => {
      const wanted = name === 'Date' ? 'ISODate' : name;
      return /^(ObjectId|ISODate)$/.test(wanted)
        ? attempt(run, () => functions[wanted]!(shell, session, args))
        : undefined;
    },
    callNative: (name, self, args) => attempt(run, () => callNamed(shell, session, run, name, self, args)),
  };
  return run;
}

/** Turns errors of the server into exceptions that scripts can catch. */
function attempt<T>(run: Evaluation, work: () => T): T {
  try {
    return work();
  } catch (problem) {
    if (!(problem instanceof MongoError)) throw problem;
    const { codeName, message } = problem;
    if (/Error$/.test(codeName)) throw new Thrown(errorOf(message, codeName), run.line);
    throw new Thrown({ ...errorOf(message, 'MongoServerError'), ...(codeName !== '' && { codeName }) }, run.line);
  }
}

const METHODS: readonly (readonly [string, Readonly<Record<string, Method>>, (name: string) => boolean])[] = [
  ['#database', databaseMethods, isOtherDatabaseMethod],
  ['#collection', collectionMethods, isOtherCollectionMethod],
  ['#replicas', replicaMethods, () => false],
  ['#cursor', cursorMethods, (name) => /^(batchSize|close|collation|explain|hint|maxTimeMS|readPref)$/.test(name)],
];

/** Resolves a member of `db` or a collection: a method or a collection, such as `db.users` and `db.logs.archive`. */
function memberOf(of: Fields, name: string): Value {
  for (const [kind, methods, isOther] of METHODS) {
    if (!Object.hasOwn(of, kind)) continue;
    if (Object.hasOwn(methods, name)) return native(`${kind}.${name}`);
    if (isOther(name)) throw new UnknownPart(`${kind.slice(1)}.${name}()`);
    return kind === '#cursor' || kind === '#replicas' ? undefined : collectionNamed(`${String(of[kind])}.${name}`);
  }
  return undefined;
}

function callNamed(
  shell: ShellEnvironment,
  session: MongoSession,
  run: Evaluation,
  name: string,
  self: Value,
  args: readonly Value[],
): Value {
  if (name.startsWith('#') && isFields(self)) {
    const [kind, method = ''] = name.split('.');
    if (kind === '#collection' && shell.isSecondary) throw new UnknownPart('replica sets');
    const methods = METHODS.find(([item]) => item === kind)![1];
    return methods[method]!(methodContextOf(shell, session, run), self, args);
  }
  if (name.startsWith('fs.') && shell.isRemote) throw new UnknownPart('files in a script for a server in another pod');
  if (name.startsWith('console.')) return functions['print']!(shell, session, args);
  const own = name.startsWith('mongo.') ? functions[name.slice('mongo.'.length)] : undefined;
  return own === undefined
    ? natives[name]!({ ...shell.natives, line: run.line }, self, args)
    : own(shell, session, args);
}

function methodContextOf(shell: ShellEnvironment, session: MongoSession, run: Evaluation): MethodContext {
  const { data, nowMs, version, isLocked, isReplica } = shell;
  return {
    data,
    nowMs,
    version,
    isReplica,
    call: (callback, args) => call(run, callback, undefined, args),
    logIn(database, user, password) {
      session.account = logIn(data, database, user, password);
      if (session.account === undefined) throw new MongoError('Authentication failed.', 'AuthenticationFailed');
    },
    require(command, action, database) {
      if (!isLocked) return;
      const { account } = session;
      if (account === undefined) throw new MongoError(`Command ${command} requires authentication`, 'Unauthorized');
      if (command !== 'listDatabases' && !mayDo(account, action, database))
        throw new MongoError(`not authorized on ${database} to execute command ${command}`, 'Unauthorized');
    },
  };
}

/** Runs `show dbs`, `use shop` and `it`, which are not JavaScript. @returns undefined for other input */
function runCommandWord(shell: ShellEnvironment, session: MongoSession, line: string): string | undefined {
  const [word, what = '', ...others] = line.split(/\s+/);
  if (others.length > 0) return undefined;
  const { data, isOld } = shell;
  const database = currentDatabase(session);
  const { require } = methodContextOf(shell, session, evaluationFor(shell, session));
  const allow = (command: string, action: 'read' | 'users') => {
    const run = evaluationFor(shell, session);
    attempt(run, () => {
      require(command, action, database);
      return undefined;
    });
  };
  if (word === 'use' && what !== '') {
    session.globals['db'] = databaseNamed(what);
    return database === what && !isOld ? `already on db ${what}` : `switched to db ${what}`;
  }
  if (word === 'it' && what === '') return showPage(session, session.rest, isOld);
  if (word !== 'show' || what === '') return undefined;
  if (what === 'dbs' || what === 'databases') {
    allow('listDatabases', 'read');
    const names = databaseNames(data).filter((name) => !['config'].includes(name) || !isOld);
    const sizes = names.map((name) => `${(sizeOf(data, name) / 1_024).toFixed(2)} KiB`);
    const widths = [names, sizes].map((column) => Math.max(...column.map(({ length }) => length)));
    return names.map((name, at) => `${name.padEnd(widths[0]!)}  ${sizes[at]!.padStart(widths[1]!)}`).join('\n');
  }
  if (what === 'collections' || what === 'tables') {
    allow('listCollections', 'read');
    return collectionNames(data, database).join('\n');
  }
  if (what === 'users') {
    allow('usersInfo', 'users');
    return show(usersOf(data, database), isOld);
  }
  throw new UnknownPart(`show ${what}`);
}

function showResult(shell: ShellEnvironment, session: MongoSession, value: Value, context: MethodContext): string {
  if (value === undefined) return '';
  if (typeof value === 'string') return value;
  if (shell.wantsJson)
    return showJson(isFields(value) && '#cursor' in value ? [...documentsOf(context, value)] : value);
  if (!isFields(value)) return show(value, shell.isOld);
  if ('#database' in value || '#collection' in value) return String(value['#database'] ?? value['#collection']);
  if (!('#cursor' in value)) return show(value, shell.isOld);
  const documents = documentsOf(context, value);
  return documents.length === 0 ? '' : showPage(session, documents, shell.isOld);
}

function showPage(session: MongoSession, documents: readonly Fields[], isOld: boolean): string {
  if (documents.length === 0) return 'no cursor';
  session.rest = documents.slice(PAGE);
  const page = documents.slice(0, PAGE);
  const text = isOld
    ? page.map((document) => showInLine(document, true)).join('\n')
    : showValue(page, Number.POSITIVE_INFINITY);
  return session.rest.length === 0 ? text : `${text}\nType "it" for more`;
}

function show(value: Value, isOld: boolean): string {
  return isOld ? showInLine(value, true) : showValue(value);
}
