/** Reads and validates `calls` of an own image. Each path gets a list of calls in their long form. */

import { CALL_SCHEMES, type OwnCall, type Placeholder, partsOf, WANTED_URL } from '../../k8s/api/protocols/own-call.ts';
import { CONNECTIONS, RETRIES } from '../../k8s/api/protocols/own-setting.ts';
import { isRecord } from '../../lib/is-record.ts';
import { didYouMean } from '../../lib/schema/did-you-mean.ts';
import { custom, givenFields, keyed, mapped, type Shape } from '../../lib/schema/shape.ts';
import type { YamlPosition } from '../../lib/schema/yaml-position.ts';
import { parseDuration } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { anyText, duration, setting, status, trueOrFalse, validText } from './own-values.ts';

const route = validText('a path such as /orders, or a method and a path such as POST /orders', (given) =>
  /^([A-Z]+ )?\/[^\s?#]*$/.test(given),
);

const callsOfRoute = custom('A call, or a list of calls', (place) => {
  const items = Array.isArray(place.value) ? place.value.map((_, index) => place.item(index)) : [place];
  if (items.length === 0) place.complain('must have at least one call');
  const names: string[] = [];
  return items.map((item, index) =>
    readCall(item, { names, isFirst: index === 0, isLast: index === items.length - 1 }),
  );
});

export const ownCalls = keyed(route, callsOfRoute);

export const ownPool = custom('Connections that stay open', (place) => {
  const given = place.fields;
  const protocol = CALL_SCHEMES.get(schemeOf(String(given['url'])))?.protocol;
  if (given['url'] === undefined || protocol === 'http' || protocol === 'mongo')
    place.complain('needs a url that starts with postgres://, mysql:// or redis://');
  else if (!('size' in given || 'leaksPerMinute' in given)) place.complain('needs size or leaksPerMinute');
  if (!isRecord(place.value)) return undefined;
  const { url, user, password, database } = callShapes({ names: [], isFirst: true, isLast: true }, []);
  const count = setting(CONNECTIONS);
  return givenFields('A pool', { url, user, password, database, size: count, leaksPerMinute: count }).read(place);
});

/** The place of a call among those of its path. */
interface CallOrder {
  /** Names of the calls before it. */
  readonly names: string[];
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

const HTTP_FIELDS = ['method', 'headers', 'body'];
const DATABASE_FIELDS = ['statement', 'user', 'password', 'database'];

function readCall(place: YamlPosition, order: CallOrder): unknown {
  if (typeof place.value === 'string') return { url: callShapes(order, order.names).url.read(place) };
  const given = place.fields;
  if (given['url'] === undefined)
    place.complain('must be a URL such as http://api/orders, or a mapping with the field url');
  if (!isRecord(place.value)) return undefined;
  const { name, url, answer } = given;
  const names = name === undefined ? order.names : [...order.names, String(name)];
  const call = givenFields('A call', callShapes(order, names)).read(place);
  if (name !== undefined && order.names.includes(String(name)))
    place.at('name').complain('an earlier call has this name; choose another');
  if (name !== undefined) order.names.push(String(name));
  if (answer !== undefined && !order.isLast) place.at('answer').complain('only the last call answers; move it there');
  const protocol = CALL_SCHEMES.get(schemeOf(String(url)))?.protocol;
  const [ofHttp, ofDatabase] = [HTTP_FIELDS, DATABASE_FIELDS].map((all) => all.find((field) => field in given));
  if (ofDatabase !== undefined && (protocol === 'http' || (protocol === undefined && ofHttp !== undefined)))
    place.at(ofDatabase).complain(`is for a database; an HTTP call has ${HTTP_FIELDS.join(', ')}`);
  else if (ofHttp !== undefined && protocol !== undefined && protocol !== 'http')
    place.at(ofHttp).complain(`is for HTTP; a call to a database has ${DATABASE_FIELDS.join(', ')}`);
  return call;
}

/** @param names  of the calls up to this one */
function callShapes(order: CallOrder, names: readonly string[]): Record<keyof OwnCall, Shape<unknown>> {
  const before = { names: order.names, hasResult: !order.isFirst, hasError: false };
  const sent = template(anyText, before);
  const failed = template(anyText, { ...before, hasError: true });
  return {
    url: template(validText(`${WANTED_URL}, or a variable that holds one`, isUrl), before),
    method: template(
      validText('a method such as GET or POST', (given) => /^([A-Z]+$|\$)/.test(given)),
      before,
    ),
    headers: keyed(
      validText('the name of a header', (given) => /^[\w-]+$/.test(given)),
      sent,
    ),
    body: sent,
    statement: sent,
    user: sent,
    password: sent,
    database: sent,
    timeout,
    retries: setting(RETRIES),
    name: validText('a word such as stock', (given) => /^[a-z][\w-]*$/i.test(given)),
    optional: trueOrFalse,
    answer: givenFields('The response', {
      status,
      body: template(anyText, { names, hasResult: true, hasError: false }),
    }),
    failure: givenFields('The response if it fails', { status, body: failed, log: failed }),
  };
}

function schemeOf(url: string): string {
  return /^(\w+):\/\/[^/]/.exec(url)?.[1] ?? '';
}

function isUrl(url: string): boolean {
  return CALL_SCHEMES.has(schemeOf(url)) || /^\$[{A-Z_]/.test(url);
}

const timeout = mapped(duration, (given, place) => {
  if (given !== undefined && (parseDuration(given) ?? 0) < MILLISECOND)
    place.complain(`must be at least 1ms, not ${JSON.stringify(place.value)}`);
  return given;
});

/** What exists when a text is filled in. */
interface Available {
  readonly names: readonly string[];
  readonly hasResult: boolean;
  readonly hasError: boolean;
}

function template(shape: Shape<string | undefined>, available: Available): Shape<string | undefined> {
  return mapped(shape, (given, place) => {
    for (const part of typeof given === 'string' ? partsOf(given) : []) {
      if (typeof part === 'string') continue;
      const problem = placeholderProblem(part, available);
      if (problem !== undefined) place.complain(`${part.text} ${problem}`);
    }
    return given;
  });
}

const SOURCES = ['env', 'file', 'method', 'path', 'query', 'body', 'header', 'result', 'results', 'error'];

function placeholderProblem({ text, source, key }: Placeholder, available: Available): string | undefined {
  if (text.startsWith('${') && !text.endsWith('}')) return 'lacks its closing brace';
  switch (source) {
    case 'query':
    case 'body':
      return undefined;
    case 'method':
    case 'path':
      return key === '' ? undefined : `has no fields; write \${${source}}`;
    case 'env':
    case 'header':
      return key === '' ? `needs a name, as in \${${source}.NAME}` : undefined;
    case 'file':
      return key.startsWith('/') ? undefined : `needs a path that starts with /, as in \${file:/etc/password}`;
    case 'result':
      return available.hasResult ? undefined : 'has no value before the first call; use it in answer or a later call';
    case 'results':
      return available.names.includes(key.split('.')[0] ?? '')
        ? undefined
        : 'names no earlier call; give that call this name';
    case 'error':
      return available.hasError ? undefined : 'has a value only in failure';
    default:
      return `is unknown${didYouMean(source, SOURCES) || `; known are upper-case variables, ${SOURCES.join(', ')}`}`;
  }
}
