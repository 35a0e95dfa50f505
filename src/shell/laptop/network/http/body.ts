/** Parses a request body by its Content-Type. */

import { cannotBeHandled } from '../../../../sim/k8s/api/encoding/decode.ts';
import { decodeProtobuf } from '../../../../sim/k8s/api/encoding/protobuf.ts';
import { repeatedFields } from '../../../../sim/k8s/api/encoding/repeated-fields.ts';
import { type HttpRequest, isProxyPath, YAML_COMPLAINTS } from '../../../../sim/k8s/api/http.ts';
import type { Kind } from '../../../../sim/k8s/api/kind.ts';
import { builtInKind } from '../../../../sim/k8s/api/kinds.ts';
import { parseApiPath, parseApiVersion } from '../../../../sim/k8s/api/path.ts';
import { badRequest, unsupportedMediaType } from '../../../../sim/k8s/api/status.ts';
import type { Status } from '../../../../sim/k8s/api/types.ts';
import { textOf } from '../../../../sim/lib/bytes.ts';
import { jsonSyntaxError } from '../../../../sim/lib/go-json.ts';
import { YamlError } from '../../../../sim/lib/yaml/cursor.ts';
import { readYaml } from '../../../../sim/lib/yaml/nodes.ts';
import { repeatedKeys } from '../../../../sim/lib/yaml/repeated-keys.ts';
import { toValue } from '../../../../sim/lib/yaml/values.ts';

/** Maximum nesting: deeper than any Kubernetes object, but safe for the JavaScript stack. */
const DEPTH_LIMIT = 1_000;
const UNKNOWN_FORMAT =
  'the body of the request was in an unknown format - accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf';

type ParsedBody = Pick<HttpRequest, 'body' | 'complaints' | 'fieldsBefore'>;
export type ReadBody = ParsedBody | { readonly problem: Status };

/** Parses the body. @returns the API server's error Status if it is invalid */
export function readBody(bytes: Buffer, contentType: string, method: HttpRequest['method'], path: string): ReadBody {
  const type = (contentType.split(';')[0] ?? '').trim().toLowerCase();
  if (isProxyPath(path)) return { body: bytes.length === 0 ? undefined : textOf(bytes) };
  if (bytes.length === 0 && method === 'DELETE') return { body: undefined };
  // A method that the path does not support is rejected before its body is parsed.
  const place = parseApiPath(path);
  const misplaced = method !== 'DELETE' && place.type === 'resource' && (place.name === '') !== (method === 'POST');
  if (misplaced && place.subresource === '') return { body: undefined };
  if (method === 'PATCH') return readPatch(bytes, type);
  if (type === 'application/vnd.kubernetes.protobuf') return readProtobuf(bytes, method, path);
  if (type !== '' && type !== 'application/json' && type !== 'application/yaml')
    return { problem: unsupportedMediaType(UNKNOWN_FORMAT) };
  const read = readText(bytes, type === 'application/yaml');
  if ('body' in read && typeof read.body === 'object' && read.body !== null && !Array.isArray(read.body)) return read;
  const complaint =
    'complaint' in read
      ? read.complaint
      : `json: cannot unmarshal ${jsonWord(read.body)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;
  if (method === 'DELETE') return { problem: badRequest(`${UNTYPED}${complaint}`) };
  const said = type === 'application/yaml' && 'complaint' in read ? complaint : `${UNTYPED}${complaint}`;
  return unrecognized(bytes, path, said);
}

/** @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go transformDecodeError */
function readProtobuf(bytes: Buffer, method: HttpRequest['method'], path: string): ReadBody {
  const expected = kindAt(path);
  const decoded = decodeProtobuf(bytes, expected);
  if (decoded.ok) return { body: decoded.value };
  const { error, named } = decoded;
  if (method === 'DELETE') return { problem: badRequest(error) };
  if (named === undefined) return unrecognized(bytes, path, error);
  const { version } = parseApiVersion(named.apiVersion);
  return { problem: badRequest(cannotBeHandled(named.kind, version, error, expected?.kind)) };
}

function unrecognized(bytes: Buffer, path: string, error: string): ReadBody {
  const kind = kindAt(path)?.kind ?? '';
  return {
    problem: badRequest(`the object provided is unrecognized (must be of type ${kind}): ${error} (${startOf(bytes)})`),
  };
}

const UNTYPED = "couldn't get version/kind; json parse error: ";

/** First 30 bytes for an error message: as text if it looks like a JSON object, otherwise in hexadecimal. */
function startOf(bytes: Buffer): string {
  if (bytes.length === 0) return '<empty>';
  const start = bytes.subarray(0, 30).toString(bytes[0] === 0x7b ? 'utf8' : 'hex');
  return bytes.length > 30 ? `${start} ...` : start;
}

const PATCHES: ReadonlySet<string> = new Set([
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
]);

function readPatch(bytes: Buffer, type: string): ReadBody {
  if (!PATCHES.has(type)) return { problem: { ...unsupportedMediaType('415: Unsupported Media Type'), details: {} } };
  const read = readText(bytes, type === 'application/apply-patch+yaml');
  if (!('complaint' in read)) return read;
  if (type !== 'application/apply-patch+yaml') return { problem: badRequest('invalid JSON patch') };
  // The server first turns YAML into JSON for its audit log, but takes text that begins with a brace for JSON.
  const step = /^\s*\{/.test(bytes.toString()) ? 'decoding patch: error converting YAML to JSON' : 'encoding patch';
  return { problem: badRequest(`error ${step}: ${read.complaint}`) };
}

function readText(bytes: Buffer, isYaml: boolean): ParsedBody | { readonly complaint: string } {
  // Like Go, replaces invalid UTF-8 by U+FFFD.
  const text = bytes.toString('utf8');
  const json = isYaml && !text.startsWith('{"') ? undefined : readJson(text);
  // kubectl sends JSON where the type says YAML, and JSON is parsed much faster.
  if (json !== undefined && (!isYaml || ('body' in json && json.complaints === undefined))) return json;
  try {
    const tree = readYaml(text);
    const repeated = repeatedKeys(tree);
    const complaints = repeated.length === 0 ? {} : { complaints: [[YAML_COMPLAINTS, ...repeated].join('\n  ')] };
    return { body: toValue(tree), ...complaints };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { complaint: `yaml: ${error.message}` };
  }
}

function readJson(text: string): ParsedBody | { readonly complaint: string } {
  if (isTooDeep(text)) return { complaint: 'exceeded max depth' };
  try {
    const body: unknown = JSON.parse(text);
    return { body, ...repeatedFields(text) };
  } catch {
    return { complaint: jsonSyntaxError(text, true)?.message ?? '' };
  }
}

function isTooDeep(text: string): boolean {
  let depth = 0;
  let inString = false;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (inString) {
      if (code === 0x5c) i++;
      else if (code === 0x22) inString = false;
    } else if (code === 0x22) inString = true;
    else if (code === 0x7b || code === 0x5b) {
      if (++depth > DEPTH_LIMIT) return true;
    } else if (code === 0x7d || code === 0x5d) depth--;
  }
  return false;
}

function kindAt(path: string): Kind | undefined {
  const parsed = parseApiPath(path);
  return parsed.type === 'resource' ? builtInKind(parsed.group, parsed.version, parsed.resource) : undefined;
}

function jsonWord(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}
