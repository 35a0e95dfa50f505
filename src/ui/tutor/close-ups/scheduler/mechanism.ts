import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import type { SchedulerCloseUp } from './data.ts';
import { SchedulerNarrator } from './narrator.ts';
import { namedPods } from './pods.ts';
import { schedulerCloseUp } from './scheduler.ts';

export const schedulerMechanism: Mechanism<SchedulerCloseUp> = {
  pictureOf: (subject) =>
    schedulerCloseUp(
      subject.world.kernel.state,
      { among: namedPods(subject) },
      textFor(subject.language).xray.closeUps,
    ),
  narrate: (subject, change) =>
    new SchedulerNarrator(subject, change, textFor(subject.language).xray.closeUps.scheduler),
};
