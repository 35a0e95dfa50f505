/** Proves that a system is healthy before any cause, and finds the line of its file that is wrong if it is not. */

import type { Files } from '../../../platform/files.ts';
import { InputError } from '../../../platform/input-error.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { quoteRegex } from '../../../sim/lib/regex/quote.ts';
import { steadyRegex } from '../../../sim/lib/regex/steady-regex.ts';
import { formatSchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { podsOwnedBy, viewOf } from '../../goals/cluster-view.ts';
import { isRolledOut } from '../../goals/object-pattern.ts';
import { boot } from '../../start/prepare.ts';
import { runIn } from '../../start/unseen.ts';
import type { Draft, System, SystemSource } from '../incident.ts';
import { judge } from '../judge/judge.ts';
import { warningsAboutCure } from '../judge/morning.ts';
import { doorOf, doorService, healthyWorld, urlOf } from '../system-world.ts';
import { failedVisit, openFence, podsOf } from '../visit.ts';
import { type Complaint, traceSetUp } from './trace-set-up.ts';

export interface SystemProof {
  /** Why it is not healthy, each with file and line; empty if it is. */
  readonly problems: readonly string[];
  /** About a system that is healthy nevertheless. */
  readonly warnings: readonly string[];
}

const MAX_ANSWER_LENGTH = 100;
const WORKLOADS = { Deployment: 'deployments', StatefulSet: 'statefulsets' };

/** @param source  undefined for a built-in system */
export async function proveSystem(
  system: System,
  source: SystemSource | undefined,
  files?: Files,
): Promise<SystemProof> {
  const placed = ({ field, line, message }: Complaint) => {
    const place = source?.[field] ?? { file: `systems/${system.id}.yaml`, line: 0, field, isBlock: false };
    return formatSchemaError({ ...place, line: place.line + (place.isBlock ? (line ?? 0) : 0), message });
  };
  const world = await boot(system.cluster, healthyWorld(system).seed, files, '').catch((error) => {
    if (error instanceof InputError) return error.message;
    throw error;
  });
  if (typeof world === 'string') return { problems: [placed({ field: 'cluster', message: world })], warnings: [] };
  const { failed, isFinished } = await traceSetUp(world, system);
  const complaints = failed.map((each) => explained(each, world, system));
  const healthy: Draft = { system, causes: [], innocent: [], changes: [] };
  const illness = isFinished ? await illnessOf(world, healthy, files) : complaints.at(-1);
  if (illness === undefined) {
    const ofNight = (await warningsAboutCure(healthy, files)).map((message) => ({ field: 'manifests', message }));
    return { problems: [], warnings: [...complaints, ...idleFences(world, system), ...ofNight].map(placed) };
  }
  // Without the door's address no request can succeed, so those failures say nothing.
  const door = isFinished ? closedDoor(world, system) : undefined;
  const all = door ? [...complaints.filter(({ field }) => field !== 'after'), door] : complaints;
  // A later failure in a field often follows from the first, but the first may also be harmless.
  const firsts = all.filter((complaint) => complaint === all.find(({ field }) => field === complaint.field));
  return { problems: [...new Set(door ? firsts : [...firsts, illness])].map(placed), warnings: [] };
}

/** The commands for the manifests are ours, so the author is told of the object instead. */
function explained({ command, field, line, message }: Complaint, world: World, system: System): Complaint {
  if (field === 'before' || field === 'after') return { field, line, message };
  const [, kind, name] = /(\w+)(?:\.[\w.]+)? "([^"]+)" is invalid/.exec(message) ?? [];
  if (kind && name) return { field, line: lineOfObject(system, kind, name), message };
  return (command?.includes('rollout status') && unreadyWorkload(world, system, message)) || { field, message };
}

function unreadyWorkload(world: World, system: System, message: string): Complaint | undefined {
  if (message.includes('(NotFound)')) return undefined;
  for (const namespace of new Set([system.namespace, doorOf(system).namespace]))
    for (const [kind, plural] of Object.entries(WORKLOADS)) {
      const name = objectsOf(world.kernel.state, plural, namespace).find((each) => !isRolledOut(each))?.metadata.name;
      if (name === undefined) continue;
      const pods = podsOwnedBy(viewOf(world), `${plural}/${namespace}/${name}`);
      const reason = pods.map(whyUnready).find((each) => each !== undefined) ?? 'it cannot create its pods';
      return {
        field: 'manifests',
        line: lineOfObject(system, kind, name),
        message: `the ${kind} ${name} does not become Ready: ${reason}`,
      };
    }
  return undefined;
}

function whyUnready({ status }: Pod): string | undefined {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const waiting = containers.find(({ state }) => state?.waiting !== undefined)?.state?.waiting;
  if (waiting !== undefined) return [waiting.reason, waiting.message].filter(Boolean).join(': ');
  const unmet = status?.conditions?.find((condition) => condition.status === 'False');
  return unmet && (unmet.message ?? unmet.reason);
}

/** @returns the first line of its document in the manifests */
function lineOfObject({ manifests }: System, kind: string, name: string): number | undefined {
  const [hasKind, hasName] = [`(?:^|[{,] *)kind: "?${kind}\\b`, `\\bname: "?${quoteRegex(name)}(?:[^\\w.-]|$)`].map(
    (pattern) => steadyRegex(pattern, 'm'),
  );
  let line = 1;
  for (const document of manifests.split(/^---.*\n/m)) {
    if (hasKind?.test(document) && hasName?.test(document.split(/^spec:/m)[0] ?? '')) return line;
    line += document.split('\n').length;
  }
  return undefined;
}

function closedDoor(world: World, system: System): Complaint | undefined {
  const { namespace, name } = doorOf(system);
  const service = doorService(world, system);
  if (service?.status?.loadBalancer?.ingress?.[0]?.ip !== undefined) return undefined;
  const why = service
    ? 'has no external address; it needs the type LoadBalancer, and the cluster the add-on metallb'
    : 'does not exist';
  return { field: 'roles.door', message: `the Service ${name} in the namespace ${namespace} ${why}` };
}

/** The checks of the judge, which every repair must pass. */
async function illnessOf(world: World, healthy: Draft, files: Files | undefined): Promise<Complaint | undefined> {
  const { system } = healthy;
  const missing = system.released.find(
    (name) => !objectNamed(world.kernel.state, `deployment/${system.namespace}/${name}`),
  );
  if (missing !== undefined)
    return { field: 'released', message: `there is no Deployment ${missing} in the namespace ${system.namespace}` };
  const [failure] = (await judge(world, healthy, files)).failures;
  if (failure === undefined) return undefined;
  const message = failure.detail.en;
  const journey = (await failedVisit(world.fork(), system))?.journey;
  if (journey !== undefined) {
    const form = journey.send === '' ? '' : ` -d ${quote(journey.send)}`;
    const url = urlOf(system, journey);
    const { stdout, stderr } = await runIn(world.fork(), `curl -sS -m 4${form} ${quote(url)}`);
    const answer = (stdout || stderr)
      .replace(/<[^<>]*>/g, ' ')
      .replace(/\s+/g, ' ')
      .trim()
      .slice(0, MAX_ANSWER_LENGTH);
    return {
      field: `journeys.${system.journeys.indexOf(journey)}`,
      message: `${url} must say "${journey.says}", but gives: ${answer}`,
    };
  }
  const fence = await openFence(world.fork(), system);
  return { field: fence ? `fences.${system.fences.indexOf(fence)}` : 'released', message };
}

function idleFences(world: World, { fences, namespace }: System): Complaint[] {
  return fences.flatMap(({ pods }, index) =>
    pods !== '' && podsOf(world, namespace, pods).length === 0
      ? [{ field: `fences.${index}`, message: `no pod has the labels ${pods}, so this fence checks nothing` }]
      : [],
  );
}
