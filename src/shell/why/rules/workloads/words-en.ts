import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { counted } from '../../../../sim/lib/language.ts';
import type { WorkloadsKinds } from './kinds.ts';

export const workloadsEnglish: Sentences<WorkloadsKinds> = {
  podUnscheduled: ({ subject, error }) => `${subject} waits for a node: ${error}`,
  volumesNotReady: ({ subject }) => `${subject} is not scheduled until its volumes are ready.`,
  podUnseen: ({ subject }) => `${subject} waits for a node, and no scheduler has looked at it yet.`,
  otherScheduler: ({ subject, scheduler }) =>
    `${subject} waits for a scheduler called ${scheduler}; no scheduler of that name runs.`,
  podOnLostNode: ({ subject, node }) => `${subject} is on ${node}, whose kubelet does not work.`,
  waitsForEnd: ({ subject, node }) =>
    `${subject} replaces this pod only when it has ended, and only the kubelet of ${node} can confirm that. Waiting does not help.`,
  outOfService: ({ node }) =>
    `Bring ${node} back. Or, once you are sure that it is switched off, mark it as out of service.`,
  needsItsNode: ({ node }) => `Bring ${node} back: no node that works can use the pod's volume.`,
  nobodyReplaces: 'The pod has no controller, so nothing replaces it.',
  staysTerminating: ({ node }) =>
    `The pod no longer counts as a replica. It stays Terminating until ${node} is back or deleted.`,
  toleratesLoss: ({ taint, seconds }) =>
    seconds === undefined
      ? `The pod tolerates ${taint} without tolerationSeconds, so it is never evicted or replaced.`
      : `The pod tolerates ${taint} for ${seconds} s. After that it is evicted and replaced.`,
  alsoLackPods: ({ workloads, more }) =>
    `Also short of ready pods, for the same reason: ${workloads.join(', ')}${more > 0 ? ` and ${more} more` : ''}.`,
  isGoing: ({ subject, finalizers }) => `${subject} is being deleted, but waits for its finalizers: ${finalizers}`,
  podGoing: ({ subject, finalizers }) =>
    `${subject} is being deleted, but waits${finalizers && ': '}${finalizers || '.'}`,
  podWaits: ({ subject, reason, error }) => `${subject}: ${reason}. ${error}`.trim(),
  capabilityDropped: ({ container, capability }) =>
    `Container ${container} has dropped the capability ${capability}, which that operation needs.`,
  readOnlyRoot: ({ container }) =>
    `Container ${container} has readOnlyRootFilesystem: it can write only to volumes, such as an emptyDir.`,
  noWorkers: ({ subject, error }) => `${subject} runs, but its server has no workers and answers no requests: ${error}`,
  profileRefuses: ({ container, profile }) =>
    `Container ${container} has the security profile ${profile}, which refuses that.`,
  runtimeMissing: ({ subject, handler }) =>
    `containerd on ${subject} has no runtime ${handler}, which the pod's RuntimeClass names.`,
  profileMissing: ({ subject, profile, others }) =>
    `${subject} has no profile ${profile}${others === '' ? ', and neither has any other machine' : `; it is on ${others}`}.`,
  probeKills: ({ subject, error }) =>
    `${subject}: the kubelet keeps restarting its container, because a probe fails: ${error}`,
  podNotReady: ({ subject, error }) => `${subject} runs but is not ready${error === '' ? '.' : `: ${error}`}`,
  noServiceAccountToken: ({ subject }) => `${subject} has no token of a ServiceAccount.`,
  awaitsProbe: ({ container, probe, seconds }) =>
    `The kubelet has not probed its container ${container} yet: the ${probe} probe is due in ${seconds} s.`,
  pulls: ({ subject, image }) => `${subject} is still pulling ${image}.`,
  pullWaits: ({ subject, image }) =>
    `Its image has to wait: ${subject} is pulling ${image}, and limits parallel pulls (serializeImagePulls).`,
  outranks: ({ subject, priority }) =>
    `${subject} has a higher priority (${priority}), so its pods get the nodes first.`,
  requestsMost: ({ subject, pods, percent, resource }) =>
    `${subject} holds ${percent} % of all requests for ${resource} (pods: ${pods}).`,
  containerLogged: ({ container, error }) => `Container ${container} has logged: ${error}`,
  schedulerIdle: ({ subject, scheduler }) =>
    `${subject} waits for the scheduler ${scheduler}, which runs but has not looked at it.`,
  portTaken: ({ subject, port, node }) => `${subject} holds the host port ${port} on ${node}.`,
  waitsForSuccessor: ({ subject, port }) =>
    `${subject} holds the host port ${port}, and the rollout removes it only when its successor is ready.`,
  volumeTies: ({ subject, places }) => `Its ${subject} can only be used on ${places}.`,
  volumeWithoutNode: ({ subject, places }) =>
    `Its ${subject} can only be used on ${places}, and there is no such node. A new claim gets a new, empty volume.`,
  alsoFound: ({ oddity }) => `Also found, perhaps unrelated: ${oddity}`,
  waitsInCircle: ({ subject, steps }) =>
    `${subject} waits for itself${steps.length > 1 ? `, through ${steps.slice(0, -1).join(' → ')}` : ': it calls its own DNS name'}.`,
  onlyReadyPods: ({ subject }) => `${subject} sends requests only to pods that are ready.`,
  createsInOrder: ({ subject, pod }) =>
    `${subject} creates ${pod} only when the pods before it are ready. With podManagementPolicy: Parallel it does not wait.`,
  alsoSelects: ({ subject, selector, other }) =>
    `The selector of ${subject} (${selector}) also matches the pod labels of ${other}.`,
  repels: ({ subject, selector, node }) =>
    `The podAntiAffinity of ${subject} keeps pods with ${selector} away from ${node}.`,
  severalBudgets: ({ subject, budgets }) =>
    `A pod with more than one budget cannot be evicted, and ${subject} has ${budgets.join(' and ')}.`,
  unpublished: ({ subject, pod }) =>
    `${pod} has no DNS name until it is ready: ${subject} lacks publishNotReadyAddresses.`,
  oneMoreFails: ({ subject }) => `${subject} has enough ready pods, but another of its pods is not ready.`,
  flood: ({ count, status, areReplaced }) =>
    `${count} pods have the status ${status}${areReplaced ? '; their ReplicaSet replaces each one' : ''}.`,
  floodLeft: ({ subject, count, status }) =>
    `${subject} has ${count} old failed pods (${status}). You can delete them.`,
  namesNode: ({ subject, node }) =>
    `${subject} bypasses the scheduler with nodeName: ${node}, where the pod does not fit.`,
  bypassesScheduler: ({ subject }) =>
    `${subject} waits until the scheduler chooses a node, but the pod's nodeName bypasses the scheduler. Use a nodeSelector.`,
  wantsPods: ({ subject, wanted, ready }) =>
    `${subject} wants ${counted(wanted, 'pod')}; ${counted(ready, 'is', 'are')} ready.`,
  isRenewed: ({ subject, wanted, renewed }) => `${subject} has a new version: ${renewed} of ${wanted} pods have it.`,
  isPaused: ({ subject }) => `${subject} was changed, but its rollout is paused.`,
  wantsNone: ({ subject }) => `${subject} is scaled to 0 replicas.`,
  notActedUpon: ({ subject }) => `${subject} was changed, and no controller has acted on it.`,
  podsRefused: ({ subject, error }) => `${subject} cannot create its pods: ${error}`,
  selectsNobody: ({ subject, selector }) => `${subject} looks for pods with ${selector}; there is none.`,
  noReadyPods: ({ subject }) => `${subject} finds pods, but none is ready.`,
  staleEndpoints: ({ subject }) => `The endpoints of ${subject} are not those of its pods.`,
  addressAsName: ({ subject }) =>
    `The externalName of ${subject} is an address, but DNS treats it as a name. Use a Service without a selector and an EndpointSlice.`,
  stillRuns: ({ subject, done, running }) =>
    `${subject} does not end: its container ${done} is done, but ${running} still runs. A sidecar belongs in initContainers, with restartPolicy: Always.`,
  noSelector: ({ subject }) =>
    `${subject} has no endpoints: it has no selector, and nobody has written an EndpointSlice for it.`,
  initRuns: ({ subject, container, error }) =>
    `${subject} waits for its init container ${container}${error === '' ? '.' : `; last log line: ${error}`}`,
  gated: ({ subject, condition }) =>
    `${subject} is not ready: nobody has set the condition ${condition} of its readinessGates to True.`,
  fitsNoNode: ({ subject }) => `${subject} has no pods: no node fits its nodeSelector, affinity and tolerations.`,
  notReplaced: ({ subject }) =>
    `${subject} has an earlier template, and a StatefulSet does not replace a pod that is not ready. Delete the pod.`,
  noPodNames: ({ subject, service }) =>
    `The pods of ${subject} have no DNS names: its serviceName is ${service}, and there is no such Service.`,
  noEviction: ({ subject, needed, healthy }) =>
    `${subject} allows no eviction. Healthy pods: ${healthy}; required: ${needed}.`,
  notDrained: ({ subject, pod }) => `${subject} is cordoned, but not drained: ${pod} may not be evicted.`,
  configIgnored: ({ subject, error }) =>
    `${subject} still works with its old settings, because it cannot read the new ones: ${error}`,
  deadEndpoints: ({ subject, addresses }) =>
    `The EndpointSlice of ${subject} names ${addresses}, where nobody listens.`,
  closedDomain: ({ subject, key }) =>
    `The pod does not tolerate a taint of ${subject}. That node still counts as an empty domain of ${key}. With nodeTaintsPolicy: Honor it does not.`,
  skipsRuns: ({ subject, job }) =>
    `${subject} skips its runs: job/${job} is still active, and its concurrencyPolicy is Forbid.`,
  replacesRuns: ({ subject, job }) =>
    `${subject} deleted job/${job} before it had finished. The next run was due, and its concurrencyPolicy is Replace.`,
  releaseStuck: ({ subject, revision, status }) =>
    `Revision ${revision} of the Helm release ${subject} is ${status}. “helm rollback” returns to an earlier one.`,
  suspended: ({ subject }) => `${subject} is suspended: it starts no pods.`,
  jobFails: ({ subject, failed }) =>
    `${subject} is not done${failed === 0 ? '' : `: ${failed} of its pods have failed`}.`,
  scalingUndone: ({ subject, target, replicas }) =>
    `Each “kubectl apply” of ${target} undoes the work of ${subject}: its manifest says replicas: ${replicas}.`,
  noMetricsApi: 'Nothing in this cluster serves the metrics API. metrics-server does.',
  jobGaveUp: ({ subject, error }) => `${subject} has failed and starts no more pods: ${error}`,
  jobsRefused: ({ subject, error }) => `${subject} cannot create its Jobs: ${error}`,
  noJobs: ({ subject }) => `No controller starts the Jobs of ${subject}.`,
  lastJobFails: ({ subject }) => `The latest run of ${subject} has not succeeded.`,
  failedBeforeChange: ({ subject, job }) =>
    `${subject} has a new template since ${job} failed. Wait for the next run, or start one now.`,
  oldJob: ({ subject }) => `${subject} has an earlier template, and a Job never gets the new one. Delete the Job.`,
  blocksRuns: ({ subject }) => `While ${subject} is active, it blocks the next runs (concurrencyPolicy: Forbid).`,
  notAvailable: ({ subject, error }) => `${subject} is not available: ${error}`,
};
