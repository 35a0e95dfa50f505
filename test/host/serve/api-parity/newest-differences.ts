/** What Kubernetes 1.37 has changed in the answers of the API server. `test/sim/k8s/api` has the exact new answers. */
import type { Explanation } from './explanation.ts';

export const DEVICES = /^(DeviceClass|ResourceClaim|ResourceClaimTemplate|ResourceSlice) /;

/** Errors that have another place among the others, as `Kind line`. Declarative validation reports after the kind's own. */
export const REORDERED =
  /^(Device|Resource(Claim|Slice)|\w*Role|Hor|Runtime|Storage|VolumeAttachment|EndpointSlice|IPAddress|IngressClass|NetworkPolicy|Priority\w+tion|\w+PolicyBinding|Replication|CronJob|Job \S+ metadata\.name)|for a windows pod/;

const DECLARED_FORMAT = /(shareID|extendedResourceName|(match|distinct)Attribute|results\[\d+\]\.pool): Invalid value/;
const NEW_FIELD =
  /^.\s*"(DeprecatedServiceAccount|EvictionResponders|BindMountOptions|DefaultUser|User|Mode|Protocol)": /;

/** Of a quoted pod spec or volume source, the values that are set, in any order. */
function withoutLayout(line: string): string {
  const settings = (json: string) =>
    (json.match(/"[^"]+":("(?:[^"\\]|\\.)+"|-?[1-9]\d*|true)/g) ?? []).filter((each) => !each.includes('Deprecated'));
  const isNew = (each: string) => /Deprecated|: null,?$/.test(each) && NEW_FIELD.test(each);
  return line
    .replaceAll(/,"(DerivedAttributes|SkipNodeOperations)":null/g, '')
    .replace(/(?<=value: )\{.*"(Volumes|GCEPersistentDisk)":.*\}/, (json) => settings(json).sort().join())
    .split('\n')
    .filter((each) => !isNew(each))
    .join('\n');
}

/** Each reason says what 1.37 does, and names the function, the type or the feature gate in its source. */
export const NEWEST_DIFFERENCES: readonly Explanation[] = [
  { reason: 'the internal types have more fields, in another order (pkg/apis/core/types.go)', blur: withoutLayout },
  {
    reason: 'a pod may mount trust bundles and certificates (ClusterTrustBundleProjection, PodCertificateRequest)',
    body: /"(clusterTrustBundle|podCertificate)":\{/,
    stops: /^status/,
  },
  {
    reason: 'the reason of a refusal names its authorizer (authorization/union)',
    blur: (line) => line.replace(/(?<=reason = "|: |\\n|^)(node|rbac): /g, ''),
  },
  {
    reason: 'an error names the owner by its index, and a missing part is required (validateOwnerReference)',
    blur: (line) =>
      line
        .replace(/(?<=metadata\.ownerReferences)\[\d+\](?=\S*: )/, '')
        .replace(
          /Invalid (\S*ownerReferences\.\w+): Invalid value: "": (version )?must not/,
          'Required $1: Required value: must not',
        )
        .replace(/version must not be empty$/, 'must be <group>/<version> or <version>'),
  },
  {
    reason: 'a condition without a type is required (ValidateCondition)',
    real: /conditions\[\d+\]\.type: Invalid value: "": name part/,
    ours: /conditions\[\d+\]\.type: Required value: is required$/,
  },
  {
    reason: 'a condition without a status is required (ValidateCondition)',
    reword: [
      /NotSupported (\S*conditions\[\d+\]\.status): Unsupported value: "": .*"Unknown"$/,
      'Required $1: Required value',
    ],
  },
  {
    reason: 'a repeated condition is reported for the item (ValidateConditions)',
    reword: [/^(FieldValueDuplicate \S*conditions\[\d+\])\.type:/, '$1:'],
  },
  {
    reason: 'a declared error of a missing or forbidden field has no details (DeclarativeValidationBeta)',
    where: /^(\w*Role|EndpointSlice|PriorityLevelConfiguration|ValidatingAdmissionPolicyBinding|StorageClass) /,
    reword: [/(\.(verbs|addresses|limited|exempt|queuing|validationActions): (Required value|Forbidden)): .*/, '$1'],
  },
  {
    reason: 'a declared error of an immutable field has no value (DeclarativeValidationBeta)',
    where: /^(StorageClass|RuntimeClass|EndpointSlice|IPAddress|VolumeAttachment|ResourceClaim) /,
    reword: [/(?<=^\w+ (?!metadata)\S+ Invalid value: ).*(?=: field is immutable$)/s, 'null'],
  },
  {
    reason: 'an allocation cannot be modified (ResourceClaimStatus)',
    reword: [/(status\.allocation: Invalid value: null): field is immutable/, '$1: field cannot be modified once set'],
  },
  {
    reason: 'a missing type is required, and a member of another type forbidden (PriorityLevelConfigurationSpec)',
    where: /^PriorityLevelConfiguration /,
    real: /\.type: Unsupported value: ""/,
    ours: /\.type: Required value$|\.(limited|exempt|queuing): Forbidden$/,
  },
  {
    reason: 'a request has at most one decision (CertificateSigningRequestStatus)',
    real: /Approved and Denied conditions are mutually exclusive/,
    ours: /must specify at most one of: `conditions/,
  },
  {
    reason: "a driver's name may have capital letters, and is measured in characters (k8s-long-name-caseless)",
    reword: [
      /(?<=(?:opaque\.driver|results\[\d+\]\.driver|attacher): Invalid value: ".+": )a lowercase (RFC 1123 subdomain must consist of) lower case (.*)'example\.com'/,
      "an $1 $2'Example.com'",
    ],
    blur: (line) => line.replace(/(?<=\.(driver|attacher): Too long: may not be more than 63) characters/, ' bytes'),
  },
  {
    reason:
      'declared formats have other words (k8s-uuid, k8s-extended-resource-name, k8s-resource-fully-qualified-name)',
    where: DEVICES,
    real: DECLARED_FORMAT,
    ours: DECLARED_FORMAT,
  },
  {
    reason: 'a repeated item is quoted whole (validate.ValSliceUnique)',
    where: DEVICES,
    blur: (line) =>
      line.replace(
        /(?<=(requests|firstAvailable|Counters|reservedFor|status\.devices)\[\d+\])(\.\w+)?: Duplicate value.*/,
        '',
      ),
  },
  {
    reason: 'the values of an attribute are a union (DeviceAttribute)',
    where: DEVICES,
    real: /exactly one value must be specified$/,
    ours: /must specify (exactly )?one of: `int`/,
  },
  {
    reason: 'the tolerations of an allocated device are validated (validateDeviceRequestAllocationResult)',
    ours: /^FieldValue\w+ status\.allocation\.devices\.results\[\d+\]\.tolerations/,
  },
  {
    reason: 'a default outside the range is reported for the default (validateRequestPolicyRange)',
    reword: [/validRange\.m(?:in|ax)(: .*default is (less|more) than)/, 'validRange.default$1'],
  },
  {
    reason: 'a step is positive, and no bound is negative (validateRequestPolicyRange)',
    real: /validRange\.step: /,
    ours: /validRange\.\w+: .*must be greater than (zero|or equal to 0)$/,
  },
  {
    reason: 'the fixed fields of a StatefulSet are refused one by one (ValidateStatefulSetUpdate)',
    where: /^StatefulSet /,
    real: /updates to statefulset spec for fields other than/,
    ours: /^\w+ spec\.(selector|volumeClaimTemplates|serviceName|podManagementPolicy): .*field is immutable$/,
  },
  {
    reason: 'a roleRef is immutable (ValidateRoleBindingUpdate)',
    reword: [/cannot change roleRef$/, 'field is immutable'],
  },
  {
    reason: 'a provider ID cannot be modified or cleared (ValidateNodeUpdate)',
    real: /may not change providerID/,
    ours: /spec\.providerID: Invalid value: null: field cannot be/,
  },
  {
    reason: 'the error quotes the end of the range (ValidateNetworkPolicyPort)',
    blur: (line) =>
      line.replace(/(?<=endPort: Invalid value: )-?\d+(?=: must be greater than or equal to `port`)/, 'N'),
  },
  {
    reason: 'an autoscaler has a generation (HPAGeneration)',
    where: /^HorizontalPodAutoscaler /,
    real: /^(metadata\.)?generation = /,
    ours: /^(metadata\.)?generation = /,
  },
  {
    reason:
      'a driver has one more default, and a warning for its tokens (VolumeLimitScaling, CSIServiceAccountTokenSecrets)',
    where: /^CSIDriver /,
    ours: /^spec\.preventPodSchedulingIfMissing = false$|^warning .*serviceAccountTokenInSecrets is unset/,
  },
  {
    reason: 'a review needs exactly one kind of attributes (ValidateSubjectAccessReviewSpec)',
    blur: (line) =>
      line.replace(
        /spec(\.\w+Attributes)?: Invalid value: (.*): (exactly one of nonRes|cannot be specified in comb).*/,
        'spec: $2',
      ),
  },
  {
    reason: "a resize compares a container's claims with the old ones (dropCPUMemoryResourcesFromContainer)",
    where: /\/resize$/,
    body: /"claims":/,
    real: /only cpu and memory resources (for init or sidecar containers )?are mutable$/,
    ours: /only cpu and memory resources (for init or sidecar containers )?are mutable$/,
  },
  {
    reason: 'the limits of a level of another type are validated too (PriorityLevelConfigurationSpec)',
    ifInvalid: true,
    ours: /limitResponse\.queuing: Required value$/,
  },
  { reason: 'an apply is called a patch (applyPatcher)', reword: [/^error decoding YAML/, 'error decoding patch'] },
  {
    reason: 'the refusal of too many evictions has a cause (checkAndDecrement)',
    where: /\/eviction$/,
    ours: /^causes\[0\]\.(reason = "DisruptionBudget"|message = .*too many pending evictions)/,
  },
  { reason: 'a CSINode has a status (CSINodeStatus)', where: /^CSINode /, ours: /^status = / },
  {
    reason: 'the message of a failed attachment has at most 1024 bytes (validateVolumeError)',
    reword: [/(Error\.message: Too long: may not be more than) 262144/, '$1 1024'],
  },
  {
    reason: 'the metadata of a Scale is not validated (ValidateScale)',
    where: /\/scale$/,
    real: /^FieldValue\w+ metadata\./,
  },
  {
    reason: "a Binding's node, labels and annotations are validated (ValidatePodBinding)",
    where: /\/bindings?$/,
    ourStop: /(target\.name|metadata\.(labels|annotations)): Invalid value/,
  },
  {
    reason: 'an update of a Job does not check its generated labels (ValidateJobUpdate)',
    where: /^Job P(UT|ATCH) /,
    real: /^\w+ spec\.template\.metadata\.labels\[|`selector` not auto-generated/,
  },
  {
    reason: "a template's image volume needs its reference (validateImageVolumeSource)",
    ours: /^FieldValueRequired \S*template\.spec\.volumes\[\w+\]\.image\.reference/,
  },
  {
    reason: 'the error names the right field (validateShareProcessNamespace)',
    reword: [/securityContext\.(?=shareProcessNamespace: Invalid)/, ''],
  },
  {
    reason: 'the error explains the two forms (validateContainerStatusAllocatedResourcesStatus)',
    blur: (line) => line.replace(/(?<=must match one of the container's resource claims).*/, ''),
  },
  {
    reason: 'the user of a running container has 32 bits (validateContainerStatusUsers)',
    real: /user\.linux\.uid: Invalid value/,
    ours: /user\.linux\.uid: Invalid value/,
  },
  {
    reason: 'a status update keeps the statuses of claims that it omits (podStatusStrategy)',
    where: /^Pod PUT .*\/status$/,
    ours: /^status\.(resourceClaimStatuses|extendedResourceClaimStatus)/,
  },
  {
    reason:
      "a pod's own resources get more defaults, and decide its class only if set (PodLevelResourcesFixDefaulting)",
    where: /^Pod /,
    real: /^status\.qosClass = |^spec\.resources = /,
    ours: /^status\.qosClass = |^spec\.resources\.(limits|requests)/,
  },
  {
    reason: 'a rule for a review has no effect (ExcludeAdmissionWebhookVirtualResources)',
    ours: /^warning .*is excluded from admission webhooks/,
  },
  {
    reason: 'a set of objects gets a warning (getNonScalarListTypeSetWarnings)',
    ours: /^warning .*list-type: set for items/,
  },
];
