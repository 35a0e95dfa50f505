/** What to do now, below its rule. The height counts the rule, which is the first row to go. */
import { useTutor } from '../../hooks/use-model.ts';
import type { Shape } from '../../work/layout.ts';
import { toDoRows } from '../../work/to-do.ts';
import { Lines, textsOf } from '../lines.tsx';

export function ToDo({ height, shape }: { readonly height: number; readonly shape: Shape }) {
  return <Lines lines={useTutor((model) => textsOf(toDoRows(model, shape).slice(-height)))} />;
}
