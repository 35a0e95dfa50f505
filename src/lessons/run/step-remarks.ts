/** The remarks that stand at a step until their cause is gone, and their order. */

export type StepRemark = { readonly markdown: string } & (
  | {
      /** `aside`: on the learner's fix. `shortCut`: a forbidden one was taken. `experiment`: the text is about another cluster than the one on the screen. */
      readonly kind: 'aside' | 'experiment' | 'shortCut';
    }
  | {
      /** The solution does not work from here. The remark ends with the way back. */
      readonly kind: 'setback';
      /** Set if the learner has destroyed something. `goal` is the id of the goal that needs it. */
      readonly loss?: { readonly goal: string | undefined } | undefined;
      /** `undo` does not lead back. */
      readonly needsRestart?: boolean;
    }
);

type Kind = StepRemark['kind'];

const ranks: Readonly<Record<Kind, number>> = { aside: 0, shortCut: 1, setback: 2, experiment: 3 };

/** Remarks of one kind keep their order. A loss replaces the remark on a short cut, because it says the same and names the way back. */
export function orderRemarks(remarks: readonly StepRemark[]): StepRemark[] {
  const hasLoss = remarks.some((remark) => remark.kind === 'setback' && remark.loss !== undefined);
  return remarks.filter(({ kind }) => !hasLoss || kind !== 'shortCut').sort((a, b) => ranks[a.kind] - ranks[b.kind]);
}

/** @returns the Markdown of the step's remarks of this kind */
export function remarksOf(step: { readonly remarks: readonly StepRemark[] } | undefined, kind: Kind): string[] {
  return step?.remarks.flatMap((remark) => (remark.kind === kind ? remark.markdown : [])) ?? [];
}

export function hasRemark(step: Parameters<typeof remarksOf>[0], kind: Kind): boolean {
  return remarksOf(step, kind).length > 0;
}
