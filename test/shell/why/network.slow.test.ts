/** The causes of failed requests in DNS, policies and routes. It asks only the rules, because experiments take long. */
import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import type { Finding } from '../../../src/shell/why/core/finding.ts';
import { investigationOf } from '../../../src/shell/why/inquiry/investigation.ts';
import { whyObject } from '../../../src/shell/why/inquiry/objects.ts';
import { sentenceOf } from '../../../src/shell/why/print/sentence.ts';
import { lastFailedRequest } from '../../../src/shell/why/rules/requests/requests.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { create } from './shop.ts';
import { SLOW } from './told.ts';

const BASE = `kubectl run w --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'; kubectl expose pod w --name=web --port=80 --type=NodePort --overrides='{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
kubectl run c --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 9999; kubectl create namespace far; sleep 40`;
const C = 'kubectl exec c --';
const corefile = (edit: string) =>
  `kubectl -n kube-system get configmap coredns -o yaml | sed '${edit}' | kubectl replace -f -; kubectl -n kube-system rollout restart deployment coredns; sleep 30;`;
const policy = (pod: string, spec: string) =>
  `${create(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {matchLabels: {run: ${pod}}}, ${spec}}}`)} sleep 5;`;
const client = (spec: string) =>
  `kubectl run d --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-2",${spec}}}' -- sleep 999; sleep 10; kubectl exec d --`;
const HEADLESS = 'kubectl expose pod w --name=peers --cluster-ip=None --port=8080 --target-port=80; sleep 5;';
const VISIT = 'sleep 5; curl -sm 3 192.168.56.240';

const CASES = [
  ['a node port on localhost',
    'curl -s localhost:30080',
    /^(?!.*is service).*laptop is not a node.*use node-1:30080 or kubectl port-forward/s],
  ['an Ingress on localhost',
    `kubectl create ingress i --rule='/*=web:80'; sleep 5; curl -s localhost`,
    /service\/traefik, use 192.168.56.240:80/s],
  ['a wrong node port on a node',
    'ssh node-2 curl -s localhost:30081',
    /port 30081; node ports/s],
  ['the address of a pod from the laptop',
    'curl -sm 3 $(kubectl get pod w -o jsonpath={.status.podIP})',
    /no route to pod\/w/s],
  ['hosts without fallthrough',
    `${corefile('s/^ *ready/&\\n        hosts {\\n          192.0.2.1 db.internal\\n        }/')} ${C} nslookup web.default.svc.cluster.local`,
    /no fallthrough for web.default.svc.cluster.local/s],
  ['a rewrite in another server block (kubernetes/dns#525)',
    `${corefile('s/^    .:53 {/    git.example:53 {\\n rewrite name git.example web.default.svc.cluster.local\\n forward . \\/etc\\/resolv.conf\\n }\\n&/; s/\\n \\([rf}]\\)/\\n    \\1/g')} ${C} curl -sm 9 git.example`,
    /rewrites git.example.*“git.example” of the Corefile has no kubernetes plugin/s],
  ['a stub domain whose server is down (coredns/coredns#4427)',
    `${corefile('s/^    .:53 {/    corp.example:53 {\\n    forward . 192.168.56.99\\n    }\\n&/')} ${C} curl -sm 20 db.corp.example`,
    /forwards db.corp.example to 192.168.56.99/s],
  ['dig without +search (coredns/coredns#2407)',
    `${C} dig web`,
    /exactly web;/s],
  ['a full name without svc (kubernetes/website#28626)',
    `${C} curl -sm 9 web.default.cluster.local`,
    /the full name is web.default.svc.cluster.local/s],
  ['no search domains (kubernetes/kubernetes#28210)',
    `${client('"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.10"]}')} curl -sm 9 web`,
    /searches lacks default.svc.cluster.local/s],
  ['a name that is tried before the search domains',
    `${client('"dnsConfig":{"options":[{"name":"ndots","value":"1"}]}')} curl -sm 9 wbe.default`,
    /calls wbe.default; the namespace default/s],
  ['an outside name that begins like a Service',
    `${C} curl -sm 9 web.example.org`,
    /calls web.example.org; neither/s],
  ['an alias of a short name',
    `kubectl -n far create service clusterip db --tcp=80; kubectl create service externalname x --external-name=db.far; sleep 5; ${C} curl -sm 9 x`,
    /alias of db.far/s],
  ['a pod without a subdomain (kubernetes/kubernetes#62999)',
    `${HEADLESS} ${C} curl -sm 9 w.peers`,
    /spec.hostname w and spec.subdomain peers/s],
  ['the targetPort of a headless Service (kubernetes/kubernetes#131270)',
    `${HEADLESS} ${C} curl -s peers:8080`,
    /does not map port 8080 to 80/s],
  ['endpoints without a port name (kubernetes/kubernetes#16293)',
    `${create('{apiVersion: v1, kind: Service, metadata: {name: m}, spec: {ports: [{name: http, port: 80}]}}')} echo "{apiVersion: v1, kind: Endpoints, metadata: {name: m}, subsets: [{addresses: [{ip: $(kubectl get pod w -o jsonpath={.status.podIP})}], ports: [{port: 80}]}]}" | kubectl create -f -; sleep 5; ${C} curl -sm 3 m`,
    /has “http”, and its endpoints have “”/s],
  ['an allowed pod behind a node port (weaveworks/weave#3642)',
    `${policy('w', 'ingress: [{from: [{podSelector: {}}], ports: [{port: 80}]}]')} ${C} curl -sm 3 192.168.56.23:30080`,
    /allows pod\/c, but sees the address of node-3/s],
  ['an allowed address behind a node port (projectcalico/calico#1683)',
    `${policy('w', 'ingress: [{from: [{ipBlock: {cidr: 192.168.56.1/32}}]}]')} curl -sm 3 node-2:30080`,
    /allows laptop, but sees the address of node-2/s],
  ['an address that no policy allows',
    `${policy('w', 'ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24}}]}]')} curl -sm 3 node-2:30080`,
    /No NetworkPolicy lets laptop/s],
  ['an allowed pod with hostNetwork',
    `${policy('w', 'ingress: [{from: [{podSelector: {}}]}]')} ${client('"hostNetwork":true,"dnsPolicy":"ClusterFirstWithHostNet"')} curl -sm 3 web`,
    /policies see the address of node-2/s],
  ['the second of two broken backends',
    `kubectl create service clusterip e --tcp=80; kubectl create ingress i --rule='/a*=nope:80' --rule='/b*=e:80'; ${VISIT}/b`,
    /^(?!.*nope).*service\/e looks for pods/s],
  ['an ExternalName behind Traefik',
    `kubectl create service externalname x --external-name=web.default.svc.cluster.local; kubectl create ingress i --rule='/*=x:80'; ${VISIT}`,
    /service\/x is an ExternalName/s],
] as const; // biome-ignore format: a table

let lab: World;
beforeAll(async () => {
  lab = createWorld(NAMED_CLUSTERS.lab, 1);
  lab.advance(60_000_000);
  await enter(lab).shell.runScript(BASE);
}, SLOW);

const textOf = (found: Finding): string => [sentenceOf(found, 'en'), ...found.because.map(textOf)].join('\n');

test.each(CASES)('%s', async (_name, script, cause) => {
  const world = lab.fork();
  await enter(world).shell.runScript(script);
  const answer = lastFailedRequest(investigationOf(world, whyObject))?.answer;
  expect(answer && textOf(answer)).toMatch(cause);
});
