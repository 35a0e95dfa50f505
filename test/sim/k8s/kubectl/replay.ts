/** A server with only the given objects: it answers GET and list requests, with selectors, and rejects all others. */

import { streamOf } from '../../../../src/shell/laptop/gateway/perform.ts';
import { allKinds } from '../../../../src/sim/k8s/api/kinds.ts';
import { matchesSelector, parseSelector } from '../../../../src/sim/k8s/api/selector.ts';
import type { ApiConnection, HttpRequest, HttpResponse } from '../../../../src/sim/k8s/kubectl/client.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';
import { at, nameOf, namespaceOf, record, text } from '../../../../src/sim/lib/fields.ts';
import type { JsonObject } from '../../../../src/sim/lib/is-record.ts';

export function replay(objects: readonly JsonObject[], nowMs: number): ApiConnection {
  return {
    server: 'https://cp-1:6443',
    request: (request) => done(answer(objects, request)),
    watch: () => streamOf(nothing()),
    stream: () => streamOf(nothing()),
    exec: () => done({ error: 'not recorded' }),
    now: () => nowMs,
    sleep: () => done(undefined),
  };
}

async function* nothing(): AsyncGenerator<never> {}

function answer(objects: readonly JsonObject[], request: HttpRequest): HttpResponse {
  const ok = (body: unknown): HttpResponse => ({ status: 200, body, warnings: [] });
  if (request.path === '/api') return ok(discovery(true));
  if (request.path === '/apis') return ok(discovery(false));
  const parts = request.path.split('/').filter((part) => part !== '');
  const apiVersion = parts[0] === 'api' ? (parts[1] ?? '') : `${parts[1]}/${parts[2]}`;
  const rest = parts.slice(parts[0] === 'api' ? 2 : 3);
  const namespace = rest[0] === 'namespaces' && rest.length > 2 ? (rest[1] ?? '') : '';
  const [resource = '', name] = namespace === '' ? rest : rest.slice(2);
  const kind = allKinds.find((each) => each.plural === resource && apiVersionOf(each) === apiVersion);
  const found = objects.filter(
    (each) =>
      text(each, 'kind') === kind?.kind &&
      text(each, 'apiVersion') === apiVersion &&
      (namespace === '' || namespaceOf(each) === namespace),
  );
  if (name === undefined)
    return ok({ apiVersion, kind: `${kind?.kind}List`, metadata: {}, items: found.filter(chosen(request)) });
  const one = found.find((each) => nameOf(each) === name);
  return one === undefined ? notFound(resource, name) : ok(one);
}

function chosen({ query = {} }: HttpRequest): (object: JsonObject) => boolean {
  const labels = parseSelector(query['labelSelector'] ?? '');
  const fields = (query['fieldSelector'] ?? '').split(',').filter((part) => part !== '');
  return (object) => {
    const own = Object.fromEntries(
      Object.entries(record(object, 'metadata', 'labels')).map(([key, value]) => [key, String(value)]),
    );
    if (!labels.ok || !matchesSelector(labels.selector, own)) return false;
    return fields.every((field) => {
      const [, path = '', sign, value] = /^([\w.]+)(!?=)(.*)$/.exec(field) ?? [];
      return (String(at(object, ...path.split('.')) ?? '') === value) === (sign === '=');
    });
  };
}

function notFound(resource: string, name: string): HttpResponse {
  const message = `${resource} "${name}" not found`;
  return {
    status: 404,
    body: { kind: 'Status', status: 'Failure', reason: 'NotFound', message, code: 404 },
    warnings: [],
  };
}

const apiVersionOf = (kind: { readonly group: string; readonly version: string }): string =>
  kind.group === '' ? kind.version : `${kind.group}/${kind.version}`;

/** Aggregated discovery of all simulated kinds. */
function discovery(core: boolean): JsonObject {
  const kinds = allKinds.filter((kind) => (kind.group === '') === core);
  const groups = [...new Set(kinds.map((kind) => kind.group))];
  const items = groups.map((group) => ({
    metadata: { name: group },
    versions: [...new Set(kinds.filter((kind) => kind.group === group).map((kind) => kind.version))].map((version) => ({
      version,
      resources: kinds
        .filter((kind) => kind.group === group && kind.version === version)
        .map((kind) => ({
          resource: kind.plural,
          responseKind: { group, version, kind: kind.kind },
          scope: kind.namespaced ? 'Namespaced' : 'Cluster',
          singularResource: kind.singular,
          shortNames: kind.shortNames,
        })),
    })),
  }));
  return { kind: 'APIGroupDiscoveryList', items };
}
