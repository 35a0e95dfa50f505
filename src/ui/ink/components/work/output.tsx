/** The shell's output below its rule. The height counts the rule. */
import { useTutor } from '../../hooks/use-model.ts';
import { outputPaneRows } from '../../work/output-pane.ts';
import { Lines, textsOf } from '../lines.tsx';

export function Output({ height, isDivided = false }: { readonly height: number; readonly isDivided?: boolean }) {
  return <Lines lines={useTutor((model) => textsOf(outputPaneRows(model, height, isDivided)))} />;
}
