/** How Kubernetes 1.34, the real server of the comparison, differs from the 1.37 that we simulate. */
import type { Explanation } from './explanation.ts';
import { DEVICES, NEWEST_DIFFERENCES } from './newest-differences.ts';

/** Feature gates that 1.37 turns on by default, and 1.34 only on request. The real server gets them. */
export const LATER_GATES = [
  'ClearingNominatedNodeNameAfterBinding',
  'ContainerRestartRules',
  'DeploymentReplicaSetTerminatingReplicas',
  'DRAConsumableCapacity',
  'DRADeviceBindingConditions',
  'DRADeviceTaints',
  'DRAExtendedResource',
  'DRAPartitionableDevices',
  'EnvFiles',
  'HostnameOverride',
  'HPAConfigurableTolerance',
  'HPAScaleToZero',
  'ImageVolume',
  'MaxUnavailableStatefulSet',
  'MutableCSINodeAllocatableCount',
  'PodTopologyLabelsAdmission',
  'RelaxedServiceNameValidation',
  'ResourceHealthStatus',
  'StrictIPCIDRValidation',
];

/** Each reason says what 1.37 does, and names the function or the feature gate in its source. */
export const VERSION_DIFFERENCES: readonly Explanation[] = [
  {
    reason:
      'a device consumes the counters of another slice, so only their name is checked (validateDeviceCounterConsumption)',
    where: DEVICES,
    real: /must reference a counter(Set)? defined in the ResourceSlice sharedCounters/,
    ours: /consumesCounters\[\d+\]\.counterSet: Invalid value/,
  },
  {
    reason: 'the ID of a device is quoted with its values (UniqueString.MarshalJSON)',
    where: DEVICES,
    blur: (line) => line.replace(/(?<=status\.devices\[\d+\]: \w+ value: )\{"Driver":.*\}/, 'ID'),
  },
  {
    reason: 'the limits of label keys and values are in bytes (content.MaxLenError)',
    reword: [/(part must be no more than \d+|: must be no more than 63) characters/g, '$1 bytes'],
  },
  {
    reason: 'a qualified name is called a label key (content.IsLabelKey)',
    reword: [/a qualified name must consist/, 'a valid label key must consist'],
  },
  {
    reason: 'an empty driver name is only required (ValidateCSIDriverName)',
    real: /(driver|attacher|drivers\[\d+\]\.name): Invalid value: "": a lowercase RFC 1123 subdomain/,
  },
  {
    reason: 'a pod spec has a scheduling group (GenericWorkload)',
    blur: (line) => line.replace(',"SchedulingGroup":null', ''),
  },
  {
    reason: 'a rule may restart all containers (RestartAllContainersOnContainerExits)',
    reword: [/supported values: "Restart"$/, '$&, "RestartAllContainers"'],
  },
  {
    reason: 'the message names the pod (validateResizePolicy)',
    reword: [/when `restartPolicy` is 'Never'$/, "when pod `restartPolicy` is 'Never'"],
  },
  {
    reason: 'the rules of an init container need its restart policy (validateInitContainerRestartPolicy)',
    ours: /initContainers\[\d+\]\.restartPolicy: Required value: must specify restartPolicy/,
  },
  {
    reason: 'an init container cannot restart for a resize (validateInitContainers)',
    ours: /must not be set to 'RestartContainer' for non-sidecar/,
  },
  {
    reason: 'other resources than cpu and memory cannot start a list either (dropCPUMemoryUpdates)',
    // The pod `running` has both lists.
    where: /(?<!running)\/resize$/,
    body: /"(limits|requests)":\{("(cpu|memory)":"[^"]*",)*"(?!(cpu|memory)")/,
    ours: /^FieldValueForbidden spec: Forbidden: only cpu and memory resources are mutable$/,
  },
  {
    reason: 'the error names the right field (validatePodResourceClaimStatuses)',
    reword: [
      /(?<=status\.resourceClaimStatuses\[\d+\]\.)name(?=: Invalid value: .*RFC 1123|.*must be no more)/,
      'resourceClaimName',
    ],
  },
  {
    reason: 'a slice without devices omits them (ResourceSliceSpec)',
    where: /^ResourceSlice /,
    real: /^spec\.devices = null$/,
  },
  {
    reason: "an update checks the attacher's name too (validateVolumeAttachmentSpec)",
    where: /^VolumeAttachment PUT/,
    ifInvalid: true,
    ours: /^FieldValue(Invalid|TooLong) spec\.attacher/,
  },
  {
    reason: 'pod-level resources can be resized (InPlacePodLevelResourcesVerticalScaling)',
    stops: /pods with pod-level resources cannot be resized/,
  },
  {
    reason: 'init containers can be resized (InPlacePodVerticalScalingInitContainers)',
    stops: /resources for non-sidecar init containers are immutable/,
  },
  {
    reason: 'the containers of a suspended Job may get other resources (MutablePodResourcesForSuspendedJobs)',
    where: /^Job PUT .*suspended$/,
    real: /spec\.template: .*field is immutable$/,
    ours: /spec\.template\.spec: .*field is immutable$/,
  },
  {
    reason: 'the start time of a Job is called immutable (ValidateJobStatusUpdate)',
    real: /startTime cannot be removed for unsuspended job/,
    ours: /field is immutable for unsuspended job once set/,
  },
  {
    reason: 'a missing maximum is required (HorizontalPodAutoscalerSpec)',
    reword: [
      /Invalid spec\.maxReplicas: Invalid value: 0: must be greater than 0$/,
      'Required spec.maxReplicas: Required value',
    ],
  },
  {
    reason: 'the maximum is at least 1 (validateHorizontalPodAutoscalerSpec)',
    reword: [/(spec\.maxReplicas: Invalid value: -\d+: must be greater than) 0$/, '$1 or equal to 1'],
  },
  { reason: 'external IPs are deprecated (GetWarningsForService)', ours: /^warning .*spec\.externalIPs is deprecated/ },
  {
    reason: 'the status of a new ServiceCIDR is dropped (ServiceCIDRStatusFieldWiping)',
    where: /^ServiceCIDR (POST|PUT .*base$)/,
    real: /^status[. ](?!\d)/,
    ours: /^status[. ](?!\d)/,
  },
  {
    reason: 'the fields of a StorageClass are called immutable (ValidateStorageClassUpdate)',
    where: /^StorageClass PUT/,
    real: /updates to \w+ are forbidden/,
    ours: /^\w+ (parameters|provisioner|reclaimPolicy): .*field is immutable$/,
  },
  {
    reason: 'the volume of an attachment is validated on update too (ValidateVolumeAttachment)',
    where: /^VolumeAttachment PUT/,
    ours: /^FieldValueInvalid spec\.source\.persistentVolumeName:/,
  },
  {
    reason: 'the path of a toleration is not doubled (node/validation validateTolerations)',
    reword: [/scheduling\.tolerations\.tolerations/, 'scheduling.tolerations'],
  },
  {
    reason: 'an empty handler is required (ValidateRuntimeClass)',
    reword: [/Invalid handler: Invalid value: "": a lowercase.*/, 'Required handler: Required value'],
  },
  {
    reason: 'a duplicate is reported for the item, not its key (resource/validation validateSet)',
    where: DEVICES,
    reword: [/^(FieldValueDuplicate \S+\])\.(name|uid):/, '$1:'],
  },
  {
    reason: 'a name without a domain has another message (validateFullyQualifiedName)',
    where: DEVICES,
    reword: [/must include a domain$/, 'a fully qualified name must be a domain and a name separated by a slash'],
  },
  {
    reason: 'an empty part of a name is invalid (resource/validation validateQualifiedName)',
    where: DEVICES,
    reword: [
      /Required (\S+?)(?:\[\/\])?: Required value(: the \w+ must not be empty)$/,
      'Invalid $1: Invalid value: ""$2',
    ],
  },
  {
    reason: 'an empty name is no C identifier (resource/validation validateQualifiedName)',
    where: DEVICES,
    real: /name required$/,
    ours: /Invalid value: "": a (valid C identifier|fully qualified name)/,
  },
  {
    reason: 'a wrong key is reported for the map (resource/validation validateMap)',
    where: DEVICES,
    reword: [
      /(\.(?:attributes|capacity|counters))\[[^\]]*\](: (Invalid value: "[^"]*": (a valid C identifier|a lowercase|must )|Too long))/,
      '$1$2',
    ],
  },
  {
    reason: 'an attribute without a value is invalid (validateDeviceAttribute)',
    where: DEVICES,
    reword: [/Required (\S+) Required value(: exactly one value must be specified)$/, 'Invalid $1 Invalid value: ""$2'],
  },
  {
    reason: 'a device taint may have no effect (validDeviceTaintEffects)',
    where: DEVICES,
    reword: [/"NoExecute", "NoSchedule"$/, '$&, "None"'],
  },
  {
    reason: 'a slice has counters or devices (validateResourceSliceSpec)',
    ours: /only one of `sharedCounters` or `devices` is allowed/,
  },
  {
    reason: 'a request with both alternatives is not looked into (validateDeviceRequest)',
    where: DEVICES,
    stops: /exactly one of `exactly` or `firstAvailable` is required, but multiple/,
  },
  {
    reason: 'the immutable spec is not validated again (ValidateResourceClaimUpdate)',
    where: /^ResourceClaim PUT .*base$/,
    real: /^FieldValue\w+ spec\.devices/,
  },
  ...NEWEST_DIFFERENCES,
];
