/**
 * The subresource `resize` of a pod.
 * @source pkg/apis/core/validation/validation.go ValidatePodResize, pkg/registry/core/pod/strategy.go dropNonResizeUpdates
 */

import { objects } from '../../../../lib/fields.ts';
import { semanticEqual } from '../../equal.ts';
import { type FieldError, forbiddenField, invalid } from '../../field-error.ts';
import { withPodLevelDefaults } from '../../pods/pod-level-defaults.ts';
import { podQosClass } from '../../pods/pod-resources.ts';
import type { Container, Pod, ResourceRequirements } from '../../types.ts';
import { MIRROR_ANNOTATION } from './pod-annotations.ts';
import { validatePod } from './pod-validation.ts';

const LISTS = ['containers', 'initContainers'] as const;
const PARTS = ['requests', 'limits'] as const;

/** The old pod with the resources and resize policies of the wanted one. Other containers are kept for validation to refuse. */
export function prepareResize(wanted: Pod, old: Pod): Pod {
  const merged = (containers: readonly Container[], before: readonly Container[] = []) =>
    containers.map((container, i): Container => {
      if (before[i]?.name !== container.name) return container;
      const { resizePolicy: _, ...kept } = before[i];
      const { resources = {}, resizePolicy } = container;
      return { ...kept, resources, ...(resizePolicy !== undefined && { resizePolicy }) };
    });
  const { initContainers: oldInit, ...rest } = old.spec;
  const { resources, initContainers, containers = [] } = wanted.spec;
  const spec = withPodLevelDefaults({
    ...rest,
    containers: merged(containers, old.spec.containers),
    ...(initContainers && { initContainers: merged(initContainers, oldInit) }),
    ...(resources && { resources }),
  });
  if (semanticEqual(spec, old.spec)) return old;
  return { ...old, metadata: { ...old.metadata, generation: (old.metadata.generation ?? 0) + 1 }, spec };
}

export function validateResize(pod: Pod, old: Pod): readonly FieldError[] {
  if (old.metadata.annotations?.[MIRROR_ANNOTATION] !== undefined)
    return [forbiddenField('[]', 'static pods cannot be resized')];
  if (old.spec.os?.name === 'windows') return [forbiddenField('[]', 'windows pods cannot be resized')];
  const errors = [...validatePod(pod)];
  if (podQosClass(pod) !== podQosClass(old))
    errors.push(invalid('spec', podQosClass(old), 'Pod QOS Class may not change as a result of resizing'));
  const running = old.status?.containerStatuses?.find(({ state }) => state?.running !== undefined);
  if (running !== undefined && running['resources'] === undefined)
    errors.push(forbiddenField('spec', 'Pod running on node without support for resize'));
  errors.push(...validateOwnResources(pod.spec.resources, old.spec.resources));
  const moved = LISTS.flatMap((list) => validateOrder(list, old.spec[list] ?? [], pod.spec[list] ?? []));
  if (moved.length > 0) return [...errors, ...moved];
  const pairs = (list: (typeof LISTS)[number]) =>
    (pod.spec[list] ?? []).map((now, i) => ({ now, before: old.spec[list]?.[i] ?? now, field: `spec.${list}[${i}]` }));
  for (const { now, before, field } of [...pairs('initContainers'), ...pairs('containers')])
    for (const part of removedParts(now.resources, before.resources))
      errors.push(forbiddenField(`${field}.resources.${part}`, `resource ${part} cannot be removed`));
  for (const { now, before } of pairs('containers'))
    if (changesMore(now, before)) errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable'));
  for (const { now, before, field } of pairs('initContainers')) {
    if (changesMore(now, before))
      errors.push(forbiddenField(field, 'only cpu and memory resources for init or sidecar containers are mutable'));
    const restarts = objects(now, 'resizePolicy').some((policy) => policy['restartPolicy'] === 'RestartContainer');
    if (restarts && now.restartPolicy !== 'Always' && !semanticEqual(now, before))
      errors.push(
        forbiddenField(field, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'),
      );
  }
  return errors;
}

function validateOwnResources(
  now: ResourceRequirements | undefined,
  before: ResourceRequirements | undefined,
): FieldError[] {
  const errors = removedParts(now, before).map((part) =>
    forbiddenField(`spec.resources.${part}`, `pod-level resource ${part} cannot be removed`),
  );
  if (!semanticEqual(fixedPart(now), fixedPart(before)))
    errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable at pod-level'));
  return errors;
}

function validateOrder(list: string, old: readonly Container[], wanted: readonly Container[]): FieldError[] {
  if (old.length !== wanted.length)
    return [forbiddenField(`spec.${list}`, `${list} may not be added or removed on resize`)];
  return old.flatMap(({ name }, i) =>
    name === wanted[i]?.name
      ? []
      : [forbiddenField(`spec.${list}[${i}].name`, `${list} may not be renamed or reordered on resize`)],
  );
}

function removedParts(now: ResourceRequirements | undefined, before: ResourceRequirements | undefined): string[] {
  return PARTS.filter((part) => Object.keys(before?.[part] ?? {}).some((name) => now?.[part]?.[name] === undefined));
}

/** Whether more than cpu and memory has changed. */
function changesMore(now: Container, before: Container): boolean {
  return !semanticEqual(
    { ...now, resources: fixedPart(now.resources) },
    { ...before, resources: fixedPart(before.resources) },
  );
}

function fixedPart(resources: ResourceRequirements | undefined): object {
  const [requests, limits] = PARTS.map((part) => {
    const { cpu: _cpu, memory: _memory, ...others } = resources?.[part] ?? {};
    return others;
  });
  return { requests, limits, claims: resources?.claims ?? [] };
}
