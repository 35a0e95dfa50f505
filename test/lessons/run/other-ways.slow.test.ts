/** In the built-in lessons, a step is judged by what the learner's lines have done. */
import { expect, test } from 'vitest';
import { playUpTo } from '../../../src/lessons/run/premises/expected-cluster.ts';
import { differenceOf, PremiseWatch } from '../../../src/lessons/run/premises/premise-watch.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { textCommandsAt } from '../../../src/lessons/run/script/demonstration.ts';
import { typeLine } from '../../../src/lessons/run/script/type-line.ts';
import { observedAt, verdictsAt } from '../../../src/lessons/run/verdicts.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { oneIn, sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';

interface Result {
  /** For each command of the step. */
  readonly ran?: readonly boolean[];
  readonly isMarked?: boolean;
  readonly differs?: boolean;
}

const ON_NODE_3 = 'kubectl get pods --field-selector spec.nodeName=node-3';
const BAD = 'kubectl create deploy bad --image=nginx --replicas=-1';

const cases: [id: string, stepId: string, lines: string[], Result][] = [
  [
    'scheduler',
    'empty',
    [`kubectl patch node node-3 -p '{"spec":{"unschedulable":false}}'`, 'sleep 60', `${ON_NODE_3} -o wide`],
    { ran: [true, true], isMarked: true },
  ],
  ['scheduler', 'empty', ['kubectl uncordon node-3', 'sleep 60', ON_NODE_3], { ran: [true, true], isMarked: true }],
  ['scheduler', 'empty', [ON_NODE_3], { ran: [false, false] }],
  // The replacement finds no node, so only three containers run.
  ['silent-node', 'evict', ['kubectl cordon node-1 node-3', 'sleep 310; kubectl get pods -l app=web'], { ran: [true] }],
  [
    'api-server',
    'three-users',
    [`${BAD} --user=stranger`, 'kubectl create clusterrolebinding r --clusterrole=edit --user=robot'],
    { ran: [true, false, false] },
  ],
  ['controllers', 'back', ['kubectl scale deployment web --replicas=2'], { differs: true }],
  [
    'controllers',
    'loop',
    ["kubectl delete pod $(kubectl get pods -l app=web -o jsonpath='{.items[2].metadata.name}') --wait=false"],
    { ran: [true] },
  ],
  ['etcd', 'split', ['ssh $(sh leader.sh) iptables -A INPUT -p tcp --dport 2380 -j DROP'], { isMarked: true }],
  // cp-3 is a follower.
  ['etcd', 'split', ['ssh cp-3 iptables -I INPUT -p tcp -m multiport --ports 2380 -j DROP'], { differs: true }],
  [
    'first-volume',
    'replace',
    ['kubectl rollout restart deployment orders', 'sleep 20', 'kubectl exec deployment/orders -- cat /data/a /tmp/a'],
    { isMarked: true },
  ],
  [
    'first-volume',
    'replace',
    [
      'kubectl exec deployment/orders -- mv /data/a /tmp/b',
      'kubectl delete pods -l app=orders; sleep 5',
      'kubectl exec deployment/orders -- cat /data/a /tmp/a',
    ],
    { differs: true },
  ],
];

test.each(sweep(cases, oneIn(4)))('%s at %s: %j', { timeout: 300_000 }, async (id, stepId, lines, expected) => {
  const lesson = lessons.find((each) => each.id === id)!;
  const index = lesson.steps.findIndex((step) => step.id === stepId);
  const start = await prepare(lesson);
  await playUpTo(lesson, index, start.world, start.world.fork());
  const run = createRun(lesson, start);
  for (const [at, { ask }] of lesson.steps.slice(0, index).entries()) {
    if (ask && observedAt(lesson, at) === index) run.answer(ask.answer);
    run.next();
  }
  const { prepared, watchers } = run;
  watchers.add(new PremiseWatch(run));
  await watchers.tick(() => {});
  for (const line of lines) {
    const inputsBefore = prepared.world.inputCount;
    watchers.commandBegan(line);
    await typeLine(prepared, line);
    watchers.commandEnded({ line, inputsBefore });
    await run.observe();
    watchers.goalsChecked();
    await watchers.tick(() => {});
  }
  expect({
    ran: textCommandsAt(lesson, index, 'en').map((command) => run.hasRun(command)),
    isMarked: verdictsAt(run, index).some(({ unmarked }) => unmarked === undefined),
    differs: differenceOf(run) !== undefined,
  }).toMatchObject({ isMarked: false, differs: false, ...expected });
});
