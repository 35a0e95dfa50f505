/** The shell's output below its rule. The height counts the rule. */
import { useTutor } from '../../hooks/use-model.ts';
import { type BandEdge, outputPaneRows } from '../../work/output-pane.ts';
import { Lines, textsOf } from '../lines.tsx';

export function Output({ height, ...edge }: BandEdge & { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(outputPaneRows(model, height, edge)))} />;
}
