import type { Subject } from '../../scene/subject.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import type { SchedulerCloseUp } from './data.ts';
import { schedulerCloseUp } from './scheduler.ts';

export const schedulerMechanism: Mechanism<SchedulerCloseUp> = {
  pictureOf,
  narrate: () => ({ after: () => [], patienceUs: () => 0 }),
};

function pictureOf(subject: Subject) {
  const { language, world } = subject;
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps;
  return schedulerCloseUp(state, {}, words);
}
