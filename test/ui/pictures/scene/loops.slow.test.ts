/** A loop in a demo's second terminal is a visitor of the stage, on whichever way it reaches the pods. */
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { stageOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { lessonOf } from './path-cluster.ts';

const lesson = lessonOf(['stage'], [], { demo: {} } as Partial<Focus['lesson']>);
const loop = (curl: string, pause = 1) => `while true; do ${curl} >/dev/null; sleep ${pause}; done`;
const addressOf = (object: string) => `$(kubectl get ${object} -o jsonpath='{.status.loadBalancer.ingress[0].ip}')`;
const deploy = (name: string, tag: string) =>
  `kubectl create deployment ${name} --image=nginx:${tag} --dry-run=client -o yaml | sed 's/app: ${name}/{app: web, track: ${name}}/' | kubectl apply -f -`;
let start: World;

beforeAll(async () => {
  const prepared = enter(await boot('lab', 1));
  for (const line of [
    deploy('stable', '1.27'),
    'sleep 2',
    deploy('canary', '1.28'),
    'kubectl create service loadbalancer web --tcp=80:80',
    `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'`,
    'kubectl create ingress web --rule=shop.example/*=web:80',
    'kubectl run client --image=busybox -- sleep infinity',
    'sleep 60',
  ])
    expect(await typeLine(prepared, line), line).toMatchObject({ exitCode: 0 });
  start = prepared.world;
});

/** @returns the visitor at the beginning of a later step, and its strip with the sign of each answer's revision */
async function visitorAfter(...lines: string[]) {
  const prepared = enter(start.fork(), { demoScript: '' });
  onTestFinished(() => prepared.shell.second()?.endAll());
  for (const line of lines) await typeLine(prepared, line);
  const { world } = prepared;
  const focus = { lesson, isSecret: false, goals: {}, stepBeganAtUs: world.now };
  const { entrances, visitors } = stageOf(subjectOf(world, focus, 'en'));
  const strip = visitors[0]?.visits.map(({ outcome, revision }) =>
    outcome === 'answered' ? revision?.sign : outcome[0],
  );
  return { ...visitors[0], strip: strip?.join(''), way: entrances[0]?.map(({ kind }) => kind).join() };
}

test.each([
  ['a NodePort', 'laptop', 'Service', loop('curl -s node-1:30080')],
  ['a LoadBalancer', 'laptop', 'Service', `IP=${addressOf('service web')}; ${loop('curl -s $IP', 0.2)}`],
  ['an Ingress', 'laptop', 'Ingress', `IP=${addressOf('ingress web')}; ${loop('curl -s -H "Host: shop.example" $IP')}`],
  ['watch', 'laptop', 'Service', 'watch -n 2 curl -s node-1:30080'],
  ['kubectl exec', 'client', 'Service', `kubectl exec client -- sh -c '${loop('wget -qO- web')}'`],
  ['kubectl run', 'load', 'Service', `kubectl run load -it --rm --image=busybox -- sh -c '${loop('wget -qO- web')}'`],
])('through %s, the strip tells a canary from the stable pods, also after a change', async (_, name, kind, line) => {
  const visitor = await visitorAfter(line, 'sleep 20', 'kubectl scale deployment canary --replicas=2');
  expect(visitor).toMatchObject({ name, health: 'good', way: expect.stringContaining(kind) });
  expect(visitor.strip).toMatch(/^(?=.*■)(?=.*◆)[■◆]{20,}$/);
});

test('through a port-forward, one pod answers, and the strip goes on after its end', async () => {
  const lines = ['kubectl port-forward deployment/canary 8080:80', loop('curl -s localhost:8080'), 'sleep 10'];
  expect(await visitorAfter(...lines)).toMatchObject({ health: 'good', strip: expect.stringMatching(/^◆{10,}$/) });
  const after = await visitorAfter(...lines, 'kubectl rollout restart deployment canary', 'sleep 40');
  expect(after).toMatchObject({ health: 'broken', strip: expect.stringMatching(/^◆{10,}f{12,}$/) });
});
