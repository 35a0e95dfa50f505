/** The options of list and watch requests, parsed from the query and validated like in the real server. */
import { base64ToBytes, decodeBase64, encodeBase64Url } from '../../../lib/base64.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { type FieldError, forbiddenField, notSupported } from '../../api/field-error.ts';
import { type FieldSelector, parseFieldSelector } from '../../api/field-selector.ts';
import type { Kind } from '../../api/kind.ts';
import { EVERYTHING, parseSelector, type Selector } from '../../api/selector.ts';
import { badRequest, invalidObject, unknownError } from '../../api/status.ts';
import type { ApiRequest } from '../memory.ts';
import { refuse } from '../request.ts';

export interface ListOptions {
  readonly labels: Selector;
  readonly fields: FieldSelector;
  readonly limit: number;
  readonly continue: string;
  /** '' when unset. */
  readonly resourceVersion: string;
  readonly match: string;
}

/** @returns undefined when the options are invalid and the request has been refused */
export function listOptions(request: ApiRequest, kind: Kind): ListOptions | undefined {
  const query = request.http.query ?? {};
  const labels = selectorOption(request, query['labelSelector']);
  const fields = fieldOption(request, kind, query['fieldSelector']);
  if (labels === undefined || fields === undefined) return undefined;
  const limitText = query['limit'] ?? '0';
  for (const number of [limitText, query['timeoutSeconds'] ?? '0']) {
    if (/^-?\d+$/.test(number)) continue;
    refuse(request, badRequest(`strconv.ParseInt: parsing "${number}": invalid syntax`));
    return undefined;
  }
  const errors = wrongMatch(request);
  if (errors.length > 0) {
    refuse(request, invalidObject({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors));
    return undefined;
  }
  const resourceVersion = query['resourceVersion'] ?? '';
  const match = query['resourceVersionMatch'] ?? '';
  const next = query['continue'] ?? '';
  if (next !== '' && resourceVersion !== '' && resourceVersion !== '0') {
    refuse(request, badRequest('specifying resource version is not allowed when using continue'));
    return undefined;
  }
  if (resourceVersion !== '' && parseRevision(request, resourceVersion) === undefined) return undefined;
  return { labels, fields, limit: Math.max(0, Number(limitText)), continue: next, resourceVersion, match };
}

const MATCH = 'resourceVersionMatch';

/** @source staging/src/k8s.io/apimachinery/pkg/apis/meta/internalversion/validation/validation.go */
function wrongMatch({ http, attributes }: ApiRequest): readonly FieldError[] {
  const query = http.query ?? {};
  const match = query[MATCH] ?? '';
  const sendsInitial = query['sendInitialEvents'] !== undefined;
  const errors: FieldError[] = [];
  const forbid = (detail: string, field = MATCH) => {
    errors.push(forbiddenField(field, detail));
  };
  if (attributes.verb === 'watch') {
    if (sendsInitial && match !== 'NotOlderThan')
      forbid('sendInitialEvents requires setting resourceVersionMatch to NotOlderThan');
    if (match === '') return errors;
    if (!sendsInitial) forbid('resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided');
    if (match !== 'NotOlderThan') errors.push(notSupported(MATCH, match, ['NotOlderThan']));
    if (query['continue']) forbid('resourceVersionMatch is forbidden when continue is provided');
    return errors;
  }
  if (match !== '') {
    if (!query['resourceVersion']) forbid('resourceVersionMatch is forbidden unless resourceVersion is provided');
    if (query['continue']) forbid('resourceVersionMatch is forbidden when continue is provided');
    if (match !== 'Exact' && match !== 'NotOlderThan')
      errors.push(notSupported(MATCH, match, ['Exact', 'NotOlderThan', '']));
    if (match === 'Exact' && query['resourceVersion'] === '0')
      forbid('resourceVersionMatch "exact" is forbidden for resourceVersion "0"');
  }
  if (sendsInitial) forbid('sendInitialEvents is forbidden for list', 'sendInitialEvents');
  return errors;
}

function selectorOption(request: ApiRequest, text: string | undefined): Selector | undefined {
  if (text === undefined || text === '') return EVERYTHING;
  const parsed = parseSelector(text);
  if (parsed.ok) return parsed.selector;
  refuse(request, badRequest(parsed.error));
  return undefined;
}

function fieldOption(request: ApiRequest, kind: Kind, text: string | undefined): FieldSelector | undefined {
  if (text === undefined || text === '') return [];
  const parsed = parseFieldSelector(text);
  if (!parsed.ok) {
    refuse(request, badRequest(parsed.error));
    return undefined;
  }
  for (const { field } of parsed.selector) {
    const error = kind.unselectable(field);
    if (error === undefined) continue;
    refuse(request, badRequest(error));
    return undefined;
  }
  const rename = kind.conversion?.storedLabel;
  return rename === undefined
    ? parsed.selector
    : parsed.selector.map((term) => ({ ...term, field: rename(term.field) }));
}

/** Parses a resourceVersion. @returns undefined when it is invalid and the request has been refused */
export function parseRevision(request: ApiRequest, text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text);
  const problem = `strconv.ParseUint: parsing "${text}": invalid syntax`;
  const invalidVersion = `resourceVersion: Invalid value: "${text}": ${problem}`;
  const listing = request.attributes.verb === 'list' || request.attributes.verb === 'deletecollection';
  refuse(request, listing ? badRequest(`invalid resource version: ${invalidVersion}`) : unknownError(invalidVersion));
  return undefined;
}

/** The `continue` token: revision and first key of the next page; revision -1 means the newest, not necessarily consistent with earlier pages. */
export function formatContinue(revision: number, start: string): string {
  return encodeBase64Url(`{"v":"meta.k8s.io/v1","rv":${revision},"start":${JSON.stringify(start)}}`);
}

/** Go's error message for a malformed `continue` token; undefined if it is valid. */
export function continueProblem(text: string): string | undefined {
  const wrong = text.search(/[^A-Za-z0-9_-]/);
  if (wrong !== -1 || text.length % 4 === 1)
    return `illegal base64 data at input byte ${wrong === -1 ? text.length - 1 : wrong}`;
  const token = tokenIn(text);
  if (token === undefined) {
    const [first] = base64ToBytes(text) ?? [];
    return first === undefined
      ? 'unexpected end of JSON input'
      : `invalid character ${goQuote(String.fromCharCode(first)).replace(/^"(.*)"$/, "'$1'")} looking for beginning of value`;
  }
  if (token['v'] !== 'meta.k8s.io/v1') return `server does not recognize this encoded version ${token['v'] ?? ''}`;
  if (!token['rv']) return 'incorrect encoded start resourceVersion (version meta.k8s.io/v1)';
  return token['start'] ? undefined : 'encoded start key empty (version meta.k8s.io/v1)';
}

export function parseContinue(text: string): { revision: number; start: string } | undefined {
  const token = continueProblem(text) === undefined ? tokenIn(text) : undefined;
  return token && { revision: Number(token['rv']), start: String(token['start']).replace(/^\//, '') };
}

function tokenIn(text: string): JsonObject | undefined {
  try {
    const token: unknown = JSON.parse(decodeBase64(text) ?? '');
    return isRecord(token) ? token : undefined;
  } catch {
    return undefined;
  }
}
