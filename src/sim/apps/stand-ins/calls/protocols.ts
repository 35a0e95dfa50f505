/** The request of a call in the protocol of its server, and the result in that server's reply. */

import { readQuery } from '../../../k8s/api/http.ts';
import type { CallProtocol, OwnCall } from '../../../k8s/api/protocols/own-call.ts';
import { encodeBase64 } from '../../../lib/base64.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { type AppRequest, type AppResponse, statusText } from '../../../lib/network/http.ts';
import { percentDecoded } from '../../../lib/network/percent-decode.ts';
import { isMongoReply, type MongoRequest } from '../../mongo/protocol.ts';
import type { RedisReply } from '../../redis/store.ts';
import { type DatabaseRequest, isDatabaseReply } from '../../shared/databases/protocol.ts';
import { headerOf } from '../../shared/http-text.ts';
import type { Dialect } from '../../sql/parse/syntax.ts';
import { splitStatements } from '../../sql/parse/tokens.ts';
import type { SqlResult } from '../../sql/result.ts';
import { contentTypeOf } from '../stand-in.ts';
import { fill, fillBody, pathAndQuery, type Values } from './fill.ts';
import type { Target } from './target.ts';

/** `status` is that of an HTTP response. */
export type CallOutcome =
  | { readonly ok: true; readonly result: string; readonly status?: number; readonly headers?: AppResponse['headers'] }
  | { readonly ok: false; readonly error: string; readonly status?: number };

interface Client {
  /** @param hops  how many own images the request has passed, with this one */
  request(call: OwnCall, target: Target, values: Values, hops: number): object;
  /** @returns undefined if the reply is in another protocol */
  outcome(body: unknown): CallOutcome | undefined;
}

/** Counts the own images that a request has passed, so that a loop ends. Proxies pass it on. */
export const HOPS_HEADER = 'X-Call-Depth';

/** The result of a call that only logs in. */
const LOGGED_IN: CallOutcome = { ok: true, result: 'ok' };

const http: Client = {
  request(call, target, values, hops): AppRequest {
    const { request } = values;
    const passesOn = call.method === undefined;
    const query = target.query ?? (passesOn ? pathAndQuery(request)[1] : '');
    const own = call.body === undefined ? undefined : fillBody(call.body, values);
    const body = own ?? (passesOn ? request.body : undefined);
    const type = own === undefined ? headerOf(request, 'Content-Type') : bodyType(own);
    const headers = {
      Host: target.authority,
      ...(body !== undefined && type !== undefined && { 'Content-Type': type }),
      ...(target.user !== '' && { Authorization: `Basic ${encodeBase64(`${target.user}:${target.password}`)}` }),
      ...Object.fromEntries(Object.entries(call.headers ?? {}).map(([name, text]) => [name, fill(text, values)])),
      [HOPS_HEADER]: String(hops),
    };
    const method = call.method === undefined ? request.method : fill(call.method, values);
    return { method, path: `${target.path || '/'}${query && `?${query}`}`, headers, body };
  },
  outcome(body) {
    if (!isHttpResponse(body)) return undefined;
    const { status, headers = {} } = body;
    if (status >= 400) return { ok: false, status, error: `status ${status} ${statusText(status)}`.trim() };
    const kept = Object.entries(headers).filter(([name]) => /^(content-type|location)$/i.test(name));
    const result = typeof body.body === 'string' ? body.body : JSON.stringify(body.body ?? null);
    return { ok: true, status, result, headers: Object.fromEntries(kept) };
  },
};

function bodyType(body: string): string {
  return /^[\w.-]+=/.test(body) ? 'application/x-www-form-urlencoded' : contentTypeOf(body);
}

function isHttpResponse(body: unknown): body is AppResponse {
  return isRecord(body) && typeof body['status'] === 'number' && !('k' in body);
}

function loginOf({ user, password, database }: OwnCall, target: Target, values: Values) {
  return {
    user: user === undefined ? target.user : fill(user, values),
    password: password === undefined ? target.password : fill(password, values),
    database: database === undefined ? percentDecoded(target.path.slice(1)) : fill(database, values),
  };
}

function sql(dialect: Dialect): Client {
  return {
    request(call, target, values): DatabaseRequest {
      const login = loginOf(call, target, values);
      const user = login.user || (dialect === 'postgres' ? 'postgres' : 'root');
      const statements = splitStatements(fill(call.statement ?? '', values, dialect), dialect);
      return {
        dialect,
        user,
        password: login.password || undefined,
        database: login.database || (dialect === 'postgres' ? user : ''),
        connection: 0,
        stays: false,
        isLocal: false,
        statements: statements.map(({ text }) => text.trim()),
        isForced: false,
      };
    },
    outcome(body) {
      if (!isDatabaseReply(body)) return undefined;
      const last = body.k === 'refused' ? body : body.answers.findLast((answer) => answer !== undefined);
      if (last === undefined) return LOGGED_IN;
      if (last.k === 'result') return { ok: true, result: JSON.stringify(sqlValue(last.result)) };
      return { ok: false, error: last.error.text.replace(/^FATAL: +/, '') };
    },
  };
}

function sqlValue(result: SqlResult): unknown {
  if (result.k === 'done') return { changed: result.changed };
  return result.rows.map((row) =>
    Object.fromEntries(
      result.columns.map(({ title, isNumeric }, index) => {
        const text = row[index] ?? null;
        // A number that JSON would round or reformat stays a text.
        return [title, isNumeric && String(Number(text)) === text ? Number(text) : text];
      }),
    ),
  );
}

/** A word of a command, in quotes or not. It is split off before its placeholders are filled in, so a value may have spaces. */
const REDIS_WORD = /"([^"]*)"|'([^']*)'|((?:\$\{[^}]*\}|\S)+)/g;

const redis: Client = {
  request(call, target, values) {
    const { user, password, database } = loginOf(call, target, values);
    const words = Array.from((call.statement ?? '').matchAll(REDIS_WORD), ([, double, single, plain]) =>
      fill(double ?? single ?? plain ?? '', values),
    );
    return {
      redis: words.length === 0 ? ['PING'] : words,
      password,
      ...(user && { user }),
      ...(database && { database: Number(database) }),
    };
  },
  outcome(body) {
    if (!isRedisReply(body)) return undefined;
    if (body.k === 'error') return { ok: false, error: body.text };
    if (body.k === 'list') return { ok: true, result: JSON.stringify(body.items) };
    return { ok: true, result: body.k === 'number' ? String(body.number) : (body.text ?? '') };
  },
};

function isRedisReply(body: unknown): body is RedisReply {
  return isRecord(body) && ['status', 'error', 'number', 'text', 'list'].includes(String(body['k']));
}

const mongo: Client = {
  request(call, target, values): MongoRequest {
    const { user, password, database } = loginOf(call, target, values);
    return {
      dialect: 'mongo',
      user,
      password,
      userDatabase: readQuery(target.query ?? '')['authSource'] ?? (database || 'admin'),
      database: database || 'test',
      connection: 0,
      stays: false,
      scripts: call.statement === undefined ? [] : [fill(call.statement, values, 'json')],
      env: {},
      isOld: false,
      wantsJson: true,
    };
  },
  outcome(body) {
    if (!isRecord(body) || !isMongoReply(body)) return undefined;
    const last = body.output.at(-1)?.text.trimEnd();
    if (body.status !== 0) return { ok: false, error: last ?? `the script ended with status ${body.status}` };
    return last === undefined ? LOGGED_IN : { ok: true, result: last };
  },
};

export const CLIENTS: Readonly<Record<CallProtocol, Client>> = {
  http,
  postgres: sql('postgres'),
  mysql: sql('mysql'),
  redis,
  mongo,
};
