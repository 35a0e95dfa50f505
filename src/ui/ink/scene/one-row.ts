/** The scene in one row. What does not fit is dropped whole, the least important first. */
import {
  type MachinesScene,
  type Note,
  type Path,
  type PathScene,
  type Place,
  placesOf,
  placesOfTier,
  type Scene,
  type Tier,
  type Visitor,
} from '../../pictures/scene/scene.ts';
import { podSigns, toneSigns } from '../../pictures/scene/signs.ts';
import { sceneWordsIn } from '../../pictures/scene/spoken-words.ts';
import { stripOf } from './columns.ts';
import { formerCause, isMoment, nameAt, phraseOfNote } from './notes.ts';
import { figuresOf, lookOf, nameOf, signsOf, toneStyles, wireOf } from './shapes.ts';
import { type Phrase, separated, span, widthOf } from './sheet.ts';
import { focusOfPath, windowsAround } from './window.ts';

const wideGap = span('   ');

/** Keeps each phrase that still fits after those before it. */
export function asManyAsFit(phrases: readonly Phrase[], width: number): Phrase {
  const kept: Phrase[] = [];
  for (const phrase of phrases) if (widthOf(separated([...kept, phrase], wideGap)) <= width) kept.push(phrase);
  return separated(kept, wideGap);
}

/** The notes with the names of their places. A former cause comes last, so that it takes only the room that is left. */
export function notesInRow(scene: Scene, width: number, notes = scene.notes): Phrase {
  const phrases = notes.map((note) => {
    const named = phraseOfNote(note, nameAt(scene, note));
    return widthOf(named) <= width ? named : phraseOfNote(note);
  });
  return asManyAsFit([...phrases, ...notes.map((note) => formerCause(scene, note))], width);
}

/** `■■■✗✗✗✗✗ /orders ─▸ shop ─▸ web ●● ─▸ api ●●✗ ErrImageNeverPull ─▸ db ●` */
export function pathInRow(path: Path, scene: PathScene, width: number): Phrase {
  const { tiers, visitor } = path;
  const windows = windowsAround(focusOfPath(path, scene.notes), tiers.length);
  // Without boxes, the names are often the same and only the kinds differ.
  const showsKinds = tiers.every(({ box }) => box === undefined);
  for (const start of visitor ? [visitorInRow(visitor), []] : [[]])
    for (const [from, to] of windows) {
      const before = separated([start, from > 0 ? [span(`+${from}`, 'dim')] : []]);
      const shown = tiers.slice(from, to).flatMap((tier, index) => {
        const isFirst = index === 0 && before.length === 0;
        return [
          isFirst ? [] : tier.wire ? wireOf(tier.wire, 2) : [span(' ')],
          tierInRow(tier, scene.notes, showsKinds),
        ];
      });
      const row = separated([before, ...shown, to < tiers.length ? [span(`+${tiers.length - to} ▸`, 'dim')] : []]);
      if (widthOf(row) <= width) return row;
    }
  return [];
}

function visitorInRow(visitor: Visitor): Phrase {
  const { name, request, result, tone } = visitor;
  const strip = stripOf(visitor);
  if (strip.length > 0) return separated([strip, [span(request === '' ? name : request)]]);
  return separated([[span(name, 'bold')], [span(`${toneSigns[tone]} ${result}`.trim(), toneStyles[tone])]]);
}

/** A Service and its workload are one name if they share it. */
function tierInRow(tier: Tier, notes: readonly Note[], showsKind: boolean): Phrase {
  const { box, pill } = tier;
  const places = placesOfTier(tier);
  const note = notes.find(({ at }) => places.some(({ key }) => key === at));
  const named = (place: Place) => nameOf(place, lookOf(place === box ? { ...place, tone: 'plain' } : place, notes));
  const isSaidBySigns = note?.moment === 'symptom' && note.at === box?.key && (box?.pods.total ?? 0) > 0;
  return separated([
    !box && pill && showsKind ? [span(pill.kind, 'dim')] : [],
    ...(pill && pill.name === box?.name ? [named(note?.at === box.key ? box : pill)] : places.map(named)),
    box ? signsOf(box.pods, '') : [],
    note ? (isSaidBySigns ? [span(note.text, toneStyles[note.tone])] : phraseOfNote(note)) : [],
  ]);
}

/** A moment whose place is not on the first path comes before that path. */
export function pathsInRow(scene: PathScene, width: number): Phrase {
  const [path = { tiers: [] }] = scene.paths;
  const keys = path.tiers.flatMap(placesOfTier).map(({ key }) => key);
  const apart = scene.notes.filter((note) => isMoment(note) && !keys.includes(note.at ?? ''));
  const notes = notesInRow(scene, width, apart);
  const room = notes.length > 0 ? width - widthOf(notes) - widthOf([wideGap]) : width;
  const row = separated([notes, pathInRow(path, scene, room)], wideGap);
  return row.length > 0 ? row : notesInRow(scene, width);
}

/** `cart  ◌◌◌ not created   ○○○ Pending   ●● Ready`, after the nodes' CPU and the notes that the pods do not say. */
export function machinesInRow(scene: MachinesScene, width: number): Phrase {
  const { controllers, notes, scheduler } = scene;
  const isAboutPods = ({ at, moment }: Note) =>
    moment === 'fact' || (moment === 'symptom' && (at === controllers.key || at === scheduler.key));
  const others = notes.filter((note) => !isAboutPods(note));
  const phrases = [cpuInRow(scene), notesInRow(scene, width, others), podsInRow(scene)].filter(
    (phrase) => phrase.length > 0,
  );
  const names = placesOf(scene)
    .slice(1)
    .map((place) =>
      separated([nameOf(place, lookOf(place, notes)), [span(toneSigns[place.tone], toneStyles[place.tone])]]),
    );
  const row = asManyAsFit(phrases, width);
  return row.length > 0 ? row : asManyAsFit(names, width);
}

/** `CPU  node-1 3.1/4  node-2 0.5/4` */
function cpuInRow({ nodes }: MachinesScene): Phrase {
  const loads = nodes.flatMap(({ cpu, name }) => (cpu ? [[span(`${name} `, 'dim'), ...figuresOf(cpu)]] : []));
  return loads.length > 0 ? separated([[span('CPU', 'bold')], ...loads], span('  ')) : [];
}

/** The pods of all boxes, by their status. */
function podsInRow({ controllers, language, nodes, scheduler }: MachinesScene): Phrase {
  const words = sceneWordsIn[language];
  const all = [controllers, scheduler, ...nodes].map(({ pods }) => pods);
  const [listed, counts] = [all.flatMap((pods) => pods.listed), all.flatMap((pods) => pods.counts)];
  const [owner, ...otherOwners] = new Set(listed.map((pod) => pod.owner));
  if (owner === undefined) return [];
  const groups = [...new Set(counts.map(({ lifecycle }) => lifecycle))].flatMap((lifecycle): Phrase[] => {
    const count = counts.reduce((sum, each) => sum + (each.lifecycle === lifecycle ? each.count : 0), 0);
    const pod = listed.find((each) => each.lifecycle === lifecycle);
    const signs = count > 5 ? `${podSigns[lifecycle]}×${count}` : podSigns[lifecycle].repeat(count);
    return pod ? [[span(signs, toneStyles[pod.tone]), span(` ${words.status(pod)}`)]] : [];
  });
  return [span(otherOwners.length === 0 ? owner : 'pods', 'bold'), span('  '), ...separated(groups, wideGap)];
}
