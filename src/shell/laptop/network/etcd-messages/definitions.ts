/**
 * etcd's gRPC messages by field number: `number name type [our name]`. Our name defaults to the name in camel case.
 *
 * Types: `text`; `bytes` (one character per byte); `bool`; `int` (up to 2^53); `uint32`; `id` (unsigned, a hexadecimal string in the simulation)
 * and `lease` (the same, signed); `A|B|C` (an enum with the values 0, 1, 2); a message name. `*`: repeated. `!`: present even if it was not sent.
 * `choice`: a oneof; in the simulation, the chosen message with its field name as `method`. `single`: in the simulation, the value of its only field.
 * @source etcd:api/etcdserverpb/rpc.proto, etcd:api/mvccpb/kv.proto, etcd:api/authpb/auth.proto
 */
export const MESSAGES = `
ResponseHeader
1 cluster_id id
2 member_id id
3 revision int
4 raft_term int
KeyValue
1 key bytes
2 create_revision int
3 mod_revision int
4 version int
5 value bytes
6 lease lease
Event
1 type PUT|DELETE
2 kv KeyValue
3 prev_kv KeyValue
RangeRequest
1 key bytes!
2 range_end bytes
3 limit int
4 revision int
5 sort_order NONE|ASCEND|DESCEND
6 sort_target KEY|VERSION|CREATE|MOD|VALUE
7 serializable bool
8 keys_only bool
9 count_only bool
10 min_mod_revision int
11 max_mod_revision int
12 min_create_revision int
13 max_create_revision int
RangeResponse
1 header ResponseHeader
2 kvs KeyValue*
3 more bool
4 count int
PutRequest
1 key bytes!
2 value bytes!
3 lease lease
4 prev_kv bool
5 ignore_value bool
6 ignore_lease bool
PutResponse
1 header ResponseHeader
2 prev_kv KeyValue
DeleteRangeRequest
1 key bytes!
2 range_end bytes
3 prev_kv bool
DeleteRangeResponse
1 header ResponseHeader
2 deleted int
3 prev_kvs KeyValue*
RequestOp choice
1 request_range RangeRequest Range
2 request_put PutRequest Put
3 request_delete_range DeleteRangeRequest DeleteRange
4 request_txn TxnRequest Txn
ResponseOp choice
1 response_range RangeResponse Range
2 response_put PutResponse Put
3 response_delete_range DeleteRangeResponse DeleteRange
4 response_txn TxnResponse Txn
Compare
1 result EQUAL|GREATER|LESS|NOT_EQUAL!
2 target VERSION|CREATE|MOD|VALUE|LEASE!
3 key bytes!
4 version int! operand
5 create_revision int operand
6 mod_revision int operand
7 value bytes operand
8 lease lease operand
64 range_end bytes
TxnRequest
1 compare Compare*
2 success RequestOp*
3 failure RequestOp*
TxnResponse
1 header ResponseHeader
2 succeeded bool
3 responses ResponseOp*
CompactionRequest
1 revision int!
2 physical bool
HeaderResponse
1 header ResponseHeader
WatchCreateRequest
1 key bytes!
2 range_end bytes
3 start_revision int
4 progress_notify bool
5 filters NOPUT|NODELETE*
6 prev_kv bool
7 watch_id int
8 fragment bool
WatchCancelRequest
1 watch_id int!
WatchRequest choice
1 create_request WatchCreateRequest Watch
2 cancel_request WatchCancelRequest WatchCancel
3 progress_request Empty WatchProgress
WatchResponse
1 header ResponseHeader
2 watch_id int
3 created bool
4 canceled bool
5 compact_revision int
6 cancel_reason text
7 fragment bool
11 events Event*
Lease
1 ID lease id
2 TTL int ttlSeconds
LeaseGrantRequest
1 TTL int! ttlSeconds
2 ID lease id
LeaseGrantResponse
1 header ResponseHeader
2 ID lease id
3 TTL int ttlSeconds
LeaseRevokeRequest
1 ID lease! id
LeaseKeepAliveRequest
1 ID lease! id
LeaseKeepAliveResponse
1 header ResponseHeader
2 ID lease id
3 TTL int ttlSeconds
LeaseTimeToLiveRequest
1 ID lease! id
2 keys bool
LeaseTimeToLiveResponse
1 header ResponseHeader
2 ID lease id
3 TTL int ttlSeconds
4 grantedTTL int grantedTtlSeconds
5 keys bytes*
LeaseStatus single
1 ID lease id
LeaseLeasesResponse
1 header ResponseHeader
2 leases LeaseStatus*
Member
1 ID id id
2 name text
3 peerURLs text* peerUrls
4 clientURLs text* clientUrls
5 isLearner bool
MemberAddRequest
1 peerURLs text* peerUrls
2 isLearner bool
MemberAddResponse
1 header ResponseHeader
2 member Member
3 members Member*
MemberRemoveRequest
1 ID id! id
MemberUpdateRequest
1 ID id! id
2 peerURLs text* peerUrls
MemberListRequest
1 linearizable bool
MembersResponse
1 header ResponseHeader
2 members Member*
AlarmRequest
1 action GET|ACTIVATE|DEACTIVATE!
2 memberID id memberId
3 alarm NONE|NOSPACE|CORRUPT!
AlarmMember
1 memberID id memberId
2 alarm NONE|NOSPACE|CORRUPT
AlarmResponse
1 header ResponseHeader
2 alarms AlarmMember*
StatusResponse
1 header ResponseHeader
2 version text
3 dbSize int dbSizeBytes
4 leader id
5 raftIndex int
6 raftTerm int
7 raftAppliedIndex int
8 errors text*
9 dbSizeInUse int dbSizeInUseBytes
10 isLearner bool
11 storageVersion text
12 dbSizeQuota int dbSizeQuotaBytes
13 downgradeInfo DowngradeInfo
DowngradeInfo
1 enabled bool
2 targetVersion text
DowngradeRequest
1 action VALIDATE|ENABLE|CANCEL!
2 version text!
DowngradeResponse
1 header ResponseHeader
2 version text
HashKVRequest
1 revision int
HashKVResponse
1 header ResponseHeader
2 hash uint32
3 compact_revision int
4 hash_revision int
SnapshotResponse
1 header ResponseHeader
2 remaining_bytes int
3 blob bytes
4 version text
MoveLeaderRequest
1 targetID id! targetId
Permission
1 permType READ|WRITE|READWRITE!
2 key bytes!
3 range_end bytes
User
1 name text
2 password text
3 roles text*
4 options UserAddOptions
Role
1 name text
2 keyPermission Permission*
AuthStatusResponse
1 header ResponseHeader
2 enabled bool
3 authRevision int
AuthenticateRequest
1 name text!
2 password text!
AuthenticateResponse
1 header ResponseHeader
2 token text
UserAddOptions
1 no_password bool!
UserAddRequest
1 name text!
2 password text!
3 options UserAddOptions
4 hashedPassword text
NameRequest
1 name text!
UserChangePasswordRequest
1 name text!
2 password text!
3 hashedPassword text
UserGrantRoleRequest
1 user text!
2 role text!
UserRevokeRoleRequest
1 name text!
2 role text!
UserListResponse
1 header ResponseHeader
2 users text*
RolesResponse
1 header ResponseHeader
2 roles text*
RoleRequest
1 role text!
RoleGetResponse
1 header ResponseHeader
2 perm Permission*
RoleGrantPermissionRequest
1 name text!
2 perm Permission!
RoleRevokePermissionRequest
1 role text!
2 key bytes!
3 range_end bytes
Empty
`;

/**
 * `Method request response path`: the path is that of the JSON gateway, below /v3/. The simulation uses the same method names.
 * `stream`: any number of requests and responses. `absent`: not simulated.
 */
export const SERVICES = `
KV
Range RangeRequest RangeResponse kv/range
Put PutRequest PutResponse kv/put
DeleteRange DeleteRangeRequest DeleteRangeResponse kv/deleterange
Txn TxnRequest TxnResponse kv/txn
Compact CompactionRequest HeaderResponse kv/compaction
Watch
Watch WatchRequest WatchResponse watch stream
Lease
LeaseGrant LeaseGrantRequest LeaseGrantResponse lease/grant
LeaseRevoke LeaseRevokeRequest HeaderResponse lease/revoke
LeaseKeepAlive LeaseKeepAliveRequest LeaseKeepAliveResponse lease/keepalive stream
LeaseTimeToLive LeaseTimeToLiveRequest LeaseTimeToLiveResponse lease/timetolive
LeaseLeases Empty LeaseLeasesResponse lease/leases
Cluster
MemberAdd MemberAddRequest MemberAddResponse cluster/member/add
MemberRemove MemberRemoveRequest MembersResponse cluster/member/remove
MemberUpdate MemberUpdateRequest MembersResponse cluster/member/update
MemberList MemberListRequest MembersResponse cluster/member/list
MemberPromote MemberRemoveRequest MembersResponse cluster/member/promote
Maintenance
Alarm AlarmRequest AlarmResponse maintenance/alarm
Status Empty StatusResponse maintenance/status
Defragment Empty HeaderResponse maintenance/defragment
Hash Empty HashKVResponse maintenance/hash absent
HashKV HashKVRequest HashKVResponse maintenance/hashkv
Snapshot Empty SnapshotResponse maintenance/snapshot stream
MoveLeader MoveLeaderRequest HeaderResponse maintenance/transfer-leadership
Downgrade DowngradeRequest DowngradeResponse maintenance/downgrade
Auth
AuthEnable Empty HeaderResponse auth/enable
AuthDisable Empty HeaderResponse auth/disable
AuthStatus Empty AuthStatusResponse auth/status
Authenticate AuthenticateRequest AuthenticateResponse auth/authenticate
UserAdd UserAddRequest HeaderResponse auth/user/add
UserGet NameRequest RolesResponse auth/user/get
UserList Empty UserListResponse auth/user/list
UserDelete NameRequest HeaderResponse auth/user/delete
UserChangePassword UserChangePasswordRequest HeaderResponse auth/user/changepw
UserGrantRole UserGrantRoleRequest HeaderResponse auth/user/grant
UserRevokeRole UserRevokeRoleRequest HeaderResponse auth/user/revoke
RoleAdd NameRequest HeaderResponse auth/role/add
RoleGet RoleRequest RoleGetResponse auth/role/get
RoleList Empty RolesResponse auth/role/list
RoleDelete RoleRequest HeaderResponse auth/role/delete
RoleGrantPermission RoleGrantPermissionRequest HeaderResponse auth/role/grant
RoleRevokePermission RoleRevokePermissionRequest HeaderResponse auth/role/revoke
`;
