/** Charts that people install in tutorials. They are our own, smaller than the real ones, with the same names, objects and most used values. */

export interface PublishedChart {
  readonly name: string;
  readonly description: string;
  readonly home: string;
  readonly keywords?: readonly string[];
  /** Version of the chart → version of its application; newest first. */
  readonly versions: Readonly<Record<string, string>>;
  /** Content of values.yaml. List only values that a template uses: helm names the others as not simulated. */
  readonly values: string;
  /** Characters of a release's full name. Default: 63. */
  readonly longestName?: number;
  /** Other files by path, such as `templates/service.yaml`. */
  files(appVersion: string): Readonly<Record<string, string>>;
}

export interface PublishedRepository {
  /** Its usual name, and its name on Artifact Hub. */
  readonly name: string;
  readonly urls: readonly string[];
  readonly charts: readonly PublishedChart[];
  /** Charts that the real repository has, but that are not built in. */
  readonly absent?: string;
}

export interface HeadOptions {
  /** Follows the release's full name: `-controller`. */
  readonly suffix?: string;
  /** Value of the label `app.kubernetes.io/component`. */
  readonly component?: string;
  readonly isClusterWide?: true;
  readonly annotations?: string;
}

/** The first lines of a template. @param type  such as `apps/v1 Deployment` */
export function head(
  chart: string,
  type: string,
  { suffix = '', component, isClusterWide, annotations }: HeadOptions = {},
): string {
  const [apiVersion, kind] = type.split(' ');
  return `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ include "${chart}.fullname" . }}${suffix}
${isClusterWide ? '' : '  namespace: {{ .Release.Namespace }}\n'}  labels:
    {{- include "${chart}.labels" . | nindent 4 }}
${component === undefined ? '' : `    app.kubernetes.io/component: ${component}\n`}${annotations === undefined ? '' : `  annotations:\n${annotations}`}`;
}

/** `selector.matchLabels` and the labels of the pod template. */
export function podLabels(chart: string, component?: string): string {
  const labels = (indent: number) =>
    `${' '.repeat(indent)}{{- include "${chart}.selectorLabels" . | nindent ${indent} }}\n${
      component === undefined ? '' : `${' '.repeat(indent)}app.kubernetes.io/component: ${component}\n`
    }`;
  return `  selector:
    matchLabels:
${labels(6)}  template:
    metadata:
      labels:
${labels(8)}`;
}

/** Labels of the pods that a Service selects. */
export function selector(chart: string, component?: string): string {
  return `  selector:
    {{- include "${chart}.selectorLabels" . | nindent 4 }}
${component === undefined ? '' : `    app.kubernetes.io/component: ${component}\n`}`;
}

export interface AccountOptions {
  readonly suffix?: string;
  readonly component?: string;
  /** Rules as YAML in flow style, one a line. */
  readonly cluster?: readonly string[];
  readonly namespaced?: readonly string[];
  readonly annotations?: string;
}

/** A ServiceAccount with its roles and their bindings. */
export function account(
  chart: string,
  { suffix = '', component, cluster, namespaced, annotations }: AccountOptions,
): string {
  const options = {
    suffix,
    ...(component !== undefined && { component }),
    ...(annotations !== undefined && { annotations }),
  };
  const name = `{{ include "${chart}.fullname" . }}${suffix}`;
  const roles = (kind: string, rules: readonly string[] | undefined) => {
    if (rules === undefined) return [];
    const scope = kind === 'ClusterRole' ? ({ isClusterWide: true } as const) : {};
    const type = `rbac.authorization.k8s.io/v1 ${kind}`;
    return [
      `${head(chart, type, { ...options, ...scope })}rules:\n${rules.map((rule) => `  - {${rule}}\n`).join('')}`,
      `${head(chart, `${type}Binding`, { ...options, ...scope })}roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${kind}
  name: ${name}
subjects:
  - kind: ServiceAccount
    name: ${name}
    namespace: {{ .Release.Namespace }}
`,
    ];
  };
  return [
    head(chart, 'v1 ServiceAccount', options),
    ...roles('ClusterRole', cluster),
    ...roles('Role', namespaced),
  ].join('---\n');
}
