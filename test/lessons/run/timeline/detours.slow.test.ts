/** In the built-in lessons, a step is judged by what the learner's lines have done. */
import { expect, test } from 'vitest';
import { textCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { verdictsAt } from '../../../../src/lessons/run/verdicts.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { lessons } from '../../all-lessons.ts';
import { playerOf } from './player.ts';

interface Result {
  /** For each command of the step. */
  readonly ran?: readonly boolean[];
  readonly isMarked?: boolean;
  readonly isExperiment?: boolean;
}

const ON_NODE_3 = 'kubectl get pods --field-selector spec.nodeName=node-3';
const UNCORDON = `kubectl patch node node-3 -p '{"spec":{"unschedulable":false}}'`;
const THIRD_POD = "$(kubectl get pods -l app=web -o jsonpath='{.items[2].metadata.name}')";
const experiment = { isExperiment: true };

const cases: [id: string, stepId: string, lines: string[], Result][] = [
  ['scheduler', 'empty', [UNCORDON, 'sleep 60', `${ON_NODE_3} -o wide`], { ran: [true, true], isMarked: true }],
  ['scheduler', 'empty', ['kubectl uncordon node-3', 'sleep 60', ON_NODE_3], { ran: [true, true], isMarked: true }],
  ['scheduler', 'empty', [ON_NODE_3], { ran: [false, false] }],
  ['controllers', 'loop', [`kubectl delete pod ${THIRD_POD} --wait=false`], { ran: [true] }],
  ['local-only', 'predict', ['kubectl delete replicasets --all --wait=false; sleep 3'], experiment],
  ['local-only', 'predict', ['kubectl exec deployment/shop -- touch /a'], experiment],
  ['local-only', 'predict', ['kubectl exec -it deployment/shop -- sh', 'ls', 'touch /a'], experiment],
  ['local-only', 'predict', ['kubectl exec -it deployment/shop -- sh', 'curl -s whoami', 'exit'], {}],
  ['local-only', 'predict', ['kubectl run t --rm -it --restart=Never --image=busybox -- wget -qO- shop'], {}],
  ['local-only', 'predict', ['ssh cp-1 etcdctl endpoint health', 'kubectl rollout status deployment shop'], {}],
  ['etcd', 'what-works', ['fault heal 1'], experiment],
  ['silent-node', 'taint', ['ssh node-2 iptables -D OUTPUT 1'], experiment],
  ['silent-node', 'taint', ['sleep 310'], experiment],
  ['first-labels', 'predict', ['kubectl label pod menu env=prod --overwrite'], experiment],
  ['first-deployment', 'predict', ['kubectl scale deployment menu --replicas=0'], experiment],
  ['one-node-full', 'apart', ["sed -i 's#kubernetes.io/hostname#topology.kubernetes.io/zone#' cart.yaml"], experiment],
  ['first-volume', 'replace', ['kubectl exec deployment/orders -- mv /data/order /tmp/b'], experiment],
];

test.each(sweep(cases, oneIn(4)))('%s at %s: %j', { timeout: 300_000 }, async (id, stepId, lines, expected) => {
  const lesson = lessons.find((each) => each.id === id)!;
  const { followTo, run, timeline, type } = playerOf(lesson, await prepare(lesson));
  await followTo(stepId);
  for (const line of lines) await type(line, 3);
  const { stepIndex } = run.state;
  expect({
    ran: textCommandsAt(lesson, stepIndex, 'en').map((command) => run.hasRun(command)),
    isMarked: verdictsAt(run, stepIndex).some(({ unmarked }) => unmarked === undefined),
    isExperiment: timeline.experiment !== undefined,
  }).toMatchObject({ isExperiment: false, ...(expected.ran && { isMarked: false }), ...expected });
});

test('a shell in a container stays open through the return, and ends if it was opened in the experiment', {
  timeout: 300_000,
}, async () => {
  const lesson = lessons.find(({ id }) => id === 'local-only')!;
  const { timeline, type } = playerOf(lesson, await prepare(lesson));
  const afterReturn = async (...lines: string[]) => {
    for (const line of lines) await type(line);
    timeline.showOpenStep();
    return (await type('ls /a')).output;
  };
  const open = 'kubectl exec -it deployment/shop -- sh';
  expect(await afterReturn(open, 'touch /a')).toContain('No such file');
  expect(await afterReturn('exit', 'kubectl create configmap a', open)).toContain('connection lost');
});
