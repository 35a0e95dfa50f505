/**
 * The scale subresource of a custom resource, whose definition says where the numbers and the selector are.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{etcd,validator}.go
 */
import { goText, goType } from '../../../lib/go-template/format.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { ScaleAccess } from '../kind.ts';
import type { KubeObject } from '../types.ts';
import { isFields } from './structural-schema.ts';

export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string | undefined;
}

const MAX_REPLICAS = 2 ** 31 - 1;

export function scaleBy({ specReplicasPath, statusReplicasPath, labelSelectorPath }: ScalePaths): ScaleAccess {
  const numberAt = (object: KubeObject, path: string) => {
    const value = valueAt(object, path);
    return typeof value === 'number' ? value : 0;
  };
  return {
    path: steps(specReplicasPath),
    replicas: (object) => numberAt(object, specReplicasPath),
    statusReplicas: (object) => numberAt(object, statusReplicasPath),
    selector: (object) => (labelSelectorPath === undefined ? '' : String(valueAt(object, labelSelectorPath) ?? '')),
    withReplicas: (object, replicas) => withValue(object, steps(specReplicasPath), replicas) as KubeObject,
    unreadable: (object) =>
      valueAt(object, specReplicasPath) === undefined
        ? `the spec replicas field "${specReplicasPath}" does not exist`
        : undefined,
  };
}

export function validateScaleSpec({ specReplicasPath }: ScalePaths, object: KubeObject): readonly FieldError[] {
  return validateReplicas(object, specReplicasPath);
}

export function validateScaleStatus(
  { statusReplicasPath, labelSelectorPath }: ScalePaths,
  object: KubeObject,
): readonly FieldError[] {
  const errors = validateReplicas(object, statusReplicasPath);
  if (labelSelectorPath === undefined) return errors;
  const problem = accessorError(object, labelSelectorPath, 'string');
  return problem === undefined ? errors : [...errors, invalid(labelSelectorPath, '', problem)];
}

function validateReplicas(object: KubeObject, path: string): readonly FieldError[] {
  const problem = accessorError(object, path, 'int64');
  if (problem !== undefined) return [invalid(path, 0, problem)];
  const replicas = Number(valueAt(object, path) ?? 0);
  if (replicas < 0) return [invalid(path, replicas, 'should be a non-negative integer')];
  return replicas > MAX_REPLICAS ? [invalid(path, replicas, `should be less than or equal to ${MAX_REPLICAS}`)] : [];
}

/** Why the value at the path is not of this Go type; undefined if it is, or is absent. */
function accessorError(object: KubeObject, path: string, expected: string): string | undefined {
  const wrong = (value: unknown, type: string) =>
    `${path} accessor error: ${goText(value)} is of the type ${goType(value)}, expected ${type}`;
  let value: unknown = object;
  for (const step of steps(path)) {
    if (value === undefined || value === null) return undefined;
    if (!isFields(value)) return wrong(value, 'map[string]interface{}');
    value = value[step];
  }
  return value === undefined || goType(value) === expected ? undefined : wrong(value, expected);
}

function steps(path: string): readonly string[] {
  return path.split('.').filter((step) => step !== '');
}

function valueAt(object: KubeObject, path: string): unknown {
  return steps(path).reduce((value: unknown, step) => (isFields(value) ? value[step] : undefined), object);
}

function withValue(object: unknown, path: readonly string[], value: unknown): unknown {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  const fields = isFields(object) ? object : {};
  return { ...fields, [step]: withValue(fields[step], rest, value) };
}
