/**
 * In-tree cloud volumes that have migrated to CSI drivers: their CSI names, and how to identify a volume of the old type.
 * @source staging/src/k8s.io/csi-translation-lib
 */
import { has, text } from '../../lib/fields.ts';
import type { KubeObject, NodeSelectorTerm, PersistentVolume } from './types.ts';

export interface InTreeVolume {
  /** `kubernetes.io/aws-ebs` */
  readonly plugin: string;
  /** `ebs.csi.aws.com` */
  readonly driver: string;
  /** The CSI volume handle of the disk. */
  readonly handle: string;
}

interface InTreePlugin {
  /** Field of the volume source in a Volume or PersistentVolume spec. */
  readonly field: string;
  readonly plugin: string;
  readonly driver: string;
  readonly id: string;
  readonly topologyKey?: string;
}

const PLUGINS: readonly InTreePlugin[] = [
  {
    field: 'awsElasticBlockStore',
    plugin: 'kubernetes.io/aws-ebs',
    driver: 'ebs.csi.aws.com',
    id: 'volumeID',
    topologyKey: 'topology.ebs.csi.aws.com/zone',
  },
  {
    field: 'gcePersistentDisk',
    plugin: 'kubernetes.io/gce-pd',
    driver: 'pd.csi.storage.gke.io',
    id: 'pdName',
    topologyKey: 'topology.gke.io/zone',
  },
  { field: 'azureDisk', plugin: 'kubernetes.io/azure-disk', driver: 'disk.csi.azure.com', id: 'diskURI' },
  {
    field: 'cinder',
    plugin: 'kubernetes.io/cinder',
    driver: 'cinder.csi.openstack.org',
    id: 'volumeID',
    topologyKey: 'topology.cinder.csi.openstack.org/zone',
  },
  { field: 'portworxVolume', plugin: 'kubernetes.io/portworx-volume', driver: 'pxd.portworx.com', id: 'volumeID' },
  {
    field: 'vsphereVolume',
    plugin: 'kubernetes.io/vsphere-volume',
    driver: 'csi.vsphere.vmware.com',
    id: 'volumePath',
  },
  { field: 'azureFile', plugin: 'kubernetes.io/azure-file', driver: 'file.csi.azure.com', id: 'shareName' },
];

/** Plugins whose CSI migration is complete on every node with a CSINode. */
const MIGRATED = new Set([
  'kubernetes.io/aws-ebs',
  'kubernetes.io/gce-pd',
  'kubernetes.io/azure-disk',
  'kubernetes.io/cinder',
  'kubernetes.io/portworx-volume',
]);

/**
 * The in-tree volume of a pod's volume or a PersistentVolume's spec.
 * @param zone for a PersistentVolume: the zone label, which is part of a GCE disk's handle
 */
export function inTreeVolume(source: Readonly<Record<string, unknown>>, zone = ''): InTreeVolume | undefined {
  for (const { field, plugin, driver, id } of PLUGINS) {
    if (has(source, field)) return { plugin, driver, handle: handleOf(field, text(source, field, id), zone) };
  }
  return undefined;
}

export function isInTreePlugin(name: string): boolean {
  return PLUGINS.some(({ plugin }) => plugin === name);
}

export function csiDriverOf(plugin: string): string {
  return PLUGINS.find((each) => each.plugin === plugin)?.driver ?? '';
}

export function isMigrationOn(csiNode: KubeObject | undefined, plugin: string): boolean {
  return csiNode !== undefined && MIGRATED.has(plugin);
}

/** The zone label of a PersistentVolume, deprecated or current. */
export function zoneLabelOf(volume: PersistentVolume): string {
  const labels = volume.metadata.labels ?? {};
  return labels['failure-domain.beta.kubernetes.io/zone'] || labels['topology.kubernetes.io/zone'] || '';
}

const ZONE_KEYS = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];

/**
 * Node affinity of an in-tree volume with the topology keys of its CSI driver, on nodes that have migrated to it.
 * @source staging/src/k8s.io/csi-translation-lib/plugins/in_tree_volume.go translateTopologyFromInTreeToCSI
 */
export function volumeAffinity(
  volume: PersistentVolume,
  csiNode: KubeObject | undefined,
): readonly NodeSelectorTerm[] | undefined {
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms;
  const own = PLUGINS.find(({ field }) => volume.spec[field] !== undefined && volume.spec[field] !== null);
  const topologyKey = own?.topologyKey;
  if (own === undefined || topologyKey === undefined || !MIGRATED.has(own.plugin)) return terms;
  const migrated = csiNode?.metadata.annotations?.['storage.alpha.kubernetes.io/migrated-plugins'] ?? '';
  if (!migrated.split(',').includes(own.plugin)) return terms;
  const zoneKey = ZONE_KEYS.find((key) =>
    terms?.some((term) => term.matchExpressions?.some((each) => each.key === key)),
  );
  if (terms !== undefined && zoneKey !== undefined) return terms.map((term) => renameKey(term, zoneKey, topologyKey));
  const zones = zoneLabelOf(volume)
    .split('__')
    .filter((zone) => zone !== '');
  if (zones.length === 0) return terms;
  const demand = { key: topologyKey, operator: 'In', values: zones };
  return (terms ?? [{}]).map((term) => ({ ...term, matchExpressions: [...(term.matchExpressions ?? []), demand] }));
}

function renameKey(term: NodeSelectorTerm, from: string, to: string): NodeSelectorTerm {
  const matchExpressions = (term.matchExpressions ?? []).map((each) =>
    each.key === from ? { ...each, key: to } : each,
  );
  return { ...term, matchExpressions };
}

function handleOf(field: string, name: string, zone: string): string {
  if (field === 'gcePersistentDisk') {
    const zones = zone.split('__');
    if (zones.length > 1)
      return `projects/UNSPECIFIED/regions/${(zones[0] ?? '').replace(/-[^-]*$/, '')}/disks/${name}`;
    return `projects/UNSPECIFIED/zones/${zone || 'UNSPECIFIED'}/disks/${name}`;
  }
  if (field === 'awsElasticBlockStore' && name.startsWith('aws://')) return name.slice(6).replace(/^[^/]*\//, '');
  return name;
}
