/** Messages between the clients of a SQL database and its server. */

import { isRecord } from '../../../lib/is-record.ts';
import type { ErrorReport } from '../../sql/error-text.ts';
import type { Dialect } from '../../sql/parse/syntax.ts';
import type { SqlResult } from '../../sql/result.ts';

/** A connection's login and its statements. */
export interface DatabaseRequest {
  readonly dialect: Dialect;
  readonly user: string;
  /** Undefined if none was given. */
  readonly password: string | undefined;
  /** Empty if none was given. */
  readonly database: string;
  /** An existing connection; 0: a new one. */
  readonly connection: number;
  /** Keep the connection open for further requests. Saved sessions have this name. */
  readonly stays: boolean;
  /** Connected through the server's socket, not over TCP. */
  readonly isLocal: boolean;
  /** `sslmode` or `--ssl-mode`, in lower case. */
  readonly tlsMode?: string | undefined;
  readonly statements: readonly string[];
  /** Continue after an error. */
  readonly isForced: boolean;
}

/** The fields that clients set; the others have defaults. */
export type RequestFields = Pick<DatabaseRequest, 'statements'> &
  Partial<Pick<DatabaseRequest, 'connection' | 'stays' | 'isForced'>>;

/** Tagged by `k`, because saved sessions contain it. */
export type DatabaseReply =
  /** Login failed. */
  | { readonly k: 'refused'; readonly error: ErrorReport }
  | {
      readonly k: 'answers';
      readonly version: string;
      readonly connection: number;
      readonly database: string;
      readonly isSuperuser: boolean;
      /** One for each statement, up to the first error; undefined for an empty statement. */
      readonly answers: readonly (StatementAnswer | undefined)[];
    };

/** Tagged by `k`, because saved sessions contain it. */
export type StatementAnswer =
  | {
      readonly k: 'result';
      readonly result: SqlResult & { readonly heading?: string; readonly footer?: readonly string[] };
    }
  | { readonly k: 'error'; readonly error: ErrorReport };

export function isDatabaseReply(body: unknown): body is DatabaseReply {
  return isRecord(body) && (body['k'] === 'answers' || body['k'] === 'refused');
}
