/** Annotations the Deployment controller sets on Deployments and their ReplicaSets. @source pkg/controller/deployment/util/deployment_util.go */

/** On both: revision number of the pod template. */
export const REVISION = 'deployment.kubernetes.io/revision';
/** On a ReplicaSet that a rollback has used again: its earlier revision numbers, oldest first, separated by commas. */
export const HISTORY = 'deployment.kubernetes.io/revision-history';
/** On a ReplicaSet: the Deployment's `replicas` when the set was last scaled. */
export const DESIRED = 'deployment.kubernetes.io/desired-replicas';
/** On a ReplicaSet: the same plus maxSurge. */
export const MAX = 'deployment.kubernetes.io/max-replicas';
