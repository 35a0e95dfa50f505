import type { Mechanism } from '../slowly/narrator.ts';
import type { Chart } from './chart.ts';
import { chartOf } from './chart-of.ts';

/** @param name  from the entry `chart/NAME` */
export function chartMechanism(name: string): Mechanism<Chart> {
  return {
    pictureOf: ({ focus, language, world }) => chartOf(world, name, language, focus?.stepText ?? ''),
    narrate: () => ({ after: () => [], patienceUs: () => 0 }),
  };
}
