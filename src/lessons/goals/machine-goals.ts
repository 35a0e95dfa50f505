/** Checks the goals about machines and what runs on them. */
import { hasRoom, wrongReservationsOn } from '../../sim/cluster/observe/machines.ts';
import { isTrue } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { type ClusterView, podsIn, viewOf } from './cluster-view.ts';
import { explainUnready } from './explanations/readiness.ts';
import { excerpt, explain, lack, nothing, type Sentence } from './lack.ts';
import { firstTrouble } from './pod-goals.ts';

export function unmetNodes(cluster: ClusterView, { count }: PredicateOf<'nodesReady'>): Lack | undefined {
  const nodes = cluster.all('nodes');
  const down = nodes.filter((node) => !isTrue(node, 'Ready')).map(({ metadata }) => metadata.name);
  const ready = nodes.length - down.length;
  if (ready >= count) return undefined;
  const symptom: Sentence = (words) =>
    down.length === 0 ? words.nodeCount(nodes.length, count) : words.nodesReady(ready, nodes.length);
  const lacking = lack(
    symptom,
    down.length > 0 ? (words) => words.nodesDown(down.length, excerpt(down.join(', '))) : undefined,
  );
  return explain(lacking, nodes.map((node) => explainUnready(cluster, node)).find(Boolean));
}

export function unmetProcess({ kernel }: World, { process: name, state }: PredicateOf<'process'>): Lack | undefined {
  const process = kernel.state.processes.get(name);
  if (process === undefined) return lack(nothing, (words) => words.notRunning(name));
  if (process.paused) return lack(nothing, (words) => words.frozen(name));
  const seen = process.state;
  return state === undefined || state === seen ? undefined : lack(nothing, (words) => words.inState(name, seen, state));
}

export function unmetContainers(world: World, { pods, host, count }: PredicateOf<'containers'>): Lack | undefined {
  const running = containersOf(world, pods).filter((process) => host === undefined || process.host === host).length;
  if (running === count) return undefined;
  const [namespace = '', prefix = ''] = pods.split('/');
  const whose = prefix.replace(/-$/, '') || namespace;
  const lacking = lack((words) =>
    count === 0 ? words.stillRunning(running, whose) : words.containers(running, count, whose),
  );
  return explain(
    lacking,
    host === undefined ? undefined : (words) => words.containersOn(pods.replace(/[-/]$/, ''), host, running, count),
  );
}

export function unmetRoom({ kernel }: World, { host, path, kilobytes }: PredicateOf<'room'>): Lack | undefined {
  return hasRoom(kernel.state, host, path, kilobytes * 1_024) ? undefined : lack((words) => words.full);
}

export function unmetReservations({ kernel }: World, { host }: PredicateOf<'reservations'>): Lack | undefined {
  const wrong = wrongReservationsOn(kernel.state, host);
  if (wrong === undefined) return lack(nothing);
  if (wrong.unreserved > 0) return lack((words) => words.unreserved(wrong.unreserved));
  return wrong.leaked > 0 ? lack(nothing, (words) => words.leaked(wrong.leaked)) : undefined;
}

export function unmetLog(world: World, predicate: PredicateOf<'log'>): Lack | undefined {
  const { pods, has, withinSeconds } = predicate;
  const { hosts, now } = world.kernel.state;
  const running = containersOf(world, pods).map(({ host, log }) => hosts.get(host)?.logs.get(log) ?? []);
  const logs = withinSeconds === undefined ? logsOf(world, pods) : running;
  const from = now - (withinSeconds ?? Number.POSITIVE_INFINITY) * 1_000_000;
  if (logs.some((lines) => lines.some(({ at, text }) => at > from && text.includes(has)))) return undefined;
  return missingLine(viewOf(world), predicate, running.length > 0, newestLine(logs));
}

/** @param last  the newest line of the containers' logs */
export function missingLine(
  cluster: ClusterView,
  { pods, has, withinSeconds = 0 }: PredicateOf<'log'>,
  isRunning: boolean,
  last: string | undefined,
): Lack {
  const [namespace, prefix = ''] = pods.split('/');
  const name = prefix.replace(/-$/, '');
  if (last?.includes(has)) return lack((words) => words.logStale(name, withinSeconds));
  if (last !== undefined)
    return explain(
      lack(nothing, (words) => words.lastLine(name, excerpt(last, 100))),
      (words) => words.logLacks(name, excerpt(has), excerpt(last, 60)),
    );
  if (isRunning) return lack((words) => words.emptyLog(name));
  const own = podsIn(cluster, namespace).filter(({ metadata }) => metadata.name.startsWith(prefix));
  return lack((words) => words.containers(0, 1, name), firstTrouble(own));
}

function containersOf({ kernel }: World, pods: string) {
  return [...kernel.state.processes.values()].filter(({ log }) => log.startsWith(logDirectory(pods)));
}

/** Also of containers that have ended. @param pods  see `logDirectory` */
function logsOf({ kernel }: World, pods: string) {
  return [...kernel.state.hosts.values()].flatMap((host) =>
    [...host.logs].filter(([name]) => name.startsWith(logDirectory(pods))).map(([, lines]) => lines),
  );
}

function newestLine(logs: ReturnType<typeof logsOf>): string | undefined {
  const lasts = logs.flatMap((lines) => lines.findLast(({ text }) => text.trim() !== '') ?? []);
  return lasts.sort((a, b) => b.at - a.at)[0]?.text;
}

/** Where the nodes keep the logs of pods with this name prefix: `default/web-`. */
function logDirectory(pods: string): string {
  return `/var/log/pods/${pods.replace('/', '_')}`;
}
