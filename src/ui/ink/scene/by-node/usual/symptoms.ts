/** Turns the troubles that have no room at their things into notes, so that a small picture still says them whole. */
import { isFault, isTrouble, type NodeBox, type State, type Thing } from '../../../../pictures/facts/thing.ts';
import { networkFaultsOf } from '../../../../pictures/scene/by-node/links.ts';
import type { Note } from '../../../../pictures/scene/cluster-scene.ts';
import { podSigns } from '../../../../pictures/scene/signs.ts';
import { isMoment } from '../../parts/notes.ts';
import type { NodeBrush, Said } from '../sketch.ts';
import { askedDetailsOf } from './nodes.ts';
import { troubleOf } from './plane.ts';
import { textOfPod } from './pods.ts';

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
    ...ofPods(brush, said),
  ];
  const own = (moment: Note['moment']) => scene.notes.filter((note) => note.moment === moment);
  const isNew = ({ at, text }: Note) => !scene.notes.some((note) => note.at === at && note.text.includes(text));
  return [
    ...scene.notes.filter(isMoment),
    ...own('symptom'),
    ...symptoms.filter(isNew),
    ...ofCommand,
    ...own('fact'),
    ...ofSigns(brush, said),
  ];
}

function ofPlane(brush: NodeBrush, said: Said): Note[] {
  const { scene, words } = brush;
  const { apiServer, controllers, etcd, machines, missingCount, scheduler, waiting } = scene.plane;
  const components = scene.isClosed ? [] : [scheduler, controllers, apiServer, etcd];
  // Below a closed control plane, the pods that wait have a row of their own.
  const stuck = scene.isClosed ? undefined : waiting.listed.find(isFault);
  // Pods are wanted and wait for a moment after every change, which is no trouble while the controllers work.
  const lacksPods = missingCount > 0 && (controllers.health !== 'good' || scene.isClosed);
  return [
    ...components.flatMap((component) => {
      const fault = component.copies.find(isFault);
      if (fault && component.health === 'good') return symptom(fault, component.key, component.word);
      return said.includes(component) ? [] : symptom(component, component.key, troubleOf(component, brush));
    }),
    ...(stuck ? symptom(stuck, undefined, `${words.pods(waiting.total)} ${stuck.word}`) : []),
    ...(lacksPods
      ? symptom({ health: 'warning' }, scene.isClosed ? undefined : controllers.key, words.lacksPods(missingCount))
      : []),
    ...machines
      .filter((machine) => isTrouble(machine) && !said.includes(machine))
      .flatMap((machine) => symptom(machine, machine.key, machine.word)),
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
  const unsaid = askedDetailsOf(node, brush).filter((detail) => !said.includes(detail));
  return [
    ...(isTrouble(node) && !said.includes(node) ? symptom(node, node.key, node.word) : []),
    ...unsaid.flatMap(({ health = 'good', word = '' }) =>
      isFault({ health }) ? symptom({ health }, node.key, word) : [],
    ),
  ];
}

/** A sign never stands without its word. If a passing state has no room at any of its pods, the word stands below: `◑ Terminating`. */
function ofSigns({ scene }: NodeBrush, said: Said): Note[] {
  const passing = scene.nodes.flatMap(({ pods }) =>
    pods.listed.filter((pod) => pod.lifecycle !== 'ready' && pod.lifecycle !== 'gone' && !isFault(pod)),
  );
  const unsaid = passing.filter(({ word }) => !passing.some((each) => each.word === word && said.includes(each)));
  const texts = new Set(unsaid.flatMap(({ lifecycle, word }) => (word === '' ? [] : `${podSigns[lifecycle]} ${word}`)));
  return [...texts].map((text) => ({ moment: 'fact', health: 'unrevealed', at: undefined, text }));
}

/** Pods that fail alike share a note, unless one of them has its status in the picture: `…cnvzx: CreateContainerConfigError`, `3 pods: OOMKilled`. */
function ofPods(brush: NodeBrush, said: Said): Note[] {
  const faults = brush.scene.nodes.flatMap(({ pods }) => pods.listed.filter(isFault));
  return faults.flatMap((pod) => {
    const alike = faults.filter(({ word }) => word === pod.word);
    if (alike[0] !== pod || pod.word === '' || alike.some((each) => said.includes(each))) return [];
    return symptom(
      pod,
      undefined,
      `${alike.length > 1 ? brush.words.pods(alike.length) : textOfPod(pod, brush)}: ${pod.word}`,
    );
  });
}
