import { describe, expect, it } from 'vitest';
import type { PodCertificateRequest } from '../../../../src/sim/k8s/api/types.ts';
import { checkKeyPair } from '../../../../src/sim/lib/certificates/certificate.ts';
import { answered, authority, issuedStatus } from '../../../support/pod-certificates.ts';
import { podWith } from './claims.ts';
import { failure } from './fake-api.ts';
import { LoneKubelet, objectOf } from './lone-kubelet.ts';

const projecting = (source: object) => podWith({ projected: { sources: [source] } }, { serviceAccountName: 'default' });

function fileOf(node: LoneKubelet, name: string): string {
  const mount = node.container().config.mounts.find(({ containerPath }) => containerPath === '/data');
  return node.read(`${mount?.hostPath}/${name}`) ?? 'no file';
}

describe('a clusterTrustBundle source', () => {
  const [one, two] = [authority('one'), authority('two')];
  const bundle = (name: string, signerName: string, trustBundle: string, labels = {}) =>
    objectOf('ClusterTrustBundle', name, { spec: { signerName, trustBundle } }, { labels });
  const bundles = [
    bundle('a', 'x.io/s', `a comment\n${one}`, { live: 'yes' }),
    bundle('b', 'x.io/s', two + one),
    bundle('c', '', two),
  ];
  const started = (source: object) =>
    new LoneKubelet().put(...bundles, projecting({ clusterTrustBundle: { path: 'ca', ...source } })).run(3);

  it.each([
    [{ name: 'c' }, [two]],
    [{ name: 'none', optional: true }, []],
    [{ signerName: 'x.io/s', labelSelector: {} }, [one, two]],
    [{ signerName: 'x.io/s', labelSelector: { matchLabels: { live: 'yes' } } }, [one]],
    [{ signerName: 'x.io/s', optional: true }, []],
  ])('%j holds each selected certificate once', (source, expected) => {
    expect(fileOf(started(source), 'ca')).toBe(expected.sort().join(''));
  });

  it('holds up the pod if it selects nothing', () => {
    const node = started({ signerName: 'x.io/s' });
    expect(node.running()).toEqual([]);
    expect(node.events('FailedMount')[0]).toContain('matched zero ClusterTrustBundles');
  });

  it('follows a change of its bundle', () => {
    expect(
      fileOf(
        started({ name: 'c' })
          .put(bundle('c', '', one))
          .run(91),
        'ca',
      ),
    ).toBe(one);
  });
});

describe('a podCertificate source', () => {
  const files = { credentialBundlePath: 'bundle', keyPath: 'key', certificateChainPath: 'chain' };
  const pod = projecting({ podCertificate: { signerName: 'x.io/s', keyType: 'ED25519', ...files } });
  const prepared = () => new LoneKubelet().put(objectOf('ServiceAccount', 'default'));
  const requestsOf = (node: LoneKubelet) =>
    [...node.api.objects.values()].filter(({ kind }) => kind === 'PodCertificateRequest') as PodCertificateRequest[];
  const keyOf = ({ metadata }: PodCertificateRequest) => `podcertificaterequests/${metadata.name}`;
  function issue(node: LoneKubelet): void {
    const request = requestsOf(node).at(-1)!;
    node.patch(keyOf(request), {
      status: issuedStatus(
        request,
        node.act((io) => io.wallMs()),
      ),
    });
  }

  it('holds up the pod until its one request is answered', () => {
    const node = prepared().put(pod).run(5);
    expect(node.events('FailedMount')[0]).toContain('credential bundle is not issued yet');
    expect(requestsOf(node).map(({ spec }) => spec)).toMatchObject([
      { signerName: 'x.io/s', podUID: 'web', serviceAccountUID: 'default', nodeName: 'node' },
    ]);
    issue(node);
    expect(node.run(6).running()).toEqual(['web']);
    expect(checkKeyPair(fileOf(node, 'chain'), fileOf(node, 'key'))).toBeUndefined();
    expect(fileOf(node, 'bundle')).toBe(fileOf(node, 'key') + fileOf(node, 'chain'));
  });

  it('keeps its files during a refresh, warns when that is late, and then gets a new key', () => {
    const node = prepared().put(pod).run(1);
    issue(node);
    const [key, first] = [fileOf(node.run(1_700), 'key'), requestsOf(node)];
    expect(first).toHaveLength(1);
    node.remove(keyOf(first[0]!)).run(2_100);
    expect(node.warnings().filter((warning) => !warning.startsWith('FailedMount'))).toEqual([
      'CertificateOverdueForRefresh: PodCertificate refresh overdue',
      'CertificateExpired: PodCertificate expired',
    ]);
    expect(fileOf(node, 'key')).toBe(key);
    issue(node);
    expect(fileOf(node.run(91), 'key')).not.toBe(key);
    expect(checkKeyPair(fileOf(node, 'bundle'), fileOf(node, 'bundle'))).toBeUndefined();
  });

  it.each(['Denied', 'Failed'])('does not ask again after the answer %s', (type) => {
    const node = prepared().put(pod).run(1);
    node.patch(keyOf(requestsOf(node)[0]!), { status: answered(type) }).run(60);
    expect(node.events('FailedMount').at(-1)).toContain(
      `permanently ${type.toLowerCase()}: reason="Policy" message="as decided"`,
    );
    expect([node.events(type).length, requestsOf(node).length]).toEqual([1, 1]);
  });

  it('asks again after a refused request, and ten minutes after a deleted one', () => {
    const node = prepared();
    node.api.answers.set('POST podcertificaterequests', () => failure(500));
    expect(node.put(pod).run(1).logged('while creating initial PodCertificateRequest')).not.toEqual([]);
    node.api.answers.clear();
    node.remove(keyOf(requestsOf(node.run(5))[0]!));
    expect(requestsOf(node.run(590))).toHaveLength(0);
    expect(requestsOf(node.run(600))).toHaveLength(1);
  });
});
