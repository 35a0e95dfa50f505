/** An HTTPS server in this process that answers admission and conversion reviews. */
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { realCertificates } from './real-certificates.ts';

// biome-ignore lint/suspicious/noExplicitAny: a review is any JSON
type Answer = (request: any, target: string | undefined) => unknown;

/** @param answer  gives the fields of the response @returns the `clientConfig` that leads to the server */
export async function startWebhook(answer: Answer, host = '127.0.0.1') {
  const { ca, certificate, key } = realCertificates('IP:127.0.0.1,DNS:localhost');
  const server = createServer({ cert: certificate, key }, async (incoming, outgoing) => {
    const { request, ...review } = (await json(incoming)) as { request: { uid: string } };
    const response = { uid: request.uid, ...((await answer(request, incoming.url)) as object) };
    outgoing.setHeader('Content-Type', 'application/json').end(JSON.stringify({ ...review, response }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `https://${host}:${(server.address() as AddressInfo).port}/review`, caBundle: btoa(ca) };
}

/** A configuration for new ConfigMaps with the label `reviewed`. */
export function configurationOf(kind: 'Validating' | 'Mutating', clientConfig: object, more: object = {}) {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }];
  const objectSelector = { matchExpressions: [{ key: 'reviewed', operator: 'Exists' }] };
  const webhook = { name: 'my.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None' };
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: `${kind}WebhookConfiguration`,
    metadata: { name: 'mine' },
    webhooks: [{ ...webhook, clientConfig, rules, objectSelector, ...more }],
  };
}

export function reviewedMap(name: string) {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, labels: { reviewed: 'yes' } } };
}

export function addingData(data: object) {
  const patch = btoa(JSON.stringify([{ op: 'add', path: '/data', value: data }]));
  return { allowed: true, patchType: 'JSONPatch', patch };
}
