/**
 * Validation of the annotations that have a meaning for pods.
 * @source pkg/apis/core/validation/validation.go ValidatePodSpecificAnnotations, ValidatePodSpecificAnnotationUpdates
 */

import { record } from '../../../../lib/fields.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import type { FieldError } from '../../field-error.ts';
import { forbiddenField, invalid } from '../../field-error.ts';
import { MAX_INT32 } from '../../names.ts';
import { APP_ARMOR } from '../../pods/app-armor-annotation.ts';
import type { Pod, PodSpec, StringMap } from '../../types.ts';
import { validateTolerationsAnnotation } from './old-annotations.ts';
import { validateDescendingPath } from './path-validation.ts';
import { visitContainers } from './pod-host-validation.ts';

export const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';
const SECCOMP = 'seccomp.security.alpha.kubernetes.io/';

export function validatePodAnnotations(
  errors: FieldError[],
  annotations: StringMap,
  spec: PodSpec,
  field: string,
): void {
  validateTolerationsAnnotation(errors, annotations, field);
  for (const [key, value] of Object.entries(annotations)) {
    const at = `${field}[${key}]`;
    if (key === MIRROR_ANNOTATION && !spec.nodeName) {
      errors.push(invalid(at, value, 'must set spec.nodeName if mirror pod annotation is set'));
    } else if (key === 'controller.kubernetes.io/pod-deletion-cost') {
      if (!/^(0|-\d+|[1-9]\d*)$/.test(value) || Number(value) > MAX_INT32 || Number(value) < -MAX_INT32 - 1)
        errors.push(invalid(at, value, 'must be a 32bit integer'));
    } else if (key === `${SECCOMP}pod` || key.startsWith(`container.${SECCOMP}`)) {
      if (value.startsWith('localhost/'))
        validateDescendingPath(errors, value.slice('localhost/'.length), `${field}.${key}`);
      else if (!/^(runtime\/default|docker\/default|unconfined)$/.test(value))
        errors.push(invalid(`${field}.${key}`, value, 'must be a valid seccomp profile'));
    } else if (key.startsWith(APP_ARMOR)) {
      const container = key.slice(APP_ARMOR.length);
      const all = [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
      if (!all.some(({ name }) => name === container)) errors.push(invalid(at, container, 'container not found'));
      if (!/^(|runtime\/default|unconfined|localhost\/.*)$/.test(value))
        errors.push(invalid(at, value, `invalid AppArmor profile name: ${goQuote(value)}`));
    }
  }
}

export function validateAnnotationUpdate(errors: FieldError[], { metadata, spec }: Pod, old: Pod): void {
  if (metadata.annotations === old.metadata.annotations) return;
  const [annotations, before] = [metadata.annotations ?? {}, old.metadata.annotations ?? {}];
  for (const key of Object.keys({ ...before, ...annotations })) {
    if (annotations[key] === before[key] || (key !== MIRROR_ANNOTATION && !key.startsWith(APP_ARMOR))) continue;
    const what = key === MIRROR_ANNOTATION ? 'mirror pod annotation' : 'AppArmor annotations';
    errors.push(
      forbiddenField(`metadata.annotations[${key}]`, `may not ${key in before ? 'remove or update' : 'add'} ${what}`),
    );
  }
  validatePodAnnotations(errors, annotations, spec, 'metadata.annotations');
}

/** A security profile may be chosen by an annotation and by a field only if both name the same. */
export function validateProfilesAgree(
  errors: FieldError[],
  annotations: StringMap,
  spec: PodSpec,
  field: string,
): void {
  const compare = (tool: string, key: string, profile: unknown, path: string) => {
    const [annotation, { type, localhostProfile }] = [annotations[key], record(profile)];
    if (annotation === undefined || type === undefined) return;
    const refuse = (name: string, what: string) =>
      errors.push(forbiddenField(`${path}.${name}`, `${tool} ${what} in annotation and field must match`));
    if (type !== profileType(annotation)) refuse('type', 'type');
    else if (type === 'Localhost' && annotation !== `localhost/${localhostProfile}`)
      refuse('localhostProfile', 'profile');
  };
  compare(
    'seccomp',
    `${SECCOMP}pod`,
    spec.securityContext?.['seccompProfile'],
    `${field}.securityContext.seccompProfile`,
  );
  visitContainers(spec, field, ({ name, securityContext }, path) => {
    const appArmor = securityContext?.['appArmorProfile'] ?? spec.securityContext?.['appArmorProfile'];
    compare(
      'seccomp',
      `container.${SECCOMP}${name}`,
      securityContext?.['seccompProfile'],
      `${path}.securityContext.seccompProfile`,
    );
    compare('apparmor', `${APP_ARMOR}${name}`, appArmor, `${path}.securityContext.appArmorProfile`);
  });
}

function profileType(annotation: string): string | undefined {
  if (annotation.startsWith('localhost/')) return 'Localhost';
  if (annotation === 'unconfined') return 'Unconfined';
  return annotation.endsWith('/default') ? 'RuntimeDefault' : undefined;
}
