/** The stage of a talk: the arrangement by node, in which only the subject and the trouble are solid. */

import { spelledOut } from '../../../../lessons/run/moments/target.ts';
import type { Entry } from '../../../../lessons/run/picture-entry.ts';
import { partOfProgram } from '../../../cluster/stand-ins.ts';
import type { ReplayedHop } from '../../../cluster/time/traffic-view.ts';
import { keyOfNode } from '../../facts/machines/context.ts';
import { isFault, isTrouble, type Thing } from '../../facts/thing.ts';
import { backendsOf } from '../../facts/traffic/services.ts';
import { namesOfEntries } from '../../subject/entries.ts';
import { targetOf } from '../../subject/objects.ts';
import { commandOfStep, type Subject } from '../../subject/subject.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { closeUpOf } from '../close-up-of.ts';
import { type ByNodeScene, thingsOf } from '../cluster-scene.ts';

/** The programs that the close-ups show, where they have other names. */
const programsOfCloseUps = new Map([
  ['api-server', 'kube-apiserver'],
  ['controller', 'kube-controller-manager'],
  ['packet', 'kube-proxy'],
  ['scheduler', 'kube-scheduler'],
]);

/** Adds the step's close-up, and names the solid things. A demo without further entries is about the speaker's own objects. */
export function onStage(scene: ByNodeScene, subject: Subject): ByNodeScene {
  const { entries, focus } = subject;
  const [name] = namesOfEntries(entries, 'closeUp');
  const hasChanged = (commandOfStep(subject)?.changed.size ?? 0) > 0;
  const attention = hasChanged ? ({ ...scene.attention, followsChange: true } as const) : scene.attention;
  const staged = { ...scene, attention, closeUp: name === undefined ? undefined : closeUpOf(name, subject) };
  const named = entries.flatMap((entry) => keysOf(entry, scene, subject));
  if (named.length > 0) return withSolid(staged, [...named, ...(focus?.programs?.map(partOfProgram) ?? [])]);
  const own = thingsOf(scene).filter(({ key, shape }) => shape !== 'component' && shape !== 'node' && key !== 'dns');
  return focus?.lesson.demo
    ? withSolid(
        staged,
        own.map(({ key }) => key),
      )
    : staged;
}

/** While `slowly` plays, the subject is the components that act, and the object on which they act. */
export function withBeat(scene: ByNodeScene, beat: ReplayedHop): ByNodeScene {
  const actors = beat.actors.flatMap((actor) => [actor, keyOfNode(actor)]);
  const [[first, ...rest] = [], ...others] = scene.entrances;
  const wires = scene.links.filter(({ from }) => from === first?.key);
  // Rules that lack a new pod are only a moment behind, which is no failure.
  const isBehind = first?.health === 'broken' && wires.length > 0 && !wires.some(isTrouble);
  const entrances = isBehind ? [[{ ...first, health: 'working' } as const, ...rest], ...others] : scene.entrances;
  const keys = [...actors, ...beat.targets.map(spelledOut), ...(isBehind ? [first.key] : [])];
  return withSolid({ ...scene, entrances, closeUp: undefined, beat }, keys);
}

/** A named node or component is solid with all that is in it, and so is whatever holds something that is solid. */
function withSolid(scene: ByNodeScene, named: readonly string[]): ByNodeScene {
  const { beat, entrances, links, nodes, plane } = scene;
  const solid = new Set(named);
  const isSolid = (thing: Thing) => solid.has(thing.key) || isFault(thing) || thing.isMissing === true;
  const add = (things: readonly Thing[]) => {
    for (const { key } of things) solid.add(key);
  };
  for (const component of [plane.apiServer, plane.etcd, plane.scheduler, plane.controllers]) {
    const whole = [component, ...component.copies];
    if (whole.some(isSolid)) add(whole);
  }
  for (const node of nodes) {
    const inside = [...node.parts, ...node.pods.listed];
    add(solid.has(node.key) ? inside : node.parts.filter(({ name }) => solid.has(name)));
    add(node.pods.listed.filter(isTrouble));
    if (inside.some(isSolid)) add([node]);
  }
  if (!beat && plane.waiting.total > 0) add([plane.scheduler, ...plane.scheduler.copies, ...plane.waiting.listed]);
  if (!beat && plane.missingCount > 0) add([plane.controllers, ...plane.controllers.copies]);
  // Requests go on without the control plane, which is the point of taking it away.
  if (plane.you.health === 'broken') add([...(entrances[0] ?? []), ...nodes.flatMap(({ pods }) => pods.listed)]);
  add(entrances.flat().filter(({ key }) => links.some((link) => link.from === key && isFault(link))));
  const keys = thingsOf(scene)
    .filter(isSolid)
    .map(({ key }) => key);
  return { ...scene, attention: { ...scene.attention, solid: keys } };
}

/** @returns the keys of things, or the name of a program for its copies on all nodes */
function keysOf(entry: Entry, scene: ByNodeScene, { world }: Subject): readonly string[] {
  switch (entry.kind) {
    case 'stage':
      return [];
    case 'api-server':
      return ['kube-apiserver'];
    case 'control-plane':
      return ['kubectl', 'kube-apiserver', 'etcd'];
    case 'watches':
      return ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
    case 'addons':
      return ['dns', ...scene.objects.map(({ key }) => key)];
    case 'rules':
      return scene.proxy ? [scene.proxy.key] : [];
    case 'nodes':
    case 'pod-network':
      return scene.nodes.map(({ key }) => key);
    case 'closeUp':
      return [programsOfCloseUps.get(entry.name) ?? entry.name];
    case 'client':
    case 'copies':
      return [entry.name];
    case 'node':
      return [keyOfNode(entry.name)];
    case 'machine':
      return thingsOf(scene).flatMap(({ key }) => (key.startsWith(`${entry.name}/`) ? key : []));
    case 'object':
    case 'pods': {
      const { target } = entry;
      const owners = target.startsWith('service/') ? backendsOf(world, target) : [target];
      return [target, ...owners.flatMap((owner) => podsOfEntry(world, owner)).map(targetOf)];
    }
    default:
      // `etcd`, `kubectl` and `dns` are the keys of their things.
      return [entry.kind];
  }
}
