import { withFields } from '../../../../lib/map-same.ts';
import { decodedEqual } from '../../equal.ts';
import type { FieldError } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { defaultTemplate } from '../../pods/pod-defaults.ts';
import { columns, containerCells, formatLabels } from '../../table.ts';
import type { KubeObject, PodTemplateSpec } from '../../types.ts';
import { validateTemplate } from '../../validation/pods/pod-validation.ts';
import { templateWarnings } from '../../validation/pods/pod-warnings.ts';

interface PodTemplate extends KubeObject {
  readonly template?: PodTemplateSpec;
}

/** @source pkg/registry/core/podtemplate/strategy.go */
export const podtemplates = defineKind<PodTemplate>({
  kind: 'PodTemplate',
  plural: 'podtemplates',
  namespaced: true,
  schema: 'core.PodTemplate',
  defaults: (object) =>
    object.template === undefined ? object : withFields(object, { template: defaultTemplate(object.template) }),
  validate({ template }) {
    const errors: FieldError[] = [];
    if (template !== undefined) validateTemplate(errors, template, 'template');
    return errors;
  },
  raisesGeneration: (object, old) => !decodedEqual(object.template, old.template),
  warnings: templateWarnings(({ template }) => template, 'template', false),
  columns: columns('Name,Containers,Images,Pod Labels'),
  row: (object) => [
    object.metadata.name,
    ...containerCells(object.template?.spec?.containers),
    formatLabels(object.template?.metadata?.labels),
  ],
});
