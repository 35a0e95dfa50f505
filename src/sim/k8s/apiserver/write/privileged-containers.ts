/**
 * `--allow-privileged=false`: refuses privileged containers and Windows host processes in pods and pod templates.
 * @source pkg/apis/core/validation/validation.go ValidateSecurityContext, validateWindowsHostProcessPod
 */
import { at, objects } from '../../../lib/fields.ts';
import { type FieldError, forbiddenField } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.ts';

/** Each built-in kind has a pod spec at one of these paths at most. */
const SPECS = ['spec', 'template.spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec'];
const DISALLOWED = 'disallowed by cluster policy';

export function privilegedContainers(kind: Kind, object: KubeObject, old: KubeObject | undefined): FieldError[] {
  // The template of a StatefulSet that was invalid before is not validated again.
  if (kind.custom !== undefined || (kind.kind === 'StatefulSet' && old && errorsIn(old).length > 0)) return [];
  return errorsIn(object);
}

function errorsIn(object: KubeObject): FieldError[] {
  return SPECS.flatMap((path) => {
    const spec = at(object, ...path.split('.'));
    const containers = ['containers', 'initContainers', 'ephemeralContainers'].flatMap((list) =>
      objects(spec, list).map((container, i) => ({ container, field: `${path}.${list}[${i}]` })),
    );
    const errors = containers
      .filter(({ container }) => at(container, 'securityContext', 'privileged') === true)
      .map(({ field }) => forbiddenField(`${field}.securityContext.privileged`, DISALLOWED));
    if (containers.some(({ container }) => (hostProcess(container) ?? hostProcess(spec)) === true))
      errors.push(forbiddenField(path, `hostProcess containers are ${DISALLOWED}`));
    return errors;
  });
}

const hostProcess = (owner: unknown) => at(owner, 'securityContext', 'windowsOptions', 'hostProcess');
