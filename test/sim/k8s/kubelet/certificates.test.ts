import { describe, expect, it } from 'vitest';
import { decodeBase64, encodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { issue, parseSigningRequest, privateKeyPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { at, text } from '../../../../src/sim/lib/fields.ts';
import { failure } from './fake-api.ts';
import { gaps, type KubeletOptions, kubeconfig, LoneKubelet, NODE_IP, OPEN } from './lone-kubelet.ts';

const CREATE = 'POST certificatesigningrequests';
const CURRENT = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const START_MS = Date.parse('2026-01-01T09:00:00Z');
const subject = { cn: 'system:node:node', o: ['system:nodes'] };
const DENIED = { status: { conditions: [{ type: 'Denied', reason: 'No', message: 'never' }] } };

/** A client certificate with a life of 1,000 seconds, of which `usedSeconds` are over at the start. */
function withCertificate(usedSeconds: number, options: KubeletOptions): LoneKubelet {
  const notBefore = START_MS - usedSeconds * 1_000;
  const files = {
    '/old.crt': issue('self', { subject, keyId: 'old', notBefore, notAfter: notBefore + 1e6 }),
    '/old.key': privateKeyPem('old'),
    '/kubelet.conf': kubeconfig({ 'client-certificate': '/old.crt', 'client-key': '/old.key' }),
  };
  return new LoneKubelet({ ...options, files: { ...files, ...options.files } });
}

const newest = (node: LoneKubelet) => [...node.api.objects.keys()].findLast((key) => key.startsWith('certificate'))!;
const specOf = (node: LoneKubelet) => at(node.api.objects.get(newest(node)), 'spec');
const requested = (node: LoneKubelet) => parseSigningRequest(decodeBase64(text(specOf(node), 'request'))!)!;

/** @returns the certificate for the newest request */
function sign(node: LoneKubelet): string {
  const { keyId, sans } = requested(node);
  const certificate = issue('self', { subject, keyId, sans, notBefore: START_MS, notAfter: START_MS + 1e9 });
  node.patch(newest(node), { status: { certificate: encodeBase64(certificate) } });
  return certificate;
}

describe('a TLS bootstrap', () => {
  const options = {
    flags: ['--bootstrap-kubeconfig=/boot.conf'],
    files: { '/boot.conf': kubeconfig({ token: 'boot' }) },
  };
  const expired = (more: KubeletOptions = {}) => withCertificate(1_001, { ...options, ...more });

  it('replaces an expired certificate, and the node registers once the request is signed', () => {
    const node = expired().run(5);
    expect([node.has('nodes/node'), node.logged('certificate is expired').length]).toEqual([false, 1]);
    expect(specOf(node)).toMatchObject({
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    });
    expect(requested(node).subject).toMatchObject(subject);
    const certificate = sign(node);
    expect([node.run(1).has('nodes/node'), node.read(CURRENT)]).toEqual([
      true,
      certificate + privateKeyPem(requested(node).keyId),
    ]);
  });

  it('is skipped while the certificate is valid, which becomes the current one', () => {
    const node = withCertificate(990, options);
    expect([node.has('nodes/node'), node.requests(CREATE), node.read(CURRENT)]).toEqual([
      true,
      [],
      node.read('/old.crt') + privateKeyPem('old'),
    ]);
  });

  it('asks again after 2, 4, 8, 16 and 32 seconds, and then starts over', () => {
    const node = expired({ prepare: ({ api }) => api.answers.set(CREATE, () => failure(401)) });
    expect(gaps(node.run(65).requests(CREATE))).toEqual([2, 4, 8, 16, 32, 2]);
  });

  it.each([
    ['is denied, reason: No', DENIED],
    ['failed, reason: Bad', { status: { conditions: [{ type: 'Approved' }, { type: 'Failed', reason: 'Bad' }] } }],
    ['was deleted', undefined],
  ])('asks again if its request %s', (why, patch) => {
    const node = expired();
    if (patch === undefined) node.remove(newest(node));
    else node.patch(newest(node), patch);
    expect([node.run(5).requests(CREATE).length, node.logged(why).length]).toEqual([2, 1]);
  });
});

describe('the client certificate', () => {
  const config = { rotateCertificates: true };

  it('is renewed after 80 % of its life, once', () => {
    const node = withCertificate(785, { config });
    expect([10, 30].map((seconds) => node.run(seconds).requests(CREATE).length)).toEqual([0, 1]);
    expect(node.read(CURRENT)).toBe(node.read('/old.crt') + privateKeyPem('old'));
    const certificate = sign(node);
    expect(node.run(30).read(CURRENT)).toBe(certificate + privateKeyPem(requested(node).keyId));
    expect([node.requests(CREATE).length, node.logged('rotation detected').length]).toEqual([1, 1]);
  });

  it('is not renewed without rotation, nor after it has expired', () => {
    for (const node of [withCertificate(900, {}), withCertificate(995, { config })])
      expect(node.run(20).requests(CREATE)).toEqual([]);
  });

  // biome-ignore format: one line for each case
  it.each([
    ['was denied', 2, (node: LoneKubelet) => node.patch(newest(node), DENIED)],
    ['has failed', 2, (node: LoneKubelet) => node.patch(newest(node), { status: { conditions: [{ type: 'Failed' }] } })],
    ['was deleted', 2, (node: LoneKubelet) => node.remove(newest(node))],
    ['is approved, but not signed', 1, (node: LoneKubelet) => node.patch(newest(node), { status: { conditions: [{ type: 'Approved' }] } })],
    ['cannot be read', 1, (node: LoneKubelet) => node.api.answers.set(`GET ${newest(node)}`, () => failure(500))],
  ])('whose request %s has been asked for %i times', (_, count, change) => {
    const node = withCertificate(850, { config }).run(10);
    change(node);
    expect(node.run(20).requests(CREATE)).toHaveLength(count);
  });

  it('is asked for in each round while the request cannot be created', () => {
    const node = withCertificate(850, { config, prepare: ({ api }) => api.answers.set(CREATE, () => failure(403)) });
    expect(gaps(node.run(20).requests(CREATE))).toEqual([10]);
  });
});

describe('with serverTLSBootstrap, the serving certificate', () => {
  const config = { ...OPEN, serverTLSBootstrap: true };

  it('is requested for the names of the node, and the server has none until it is signed', () => {
    const node = new LoneKubelet({ config }).run(10);
    expect(specOf(node)).toMatchObject({
      signerName: 'kubernetes.io/kubelet-serving',
      usages: ['digital signature', 'server auth'],
    });
    expect(requested(node).sans).toEqual(['node', NODE_IP]);
    expect(node.ask('GET /healthz')).toEqual([expect.stringContaining('tls: internal error')]);
    sign(node);
    expect([node.run(30).ask('GET /healthz'), node.requests(CREATE).length]).toEqual([
      [{ status: 200, body: 'ok' }],
      1,
    ]);
  });

  it('is requested again after 15 minutes without an answer', () => {
    expect(gaps(new LoneKubelet({ config }).run(930).requests(CREATE))).toEqual([900]);
  });
});
