/** Volumes of pods and of PersistentVolumes inside descriptions. */

import { at, has, integer, objects, record, sortedEntries, text } from '../../../lib/fields.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import type { DescribeWriter } from './writer.ts';

export function describeVolumes(w: DescribeWriter, volumes: readonly JsonObject[], space: string): void {
  if (volumes.length === 0) {
    w.write(0, `${space}Volumes:\t<none>\n`);
    return;
  }
  w.write(0, `${space}Volumes:\n`);
  for (const volume of volumes) {
    w.write(1, `${space === '' ? '' : ' '}${text(volume, 'name')}:\n`);
    describeSource(w, volume);
  }
}

/**
 * For each volume source: its sentence, then its lines. A line shows the field of the same name, or the one after `=`; `+` marks lines that only
 * PersistentVolumes have.
 * @source staging/src/k8s.io/kubectl/pkg/describe/describe.go print…VolumeSource
 */
const sources = `hostPath|HostPath (bare host directory volume)|Path,HostPathType=type
emptyDir|EmptyDir (a temporary directory that shares a pod's lifetime)|Medium,SizeLimit
secret|Secret (a volume populated by a Secret)|SecretName,Optional
configMap|ConfigMap (a volume populated by a ConfigMap)|Name,Optional
nfs|NFS (an NFS mount that lasts the lifetime of a pod)|Server,Path,ReadOnly
persistentVolumeClaim|PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)|ClaimName,ReadOnly
local|LocalVolume (a persistent volume backed by local storage on a node)|Path
iscsi|ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)|TargetPortal,IQN,Lun,ISCSIInterface,FSType,ReadOnly,Portals,DiscoveryCHAPAuth=chapAuthDiscovery,SessionCHAPAuth=chapAuthSession,SecretRef,InitiatorName
fc|FC (a Fibre Channel disk)|TargetWWNs,LUN,FSType,ReadOnly
image|Image (a container image or OCI artifact)|Reference,PullPolicy
csi|CSI (a Container Storage Interface (CSI) volume source)|Driver,FSType,+VolumeHandle,ReadOnly
gitRepo|GitRepo (a volume that is pulled from git when the pod is created)|Repository,Revision
gcePersistentDisk|GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)|PDName,FSType,Partition,ReadOnly
awsElasticBlockStore|AWSElasticBlockStore (a Persistent Disk resource in AWS)|VolumeID,FSType,Partition,ReadOnly`
  .split('\n')
  .map((line) => line.split('|'));

/** Text for missing fields; empty for fields that are not listed. */
const absent: Readonly<Record<string, string>> = {
  ReadOnly: 'false',
  Optional: 'false',
  DiscoveryCHAPAuth: 'false',
  SessionCHAPAuth: 'false',
  SecretRef: 'nil',
  Lun: '0',
  Partition: '0',
  Portals: '[]',
  SizeLimit: '<unset>',
  LUN: '<none>',
  HostPathType: '<none>',
  InitiatorName: '<none>',
};

/** Prints the source of a volume or of a PersistentVolume's spec. */
export function describeSource(w: DescribeWriter, holder: JsonObject): void {
  for (const [name = '', type, lines = ''] of sources) {
    const source = holder[name];
    if (!isRecord(source)) continue;
    w.field('Type', type, 2);
    for (const line of lines.split(',')) {
      if (line.startsWith('+') && !has(holder, 'capacity')) continue;
      const [label = '', field = label] = line.replace('+', '').split('=');
      const value = Object.entries(source).find(([key]) => key.toLowerCase() === field.toLowerCase())?.[1];
      // The colon is missing in the real kubectl, too.
      w.write(2, `${label}${label === 'ISCSIInterface' ? '' : ':'}\t${fieldText(label, value)}\n`);
    }
    if (name === 'csi') attributes(w, record(source, 'volumeAttributes'));
    return;
  }
  if (has(holder, 'projected')) projected(w, objects(holder, 'projected', 'sources'));
  else if (has(holder, 'downwardAPI')) downward(w, objects(holder, 'downwardAPI', 'items'));
  else if (has(holder, 'ephemeral')) {
    w.field(
      'Type',
      'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
      2,
    );
    w.nested(2, () => claimTemplate(w, record(holder, 'ephemeral', 'volumeClaimTemplate')));
  } else w.write(1, '<unknown>\n');
}

function fieldText(label: string, value: unknown): string {
  if (value === undefined) return absent[label] ?? '';
  if (label === 'TargetWWNs') return String(value).replaceAll(',', ', ');
  if (label !== 'SecretRef') return goText(value);
  const namespace = text(value, 'namespace');
  const name = `Name:${text(value, 'name')},`;
  return namespace === '' ? `&LocalObjectReference{${name}}` : `&SecretReference{${name}Namespace:${namespace},}`;
}

/** Describes the claim template of an ephemeral volume. */
function claimTemplate(w: DescribeWriter, template: JsonObject): void {
  w.field('StorageClass', text(template, 'spec', 'storageClassName'));
  w.field('Volume', text(template, 'spec', 'volumeName'));
  w.metadata(template);
  w.field('Capacity', '');
  w.field('Access Modes', '');
  w.field('VolumeMode', text(template, 'spec', 'volumeMode'));
}

function attributes(w: DescribeWriter, map: JsonObject): void {
  const entries = sortedEntries(map);
  w.write(2, 'VolumeAttributes:\t');
  if (entries.length === 0) w.write(0, '<none>\n');
  entries.forEach(([key, value], i) => {
    w.write(i === 0 ? 0 : 2, `${i === 0 ? '' : '\t'}    ${key}=${String(value)}\n`);
  });
}

function projected(w: DescribeWriter, list: readonly JsonObject[]): void {
  w.field('Type', 'Projected (a volume that contains injected data from multiple sources)', 2);
  for (const source of list) {
    if (has(source, 'secret')) {
      w.field('SecretName', text(source, 'secret', 'name'), 2);
      w.field('Optional', at(source, 'secret', 'optional') === true, 2);
    } else if (has(source, 'downwardAPI')) w.field('DownwardAPI', 'true', 2);
    else if (has(source, 'configMap')) {
      w.field('ConfigMapName', text(source, 'configMap', 'name'), 2);
      w.field('Optional', at(source, 'configMap', 'optional') === true, 2);
    } else if (has(source, 'serviceAccountToken')) {
      w.field('TokenExpirationSeconds', integer(source, 'serviceAccountToken', 'expirationSeconds'), 2);
    }
  }
}

function downward(w: DescribeWriter, items: readonly JsonObject[]): void {
  w.field('Type', 'DownwardAPI (a volume populated by information about the pod)', 2);
  w.write(2, 'Items:\n');
  for (const item of items) {
    if (has(item, 'fieldRef')) w.write(3, `${text(item, 'fieldRef', 'fieldPath')} -> ${text(item, 'path')}\n`);
    else w.write(3, `${text(item, 'resourceFieldRef', 'resource')} -> ${text(item, 'path')}\n`);
  }
}
