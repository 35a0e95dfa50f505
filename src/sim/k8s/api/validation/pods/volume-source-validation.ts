/**
 * Validation of volume sources in pods and PersistentVolumes.
 * @source pkg/apis/core/validation/validation.go validateVolumeSource, ValidatePersistentVolumeSpec
 */

import { integer, record } from '../../../../lib/fields.ts';
import { steadyRegex } from '../../../../lib/regex/steady-regex.ts';
import { type FieldError, invalid, notSupported, required, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isInRange } from '../../names.ts';
import { validateRequired } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { textIn } from '../fields.ts';
import { validateDescendingPath, validateNoBacksteps } from './path-validation.ts';

/** Required fields, in the order of the server's errors. */
const REQUIRED_FIELDS: Readonly<Record<string, string>> = {
  awsElasticBlockStore: 'volumeID',
  azureDisk: 'diskName diskURI',
  azureFile: 'secretName shareName',
  cephfs: 'monitors',
  cinder: 'volumeID',
  flexVolume: 'driver',
  gcePersistentDisk: 'pdName',
  gitRepo: 'repository',
  glusterfs: 'endpoints path',
  iscsi: 'targetPortal iqn',
  local: 'path',
  nfs: 'server path',
  persistentVolumeClaim: 'claimName',
  photonPersistentDisk: 'pdID',
  portworxVolume: 'volumeID',
  rbd: 'monitors image',
  quobyte: 'registry volume',
  scaleIO: 'gateway system volumeName',
  storageos: 'volumeName',
  vsphereVolume: 'volumePath',
};
/** Details of the error for a missing field. */
const HINTS: Readonly<Record<string, string>> = {
  registry: 'must be a host:port pair or multiple pairs separated by commas',
};
const BLOB_URI = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';
const MANAGED_URI = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
export const LONG_ISCSI_NAME =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';
/** Name of an iSCSI target (IQN, EUI or NAA). */
const QUALIFIED_NAME = steadyRegex(/iqn\.\d{4}-\d{2}\.[\w.-]+:[^,;*&$|\s]+$|^eui.\w{16}$|^naa.\w{32}$/);
/** Secret references of a CSI driver. */
const DRIVER_SECRETS = ['controllerPublish', 'controllerExpand', 'nodePublish', 'nodeExpand'];
/** Sources with another name in error messages. */
const NAMES_IN_ERRORS: Readonly<Record<string, string>> = { gcePersistentDisk: 'persistentDisk' };

/** @param path  the object that contains the source: `spec.volumes[0]` */
export function validateSourceFields(
  errors: FieldError[],
  source: string,
  given: Fields,
  path: string,
  isPersistent: boolean,
): void {
  const field = `${path}.${NAMES_IN_ERRORS[source] ?? source}`;
  for (const name of REQUIRED_FIELDS[source]?.split(' ') ?? []) {
    const value = given[name];
    if (!value || (Array.isArray(value) && value.length === 0)) errors.push(required(`${field}.${name}`, HINTS[name]));
  }
  const partition = integer(given['partition']);
  if (partition < 0 || partition > 255)
    errors.push(invalid(`${field}.partition`, partition, 'must be between 1 and 255, inclusive'));
  RULES[source]?.(errors, given, field, isPersistent);
}

type Rule = (errors: FieldError[], given: Fields, field: string, isPersistent: boolean) => void;

/** What a source needs besides its required fields. */
const RULES: Readonly<Record<string, Rule>> = {
  azureDisk(errors, { cachingMode, kind, diskURI }, field) {
    for (const [name, value, known] of [
      ['cachingMode', cachingMode, ['None', 'ReadOnly', 'ReadWrite']],
      ['kind', kind, ['Dedicated', 'Managed', 'Shared']],
    ] as const)
      if (!known.some((each) => each === value)) errors.push(notSupported(`${field}.${name}`, value, known));
    const [start, form] = kind === 'Managed' ? ['/subscriptions/', MANAGED_URI] : ['https://', BLOB_URI];
    if (!textIn(diskURI).startsWith(start)) errors.push(notSupported(`${field}.diskURI`, textIn(diskURI), [form]));
  },
  azureFile(errors, { secretNamespace }, field) {
    if (secretNamespace === '') errors.push(required(`${field}.secretNamespace`));
  },
  cinder: requireSecret,
  csi: validateDriver,
  fc(errors, { targetWWNs, wwids, lun }, field) {
    const at = `${field}.targetWWNs`;
    if (!targetWWNs && !wwids) errors.push(required(at, 'must specify either targetWWNs or wwids, but not both'));
    if (!targetWWNs) return;
    if (wwids) errors.push(invalid(at, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously'));
    if (lun === undefined) errors.push(required(`${field}.lun`, 'lun is required if targetWWNs is specified'));
    else pushComplaints(errors, `${field}.lun`, lun, isInRange(integer(lun), 0, 255));
  },
  flexVolume(errors, { options }, field) {
    for (const key of Object.keys(record(options)))
      if (/^([^/]*\.)?(kubernetes|k8s)\.io(\/|$)/i.test(key))
        errors.push(invalid(`${field}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'));
  },
  flocker(errors, { datasetName, datasetUUID }, field) {
    if (!datasetName && !datasetUUID) errors.push(required(field, 'one of datasetName and datasetUUID is required'));
    if (datasetName && datasetUUID)
      errors.push(invalid(field, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
    if (textIn(datasetName).includes('/'))
      errors.push(invalid(`${field}.datasetName`, datasetName, "must not contain '/'"));
  },
  gitRepo: (errors, { directory }, field) => validateDescendingPath(errors, textIn(directory), `${field}.directory`),
  glusterfs(errors, { endpointsNamespace: name }, field) {
    if (typeof name !== 'string') return;
    const complaints =
      name === '' ? ['if the endpointnamespace is set, it must be a valid namespace name'] : isDnsLabel(name);
    pushComplaints(errors, `${field}.endpointsNamespace`, name, complaints);
  },
  iscsi(errors, { iqn, lun, initiatorName, chapAuthDiscovery, chapAuthSession, secretRef }, field, isPersistent) {
    const check = (name: string, at: string) => {
      const hint = isPersistent || /^(iqn|eui|naa)/.test(name) ? '' : ' starting with iqn, eui, or naa';
      if (hint !== '' || !QUALIFIED_NAME.test(name))
        errors.push(invalid(`${field}.${at}`, name, `must be valid format${hint}`));
    };
    if (iqn) check(textIn(iqn), 'iqn');
    pushComplaints(errors, `${field}.lun`, lun, isInRange(integer(lun), 0, 255));
    if ((chapAuthDiscovery || chapAuthSession) && !secretRef) errors.push(required(`${field}.secretRef`));
    if (isPersistent) requireSecret(errors, { secretRef }, field, false);
    if (typeof initiatorName === 'string') check(initiatorName, 'initiatorname');
  },
  local: (errors, { path }, field) => validateNoBacksteps(errors, textIn(path), `${field}.path`),
  nfs(errors, { path }, field) {
    if (!textIn(path).startsWith('/')) errors.push(invalid(`${field}.path`, textIn(path), 'must be an absolute path'));
  },
  quobyte(errors, { registry, tenant }, field) {
    if (!registry) return;
    if (textIn(tenant).length > 64)
      errors.push(required(`${field}.tenant`, 'must be a UUID and may not exceed a length of 64 characters'));
    else if (
      !textIn(registry)
        .split(',')
        .every((pair) => /^(\[[^\]]*\]|[^:]*):[^:]*$/.test(pair))
    )
      errors.push(invalid(`${field}.registry`, registry, HINTS['registry'] ?? ''));
  },
  storageos(errors, given, field, isPersistent) {
    for (const name of ['volumeName', 'volumeNamespace'])
      if (given[name]) pushComplaints(errors, `${field}.${name}`, given[name], isDnsLabel(textIn(given[name])));
    requireSecret(errors, given, field, isPersistent);
  },
};

function requireSecret(errors: FieldError[], { secretRef }: Fields, field: string, hasNamespace: boolean): void {
  if (secretRef === undefined) return;
  for (const part of hasNamespace ? ['name', 'namespace'] : ['name'])
    if (!record(secretRef)[part]) errors.push(required(`${field}.secretRef.${part}`));
}

function validateDriver(errors: FieldError[], given: Fields, field: string, isPersistent: boolean): void {
  validateDriverName(errors, String(given['driver'] ?? ''), `${field}.driver`);
  if (isPersistent && !given['volumeHandle']) errors.push(required(`${field}.volumeHandle`));
  for (const use of DRIVER_SECRETS) {
    const at = `${field}.${use}SecretRef`;
    if (given[`${use}SecretRef`] === undefined) continue;
    const { name, namespace } = record(given[`${use}SecretRef`]);
    validateRequired(errors, name, isPersistent || !name ? `${at}.name` : `${field}.name`, isDnsSubdomain);
    if (isPersistent) validateRequired(errors, namespace, `${at}.namespace`, isDnsLabel);
  }
}

export function validateDriverName(errors: FieldError[], name: string, field: string): void {
  if (name === '') {
    errors.push(required(field));
    return;
  }
  if (name.length > 63) errors.push(tooLong(field, 63));
  pushComplaints(errors, field, name, isDnsSubdomain(name.toLowerCase()));
}
