/** The flags of etcd. Its configuration file and its `ETCD_*` variables have the same settings. @source etcd:server/embed/config.go, etcd:server/etcdmain/config.go */
import type { Support } from '../../../lib/flags/support.ts';
import {
  LOG_IS_FIXED,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_TUNING,
  PRINTS_VERSION,
} from '../../client/settings/common-flags.ts';

/** `complaintAbout` knows the types. A name with the prefix `experimental-` is that of 3.5, which 3.6 still accepts. */
export const ETCD_FLAGS: Support = {
  works: `--config-file --name=default --data-dir --listen-peer-urls:urls=http://localhost:2380 --listen-client-urls:urls=http://localhost:2379
    --listen-metrics-urls:urls --initial-advertise-peer-urls:urls=http://localhost:2380 --advertise-client-urls:urls=http://localhost:2379
    --initial-cluster --initial-cluster-state:state=new --initial-cluster-token=etcd-cluster --discovery --discovery-token --discovery-endpoints
    --discovery-cert --discovery-key --discovery-cacert --discovery-srv --discovery-srv-name --heartbeat-interval:uint=100 --election-timeout:uint=1000
    --pre-vote:bool=true --strict-reconfig-check:bool=true --quota-backend-bytes:int=0 --snapshot-count:uint=10000
    --snapshot-catchup-entries|--experimental-snapshot-catchup-entries:uint=5000 --max-txn-ops:uint=128 --max-request-bytes:uint=1572864
    --max-learners|--experimental-max-learners:int=1 --watch-progress-notify-interval|--experimental-watch-progress-notify-interval:duration=10m
    --auto-compaction-mode=periodic --auto-compaction-retention=0 --force-new-cluster:bool --auth-token-ttl:uint=300 --feature-gates
    --corrupt-check-time|--experimental-corrupt-check-time:duration --compact-hash-check-time|--experimental-compact-hash-check-time:duration=1m
    --experimental-initial-corrupt-check:bool --experimental-compact-hash-check-enabled:bool --experimental-enable-lease-checkpoint:bool
    --cert-file --key-file --trusted-ca-file --client-cert-auth:bool --peer-cert-file --peer-key-file --peer-trusted-ca-file --peer-client-cert-auth:bool`,
  harmless: {
    [PRINTS_VERSION]: '--version:bool',
    [LOG_IS_FIXED]: `--logger --log-outputs --log-level --log-format --enable-log-rotation:bool --log-rotation-config-json
      --warning-apply-duration|--experimental-warning-apply-duration:duration
      --warning-unary-request-duration|--experimental-warning-unary-request-duration:duration`,
    [NO_PROFILING]: `--enable-pprof:bool --metrics --enable-distributed-tracing|--experimental-enable-distributed-tracing:bool
      --distributed-tracing-address|--experimental-distributed-tracing-address --distributed-tracing-service-name|--experimental-distributed-tracing-service-name
      --distributed-tracing-instance-id|--experimental-distributed-tracing-instance-id
      --distributed-tracing-sampling-rate|--experimental-distributed-tracing-sampling-rate:int`,
    [NO_SOCKETS]: `--socket-reuse-port:bool --socket-reuse-address:bool --max-concurrent-streams:uint --grpc-keepalive-min-time:duration
      --grpc-keepalive-interval:duration --grpc-keepalive-timeout:duration --raft-read-timeout:duration --raft-write-timeout:duration
      --discovery-keepalive-time:duration --discovery-keepalive-timeout:duration`,
    [ONLY_TUNING]: `--backend-bbolt-freelist-type --backend-batch-limit:int --backend-batch-interval:duration --max-wals:uint --max-snapshots:uint
      --bcrypt-cost:uint --memory-mlock|--experimental-memory-mlock:bool --compaction-batch-limit|--experimental-compaction-batch-limit:int
      --compaction-sleep-interval|--experimental-compaction-sleep-interval:duration --downgrade-check-time|--experimental-downgrade-check-time:duration
      --experimental-txn-mode-write-with-shared-buffer:bool --initial-election-tick-advance:bool`,
    'the real program ignores them': '--v2-deprecation --discovery-fallback',
  },
  notSimulated: `--wal-dir --listen-client-http-urls:urls --discovery-user --discovery-password --discovery-proxy --discovery-dial-timeout:duration=2s
    --discovery-request-timeout:duration=5s --discovery-insecure-transport:bool=true --discovery-insecure-skip-tls-verify:bool --client-cert-file
    --client-key-file --client-crl-file --client-cert-allowed-hostname --peer-client-cert-file --peer-client-key-file --peer-crl-file
    --peer-cert-allowed-cn --peer-cert-allowed-hostname --cipher-suites --tls-min-version=TLS1.2 --tls-max-version --cors=* --host-whitelist=*
    --auth-token=simple --auto-tls:bool --peer-auto-tls:bool --self-signed-cert-validity:uint=1
    --peer-skip-client-san-verification|--experimental-peer-skip-client-san-verification:bool --enable-grpc-gateway:bool=true --unsafe-no-fsync:bool
    --experimental-stop-grpc-service-on-defrag:bool --experimental-enable-lease-checkpoint-persist:bool
    --bootstrap-defrag-threshold-megabytes|--experimental-bootstrap-defrag-threshold-megabytes:uint
    --enable-v2:bool --experimental-enable-v2v3 --proxy-failure-wait:uint=5000 --proxy-refresh-interval:uint=30000 --proxy-dial-timeout:uint=1000
    --proxy-write-timeout:uint=5000 --proxy-read-timeout:uint --proxy=off`,
};

/** Flags that 3.6 has removed. */
export const UNTIL_3_5 = /^(enable-v2|experimental-enable-v2v3|proxy(-.*)?)$/;

/** Flags that 3.7 has removed. */
export const UNTIL_3_6 = /^(experimental-.*|discovery(-proxy)?)$/;

/** Flags that 3.5 does not know, besides those that it has with the prefix `experimental-`. */
export const SINCE_3_6 =
  /^(feature-gates|log-format|discovery-(token|endpoints|cert|key|cacert|user|password|insecure-.*|.*-time(out)?))$/;

/** @source etcd:server/features/etcd_gate.go */
export const ETCD_GATES: Support = {
  works: 'InitialCorruptCheck CompactHashCheck LeaseCheckpoint',
  harmless: { [ONLY_TUNING]: 'TxnModeWriteWithSharedBuffer=true FastLeaseKeepAlive=true PriorityRequest' },
  notSimulated: 'AllAlpha AllBeta StopGRPCServiceOnDefrag LeaseCheckpointPersist SetMemberLocalAddr',
};
