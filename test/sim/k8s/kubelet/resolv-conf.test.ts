import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { resolvConf } from '../../../../src/sim/k8s/kubelet/containers/resolv-conf.ts';

const CONFIG = { clusterDns: ['10.96.0.10'], clusterDomain: 'cluster.local' };
const pod = (spec: Partial<Pod['spec']>): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { containers: [], ...spec },
});

describe("a pod's resolv.conf", () => {
  it("takes the node's last search line and all of its options", () => {
    const node = 'search old\n  nameserver 192.0.2.1\nsearch lan. .\noptions ndots:2\noptions edns0 ndots:3\n';
    expect(resolvConf(node, pod({ dnsPolicy: 'Default' }), CONFIG).dns).toEqual({
      searches: ['lan'],
      servers: ['192.0.2.1'],
      options: ['ndots:3', 'edns0'],
    });
  });

  it('names localhost if the kubelet has no file', () => {
    expect(resolvConf(undefined, pod({ hostNetwork: true }), CONFIG).dns).toEqual({
      searches: ['.'],
      servers: ['127.0.0.1'],
      options: [],
    });
  });

  it('has at most 32 search domains', () => {
    const searches = Array.from({ length: 32 }, (_, i) => `d${i}`);
    const { dns, problems } = resolvConf('', pod({ dnsConfig: { searches } }), CONFIG);
    expect(dns.searches.join(' ')).toMatch(/^shop.svc.cluster.local .* d28$/);
    expect(problems).toEqual([['DNSConfigForming', expect.stringContaining('Search Line limits were exceeded')]]);
  });
});
