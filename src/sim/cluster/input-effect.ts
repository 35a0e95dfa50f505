/** Distinguishes inputs that may change the cluster from read-only ones, which undo skips. */
import type { Input } from './inputs.ts';

/** Read-only methods of the API server, etcd, containerd and the learner's own programs. */
const readOnlyMethods =
  /^(GET|HEAD|OPTIONS|Range|Watch|Snapshot|Hash.*|List.*|.*Status|.*List|.*Version|.*Stats|Lease(TimeToLive|Leases))$/;
/** Reviews such as SubjectAccessReview: read-only, but sent by POST. */
const reviews = /\/(authorization|authentication)\.k8s\.io\//;
const changingWords =
  /^(-[ADEFINPRXZw]|--(append|delete.*|flush|insert|new-chain|policy|replace)|add|change|del|delete|flush|replace|set)$/;

export function isChange(input: Input): boolean {
  switch (input.type) {
    case 'packet':
    case 'cancel':
    case 'accept':
    case 'answer':
    case 'end-input':
    case 'start':
    case 'sleep':
      return false;
    case 'signal':
      return !input.process.startsWith('laptop/');
    case 'run':
      if (input.program === 'nft') return !/^(-\S+ )*list\b/.test(input.args.join(' '));
      return input.program === 'iptables-restore' || input.args.some((word) => changingWords.test(word));
    case 'request':
      return input.protocol !== 'udp' && isChangingRequest(input.body);
    default:
      return true;
  }
}

/** kubectl writes its discovery cache to files, which is not a change by the user. */
export function isCacheWrite(input: Input): boolean {
  return 'path' in input && input.type !== 'remove-file' && input.path.includes('/.kube/cache');
}

function isChangingRequest(body: unknown): boolean {
  if (typeof body !== 'object' || body === null || !('method' in body)) return true;
  if ('path' in body && reviews.test(String(body.path))) return false;
  return !readOnlyMethods.test(String(body.method));
}
