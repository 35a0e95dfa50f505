/**
 * OpenAPI v3: one document per group and version, read by `kubectl apply`, `kubectl explain` and client-side validation. Built on first request.
 * @source staging/src/k8s.io/kube-openapi/pkg/handler3, api/openapi-spec/v3
 */
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Kind } from '../../api/kind.ts';
import { remoteServices } from '../aggregate/api-services.ts';
import type { Server } from '../memory.ts';
import { servedKinds } from '../resources.ts';
import { discoveryDocuments, discoveryPath } from './openapi-discovery.ts';
import { type PathItem, pathsOf } from './openapi-paths.ts';
import { addKind, type OpenApiSchema, type Schemas } from './openapi-schemas.ts';
import { openApiV2 } from './openapi-v2.ts';

export interface OpenApiDocument {
  readonly openapi: '3.0.0';
  readonly info: { readonly title: string; readonly version: string };
  readonly paths: Readonly<Record<string, PathItem>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, OpenApiSchema>>;
    readonly securitySchemes: object;
  };
}

/** The index of documents. Each URL has a hash of its content, so that clients can cache it. */
export function openApiIndex(server: Server): object {
  const paths: Record<string, { serverRelativeURL: string }> = {};
  const found = new Map([...documents(server)].map(([path, kinds]) => [path, hashOf(kinds)]));
  for (const path of [...otherDocuments(server), ...aggregatedDocuments(server)]) found.set(path, hexOf(path));
  for (const [path, hash] of [...found].sort(([a], [b]) => (a < b ? -1 : 1))) {
    paths[path] = { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` };
  }
  return { paths };
}

/** The document for `api/v1` or `apis/apps/v1`. */
export function openApiDocument(server: Server, path: string): object | undefined {
  const kinds = documents(server).get(path);
  if (kinds !== undefined) return documentOf(kinds);
  if (!otherDocuments(server).includes(path)) return undefined;
  const schemas: Schemas = {};
  return document(discoveryPath(schemas, path), schemas);
}

/** The OpenAPI v2 document of all kinds; cached because it is large. */
export function openApiV2Document(server: Server, version: string): object {
  const all = [...documents(server).values()];
  const hash = hashOf(all.flat());
  if (v2.hash !== hash) v2 = { hash, document: Object.freeze(openApiV2(version, all.map(documentOf), all.flat())) };
  return v2.document;
}

let v2: { readonly hash: string; readonly document: object } = { hash: '', document: {} };

/** The index lists the documents of aggregated APIs, so that a client asks for one and learns that it is not simulated. */
export function aggregatedDocuments({ me }: Server): readonly string[] {
  return remoteServices(me).map(({ spec }) => `apis/${spec?.group}/${spec?.version}`);
}

/** Groups of custom resources have documents only for their versions. */
function otherDocuments({ me }: Server): readonly string[] {
  return discoveryDocuments(
    new Set(servedKinds(me).flatMap(({ group, custom }) => (custom === undefined ? [group] : []))),
  );
}

function documents(server: Server): ReadonlyMap<string, readonly Kind[]> {
  const byPath = new Map<string, Kind[]>();
  for (const kind of servedKinds(server.me)) {
    const path = kind.group === '' ? `api/${kind.version}` : `apis/${kind.apiVersion}`;
    const kinds = byPath.get(path);
    if (kinds === undefined) byPath.set(path, [kind]);
    else kinds.push(kind);
  }
  return byPath;
}

function hashOf(kinds: readonly Kind[]): string {
  const what = kinds.map(({ apiVersion, plural, verbs, subresources, custom }) => [
    apiVersion,
    plural,
    verbs,
    subresources,
    custom,
  ]);
  return hexOf(JSON.stringify(what));
}

function hexOf(text: string): string {
  return bytesToHex(sha512(utf8ToBytes(text))).toUpperCase();
}

/** Cache shared by the API servers of all worlds: the same kinds give the same document. */
const KNOWN_LIMIT = 100;
const known = new Map<string, OpenApiDocument>();

function documentOf(kinds: readonly Kind[]): OpenApiDocument {
  const hash = hashOf(kinds);
  const before = known.get(hash);
  if (before !== undefined) return before;
  const schemas: Schemas = {};
  const paths: Record<string, PathItem> = {};
  for (const kind of kinds) Object.assign(paths, pathsOf(schemas, kind, addKind(schemas, kind)));
  const made = document(paths, schemas);
  if (known.size >= KNOWN_LIMIT) known.clear();
  known.set(hash, made);
  return made;
}

function document(paths: Readonly<Record<string, PathItem>>, schemas: Schemas): OpenApiDocument {
  return Object.freeze({
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'unversioned' },
    paths: sorted(paths),
    components: {
      schemas: sorted(schemas),
      securitySchemes: {
        BearerToken: {
          type: 'apiKey',
          in: 'header',
          name: 'authorization',
          description: 'Bearer Token authentication',
        },
      },
    },
  });
}

function sorted<T>(record: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}
