/** The line in which the learner types. */
import { useTutor } from '../../hooks/use-model.ts';
import { inputRows } from '../../work/work-layout.ts';
import { Lines, textsOf } from '../lines.tsx';

export function Prompt({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(inputRows(model, height)))} />;
}
