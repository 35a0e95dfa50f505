/**
 * Defaults and validation of admission policies (CEL) and their bindings.
 * @source pkg/apis/admissionregistration/v1/defaults.go, pkg/apis/admissionregistration/validation/validation.go
 */

import { record } from '../../../lib/fields.ts';
import { mapSame, withFields } from '../../../lib/map-same.ts';
import { celError, compileCel } from '../cel/cel.lazy.ts';
import {
  admissionVariables,
  type Declared,
  withPatchTypes,
  withVariable,
  withVariables,
} from '../cel/cel-admission.ts';
import { DYN, isDynamic, typeText } from '../cel/cel-types.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notSupported,
  required,
  validateChoice,
} from '../field-error.ts';
import { JsonPathError, parseJsonPath } from '../json-path/json-path.ts';
import { pushComplaints, validateLabelSelector } from '../metadata.ts';
import { isDns1035Label, isDnsSubdomain, isPathSegmentName, isQualifiedName } from '../names.ts';
import type { KubeObject, LabelSelector } from '../types.ts';
import { type AdmissionRule, validateAdmissionRule } from './admission-rule.ts';
import { validateCount, validateRequired, validateStandardConditions, validateUnique } from './common-validation.ts';
import { itemsIn, textIn } from './fields.ts';
import { internalObject } from './internal-form.ts';

type NamedRule = AdmissionRule & { readonly resourceNames?: readonly string[] };

export interface MatchResources {
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly resourceRules?: readonly NamedRule[] | undefined;
  readonly excludeResourceRules?: readonly NamedRule[] | undefined;
  readonly matchPolicy?: string;
}

export interface AdmissionPolicy extends KubeObject {
  readonly spec?: {
    readonly paramKind?: { readonly apiVersion?: string; readonly kind?: string };
    readonly matchConstraints?: MatchResources;
    readonly failurePolicy?: string;
    readonly validations?: readonly Validation[];
    readonly matchConditions?: readonly NamedExpression[];
    readonly variables?: readonly NamedExpression[];
    readonly auditAnnotations?: readonly { readonly key?: string; readonly valueExpression?: string }[];
    readonly mutations?: readonly Mutation[];
    readonly reinvocationPolicy?: string;
  };
  readonly status?: { readonly observedGeneration?: number };
}

type Spec = NonNullable<AdmissionPolicy['spec']>;

export interface NamedExpression {
  readonly name?: string;
  readonly expression?: string;
}

export interface Validation {
  readonly expression?: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
}

export interface Mutation {
  readonly patchType?: string;
  readonly applyConfiguration?: { readonly expression?: string };
  readonly jsonPatch?: { readonly expression?: string };
}

export interface AdmissionPolicyBinding extends KubeObject {
  readonly spec?: {
    readonly policyName?: string;
    readonly paramRef?: ParamRef;
    readonly matchResources?: MatchResources;
    readonly validationActions?: readonly string[];
  };
}

interface ParamRef {
  readonly name?: string;
  readonly namespace?: string;
  readonly selector?: LabelSelector;
  readonly parameterNotFoundAction?: string;
}

const EVERYTHING: LabelSelector = Object.freeze({});
const MUTABLE_OPERATIONS = ['*', 'CONNECT', 'CREATE', 'UPDATE'];
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];
const ACTIONS = ['Audit', 'Deny', 'Warn'];
const RESERVED =
  /^(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;
const MAX_CONDITIONS = 64;
const MAX_AUDIT_ANNOTATIONS = 20;
const MAX_AUDIT_EXPRESSION_BYTES = 5 * 1_024;

export function defaultPolicy(policy: AdmissionPolicy): AdmissionPolicy {
  const { spec } = policy;
  if (spec === undefined) return policy;
  const { matchConstraints, failurePolicy = 'Fail' } = spec;
  const completed = matchConstraints && { matchConstraints: defaultMatch(matchConstraints) };
  return withFields(policy, { spec: withFields(spec, { failurePolicy, ...completed }) });
}

export function defaultBinding(binding: AdmissionPolicyBinding): AdmissionPolicyBinding {
  const { spec } = binding;
  if (spec?.matchResources === undefined) return binding;
  return withFields(binding, { spec: withFields(spec, { matchResources: defaultMatch(spec.matchResources) }) });
}

function defaultMatch(match: MatchResources): MatchResources {
  const { matchPolicy = 'Equivalent', namespaceSelector = EVERYTHING, objectSelector = EVERYTHING } = match;
  const scoped = (rules: readonly NamedRule[] | undefined) =>
    rules && mapSame(rules, (rule) => withFields(rule, { scope: rule.scope ?? '*' }));
  const [resourceRules, excludeResourceRules] = [scoped(match.resourceRules), scoped(match.excludeResourceRules)];
  return withFields(match, { matchPolicy, namespaceSelector, objectSelector, resourceRules, excludeResourceRules });
}

export function validateValidatingPolicy({ metadata, spec = {} }: AdmissionPolicy): readonly FieldError[] {
  const errors = validateCommon(spec);
  const { validations = [], auditAnnotations = [] } = spec;
  if (validations.length === 0 && auditAnnotations.length === 0) {
    const detail = 'validations or auditAnnotations must contain at least one item';
    errors.push(required('spec.validations', detail), required('spec.auditAnnotations', detail));
  }
  const known = validateVariables(errors, spec.variables, admissionVariables(spec.paramKind !== undefined));
  const forMessages = new Map([...known].filter(([name]) => !name.startsWith('authorizer')));
  validations.forEach(({ expression = '', message = '', messageExpression = '', reason }, i) => {
    const field = `spec.validations[${i}]`;
    validateExpression(errors, expression, `${field}.expression`, known, ['bool']);
    if (messageExpression !== '' && messageExpression.trim() === '')
      errors.push(invalid(`${field}.messageExpression`, messageExpression, 'must be non-empty if specified'));
    else if (messageExpression !== '') {
      validateExpression(errors, messageExpression, `${field}.messageExpression`, forMessages, ['string']);
    }
    if (message !== '' && message.trim() === '')
      errors.push(invalid(`${field}.message`, message, 'must be non-empty if specified'));
    else if (/[\r\n]/.test(message.trim()))
      errors.push(invalid(`${field}.message`, message, 'must not contain line breaks'));
    if (reason !== undefined && !REASONS.includes(reason)) {
      errors.push(notSupported(`${field}.reason`, reason, REASONS));
    }
  });
  validateAuditAnnotations(errors, auditAnnotations, metadata.name, known);
  return errors;
}

function validateAuditAnnotations(
  errors: FieldError[],
  auditAnnotations: NonNullable<Spec['auditAnnotations']>,
  policy: string,
  known: Declared,
): void {
  if (auditAnnotations.length > MAX_AUDIT_ANNOTATIONS) {
    const shown = auditAnnotations.map((each) => internalObject('admissionregistration.AuditAnnotation', each));
    errors.push(
      invalid('spec.auditAnnotations', shown, `must not have more than ${MAX_AUDIT_ANNOTATIONS} auditAnnotations`),
    );
  }
  auditAnnotations.forEach(({ key = '', valueExpression = '' }, i) => {
    const field = `spec.auditAnnotations[${i}]`;
    const name = `${policy}/${key}`;
    pushComplaints(errors, `${field}.key`, name, isQualifiedName(name));
    const place = `${field}.valueExpression`;
    if (auditAnnotations.findIndex((other) => other.key === key) < i) errors.push(duplicate(`${field}.key`, key));
    if (valueExpression.trim().length > MAX_AUDIT_EXPRESSION_BYTES)
      errors.push(required(place, `must not exceed ${MAX_AUDIT_EXPRESSION_BYTES} bytes in length`));
    else
      validateExpression(errors, valueExpression, place, known, ['string', 'null'], 'valueExpression is not specified');
  });
}

/** @returns what the policy's other expressions can use */
function validateVariables(errors: FieldError[], variables: Spec['variables'], given: Declared): Declared {
  let known = variables === undefined ? given : withVariables(given, {});
  variables?.forEach(({ name = '', expression = '' }, i) => {
    if (name.trim() === '') errors.push(required(`spec.variables[${i}].name`, 'name is not specified'));
    else if (!/^[_a-zA-Z]\w*$/.test(name) || RESERVED.test(name)) {
      errors.push(invalid(`spec.variables[${i}].name`, name, 'must be a valid CEL identifier'));
    }
    validateExpression(errors, expression, `spec.variables[${i}].expression`, known);
    if (expression.trim() === '') return;
    const compiled = compileCel(expression, known);
    known = withVariable(known, name, typeof compiled === 'string' ? DYN : compiled.type);
  });
  return known;
}

function validateExpression(
  errors: FieldError[],
  expression: string,
  field: string,
  known: Declared,
  wanted: readonly string[] = [],
  missing = 'expression is not specified',
): void {
  const problem = expression.trim() === '' ? undefined : celError(expression, known, wanted);
  if (expression.trim() === '') errors.push(required(field, missing));
  else if (problem !== undefined) errors.push(invalid(field, expression, problem));
}

/** Validates matchConditions, which decide whether a policy or webhook runs for a request. */
export function validateMatchConditions(
  errors: FieldError[],
  conditions: readonly NamedExpression[],
  field: string,
  hasParams = false,
): void {
  const known = admissionVariables(hasParams);
  validateCount(errors, conditions, MAX_CONDITIONS, field);
  conditions.forEach(({ name = '', expression = '' }, i) => {
    validateExpression(errors, expression.trim(), `${field}[${i}].expression`, known, ['bool'], '');
    if (name === '') errors.push(required(`${field}[${i}].name`));
    else pushComplaints(errors, `${field}[${i}].name`, name, isQualifiedName(name));
    if (name !== '' && conditions.findIndex((other) => other.name === name) < i)
      errors.push(duplicate(`${field}[${i}].name`, name));
  });
}

export function validateMutatingPolicy({ spec = {} }: AdmissionPolicy): readonly FieldError[] {
  const errors = validateCommon(spec);
  validateOperations(errors, spec.matchConstraints, 'spec.matchConstraints');
  if ((spec.mutations?.length ?? 0) === 0)
    errors.push(required('spec.mutations', 'mutations must contain at least one item'));
  const known = validateVariables(
    errors,
    spec.variables,
    withPatchTypes(admissionVariables(spec.paramKind !== undefined)),
  );
  spec.mutations?.forEach((mutation, i) => {
    validateMutation(errors, mutation, `spec.mutations[${i}]`, known);
  });
  validateChoice(errors, spec.reinvocationPolicy, ['IfNeeded', 'Never'], 'spec.reinvocationPolicy');
  return errors;
}

function validateCommon(spec: Spec): FieldError[] {
  const errors: FieldError[] = [];
  const { failurePolicy, paramKind, matchConstraints } = spec;
  if (failurePolicy !== undefined && !['Fail', 'Ignore'].includes(failurePolicy))
    errors.push(notSupported('spec.failurePolicy', failurePolicy, ['Fail', 'Ignore']));
  if (paramKind !== undefined) {
    const { apiVersion = '', kind = '' } = paramKind;
    validateApiVersion(errors, apiVersion, 'spec.paramKind.apiVersion');
    const wrong = isDns1035Label(kind.toLowerCase());
    if (kind === '') errors.push(required('spec.paramKind.kind'));
    else if (wrong.length > 0) {
      const detail = `may have mixed case, but should otherwise match: ${wrong.join(',')}`;
      errors.push(invalid('spec.paramKind.kind', kind, detail));
    }
  }
  if (matchConstraints === undefined) errors.push(required('spec.matchConstraints'));
  else {
    validateMatch(errors, matchConstraints, 'spec.matchConstraints');
    if ((matchConstraints.resourceRules?.length ?? 0) === 0)
      errors.push(required('spec.matchConstraints.resourceRules'));
  }
  validateMatchConditions(errors, spec.matchConditions ?? [], 'spec.matchConditions', paramKind !== undefined);
  return errors;
}

function validateApiVersion(errors: FieldError[], apiVersion: string, field: string): void {
  const [version = '', group = '', ...more] = apiVersion.split('/').reverse();
  const check = (part: string, complaints: readonly string[]) => {
    if (complaints.length > 0) errors.push(invalid(field, part, complaints.join(',')));
  };
  if (apiVersion === '') errors.push(required(field));
  else if (more.length > 0) errors.push(invalid(field, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  else {
    if (group !== '') check(group, isDnsSubdomain(group));
    if (version === '') errors.push(invalid(field, apiVersion, 'version must be specified'));
    else check(version, isDns1035Label(version));
  }
}

export function validatePolicyStatus({ status }: AdmissionPolicy): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { typeChecking, conditions } = record(status);
  itemsIn(record(typeChecking)['expressionWarnings']).forEach((warning, i) => {
    const at = `status.typeChecking.expressionWarnings[${i}]`;
    if (!warning['warning']) errors.push(required(`${at}.warning`));
    validateRequired(errors, textIn(warning['fieldRef']).trim(), `${at}.fieldRef`, isJsonPath);
  });
  validateStandardConditions(errors, conditions);
  return errors;
}

function isJsonPath(path: string): readonly string[] {
  try {
    parseJsonPath(`{${path}}`);
    return [];
  } catch (error) {
    if (error instanceof JsonPathError) return [`invalid JSONPath: ${error.message}`];
    throw error;
  }
}

function validateMutation(errors: FieldError[], mutation: Mutation, field: string, known: Declared): void {
  const { patchType = '' } = mutation;
  if (patchType === '') errors.push(required(`${field}.patchType`));
  else if (patchType !== 'JSONPatch' && patchType !== 'ApplyConfiguration')
    errors.push(notSupported(`${field}.patchType`, patchType, ['ApplyConfiguration', 'JSONPatch']));
  else {
    const [wanted, other] =
      patchType === 'JSONPatch'
        ? (['jsonPatch', 'applyConfiguration'] as const)
        : (['applyConfiguration', 'jsonPatch'] as const);
    if (mutation[wanted] === undefined)
      errors.push(required(`${field}.${wanted}`, `must be specified when patchType is ${patchType}`));
    else
      validatePatch(
        errors,
        mutation[wanted].expression?.trim() ?? '',
        `${field}.${wanted}.expression`,
        known,
        patchType,
      );
    if (mutation[other] !== undefined)
      errors.push(invalid(`${field}.${other}`, `{${other}}`, `must not be specified when patchType is ${patchType}`));
  }
}

/** The type checker takes `Object{…}` and `JSONPatch{…}` for `dyn`, so it refuses only what is surely something else. */
function validatePatch(
  errors: FieldError[],
  expression: string,
  field: string,
  known: Declared,
  patchType: string,
): void {
  validateExpression(errors, expression, field, known, [], '');
  const compiled = compileCel(expression, known);
  if (typeof compiled === 'string') return;
  const { type } = compiled;
  const isList = patchType === 'JSONPatch';
  if (isDynamic(type) || (isList && type.name === 'list' && type.params.every(isDynamic))) return;
  errors.push(
    invalid(field, expression, `must evaluate to ${isList ? 'list(JSONPatch)' : 'Object'} but got ${typeText(type)}`),
  );
}

/** @param validating  for a ValidatingAdmissionPolicyBinding, which also has validationActions */
export function validateBinding({ spec = {} }: AdmissionPolicyBinding, validating: boolean): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { policyName = '', paramRef, matchResources, validationActions = [] } = spec;
  if (policyName === '') errors.push(required('spec.policyName'));
  else pushComplaints(errors, 'spec.policyName', policyName, isDnsSubdomain(policyName));
  if (paramRef !== undefined) validateParamRef(errors, paramRef);
  if (matchResources !== undefined) validateMatch(errors, matchResources, 'spec.matchResources');
  if (!validating) {
    validateOperations(errors, matchResources, 'spec.matchResources');
    return errors;
  }
  validationActions.forEach((action, i) => {
    const field = `spec.validationActions[${i}]`;
    if (!ACTIONS.includes(action)) errors.push(notSupported(field, action, ACTIONS));
    if (validationActions.indexOf(action) < i) errors.push(duplicate(field, action));
  });
  if (validationActions.includes('Deny') && validationActions.includes('Warn')) {
    const detail =
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
    errors.push(invalid('spec.validationActions', validationActions, detail));
  }
  return errors;
}

function validateParamRef(errors: FieldError[], paramRef: ParamRef): void {
  const { name = '', selector, parameterNotFoundAction = '' } = paramRef;
  const exclusive = 'name and selector are mutually exclusive';
  if (name !== '') {
    pushComplaints(errors, 'spec.paramRef.name', name, isPathSegmentName(name));
    if (selector !== undefined) errors.push(forbiddenField('spec.paramRef.name', exclusive));
  }
  validateLabelSelector(errors, selector, 'spec.paramRef.selector');
  if (name !== '' && selector !== undefined) errors.push(forbiddenField('spec.paramRef.selector', exclusive));
  if (name === '' && selector === undefined)
    errors.push(required('spec.paramRef', 'one of name or selector must be specified'));
  validateChoice(errors, parameterNotFoundAction, ['Deny', 'Allow'], 'spec.paramRef.parameterNotFoundAction');
}

function validateMatch(errors: FieldError[], match: MatchResources, field: string): void {
  const { matchPolicy = 'Equivalent', namespaceSelector, objectSelector } = match;
  if (!['Equivalent', 'Exact'].includes(matchPolicy))
    errors.push(notSupported(`${field}.matchPolicy`, matchPolicy, ['Equivalent', 'Exact']));
  validateLabelSelector(errors, namespaceSelector, `${field}.namespaceSelector`);
  validateLabelSelector(errors, objectSelector, `${field}.objectSelector`);
  for (const list of ['resourceRules', 'excludeResourceRules'] as const) {
    match[list]?.forEach((rule, i) => {
      const at = (j: number) => `${field}.${list}[${i}].resourceNames[${j}]`;
      for (const [j, name] of (rule.resourceNames ?? []).entries())
        pushComplaints(errors, at(j), name, isPathSegmentName(name));
      validateUnique(errors, rule.resourceNames ?? [], at);
      validateAdmissionRule(errors, rule, `${field}.${list}[${i}]`);
    });
  }
}

/** Mutating policies only support operations that write an object. */
function validateOperations(errors: FieldError[], match: MatchResources | undefined, field: string): void {
  for (const { operations = [] } of match?.resourceRules ?? []) {
    for (const operation of operations) {
      if (!MUTABLE_OPERATIONS.includes(operation))
        errors.push(notSupported(`${field}.resourceRules.operations`, operation, MUTABLE_OPERATIONS));
    }
  }
}
