import { idOf } from '../../scene/objects.ts';
import type { Subject } from '../../scene/subject.ts';
import { workloadNamed } from '../../scene/workloads.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import { controllerCloseUp } from './controller.ts';
import type { ControllerCloseUp } from './data.ts';

export const controllerMechanism: Mechanism<ControllerCloseUp> = {
  pictureOf,
  narrate: () => ({ after: () => [], patienceUs: () => 0 }),
};

function pictureOf(subject: Subject) {
  const { entries, language, world } = subject;
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps;
  const [id] = entries.flatMap((entry) => workloadNamed(world, entry) ?? []).map(idOf);
  return controllerCloseUp(state, { ...(id !== undefined && { id }), restsOnCorrection: true }, words);
}
