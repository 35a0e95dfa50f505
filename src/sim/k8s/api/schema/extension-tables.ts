/**
 * The fields of types that extend or control the API, in the notation of `schema.ts`.
 * @source staging/src/k8s.io/api, json tags and markers
 */
export const admissionregistrationTable = `
ValidatingWebhookConfiguration ...meta.TypeMeta metadata:meta.ObjectMeta webhooks:[]ValidatingWebhook~name@name
MutatingWebhookConfiguration ...meta.TypeMeta metadata:meta.ObjectMeta webhooks:[]MutatingWebhook~name@name
ValidatingAdmissionPolicy ...meta.TypeMeta metadata:meta.ObjectMeta spec:ValidatingAdmissionPolicySpec
  status:ValidatingAdmissionPolicyStatus
ValidatingAdmissionPolicyBinding ...meta.TypeMeta metadata:meta.ObjectMeta spec+:ValidatingAdmissionPolicyBindingSpec
ValidatingWebhook name!:string clientConfig!:WebhookClientConfig rules:[]RuleWithOperations
  failurePolicy:*FailurePolicyType matchPolicy#9:*MatchPolicyType namespaceSelector#5:*meta.LabelSelector
  objectSelector#10:*meta.LabelSelector sideEffects!#6:*SideEffectClass timeoutSeconds:*int32
  admissionReviewVersions!:[]string matchConditions#11:[]MatchCondition~name@name
MutatingWebhook name!:string clientConfig!:WebhookClientConfig rules:[]RuleWithOperations
  failurePolicy:*FailurePolicyType matchPolicy#9:*MatchPolicyType namespaceSelector#5:*meta.LabelSelector
  objectSelector#11:*meta.LabelSelector sideEffects!#6:*SideEffectClass timeoutSeconds:*int32
  admissionReviewVersions!:[]string reinvocationPolicy#10:*ReinvocationPolicyType
  matchConditions#12:[]MatchCondition~name@name
ValidatingAdmissionPolicySpec paramKind:*ParamKind matchConstraints:*MatchResources validations:[]Validation
  failurePolicy:*FailurePolicyType auditAnnotations:[]AuditAnnotation matchConditions:[]MatchCondition~name@name
  variables:[]Variable~name@name
ValidatingAdmissionPolicyStatus observedGeneration:int64 typeChecking:*TypeChecking conditions:[]meta.Condition@type
ValidatingAdmissionPolicyBindingSpec policyName+:string paramRef:*ParamRef matchResources:*MatchResources
  validationActions+:[]ValidationAction@set
WebhookClientConfig url#3:*string service#1:*ServiceReference caBundle:bytes
RuleWithOperations operations:[]OperationType ...Rule
MatchCondition name!:string expression!:string
AuditAnnotation key!:string valueExpression!:string
ParamKind apiVersion:string kind:string
MatchResources namespaceSelector:*meta.LabelSelector objectSelector:*meta.LabelSelector
  resourceRules:[]NamedRuleWithOperations excludeResourceRules:[]NamedRuleWithOperations
  matchPolicy#7:*MatchPolicyType
Validation expression!:string message:string reason:*meta.StatusReason messageExpression:string
Variable name!:string expression!:string
TypeChecking expressionWarnings:[]ExpressionWarning
ParamRef name:string namespace:string selector:*meta.LabelSelector
  parameterNotFoundAction:*ParameterNotFoundActionType
ServiceReference namespace!:string name!:string path:*string port:*int32
Rule apiGroups:[]string apiVersions:[]string resources:[]string scope:*ScopeType
NamedRuleWithOperations resourceNames:[]string ...RuleWithOperations
MutatingAdmissionPolicy ...meta.TypeMeta metadata:meta.ObjectMeta spec:MutatingAdmissionPolicySpec
MutatingAdmissionPolicySpec paramKind:*ParamKind matchConstraints:*MatchResources variables:[]Variable
  mutations:[]Mutation failurePolicy:*FailurePolicyType matchConditions:[]MatchCondition~name@name
  reinvocationPolicy:ReinvocationPolicyType
Mutation patchType!#2:PatchType applyConfiguration:*ApplyConfiguration jsonPatch:*JSONPatch
ApplyConfiguration expression:string
JSONPatch expression:string
MutatingAdmissionPolicyBinding ...meta.TypeMeta metadata:meta.ObjectMeta spec:MutatingAdmissionPolicyBindingSpec
MutatingAdmissionPolicyBindingSpec policyName:string paramRef:*ParamRef matchResources:*MatchResources
ExpressionWarning fieldRef!#2:string warning!:string
`;

export const apiextensionsTable = `
CustomResourceDefinition ...meta.TypeMeta metadata:meta.ObjectMeta spec!:CustomResourceDefinitionSpec
  status:CustomResourceDefinitionStatus
CustomResourceDefinitionSpec group!:string names!#3:CustomResourceDefinitionNames scope!:ResourceScope
  versions!#7:[]CustomResourceDefinitionVersion conversion#9:*CustomResourceConversion preserveUnknownFields:bool
CustomResourceDefinitionStatus conditions?:[]CustomResourceDefinitionCondition@type
  acceptedNames?:CustomResourceDefinitionNames storedVersions?:[]string observedGeneration:int64
CustomResourceConversion strategy!:ConversionStrategyType webhook:*WebhookConversion
CustomResourceDefinitionVersion name!:string served!:bool storage!:bool deprecated#7:bool deprecationWarning:*string
  schema#4:*CustomResourceValidation subresources:*CustomResourceSubresources
  additionalPrinterColumns:[]CustomResourceColumnDefinition selectableFields#9:[]SelectableField
CustomResourceDefinitionNames plural!:string singular:string shortNames:[]string kind!:string listKind:string
  categories:[]string
CustomResourceDefinitionCondition type!:CustomResourceDefinitionConditionType status!:ConditionStatus
  lastTransitionTime:Time reason:string message:string observedGeneration:int64
WebhookConversion clientConfig#2:*WebhookClientConfig conversionReviewVersions!:[]string
CustomResourceSubresources status:*CustomResourceSubresourceStatus scale:*CustomResourceSubresourceScale
SelectableField jsonPath!:string
CustomResourceColumnDefinition name!:string type!:string format:string description:string priority:int32
  jsonPath!:string
CustomResourceValidation openAPIV3Schema:*JSONSchemaProps
WebhookClientConfig url#3:*string service#1:*ServiceReference caBundle:bytes
CustomResourceSubresourceStatus
CustomResourceSubresourceScale specReplicasPath!:string statusReplicasPath!:string labelSelectorPath:*string
JSONSchemaProps id:string $schema:JSONSchemaURL $ref:*string description:string type:string format:string
  title:string default:*JSON maximum:*float64 exclusiveMaximum:bool minimum:*float64 exclusiveMinimum:bool
  maxLength:*int64 minLength:*int64 pattern:string maxItems:*int64 minItems:*int64 uniqueItems:bool
  multipleOf:*float64 enum:[]JSON maxProperties:*int64 minProperties:*int64 required:[]string
  items:*JSONSchemaPropsOrArray allOf:[]JSONSchemaProps oneOf:[]JSONSchemaProps anyOf:[]JSONSchemaProps
  not:*JSONSchemaProps properties:{}JSONSchemaProps additionalProperties:*JSONSchemaPropsOrBool
  patternProperties:{}JSONSchemaProps dependencies:{}JSONSchemaPropsOrStringArray
  additionalItems:*JSONSchemaPropsOrBool definitions:{}JSONSchemaProps externalDocs:*ExternalDocumentation
  example:*JSON nullable:bool x-kubernetes-preserve-unknown-fields:*bool x-kubernetes-embedded-resource:bool
  x-kubernetes-int-or-string:bool x-kubernetes-list-map-keys:[]string x-kubernetes-list-type:*string
  x-kubernetes-map-type:*string x-kubernetes-validations:[]ValidationRule~rule@rule
ValidationRule rule!:string message:string messageExpression:string reason:*FieldValueErrorReason fieldPath:string
  optionalOldSelf:*bool
ServiceReference namespace!:string name!:string path:*string port:*int32
ExternalDocumentation description:string url:string
`;

export const apiregistrationTable = `
APIService ...meta.TypeMeta metadata:meta.ObjectMeta spec:APIServiceSpec status:APIServiceStatus
APIServiceSpec service:*ServiceReference group:string version:string insecureSkipTLSVerify:bool caBundle:bytes
  groupPriorityMinimum!#7:int32 versionPriority!:int32
APIServiceStatus conditions:[]APIServiceCondition~type@type
ServiceReference namespace:string name:string port:*int32
APIServiceCondition type!:APIServiceConditionType status!:ConditionStatus lastTransitionTime:Time reason:string
  message:string
`;

export const flowcontrolTable = `
FlowSchema ...meta.TypeMeta metadata:meta.ObjectMeta spec+:FlowSchemaSpec status:FlowSchemaStatus
PriorityLevelConfiguration ...meta.TypeMeta metadata:meta.ObjectMeta spec+:PriorityLevelConfigurationSpec
  status:PriorityLevelConfigurationStatus
FlowSchemaSpec priorityLevelConfiguration!:PriorityLevelConfigurationReference matchingPrecedence?:int32
  distinguisherMethod:*FlowDistinguisherMethod rules:[]PolicyRulesWithSubjects
FlowSchemaStatus conditions:[]FlowSchemaCondition~type@type
PriorityLevelConfigurationStatus conditions:[]PriorityLevelConfigurationCondition~type@type
PriorityLevelConfigurationSpec type!:PriorityLevelEnablement limited:*LimitedPriorityLevelConfiguration
  exempt:*ExemptPriorityLevelConfiguration
PolicyRulesWithSubjects subjects!:[]Subject resourceRules:[]ResourcePolicyRule
  nonResourceRules:[]NonResourcePolicyRule
PriorityLevelConfigurationReference name!:string
FlowDistinguisherMethod type!:FlowDistinguisherMethodType
FlowSchemaCondition type+:FlowSchemaConditionType status:ConditionStatus lastTransitionTime:Time reason:string
  message:string
PriorityLevelConfigurationCondition type+:PriorityLevelConfigurationConditionType status:ConditionStatus
  lastTransitionTime:Time reason:string message:string
LimitedPriorityLevelConfiguration nominalConcurrencyShares:*int32 limitResponse+:LimitResponse
  lendablePercent:*int32 borrowingLimitPercent:*int32
ExemptPriorityLevelConfiguration nominalConcurrencyShares:*int32 lendablePercent:*int32
Subject kind!:SubjectKind user:*UserSubject group:*GroupSubject serviceAccount:*ServiceAccountSubject
NonResourcePolicyRule verbs!:[]string@set nonResourceURLs!#6:[]string@set
ResourcePolicyRule verbs!:[]string@set apiGroups!:[]string@set resources!:[]string@set clusterScope:bool
  namespaces?:[]string@set
LimitResponse type!:LimitResponseType queuing:*QueuingConfiguration
ServiceAccountSubject namespace!:string name!:string
UserSubject name!:string
GroupSubject name!:string
QueuingConfiguration queues?:int32 handSize?:int32 queueLengthLimit?:int32
`;
