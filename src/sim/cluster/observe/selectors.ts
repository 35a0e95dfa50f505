/** A second, plain matching of selectors. The invariants use it, because a bug in the components' matching would otherwise hide itself. */
import { parseFieldSelector } from '../../k8s/api/field-selector.ts';
import type { Kind } from '../../k8s/api/kind.ts';
import { parseSelector } from '../../k8s/api/selector.ts';
import type { KubeObject, LabelSelector, StringMap } from '../../k8s/api/types.ts';
import type { Informer } from '../../k8s/client/informer.ts';

export function selectsLabels({ matchLabels, matchExpressions }: LabelSelector, labels: StringMap = {}): boolean {
  return (
    Object.entries(matchLabels ?? {}).every(([key, value]) => labels[key] === value) &&
    (matchExpressions ?? []).every(({ key, operator, values }) => holds(labels[key], operator, values ?? []))
  );
}

/** @returns whether an object passes the label selector and the field selector of the informer */
export function selectedBy(
  { query, extraQuery }: Pick<Informer, 'query' | 'extraQuery'>,
  kind: Kind,
): (object: KubeObject) => boolean {
  const labels = parseSelector(query['labelSelector'] ?? '');
  const fields = parseFieldSelector(extraQuery['fieldSelector'] ?? query['fieldSelector'] ?? '');
  const requirements = labels.ok ? labels.selector.requirements : [];
  const terms = fields.ok ? fields.selector : [];
  return (object) =>
    requirements.every(({ key, operator, values }) => holds(object.metadata.labels?.[key], operator, values)) &&
    terms.every(({ field, equal, value }) => ((kind.selectableFields(object)[field] ?? '') === value) === equal);
}

/** @param operator  of a LabelSelector, or of a selector's text */
function holds(label: string | undefined, operator: string, values: readonly string[]): boolean {
  const isListed = label !== undefined && values.includes(label);
  switch (operator) {
    case 'Exists':
    case 'exists':
      return label !== undefined;
    case 'DoesNotExist':
    case '!':
      return label === undefined;
    case 'NotIn':
    case 'notin':
    case '!=':
      return !isListed;
    case '>':
      return Number(label) > Number(values[0]);
    case '<':
      return Number(label) < Number(values[0]);
    default:
      return isListed;
  }
}
