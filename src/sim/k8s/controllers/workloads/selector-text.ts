/** Label selectors in the messages of events. */
import type { LabelSelector, StringMap } from '../../api/types.ts';

/** Formats a selector as Go prints it. */
export function selectorText(selector: LabelSelector | null | undefined): string {
  if (!selector) return 'nil';
  const labels: StringMap = selector.matchLabels ?? {};
  const entries = Object.keys(labels)
    .sort()
    .map((key) => `${key}: ${labels[key]},`)
    .join('');
  const expressions = (selector.matchExpressions ?? [])
    .map(
      ({ key, operator, values }) =>
        `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${(values ?? []).join(' ')}],},`,
    )
    .join('');
  return `&LabelSelector{MatchLabels:map[string]string{${entries}},MatchExpressions:[]LabelSelectorRequirement{${expressions}},}`;
}
