/**
 * Parts of the `Support` tables that several components share.
 * @source staging/src/k8s.io/component-base/{logs,metrics,compatibility}, staging/src/k8s.io/apiserver/pkg/server/options
 */

/** Reasons why a setting is harmless; they are the keys of `Support.harmless`. */
export const LOG_IS_FIXED = 'the log always has the same lines and format';
export const NO_PROFILING = 'nothing is profiled or traced';
export const FEW_METRICS = 'they hide metrics or labels, of which only a few exist';
export const NO_SOCKETS = 'requests travel as messages, without sockets or encoding';
export const ONLY_TUNING = 'they tune caches, batches and background work, which cost nothing here';
export const ONLY_IN_OLDER_RELEASES = 'the newest release refuses them, and they have no effect in the older ones';
export const PRINTS_VERSION = 'it is meant for a prompt, where it prints the version';
export const ONLY_CONTAINERS_ARE_KILLED =
  'the OOM killer chooses only among containers, by the score that the kubelet gives them';

export const LOG_FLAGS = `--v:int --vmodule --logging-format=text --log-flush-frequency:duration=5s --log-text-info-buffer-size=0
  --log-text-split-stream:bool --log-json-info-buffer-size=0 --log-json-split-stream:bool`;
export const METRIC_FLAGS =
  '--show-hidden-metrics-for-version --disabled-metrics:strings --allow-metric-labels:strings --allow-metric-labels-manifest';
export const SOCKET_FLAGS =
  '--disable-http2-serving:bool --http2-max-streams-per-connection:int --permit-address-sharing:bool --permit-port-sharing:bool';
export const VERSION_FLAGS = '--emulated-version:strings --min-compatibility-version:strings';
export const TLS_OPTIONS =
  '--tls-cipher-suites:strings --tls-curve-preferences:strings --tls-min-version --tls-sni-cert-key:strings';

/** How the controller manager and the scheduler check the clients of their own port. */
export const DELEGATION = {
  works: `--authentication-kubeconfig --authorization-kubeconfig --client-ca-file --requestheader-client-ca-file --bind-address=0.0.0.0`,
  caches: `--authentication-token-webhook-cache-ttl:duration=10s --authorization-webhook-cache-authorized-ttl:duration=10s
    --authorization-webhook-cache-unauthorized-ttl:duration=10s`,
  notSimulated: `--authentication-skip-lookup:bool --authorization-always-allow-paths:strings=/healthz,/readyz,/livez
    --requestheader-allowed-names:strings --requestheader-extra-headers-prefix:strings=x-remote-extra-
    --requestheader-group-headers:strings=x-remote-group --requestheader-uid-headers:strings --requestheader-username-headers:strings=x-remote-user
    --cert-dir --tls-cert-file --tls-private-key-file ${TLS_OPTIONS}`,
};

export const ELECTION_FLAGS = `--leader-elect:bool=true --leader-elect-lease-duration:duration=15s --leader-elect-renew-deadline:duration=10s
  --leader-elect-retry-period:duration=2s --leader-elect-resource-lock=leases --leader-elect-resource-namespace=kube-system`;
