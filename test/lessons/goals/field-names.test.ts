import { expect, test } from 'vitest';
import { fieldName } from '../../../src/lessons/goals/field-names.ts';
import { localized } from '../../../src/lessons/goals/lack.ts';

const nameOf = (path: string) => localized(fieldName(path.split('.')));

test.each([
  ['metadata.labels.app', 'the label app', 'el label app'],
  ['spec.template.metadata.labels.app', "the pods' label app", 'el label app de los pods'],
  [
    'metadata.annotations.cert-manager.io/issuer',
    'the annotation cert-manager.io/issuer',
    'la anotación cert-manager.io/issuer',
  ],
  ['data.$&', 'the key $&', 'la clave $&'],
  ['spec.metrics.resource.target.averageUtilization', 'the target in percent', 'el objetivo en porcentaje'],
  ['resources.limits.memory', 'the memory limit', 'el límite de memory'],
  ['livenessProbe.httpGet.port', "the liveness probe's port", 'el puerto de la liveness probe'],
  ['spec.selector.app', "the selector's label app", 'el label app del selector'],
  ['env.DB', 'the variable DB', 'la variable DB'],
  ['spec.jobTemplate.spec.activeDeadlineSeconds', 'activeDeadlineSeconds', 'activeDeadlineSeconds'],
  ['spec.strategy.rollingUpdate.maxSurge', 'maxSurge of strategy', 'maxSurge de strategy'],
])('%s is called “%s”', (path, en, es) => {
  expect(nameOf(path)).toEqual({ en, es });
});
