import type { AppResponse } from '../../lib/network/http.ts';

const PAGES = /^\/(configz|flagz|statusz|metrics\/(slis|resources)|debug\/(pprof|flags|controllers)(\/.*)?)$/;

/** The answer for a diagnostic page that Kubernetes' components have and ours do not; undefined for other paths. */
export function absentPage(component: string, path: string): AppResponse | undefined {
  return PAGES.test(path) ? { status: 501, body: `not simulated: ${path} of ${component}\n` } : undefined;
}
