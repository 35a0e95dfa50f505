import type { Mechanism } from '../slowly/narrator.ts';
import type { Chart } from './chart.ts';
import { chartOf } from './chart-of.ts';
import { ChartNarrator } from './narrator.ts';
import { sourceOf } from './sources.ts';

/** @param name  from the entry `chart/NAME` */
export function chartMechanism(name: string): Mechanism<Chart> {
  return {
    pictureOf({ entries, focus, language, world }) {
      const source = sourceOf(world, name, entries);
      return source && chartOf(source.machine, source.tokens(), language, focus?.stepText);
    },
    narrate(subject, change) {
      const source = sourceOf(subject.world, name, subject.entries);
      return source ? new ChartNarrator(source, subject, change) : { after: () => [], patienceUs: () => 0 };
    },
  };
}
