/**
 * Validates the CEL expressions that select devices.
 * @source pkg/apis/resource/validation/validation.go, staging/src/k8s.io/dynamic-resource-allocation/cel/compile.go
 */
import { compileCel, estimateCost } from '../../cel/cel.lazy.ts';
import { BOOL, type CelType, celType, DYN, STRING, typeText } from '../../cel/cel-types.ts';
import { BIND } from '../../cel/cel-words.ts';
import { type FieldError, forbiddenField, invalid, required, tooLong, tooMany } from '../../field-error.ts';

export interface DeviceSelector {
  readonly cel?: { readonly expression?: string };
}

const MAX_SELECTORS = 32;
const MAX_LENGTH = 10_240;
const MAX_COST = 1_000_000;

const sized = (type: CelType, maxSize: number): CelType => ({ ...type, maxSize });
const byName = (value: CelType) => sized(celType('map', sized(STRING, 32), value), 32);
const byDomain = (names: CelType) => sized(celType('map', sized(STRING, 63), names), 32);

const FIELDS = {
  driver: sized(STRING, 63),
  allowMultipleAllocations: sized(BOOL, 1),
  attributes: byDomain({ ...byName(sized(DYN, 64)), hasSizedFields: true }),
  capacity: byDomain(byName(celType('quantity'))),
};
const DEVICE = {
  ...celType('object'),
  object: { path: 'kubernetes.DRADevice', fields: new Map(Object.entries(FIELDS)) },
};
const DECLARED = new Map(Object.entries({ device: DEVICE, [BIND]: DYN }));

export function validateSelectors(selectors: readonly DeviceSelector[] = [], field: string): readonly FieldError[] {
  if (selectors.length > MAX_SELECTORS) return [tooMany(field, selectors.length, MAX_SELECTORS)];
  return selectors.flatMap(({ cel }, i) =>
    cel === undefined
      ? [required(`${field}[${i}].cel`)]
      : validateExpression(cel.expression ?? '', `${field}[${i}].cel.expression`),
  );
}

function validateExpression(expression: string, field: string): FieldError[] {
  if (expression.length > MAX_LENGTH) return [tooLong(field, MAX_LENGTH)];
  const compiled = compileCel(expression, DECLARED);
  if (typeof compiled === 'string') return [invalid(field, expression, compiled)];
  // The type of an attribute is unknown, which is not the same as `dyn(…)`.
  const { type, tree } = compiled;
  const isUnknown = type.name === DYN.name && !(tree.kind === 'call' && tree.name === 'dyn');
  if (type.name !== BOOL.name && !isUnknown)
    return [invalid(field, expression, `must evaluate to bool or the unknown type, not ${typeText(type)}`)];
  return estimateCost(compiled, DEVICE) > MAX_COST ? [forbiddenField(field, 'too complex, exceeds cost limit')] : [];
}
