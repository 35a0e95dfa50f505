/** Encodes responses of the API server with Go's formatting. */
import { sha512 } from '@noble/hashes/sha2.js';
import { builtInType, escaped, inGoOrder, listedType } from '../../../../sim/k8s/api/encoding/encode.ts';
import type { HttpResponse } from '../../../../sim/k8s/api/http.ts';
import { isFailure, notAcceptable, notSimulated } from '../../../../sim/k8s/api/status.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { bytesOf } from '../../../../sim/lib/bytes.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { jsonBytes } from './json-bytes.ts';
import { type AcceptedForm, PROTOBUF_TYPE } from './media-types.ts';
import { eventFrame, objectProtobuf } from './object-protobuf.ts';
import { openApiProtobuf } from './openapi-protobuf.ts';

export interface Wire {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly content: Buffer;
}

export const PLAIN_FORM: AcceptedForm = { accept: 'json', writing: 'json' };
const DISCOVERY_TYPE = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const COMMON = { 'cache-control': 'no-cache, private' } as const;

/** @param isPretty  indent JSON, for browsers, curl and `?pretty` */
export function wireOf(
  { status, body, warnings = [], headers: given }: HttpResponse,
  form: AcceptedForm,
  isPretty: boolean,
): Wire {
  const headers: Record<string, string | string[]> = { ...COMMON, ...headersOf(body), ...given };
  if (warnings.length > 0) headers['warning'] = withinLimit(warnings).map(warningHeader);
  if (typeof body === 'string' || body === undefined) return { status, headers, content: bufferOf(body ?? '') };
  const mismatch = status < 400 && isRecord(body) ? partialMismatch(body, form) : undefined;
  if (mismatch !== undefined) return wireOf({ status: 406, body: notAcceptable(mismatch) }, form, true);
  const shown = inForm(body, form);
  if (form.writing === 'yaml') {
    headers['content-type'] = 'application/yaml';
    return { status, headers, content: Buffer.from(toYaml(JSON.parse(jsonBytes(shown).toString()))) };
  }
  if (form.writing === 'protobuf') {
    const content = objectProtobuf(shown);
    if (content !== undefined) return { status, headers: { ...headers, 'content-type': PROTOBUF_TYPE }, content };
    return wireOf({ status: 501, body: notSimulated('this document as protobuf') }, PLAIN_FORM, true);
  }
  if (form.writing === 'openapi' && hasField(shown, 'definitions')) {
    headers['content-type'] = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
    return withTag({ status, headers, content: Buffer.from(openApiProtobuf(shown)) }, form);
  }
  const content =
    isPretty || isPrettyPrinted(shown)
      ? Buffer.from(escaped(JSON.stringify(inGoOrder(shown), undefined, 2)))
      : // Go's encoder ends API objects with a newline; documents without a kind do not have one.
        jsonBytes(shown, hasField(shown, 'kind') ? '\n' : '');
  const wire = { status, headers, content };
  // Clients detect aggregated discovery by its content type.
  if (isKind(body, 'APIGroupDiscoveryList'))
    return withTag(
      { ...wire, headers: { ...headers, 'cache-control': 'public', 'content-type': DISCOVERY_TYPE } },
      form,
    );
  return hasField(body, 'paths') && hasField(body, 'info') ? withTag(wire, form) : wire;
}

/** Logs and the answers of pods may hold bytes that are not UTF-8, which `Buffer.from` would replace. */
export function bufferOf(text: string): Buffer {
  return Buffer.from(bytesOf(text).buffer);
}

/** The tags of the last documents, because hashing takes longer than comparing. */
const tags: { readonly content: Buffer; readonly etag: string }[] = [];

/**
 * Lets clients cache aggregated discovery and OpenAPI documents.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/discovery/aggregated/etag.go, k8s.io/kube-openapi/pkg/handler
 */
function withTag({ status, headers: given, content }: Wire, { knownTag }: AcceptedForm): Wire {
  let etag = tags.find((known) => known.content.equals(content))?.etag;
  if (etag === undefined) {
    etag = `"${Buffer.from(sha512(content)).toString('hex').toUpperCase()}"`;
    tags.unshift({ content, etag });
    tags.splice(4);
  }
  const headers: Wire['headers'] = { ...given, vary: 'Accept', etag };
  if (knownTag !== etag) return { status, headers, content };
  const { 'content-type': _type, ...others } = headers;
  return { status: 304, headers: others, content: Buffer.alloc(0) };
}

/** `/version` and the list of paths at `/` are always indented. */
function isPrettyPrinted(body: unknown): boolean {
  return hasField(body, 'gitVersion') || (hasField(body, 'paths') && Array.isArray(body['paths']));
}

function hasField<N extends string>(body: unknown, name: N): body is Readonly<Record<N, unknown>> {
  return typeof body === 'object' && body !== null && name in body;
}

/** One event of a watch, as a line or a frame. */
export function eventLine(event: { readonly type: string; readonly object: unknown }, form: AcceptedForm): Buffer {
  if (form.writing === 'protobuf') return eventFrame(event.type, inForm(event.object, form));
  const object = jsonBytes(inForm(event.object, form));
  return Buffer.concat([Buffer.from(`{"type":"${event.type}","object":`), object, Buffer.from('}\n')]);
}

export const LOG_HEADERS = { ...COMMON, 'content-type': 'text/plain' } as const;

export function watchHeaders({ writing }: AcceptedForm): Readonly<Record<string, string>> {
  return { ...COMMON, 'content-type': writing === 'protobuf' ? `${PROTOBUF_TYPE};stream=watch` : 'application/json' };
}

function headersOf(body: unknown): Record<string, string> {
  if (typeof body === 'string')
    return { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' };
  const seconds = isFailure(body) ? (body.details?.retryAfterSeconds ?? 0) : 0;
  return { 'content-type': 'application/json', ...(seconds > 0 && { 'retry-after': String(seconds) }) };
}

const MAX_WARNING_CHARACTERS = 4_096;
const SHORTENED_WARNING = 256;

/** Clients limit the size of headers. @source staging/src/k8s.io/apiserver/pkg/endpoints/filters/warning.go */
function withinLimit(warnings: readonly string[]): readonly string[] {
  if (warnings.join('').length <= MAX_WARNING_CHARACTERS) return warnings;
  const kept: string[] = [];
  for (const warning of warnings)
    if (kept.join('').length < MAX_WARNING_CHARACTERS) kept.push([...warning].slice(0, SHORTENED_WARNING).join(''));
  return kept;
}

/** @source staging/src/k8s.io/apimachinery/pkg/util/net/http.go NewWarningHeader */
function warningHeader(text: string): string {
  const clean = text.replace(/[\u0000-\u001f\u007f]+/g, ' ').replace(/["\\]/g, (character) => `\\${character}`);
  return `299 - "${Buffer.from(clean).toString('latin1')}"`;
}

function isKind(body: unknown, kind: string): boolean {
  return hasField(body, 'kind') && body.kind === kind;
}

function isList(body: unknown): body is { readonly items: readonly unknown[] } {
  return hasField(body, 'items') && Array.isArray(body.items);
}

function partialMismatch(body: object, { partial }: AcceptedForm): string | undefined {
  if (partial === undefined || isKind(body, 'Status') || isList(body) === (partial === 'list')) return undefined;
  const item = listedType(body) ?? builtInType(body) ?? 'unstructured.Unstructured';
  const kind = `*${item}${isList(body) ? 'List' : ''}`;
  return partial === 'list'
    ? `you requested PartialObjectMetadataList, but the requested object is not a list (${kind})`
    : `you requested PartialObjectMetadata, but the requested object is a list (${kind})`;
}

/** Reduces objects to their metadata, and gives tables the version that the client asked for. */
function inForm(body: unknown, form: AcceptedForm): unknown {
  if ((form.partial === undefined && form.isBeta !== true) || isKind(body, 'Status')) return body;
  const apiVersion = `meta.k8s.io/${form.isBeta === true ? 'v1beta1' : 'v1'}`;
  if (hasField(body, 'rows') && Array.isArray(body.rows) && form.partial === undefined) {
    const rows = body.rows.map((row: { readonly object: object }) =>
      isKind(row.object, 'PartialObjectMetadata') ? { ...row, object: { ...row.object, apiVersion } } : row,
    );
    return { ...body, apiVersion, rows };
  }
  if (form.partial === undefined) return body;
  const metadata = hasField(body, 'metadata') ? body.metadata : {};
  if (!isList(body)) return { kind: 'PartialObjectMetadata', apiVersion, metadata };
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion,
    metadata,
    items: body.items.length === 0 ? null : body.items.map((item) => inForm(item, form)),
  };
}
