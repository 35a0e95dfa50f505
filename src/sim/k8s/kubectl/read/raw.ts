/**
 * `--raw`: requests an API path directly; `create` and `replace` send one file to it.
 * @source staging/src/k8s.io/kubectl/pkg/rawhttp/raw.go
 */

import { jsonSyntaxError } from '../../../lib/go-json.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { escaped, inGoOrder } from '../../api/encoding/encode.ts';
import { type HttpRequest, readQuery } from '../../api/http.ts';
import { KubectlError, notSimulated } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import type { Task } from '../task.ts';

export function rawTarget(
  session: Session,
): Pick<HttpRequest, 'path'> & { readonly query: Readonly<Record<string, string>> } {
  const [path = '', queryText = ''] = session.flags.text('raw').split('?');
  if (!path.startsWith('/'))
    throw new KubectlError(`--raw must be a valid URL path: parse "${path}": invalid URI for request`);
  return { path, query: readQuery(queryText) };
}

export function* sendRaw(session: Session, method: 'POST' | 'PUT'): Task<undefined> {
  const { flags, context } = session;
  const files = flags.list('filename');
  if (files.length !== 1) throw new KubectlError('--raw can only use a single local file or stdin');
  const [file = ''] = files;
  if (file !== '-' && !(yield* context.fs.exists(resolvePath(context, file))))
    throw new KubectlError(`open ${file}: no such file or directory`);
  const content = yield* file === '-' ? context.readStdin() : context.fs.readFile(resolvePath(context, file));
  // The real kubectl sends the file as it is, and the server reads it as JSON.
  if (jsonSyntaxError(content, true) !== undefined) throw notSimulated('--raw with a file that is not JSON');
  const body: unknown = JSON.parse(content);
  printRaw(session, yield* session.request({ ...rawTarget(session), method, body }));
  return undefined;
}

export function printRaw(session: Session, body: unknown): void {
  session.out(rawText(body));
}

/** A response body as the server sends it. Only `/version` and the list of paths are indented. */
export function rawText(body: unknown): string {
  if (typeof body === 'string' || body === undefined) return body ?? '';
  if (!isRecord(body)) return JSON.stringify(body);
  const isIndented = 'gitVersion' in body || Array.isArray(body['paths']);
  const json = escaped(JSON.stringify(inGoOrder(body), undefined, isIndented ? 2 : 0));
  return !isIndented && 'kind' in body ? `${json}\n` : json;
}
