/** PersistentVolumes and claims that the API server refuses or warns about. */
import { claim, create, namespace, says, type Table, update, vary } from '../admission/requests.ts';

const volume = (spec: object, name = 'a', annotations: object = {}) =>
  create(
    'persistentvolumes',
    name,
    { spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, ...spec } },
    { annotations },
  );
const MOUNTED = { 'volume.beta.kubernetes.io/mount-options': 'ro' };
const CLASS = 'volume.beta.kubernetes.io/storage-class';

export const VOLUMES: Table = {
  'a PersistentVolume': [
    says(
      'requires node affinity',
      volume({ local: { path: '/a' }, accessModes: ['ReadWriteOncePod', 'ReadWriteOnce'] }),
    ),
    says(
      'under 64 characters',
      volume({ iscsi: { targetPortal: 'a'.repeat(64), iqn: 'a', initiatorName: 'a', secretRef: {} } }),
    ),
    says('secretNamespace', volume({ azureFile: { secretName: 'a', shareName: 'a', secretNamespace: '' } })),
    says('valid namespace name', volume({ glusterfs: { endpoints: 'a', path: 'a', endpointsNamespace: '' } })),
    says('secretRef.namespace', volume({ storageos: { volumeName: 'a', secretRef: {} } })),
    says('volumeHandle', volume({ csi: { driver: 'a' } })),
    says('may not specify mount options', volume({ hostPath: { path: '/a' } }, 'a', MOUNTED)),
    says('"mountOptions"', volume({ nfs: { server: 'a', path: '/a' } }, 'annotated', { [CLASS]: 'a', ...MOUNTED })),
  ],
  'a PersistentVolumeClaim': [
    ...namespace('volumes'),
    says(
      'deprecated since v1.8',
      vary(claim('volumes', 'a', '1Gi', { volumeAttributesClassName: 'a' }), {
        'metadata.annotations': { [CLASS]: 'a' },
      }),
    ),
    says(
      'field is immutable',
      update('volumes:persistentvolumeclaims/a', { 'metadata.annotations': { [CLASS]: 'b' } }),
    ),
    says(
      'NodeResizePending',
      update('volumes:persistentvolumeclaims/a/status', { 'status.allocatedResourceStatuses.cpu': 'a' }),
    ),
    update('volumes:persistentvolumeclaims/a/status', {
      status: { phase: 'Bound', currentVolumeAttributesClassName: 'a' },
    }),
    says('update to nil', update('volumes:persistentvolumeclaims/a', { 'spec.volumeAttributesClassName': undefined })),
    says(
      '"storageClassName":"a"',
      update('volumes:persistentvolumeclaims/a', { 'metadata.annotations': {}, 'spec.storageClassName': 'a' }),
    ),
  ],
};
