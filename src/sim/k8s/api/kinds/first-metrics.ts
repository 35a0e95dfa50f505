/**
 * Converts the metrics of an autoscaler to and from the flat form that the annotations of autoscaling/v1 hold.
 * @source pkg/apis/autoscaling/v1/conversion.go
 */

import { record } from '../../../lib/fields.ts';
import { type Fields, itemsIn } from '../validation/fields.ts';

/** `target` in the spec, `current` in the status. */
type Side = 'target' | 'current';

const SOURCES = ['object', 'pods', 'resource', 'containerResource', 'external'];

/** Each flat field in Go's order, with its path in v2. `!` marks a quantity that is 0 when it is absent. */
function flatFields(source: string, side: Side): readonly (readonly [flat: string, path: string])[] {
  const always = side === 'current' ? '!' : '';
  const [value, average] = [`${side}.value`, `${side}.averageValue`];
  const name = ['metricName', 'metric.name'] as const;
  const selector = ['selector', 'metric.selector'] as const;
  switch (source) {
    case 'object':
      return [['target', 'describedObject'], name, [`${side}Value`, `${value}!`], selector, ['averageValue', average]];
    case 'pods':
      return [name, [`${side}AverageValue`, `${average}!`], selector];
    case 'external':
      return [
        name,
        ['metricSelector', 'metric.selector'],
        [`${side}Value`, value + always],
        [`${side}AverageValue`, average],
      ];
    default:
      return [
        ['name', 'name'],
        [`${side}AverageUtilization`, `${side}.averageUtilization`],
        [`${side}AverageValue`, average + always],
        ['container', 'container'],
      ];
  }
}

const stepsOf = (path: string) => path.replace('!', '').split('.');

function convert(metrics: unknown, each: (source: string, given: Fields) => Fields): readonly Fields[] {
  return itemsIn(metrics).map((metric) => ({
    type: metric['type'] ?? '',
    ...Object.fromEntries(
      SOURCES.filter((source) => metric[source]).map((source) => [source, each(source, record(metric[source]))]),
    ),
  }));
}

export function flatMetrics(metrics: unknown, side: Side): string {
  const flatten = (source: string, given: Fields) =>
    Object.fromEntries(
      flatFields(source, side).map(([flat, path]) => [
        flat,
        stepsOf(path).reduce<unknown>((value, step) => record(value)[step], given) ??
          (path.endsWith('!') ? '0' : undefined),
      ]),
    );
  return JSON.stringify(convert(metrics, flatten));
}

export function nestedMetrics(metrics: unknown, side: Side): readonly Fields[] {
  return convert(metrics, (source, given) => {
    const nested: Record<string, unknown> = { [side]: side === 'target' ? { type: targetType(source, given) } : {} };
    for (const [flat, path] of flatFields(source, side)) {
      const [outer = '', inner] = stepsOf(path);
      const value = given[flat];
      const isUnset = flat === 'targetValue' && value === '0' && given['averageValue'] !== undefined;
      if (value === undefined || isUnset) continue;
      nested[outer] = inner === undefined ? value : { ...record(nested[outer]), [inner]: value };
    }
    return nested;
  });
}

function targetType(source: string, { targetAverageUtilization, targetValue, averageValue }: Fields): string {
  if (targetAverageUtilization !== undefined) return 'Utilization';
  const isTotal = source === 'object' ? averageValue === undefined : targetValue !== undefined;
  return isTotal ? 'Value' : 'AverageValue';
}
