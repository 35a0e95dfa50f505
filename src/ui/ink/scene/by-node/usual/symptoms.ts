/** Turns the troubles that have no room at their things into notes, so that a small picture still says them. */
import { isFault, isTrouble, type NodeBox, type State, type Thing } from '../../../../pictures/facts/thing.ts';
import type { Note } from '../../../../pictures/scene/cluster-scene.ts';
import { isMoment } from '../../parts/notes.ts';
import { networkFaultsOf } from '../links.ts';
import type { NodeBrush } from '../sketch.ts';
import { askedDetailsOf } from './nodes.ts';
import { troubleOf } from './plane.ts';

/** What the picture says without notes. */
export interface Said {
  readonly componentWords: boolean;
  readonly machines: boolean;
  readonly waiting: boolean;
  /** The number of each node's details. */
  readonly details: number;
  readonly stateOf: (node: NodeBox) => boolean;
}

const symptom = ({ health }: Pick<State, 'health'>, at: string | undefined, text: string): Note[] =>
  text === '' ? [] : [{ moment: 'symptom', health, at, text }];

/** @returns the scene's own notes and these symptoms, the most important first */
export function notesOf(brush: NodeBrush, said: Said): Note[] {
  const { scene } = brush;
  const { caption } = scene.attention;
  const ofCommand: Note[] =
    caption === '' ? [] : [{ moment: 'fact', health: 'unrevealed', at: undefined, text: caption }];
  const symptoms = [
    ...networkFaultsOf(scene).flatMap((link) => symptom(link, undefined, link.word)),
    ...ofPlane(brush, said),
    ...ofParts(brush),
    ...scene.nodes.flatMap((node) => ofNode(node, brush, said)),
  ];
  const own = (moment: Note['moment']) => scene.notes.filter((note) => note.moment === moment);
  const isNew = ({ at, text }: Note) => !scene.notes.some((note) => note.at === at && note.text.includes(text));
  return [...scene.notes.filter(isMoment), ...own('symptom'), ...symptoms.filter(isNew), ...ofCommand, ...own('fact')];
}

function ofPlane(brush: NodeBrush, said: Said): Note[] {
  const { scene, words } = brush;
  const { apiServer, controllers, etcd, machines, missingCount, scheduler, waiting } = scene.plane;
  const components = scene.isClosed ? [] : [scheduler, controllers, apiServer, etcd];
  const stuck = said.waiting ? undefined : waiting.listed.find(isFault);
  // Pods are wanted and wait for a moment after every change, which is no trouble while the controllers work.
  const lacksPods = missingCount > 0 && (controllers.health !== 'good' || scene.isClosed);
  return [
    ...components.flatMap((component) => {
      const fault = component.copies.find(isFault);
      if (fault && component.health === 'good') return symptom(fault, component.key, component.word);
      return said.componentWords ? [] : symptom(component, component.key, troubleOf(component, brush));
    }),
    ...(stuck ? symptom(stuck, scene.isClosed ? undefined : scheduler.key, `${waiting.total} ${stuck.word}`) : []),
    ...(lacksPods
      ? symptom({ health: 'warning' }, scene.isClosed ? undefined : controllers.key, words.lacksPods(missingCount))
      : []),
    ...(said.machines
      ? []
      : machines.filter(isTrouble).flatMap((machine) => symptom(machine, machine.key, machine.word))),
  ];
}

/** Parts that fail alike share a note: `kube-proxy on node-1, node-2: removed`. */
function ofParts({ scene, words }: NodeBrush): Note[] {
  const isUnsaid = (part: Thing) => isFault(part) && !scene.notes.some(({ at }) => at === part.key);
  const faults = scene.nodes.flatMap((node) => node.parts.filter(isUnsaid).map((part) => ({ node, part })));
  return faults.flatMap(({ part }) => {
    const alike = faults.filter((other) => other.part.name === part.name && other.part.word === part.word);
    const hosts = alike.map(({ node }) => node.name).join(', ');
    return alike[0]?.part === part ? symptom(part, undefined, `${part.name} ${words.on} ${hosts}: ${part.word}`) : [];
  });
}

function ofNode(node: NodeBox, brush: NodeBrush, said: Said): Note[] {
  const unsaid = askedDetailsOf(node, brush).slice(said.details);
  return [
    ...(isTrouble(node) && !said.stateOf(node) ? symptom(node, node.key, node.word) : []),
    ...unsaid.flatMap(({ health = 'good', word = '' }) =>
      isFault({ health }) ? symptom({ health }, node.key, word) : [],
    ),
  ];
}
