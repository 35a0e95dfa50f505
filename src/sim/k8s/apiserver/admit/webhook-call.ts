/**
 * Calls the webhook that a `clientConfig` names: a Service in the cluster, or a URL. A loopback URL may lead to the user's own machine.
 * @source staging/src/k8s.io/apiserver/pkg/util/webhook/client.go
 */

import { splitHostPort } from '../../../lib/address.ts';
import { decodeBase64 } from '../../../lib/base64.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { goClientError } from '../../../lib/network/tls-errors.ts';
import type { Webhook } from '../../api/validation/webhook-validation.ts';
import { serviceAddress } from '../aggregate/aggregation-proxy.ts';
import type { Server } from '../memory.ts';

export type Hook = Pick<Webhook, 'clientConfig' | 'timeoutSeconds'>;

/** @returns why the webhook cannot be called; otherwise its answer arrives as a REPLY with the tag */
export function callHook(server: Server, hook: Hook, review: object, tag: object): string | undefined {
  const address = addressOf(server, hook);
  if (typeof address !== 'string') return address.error;
  const { service, caBundle = '' } = hook.clientConfig;
  server.io.request(
    address,
    {
      method: 'POST',
      path: urlOf(hook).replace(/^https:\/\/[^/]+/, ''),
      headers: { 'Content-Type': 'application/json', 'User-Agent': 'kube-apiserver-admission' },
      body: JSON.stringify(review),
    },
    {
      tag,
      mayLeave: true,
      timeoutMs: timeoutSeconds(hook) * 1_000,
      tls: {
        ca: decodeBase64(caBundle) ?? '',
        serverName: service === undefined ? splitHostPort(address).host : `${service.name}.${service.namespace}.svc`,
        isStrict: true,
      },
    },
  );
  return undefined;
}

/** A call that got no answer, as Go's HTTP client reports it. */
export function failedPost(hook: Hook, error: string): string {
  return `Post ${goQuote(urlOf(hook))}: ${goClientError(error)}`;
}

function urlOf(hook: Hook): string {
  const { service, url = '' } = hook.clientConfig;
  const where =
    service === undefined
      ? url
      : `https://${service.name}.${service.namespace}.svc:${service.port ?? 443}/${(service.path ?? '').replace(/^\//, '')}`;
  return `${where}?timeout=${timeoutSeconds(hook)}s`;
}

function addressOf(server: Server, { clientConfig }: Hook): string | { readonly error: string } {
  const { service, url } = clientConfig;
  if (service !== undefined) return serviceAddress(server, { ...service, port: service.port ?? 443 });
  const host = /^https:\/\/([^/]+)/.exec(url ?? '')?.[1] ?? '';
  return splitHostPort(host).port === undefined ? `${host}:443` : host;
}

function timeoutSeconds({ timeoutSeconds: seconds = 10 }: Hook): number {
  return seconds;
}
