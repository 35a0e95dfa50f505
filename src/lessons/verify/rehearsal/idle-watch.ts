/** Follows the objects that need a controller through a rehearsal, and names those on which nothing has ever acted. */

import { investigationOf } from '../../../shell/why/inquiry/investigation.ts';
import { limitsIn, placeOfLimit } from '../../../sim/cluster/observe/limits/met-limits.ts';
import { customObjects, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { objects, text } from '../../../sim/lib/fields.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { targetOf } from './causes.ts';
import { BUILT_IN_KINDS, GATEWAY_API, type Idle, isWorkload, whyIdle } from './idle-objects.ts';
import { isPastedAsPending, type Paste } from './pasted-states.ts';
import type { Place, Warning } from './places.ts';
import { inBoth } from './words.ts';

/** An autoscaler is the slowest: it gets its first metrics after about a minute. */
const PATIENCE_SECONDS = 90;

interface Watched {
  object: KubeObject;
  /** The command that has made it, or changed it so that it needs a controller. */
  readonly place: Place;
  idle: Idle;
  readonly sinceUs: number;
  /** The last look at which it existed. */
  seenUs: number;
}

export class IdleWatch {
  readonly #world: World;
  /** The uids of the objects that the cluster has begun with, or that something has acted on. */
  readonly #settled: Set<string | undefined>;
  /** By `targetOf`, so that an object that is made again takes the place of its first attempt. */
  readonly #watched = new Map<string, Watched>();

  constructor(world: World) {
    this.#world = world;
    this.#settled = new Set(this.#objects().map(({ metadata }) => metadata.uid));
  }

  /** Whether something may still act on an object. */
  get isUndecided(): boolean {
    return [...this.#watched.values()].some(({ seenUs }) => seenUs === this.#world.now);
  }

  /** @param place  of the last command that has changed something */
  look(place: Place | undefined): void {
    const present = this.#objects().filter(({ metadata }) => !this.#settled.has(metadata.uid));
    if (!place || present.length + this.#watched.size === 0) return;
    const { now } = this.#world;
    const cluster = investigationOf(this.#world, () => undefined);
    for (const object of present) {
      const target = targetOf(object);
      const idle = whyIdle(cluster, object);
      const known = this.#watched.get(target);
      if (idle) this.#watched.set(target, { place, sinceUs: now, ...known, object, idle, seenUs: now });
      else this.#watched.delete(target);
      // A controller that stops later is the demo's own doing. A Service, a claim or a workload may be held up only later.
      if (!idle && object.apiVersion !== 'v1' && !isWorkload(object)) this.#settled.add(object.metadata.uid);
    }
    // A demo may show that an object has no effect, delete it, and then install the controller.
    for (const [target, { object, seenUs }] of this.#watched)
      if (seenUs < now && object.apiVersion === 'networking.k8s.io/v1' && !whyIdle(cluster, object))
        this.#watched.delete(target);
  }

  /** The causes of the objects that would route a request to one of these names, or to any address. */
  routesTo(names: readonly string[] | 'any'): string[] {
    return [...this.#watched.values()]
      .filter(
        ({ object }) => /^(Service|Ingress)$/.test(object.kind ?? '') || object.apiVersion?.startsWith(GATEWAY_API),
      )
      .filter(({ object }) => {
        const hosts = objects(object, 'spec', 'rules').map((rule) => text(rule, 'host'));
        return names === 'any' || [object.metadata.name, ...hosts].some((name) => names.includes(name));
      })
      .map(({ idle }) => idle.cause);
  }

  /** The causes of the workloads with one of these names that get no pods. */
  troublesOf(names: readonly string[]): string[] {
    return [...this.#watched.values()]
      .filter(({ object }) => isWorkload(object) && names.includes(object.metadata.name))
      .map(({ idle }) => idle.cause);
  }

  warnings(pastes: readonly Paste[]): Warning[] {
    // Such an object has a warning of its own.
    const limited = new Set(limitsIn(this.#world.kernel.state).map(placeOfLimit));
    return [...this.#watched].flatMap(([subject, { idle, object, place, seenUs, sinceUs }]): Warning | [] => {
      if (limited.has(subject) || (idle.mayBeSlow && seenUs - sinceUs < PATIENCE_SECONDS * SECOND)) return [];
      const isMeant = pastes.some(({ output }) => output.includes(object.metadata.name) && idle.meantBy?.test(output));
      const isNote = idle.isNote || isMeant || isPastedAsPending(pastes, object.metadata.name, object.kind);
      const message = inBoth((_, language) => `${subject} ${idle.message[language]}`);
      return { ...place, kind: 'idle', message, isNote, subject, causes: [idle.cause, subject] };
    });
  }

  #objects(): KubeObject[] {
    const { state } = this.#world.kernel;
    const definitions = objectsOf(state, 'customresourcedefinitions');
    return [
      ...BUILT_IN_KINDS.flatMap((kind) => objectsOf(state, kind)),
      ...definitions.flatMap(({ metadata }) => customObjects(state, metadata.name)),
    ].filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  }
}
