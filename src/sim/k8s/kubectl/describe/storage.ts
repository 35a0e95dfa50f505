/** `kubectl describe` of PersistentVolumes, PersistentVolumeClaims and StorageClasses. */

import { at, compareText, has, nameOf, namespaceOf, objects, record, text, texts } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { accessModesText } from '../../api/kinds/storage/persistentvolumes.ts';
import { formatLabels } from '../output/table.ts';
import type { Task } from '../task.ts';
import { type DescribeTarget, heading } from './source.ts';
import { describeSource } from './volumes.ts';

/** The deprecated annotation takes precedence over the field. */
function className(object: JsonObject): string {
  const old = text(object, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class');
  return old || text(object, 'spec', 'storageClassName');
}

function phase({ w, object }: DescribeTarget): void {
  const deleted = at(object, 'metadata', 'deletionTimestamp');
  w.field('Status', deleted === undefined ? text(object, 'status', 'phase') : `Terminating (lasts ${w.age(deleted)})`);
}

export function describePersistentVolume(subject: DescribeTarget): void {
  const { w, object } = subject;
  const spec = record(object, 'spec');
  heading(subject, false);
  w.metadata(object);
  w.field('Finalizers', `[${texts(object, 'metadata', 'finalizers').join(' ')}]`);
  w.field('StorageClass', className(object));
  phase(subject);
  w.field(
    'Claim',
    has(spec, 'claimRef') ? `${text(spec, 'claimRef', 'namespace')}/${text(spec, 'claimRef', 'name')}` : '',
  );
  w.field('Reclaim Policy', text(spec, 'persistentVolumeReclaimPolicy'));
  w.field('Access Modes', accessModesText(texts(spec, 'accessModes')));
  if (has(spec, 'volumeMode')) w.field('VolumeMode', text(spec, 'volumeMode'));
  w.field('Capacity', text(spec, 'capacity', 'storage') || '0');
  nodeAffinity(subject, spec);
  w.field('Message', text(object, 'status', 'message'));
  w.write(0, 'Source:\n');
  describeSource(w, spec);
  w.events(subject.events);
}

function nodeAffinity({ w }: DescribeTarget, spec: JsonObject): void {
  if (!has(spec, 'nodeAffinity', 'required')) {
    w.field('Node Affinity', '<none>');
    return;
  }
  const terms = objects(spec, 'nodeAffinity', 'required', 'nodeSelectorTerms');
  w.write(0, 'Node Affinity:\t\n');
  w.write(1, terms.length === 0 ? 'Required Terms:\t<none>\n' : 'Required Terms:\t\n');
  terms.forEach((term, i) => {
    w.write(2, `Term ${i}:\t`);
    const expressions = objects(term, 'matchExpressions');
    if (expressions.length === 0) w.write(0, '<none>\n');
    expressions.forEach((expression, j) => {
      const values = texts(expression, 'values');
      const written = `${text(expression, 'key')} ${text(expression, 'operator').toLowerCase()}${values.length === 0 ? '' : ` [${values.join(', ')}]`}`;
      if (j > 0) w.write(2, '\t');
      w.write(0, `${written}\n`);
    });
  });
}

export function* describeClaim(subject: DescribeTarget): Task<void> {
  const { w, object } = subject;
  const spec = record(object, 'spec');
  heading(subject);
  w.field('StorageClass', className(object));
  phase(subject);
  const volume = text(spec, 'volumeName');
  w.field('Volume', volume);
  w.metadata(object);
  w.field('Finalizers', `[${texts(object, 'metadata', 'finalizers').join(' ')}]`);
  w.field('Capacity', volume === '' ? '' : text(object, 'status', 'capacity', 'storage') || '0');
  w.field('Access Modes', volume === '' ? '' : accessModesText(texts(object, 'status', 'accessModes')));
  if (has(spec, 'volumeMode')) w.field('VolumeMode', text(spec, 'volumeMode'));
  if (has(spec, 'dataSource')) {
    w.write(0, 'DataSource:\n');
    if (has(spec, 'dataSource', 'apiGroup')) w.field('APIGroup', text(spec, 'dataSource', 'apiGroup'), 1);
    w.field('Kind', text(spec, 'dataSource', 'kind'), 1);
    w.field('Name', text(spec, 'dataSource', 'name'), 1);
  }
  const pods = yield* subject.list('pods', namespaceOf(object));
  const users = pods.filter((pod) =>
    objects(pod, 'spec', 'volumes').some((each) => text(each, 'persistentVolumeClaim', 'claimName') === nameOf(object)),
  );
  const names = users.map(nameOf).sort(compareText);
  w.write(0, `Used By:\t${names.length === 0 ? '<none>\n' : `${names[0]}\n`}`);
  for (const name of names.slice(1)) w.write(0, `\t${name}\n`);
  w.conditions(object, ['Type', 'Status', 'LastProbeTime', 'LastTransitionTime', 'Reason', 'Message'], [0, 1, 2, 3, 4]);
  w.events(subject.events);
}

export function describeStorageClass(subject: DescribeTarget): void {
  const { w, object } = subject;
  const annotations = record(object, 'metadata', 'annotations');
  heading(subject, false);
  w.field('IsDefaultClass', text(annotations, 'storageclass.kubernetes.io/is-default-class') === 'true' ? 'Yes' : 'No');
  w.field('Annotations', formatLabels(annotations));
  w.field('Provisioner', text(object, 'provisioner'));
  w.field('Parameters', formatLabels(record(object, 'parameters')));
  const expansion = object['allowVolumeExpansion'];
  w.field('AllowVolumeExpansion', expansion === undefined ? '<unset>' : expansion === true ? 'True' : 'False');
  const options = texts(object, 'mountOptions');
  w.write(0, options.length === 0 ? 'MountOptions:\t<none>\n' : 'MountOptions:\n');
  for (const option of options) w.write(1, `${option}\n`);
  if (has(object, 'reclaimPolicy')) w.field('ReclaimPolicy', text(object, 'reclaimPolicy'));
  if (has(object, 'volumeBindingMode')) w.field('VolumeBindingMode', text(object, 'volumeBindingMode'));
  const topologies = objects(object, 'allowedTopologies');
  if (topologies.length > 0) w.write(0, 'AllowedTopologies:\t\n');
  topologies.forEach((term, i) => {
    w.write(1, `Term ${i}:\t`);
    objects(term, 'matchLabelExpressions').forEach(({ key, values }, j) => {
      if (j > 0) w.write(1, '\t');
      w.write(0, `${String(key)} in [${(values as string[]).join(', ')}]\n`);
    });
  });
  w.events(subject.events);
}

export function describeAttributesClass(subject: DescribeTarget): void {
  const { w, object } = subject;
  heading(subject, false);
  w.field('Annotations', formatLabels(record(object, 'metadata', 'annotations')));
  w.field('DriverName', text(object, 'driverName'));
  w.field('Parameters', formatLabels(record(object, 'parameters')));
  w.events(subject.events);
}

export function describeStorageNode(subject: DescribeTarget): void {
  const { w, object } = subject;
  heading(subject, false);
  w.metadata(object);
  w.field('CreationTimestamp', w.time(at(object, 'metadata', 'creationTimestamp')));
  w.write(0, 'Spec:\n');
  const drivers = objects(object, 'spec', 'drivers');
  if (drivers.length > 0) w.write(1, 'Drivers:\n');
  for (const driver of drivers) {
    w.write(2, `${text(driver, 'name')}:\n`);
    w.field('Node ID', text(driver, 'nodeID'), 3);
    if (has(driver, 'allocatable', 'count')) {
      w.write(3, 'Allocatables:\n');
      w.field('Count', at(driver, 'allocatable', 'count'), 4);
    }
    if (has(driver, 'topologyKeys')) w.field('Topology Keys', `[${texts(driver, 'topologyKeys').join(' ')}]`, 3);
  }
  w.events(subject.events);
}
