/** Notes on the learner's programs, for the scenes in which they have no place of their own. */

import type { ProgramView } from '../../cluster/parts-view.ts';
import { programThingOf } from '../facts/machines/parts.ts';
import { machineWordsIn } from '../facts/machines/words.ts';
import { isTrouble } from '../facts/thing.ts';
import type { Subject } from '../subject/subject.ts';
import type { Note } from './cluster-scene.ts';
import type { Scene } from './scene.ts';

export function withProgramNotes(scene: Scene, { focus, language }: Subject): Scene {
  const { programs = [], real } = focus ?? {};
  if (scene.kind === 'closeUp' && real) {
    const text = machineWordsIn[language].real(real.names.join(', '));
    return { ...scene, notes: [{ moment: 'fact', health: 'unrevealed', at: undefined, text }] };
  }
  // The packet's close-up has the program and its state in the place of kube-proxy.
  const hasPlaces = scene.kind === 'byNode' || (scene.kind === 'closeUp' && scene.closeUp.of === 'packet');
  if (programs.length === 0 || hasPlaces || scene.kind === 'empty') return scene;
  const groups = new Map(programs.map((program) => [`${program.file} ${program.state}`, program]));
  return {
    ...scene,
    notes: [...[...groups.values()].map((program) => noteOn(program, programs, scene)), ...scene.notes],
  };
}

/** The copies of a program that are in the same state share one note. */
function noteOn(program: ProgramView, all: readonly ProgramView[], { kind, language }: Scene): Note {
  const words = machineWordsIn[language];
  const alike = all.filter(({ file, state }) => file === program.file && state === program.state);
  const hosts = [...new Set(alike.map(({ host }) => host))];
  const { health, name, word } = programThingOf(program, language);
  const where = hosts.length > 2 ? words.nodes(hosts.length) : hosts.join(', ');
  const text = where === 'laptop' || kind === 'closeUp' ? `${name} ${word}` : words.on(`${name} ${word}`, where);
  return { moment: isTrouble({ health }) ? 'symptom' : 'fact', health, at: undefined, text };
}
