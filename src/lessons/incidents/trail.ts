/** The learner's trail through an incident: the links seen and the causes repaired. The post-mortem and a room's projector show it. */

import { apiRequestOf } from '../../shell/why/changes/changes.ts';
import type { LoggedInput } from '../../sim/cluster/world.ts';
import { findKind } from '../../sim/k8s/api/kinds.ts';
import type { ResourcePath } from '../../sim/k8s/api/path.ts';
import { belongsTo, type ClusterView, ownersOf } from '../goals/cluster-view.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { Visit } from '../texts/strip-block.ts';
import type { Cause, Hop, Incident, System } from './incident.ts';
import { doorOf } from './system-world.ts';

/** The links from the symptom to one cause, in this order. */
export const LINKS = ['hop', 'object', 'evidence'] as const;
export type LinkKind = (typeof LINKS)[number];

/** Unfinished incidents are saved with it, so its fields keep their names. */
export interface Trail {
  readonly beganAtUs: number;
  readonly commands: number;
  /** When each link was first seen, by its number; see `linkNumber`. */
  readonly seen: Readonly<Record<number, number>>;
  /** Ids of the causes that are repaired. */
  readonly gone: readonly string[];
  /** Ids of the causes that are still in place, but have no effect. Absent in older files. */
  readonly workedAround?: readonly string[];
  /** Absent in version 1. */
  readonly hints?: readonly GivenHint[];
  /** The most recent failure of the check "next morning". */
  readonly morning?: LocalizedText | undefined;
  /** Since when service is back. The goal counts anew when a saved incident is continued. */
  readonly backAtUs?: number | undefined;
  readonly end?: TrailEnd | undefined;
}

/** A hint that the learner has got. Its text does not change afterwards. */
export interface GivenHint {
  readonly key: string;
  readonly text: LocalizedText;
  /** The number of the cluster's inputs at that time. */
  readonly inputs: number;
  /** Identifies the state of the cluster that it describes. Absent in a hint on a cause, and in older files. */
  readonly state?: string;
}

export interface TrailEnd {
  /** When the service came back for good. */
  readonly atUs: number;
  readonly requestsLost: number;
  /** The number of hints, unless the learner had other help. */
  readonly help: 'none' | 'solution' | number;
  /** Absent in version 1. */
  readonly course?: Course | undefined;
}

/** The course of the incident, from the ticket until shortly after the last change and the return of the service. */
export interface Course {
  readonly untilUs: number;
  readonly periods: readonly Period[];
  readonly requestsSlow: number;
  readonly changesAtUs: readonly number[];
  /** The learner's changes, by the id of the cause. */
  readonly fixes: readonly (LocalizedText & { readonly id: string })[];
}

/** Cells of the visitors' strip that are alike. */
export interface Period {
  readonly visit?: Visit | undefined;
  readonly cells: number;
}

export interface Ran {
  readonly line: string;
  readonly output: string;
  readonly atUs: number;
  readonly inputs: readonly LoggedInput[];
  /** After the command. */
  readonly cluster: ClusterView;
}

export function linkNumber(causeIndex: number, kind: LinkKind): number {
  return causeIndex * LINKS.length + LINKS.indexOf(kind);
}

/** Ids of the causes that the learner has repaired or got around. */
export function harmlessCauses({ gone, workedAround = [] }: Trail): string[] {
  return [...new Set([...gone, ...workedAround])];
}

/** A learner who has repaired a cause counts as having found it, however the evidence was printed. */
export function withGone(trail: Trail, { causes }: Incident, gone: readonly string[], atUs: number): Trail {
  const links = causes.flatMap(({ id }, index) =>
    gone.includes(id) ? LINKS.map((kind) => linkNumber(index, kind)) : [],
  );
  return { ...trail, gone, seen: { ...Object.fromEntries(links.map((link) => [link, atUs])), ...trail.seen } };
}

/** @param hop  where the trouble showed when the command ran */
export function afterCommand(
  trail: Trail,
  { causes, system }: Pick<Incident, 'causes' | 'system'>,
  ran: Ran,
  hop: Hop | undefined,
): Trail {
  const seen = { ...trail.seen };
  const met = causes.find(({ id }) => !harmlessCauses(trail).includes(id));
  for (const [index, cause] of causes.entries()) {
    const isObjectRead = readsSubject(ran, cause);
    const isSeen = {
      hop: hop !== undefined && cause === met && readsHop(ran, hop, system),
      object: isObjectRead,
      // A short text, such as a port, also occurs elsewhere. Each format of kubectl prints a field in its own way.
      evidence:
        (cause.shows.length > SHORT_TEXT && ran.output.includes(cause.shows)) ||
        (isObjectRead && ran.output.includes(cause.shows.replace(/^[\w.-]+: /, ''))),
    };
    // A learner who sees the evidence no longer needs the earlier links.
    for (const kind of LINKS) if (isSeen[kind] || isSeen.evidence) seen[linkNumber(index, kind)] ??= ran.atUs;
  }
  return { ...trail, commands: trail.commands + 1, seen };
}

const SHORT_TEXT = 6;

/** `Service/shop/api` */
export function partsOfSubject({ subject }: Cause): Readonly<Record<'kind' | 'namespace' | 'name', string>> {
  const [kind = '', ...rest] = subject.split('/');
  return { kind, name: rest.at(-1) ?? '', namespace: rest.length > 1 ? (rest[0] ?? '') : '' };
}

const requestsOf = ({ inputs }: Ran) => inputs.flatMap(({ input }) => apiRequestOf(input) ?? []);

function objectOf({ cluster }: Ran, { resource, namespace, name }: ResourcePath) {
  return cluster.named(`${resource}/${namespace}/${name}`);
}

function readsSubject(ran: Ran, cause: Cause): boolean {
  const { kind, name, namespace } = partsOfSubject(cause);
  const requests = requestsOf(ran).filter((each) => namespace === '' || ['', namespace].includes(each.namespace));
  const isListed = () => ran.output.split(/[^\w.:-]+/).includes(name);
  const isRead = requests.some(
    (each) => isPluralOf(kind, each.resource) && (each.name === name || (each.name === '' && isListed())),
  );
  // Pods show the fields of their template.
  const isPodRead =
    /^(Deployment|StatefulSet)$/.test(kind) &&
    requests
      .flatMap((each) => objectOf(ran, each) ?? [])
      .some((object) => belongsTo(ran.cluster, object, cause.subject));
  const machine = /^ssh (\S+)/.exec(cause.look)?.[1];
  return isRead || isPodRead || (machine !== undefined && ran.line.includes(`ssh ${machine}`));
}

function isPluralOf(kind: string, resource: string): boolean {
  const builtIn = findKind(kind);
  // Without its last letter, a custom kind is the beginning of its plural.
  return builtIn ? builtIn.plural === resource : resource.startsWith(kind.toLowerCase().slice(0, -1));
}

function readsHop(ran: Ran, hop: Hop, system: System): boolean {
  const requests = requestsOf(ran);
  if (hop.kind === 'api') return /kubectl|crictl/.test(ran.line);
  if (hop.kind === 'fence' || hop.at === '') return /\b(curl|wget|nc|why)\b/.test(ran.line);
  if (hop.kind === 'pods') return requests.some(({ resource }) => /^(pods|deployments|replicasets)$/.test(resource));
  const names = [hop.at, ...(hop.kind === 'call' ? [hop.to.replace(/:\d+$/, '')] : [])];
  return requests
    .filter(({ namespace }) => namespace === system.namespace || namespace === doorOf(system).namespace)
    .flatMap((each) => [each.name, ...ownersOf(ran.cluster, objectOf(ran, each)).map(({ metadata }) => metadata.name)])
    .some((name) => names.includes(name));
}
