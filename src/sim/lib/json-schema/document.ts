/**
 * A schema file: its draft, its identifiers and anchors, and the targets of its references.
 * @source github.com/santhosh-tekuri/jsonschema/v6, for the order of the checks and their messages
 */
import { goQuote } from '../go-quote.ts';
import { isRecord, type JsonObject } from '../is-record.ts';
import { LimitError } from '../limit.ts';
import { goRegexProblem } from '../regex/go-regex.ts';
import type { Part, Scope } from './failure.ts';
import { formatProblem } from './formats.ts';
import { activeKeywords, type Draft, subschemas } from './keywords.ts';
import { DRAFT_URLS, metaschemaOf } from './metaschema.ts';
import { REFERENCES, STANDARD, validate } from './validate.ts';

export class InvalidSchemaError extends Error {
  /** What the metaschema found, if it was the one to refuse the schema. */
  readonly failures: Part | undefined;
  constructor(message: string, failures?: Part) {
    super(message);
    this.failures = failures;
  }
}

/** The whole file, or a schema in it that has an `$id`. */
interface Resource {
  readonly url: string;
  readonly pointer: string;
  readonly schema: unknown;
  readonly anchors: Map<string, JsonObject>;
}

interface Location {
  readonly pointer: string;
  readonly resource: Resource;
}

export class SchemaDocument {
  readonly #url: string;
  readonly #root: unknown;
  readonly #draft: Draft;
  readonly #metaschema: JsonObject;
  readonly #resources = new Map<string, Resource>();
  readonly #locations = new Map<unknown, Location>();
  readonly #targets = new Map<unknown, ReadonlyMap<string, unknown>>();

  /** @throws InvalidSchemaError; LimitError if the schema needs another document or is too large */
  constructor(url: string, root: unknown) {
    this.#url = url;
    this.#root = root;
    this.#draft = (isRecord(root) ? draftOf(root) : undefined) ?? 2020;
    this.#metaschema = metaschemaOf(this.#draft);
    const resource = { url, pointer: '', schema: root, anchors: new Map() };
    this.#add(root, { pointer: '', resource });
    if (!this.#resources.has(url)) this.#resources.set(url, this.#locations.get(root)?.resource ?? resource);
    this.#linkFrom(root);
  }

  /** @throws LimitError */
  validate(value: unknown): Part {
    return validate(this.#root, value, {
      ...STANDARD,
      containsEvaluates: this.#draft >= 2020,
      keywords: (schema) => activeKeywords(schema, this.#draft),
      formatProblem,
      resolve: (keyword, scope) => this.#target(keyword, scope),
    });
  }

  urlOf(schema: unknown): string {
    return `${this.#url}#${this.#pointerOf(schema)}`;
  }

  /** The keywords that led to a schema: `/properties/a/$ref`. */
  routeOf({ schema, parent, reference }: Scope): string {
    if (parent === undefined) return '';
    const step = reference ? `/${reference}` : this.#pointerOf(schema).slice(this.#pointerOf(parent.schema).length);
    return this.routeOf(parent) + step;
  }

  #pointerOf(schema: unknown): string {
    return this.#locations.get(schema)?.pointer ?? '';
  }

  /** Checks a schema against the metaschema, and indexes it. */
  #add(schema: unknown, location: Location): void {
    const failures = validate(this.#metaschema, schema, { ...STANDARD, keywords: (all) => all, formatProblem });
    if (failures.causes.length > 0) {
      const name = goQuote(`${this.#url}#${location.pointer}`);
      const reason = `jsonschema validation failed with '${DRAFT_URLS.get(this.#draft)}#'`;
      throw new InvalidSchemaError(`${name} is not valid against metaschema: ${reason}`, failures);
    }
    if (isRecord(schema)) this.#index(schema, location);
  }

  #index(schema: JsonObject, { pointer, resource: outer }: Location): void {
    const keywords = activeKeywords(schema, this.#draft);
    const id = keywords['$id'] ?? keywords['id'];
    const [address, fragment] = splitReference(typeof id === 'string' ? id : '');
    const resource = address === '' ? outer : { url: joinUrl(outer.url, address), pointer, schema, anchors: new Map() };
    if (resource !== outer) {
      if ((draftOf(schema) ?? this.#draft) !== this.#draft) throw new LimitError('several drafts in one schema');
      const other = this.#resources.get(resource.url);
      if (other !== undefined) throw this.#duplicate(`id ${goQuote(resource.url)}`, pointer, other.pointer);
      this.#resources.set(resource.url, resource);
    }
    this.#locations.set(schema, { pointer, resource });
    for (const anchor of [fragment, keywords['$anchor'], keywords['$dynamicAnchor']]) {
      if (typeof anchor !== 'string' || anchor === '') continue;
      const other = resource.anchors.get(anchor) ?? schema;
      if (other !== schema) throw this.#duplicate(`anchor ${goQuote(anchor)}`, this.#pointerOf(other), pointer);
      resource.anchors.set(anchor, schema);
    }
    for (const [step, inner] of subschemas(schema, this.#draft))
      if (!this.#locations.has(inner)) this.#index(inner, { pointer: pointer + step, resource });
  }

  #duplicate(what: string, first: string, second: string): Error {
    return new InvalidSchemaError(
      `duplicate ${what} in ${goQuote(this.#url)} at ${goQuote(first)} and ${goQuote(second)}`,
    );
  }

  /** Only reachable schemas are linked, so a definition that nothing uses may have a broken reference. */
  #linkFrom(start: unknown): void {
    const reachable = new Set([start]);
    for (const schema of reachable)
      if (isRecord(schema) && !this.#targets.has(schema)) for (const next of this.#link(schema)) reachable.add(next);
  }

  /** Resolves the references of a schema. @returns the schemas that it uses */
  #link(schema: JsonObject): unknown[] {
    const keywords = activeKeywords(schema, this.#draft);
    const targets = new Map<string, unknown>();
    const base = this.#locations.get(schema)?.resource.url ?? this.#url;
    for (const keyword of REFERENCES) {
      const reference = keywords[keyword];
      if (typeof reference === 'string') targets.set(keyword, this.#find(base, reference));
    }
    this.#targets.set(schema, targets);
    // The metaschema of draft 4 does not check these patterns.
    for (const pattern of Object.keys(keywords['patternProperties'] ?? {})) {
      const problem = goRegexProblem(pattern);
      const place = goQuote(`${this.urlOf(schema)}/patternProperties`);
      if (problem !== undefined)
        throw new InvalidSchemaError(`invalid regex ${goQuote(pattern)} at ${place}: ${problem}`);
    }
    return [...targets.values(), ...subschemas(keywords, this.#draft).map(([, inner]) => inner)];
  }

  #find(base: string, reference: string): unknown {
    const [address, fragment] = splitReference(reference);
    const url = joinUrl(base, address);
    const resource = this.#resources.get(url);
    if (resource === undefined) throw new LimitError(`a schema's reference to another document (${reference})`);
    if (fragment !== '' && !fragment.startsWith('/')) {
      if (resource.anchors.has(fragment)) return resource.anchors.get(fragment);
      const name = goQuote(`${url}#${fragment}`);
      throw new InvalidSchemaError(`anchor in ${name} not found in schema ${goQuote(this.#url)}`);
    }
    const pointer = resource.pointer + fragment;
    let target = resource.schema;
    for (const step of fragment.split('/').slice(1)) {
      const name = step.replaceAll('~1', '/').replaceAll('~0', '~');
      if (Array.isArray(target)) target = /^\d+$/.test(name) ? target[Number(name)] : undefined;
      else target = isRecord(target) && Object.hasOwn(target, name) ? target[name] : undefined;
    }
    if (target === undefined)
      throw new InvalidSchemaError(`json-pointer in ${goQuote(`${this.#url}#${pointer}`)} not found`);
    if (!this.#locations.has(target)) this.#add(target, { pointer, resource });
    return target;
  }

  /** A dynamic reference goes to the outermost resource in scope that has the same anchor as its static target. */
  #target(keyword: string, scope: Scope): unknown {
    let target = this.#targets.get(scope.schema)?.get(keyword);
    if (keyword === '$ref' || !isRecord(target) || !isRecord(scope.schema)) return target;
    const isRecursive = keyword === '$recursiveRef';
    const marker = isRecursive ? '$recursiveAnchor' : '$dynamicAnchor';
    const anchor = isRecursive || splitReference(String(scope.schema[keyword]))[1];
    if (target[marker] !== anchor) return target;
    for (let outer: Scope | undefined = scope; outer !== undefined; outer = outer.parent) {
      const resource = this.#locations.get(outer.schema)?.resource;
      const candidate = anchor === true ? resource?.schema : resource?.anchors.get(anchor);
      if (isRecord(candidate) && candidate[marker] === anchor) target = candidate;
    }
    // Nothing else may lead to this schema, so its own references may still be unresolved.
    this.#linkFrom(target);
    return target;
  }
}

function draftOf({ $schema: url }: JsonObject): Draft | undefined {
  if (typeof url !== 'string') return undefined;
  const bare = (text: string) => text.replace(/^https?:\/\/|#$/g, '');
  if (bare(url) === 'json-schema.org/schema') return 2020;
  for (const [draft, known] of DRAFT_URLS) if (bare(known) === bare(url)) return draft;
  throw new LimitError(`the $schema ${url}; drafts 4, 6, 7, 2019-09 and 2020-12 work`);
}

function splitReference(reference: string): [address: string, fragment: string] {
  const [address = '', fragment = ''] = reference.split(/#(.*)/s);
  try {
    return [address, decodeURIComponent(fragment)];
  } catch {
    return [address, fragment];
  }
}

/** Resolves a relative address, as RFC 3986 says. */
function joinUrl(base: string, address: string): string {
  if (address === '' || /^[a-z][a-z\d+.-]*:/i.test(address)) return address || base;
  const [, scheme = '', host = '', path = ''] = /^([^:]*:)(\/\/[^/]*)?([^?]*)/.exec(base) ?? [];
  if (address.startsWith('//')) return scheme + address;
  const steps = address.startsWith('/') ? [] : path.split('/').slice(1, -1);
  for (const step of address.replace(/^\//, '').split('/')) {
    if (step === '..') steps.pop();
    else if (step !== '.') steps.push(step);
  }
  return `${scheme}${host}/${steps.join('/')}`;
}
