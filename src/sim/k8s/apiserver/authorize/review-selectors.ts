/**
 * The selectors in an access review. Only the Node authorizer looks at one, the field selector.
 * @source pkg/registry/authorization/util/helpers.go
 */
import { objects, text, texts } from '../../../lib/fields.ts';
import { type FieldSelector, parseFieldSelector } from '../../api/field-selector.ts';
import { parseSelector } from '../../api/selector.ts';

/** The terms of the field selector. What cannot be parsed is ignored, and named in `problems`. */
export function reviewedFields(attributes: unknown): { readonly fields: FieldSelector; readonly problems: string[] } {
  const requirements = objects(attributes, 'fieldSelector', 'requirements');
  const terms = requirements.flatMap((requirement) => {
    const [operator, [value, ...more]] = [text(requirement, 'operator'), texts(requirement, 'values')];
    const isTerm = value !== undefined && more.length === 0 && (operator === 'In' || operator === 'NotIn');
    return isTerm ? { field: text(requirement, 'key'), equal: operator === 'In', value } : [];
  });
  const raw = parseFieldSelector(text(attributes, 'fieldSelector', 'rawSelector'));
  const problems: string[] = [];
  if (!raw.ok || terms.length < requirements.length)
    problems.push(`fieldSelector ${terms.length > 0 ? 'partially ' : ''}ignored`);
  const labels = objects(attributes, 'labelSelector', 'requirements');
  const known = labels.filter((label) => /^(In|NotIn|Exists|DoesNotExist)$/.test(text(label, 'operator')));
  if (!parseSelector(text(attributes, 'labelSelector', 'rawSelector')).ok || known.length < labels.length)
    problems.push(`labelSelector ${known.length > 0 ? 'partially ' : ''}ignored`);
  return {
    fields: raw.ok ? [...raw.selector, ...terms] : terms,
    problems: problems.map((problem) => `spec.resourceAttributes.${problem} due to parse error`),
  };
}
