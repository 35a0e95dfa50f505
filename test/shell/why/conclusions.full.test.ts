/** `why` begins with what is down, and ends with what to do. */
import { describe, expect, test } from 'vitest';
import { create } from './shop.ts';
import { SLOW, told } from './told.ts';

const workload = (kind: string, name: string, pod = '', container = '', spec = '') =>
  create(`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec} selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {${pod} containers: [{name: c, image: nginx, ${container}}]}}}}`);
const PREFERS_NODE_2 = `affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,
  preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}]}},`;

describe('why', { timeout: SLOW }, () => {
  test('begins with the StatefulSet whose pod on a lost node is never replaced', async () => {
    const script = `${workload('Deployment', 'web', PREFERS_NODE_2)} ${workload('StatefulSet', 'db', PREFERS_NODE_2)}
      sleep 20; fault inject power node-2; sleep 70`;
    const cure = 'kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute';
    const said = await told(
      'small',
      script,
      `why; echo ====; sleep 350; why; echo ====; ${cure}; sleep 60; why sts/db`,
    );
    const [early, late, cured] = said.split('====\n');
    expect(early).toMatch(/^statefulset\/db wants 1 pod.*for the same reason: deployment\/web\./s);
    expect(late).toMatch(/^statefulset\/db wants 1 pod.*replaces this pod only when it has ended/s);
    expect(late).toContain(cure);
    expect(cured).toContain('No fault found in statefulset/db');
  });

  test('tells an autoscaler on idle memory that more pods do not help', async () => {
    const script = `kubectl create deploy idle --image=polinux/stress -- stress --vm 1 --vm-bytes 170M --vm-hang 0
      kubectl set resources deploy idle --requests=memory=100Mi; kubectl autoscale deploy idle --max 3 --memory 80%; sleep 150`;
    expect(await told('lab', script, 'why hpa/idle')).toMatch(/A higher maxReplicas does not help.*to 214Mi or more/);
  });

  test('offers a priority class to a DaemonSet whose node is full', async () => {
    const script = `${workload('Deployment', 'fill', PREFERS_NODE_2, 'resources: {requests: {cpu: 1700m}}', 'replicas: 2,')} sleep 20
      ${workload('DaemonSet', 'agent', '', 'resources: {requests: {cpu: 700m}}')} sleep 20`;
    expect(await told('lab', script, 'why ds/agent')).toContain('with priorityClassName: system-node-critical');
  });

  test.each([
    ['port: 1000', '', 'http', "has port 1000. It needs the port of an entry point in Traefik's pod: 80 (web)."],
    ['port: 80', '', 'https', 'serves httproute/site on port 80, but the request reached Traefik on port 443.'],
    ['port: 80, hostname: a.example', '', 'http', "a.example. The host is the hostname of its Gateway's listener."],
    ['port: 80', 'method: POST', 'http', 'takes only requests that match all of this: method POST.'],
  ])(
    'names what a request misses of a listener with %s and a route with {%s}',
    async (listener, match, scheme, words) => {
      const apiVersion = 'apiVersion: gateway.networking.k8s.io/v1';
      const script = `kubectl create deploy site --image=nginx --port 80; kubectl expose deploy site
      ${create(
        `{${apiVersion}, kind: Gateway, metadata: {name: gw}, spec: {gatewayClassName: traefik, listeners: [{name: http, protocol: HTTP, ${listener}}]}}`,
        `{${apiVersion}, kind: HTTPRoute, metadata: {name: site}, spec: {parentRefs: [{name: gw}], rules: [{matches: [{${match}}], backendRefs: [{name: site, port: 80}]}]}}`,
      )} sleep 30; curl -sk ${scheme}://192.168.56.240`;
      expect(await told('lab', script)).toContain(words);
    },
  );
});
