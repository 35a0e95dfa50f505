/** What a trial does to the requests of its programs: one of them fails, or the events of a watch come late. */
import { type HttpRequest, isOn } from '../../../sim/k8s/api/http.ts';
import type { LoggedRequest } from '../gateway/logged-request.ts';

export type Access = 'read' | 'write';

export class RequestFaults {
  /** The request that has failed since `failNew`. */
  failed: LoggedRequest | undefined;
  /** The events of this resource, named by its plural, reach the programs so much later. */
  lateWatch: { readonly resource: string; readonly byUs: number } | undefined;
  /** When the last event that was held back is due. */
  lateUntilUs = 0;
  readonly #failsPlainWatches: boolean;
  readonly #failedKeys = new Set<string>();
  /** By sender. */
  readonly #lastReads = new Map<string, string>();
  #failing: Access | undefined;
  /** client-go follows a streamed list that has failed with a plain one. Both are one read, so that one fails too. */
  #fallback: string | undefined;

  /** @param failsPlainWatches  a watch without a resourceVersion counts as a read. Not in scripts, because released packs rely on that */
  constructor(failsPlainWatches: boolean) {
    this.#failsPlainWatches = failsPlainWatches;
  }

  /** The next such request of a kind that has not failed yet is answered with 503. */
  failNew(access: Access): void {
    [this.#failing, this.failed, this.#fallback] = [access, undefined, undefined];
  }

  stopFailing(): void {
    this.#failing = undefined;
  }

  /** Each request counts as new again. */
  forgetFailures(): void {
    this.#failedKeys.clear();
  }

  /** A watch that begins with all objects is a read. */
  accessOf({ kind }: LoggedRequest, query: HttpRequest['query']): Access | undefined {
    if (kind !== 'watch') return kind === 'routine' ? undefined : kind;
    if (query?.sendInitialEvents !== undefined) return isOn(query, 'sendInitialEvents') ? 'read' : undefined;
    return this.#failsPlainWatches && ['', '0'].includes(query?.resourceVersion ?? '') ? 'read' : undefined;
  }

  mustFail(request: LoggedRequest, query: HttpRequest['query']): boolean {
    const { kind, path, sender } = request;
    const access = this.accessOf(request, query);
    if (access === undefined) return false;
    const collection = `${sender} ${path.namespace}/${path.resource}/${path.name}`;
    if (access === 'read' && collection === this.#fallback) {
      this.#fallback = undefined;
      if (kind === 'read') return true;
    }
    const key = this.#keyOf(request);
    if (access !== this.#failing || this.failed || this.#failedKeys.has(key)) return false;
    this.#failedKeys.add(key);
    this.failed = request;
    if (isOn(query, 'sendInitialEvents')) this.#fallback = collection;
    return true;
  }

  /** @returns when the program may get what has just come for this request */
  dueUs({ kind, path }: LoggedRequest, nowUs: number): number {
    if (kind !== 'watch' || path.resource !== this.lateWatch?.resource) return nowUs;
    this.lateUntilUs = nowUs + this.lateWatch.byUs;
    return this.lateUntilUs;
  }

  /**
   * Requests for single objects are alike whatever the name. The same read after another one counts as new, because it probably comes from
   * another line of the program, with its own handling of errors. Watches open in any order, so that does not hold for them.
   */
  #keyOf({ kind, line, method, path, sender }: LoggedRequest): string {
    const target = `${path.namespace}/${path.resource}/${path.subresource}`;
    if (kind === 'watch') return `${sender} ${line}`;
    if (kind === 'write') return `${sender} ${method} ${target}`;
    const [before, read] = [this.#lastReads.get(sender), path.name === '' ? line : target];
    this.#lastReads.set(sender, read);
    return `${sender} ${before} ${read}`;
  }
}
