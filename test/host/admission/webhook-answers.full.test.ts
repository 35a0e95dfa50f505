/** Lets a webhook answer the real API server wrongly, and compares its error with what ours makes of the same answer. */
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort, type RealServer, startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { makeCertificates } from '../../../src/host/serve/certificate.ts';
import { kindOf } from '../../../src/sim/k8s/api/kinds.ts';
import { readReview } from '../../../src/sim/k8s/apiserver/admit/admission-review.ts';
import { denied } from '../../../src/sim/k8s/apiserver/admit/webhooks.ts';
import { readConversion } from '../../../src/sim/k8s/apiserver/convert/conversion-review.ts';
import { encodeBase64 } from '../../../src/sim/lib/base64.ts';
import { list, text } from '../../../src/sim/lib/fields.ts';
import { ask } from '../serve/https-client.ts';
import { type Changes, changed, create, type Step } from './requests.ts';

/** Changes to a correct answer, or another answer. */
type Mistake = Changes | readonly [status: number, body: string];

const PATCH = { 'response.patch': encodeBase64('[]') };
const PATCH_TYPE = { 'response.patchType': 'JSONPatch' };
const ADMISSIONS: readonly (readonly [phase: 'mutating' | 'validating', mistake: Mistake])[] = [
  ['mutating', [404, 'a']],
  ['mutating', [500, 'a']],
  ['mutating', [400, 'a']],
  ['mutating', [401, 'a']],
  ['mutating', [403, 'a']],
  ['mutating', [405, 'a']],
  ['mutating', [418, 'a']],
  ['mutating', [503, 'a']],
  ['mutating', [200, '']],
  ['mutating', [200, 'a']],
  ['mutating', { response: undefined }],
  ['mutating', { 'response.uid': 'a' }],
  ['mutating', { kind: '', apiVersion: '' }],
  ['mutating', PATCH],
  ['mutating', PATCH_TYPE],
  ['mutating', { ...PATCH_TYPE, 'response.patch': encodeBase64('{}') }],
  ['validating', PATCH],
  ['validating', PATCH_TYPE],
];
const DENIALS = [
  undefined,
  { reason: 'Forbidden' },
  { status: 'Success', code: 200, message: 'a', reason: 'b' },
  { code: 418 },
];
const converted = (field: string, value: unknown) => ({ [`response.convertedObjects.0${field}`]: value });
const CONVERSIONS: readonly Mistake[] = [
  [404, 'a'],
  { response: undefined },
  { 'response.uid': 'a' },
  { kind: '', apiVersion: '' },
  { 'response.result': { status: 'Failure' } },
  { 'response.result': { message: 'a' } },
  { 'response.convertedObjects': [] },
  converted('.apiVersion', 'example.com/v2'),
  converted('.kind', 'Other'),
  converted('.metadata.name', 'b'),
  converted('.metadata.labels', 'a'),
  converted('.metadata.annotations', { a: 1 }),
];

describe.skipIf(!findProgram('kube-apiserver'))('the error is the real one', () => {
  const { authority, server: own } = makeCertificates('ca', { server: 'webhook', client: { cn: 'unused' } });
  let real: RealServer;
  let mistake: Mistake = {};
  let last = { uid: '', answer: { status: 0, headers: { 'Content-Type': 'text/plain' }, body: '' } };
  const webhook = createServer({ cert: own.certificate, key: own.key }, async (request, response) => {
    const review = await json(request);
    const uid = text(review, 'request', 'uid');
    const convertedObjects = list(review, 'request', 'objects').map((one) =>
      changed(one, { apiVersion: 'example.com/v1' }),
    );
    const correct = changed(review, {
      response: { uid, allowed: true, result: { status: 'Success' }, convertedObjects },
    });
    const [status, body] = isAnswer(mistake) ? mistake : [200, JSON.stringify(changed(correct, mistake))];
    last = { uid, answer: { ...last.answer, status, body } };
    response.writeHead(status, last.answer.headers).end(body);
  });

  async function send({ method, path, body }: Step): Promise<unknown> {
    const headers = { 'content-type': 'application/json' };
    const answer = await ask(real.url, path, { method, headers, body: JSON.stringify(body), client: real.tls });
    return JSON.parse(answer.text);
  }
  /** The server starts to call a new webhook a little later. */
  async function statusAfter(wrong: Mistake, step: Step): Promise<unknown> {
    mistake = wrong;
    const attempt = () => send({ ...step, path: `${step.path}?dryRun=All` });
    await expect.poll(async () => text(await attempt(), 'message'), { timeout: 20_000 }).toContain('webhook');
    return attempt();
  }
  const errorAfter = async (wrong: Mistake, step: Step) => text(await statusAfter(wrong, step), 'message');

  beforeAll(async () => {
    const started = await startRealApiServer();
    if (typeof started === 'string') throw new Error(started);
    real = started;
    const port = await freePort();
    webhook.listen(port, '127.0.0.1');
    const clientConfig = { url: `https://127.0.0.1:${port}`, caBundle: encodeBase64(authority.certificate) };
    const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
    for (const phase of ['mutating', 'validating']) {
      const hook = { name: 'a.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig, rules };
      const webhooks = [{ ...hook, objectSelector: { matchLabels: { phase } } }];
      await send(create(`${phase}webhookconfigurations`, 'a', { webhooks }));
    }
    const schema = { openAPIV3Schema: { type: 'object' } };
    const spec = {
      group: 'example.com',
      scope: 'Cluster',
      names: { plural: 'lamps', kind: 'Lamp' },
      versions: ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema })),
      conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } },
    };
    await send(create('customresourcedefinitions', 'lamps.example.com', { spec }));
  }, 120_000);
  afterAll(() => {
    real.end();
    webhook.close();
  });

  it.each(ADMISSIONS)('after a %s webhook answers %j', async (phase, wrong) => {
    const error = await errorAfter(wrong, create('default:configmaps', 'a', {}, { labels: { phase } }));
    const ours = text(readReview(last.answer, last.uid, phase), 'error');
    expect(`Internal error occurred: failed calling webhook "a.example.com": ${ours}`).toBe(error);
  });

  it.each(DENIALS)('after a webhook denies with the status %j', async (status) => {
    const step = create('default:configmaps', 'a', {}, { labels: { phase: 'validating' } });
    const theirs = await statusAfter({ 'response.allowed': false, 'response.status': status }, step);
    const review = readReview(last.answer, last.uid, 'validating');
    expect(review.ok && denied('a.example.com', review.response.status)).toEqual(theirs);
  });

  it.each(CONVERSIONS.map((wrong) => [wrong]))('after a conversion webhook answers %j', async (wrong) => {
    const lamp = { apiVersion: 'example.com/v2', kind: 'Lamp', metadata: { name: 'a' } };
    const error = await errorAfter(wrong, create('/apis/example.com/v2/lamps', 'a', lamp));
    const [sent] = isAnswer(wrong) ? [] : list(JSON.parse(last.answer.body), 'request', 'objects');
    const original = { ...lamp, metadata: { name: 'a', uid: text(sent, 'metadata', 'uid') } };
    const wanted = { ...kindOf('v1', 'ConfigMap')!, apiVersion: 'example.com/v1' };
    const ours = readConversion(last.answer, last.uid, [original], wanted);
    expect(`conversion webhook for example.com/v2, Kind=Lamp ${ours}`).toBe(error);
  });
});

function isAnswer(mistake: Mistake): mistake is readonly [number, string] {
  return Array.isArray(mistake);
}
