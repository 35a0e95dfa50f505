/** The Middleware `headers`: CORS, security headers and custom ones. @source pkg/middlewares/headers */

import { withoutHeaders } from '../../apps/shared/http-text.ts';
import type { StringMap } from '../../k8s/api/types.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { matchesGoRegex } from '../../lib/regex/go-regex.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import { listOf, mapOf, type Settings, textOf } from './settings.ts';

/** @returns the changed request, or the answer to a preflight request or to a host that is not allowed */
export function requestWithHeaders(settings: Settings, request: AppRequest): AppRequest | AppResponse {
  const own = lowerCaseHeaders(request.headers);
  const hosts = listOf(settings, 'allowedHosts').map((host) => host.toLowerCase());
  if (hosts.length > 0 && !hosts.includes(own['host']?.toLowerCase() ?? ''))
    return { status: 500, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body: 'Bad Host\n' };
  const isPreflight = request.method === 'OPTIONS' && 'origin' in own && 'access-control-request-method' in own;
  const hasCors = Object.keys(settings).some((name) => name.startsWith('accessControl') || name === 'addVaryHeader');
  if (!isPreflight || !hasCors)
    return { ...request, headers: changed(request.headers ?? {}, mapOf(settings, 'customRequestHeaders')) };
  const headers = {
    'Access-Control-Allow-Headers': listOf(settings, 'accessControlAllowHeaders').join(','),
    'Access-Control-Allow-Methods': listOf(settings, 'accessControlAllowMethods').join(','),
    'Access-Control-Max-Age': textOf(settings, 'accessControlMaxAge'),
    ...corsHeaders(settings, own['origin']),
  };
  return { status: 200, headers: withValues(headers), body: '' };
}

export function responseWithHeaders(
  settings: Settings,
  headers: StringMap,
  origin: string | undefined,
  isTls: boolean,
): StringMap {
  const isOn = (name: string) => settings[name] === true;
  const seconds = Number(settings['stsSeconds'] ?? 0);
  const subdomains = isOn('stsIncludeSubdomains') ? '; includeSubDomains' : '';
  const strict = `max-age=${seconds}${subdomains}${isOn('stsPreload') ? '; preload' : ''}`;
  const vary = lowerCaseHeaders(headers)['vary'] ?? 'Origin';
  const configured = {
    'X-Frame-Options': textOf(settings, 'customFrameOptionsValue') || (isOn('frameDeny') ? 'DENY' : ''),
    'X-Content-Type-Options': isOn('contentTypeNosniff') ? 'nosniff' : '',
    'X-XSS-Protection': textOf(settings, 'customBrowserXSSValue') || (isOn('browserXssFilter') ? '1; mode=block' : ''),
    'Strict-Transport-Security': seconds > 0 && (isTls || isOn('forceSTSHeader')) ? strict : '',
    'Referrer-Policy': textOf(settings, 'referrerPolicy'),
    'Content-Security-Policy': textOf(settings, 'contentSecurityPolicy'),
    'Content-Security-Policy-Report-Only': textOf(settings, 'contentSecurityPolicyReportOnly'),
    'Permissions-Policy': textOf(settings, 'permissionsPolicy'),
    'Access-Control-Expose-Headers': listOf(settings, 'accessControlExposeHeaders').join(','),
    Vary: isOn('addVaryHeader') ? (vary === 'Origin' ? vary : `${vary},Origin`) : '',
  };
  const custom = mapOf(settings, 'customResponseHeaders');
  return changed(headers, { ...withValues(configured), ...custom, ...corsHeaders(settings, origin) });
}

function corsHeaders(settings: Settings, origin = ''): StringMap {
  const listed = listOf(settings, 'accessControlAllowOriginList').find((each) => each === '*' || each === origin);
  const isMatched = listOf(settings, 'accessControlAllowOriginListRegex').some((each) => matchesGoRegex(each, origin));
  return withValues({
    'Access-Control-Allow-Origin': listed ?? (isMatched ? origin : ''),
    'Access-Control-Allow-Credentials': settings['accessControlAllowCredentials'] === true ? 'true' : '',
  });
}

function withValues(headers: StringMap): StringMap {
  return Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== ''));
}

/** An empty value removes a header. */
export function changed(headers: StringMap, change: StringMap): StringMap {
  return { ...withoutHeaders(headers, Object.keys(change)), ...withValues(change) };
}
