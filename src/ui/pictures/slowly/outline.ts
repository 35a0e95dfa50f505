/** The outline of a story is for a learner of the first steps, who knows the control plane, nodes, pods and Services, but no component. */
import type { Hop } from './hops.ts';

const BETWEEN_COMPONENTS: readonly Hop['kind'][] = [
  'stored',
  'scaled',
  'phase',
  'pulling',
  'ready',
  'rules',
  'removed',
];

/** The last hop shows the outcome, so a visitor must have had the time to send a request. */
const aftermathUs = 3_000_000;

/** A hop that is left out only moves the moment of the hop before it. New pods get their nodes in the hop that creates them. */
export function outlineOf(hops: readonly Hop[]): Hop[] {
  const outline: Hop[] = [];
  for (const hop of hops) {
    const last = outline.at(-1);
    if (last && BETWEEN_COMPONENTS.includes(hop.kind)) outline.splice(-1, 1, { ...last, atUs: hop.atUs });
    else if (last && bindsAllOf(hop, last)) outline.splice(-1, 1, { ...hop, facts: [...last.facts, ...hop.facts] });
    else outline.push(hop);
  }
  return outline.map((hop) => (hop === outline.at(-1) ? { ...hop, atUs: hop.atUs + aftermathUs } : hop));
}

function bindsAllOf(hop: Hop, before: Hop): boolean {
  const isBound = (name: string) => hop.facts.some(({ subject }) => subject.name === name);
  return (
    hop.kind === 'bound' && before.kind === 'created' && before.facts.every(({ subject }) => isBound(subject.name))
  );
}
