/** Summarizes a cluster, one line per object, without times. Names and uids show whether an object was replaced. */
interface Listed {
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly spec?: { readonly replicas?: number; readonly taints?: readonly { readonly key: string }[] };
  readonly status?: { readonly phase?: string; readonly readyReplicas?: number };
  readonly data?: Readonly<Record<string, string>>;
}

/** The command whose output `brief` expects. */
export const LIST =
  'kubectl get deployments,statefulsets,daemonsets,jobs,pods,services,configmaps,secrets,crds,nodes,namespaces -A -o json';

export function brief(list: string): string {
  const { items } = JSON.parse(list) as { readonly items: readonly Listed[] };
  const lines = items.flatMap(({ kind, metadata, spec, status, data }) => {
    const { name, namespace = '', uid, labels, annotations = {}, deletionTimestamp } = metadata;
    if (namespace.startsWith('kube-') || name === 'kube-root-ca.crt') return [];
    const notes = Object.keys(annotations).filter((key) => !/last-applied|kubernetes\.io|description/.test(key));
    return JSON.stringify({
      kind,
      name,
      uid,
      namespace,
      labels,
      notes,
      isEnding: deletionTimestamp !== undefined,
      replicas: spec?.replicas,
      taints: spec?.taints?.map(({ key }) => key),
      phase: status?.phase,
      ready: status?.readyReplicas,
      data,
    });
  });
  return `${lines.sort().join('\n')}\n`;
}
