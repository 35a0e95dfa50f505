/** The simulated part of Node's standard library: functions by the names that `native` gives them. */

import type { CallId, Io } from '../../../kernel/io.ts';
import { pow } from '../../../lib/engine/more-math.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import type { ContainerFiles } from '../container-files.ts';
import { Exit, NotSimulated, Thrown } from './evaluation.ts';
import { inspect } from './inspect.ts';
import { jsonParseProblem } from './json-errors.ts';
import { stringify } from './stringify.ts';
import { errorOf, type Fields, isFields, native, numberOf, textOf, type Value } from './values.ts';

export interface Timer {
  readonly run: Value;
  readonly args: readonly Value[];
  /** Interval of `setInterval`; undefined for `setTimeout`. */
  readonly everyUs: number | undefined;
}

/** Timers, servers and callbacks that are pending after the script's last statement. */
export interface Pending {
  readonly timers: Map<number, Timer>;
  /** Port → HTTP server. */
  readonly servers: Map<number, Fields>;
  readonly signals: Map<string, Value>;
  /** Callbacks to call when the current function has returned. */
  readonly soon: { readonly run: Value; readonly args: readonly Value[] }[];
  nextTimer: number;
}

export interface NativeContext {
  readonly io: Io;
  readonly files: ContainerFiles;
  readonly pending: Pending;
  readonly line: number;
  readonly hostname: string;
  print(text: string, isError: boolean): void;
}

type Native = (around: NativeContext, self: Value, args: readonly Value[]) => Value;

const functions = (prefix: string, names: string): Fields =>
  Object.fromEntries(names.split(' ').map((name) => [name, native(`${prefix}.${name}`)]));

const TIMERS = [
  ['setTimeout', 'once'],
  ['setInterval', 'repeat'],
  ['setImmediate', 'soon'],
  ['clearTimeout', 'clear'],
  ['clearInterval', 'clear'],
] as const;

export interface ProcessFacts {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly version: string;
  readonly pid: number;
}

export function globalsFor({ argv, env, version, pid }: ProcessFacts): Fields {
  return {
    console: functions('console', 'log info debug error warn'),
    process: {
      ...functions('node', 'exit on once cwd uptime'),
      argv: [...argv],
      env: { ...env },
      pid,
      platform: 'linux',
      stdout: functions('stdout', 'write'),
      stderr: functions('stderr', 'write'),
      version: `v${version}`,
      versions: { node: version },
    },
    ...Object.fromEntries(
      'require parseInt parseFloat String Number Boolean isNaN'.split(' ').map((name) => [name, native(name)]),
    ),
    ...Object.fromEntries(TIMERS.map(([name, meaning]) => [name, native(`timer.${meaning}`)])),
    Array: functions('Array', 'isArray'),
    Date: functions('date', 'now'),
    JSON: functions('JSON', 'parse stringify'),
    Math: { ...functions('math', 'abs ceil floor max min pow random round sqrt'), PI: Math.PI },
    Object: functions('Object', 'assign entries keys values'),
    module: { exports: {} },
    exports: {},
  };
}

/** Node's words for the system's errors. */
const CODES: Readonly<Record<string, string>> = {
  'Is a directory': 'EISDIR: illegal operation on a directory',
  'No such file or directory': 'ENOENT: no such file or directory',
  'Not a directory': 'ENOTDIR: not a directory',
  'Permission denied': 'EACCES: permission denied',
  'Read-only file system': 'EROFS: read-only file system',
};

const MODULES: Readonly<Record<string, string>> = {
  fs: 'readFileSync writeFileSync existsSync',
  http: 'createServer',
  os: 'hostname',
};

const log =
  (isError: boolean): Native =>
  ({ print }, _self, args) => {
    const [first, ...rest] = args;
    let used = 0;
    const formatted =
      typeof first === 'string' && rest.length > 0
        ? first.replace(/%[sdijoO%]/g, (part) =>
            part === '%%' ? '%' : used >= rest.length ? part : shown(rest[used++], part !== '%s'),
          )
        : shown(first, false);
    const others = rest.slice(used).map((value) => shown(value, false));
    print(`${args.length === 0 ? '' : [formatted, ...others].join(' ')}\n`, isError);
    return undefined;
  };

function shown(value: Value, isInspected: boolean): string {
  return typeof value === 'string' && !isInspected ? value : inspect(value);
}

function timer({ io, pending }: NativeContext, [run, delay, ...args]: readonly Value[], repeats: boolean): number {
  const us = Math.max(1, numberOf(delay ?? 0) || 1) * MILLISECOND;
  const id = pending.nextTimer++;
  pending.timers.set(id, { run, args, everyUs: repeats ? us : undefined });
  io.setTimer(`timer ${id}`, us, { type: 'TIMER', id });
  return id;
}

const clear: Native = ({ io, pending }, _self, [id]) => {
  pending.timers.delete(numberOf(id));
  io.clearTimer(`timer ${numberOf(id)}`);
  return undefined;
};

const onEvent: Native = ({ pending }, self, [event, run]) => {
  pending.signals.set(textOf(event), run);
  return self;
};

const fields = (value: Value): Fields => (isFields(value) ? value : {});

export const natives: Readonly<Record<string, Native>> = {
  'console.log': log(false),
  'console.info': log(false),
  'console.debug': log(false),
  'console.error': log(true),
  'console.warn': log(true),
  'stdout.write': ({ print }, _self, [text]) => {
    print(textOf(text), false);
    return true;
  },
  'stderr.write': ({ print }, _self, [text]) => {
    print(textOf(text), true);
    return true;
  },
  'node.exit': (_around, _self, [status]) => {
    throw new Exit(numberOf(status ?? 0) & 0xff);
  },
  'node.on': onEvent,
  'node.once': onEvent,
  'node.cwd': ({ files }) => files.absolute('.'),
  'node.uptime': ({ io }) => io.now / 1_000_000,
  'timer.once': (around, _self, args) => timer(around, args, false),
  'timer.repeat': (around, _self, args) => timer(around, args, true),
  'timer.soon': (around, _self, [run, ...args]) => timer(around, [run, 0, ...args], false),
  'timer.clear': clear,
  parseInt: (_around, _self, [text, base]) =>
    Number.parseInt(textOf(text), base === undefined ? undefined : numberOf(base)),
  parseFloat: (_around, _self, [text]) => Number.parseFloat(textOf(text)),
  String: (_around, _self, [value]) => textOf(value),
  Number: (_around, _self, [value]) => numberOf(value),
  Boolean: (_around, _self, [value]) => Boolean(value),
  isNaN: (_around, _self, [value]) => Number.isNaN(numberOf(value)),
  'Array.isArray': (_around, _self, [value]) => Array.isArray(value),
  'date.now': ({ io }) => io.wallMs(),
  date: ({ io }) => ({ ms: io.wallMs(), ...functions('date', 'getTime toISOString toString') }),
  'date.getTime': (_around, self) => fields(self)['ms'],
  'date.toISOString': (_around, self) => {
    const ms = numberOf(fields(self)['ms']);
    return `${formatDate(ms, '%Y-%m-%dT%H:%M:%S')}.${String(ms % 1_000).padStart(3, '0')}Z`;
  },
  'date.toString': (_around, self) =>
    formatDate(numberOf(fields(self)['ms']), '%a %b %d %Y %H:%M:%S GMT+0000 (Coordinated Universal Time)'),
  'JSON.parse': ({ line }, _self, [text]) => {
    const problem = jsonParseProblem(textOf(text));
    if (problem !== undefined) throw new Thrown(errorOf(problem, 'SyntaxError'), line);
    return JSON.parse(textOf(text)) as Value;
  },
  'JSON.stringify': ({ line }, _self, [value, , space]) => stringify(value, space, line),
  'math.abs': (_around, _self, [value]) => Math.abs(numberOf(value)),
  'math.ceil': (_around, _self, [value]) => Math.ceil(numberOf(value)),
  'math.floor': (_around, _self, [value]) => Math.floor(numberOf(value)),
  'math.max': (_around, _self, args) => Math.max(...args.map(numberOf)),
  'math.min': (_around, _self, args) => Math.min(...args.map(numberOf)),
  'math.pow': (_around, _self, [base, power]) => pow(numberOf(base), numberOf(power)),
  'math.random': ({ io }) => io.random(),
  'math.round': (_around, _self, [value]) => Math.round(numberOf(value)),
  'math.sqrt': (_around, _self, [value]) => Math.sqrt(numberOf(value)),
  'Object.assign': (_around, _self, [target, ...others]) => Object.assign(fields(target), ...others) as Value,
  'Object.entries': (_around, _self, [value]) => Object.entries(fields(value)).map(([name, item]) => [name, item]),
  'Object.keys': (_around, _self, [value]) => Object.keys(fields(value)),
  'Object.values': (_around, _self, [value]) => Object.values(fields(value)),
  require: ({ line }, _self, [name]) => {
    const module = textOf(name).replace(/^node:/, '');
    const known = MODULES[module];
    if (known !== undefined) return functions(module, known);
    if (/^(node:)?(net|https|path|child_process|util|events|crypto|url|dns|stream|zlib)$/.test(textOf(name)))
      throw new NotSimulated(line);
    throw new Thrown(errorOf(`Cannot find module '${textOf(name)}'\nRequire stack:\n- /[eval]`), line);
  },
  'os.hostname': ({ hostname }) => hostname,
  'fs.existsSync': ({ files }, _self, [path]) => files.stat(textOf(path)) !== undefined,
  'fs.readFileSync': ({ files, line }, _self, [path]) => {
    const text = files.read(textOf(path));
    if (files.isForbidden(textOf(path)))
      throw new Thrown(errorOf(`EACCES: permission denied, open '${textOf(path)}'`), line);
    if (text !== undefined) return text;
    throw new Thrown(errorOf(`ENOENT: no such file or directory, open '${textOf(path)}'`), line);
  },
  'fs.writeFileSync': ({ files, line }, _self, [path, text]) => {
    const problem = files.write(textOf(path), textOf(text));
    if (problem === undefined) return undefined;
    throw new Thrown(errorOf(`${CODES[problem] ?? problem}, open '${textOf(path)}'`), line);
  },
  'http.createServer': (_around, _self, args) => ({
    handler: args.at(-1),
    ...functions('server', 'listen on close'),
  }),
  'server.listen': ({ io, pending, line }, self, args) => {
    const [first] = args;
    const port = numberOf(isFields(first) ? first['port'] : first);
    if (!io.listen(port)) throw new Thrown(errorOf(`listen EADDRINUSE: address already in use :::${port}`), line);
    pending.servers.set(port, fields(self));
    const then = args.at(-1);
    if (isFields(then) && args.length > 1) pending.soon.push({ run: then, args: [] });
    return self;
  },
  'server.on': (_around, self, [event, run]) => {
    if (textOf(event) === 'request') fields(self)['handler'] = run;
    return self;
  },
  'server.close': ({ io, pending }, self, [then]) => {
    for (const [port, server] of pending.servers)
      if (server === self && pending.servers.delete(port)) io.unlisten(port);
    if (then !== undefined) pending.soon.push({ run: then, args: [] });
    return self;
  },
  'request.on': ({ pending }, self, [event, run]) => {
    const body = textOf(fields(self)['#body']);
    if (textOf(event) === 'data' && body !== '') pending.soon.unshift({ run, args: [body] });
    if (textOf(event) === 'end') pending.soon.push({ run, args: [] });
    return self;
  },
  'response.setHeader': (_around, self, [name, value]) => {
    fields(fields(self)['#headers'])[textOf(name)] = textOf(value);
    return self;
  },
  'response.writeHead': (_around, self, args) => {
    const response = fields(self);
    response['statusCode'] = numberOf(args[0]);
    Object.assign(fields(response['#headers']), fields(args.at(-1)));
    return self;
  },
  'response.write': (_around, self, [text]) => {
    fields(self)['#body'] = textOf(fields(self)['#body']) + textOf(text);
    return true;
  },
  'response.end': ({ io }, self, [text]) => {
    const response = fields(self);
    const call = response['#call'] as CallId | undefined;
    if (call === undefined) return self;
    response['#call'] = undefined;
    const headers = Object.entries(fields(response['#headers'])).map(([name, value]) => [name, textOf(value)]);
    io.reply(call, {
      status: numberOf(response['statusCode']),
      headers: Object.fromEntries(headers) as Record<string, string>,
      body: textOf(response['#body']) + (text === undefined ? '' : textOf(text)),
    });
    return self;
  },
};

/** Creates the request and response objects for the handler of an HTTP server. */
export function exchangeOf(
  call: CallId,
  fromIp: string,
  { method, path, headers, body }: AppRequest,
): [Fields, Fields] {
  const lower = Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]);
  return [
    {
      method,
      url: path,
      httpVersion: '1.1',
      headers: Object.fromEntries(lower) as Fields,
      socket: { remoteAddress: fromIp },
      '#body': body ?? '',
      ...functions('request', 'on'),
    },
    {
      statusCode: 200,
      '#call': call,
      '#headers': {},
      '#body': '',
      ...functions('response', 'setHeader writeHead write end'),
    },
  ];
}
