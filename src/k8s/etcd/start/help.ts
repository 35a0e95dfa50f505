/** `etcd --help` */
import { type FlagHelp, helpText } from '../../client/flag-help.ts';

const PURPOSE =
  'A key-value store whose members agree on every write. `etcd gateway` and\n`etcd grpc-proxy` forward requests to one.';

const FLAGS: FlagHelp = {
  name: 'name of this member (default)',
  'data-dir': 'folder of its data (NAME.etcd)',
  'listen-client-urls': 'where clients connect (http://localhost:2379)',
  'advertise-client-urls': 'those URLs, as clients are told',
  'listen-peer-urls': 'where members connect (http://localhost:2380)',
  'initial-advertise-peer-urls': 'those URLs, as members are told',
  'listen-metrics-urls': 'further URLs for /health and /metrics',
  'initial-cluster': 'all members at first: name=peer URL,...',
  'initial-cluster-state': 'new, or existing to join a cluster (new)',
  'initial-cluster-token': 'tells clusters with equal members apart',
  discovery: 'URL at which the members find each other',
  'discovery-endpoints': 'another etcd, at which they do',
  'discovery-token': 'name of the new cluster there',
  'discovery-cacert': 'CA of that etcd',
  'discovery-cert': 'client certificate for it',
  'discovery-key': 'its private key',
  'discovery-srv': 'domain whose SRV records list the members',
  'discovery-srv-name': 'suffix of those records',
  'force-new-cluster': 'keep the data, forget the other members',
  'cert-file': 'certificate that clients see',
  'key-file': 'its private key',
  'client-cert-auth': 'demand a certificate of clients',
  'trusted-ca-file': 'CA that signs those',
  'peer-cert-file': 'certificate that members see',
  'peer-key-file': 'its private key',
  'peer-client-cert-auth': 'demand a certificate of members',
  'peer-trusted-ca-file': 'CA that signs those',
  'auth-token-ttl': 'seconds that a login lasts (300)',
  'heartbeat-interval': 'milliseconds between heartbeats (100)',
  'election-timeout': 'silence until an election, in ms (1000)',
  'pre-vote': 'ask before starting an election (true)',
  'strict-reconfig-check': 'refuse changes that lose the quorum (true)',
  'max-learners': 'most members without a vote (1)',
  'quota-backend-bytes': 'size at which writes stop (2 GiB)',
  'auto-compaction-mode': 'periodic or revision (periodic)',
  'auto-compaction-retention': 'history to keep; 0 keeps all (0)',
  'snapshot-count': 'entries between two snapshots (10000)',
  'snapshot-catchup-entries': 'entries to keep for slow members (5000)',
  'max-request-bytes': 'largest request (1572864)',
  'max-txn-ops': 'most operations in a transaction (128)',
  'watch-progress-notify-interval': 'how often idle watches get news (10m)',
  'corrupt-check-time': "how often to compare the members' data",
  'compact-hash-check-time': 'the same after compactions (1m)',
  'feature-gates': 'features to switch: Name=true,...',
};

export const etcdHelp = () => helpText('etcd', PURPOSE, FLAGS);
