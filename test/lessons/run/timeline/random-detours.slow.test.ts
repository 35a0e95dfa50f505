/** A law of the timeline: whatever is typed at a step that shows something, the screen is marked or the cluster is still that step's. */
import { expect, test } from 'vitest';
import { writtenPartOf } from '../../../../src/lessons/run/moments/object-changes.ts';
import { premisesAt, settlePremises } from '../../../../src/lessons/run/premises.ts';
import { AT_START } from '../../../../src/lessons/run/run-state.ts';
import { followedCommandsAt, movesShell } from '../../../../src/lessons/run/script/demonstration.ts';
import { taskAt } from '../../../../src/lessons/run/timeline/task-steps.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { objectsOf } from '../../../../src/sim/cluster/observe/objects.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { hashText } from '../../../../src/sim/kernel/hash.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { lessons } from '../../all-lessons.ts';
import { playerOf } from './player.ts';

const SEED = process.env['K8SD_SEED'] ?? '1';
const KINDS = ['deployments', 'statefulsets', 'daemonsets', 'services', 'configmaps', 'secrets', 'networkpolicies'];
const LOOKS = [
  'kubectl get all -o wide',
  'kubectl describe nodes | head',
  'kubectl delete pod nobody',
  'kubectl create token default',
  'kubectl create deployment try --image=nginx --dry-run=server -o yaml > my-notes.yaml',
  'mkdir -p ~/my-folder; echo hello > ~/my-folder/notes',
  'sleep 5',
];

const inDefault = (world: World, kind: string) =>
  objectsOf(world.kernel.state, kind).filter(({ metadata }) => (metadata.namespace ?? 'default') === 'default');

function detoursIn(world: World, files: readonly string[], laterLines: readonly string[]): string[][] {
  const each = (kind: string, ...forms: string[]) =>
    inDefault(world, kind).flatMap(({ metadata }) => forms.map((form) => form.replace('$', metadata.name)));
  return [
    LOOKS,
    each(
      'pods',
      'kubectl delete pod $ --now',
      'kubectl label pod $ app=other --overwrite',
      'kubectl exec $ -- rm -r /tmp',
    ),
    each('deployments', 'kubectl scale deployment $ --replicas=4', 'kubectl rollout restart deployment $'),
    [...KINDS, 'replicasets'].flatMap((kind) => each(kind, `kubectl delete ${kind} $ --wait=false`)),
    each(
      'nodes',
      'kubectl cordon $',
      'ssh $ systemctl stop kubelet',
      'ssh $ iptables -A INPUT -p tcp --dport 80 -j DROP',
    ),
    files.flatMap((name) => [`echo '# mine' >> ${name}`, `kubectl apply -f ${name}`, `rm ${name}`]),
    laterLines,
    ['sleep 70', 'rewind 20s', 'fault heal 1', 'kubectl config set-context --current --namespace=kube-system'],
  ].filter((group) => group.length > 0) as string[][];
}

/** What people have written into the cluster. An autoscaler or an operator may change it too, which a copy without the detour shows. */
function writtenIn(world: World): string {
  return JSON.stringify([KINDS.map((kind) => inDefault(world, kind).map(writtenPartOf)), world.broken().length]);
}

const showsSomething = (lesson: (typeof lessons)[number]) =>
  !lesson.project && lesson.steps.slice(0, -1).some((_, index) => !taskAt(lesson, AT_START, index));
const ids = lessons.filter(showsSomething).map(({ id }) => id);

test.each(sweep(ids, oneIn(20)))('%s', { timeout: 900_000 }, async (id) => {
  const lesson = lessons.find((each) => each.id === id)!;
  const { follow, next, run, timeline, type } = playerOf(lesson, await prepare(lesson));
  let draws = 0;
  const pick = <Item>(items: readonly Item[]) => items[hashText(`${SEED} ${id} ${draws++}`) % items.length]!;
  for (const [index, step] of lesson.steps.entries()) {
    const falsePremise = () => settlePremises(timeline.shown.fork(), lesson, premisesAt(lesson, index));
    expect(await falsePremise(), `on arrival at ${step.id}`).toBeUndefined();
    const place = run.prepared.shell.place();
    if (timeline.isShowing && place.kind === 'machine') {
      const later = followedCommandsAt(lesson, index + 1).filter((line) => /^(kubectl|helm) (?!exec)/.test(line));
      const own = followedCommandsAt(lesson, index);
      const line = pick(pick(detoursIn(timeline.shown, Object.keys(lesson.world.files), later)));
      const undisturbed = timeline.shown.fork();
      if (!own.includes(line)) await type(line);
      const where = `${step.id}: ${line}`;
      if (timeline.experiment) {
        // A new file is the learner's own only on the laptop.
        if (place.host === 'laptop') expect(LOOKS, where).not.toContain(line);
        timeline.showOpenStep();
      }
      undisturbed.runUntil(timeline.shown.now);
      // A detour may be another spelling of the step's own command.
      if (!run.hasBegunStep() && undisturbed.now === timeline.shown.now) {
        expect(writtenIn(timeline.shown), where).toBe(writtenIn(undisturbed));
        expect(await falsePremise(), where).toBeUndefined();
      }
    }
    if (step.ask) run.answer(step.ask.answer);
    // The tutor would offer the way to the machine, which this player does not take.
    const canSkip = !followedCommandsAt(lesson, index).some(movesShell);
    const isSkipped = run.hasBegunStep() || (canSkip && pick([true, false, false, false]));
    if (!isSkipped || !timeline.isShowing) expect(await follow(), `${step.id} as it is written`).toEqual([]);
    if (!isSkipped) expect(await next(), `after ${step.id}`).toBeUndefined();
    else await next();
  }
  expect(run.isFinished()).toBe(true);
});
