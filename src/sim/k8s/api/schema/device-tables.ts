/**
 * The fields of dynamic resource allocation (devices and claims), in the notation of `schema.ts`.
 * @source staging/src/k8s.io/api/resource/v1, json tags and markers
 */
export const resourceTable = `
ResourceSlice ...meta.TypeMeta metadata:meta.ObjectMeta spec!:ResourceSliceSpec
ResourceSliceSpec driver!:string pool!:ResourcePool nodeName:*string nodeSelector:*core.NodeSelector allNodes:*bool
  devices:[]Device perDeviceNodeSelection:*bool sharedCounters:[]CounterSet
  partitionTypeAttribute%:*FullyQualifiedName skipNodeOperations%:[]SkipNodeOperation@set
CounterSet name!:string counters+:{}Counter
ResourcePool name!:string generation!:int64 resourceSliceCount!:int64
Device name!:string attributes:{}DeviceAttribute capacity:{}DeviceCapacity
  consumesCounters:[]DeviceCounterConsumption nodeName:*string nodeSelector:*core.NodeSelector allNodes:*bool
  taints:[]DeviceTaint bindsToNode:*bool bindingConditions:[]string bindingFailureConditions:[]string
  allowMultipleAllocations:*bool nodeAllocatableResources%#14:{}NodeAllocatableResource
NodeAllocatableResource mapping#3:*NodeAllocatableMapping overhead:*NodeAllocatableOverhead
NodeAllocatableMapping capacityKey:*QualifiedName capacityMultiplier:*Quantity deviceMultiplier:*Quantity
NodeAllocatableOverhead perPod:*Quantity perContainer:*Quantity
DeviceCounterConsumption counterSet!:string counters+:{}Counter compatibilityGroups%:[]string
DeviceCapacity value!:Quantity requestPolicy:*CapacityRequestPolicy
Counter value!:Quantity
CapacityRequestPolicy default:*Quantity validValues#3:[]Quantity validRange:*CapacityRequestPolicyRange
CapacityRequestPolicyRange min+:*Quantity max:*Quantity step:*Quantity
DeviceAttribute int#2:*int64 bool:*bool string:*string version:*string ints%:[]int64 bools%:[]bool
  strings%:[]string versions%:[]string
DeviceTaint key!:string value:string effect!:DeviceTaintEffect timeAdded:*Time
ResourceClaim ...meta.TypeMeta metadata:meta.ObjectMeta spec?:ResourceClaimSpec status:ResourceClaimStatus
ResourceClaimSpec devices?:DeviceClaim
DeviceClaim requests?:[]DeviceRequest constraints:[]DeviceConstraint config:[]DeviceClaimConfiguration
DeviceRequest name!:string exactly:*ExactDeviceRequest firstAvailable:[]DeviceSubRequest
ExactDeviceRequest deviceClassName!:string selectors:[]DeviceSelector allocationMode:DeviceAllocationMode
  count:int64 adminAccess:*bool tolerations:[]DeviceToleration capacity:*CapacityRequirements
  derivedAttributes%:[]DeviceDerivedAttribute
DeviceSubRequest name!:string deviceClassName!:string selectors:[]DeviceSelector allocationMode:DeviceAllocationMode
  count:int64 tolerations:[]DeviceToleration capacity:*CapacityRequirements
  derivedAttributes%:[]DeviceDerivedAttribute
CapacityRequirements requests:{}Quantity
DeviceDerivedAttribute name!:FullyQualifiedName expression!:string
DeviceSelector cel:*CELDeviceSelector
CELDeviceSelector expression!:string
DeviceConstraint requests:[]string matchAttribute:*FullyQualifiedName distinctAttribute:*FullyQualifiedName
DeviceClaimConfiguration requests:[]string ...DeviceConfiguration
DeviceConfiguration opaque:*OpaqueDeviceConfiguration
OpaqueDeviceConfiguration driver!:string parameters!:RawExtension
DeviceToleration key:string operator:DeviceTolerationOperator value:string effect:DeviceTaintEffect
  tolerationSeconds:*int64
ResourceClaimStatus allocation:*AllocationResult reservedFor:[]ResourceClaimConsumerReference~uid@uid
  devices#4:[]AllocatedDeviceStatus@driver,device,pool,shareID
ResourceClaimConsumerReference apiGroup:string resource!#3:string name!:string uid!:string
AllocationResult devices:DeviceAllocationResult nodeSelector#3:*core.NodeSelector allocationTimestamp#5:*Time
DeviceAllocationResult results:[]DeviceRequestAllocationResult config:[]DeviceAllocationConfiguration
DeviceRequestAllocationResult request!:string driver!:string pool!:string device!:string adminAccess:*bool
  tolerations:[]DeviceToleration bindingConditions:[]string bindingFailureConditions:[]string shareID:*string
  consumedCapacity:{}Quantity skipNodeOperations%:[]SkipNodeOperation@set
DeviceAllocationConfiguration source!:AllocationConfigSource requests:[]string ...DeviceConfiguration
DeviceClass ...meta.TypeMeta metadata:meta.ObjectMeta spec?:DeviceClassSpec
DeviceClassSpec selectors:[]DeviceSelector config:[]DeviceClassConfiguration extendedResourceName#4:*string
DeviceClassConfiguration ...DeviceConfiguration
DeviceTaintRule ...meta.TypeMeta metadata:meta.ObjectMeta spec!:DeviceTaintRuleSpec status:DeviceTaintRuleStatus
DeviceTaintRuleSpec deviceSelector:*DeviceTaintSelector taint+:DeviceTaint
DeviceTaintSelector driver#2:*string pool:*string device:*string
DeviceTaintRuleStatus conditions:[]meta.Condition~type@type
ResourceClaimTemplate ...meta.TypeMeta metadata:meta.ObjectMeta spec?:ResourceClaimTemplateSpec
ResourceClaimTemplateSpec metadata:meta.ObjectMeta spec?:ResourceClaimSpec
AllocatedDeviceStatus driver!:string pool!:string device!:string shareID#7:*string
  conditions?#4:[]meta.Condition@type data:*RawExtension networkData:*NetworkDeviceData
NetworkDeviceData interfaceName:string ips:[]string hardwareAddress:string
`;
