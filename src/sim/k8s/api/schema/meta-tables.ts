/**
 * The fields of metadata, leases, events, and the reviews, in the notation of `schema.ts`.
 * @source staging/src/k8s.io/api, json tags and markers
 */
export const metaTable = `
GroupResource group!:string resource!:string
DeleteOptions ...TypeMeta gracePeriodSeconds:*int64 preconditions:*Preconditions orphanDependents:*bool
  propagationPolicy:*DeletionPropagation dryRun:[]string ignoreStoreReadErrorWithClusterBreakingPotential:*bool
ListMeta selfLink:string resourceVersion:string continue:string remainingItemCount:*int64 shardInfo:*ShardInfo
ObjectMeta name:string generateName:string namespace:string selfLink:string uid:string resourceVersion:string
  generation:int64 creationTimestamp-:Time deletionTimestamp:*Time deletionGracePeriodSeconds:*int64 labels:{}string
  annotations:{}string ownerReferences:[]OwnerReference~uid@uid finalizers:[]string~@set
  managedFields#17:[]ManagedFieldsEntry
TypeMeta kind:string apiVersion:string
APIVersions ...TypeMeta versions!:[]string serverAddressByClientCIDRs!:[]ServerAddressByClientCIDR
APIGroupList ...TypeMeta groups!:[]APIGroup
APIGroup ...TypeMeta name!:string versions!:[]GroupVersionForDiscovery preferredVersion:GroupVersionForDiscovery
  serverAddressByClientCIDRs:[]ServerAddressByClientCIDR
ServerAddressByClientCIDR clientCIDR!:string serverAddress!:string
GroupVersionForDiscovery groupVersion!:string version!:string
Status ...TypeMeta metadata:ListMeta status:string message:string reason:StatusReason details:*StatusDetails
  code:int32
StatusDetails name:string group:string kind:string uid#6:string causes#4:[]StatusCause retryAfterSeconds:int32
StatusCause reason:CauseType message:string field:string
LabelSelector matchLabels:{}string matchExpressions:[]LabelSelectorRequirement
Preconditions uid:*string resourceVersion:*string
ShardInfo selector!:string
ManagedFieldsEntry manager:string operation:ManagedFieldsOperationType apiVersion:string time:*Time
  fieldsType#6:string fieldsV1:*FieldsV1 subresource:string
OwnerReference apiVersion!#5:string kind!#1:string name!#3:string uid!:string controller#6:*bool
  blockOwnerDeletion:*bool
Condition type!:string status!:ConditionStatus observedGeneration:int64 lastTransitionTime!:Time reason!:string
  message!:string
LabelSelectorRequirement key!:string operator!:LabelSelectorOperator values:[]string
FieldSelectorRequirement key!:string operator!:FieldSelectorOperator values:[]string
`;

/** The answer of `/version`. */
export const versionTable = `
Info major!:string minor!:string emulationMajor:string emulationMinor:string minCompatibilityMajor:string
  minCompatibilityMinor:string gitVersion!:string gitCommit!:string gitTreeState!:string buildDate!:string
  goVersion!:string compiler!:string platform!:string
`;

export const scaleTable = `
Scale ...meta.TypeMeta metadata:meta.ObjectMeta spec:ScaleSpec status:ScaleStatus
ScaleStatus replicas!:int32 selector:string
ScaleSpec replicas:int32
CrossVersionObjectReference kind!:string name!:string apiVersion:string
HorizontalPodAutoscalerSpec scaleTargetRef!:CrossVersionObjectReference minReplicas:*int32 maxReplicas!:int32
  targetCPUUtilizationPercentage:*int32
HorizontalPodAutoscalerStatus observedGeneration:*int64 lastScaleTime:*Time currentReplicas!:int32
  desiredReplicas!:int32 currentCPUUtilizationPercentage:*int32
HorizontalPodAutoscaler ...meta.TypeMeta metadata:meta.ObjectMeta spec!:HorizontalPodAutoscalerSpec
  status:HorizontalPodAutoscalerStatus
`;

export const coordinationTable = `
Lease ...meta.TypeMeta metadata:meta.ObjectMeta spec:LeaseSpec
LeaseSpec holderIdentity:*string leaseDurationSeconds:*int32 acquireTime:*MicroTime renewTime:*MicroTime
  leaseTransitions:*int32 strategy%:*CoordinatedLeaseStrategy preferredHolder%:*string
`;

export const eventsTable = `
Event ...meta.TypeMeta metadata?:meta.ObjectMeta eventTime!:MicroTime series:*EventSeries reportingController:string
  reportingInstance:string action:string reason:string regarding:core.ObjectReference related:*core.ObjectReference
  note:string type:string deprecatedSource:core.EventSource deprecatedFirstTimestamp:Time
  deprecatedLastTimestamp:Time deprecatedCount:int32
EventSeries count!:int32 lastObservedTime!:MicroTime
`;

export const authenticationTable = `
TokenReview ...meta.TypeMeta metadata:meta.ObjectMeta spec!:TokenReviewSpec status:TokenReviewStatus
TokenRequest ...meta.TypeMeta metadata:meta.ObjectMeta spec?:TokenRequestSpec status:TokenRequestStatus
SelfSubjectReview ...meta.TypeMeta metadata:meta.ObjectMeta status:SelfSubjectReviewStatus
TokenReviewSpec token+:string audiences:[]string
TokenReviewStatus authenticated:bool user:UserInfo audiences#4:[]string error#3:string
TokenRequestSpec audiences?:[]string expirationSeconds#4:*int64 boundObjectRef?#3:*BoundObjectReference
  attestations#5:{}[]string
TokenRequestStatus token?:string expirationTimestamp?:Time
SelfSubjectReviewStatus userInfo:UserInfo
UserInfo username:string uid:string groups:[]string extra:{}[]string
BoundObjectReference kind:string apiVersion:string name:string uid:string
`;

export const authorizationTable = `
SubjectAccessReview ...meta.TypeMeta metadata:meta.ObjectMeta spec!:SubjectAccessReviewSpec
  status:SubjectAccessReviewStatus
SelfSubjectAccessReview ...meta.TypeMeta metadata:meta.ObjectMeta spec!:SelfSubjectAccessReviewSpec
  status:SubjectAccessReviewStatus
LocalSubjectAccessReview ...meta.TypeMeta metadata:meta.ObjectMeta spec!:SubjectAccessReviewSpec
  status:SubjectAccessReviewStatus
SelfSubjectRulesReview ...meta.TypeMeta metadata:meta.ObjectMeta spec!:SelfSubjectRulesReviewSpec
  status:SubjectRulesReviewStatus
SubjectAccessReviewStatus allowed!:bool denied#4:bool reason#2:string evaluationError:string
SubjectAccessReviewSpec resourceAttributes:*ResourceAttributes nonResourceAttributes:*NonResourceAttributes
  user:string groups:[]string extra:{}[]string uid:string
SelfSubjectAccessReviewSpec resourceAttributes:*ResourceAttributes nonResourceAttributes:*NonResourceAttributes
SelfSubjectRulesReviewSpec namespace:string
SubjectRulesReviewStatus resourceRules!:[]ResourceRule nonResourceRules!:[]NonResourceRule incomplete!:bool
  evaluationError:string
ResourceAttributes namespace:string verb:string group:string version:string resource:string subresource:string
  name:string fieldSelector:*FieldSelectorAttributes labelSelector:*LabelSelectorAttributes
NonResourceAttributes path:string verb:string
NonResourceRule verbs!:[]string nonResourceURLs:[]string
ResourceRule verbs!:[]string apiGroups:[]string resources:[]string resourceNames:[]string
LabelSelectorAttributes rawSelector:string requirements:[]meta.LabelSelectorRequirement
FieldSelectorAttributes rawSelector:string requirements:[]meta.FieldSelectorRequirement
`;
