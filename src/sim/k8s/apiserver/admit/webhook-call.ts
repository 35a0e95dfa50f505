/**
 * Calls the webhook that a `clientConfig` names: a Service in the cluster, or a URL. A loopback URL may lead to the user's own machine.
 * @source staging/src/k8s.io/apiserver/pkg/util/webhook/client.go
 */

import { splitHostPort } from '../../../lib/address.ts';
import { decodeBase64 } from '../../../lib/base64.ts';
import { bytesOf } from '../../../lib/bytes.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { percentDecoded } from '../../../lib/network/percent-decode.ts';
import { goClientError } from '../../../lib/network/tls-errors.ts';
import { normalPath } from '../../../lib/paths.ts';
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
      path: targetOf(hook),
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
  return `Post ${goQuote(`https://${partsOf(hook).host}${targetOf(hook)}`)}: ${goClientError(error)}`;
}

/**
 * The path and query of the call. client-go decodes the path, cleans it and encodes it again. envtest depends on that, because its
 * URLs have two slashes after the port.
 * @source staging/src/k8s.io/client-go/rest/request.go
 */
function targetOf(hook: Hook): string {
  const path = normalPath(`/${percentDecoded(partsOf(hook).path)}`);
  return `${path.replace(/[^\w$&+,./:;=@~-]+/g, percentEncoded)}?timeout=${timeoutSeconds(hook)}s`;
}

function percentEncoded(text: string): string {
  return [...bytesOf(text)].map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}

function partsOf({ clientConfig: { service, url = '' } }: Hook): { readonly host: string; readonly path: string } {
  if (service !== undefined)
    return { host: `${service.name}.${service.namespace}.svc:${service.port ?? 443}`, path: service.path ?? '' };
  const [, host = '', path = ''] = /^https:\/\/([^/?#]+)([^?#]*)/i.exec(url) ?? [];
  return { host, path };
}

function addressOf(server: Server, hook: Hook): string | { readonly error: string } {
  const { service } = hook.clientConfig;
  if (service !== undefined) return serviceAddress(server, { ...service, port: service.port ?? 443 });
  const { host } = partsOf(hook);
  return splitHostPort(host).port === undefined ? `${host}:443` : host;
}

function timeoutSeconds({ timeoutSeconds: seconds = 10 }: Hook): number {
  return seconds;
}
