/**
 * The gRPC health checking protocol, used by the kubelet's gRPC probes. The call is sent as the HTTP request it consists of.
 * A server that does not speak gRPC answers without a `grpc-status`.
 * @source https://github.com/grpc/grpc/blob/master/doc/health-checking.md
 */

import { memoByText } from '../../../lib/memo.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { MODELLED_RELEASE } from '../../../lib/versions/releases.ts';

export const GRPC_HEALTH_PATH = '/grpc.health.v1.Health/Check';

/** Cached, because probes repeat the same request. */
export const healthRequest: (service: string) => AppRequest = memoByText(256, (service) => ({
  method: 'POST',
  path: GRPC_HEALTH_PATH,
  headers: { 'Content-Type': 'application/grpc', 'User-Agent': `kube-probe/${MODELLED_RELEASE.slice(1)}` },
  body: JSON.stringify({ service }),
}));

export type HealthStatus = 'UNKNOWN' | 'SERVING' | 'NOT_SERVING';

/** @param status  undefined when the server does not know the service */
export function healthResponse(status: HealthStatus | undefined): AppResponse {
  return status === undefined
    ? { status: 200, headers: { 'grpc-status': '5', 'grpc-message': 'unknown service' }, body: '' }
    : { status: 200, headers: { 'grpc-status': '0' }, body: JSON.stringify({ status }) };
}

const CODES: Readonly<Record<string, string>> = { '5': 'NotFound', '13': 'Internal', '14': 'Unavailable' };

/**
 * The failure message of the kubelet's gRPC probe.
 * @param answer   undefined when there was none
 * @returns        undefined when the service is healthy
 * @source pkg/probe/grpc/grpc.go
 */
export function healthProblem(
  answer: Partial<AppResponse> | undefined,
  address: string,
  timeoutSeconds: number,
): string | undefined {
  const code = answer?.headers?.['grpc-status'];
  if (code === undefined)
    return `timeout: failed to connect service "${address}" within ${timeoutSeconds}s: context deadline exceeded`;
  const message = answer?.headers?.['grpc-message'] ?? '';
  if (code === '12')
    return `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`;
  if (code !== '0')
    return `error: health rpc probe failed: rpc error: code = ${CODES[code] ?? 'Unknown'} desc = ${message}`;
  const status = /"status":"([A-Z_]+)"/.exec(answer?.body ?? '')?.[1] ?? 'UNKNOWN';
  return status === 'SERVING' ? undefined : `service unhealthy (responded with "${status}")`;
}
