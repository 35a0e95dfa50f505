/** The open page of the step's text. */
import { useTutor } from '../../hooks/use-model.ts';
import { pageIn } from '../../work/folded-page.ts';
import { Lines, textsOf } from '../lines.tsx';

export function StepText({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(pageIn(model, height)))} />;
}
