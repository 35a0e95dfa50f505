/**
 * Requests for non-resource paths: discovery, `/version`, `/metrics` and OpenAPI.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/discovery
 */

import { methodNotAllowed, notSimulated } from '../../api/status.ts';
import { answerUnserved } from '../aggregate/aggregation-proxy.ts';
import { ISSUER_PATHS, issuerDocument } from '../authenticate/token-issuer.ts';
import { DUMP_PATH, dumpLevels } from '../fairness/flow-metrics.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { serverMetrics } from '../monitor/metrics.ts';
import { answer, refuse } from '../request.ts';
import {
  aggregatedDiscovery,
  apiGroup,
  apiGroupList,
  apiResourceList,
  servedGroups,
  versionsOf,
} from './discovery-resources.ts';
import { answerHealth, healthMetrics, healthPaths } from './health.ts';
import { aggregatedDocuments, openApiDocument, openApiIndex, openApiV2Document } from './openapi.ts';

const BUILD = {
  gitCommit: '0000000000000000000000000000000000000000',
  gitTreeState: 'clean',
  buildDate: '2026-06-01T00:00:00Z',
  goVersion: 'go1.26.10',
  compiler: 'gc',
  platform: 'linux/amd64',
};

/** The answer to `/version`. */
function versionInfo(gitVersion: string): object {
  const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(gitVersion) ?? [];
  return {
    major,
    minor,
    emulationMajor: major,
    emulationMinor: minor,
    minCompatibilityMajor: major,
    minCompatibilityMinor: String(Number(minor) - 1),
    gitVersion,
    ...BUILD,
  };
}

const NOT_SIMULATED = ['/flagz', '/statusz'];
const DEBUG_PATHS = /^\/debug\/(pprof|flags|api_priority_and_fairness)(\/|$)/;
const METRICS_HEADERS = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores' };

/** Non-resource paths besides discovery and health. */
const OTHER_PATHS = [
  ...NOT_SIMULATED,
  ...ISSUER_PATHS,
  '/metrics',
  '/metrics/slis',
  '/openapi/v2',
  '/openapi/v3',
  '/openapi/v3/',
  '/version',
];

export function answerNonResource(server: Server, request: ApiRequest): undefined {
  const path = request.attributes.path.length > 1 ? request.attributes.path.replace(/\/$/, '') : '/';
  const aggregated = request.http.accept === 'discovery';
  if (request.http.method !== 'GET' && isReadOnly(server, path)) return refuse(request, methodNotAllowed());
  switch (path) {
    case '/version':
      return answer(request, 200, versionInfo(server.me.version));
    case '/api':
      if (aggregated) return answer(request, 200, aggregatedDiscovery(server, ['']));
      return answer(request, 200, {
        kind: 'APIVersions',
        versions: ['v1'],
        serverAddressByClientCIDRs: [
          {
            clientCIDR: '0.0.0.0/0',
            serverAddress: `${server.me.options.advertiseAddress}:${server.me.options.securePort}`,
          },
        ],
      });
    case '/apis':
      if (aggregated) return answer(request, 200, aggregatedDiscovery(server, servedGroups(server)));
      return answer(request, 200, apiGroupList(server));
    case '/':
      return answer(request, 200, { paths: allPaths(server) });
    case '/openapi/v3':
      return answer(request, 200, openApiIndex(server));
    case '/openapi/v2':
      return answer(request, 200, openApiV2Document(server, server.me.version));
    case '/metrics':
      if (request.http.method === 'DELETE') return answer(request, 501, 'not simulated: resetting the metrics\n');
      return answerWith(request, serverMetrics(server, server.me.version), METRICS_HEADERS);
    case '/metrics/slis':
      return answerWith(request, healthMetrics(server), METRICS_HEADERS);
    case DUMP_PATH:
      return answer(request, 200, dumpLevels(server.me));
  }
  if (NOT_SIMULATED.includes(path) || DEBUG_PATHS.test(path)) return answer(request, 501, `not simulated: ${path}\n`);
  if (ISSUER_PATHS.includes(path)) {
    const type = path.endsWith('/jwks') ? 'application/jwk-set+json' : 'application/json';
    const headers = { 'cache-control': 'public, max-age=3600', 'content-type': type };
    return answerWith(request, issuerDocument(server, path), headers);
  }
  if (answerHealth(server, request, path)) return;
  const document = path.startsWith('/openapi/v3/') ? path.slice('/openapi/v3/'.length) : undefined;
  const found = document === undefined ? discoveryOf(server, path) : openApiDocument(server, document);
  if (found !== undefined) return answer(request, 200, found);
  if (document !== undefined && aggregatedDocuments(server).includes(document))
    return refuse(request, notSimulated(`OpenAPI of the aggregated API ${document.slice('apis/'.length)}`));
  const [, root, group = '', version = ''] = path.split('/');
  answerUnserved(server, request, root === 'apis' ? group : '', version);
}

function answerWith(request: ApiRequest, body: unknown, headers: Readonly<Record<string, string>>): undefined {
  request.answer = { status: 200, body, headers };
}

function isReadOnly(server: Server, path: string): boolean {
  return (
    path === '/version' || path === '/api' || ISSUER_PATHS.includes(path) || discoveryOf(server, path) !== undefined
  );
}

/** The discovery document of `/api/v1`, `/apis/apps` or `/apis/apps/v1`. */
function discoveryOf(server: Server, path: string): object | undefined {
  const [, root, ...rest] = path.split('/');
  if (root === 'api') return rest.length === 1 ? apiResourceList(server, '', rest[0] ?? '') : undefined;
  if (root !== 'apis' || rest.length > 2) return undefined;
  const [group = '', version] = rest;
  return version === undefined ? apiGroup(server, group) : apiResourceList(server, group, version);
}

function allPaths(server: Server): readonly string[] {
  const groups = servedGroups(server).flatMap((group) => [
    `/apis/${group}`,
    ...versionsOf(server, group).map((version) => `/apis/${group}/${version}`),
  ]);
  return ['/api', '/api/v1', '/apis', '/apis/', ...groups, ...healthPaths(server), ...OTHER_PATHS].sort();
}
