import { integer, record, text } from '../../../../lib/fields.ts';
import { type FieldError, forbiddenField, required, tooLong } from '../../field-error.ts';
import { defineKind, withOldMetadata } from '../../kind.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsSubdomain, isInRange } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { KubeObject, PersistentVolume } from '../../types.ts';
import { validateDriverName } from '../../validation/pods/volume-source-validation.ts';
import { validateInlineVolume } from '../../validation/volume-validation.ts';

export interface VolumeAttachment extends KubeObject {
  readonly spec: {
    readonly attacher: string;
    readonly nodeName: string;
    readonly source: { readonly persistentVolumeName?: string; readonly inlineVolumeSpec?: PersistentVolume['spec'] };
  };
  readonly status?: {
    readonly attached?: boolean;
    readonly attachError?: { readonly message?: string; readonly time?: string };
  };
}

/** @source pkg/registry/storage/volumeattachment/strategy.go */
export const volumeattachments = defineKind<VolumeAttachment>({
  group: 'storage.k8s.io',
  kind: 'VolumeAttachment',
  plural: 'volumeattachments',
  namespaced: false,
  subresources: ['status'],
  schema: 'storage.VolumeAttachment',
  unconditionalUpdate: false,
  initialStatus: { attached: false },
  prepareStatusUpdate: withOldMetadata,
  validate(attachment) {
    const errors: FieldError[] = [];
    const volume = attachment.spec.source?.persistentVolumeName;
    validateDriverName(errors, attachment.spec.attacher ?? '', 'spec.attacher');
    const inline = attachment.spec.source?.inlineVolumeSpec;
    const isInline = inline !== undefined;
    const one = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
    if (isInline === (volume !== undefined)) errors.push((isInline ? forbiddenField : required)('spec.source', one));
    else if (isInline) validateInlineVolume(errors, inline, 'spec.source.inlineVolumeSpec');
    else if (volume === '')
      errors.push(required('spec.source.persistentVolumeName', 'must specify non empty persistentVolumeName'));
    const { nodeName = '' } = attachment.spec;
    pushComplaints(errors, 'spec.nodeName', nodeName, isDnsSubdomain(nodeName));
    if (volume !== undefined)
      pushComplaints(errors, 'spec.source.persistentVolumeName', volume, isDnsSubdomain(volume));
    return errors;
  },
  validateStatusUpdate({ status }) {
    const errors: FieldError[] = [];
    for (const name of ['attachError', 'detachError']) {
      if (text(status, name, 'message').length > 1024) errors.push(tooLong(`status.${name}.message`, 1024));
      const code = integer(record(record(status)[name])['errorCode']);
      pushComplaints(errors, `status.${name}.errorCode`, code, isInRange(code, 0, 2_147_483_647));
    }
    return errors;
  },
  columns: columns('Name,Attacher,PV,Node,?Attached,Age'),
  row: (attachment, nowMs) => [
    attachment.metadata.name,
    attachment.spec?.attacher ?? '',
    attachment.spec?.source?.persistentVolumeName ?? '',
    attachment.spec?.nodeName ?? '',
    attachment.status?.attached ?? false,
    age(attachment, nowMs),
  ],
});
