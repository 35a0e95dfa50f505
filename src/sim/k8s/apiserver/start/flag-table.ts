/** The flags of kube-apiserver. @source cmd/kube-apiserver/app/options/options.go and what it embeds */
import { flagTableOf } from '../../../lib/flags/settings.ts';
import type { Support } from '../../../lib/flags/support.ts';
import {
  FEW_METRICS,
  LOG_FLAGS,
  LOG_IS_FIXED,
  METRIC_FLAGS,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_TUNING,
  PRINTS_VERSION,
  SOCKET_FLAGS,
  TLS_OPTIONS,
  VERSION_FLAGS,
} from '../../client/settings/common-flags.ts';

export const APISERVER_FLAGS: Support = {
  works: `--etcd-servers:strings --etcd-cafile --etcd-certfile --etcd-keyfile --etcd-compaction-interval:duration=5m0s --encryption-provider-config
    --event-ttl:duration=1h0m0s --bind-address=0.0.0.0 --secure-port:int=6443 --advertise-address --tls-cert-file --tls-private-key-file
    --cert-dir=/var/run/kubernetes --client-ca-file --anonymous-auth:bool=true --authentication-config --enable-bootstrap-token-auth:bool
    --service-account-issuer:strings --service-account-signing-key-file --service-account-key-file:strings --service-account-lookup:bool=true
    --service-account-extend-token-expiration:bool=true --api-audiences:strings --authorization-mode:strings=AlwaysAllow
    --enable-admission-plugins:strings --disable-admission-plugins:strings --admission-control-config-file --allow-privileged:bool
    --runtime-config:strings --service-cluster-ip-range --service-node-port-range=30000-32767 --kubelet-certificate-authority
    --kubelet-client-certificate --kubelet-client-key
    --kubelet-preferred-address-types:strings=Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP --proxy-client-cert-file
    --proxy-client-key-file --requestheader-client-ca-file --requestheader-allowed-names:strings --requestheader-username-headers:strings
    --requestheader-group-headers:strings --requestheader-extra-headers-prefix:strings --enable-aggregator-routing:bool --audit-policy-file
    --audit-log-path --audit-log-format=json --audit-log-mode=blocking --audit-log-maxsize:int=100 --audit-log-maxbackup:int=100
    --audit-log-maxage:int=366 --enable-priority-and-fairness:bool=true --max-requests-inflight:int=400 --max-mutating-requests-inflight:int=200
    --request-timeout:duration=1m0s --min-request-timeout:int=1800 --shutdown-delay-duration:duration --endpoint-reconciler-type=lease
    --apiserver-count:int=1 --feature-gates:strings --storage-backend --encryption-provider-config-automatic-reload:bool --admission-control:strings
    --default-not-ready-toleration-seconds:int=300 --default-unreachable-toleration-seconds:int=300 --token-auth-file
    --service-account-max-token-expiration:duration --service-account-jwks-uri --authorization-config --authorization-policy-file
    --kubernetes-service-node-port:int`,
  harmless: {
    [PRINTS_VERSION]: `--version:bool`,
    [LOG_IS_FIXED]: LOG_FLAGS,
    [NO_PROFILING]: `--profiling:bool=true --contention-profiling:bool --debug-socket-path`,
    [FEW_METRICS]: `${METRIC_FLAGS} --etcd-count-metric-poll-period:duration=1m0s --etcd-db-metric-poll-interval:duration=30s`,
    [NO_SOCKETS]: `${SOCKET_FLAGS} --max-connection-bytes-per-sec:int`,
    [ONLY_TUNING]: `--watch-cache-sizes:strings --default-watch-cache-size:int=100 --delete-collection-workers:int=1 --lease-reuse-duration-seconds:int=60
      --audit-log-batch-buffer-size:int=10000 --audit-log-batch-max-size:int=1 --audit-log-batch-max-wait:duration
      --audit-log-batch-throttle-burst:int --audit-log-batch-throttle-enable:bool --audit-log-batch-throttle-qps=0`,
    'the real server ignores them': `--kubelet-read-only-port:int=10255`,
    'they only adjust a flag that is not simulated': `--audit-log-truncate-max-batch-size:int=10485760 --audit-log-truncate-max-event-size:int=102400 --audit-webhook-mode=batch
      --audit-webhook-version=audit.k8s.io/v1 --audit-webhook-initial-backoff:duration=10s --audit-webhook-batch-buffer-size:int=10000
      --audit-webhook-batch-max-size:int=400 --audit-webhook-batch-max-wait:duration=30s --audit-webhook-batch-throttle-burst:int=15
      --audit-webhook-batch-throttle-enable:bool=true --audit-webhook-batch-throttle-qps=10 --audit-webhook-truncate-enabled:bool
      --audit-webhook-truncate-max-batch-size:int=10485760 --audit-webhook-truncate-max-event-size:int=102400
      --authentication-token-webhook-cache-ttl:duration=2m0s --authentication-token-webhook-version=v1beta1
      --authorization-webhook-cache-authorized-ttl:duration=5m0s --authorization-webhook-cache-unauthorized-ttl:duration=30s
      --authorization-webhook-version=v1beta1 --coordinated-leadership-lease-duration:duration=15s
      --coordinated-leadership-renew-deadline:duration=10s --coordinated-leadership-retry-period:duration=2s --emulation-forward-compatible:bool
      --runtime-config-emulation-forward-compatible:bool`,
  },
  notSimulated: `${VERSION_FLAGS} ${TLS_OPTIONS} --external-hostname --cors-allowed-origins:strings --livez-grace-period:duration --shutdown-send-retry-after:bool
    --shutdown-watch-termination-grace-period:duration --goaway-chance:float --strict-transport-security-directives:strings
    --etcd-servers-overrides:strings --etcd-prefix=/registry --etcd-healthcheck-timeout:duration=2s --etcd-readycheck-timeout:duration=2s
    --storage-media-type=application/vnd.kubernetes.protobuf --storage-initialization-timeout:duration=1m0s --watch-cache:bool=true
    --enable-garbage-collector:bool=true --authentication-token-webhook-config-file --oidc-ca-file --oidc-client-id --oidc-required-claim:map
    --oidc-signing-algs:strings=RS256 --oidc-groups-claim --oidc-groups-prefix --oidc-issuer-url --oidc-username-claim=sub --oidc-username-prefix
    --requestheader-uid-headers:strings --service-account-signing-endpoint --authorization-webhook-config-file --audit-log-compress:bool
    --audit-log-truncate-enabled:bool --audit-log-version=audit.k8s.io/v1 --audit-webhook-config-file
    --aggregator-reject-forwarding-redirect:bool=true --enable-logs-handler:bool --kubelet-port:int=10250 --kubelet-timeout:duration=5s
    --peer-advertise-ip --peer-advertise-port --peer-ca-file --egress-selector-config-file --tracing-config-file`,
};

export const flagTable = flagTableOf(APISERVER_FLAGS, {
  'admission-control':
    'Use --enable-admission-plugins or --disable-admission-plugins instead. Will be removed in a future version.',
  'apiserver-count': 'apiserver-count is deprecated and will be removed in a future version.',
  'default-watch-cache-size': 'watch caches are sized automatically and this flag will be removed in a future version',
  'enable-logs-handler': 'Log handler functionality is deprecated',
  'kubelet-port': 'kubelet-port is deprecated and will be removed.',
  'kubelet-read-only-port': 'kubelet-read-only-port is deprecated and will be removed.',
});
