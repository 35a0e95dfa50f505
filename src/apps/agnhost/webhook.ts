/**
 * `agnhost webhook`: an admission webhook that allows, denies or changes objects by simple rules.
 * @source test/images/agnhost/webhook
 */

import type { KubeObject, Pod } from '../../k8s/api/types.ts';
import { encodeBase64 } from '../../lib/base64.ts';
import { type FlagTable, flagInt } from '../../lib/flags/flag-table.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { SECOND } from '../../lib/units.ts';
import { cobraFlags } from '../shared/cobra.ts';
import { end, httpRequestOf, replyAfter, type Server, type ServerRun } from '../shared/server.ts';
import { tlsOf } from './netexec.ts';

interface Review {
  readonly apiVersion: string;
  readonly kind: string;
  readonly request: {
    readonly uid: string;
    readonly operation: string;
    readonly object: KubeObject | null;
    readonly oldObject: KubeObject | null;
  };
}

interface Verdict {
  readonly allowed: boolean;
  readonly status?: { readonly message?: string; readonly reason?: string };
  /** Operations of a JSON patch. */
  readonly patch?: readonly object[];
}

const ALLOWED: Verdict = { allowed: true };

const VERDICTS: Readonly<Record<string, (review: Review['request']) => Verdict>> = {
  '/always-allow-delay-5s': () => ({ allowed: true, status: { message: 'this webhook allows all requests' } }),
  '/always-deny': () => ({ allowed: false, status: { message: 'this webhook denies all requests' } }),
  '/add-label': addLabel,
  '/pods': reviewPod,
  '/configmaps': reviewConfigMap,
  '/mutating-configmaps': changeConfigMap,
};

export const webhook: Server = {
  init: () => ({}),
  start: startWebhook,
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const { response, seconds } = answerWebhook(request);
    replyAfter(run, incoming.call, response, seconds * SECOND);
  },
};

const FLAGS: FlagTable = {
  'tls-cert-file': { type: 'string' },
  'tls-private-key-file': { type: 'string' },
  port: { type: 'int', default: '443' },
  'sidecar-image': { type: 'string' },
};

/** API servers call webhooks over TLS only. */
export function startWebhook(run: ServerRun): void {
  const flags = cobraFlags(run, FLAGS);
  if (flags === undefined) return;
  const tls = tlsOf(run, flags) ?? 'open : no such file or directory';
  const port = flagInt(flags, 'port');
  if (typeof tls === 'string') end(run, 255, tls);
  else if (!run.io.listen(port, { tls })) end(run, 2, `panic: listen tcp :${port}: bind: address already in use`);
}

/** @returns the response, and its delay in seconds */
function answerWebhook({ path, body = '' }: AppRequest): { response: AppResponse; seconds: number } {
  const [place = '/'] = path.split('?');
  if (place === '/readyz') return { response: { status: 200, body: 'ok' }, seconds: 0 };
  const judge = VERDICTS[place];
  if (judge === undefined) return { response: { status: 404, body: '404 page not found\n' }, seconds: 0 };
  let review: Review;
  try {
    review = JSON.parse(body) as Review;
  } catch {
    return { response: { status: 400, body: 'Request could not be decoded\n' }, seconds: 0 };
  }
  const { patch, ...verdict } = judge(review.request);
  const patched = patch && { patch: encodeBase64(JSON.stringify(patch)), patchType: 'JSONPatch' };
  const answer = { ...review, request: undefined, response: { uid: review.request.uid, ...verdict, ...patched } };
  const response = { status: 200, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(answer) };
  return { response, seconds: place === '/always-allow-delay-5s' ? 5 : 0 };
}

function addLabel({ object }: Review['request']): Verdict {
  const labels = object?.metadata.labels;
  if (labels?.['added-label'] === 'yes') return ALLOWED;
  const patch =
    labels === undefined
      ? { op: 'add', path: '/metadata/labels', value: { 'added-label': 'yes' } }
      : { op: 'add', path: '/metadata/labels/added-label', value: 'yes' };
  return { allowed: true, patch: [patch] };
}

function reviewPod({ object }: Review['request']): Verdict {
  const pod = object as Pod | null;
  const reasons = [
    ...(pod?.metadata.labels?.['webhook-e2e-test'] === 'webhook-disallow' ? ['the pod contains unwanted label;'] : []),
    ...(pod?.spec.containers ?? [])
      .filter(({ name }) => name.includes('webhook-disallow'))
      .map(() => 'the pod contains unwanted container name;'),
  ];
  return reasons.length === 0 ? ALLOWED : { allowed: false, status: { message: reasons.join(' ') } };
}

function reviewConfigMap({ operation, object, oldObject }: Review['request']): Verdict {
  const data = (operation === 'DELETE' ? oldObject : object)?.['data'] as Readonly<Record<string, string>> | undefined;
  const mark = data?.['webhook-e2e-test'];
  if (operation !== 'DELETE' && mark === 'webhook-disallow') {
    return { allowed: false, status: { reason: 'the configmap contains unwanted key and value' } };
  }
  if (operation === 'DELETE' && mark === 'webhook-nondeletable') {
    const reason = 'the configmap cannot be deleted because it contains unwanted key and value';
    return { allowed: false, status: { reason } };
  }
  return ALLOWED;
}

function changeConfigMap({ object }: Review['request']): Verdict {
  const data = object?.['data'] as Readonly<Record<string, string>> | undefined;
  const stage = data?.['mutation-stage-1'] === 'yes' ? 2 : data?.['mutation-start'] === 'yes' ? 1 : 0;
  if (stage === 0) return ALLOWED;
  return { allowed: true, patch: [{ op: 'add', path: `/data/mutation-stage-${stage}`, value: 'yes' }] };
}
