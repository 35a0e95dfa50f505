import { expect, it } from 'vitest';
import { told } from '../why/told.ts';

const CLIENT = 'kubectl run web --image=nicolaka/netshoot -- sleep 999; kubectl wait --for=condition=Ready pod/web';
const ASK = "kubectl exec web -- sh -c 'curl -sS -m 1 wbe; dig nothing.' 2>&1";
const UNKNOWN = /Could not resolve host: wbe.*NXDOMAIN/s;
const NO_UPSTREAM = /Resolving timed out.*SERVFAIL/s;

const onNodes = (command: string) => `for node in cp-1 node-1; do ssh $node '${command}'; done`;
const FLUSH = onNodes('iptables -t nat -F CNI-OUTGOING');
const IP_MASQ = `${onNodes('iptables -t nat -F POSTROUTING; sed -i "s/.isGateway.: true,/& \\"ipMasq\\": true,/" /etc/cni/net.d/*')}
kubectl -n kube-system delete pod -l k8s-app=kube-dns; sleep 15`;

it.each([
  ['on a healthy cluster', 'true', UNKNOWN],
  ['with a blocked upstream server', onNodes('iptables -I FORWARD -d 192.168.56.1 -j DROP'), NO_UPSTREAM],
  ['without masquerading', FLUSH, NO_UPSTREAM],
  ['with ipMasq of the bridge plugin', IP_MASQ, UNKNOWN],
  [
    'without CoreDNS',
    'kubectl -n kube-system scale deploy coredns --replicas=0; sleep 10',
    /no servers could be reached/,
  ],
])('an unknown name %s', async (_, change, answer) => {
  expect(await told('single', `${CLIENT}; ${change}`, ASK)).toMatch(answer);
});

it('pods resolve the names that the upstream server knows', async () => {
  expect(await told('single', CLIENT, 'kubectl exec web -- dig +short node-1')).toBe('192.168.56.21\n');
});
