import { expect, test } from 'vitest';
import { fieldName } from '../../../src/lessons/goals/field-names.ts';
import { localized } from '../../../src/lessons/goals/lack.ts';

const nameOf = (path: string) => localized(fieldName(path.split('.')));

test.each([
  ['metadata.labels.app', 'the label app', 'la etiqueta app'],
  ['spec.template.metadata.labels.app', "the pods' label app", 'la etiqueta app de los pods'],
  [
    'metadata.annotations.cert-manager.io/issuer',
    'the annotation cert-manager.io/issuer',
    'la anotación cert-manager.io/issuer',
  ],
  ['data.$&', 'the key $&', 'la clave $&'],
  ['spec.metrics.resource.target.averageUtilization', 'the target percentage', 'el porcentaje de uso'],
  ['resources.limits.memory', 'the memory limit', 'el límite de memoria'],
  ['livenessProbe.httpGet.port', "the liveness probe's port", 'el puerto de la sonda de liveness'],
  ['spec.selector.app', "the selector's label app", 'la etiqueta app del selector'],
  ['env.DB', 'the variable DB', 'la variable DB'],
  ['spec.jobTemplate.spec.activeDeadlineSeconds', 'the field activeDeadlineSeconds', 'el campo activeDeadlineSeconds'],
  ['spec.volumes.configMap.name', 'the field name in configMap', 'el campo name de configMap'],
  ['status.updatedReplicas', 'the number of up-to-date pods', 'el número de pods actualizados'],
  ['spec.hard.requests.cpu', 'the quota of CPU requests', 'la cuota de requests de CPU'],
  ['spec.strategy.rollingUpdate.maxSurge', 'the field maxSurge', 'el campo maxSurge'],
])('%s is called “%s”', (path, en, es) => {
  expect(nameOf(path)).toEqual({ en, es });
});
