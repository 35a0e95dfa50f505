/** The remarks of a step's view, by their kind. */
import { remarksOf, type StepRemark } from '../../../../../src/lessons/run/step-remarks.ts';

/** @returns the field of a view that has this one remark */
export const remarked = (kind: StepRemark['kind'], markdown: string) => ({ remarks: [{ kind, markdown }] });

export function byKind<View extends { readonly remarks: readonly StepRemark[] }>(view: View) {
  const [[shortCut], [setback], [experiment]] = [
    remarksOf(view, 'shortCut'),
    remarksOf(view, 'setback'),
    remarksOf(view, 'experiment'),
  ];
  return { ...view, asides: remarksOf(view, 'aside'), shortCut, setback, experiment };
}
