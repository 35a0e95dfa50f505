/** Merges the facts that a change has set off into a few hops. Pods that go through the same steps together share their hops. */
import type { Fact, FactKind } from '../../../sim/cluster/observe/consequences/fact.ts';
import type { Change } from '../mechanism/change.ts';

export interface Hop {
  /** `direct`: the user's change on a machine. `again`: later pods go the way of the first ones. */
  readonly kind: FactKind | 'again' | 'direct';
  readonly facts: readonly Fact[];
  /** The moment to show: all its facts have happened, although their Events may still be on the way. */
  readonly atUs: number;
}

interface OpenHop extends Hop {
  readonly facts: Fact[];
  atUs: number;
  /** The hop in which its pods were first named. */
  wave?: OpenHop | undefined;
}

const mostHops = 15;
/** Equal facts within this time are one hop. */
const togetherUs = 500_000;
/** A kube-proxy that has just written its rules waits this long before it does so again. */
const syncPeriodUs = 1_100_000;
/** The kinds that are dropped first from a story that is too long. */
const dispensable: readonly Hop['kind'][] = ['removed', 'pulling', 'stopping', 'rules', 'balanced', 'scaled', 'phase'];

export interface Hops {
  /** @returns false if it only repeats what is known */
  add(fact: Fact): boolean;
  all(): readonly Hop[];
}

export function createHops({ direct, atUs }: Change): Hops {
  const hops: OpenHop[] = direct ? [{ kind: 'direct', facts: [], atUs }] : [];
  const byTopic = new Map<string, OpenHop>();
  const waves = new Map<string, OpenHop>();
  const known = new Set<string>();
  const bound = new Set<string>();
  /** The last fact of each pod that repeats an earlier hop. */
  const repeated = new Map<string, Fact>();
  /** The last new change of a Service. kube-proxy writes its rules more often, but only this makes them differ. */
  let serviceChange = '';

  return {
    add(fact) {
      const { kind, subject, actor } = fact;
      if (kind === 'rules' && serviceChange === '') return false;
      const topic = kind === 'rules' ? `rules ${serviceChange}` : topicOf(fact);
      const name = `${subject.kind} ${subject.namespace}/${subject.name}`;
      const identity = `${topic} ${name} ${actor}`;
      if (known.has(identity)) return false;
      known.add(identity);
      if (kind === 'bound') bound.add(name);
      // An Event is stored later than the attempt that it reports, and the next attempt may overtake it.
      if (isUnschedulable(fact) && bound.has(name)) return false;
      const isPod = subject.kind === 'Pod';
      const told = byTopic.get(topic);
      const hop: OpenHop = told ?? { kind, facts: [], atUs: fact.atUs };
      const wave = isPod ? waves.get(name) : undefined;
      // Each time that a rollout scales a ReplicaSet, another round begins.
      const isSameRound = kind === 'scaled' || !hops.slice(hops.indexOf(hop)).some((later) => later.kind === 'scaled');
      const isTogether = isSameRound && fact.atUs - hop.atUs <= (kind === 'rules' ? syncPeriodUs : togetherUs);
      if (told && !isTogether && (!wave || wave !== told.wave)) {
        if (isPod) repeated.set(name, fact);
        if (isPod && !wave) waves.set(name, { ...hop });
        return isPod;
      }
      if (!told) {
        hops.push(hop);
        byTopic.set(topic, hop);
        hop.wave = wave ?? hop;
        if (kind === 'joined' || kind === 'left') serviceChange = kind;
      }
      if (isPod && !wave && hop.wave) waves.set(name, hop.wave);
      if (kind === 'stored' && subject.kind === 'Service') serviceChange ||= kind;
      hop.facts.push(fact);
      if (!isUnschedulable(fact)) hop.atUs = fact.atUs;
      return true;
    },
    all() {
      const facts = [...repeated.values()].filter(
        ({ subject }) => !hops.some((hop) => hop.facts.some((told) => told.subject.name === subject.name)),
      );
      const endUs = Math.max(...[...repeated.values()].map((fact) => fact.atUs));
      const again: Hop[] = facts.length > 0 ? [{ kind: 'again', facts, atUs: endUs }] : [];
      // The rules of a new Service are written again at once, with its endpoints.
      const early = byTopic.has('rules joined') ? byTopic.get('rules stored') : undefined;
      let latestUs = 0;
      return [
        ...shortened(
          hops.filter((hop) => hop !== early),
          mostHops - again.length,
        ),
        ...again,
      ].map(({ kind, facts, atUs }) => {
        latestUs = Math.max(latestUs, atUs);
        return { kind, facts, atUs: latestUs };
      });
    },
  };
}

/** @returns `kubectl`, programs as `HOST/PROGRAM` or `PROGRAM`, or the names of machines */
export function actorsOf({ facts, kind }: Hop, change: Change): readonly string[] {
  if (kind === 'direct') return change.hosts;
  if (kind === 'asked' || kind === 'unanswered') return ['kubectl'];
  return kind === 'stored' ? ['etcd'] : facts.map(({ actor }) => actor);
}

export function isUnschedulable({ kind, actor }: Fact): boolean {
  return kind === 'warning' && actor.endsWith('/kube-scheduler');
}

/** Facts with the same topic fit in one sentence. */
function topicOf({ kind, subject, actor, detail }: Fact): string {
  const program = actor.slice(actor.indexOf('/') + 1);
  switch (kind) {
    case 'asked':
    case 'stored':
    case 'balanced':
    case 'ran':
      return `${kind} ${detail}`;
    case 'scaled': {
      const [before = 0, after = 0] = detail.split(' ').map(Number);
      return `${kind} ${subject.kind} ${after > before}`;
    }
    case 'created':
    case 'phase':
      return `${kind} ${subject.kind} ${detail}`;
    case 'warning':
      return `${kind} ${program} ${detail.split(' ', 2).join(' ')}`;
    default:
      return `${kind} ${subject.kind} ${program}`;
  }
}

function shortened(all: readonly Hop[], most: number): Hop[] {
  const hops = [...all];
  for (const kind of dispensable) {
    const last = hops.findLastIndex((hop) => hop.kind === kind);
    if (hops.length > most && last >= 0) hops.splice(last, 1);
  }
  return hops.slice(0, most);
}
