/**
 * The path of a request, or of another subject in the application. A lesson's entries name the subject. Without entries, it is the objects that the user
 * has made.
 */

import { all } from '../../subject/objects.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { partsOfEntry } from '../../subject/workloads.ts';
import { isTrouble, type Note, type Path, type PathScene, type Place, placesOfTier, type Tier } from '../scene.ts';
import { accessPaths } from './access.ts';
import { applicationsIn, withCustomOwners } from './applications.ts';
import { boxOf, boxOfSelection, isBox } from './boxes.ts';
import { contextOf, fact, failing, hasNoPower, type Noted, noted, type PathContext } from './context.ts';
import { pillOf, statusOf } from './pills.ts';
import { type Route, routesOf, type Stop } from './routes.ts';
import { backendsOf, hasEndpoints, otherBackendsOf } from './services.ts';
import { visitOf } from './visitor.ts';

const mostPaths = 3;
const mostNames = 3;
const byUrgency: readonly Note['tone'][] = ['failing', 'waiting', 'well', 'plain'];

export function pathOf(subject: Subject): PathScene {
  const context = contextOf(subject);
  const { entries, language, world } = context;
  const ofLesson = [...routesOf(context).map((route) => pathOfRoute(context, route)), ...accessPaths(context)];
  const own = ofLesson.length > 0 ? [] : applicationsIn(world);
  const applications = ofLesson.length === 0 && subject.focus?.programs?.length ? withCustomOwners(world, own) : own;
  const paths = withoutRepeats(
    ofLesson.length > 0
      ? ofLesson.toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a)))
      : applications.slice(0, mostPaths).map((route) => pathOfRoute(context, route)),
  );
  const showsNodes = entries.includes('nodes');
  const notes = [
    ...notesOnPower(context, paths),
    ...paths.flatMap(({ notes }) => notes.toSorted((a, b) => byUrgency.indexOf(a.tone) - byUrgency.indexOf(b.tone))),
    ...(showsNodes ? notesOnNodes(context) : []),
    ...notesOnOthers(context, paths.length, applications.slice(mostPaths)),
  ];
  return {
    kind: 'path',
    language,
    paths: paths.map(({ part }) => part),
    notes: [...notes.filter(isTrouble), ...notes.filter((note) => !isTrouble(note))],
    showsNodes,
  };
}

function isFailing({ part }: Noted<Path>): boolean {
  return part.visitor?.tone === 'failing';
}

/** A thing is drawn once, so of two paths to it only the first stays. */
function withoutRepeats(paths: readonly Noted<Path>[]): Noted<Path>[] {
  const keysOf = ({ part: { visitor, tiers } }: Noted<Path>) =>
    [...(visitor ? [visitor] : []), ...tiers.flatMap(placesOfTier)].map(({ key }) => key);
  const kept: Noted<Path>[] = [];
  for (const path of paths) if (!kept.flatMap(keysOf).some((key) => keysOf(path).includes(key))) kept.push(path);
  return kept.slice(0, mostPaths);
}

function pathOfRoute(context: PathContext, route: Route): Noted<Path> {
  const stops = withBoxes(context, route);
  const drawn = stops.flatMap(({ target, box }) => [target, box]);
  const tiers = stops.map((stop, index) => tierOf(context, stop, index > 0 || route.visitor !== undefined, drawn));
  const parts = tiers.map(({ part }) => part);
  const visit = route.visitor === undefined ? undefined : visitOf(context, route.visitor, route, parts);
  const lost = context.isSecret ? -1 : visit?.lostBefore;
  const marked = parts.map((tier, index): Tier => (index === lost && tier.wire ? { ...tier, wire: 'broken' } : tier));
  const notes = [...(visit?.notes ?? []), ...tiers.flatMap((tier) => tier.notes)];
  // One note explains all dashed outlines.
  const firstAbsence = notes.find(({ text }) => text === context.words.notYet);
  return {
    part: { visitor: visit?.part, tiers: marked },
    notes: notes.filter((note) => note.text !== context.words.notYet || note === firstAbsence),
  };
}

interface StopWithBox extends Stop {
  readonly box?: string | undefined;
  /** Set if the box holds a Service's selection of pods: the boxes to which they belong. */
  readonly owners?: readonly string[] | undefined;
}

/** Gives each Service its box, and drops what is drawn already. Once that is no secret, a workload that its Service misses stands beside it. */
function withBoxes({ isSecret, world }: PathContext, { stops, visitor }: Route): StopWithBox[] {
  const seen = new Set([visitor]);
  const isNew = (target: string | undefined) => !seen.has(target) && seen.add(target) !== undefined;
  return stops.flatMap((stop, index): StopWithBox[] => {
    if (!isNew(stop.target)) return [];
    if (!stop.target.startsWith('service/')) return [stop];
    const { boxes, meant, selection } = backendsOf(world, stop.target);
    const box = selection ?? meant;
    const own = box !== undefined && isNew(box) ? { ...stop, box, owners: selection ? boxes : undefined } : stop;
    for (const each of boxes) seen.add(each);
    const isMissed = meant !== undefined && !isSecret && index === stops.length - 1 && isNew(meant);
    return isMissed ? [own, { target: meant, isBeside: true }] : [own];
  });
}

/** @param drawn  the targets that have a place of their own, for which no other place stands */
function tierOf(context: PathContext, stop: StopWithBox, isLed: boolean, drawn: readonly unknown[]): Noted<Tier> {
  const { isBuilding, isSecret, words, world } = context;
  const own = <Part extends Place>({ part }: Noted<Part>): Part => ({
    ...part,
    standsFor: part.standsFor?.filter((target) => !drawn.includes(target)),
  });
  const wire = isLed && !stop.isBeside ? 'meant' : undefined;
  const boxed = isBox(stop.target) ? stop.target : stop.box;
  const box =
    boxed === undefined ? undefined : stop.owners ? boxOfSelection(context, boxed, stop.owners) : boxOf(context, boxed);
  if (box && boxed === stop.target) return { part: { wire, box: own(box) }, notes: box.notes };
  const service = serviceNamed(world, stop.target);
  // The box says why a Service has no endpoints, unless it has Ready pods.
  const isExplained = box?.part.pods.counts.every(({ lifecycle }) => lifecycle !== 'ready') === true;
  const isEmpty = service && !isSecret && !isExplained && !(isBuilding && !box) && !hasEndpoints(world, service);
  const plain = pillOf(context, stop.target);
  const pill = isEmpty ? noted(plain.part, failing(words.without('endpoints'))) : plain;
  const others = otherBackendsOf(world, stop.target, drawn);
  const split = noted(pill.part, others.length > 0 && fact(words.alsoTo(others)));
  const notes = [...pill.notes, ...split.notes, ...(box?.notes ?? [])];
  return { part: { wire, pill: own(pill), box: box && own(box) }, notes };
}

/** A lesson's path names only the machines that have some of its pods. */
function notesOnPower(context: PathContext, paths: readonly Noted<Path>[]): Note[] {
  const { focus, words, world } = context;
  const pods = paths.flatMap(({ part }) => part.tiers.flatMap(({ box }) => box?.pods.listed ?? []));
  const machines = focus ? pods.map(({ node }) => node) : all(world, 'Node').map(({ metadata }) => metadata.name);
  const dead = [...new Set(machines)].filter((machine) => hasNoPower(context, machine)).sort();
  const text = words.noPower(dead.slice(0, mostNames), dead.length - mostNames);
  return dead.length === 0 ? [] : [{ moment: 'symptom', tone: 'failing', at: undefined, text }];
}

function notesOnNodes(context: PathContext): Note[] {
  const notes = all(context.world, 'Node').flatMap((node): Note[] => {
    const status = statusOf(context, node);
    return status
      ? [{ ...status, moment: 'symptom', at: undefined, text: `${node.metadata.name} ${status.text}` }]
      : [];
  });
  return notes.slice(0, mostNames);
}

/** Names the applications that are cut off, or says that there is none at all. */
function notesOnOthers({ words }: PathContext, drawn: number, others: readonly Route[]): Note[] {
  const names = others.slice(0, mostNames).map(({ stops }) => partsOfEntry(stops[0]?.target ?? '').name);
  const text = drawn === 0 ? words.noApplication : words.alsoRunning(names, others.length - names.length);
  return drawn > 0 && others.length === 0 ? [] : [{ moment: 'fact', tone: 'plain', at: undefined, text }];
}
