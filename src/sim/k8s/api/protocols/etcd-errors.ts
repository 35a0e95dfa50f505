/** etcd's errors with their original messages. @source etcd:api/v3rpc/rpctypes/error.go */

export type GrpcCode =
  | 'Canceled'
  | 'Unknown'
  | 'InvalidArgument'
  | 'DeadlineExceeded'
  | 'NotFound'
  | 'PermissionDenied'
  | 'ResourceExhausted'
  | 'FailedPrecondition'
  | 'OutOfRange'
  | 'Unimplemented'
  | 'Unavailable'
  | 'DataLoss'
  | 'Unauthenticated';

/** An expected failure. Compare it with an entry of `etcdErrors` by reference or by `message`. */
export interface EtcdError {
  readonly code: GrpcCode;
  readonly message: string;
}

/** All errors a client may receive. */
export const etcdErrors = {
  emptyKey: { code: 'InvalidArgument', message: 'etcdserver: key is not provided' },
  keyNotFound: { code: 'InvalidArgument', message: 'etcdserver: key not found' },
  valueProvided: { code: 'InvalidArgument', message: 'etcdserver: value is provided' },
  leaseProvided: { code: 'InvalidArgument', message: 'etcdserver: lease is provided' },
  tooManyOps: { code: 'InvalidArgument', message: 'etcdserver: too many operations in txn request' },
  duplicateKey: { code: 'InvalidArgument', message: 'etcdserver: duplicate key given in txn request' },
  compacted: { code: 'OutOfRange', message: 'etcdserver: mvcc: required revision has been compacted' },
  futureRevision: { code: 'OutOfRange', message: 'etcdserver: mvcc: required revision is a future revision' },
  noSpace: { code: 'ResourceExhausted', message: 'etcdserver: mvcc: database space exceeded' },
  leaseNotFound: { code: 'NotFound', message: 'etcdserver: requested lease not found' },
  leaseExists: { code: 'FailedPrecondition', message: 'etcdserver: lease already exists' },
  leaseTtlTooLarge: { code: 'OutOfRange', message: 'etcdserver: too large lease TTL' },
  watchCanceled: { code: 'Canceled', message: 'etcdserver: watch canceled' },
  memberExists: { code: 'FailedPrecondition', message: 'etcdserver: member ID already exist' },
  peerUrlExists: { code: 'FailedPrecondition', message: 'etcdserver: Peer URLs already exists' },
  memberNotEnoughStarted: {
    code: 'FailedPrecondition',
    message: 'etcdserver: re-configuration failed due to not enough started members',
  },
  memberBadUrls: { code: 'InvalidArgument', message: 'etcdserver: given member URLs are invalid' },
  memberNotFound: { code: 'NotFound', message: 'etcdserver: member not found' },
  memberNotLearner: { code: 'FailedPrecondition', message: 'etcdserver: can only promote a learner member' },
  learnerNotReady: {
    code: 'FailedPrecondition',
    message: 'etcdserver: can only promote a learner member which is in sync with leader',
  },
  tooManyLearners: { code: 'FailedPrecondition', message: 'etcdserver: too many learner members in cluster' },
  requestTooLarge: { code: 'InvalidArgument', message: 'etcdserver: request is too large' },
  tooManyRequests: { code: 'ResourceExhausted', message: 'etcdserver: too many requests' },
  noLeader: { code: 'Unavailable', message: 'etcdserver: no leader' },
  notLeader: { code: 'FailedPrecondition', message: 'etcdserver: not leader' },
  leaderChanged: { code: 'Unavailable', message: 'etcdserver: leader changed' },
  stopped: { code: 'Unavailable', message: 'etcdserver: server stopped' },
  timeout: { code: 'Unavailable', message: 'etcdserver: request timed out' },
  timeoutLeaderFail: {
    code: 'Unavailable',
    message: 'etcdserver: request timed out, possibly due to previous leader failure',
  },
  timeoutConnectionLost: {
    code: 'Unavailable',
    message: 'etcdserver: request timed out, possibly due to connection lost',
  },
  deadlineExceeded: { code: 'DeadlineExceeded', message: 'context deadline exceeded' },
  unhealthy: { code: 'Unavailable', message: 'etcdserver: unhealthy cluster' },
  corrupt: { code: 'DataLoss', message: 'etcdserver: corrupt cluster' },
  learnerUnsupported: { code: 'FailedPrecondition', message: 'etcdserver: rpc not supported for learner' },
  badLeaderTransferee: { code: 'FailedPrecondition', message: 'etcdserver: bad leader transferee' },
  permissionDenied: { code: 'PermissionDenied', message: 'etcdserver: permission denied' },
  rootUserNotExist: { code: 'FailedPrecondition', message: 'etcdserver: root user does not exist' },
  rootRoleNotExist: { code: 'FailedPrecondition', message: 'etcdserver: root user does not have root role' },
  userExists: { code: 'FailedPrecondition', message: 'etcdserver: user name already exists' },
  commonNameAtGateway: {
    code: 'InvalidArgument',
    message: 'CommonName of client sending a request against gateway will be ignored and not used as expected',
  },
  userEmpty: { code: 'InvalidArgument', message: 'etcdserver: user name is empty' },
  userNotFound: { code: 'FailedPrecondition', message: 'etcdserver: user name not found' },
  roleExists: { code: 'FailedPrecondition', message: 'etcdserver: role name already exists' },
  roleNotFound: { code: 'FailedPrecondition', message: 'etcdserver: role name not found' },
  roleEmpty: { code: 'InvalidArgument', message: 'etcdserver: role name is empty' },
  authFailed: {
    code: 'InvalidArgument',
    message: 'etcdserver: authentication failed, invalid user ID or password',
  },
  noPasswordUser: { code: 'Unknown', message: 'auth: authentication failed, password was given for no password user' },
  roleNotGranted: { code: 'FailedPrecondition', message: 'etcdserver: role is not granted to the user' },
  permissionNotGranted: {
    code: 'FailedPrecondition',
    message: 'etcdserver: permission is not granted to the role',
  },
  authNotEnabled: { code: 'FailedPrecondition', message: 'etcdserver: authentication is not enabled' },
  invalidAuthToken: { code: 'Unauthenticated', message: 'etcdserver: invalid auth token' },
  invalidAuthManagement: { code: 'InvalidArgument', message: 'etcdserver: invalid auth management' },
  authOldRevision: { code: 'InvalidArgument', message: 'etcdserver: revision of auth store is old' },
} as const satisfies Record<string, EtcdError>;
