/** Parses the entries of a lesson's `picture`, which docs/AUTHORING.md lists. Nothing else reads their text. */
import { fullTarget } from './moments/target.ts';

/** The entries that are one fixed word. */
export const ENTRY_WORDS = [
  'stage',
  'path',
  'machines',
  'none',
  'dns',
  'nodes',
  'volumes',
  'containers',
  'probes',
  'resources',
  'labels',
  'taints',
  'access',
  'control-plane',
  'kubectl',
  'api-server',
  'watches',
  'etcd',
  'keys',
  'pod-network',
  'addons',
  'rules',
  'revisions',
  'addresses',
  'security',
] as const;

type Meaning =
  | { readonly kind: (typeof ENTRY_WORDS)[number] }
  /** `close-up/etcd`, `chart/pod`, `copies/kubelet`, `etcd/UNIT`, `machine/cp-1`, `node/node-1` */
  | { readonly kind: 'closeUp' | 'chart' | 'copies' | 'etcdUnit' | 'machine' | 'node'; readonly name: string }
  /** Any other word is a machine that sends requests, such as `laptop`. Only a cluster can tell whether it exists. */
  | { readonly kind: 'client'; readonly name: string }
  | { readonly kind: 'url'; readonly url: string }
  /** `env/board/MENU_URL` */
  | { readonly kind: 'variable'; readonly deployment: string; readonly name: string }
  /** `access/board/list/pods` */
  | { readonly kind: 'permission'; readonly account: string; readonly verb: string; readonly resource: string }
  /** `pattern` is a selector or the beginning of a name, and `target` is `pods/NAMESPACE/PATTERN`. */
  | { readonly kind: 'pods'; readonly namespace: string; readonly pattern: string; readonly target: string }
  /** `target` is `KIND/NAMESPACE/NAME`, also for a release and a public name, or `file/PATH`. */
  | { readonly kind: 'object'; readonly target: string }
  /** It draws nothing, so that a pack of another release still opens. `verify` reports it. */
  | { readonly kind: 'unknown' };

export type Entry = Meaning & {
  /** As it is written, without `cause:`. It is only for messages. */
  readonly text: string;
  /** It is left out while the cause is secret. */
  readonly isCause: boolean;
};

const namingKinds = new Map<string, 'closeUp' | 'chart' | 'copies' | 'etcdUnit' | 'machine'>([
  ['close-up', 'closeUp'],
  ['chart', 'chart'],
  ['copies', 'copies'],
  ['etcd', 'etcdUnit'],
  ['machine', 'machine'],
]);

const unknown = { kind: 'unknown' } as const;

const mostKept = 1_000;
const parsed = new Map<string, Entry>();

/** Equal texts give the same object, so a memo can compare entries by identity. */
export function parseEntry(written: string): Entry {
  const known = parsed.get(written);
  if (known) return known;
  const text = written.replace(/^cause:/, '');
  const entry = { ...meaningOf(text), text, isCause: text !== written };
  if (parsed.size >= mostKept) parsed.clear();
  parsed.set(written, entry);
  return entry;
}

function meaningOf(text: string): Meaning {
  if (text.includes('://')) return { kind: 'url', url: text };
  const [head = '', first, second, third] = text.split('/');
  const word = ENTRY_WORDS.find((each) => each === head);
  if (first === undefined) return word ? { kind: word } : { kind: 'client', name: text };
  if (head === 'pods') {
    // The key of a label may hold a slash.
    const [, namespace = 'default', pattern = ''] = /^pods\/(?:([a-z\d-]+)\/)?(.*)$/s.exec(text) ?? [];
    return { kind: 'pods', namespace, pattern, target: `pods/${namespace}/${pattern}` };
  }
  const naming = namingKinds.get(head);
  if (naming && first) return { kind: naming, name: first };
  if (head === 'env') return first && second ? { kind: 'variable', deployment: first, name: second } : unknown;
  if (head === 'access' && second && third)
    return { kind: 'permission', account: first, verb: second, resource: third };
  // Older packs have a name after these two, which has no effect.
  if (word === 'access' || word === 'rules') return { kind: word };
  if (head === 'file') return /^file\/[\w./-]+$/.test(text) ? { kind: 'object', target: text } : unknown;
  const target = fullTarget(text);
  const [kind, , name = ''] = target.split('/');
  if (!/^[\w.-]+\/[\w.-]+\/[\w.:@-]+$/.test(target)) return unknown;
  if (kind === 'node') return { kind, name };
  return word && word !== 'dns' ? unknown : { kind: 'object', target };
}
