/** Checks the values of a KubeSchedulerConfiguration. @source pkg/scheduler/apis/config/validation */
import { at, has, integer, objects, text, texts } from '../../lib/fields.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import {
  aggregateText,
  duplicate,
  type FieldError,
  fieldErrorText,
  forbiddenField,
  invalid,
  notSupported,
  required,
} from '../api/field-error.ts';
import { isQualifiedName } from '../api/names.ts';
import { isParsable } from '../api/pods/node-selector.ts';
import type { NodeSelectorTerm } from '../api/types.ts';
import type { FeatureGates } from './framework.ts';

type Check = (args: unknown, path: string, gates: FeatureGates) => FieldError[];

const STRATEGIES = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'];
const ACTIONS = ['DoNotSchedule', 'ScheduleAnyway'];

/** The error with which kube-scheduler exits before it builds its profiles. */
export function configurationError(given: object, gates: FeatureGates): string | undefined {
  const profiles = objects(given, 'profiles');
  const names = profiles.map((profile) => text(profile, 'schedulerName'));
  const initial = numberOr(1, given, 'podInitialBackoffSeconds');
  const max = numberOr(10, given, 'podMaxBackoffSeconds');
  const parallelism = numberOr(16, given, 'parallelism');
  return errorText([
    ...when(parallelism <= 0, invalid('parallelism', parallelism, 'should be an integer value greater than zero')),
    ...profiles.flatMap((profile, i) => {
      const field = `profiles[${i}].schedulerName`;
      const isUnnamed = names[i] === '' && (profiles.length > 1 || has(profile, 'schedulerName'));
      return [
        ...when(isUnnamed, required(field)),
        ...checkProfile(profile, `profiles[${i}].`, gates),
        // The real message prints the path of the first profile, which has no public fields.
        ...when(names.indexOf(names[i] ?? '') < i, duplicate(field, {})),
      ];
    }),
    ...checkPercentage(given, ''),
    ...when(initial <= 0, invalid('podInitialBackoffSeconds', initial, 'must be greater than 0')),
    ...when(
      max < initial,
      invalid('podMaxBackoffSeconds', max, 'must be greater than or equal to PodInitialBackoffSeconds'),
    ),
  ]);
}

/** NodeResourcesFit alone checks its arguments only when it is built. */
export function fitArgumentsError(args: unknown): string | undefined {
  const names = texts(args, 'ignoredResources').flatMap((name, i) => checkLabelName(name, `ignoredResources[${i}]`));
  const groups = texts(args, 'ignoredResourceGroups').flatMap((group, i) => [
    ...when(
      group.includes('/'),
      invalid(`ignoredResourceGroups[${i}]`, group, "resource group name can't contain '/'"),
    ),
    ...checkLabelName(group, `ignoredResourceGroups[${i}]`),
  ]);
  const strategy = at(args, 'scoringStrategy');
  return errorText([...names, ...groups, ...(strategy ? checkStrategy(strategy, 'scoringStrategy') : [])]);
}

function checkProfile(profile: JsonObject, prefix: string, gates: FeatureGates): FieldError[] {
  const configs = objects(profile, 'pluginConfig');
  const names = configs.map((config) => text(config, 'name'));
  const plugins = names.flatMap((name, i) => {
    const path = `${prefix}pluginConfig[${i}]`;
    const errors = CHECKS.get(name)?.(at(configs[i], 'args'), `${path}.args`, gates) ?? [];
    return [...when(names.indexOf(name) < i, duplicate(path, name)), ...errors];
  });
  return [...checkPercentage(profile, prefix), ...plugins];
}

function checkPercentage(parent: object, prefix: string): FieldError[] {
  const value = integer(parent, 'percentageOfNodesToScore');
  return when(
    value < 0 || value > 100,
    invalid(`${prefix}percentageOfNodesToScore`, value, 'not in valid range [0-100]'),
  );
}

const CHECKS = new Map<string, Check>([
  ['DefaultPreemption', checkPreemption],
  ['InterPodAffinity', (args, path) => checkRange(args, path, 'hardPodAffinityWeight', 100)],
  ['NodeAffinity', checkAffinity],
  ['NodeResourcesBalancedAllocation', checkBalance],
  ['PodTopologySpread', checkSpread],
  ['VolumeBinding', checkVolumeBinding],
]);

function checkPreemption(args: unknown, path: string): FieldError[] {
  const [percentage, absolute] = ['minCandidateNodesPercentage', 'minCandidateNodesAbsolute'];
  const count = numberOr(100, args, absolute);
  const bothZero = (one: string, other: string) =>
    when(
      count === 0 && at(args, percentage) === 0,
      invalid(`${path}.${one}`, 0, `cannot be zero at the same time as ${other}`),
    );
  return [
    ...checkRange(args, path, percentage, 100),
    ...when(count < 0, invalid(`${path}.${absolute}`, count, 'not in valid range [0, inf)')),
    ...bothZero(percentage, absolute),
    ...bothZero(absolute, percentage),
  ];
}

function checkAffinity(args: unknown, path: string): FieldError[] {
  const [must, may] = [
    'requiredDuringSchedulingIgnoredDuringExecution',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ];
  const check = (term: unknown, field: string) =>
    when(
      !isParsable(termOf(term)),
      invalid(`${path}.addedAffinity.${field}`, term, 'has an invalid key, operator or value'),
    );
  return [
    ...objects(args, 'addedAffinity', must, 'nodeSelectorTerms').flatMap((term, i) =>
      check(term, `${must}.nodeSelectorTerms[${i}]`),
    ),
    ...objects(args, 'addedAffinity', may).flatMap((term, i) => check(term['preference'], `${may}[${i}]`)),
  ];
}

function termOf(term: unknown): NodeSelectorTerm {
  const requirements = (field: string) =>
    objects(term, field).map((one) => ({
      key: text(one, 'key'),
      operator: text(one, 'operator'),
      values: texts(one, 'values'),
    }));
  return { matchExpressions: requirements('matchExpressions'), matchFields: requirements('matchFields') };
}

function checkLabelName(name: string, path: string): FieldError[] {
  return isQualifiedName(name).map((complaint) => invalid(path, name, complaint));
}

function checkBalance(args: unknown, path: string): FieldError[] {
  const resources = objects(args, 'resources');
  const names = resources.map((resource) => text(resource, 'name'));
  return names.flatMap((name, i) => {
    const weight = integer(resources[i], 'weight') || 1;
    return [
      ...when(names.indexOf(name) < i, duplicate(`${path}.resources[${i}].name`, name)),
      ...when(weight !== 1, invalid(`${path}.resources[${i}].weight`, weight, 'must be 1')),
    ];
  });
}

function checkSpread(args: unknown, path: string): FieldError[] {
  const type = text(args, 'defaultingType') || 'System';
  const field = `${path}.defaultingType`;
  const constraints = objects(args, 'defaultConstraints');
  const ids = constraints.map((one) => `{${text(one, 'topologyKey')}, ${text(one, 'whenUnsatisfiable')}}`);
  return [
    ...when(type !== 'System' && type !== 'List', notSupported(field, type, ['System', 'List'])),
    ...when(type === 'System' && ids.length > 0, invalid(field, type, 'when .defaultConstraints are not empty')),
    ...ids.flatMap((id, i) => [
      ...checkConstraint(constraints[i], `${path}.defaultConstraints[${i}]`),
      ...when(ids.indexOf(id) < i, duplicate(`${path}.defaultConstraints[${i}]`, id)),
    ]),
  ];
}

function checkConstraint(constraint: unknown, path: string): FieldError[] {
  const [skew, action] = [integer(constraint, 'maxSkew'), text(constraint, 'whenUnsatisfiable')];
  const field = `${path}.whenUnsatisfiable`;
  const key = text(constraint, 'topologyKey');
  const noSelector = 'constraint must not define a selector, as they deduced for each pod';
  return [
    ...when(skew <= 0, invalid(`${path}.maxSkew`, skew, 'not in valid range (0, inf)')),
    ...(key === ''
      ? [required(`${path}.topologyKey`, 'can not be empty')]
      : checkLabelName(key, `${path}.topologyKey`)),
    ...when(
      !ACTIONS.includes(action),
      action === '' ? required(field, 'can not be empty') : notSupported(field, action, ACTIONS),
    ),
    ...when(has(constraint, 'labelSelector'), forbiddenField(`${path}.labelSelector`, noSelector)),
  ];
}

function checkVolumeBinding(args: unknown, path: string, gates: FeatureGates): FieldError[] {
  const shape = objects(args, 'shape');
  if (shape.length === 0) return [];
  if (gates.StorageCapacityScoring) return checkShape(shape, `${path}.shape`);
  const shown = shape.map((point) => ({ Utilization: integer(point, 'utilization'), Score: integer(point, 'score') }));
  const advice = 'unexpected field `shape`, remove it or turn on the feature gate StorageCapacityScoring';
  return [invalid(`${path}.shape`, shown, advice)];
}

function checkStrategy(strategy: unknown, path: string): FieldError[] {
  const type = text(strategy, 'type');
  const weights = objects(strategy, 'resources').flatMap((resource, i) => {
    const weight = integer(resource, 'weight');
    const detail = `resource weight of ${text(resource, 'name')} not in valid range (0, 100]`;
    return when(weight < 0 || weight > 100, invalid(`${path}.resources[${i}].weight`, weight, detail));
  });
  const errors = [...when(!STRATEGIES.includes(type), notSupported(`${path}.type`, type, STRATEGIES)), ...weights];
  const [ratio, field] = [at(strategy, 'requestedToCapacityRatio'), `${path}.requestedToCapacityRatio`];
  if (type !== 'RequestedToCapacityRatio') {
    if (ratio) errors.push(forbiddenField(field, 'must be nil when type is not RequestedToCapacityRatio'));
  } else if (ratio) errors.push(...checkShape(objects(ratio, 'shape'), `${field}.shape`));
  else errors.push(required(field, 'must be specified when type is RequestedToCapacityRatio'));
  return errors;
}

function checkShape(shape: readonly JsonObject[], path: string): FieldError[] {
  if (shape.length === 0) return [required(path, 'at least one point must be specified')];
  const levels = shape.map((point) => integer(point, 'utilization'));
  const late = levels.findIndex((level, i) => level <= (levels[i - 1] ?? -Infinity));
  return [
    ...when(
      late >= 0,
      invalid(`${path}[${late}].utilization`, levels[late], 'values must be sorted in increasing order'),
    ),
    ...shape.flatMap((point, i) => [
      ...checkRange(point, `${path}[${i}]`, 'utilization', 100),
      ...checkRange(point, `${path}[${i}]`, 'score', 10),
    ]),
  ];
}

function checkRange(parent: unknown, path: string, name: string, max: number): FieldError[] {
  const value = integer(parent, name);
  return when(value < 0 || value > max, invalid(`${path}.${name}`, value, `not in valid range [0, ${max}]`));
}

function numberOr(usual: number, parent: unknown, name: string): number {
  const value = at(parent, name);
  return typeof value === 'number' ? value : usual;
}

function when(isWrong: boolean, error: FieldError): FieldError[] {
  return isWrong ? [error] : [];
}

function errorText(errors: readonly FieldError[]): string | undefined {
  return errors.length === 0 ? undefined : aggregateText(errors.map(fieldErrorText));
}
