/**
 * The checks that the API's types declare for their fields. Markers in alpha are left out, because the API server does not enforce them.
 * @source staging/src/k8s.io/api, the markers +k8s:beta
 */
import { isCaselessSubdomain, isDnsLabel, isDnsSubdomain, isQualifiedName } from '../../names.ts';
import {
  atMostOneCondition,
  attributeName,
  type Check,
  enumerated,
  extendedResourceName,
  format,
  immutable,
  keyFormat,
  maxBytes,
  maxItems,
  maxLength,
  memberOfType,
  minimum,
  mustBeSet,
  nameFormat,
  noModify,
  oneOf,
  poolName,
  unique,
  uuid,
} from './checks.ts';

/** Checks by the name of a field. A field without checks leads to a type that has some. */
type Markers = Readonly<Record<string, readonly Check[]>>;

const DRIVER = [mustBeSet, format(isCaselessSubdomain), maxLength(63)];
const REQUEST_NAMES = [maxItems(32), unique()];
const COUNTERS = [mustBeSet, keyFormat(isDnsLabel)];
const REQUEST = { selectors: [maxItems(32)], allocationMode: [enumerated], tolerations: [] };
const BINDING_CONDITIONS = { bindingConditions: [maxItems(4)], bindingFailureConditions: [maxItems(4)] };

export const FIELD_MARKERS: Readonly<Record<string, Markers>> = {
  'core.ReplicationController': { metadata: [nameFormat(isDnsSubdomain)], spec: [] },
  'core.ReplicationControllerSpec': { replicas: [minimum(0)], minReadySeconds: [minimum(0)] },
  'batch.CronJob': { spec: [] },
  'batch.CronJobSpec': { schedule: [mustBeSet] },
  'autoscaling.HorizontalPodAutoscaler': { spec: [] },
  'autoscaling.HorizontalPodAutoscalerSpec': { minReplicas: [minimum(0)], maxReplicas: [mustBeSet, minimum(1)] },
  'node.RuntimeClass': { handler: [immutable, mustBeSet, format(isDnsLabel)] },

  'networking.IPAddress': { spec: [] },
  'networking.IPAddressSpec': { parentRef: [mustBeSet, immutable] },
  'networking.ParentReference': { resource: [mustBeSet], name: [mustBeSet] },
  'networking.IngressClass': { spec: [] },
  'networking.IngressClassSpec': { parameters: [] },
  'networking.IngressClassParametersReference': { kind: [mustBeSet], name: [mustBeSet] },
  'networking.NetworkPolicy': { spec: [] },
  'networking.NetworkPolicySpec': { ingress: [], egress: [] },
  'networking.NetworkPolicyIngressRule': { from: [] },
  'networking.NetworkPolicyEgressRule': { to: [] },
  'networking.NetworkPolicyPeer': { ipBlock: [] },
  'networking.IPBlock': { cidr: [mustBeSet] },
  'discovery.EndpointSlice': { addressType: [mustBeSet, immutable, enumerated], endpoints: [] },
  'discovery.Endpoint': { addresses: [mustBeSet, maxItems(100)] },

  'storage.StorageClass': {
    provisioner: [mustBeSet, immutable],
    parameters: [immutable],
    reclaimPolicy: [immutable],
    volumeBindingMode: [immutable],
  },
  'storage.VolumeAttachment': { spec: [immutable] },
  'storage.VolumeAttachmentSpec': { attacher: DRIVER },

  'rbac.Role': { rules: [] },
  'rbac.ClusterRole': { rules: [] },
  'rbac.PolicyRule': { verbs: [mustBeSet] },
  'rbac.RoleBinding': { subjects: [], roleRef: [] },
  'rbac.ClusterRoleBinding': { subjects: [], roleRef: [] },
  'rbac.Subject': { name: [mustBeSet] },
  'rbac.RoleRef': { name: [mustBeSet] },
  'certificates.CertificateSigningRequest': { status: [] },
  'certificates.CertificateSigningRequestStatus': { conditions: [atMostOneCondition('Approved', 'Denied')] },
  'admissionregistration.ValidatingAdmissionPolicyBinding': { spec: [] },
  'admissionregistration.ValidatingAdmissionPolicyBindingSpec': {
    policyName: [mustBeSet],
    validationActions: [mustBeSet],
  },
  'flowcontrol.PriorityLevelConfiguration': { spec: [] },
  'flowcontrol.PriorityLevelConfigurationSpec': { type: [mustBeSet], limited: [] },
  'flowcontrol.LimitedPriorityLevelConfiguration': { limitResponse: [] },
  'flowcontrol.LimitResponse': { type: [mustBeSet] },

  'resource.DeviceClass': { metadata: [nameFormat(isDnsSubdomain)], spec: [] },
  'resource.DeviceClassSpec': {
    selectors: [maxItems(32)],
    config: [maxItems(32)],
    extendedResourceName: [extendedResourceName],
  },
  'resource.DeviceClassConfiguration': { opaque: [] },
  'resource.OpaqueDeviceConfiguration': { driver: DRIVER },
  'resource.ResourceSlice': { spec: [] },
  'resource.ResourceSliceSpec': { devices: [], sharedCounters: [maxItems(8), unique('name')] },
  'resource.CounterSet': { name: [mustBeSet, format(isDnsLabel)], counters: COUNTERS },
  'resource.Device': {
    attributes: [],
    consumesCounters: [maxItems(2), unique('counterSet')],
    taints: [],
    ...BINDING_CONDITIONS,
  },
  'resource.DeviceCounterConsumption': { counterSet: [mustBeSet, format(isDnsLabel)], counters: COUNTERS },
  'resource.DeviceTaint': { effect: [mustBeSet, enumerated] },
  'resource.DeviceTaintRule': { spec: [] },
  'resource.DeviceTaintRuleSpec': { taint: [] },
  'resource.ResourceClaimTemplate': { spec: [] },
  'resource.ResourceClaimTemplateSpec': { spec: [] },
  'resource.ResourceClaim': { spec: [immutable], status: [] },
  'resource.ResourceClaimSpec': { devices: [] },
  'resource.DeviceClaim': {
    requests: [maxItems(32), unique('name')],
    constraints: [maxItems(32)],
    config: [maxItems(32)],
  },
  'resource.DeviceRequest': { exactly: [], firstAvailable: [maxItems(8), unique('name')] },
  'resource.ExactDeviceRequest': REQUEST,
  'resource.DeviceSubRequest': { deviceClassName: [mustBeSet, format(isDnsSubdomain)], ...REQUEST },
  'resource.DeviceToleration': {
    key: [format(isQualifiedName)],
    operator: [mustBeSet, enumerated],
    effect: [enumerated],
  },
  'resource.DeviceConstraint': {
    requests: REQUEST_NAMES,
    matchAttribute: [attributeName],
    distinctAttribute: [attributeName],
  },
  'resource.DeviceClaimConfiguration': { requests: REQUEST_NAMES, opaque: [] },
  'resource.ResourceClaimStatus': {
    allocation: [noModify],
    reservedFor: [maxItems(256), unique('uid')],
    devices: [unique('driver', 'device', 'pool', 'shareID')],
  },
  'resource.AllocationResult': { devices: [] },
  'resource.DeviceAllocationResult': { results: [maxItems(32)], config: [maxItems(64)] },
  'resource.DeviceRequestAllocationResult': {
    driver: DRIVER,
    pool: [mustBeSet, poolName],
    tolerations: [],
    ...BINDING_CONDITIONS,
    shareID: [uuid],
  },
  'resource.DeviceAllocationConfiguration': { source: [mustBeSet, enumerated], requests: REQUEST_NAMES, opaque: [] },
  'resource.AllocatedDeviceStatus': { shareID: [uuid], networkData: [] },
  'resource.NetworkDeviceData': {
    interfaceName: [maxBytes(256)],
    ips: [maxItems(16), unique()],
    hardwareAddress: [maxBytes(128)],
  },
};

/** Checks of a whole struct, which run before those of its fields. */
export const TYPE_MARKERS: Markers = {
  'flowcontrol.PriorityLevelConfigurationSpec': [
    memberOfType('exempt', 'Exempt', 'optional'),
    memberOfType('limited', 'Limited', 'required'),
  ],
  'flowcontrol.LimitResponse': [memberOfType('queuing', 'Queue', 'required')],
  'resource.DeviceAttribute': [oneOf('int', 'bool', 'string', 'version', 'ints', 'bools', 'strings', 'versions')],
};
