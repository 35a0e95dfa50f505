/** The view by which a secret scene is arranged. That a thing is drawn, or where it stands, must tell no more than `kubectl get` and the entries do. */
import { isOver, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { kubectlConnectionError } from '../../../../sim/cluster/observe/requests/kubectl-connection.ts';
import { answersByUser, chainOfUser, unnamed } from '../../facts/objects/access.ts';
import { chainOf, usesOf } from '../../facts/objects/references.ts';
import { isRunning, reportedStateOf } from '../../facts/pods/pod-state.ts';
import { versionsIn } from '../../facts/pods/revisions.ts';
import { podWords } from '../../facts/pods/words.ts';
import type { Thing } from '../../facts/thing.ts';
import { calleesOf } from '../../facts/traffic/callees.ts';
import { callerOf } from '../../facts/traffic/callers.ts';
import { isRoute, isService, targetsOfUrl } from '../../facts/traffic/routes.ts';
import { expectedSenders, namedSenders } from '../../facts/traffic/senders.ts';
import { backendsOf, namesakeOf } from '../../facts/traffic/services.ts';
import { wallOf } from '../../facts/traffic/wall.ts';
import { trueFacts, type View } from '../../facts/view.ts';
import { causesOf, hasEntry, targetsOfEntries } from '../../subject/entries.ts';
import { isPastSecret } from '../../subject/focus.ts';
import { all, targetOf } from '../../subject/objects.ts';
import { selectionOf } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { exists } from '../../subject/touched.ts';
import { partsOfEntry } from '../../subject/workloads.ts';
import { namedOf } from '../chosen.ts';
import { knownTrafficOf, linksAlong } from './known-links.ts';
import { knownMachinesOf } from './known-machines.ts';

export function viewOf(subject: Subject): View {
  const { entries, focus } = subject;
  if (!focus?.isSecret) return { ...subject, facts: trueFacts };
  const facts: View['facts'] = {
    accessOf: knownAccessOf,
    accessoriesIn: () => [],
    // A selector that picks the wrong pods does not show.
    backendsOf(world, service) {
      const [backends, namesake = ''] = [backendsOf(world, service), namesakeOf(world, service)];
      return backends.includes(namesake) ? [namesake] : backends;
    },
    // That a Service picks several workloads may be the cause, so it has their pods in one box.
    boxesBehind(world, service, drawn) {
      const [backends, selection] = [facts.backendsOf(world, service), selectionOf(world, service)];
      return selection && backends.length > 1 && !backends.some((each) => drawn.includes(each))
        ? [selection]
        : backends;
    },
    // The order of the entries in `picture` gives each entrance its backend. All other calls stay secret.
    calleesOf: (_, target) => linksAlong(view, namedOf(view)).flatMap(({ from, to }) => (from === target ? to : [])),
    callersOf() {
      // A visitor's totals begin with the lesson, so it needs the true focus.
      const own = { ...view, focus };
      return expectedSenders(own, namedSenders(own, facts.targetsOfUrl)).map((sender) => {
        const isMissingBackend = (target: string, index: number) =>
          isRoute(sender.way[index - 1] ?? '') && !exists(own.world, target) && !namedOf(view).includes(target);
        return {
          ...callerOf(own, sender),
          way: sender.way.filter((target, index) => !isMissingBackend(target, index)),
        };
      });
    },
    chainOf(world, target) {
      const chain = chainOf(world, target);
      const isHidden = (next: string) => causesOf(focus).includes(next) || !objectNamed(world.kernel.state, next);
      const end = chain.findIndex((next, index) => index > 0 && isHidden(next));
      return end < 0 ? chain : chain.slice(0, end);
    },
    machinesOf: knownMachinesOf,
    // That an overlay names another namespace may be the cause.
    namespaceOfOverlay: () => undefined,
    // A backend that is missing or unexpected would give the cause away.
    partsOfEntrance: (world, entrance) =>
      namedOf(view).some(isService) ? [] : calleesOf(world, entrance).filter((each) => exists(world, each)),
    targetsOfUrl: (world, url, from) =>
      targetsOfUrl(world, url, from).filter((target, index) => index === 0 || exists(world, target)),
    trafficOf: (_, callers, targets) => knownTrafficOf(view, callers, targets),
    unlistedPodsOf: () => [],
    usesOf: (world, box) => ({ settings: [], claims: hasEntry(entries, 'volumes') ? usesOf(world, box).claims : [] }),
    wallOf(_, box) {
      const policies = all(view.world, 'NetworkPolicy', partsOfEntry(box).namespace);
      return wallOf(
        view,
        box,
        policies.filter((policy) => targetsOfEntries(entries).includes(targetOf(policy))),
      );
    },
  };
  // All that has happened counts as the lesson's set-up, so no touch and no deletion is drawn. A script that the learner was told to run may be the cause.
  const untouched = { focus: { ...focus, beganAtUs: Number.POSITIVE_INFINITY }, lastCommand: undefined };
  const view: View = { ...subject, ...untouched, facts, readers };
  return view;
}

const readers: NonNullable<View['readers']> = {
  stateOfPod(subject, pod) {
    const { language, world } = subject;
    const reported = reportedStateOf(subject, pod);
    const isOnMachine = !isOver(pod) && world.kernel.state.hosts.has(pod.spec.nodeName ?? '');
    if (reported.health !== 'good' || !isOnMachine || isRunning(world, pod)) return reported;
    // Green would be false, and red would tell more than `kubectl get`. Without an API server, not even that says Ready.
    if (kubectlConnectionError(world.kernel) === undefined) return { ...reported, health: 'unrevealed' };
    return { lifecycle: 'starting', health: 'unrevealed', word: podWords[language].notRunning };
  },
  withReasons: (box) => box,
  // Which workloads a Service picks, their images, and a rollout that has just ended would give a cause away.
  familiesIn(subject, namespace) {
    const isPastHidden = isPastSecret(subject);
    return [...versionsIn(subject.world, namespace, isPastHidden ? 0 : undefined).values()].map((versions) => {
      const newest = Math.max(...versions.map(({ number }) => number));
      return versions.map((each) =>
        isPastHidden || each.number === newest
          ? { ...each, images: each.images.map(() => ''), build: isPastHidden ? '' : each.build }
          : each,
      );
    });
  },
};

/** Each user stands before one box for all of RBAC. That a request needs a subresource, such as `pods/log`, is often the answer. */
function knownAccessOf(subject: Subject): Thing[][] {
  return answersByUser(subject).map((answers) => {
    const told = answers.map((each) =>
      each.question.resource.includes('/') ? { ...each, row: { ...each.row, name: '', value: '' } } : each,
    );
    return chainOfUser(subject, told)
      .things.slice(0, 1)
      .flatMap((user) => [user, unnamed('binding', 'RBAC', user.key.replaceAll('/', ':'))]);
  });
}
