/**
 * Validation of access reviews.
 * @source pkg/apis/authorization/validation/validation.go
 */

import { list, record } from '../../../lib/fields.ts';
import type { FieldError } from '../field-error.ts';
import { invalid, required } from '../field-error.ts';
import { validateRequirement } from '../metadata.ts';
import type { KubeObject } from '../types.ts';
import type { Fields } from './fields.ts';
import { itemsIn, textIn, textsIn } from './fields.ts';
import { internalObject } from './internal-form.ts';

export function validateAccessReview({ kind, metadata, spec }: KubeObject, namespace: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { resourceAttributes, nonResourceAttributes, user, groups } = record(spec);
  const shownUrl = internalObject('authorization.NonResourceAttributes', nonResourceAttributes);
  const refuseUrl = (detail: string) => errors.push(invalid('spec.nonResourceAttributes', shownUrl, detail));
  if (!resourceAttributes === !nonResourceAttributes)
    errors.push(
      invalid('spec', shownUrl, 'exactly one of nonResourceAttributes or resourceAttributes must be specified'),
    );
  if (!kind.startsWith('Self') && !user && list(groups).length === 0)
    errors.push(invalid('spec.user', '', 'at least one of user or group must be specified'));
  const attributes = record(resourceAttributes);
  for (const name of SELECTORS) if (attributes[name]) validateSelector(errors, record(attributes[name]), name);
  const isLocal = kind.startsWith('Local');
  const { name, generateName, labels, annotations, ownerReferences, finalizers, generation, resourceVersion } =
    metadata;
  if (name || generateName || labels || annotations || ownerReferences || finalizers || generation || resourceVersion)
    errors.push(invalid('metadata', metadata, isLocal ? 'must be empty except for namespace' : 'must be empty'));
  if (!isLocal) return errors;
  const asked = textIn(attributes['namespace']);
  if (resourceAttributes && asked !== namespace)
    errors.push(invalid('spec.resourceAttributes.namespace', asked, 'must match metadata.namespace'));
  if (nonResourceAttributes) refuseUrl('disallowed on this kind of request');
  return errors;
}

const SELECTORS = ['fieldSelector', 'labelSelector'];

function validateSelector(errors: FieldError[], { rawSelector, requirements }: Fields, name: string): void {
  const field = `spec.resourceAttributes.${name}`;
  if (rawSelector && requirements)
    errors.push(invalid(`${field}.rawSelector`, rawSelector, 'may not specified at the same time as requirements'));
  if (!rawSelector && !requirements)
    errors.push(
      required(`${field}.requirements`, `when ${field} is specified, requirements or rawSelector is required`),
    );
  itemsIn(requirements).forEach((given, i) => {
    const requirement = {
      key: textIn(given['key']),
      operator: textIn(given['operator']),
      values: textsIn(given['values']),
    };
    const at = `${field}.requirements[${i}]`;
    if (name === 'fieldSelector' && requirement.key === '') errors.push(required(`${at}.key`, 'must be specified'));
    const own: FieldError[] = [];
    validateRequirement(own, requirement, at);
    // A newer client may know more operators. The keys and values of fields are not labels.
    errors.push(
      ...own.filter((error) =>
        name === 'fieldSelector' ? error.field === `${at}.values` : error.field !== `${at}.operator`,
      ),
    );
  });
}
