/** Refusals that depend only on the method and the query of a request. */

import { badGoDuration, parseGoDuration } from '../../lib/time/time.ts';
import type { Us } from '../../lib/units.ts';
import { allKinds, builtInKind } from '../api/kinds.ts';
import { badNameParameter, badRequest, methodNotAllowed } from '../api/status.ts';
import type { Status } from '../api/types.ts';
import type { ApiRequest } from './memory.ts';
import { isProxied } from './request.ts';

/**
 * Checked before authentication. Long-running requests have no deadline, so theirs is not read.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/filters/request_deadline.go
 */
export function wrongTimeout({ http, attributes }: ApiRequest): Status | undefined {
  const timeout = http.query?.['timeout'];
  if (!timeout || attributes.verb === 'watch' || isProxied(attributes) || parseGoDuration(timeout) !== undefined)
    return undefined;
  return badRequest(`invalid timeout specified in the request URL - ${badGoDuration(timeout)}`);
}

/** The time that the client gives the server with `?timeout=`; undefined if it gives none, or the request is long-running. */
export function deadlineUs({ http, attributes }: ApiRequest): Us | undefined {
  const timeout = http.query?.['timeout'];
  if (!timeout || attributes.verb === 'watch' || isProxied(attributes)) return undefined;
  const us = parseGoDuration(timeout) ?? 0;
  return us > 0 ? us : undefined;
}

/** Names become parts of keys in etcd. @source staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go NoNamespaceKeyFunc */
export function wrongName({ attributes: { name, verb } }: ApiRequest): Status | undefined {
  return name.includes('%') && (verb === 'get' || verb === 'delete') ? badNameParameter(name) : undefined;
}

/** Built-in APIs have no route for HEAD. Custom resources, proxies, health checks and the like serve it as GET. */
export function wrongHead({ http, attributes }: ApiRequest): Status | undefined {
  if (http.isHead !== true || attributes.subresource === 'proxy') return undefined;
  const { path, group, version, resource } = attributes;
  const isBuiltIn =
    path === ''
      ? builtInKind(group, version, resource) !== undefined
      : /^\/(version|api|api\/v1)\/?$/.test(path) ||
        allKinds.some((kind) => `${path}/`.startsWith(`/apis/${kind.group}/`));
  return isBuiltIn ? methodNotAllowed() : undefined;
}
