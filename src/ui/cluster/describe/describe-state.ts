/** The state of a component or a machine, in a word or two. */
import type { Language } from '../../../sim/lib/language.ts';
import type { NodeView, PartView } from '../parts-view.ts';
import { machineWords } from './machine-words.ts';

export function describePart({ chartState, state }: PartView, language: Language): string {
  const { chartStates, parts } = machineWords[language];
  return chartState === undefined ? parts[state] : (chartStates[chartState] ?? chartState);
}

export function describeNode({ state }: Pick<NodeView, 'state'>, language: Language): string {
  return machineWords[language].nodes[state] ?? state;
}
