/**
 * The columns of a table, each described like the field that it shows.
 * @source pkg/printers/internalversion/printers.go AddHandlers
 */
import { fieldDescription } from '../../api/encoding/descriptions.ts';
import type { Kind } from '../../api/kind.ts';
import { typeSchema } from '../../api/schema.ts';
import type { Column } from '../../api/table.ts';

/** The fields of columns that are not named after theirs. The first one that a kind has counts. */
const FIELDS: Readonly<Record<string, string>> = {
  Name: 'metadata.name',
  Age: 'metadata.creationTimestamp',
  'Created At': 'metadata.creationTimestamp',
  Status: 'status.phase status.conditions conditions',
  Desired: 'spec.replicas status.desiredNumberScheduled',
  Current: 'status.replicas status.currentNumberScheduled',
  Ready: 'status.readyReplicas status.numberReady status.containerStatuses',
  'Up-to-date': 'status.updatedReplicas status.updatedNumberScheduled',
  Available: 'status.availableReplicas status.numberAvailable status.replicas status.conditions',
  Containers: 'spec.template.spec.containers spec.jobTemplate.spec.template.spec.containers template.spec.containers',
  Images:
    'spec.template.spec.containers.image spec.jobTemplate.spec.template.spec.containers.image template.spec.containers.image',
  Selector: 'spec.selector spec.jobTemplate.spec.selector',
  'Node Selector': 'spec.template.spec.nodeSelector',
  Restarts: 'status.containerStatuses.restartCount',
  IP: 'status.podIP',
  Node: 'spec.nodeName',
  'Nominated Node': 'status.nominatedNodeName',
  Completions: 'status.succeeded',
  'Last Schedule': 'status.lastScheduleTime',
  'Port(s)': 'spec.ports',
  'External-IP': 'spec.externalIPs status.addresses',
  'Internal-IP': 'status.addresses',
  Endpoints: 'endpoints subsets',
  Version: 'status.nodeInfo.kubeletVersion',
  'OS-Image': 'status.nodeInfo.osImage',
  'Kernel-Version': 'status.nodeInfo.kernelVersion',
  'Container-Runtime': 'status.nodeInfo.containerRuntimeVersion',
  'Last Seen': 'lastTimestamp',
  'First Seen': 'firstTimestamp',
  Object: 'involvedObject',
  'Access Modes': 'spec.accessModes',
  'Reclaim Policy': 'spec.persistentVolumeReclaimPolicy',
  Claim: 'spec.claimRef',
  Volume: 'spec.volumeName',
  StorageClass: 'spec.storageClassName',
  VolumeAttributesClass: 'spec.volumeAttributesClassName',
  Class: 'spec.ingressClassName',
  Hosts: 'spec.rules.host',
  Reference: 'spec.scaleTargetRef',
  Targets: 'spec.metrics',
  MinPods: 'spec.minReplicas',
  MaxPods: 'spec.maxReplicas',
  Replicas: 'status.currentReplicas',
  'Allowed Disruptions': 'status.disruptionsAllowed',
  Role: 'roleRef',
  Requestor: 'spec.username',
  RequestedDuration: 'spec.expirationSeconds',
  Condition: 'status.conditions',
  State: 'status.conditions',
  Key: 'spec.taint.key',
  Effect: 'spec.taint.effect',
  Value: 'value spec.taint.value',
  TimeAdded: 'spec.taint.timeAdded',
  Holder: 'spec.holderIdentity',
  PV: 'spec.source.persistentVolumeName',
  Modes: 'spec.volumeLifecycleModes',
  PriorityLevel: 'spec.priorityLevelConfiguration.name',
  NominalConcurrencyShares: 'spec.limited.nominalConcurrencyShares',
  Queues: 'spec.limited.limitResponse.queuing.queues',
  HandSize: 'spec.limited.limitResponse.queuing.handSize',
  QueueLengthLimit: 'spec.limited.limitResponse.queuing.queueLengthLimit',
};

const known = new WeakMap<Kind, readonly Column[]>();

/** `description` is a getter, because the descriptions are a large file that the simulated kubectl never needs for a table. */
export function describedColumns(kind: Kind): readonly Column[] {
  let columns = known.get(kind);
  if (columns === undefined) {
    columns = Object.freeze(
      kind.columns.map((column) => (column.description === '' ? described(kind, column) : column)),
    );
    known.set(kind, columns);
  }
  return columns;
}

function described({ schema }: Kind, column: Column): Column {
  const plain = column.name.replace(/[ -]/g, '');
  const paths = (FIELDS[column.name] ?? `${plain} spec.${plain} status.${plain}`).split(' ');
  // Custom resources have the same metadata as every other kind.
  const get = () => paths.map((path) => descriptionAt(schema || 'core.Pod', path.split('.'))).find(Boolean) ?? '';
  return Object.freeze(Object.defineProperty({ ...column }, 'description', { get }));
}

function descriptionAt(typeName: string, [step = '', ...rest]: readonly string[]): string | undefined {
  const field = typeSchema(typeName)?.fields.find(({ name }) => name.toLowerCase() === step.toLowerCase());
  if (field === undefined || rest.length === 0) return field && fieldDescription(typeName, field.name);
  const type = field.type.kind === 'list' ? field.type.of : field.type;
  return type.kind === 'object' ? descriptionAt(type.typeName, rest) : undefined;
}
