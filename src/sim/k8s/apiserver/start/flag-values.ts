/** Flags of kube-apiserver whose values have a syntax of their own. */
import { goQuote } from '../../../lib/go-quote.ts';

export const AUTHORIZERS = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

/** Keys of --runtime-config that switch all versions of a kind, in the order in which they apply. */
export const VERSION_SWITCHES: Readonly<Record<string, RegExp>> = {
  'api/all': /^/,
  'api/ga': /^v\d+$/,
  'api/beta': /^v\d+beta\d+$/,
  'api/alpha': /^v\d+alpha\d+$/,
};

/** Alpha and beta versions with resources that only a real server has. @source pkg/controlplane/instance.go */
export const LACKING_VERSIONS: readonly string[] = [
  'certificates.k8s.io/v1beta1',
  'coordination.k8s.io/v1alpha2',
  'coordination.k8s.io/v1beta1',
  'internal.apiserver.k8s.io/v1alpha1',
  'lifecycle.k8s.io/v1alpha1',
  'resource.k8s.io/v1alpha3',
  'resource.k8s.io/v1beta1',
  'scheduling.k8s.io/v1alpha3',
  'scheduling.k8s.io/v1beta1',
  'storagemigration.k8s.io/v1beta1',
];

/** The core group's `v1` and `api/v1` become `/v1`. */
export function runtimeConfigOf(text: string): ReadonlyMap<string, string> {
  const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
  return new Map(
    pairs.flatMap(([key = '', value = 'true']) =>
      key === '' || key === 'api/legacy' ? [] : [[key.replace(/^(api\/)?v1(\/.*)?$/, '/v1'), value] as const],
    ),
  );
}

export const USUAL_NODE_PORTS = { from: 30_000, to: 32_767 };

/** `80`, `80-90` or `80+10`. @returns the range, or Go's error @source staging/src/k8s.io/apimachinery/pkg/util/net/port_range.go */
export function parsePortRange(text: string): { readonly from: number; readonly to: number } | string {
  if (text === '') return USUAL_NODE_PORTS;
  if (text.includes('-') && text.includes('+')) return `unable to parse port range: ${text}`;
  const [first = '', sign, second = first] = text.trim().split(/([-+])(.*)/);
  const wrong = [first, second].find((number) => !/^\d+$/.test(number));
  if (wrong !== undefined) return `strconv.Atoi: parsing ${goQuote(wrong)}: invalid syntax`;
  const from = Number(first);
  const to = Number(second) + (sign === '+' ? from : 0);
  if (Math.max(from, to) > 65_535) return `the port range cannot be greater than 65535: ${text}`;
  return to < from ? `end port cannot be less than start port: ${text}` : { from, to };
}
