import { describe, expect, it } from 'vitest';
import { rangesProblem } from '../../../src/sim/addons/ingress-nginx/annotations.ts';
import { unsimulatedAnnotations, unsimulatedFor } from '../../../src/sim/addons/ingress-nginx/unsimulated.ts';
import {
  acceptsCompression,
  applyMiddlewares,
  responseHeaders,
  unsimulatedResponse,
} from '../../../src/sim/addons/traefik/middlewares.ts';
import { readOptions } from '../../../src/sim/addons/traefik/options.ts';
import { firstRefused, unsimulatedFields, unsimulatedScheme } from '../../../src/sim/addons/traefik/unsimulated.ts';
import type { Ingress, StringMap } from '../../../src/sim/k8s/api/types.ts';

function ingress(name: string, value: string): Ingress {
  const annotations = { [`nginx.ingress.kubernetes.io/${name}`]: value };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'a', annotations }, spec: {} };
}

describe('ingress-nginx', () => {
  it.each([
    ['rewrite-target', '/', 'works'],
    ['backend-protocol', 'HTTPS', 'works'],
    ['enable-modsecurity', 'false', 'works'],
    ['session-cookie-samesite', 'Lax', 'is told'],
    ['backend-protocol', 'GRPC', 'is refused'],
    ['satisfy', 'any', 'is refused'],
    ['auth-url', 'http://auth', 'is refused'],
    ['configuration-snippet', 'deny all;', 'is refused'],
  ])('the annotation %s: %s %s', (name, value, verdict) => {
    const object = ingress(name, value);
    const told = unsimulatedAnnotations(object).length > 0 ? 'is told' : 'works';
    expect(unsimulatedFor(object, [], {}, {}) === undefined ? told : 'is refused').toBe(verdict);
  });

  it.each<[StringMap, StringMap, boolean]>([
    [{ 'block-cidrs': '10.0.0.0/8' }, {}, true],
    [{ 'global-auth-url': 'http://auth' }, {}, true],
    [{ 'use-forwarded-headers': 'true' }, {}, false],
    [{ 'use-forwarded-headers': 'true' }, { 'x-forwarded-for': '10.9.9.9' }, true],
  ])('with the ConfigMap %j, a request with %j is refused: %s', (settings, headers, isRefused) => {
    expect(unsimulatedFor(undefined, [], settings, headers) !== undefined).toBe(isRefused);
  });

  it('refuses the whole host for client certificates', () => {
    expect(unsimulatedFor(undefined, [ingress('auth-tls-secret', 'default/ca')], {}, {})).toMatch(/auth-tls-secret/);
  });

  it('does not take an invalid list of addresses for an empty one', () => {
    expect(rangesProblem(ingress('whitelist-source-range', '10.0.0/8'))).toMatch(/contains invalid value/);
    expect(rangesProblem(ingress('whitelist-source-range', '10.0.0.0/8, 10.1.1.1'))).toBeUndefined();
  });
});

describe('Traefik', () => {
  const route = (service: object) => ({ routes: [{ match: '', services: [{ name: 'web', port: 80, ...service }] }] });

  it.each<[string, object, string[], boolean]>([
    ['Middleware', { headers: { customRequestHeaders: { a: 'b' } } }, [], false],
    ['Middleware', { compress: {} }, ['compress'], false],
    ['Middleware', { ipAllowList: { sourceRange: [], ipStrategy: { depth: 1 } } }, ['ipAllowList.ipStrategy'], true],
    ['IngressRoute', { tls: {}, ...route({ passHostHeader: true }) }, [], false],
    ['IngressRoute', route({ nativeLB: true }), ['routes.services.nativeLB'], false],
    ['IngressRoute', { tls: { options: { name: 'mtls' } } }, ['tls.options'], true],
    ['HTTPRoute', { rules: [{ timeouts: { request: '1s' } }] }, ['rules.timeouts'], false],
  ])('%s %j lacks %j; its requests are refused: %s', (kind, spec, fields, isRefused) => {
    expect(unsimulatedFields(kind, spec)).toEqual(fields);
    expect(firstRefused(fields) !== undefined).toBe(isRefused);
  });

  it('refuses what it would send to a pod with HTTPS', () => {
    expect(unsimulatedScheme({ port: 443 }, undefined)).toMatch(/https/);
    expect(unsimulatedScheme({ port: 443 }, 'http')).toBeUndefined();
  });

  it('refuses the requests of an entry point with middlewares', () => {
    const read = readOptions(['--entryPoints.a.address=:80', '--entryPoints.a.http.middlewares=auth@file'], undefined);
    expect(read.ok && read.options.entryPoints[0]?.lacks).toBe('--entrypoints.a.http.middlewares');
  });

  it.each([
    ['GET', 'gzip', 2_000, 501],
    ['GET', 'gzip', 500, undefined],
    ['GET', 'identity', 2_000, undefined],
    ['HEAD', 'gzip', 2_000, undefined],
  ])('with compress, %s for %s and %d bytes gets the refusal %s', (method, encoding, bytes, status) => {
    const mayCompress = acceptsCompression({ method, path: '/', headers: { 'Accept-Encoding': encoding } });
    const middlewares = [{ name: 'a', type: 'compress', settings: {} }];
    const response = { status: 200, body: 'x'.repeat(bytes) };
    expect(unsimulatedResponse(middlewares, response, mayCompress)?.status).toBe(status);
  });

  it.each([
    ['headers', { allowedHosts: ['other'] }, 500],
    ['buffering', { maxRequestBodyBytes: 2 }, 413],
  ])('%s with %j answers %d', (type, settings, status) => {
    const request = { method: 'POST', path: '/', headers: { Host: 'shop' }, body: 'abc' };
    const visit = { isTls: false, fromIp: '10.0.0.1', now: 0, buckets: new Map() };
    expect(applyMiddlewares([{ name: 'a', type, settings }], request, visit)).toMatchObject({ status });
  });

  it('allows origins by a regular expression, with credentials', () => {
    const settings = { accessControlAllowOriginListRegex: ['shop$'], accessControlAllowCredentials: true };
    expect(responseHeaders([{ name: 'a', type: 'headers', settings }], {}, 'http://shop', false)).toEqual({
      'Access-Control-Allow-Origin': 'http://shop',
      'Access-Control-Allow-Credentials': 'true',
    });
  });
});
