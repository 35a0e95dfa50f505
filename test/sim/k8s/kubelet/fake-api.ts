/** An API server for one kubelet. It stores what it gets, without validation or defaults, and ignores namespaces and selectors. */
import type { HttpRequest, HttpResponse } from '../../../../src/sim/k8s/api/http.ts';
import { applyMergePatch, applyPatch } from '../../../../src/sim/k8s/api/patch/patch.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import type { CallId, Io } from '../../../../src/sim/kernel/io.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

const PATH = /^\/(?:api|apis\/[^/]+)\/v1(?:\/namespaces\/[^/]+)?\/([^/]+)(?:\/([^/]+))?(?:\/([^/]+))?$/;

export const failure = (code: number, message = 'refused'): HttpResponse => ({
  status: code,
  body: { apiVersion: 'v1', kind: 'Status', status: 'Failure', code, message },
});

export class FakeApi {
  /** By `pods/web`. */
  readonly objects = new Map<string, KubeObject>();
  /** `what` is `PATCH pods/web/status`, or `GET pods` for a list. */
  readonly requests: { readonly what: string; readonly second: number; readonly body: unknown }[] = [];
  /** Replaces the usual response to such a request. */
  readonly answers = new Map<string, (body: unknown) => HttpResponse | 'reset'>();
  /** A repeated event is listed again. */
  readonly events: KubeObject[] = [];
  private watches: { readonly call: CallId; readonly plural: string }[] = [];
  private readonly history: { readonly plural: string; readonly change: object; readonly revision: number }[] = [];
  private revision = 0;

  put(io: Io, given: KubeObject): KubeObject {
    const { name = `${given.metadata.generateName}${this.revision}`, uid = `uid-${this.revision}` } = given.metadata;
    const plural = `${given.kind.toLowerCase().replace(/s$/, 'se')}s`;
    const old = this.objects.get(`${plural}/${name}`);
    const generation = (old?.metadata.generation ?? 0) + (old?.['spec'] === given['spec'] ? 0 : 1);
    const metadata = { ...given.metadata, name, uid, generation, resourceVersion: String(++this.revision) };
    const object = { ...given, metadata };
    this.objects.set(`${plural}/${name}`, object);
    this.notify(io, plural, old === undefined ? 'ADDED' : 'MODIFIED', object);
    return object;
  }

  remove(io: Io, key: string): void {
    const object = this.objects.get(key);
    this.objects.delete(key);
    this.revision++;
    if (object !== undefined) this.notify(io, key.split('/')[0]!, 'DELETED', object);
  }

  serve(io: Io, call: CallId, request: HttpRequest): void {
    const parts = PATH.exec(request.path)!.slice(1);
    if (request.query?.['watch'] === 'true') {
      this.watches.push({ call, plural: parts[0]! });
      const since = Number(request.query['resourceVersion']);
      for (const { plural, change, revision } of this.history)
        if (plural === parts[0] && revision > since) io.push(call, [change]);
      return;
    }
    const what = `${request.method} ${parts.filter(Boolean).join('/')}`;
    this.requests.push({ what, second: io.now / SECOND, body: request.body });
    const response = this.answers.get(what)?.(request.body) ?? this.respond(io, request, parts);
    if (response === 'reset') io.cancel(call, 'connection reset by peer');
    else io.reply(call, response);
  }

  private respond(io: Io, request: HttpRequest, [plural, name, subresource]: readonly string[]): HttpResponse {
    const body = request.body as KubeObject;
    const ok = (result: unknown) => ({ status: 200, body: result });
    if (plural === 'events') {
      this.events.push(name === undefined ? body : this.events.find(({ metadata }) => metadata.name === name)!);
      return ok(body);
    }
    if (subresource === 'token') return ok({ status: { token: `token-${++this.revision}` } });
    if (request.method === 'POST')
      return this.objects.has(`${plural}/${text(body, 'metadata', 'name')}`) ? failure(409) : ok(this.put(io, body));
    if (name === undefined) {
      const items = [...this.objects].flatMap(([key, object]) => (key.startsWith(`${plural}/`) ? object : []));
      return ok({ metadata: { resourceVersion: String(this.revision) }, items });
    }
    const known = this.objects.get(`${plural}/${name}`);
    if (known === undefined) return failure(404, `${plural} "${name}" not found`);
    if (request.method === 'PUT') return ok(this.put(io, body));
    if (request.method === 'DELETE') this.remove(io, `${plural}/${name}`);
    if (request.method !== 'PATCH') return ok(known);
    if (!request.contentType?.includes('strategic'))
      return ok(this.put(io, applyMergePatch(known, body) as KubeObject));
    const patched = applyPatch('strategic', known, body, `core.${known.kind}`);
    if (!patched.ok) throw new Error(patched.status.message);
    return ok(this.put(io, { ...(patched.value as KubeObject), spec: known['spec'] }));
  }

  private notify(io: Io, plural: string, type: string, object: KubeObject): void {
    this.history.push({ plural, change: { type, object }, revision: this.revision });
    this.watches = this.watches.filter(({ call }) => io.isOpen(call));
    for (const watch of this.watches) if (watch.plural === plural) io.push(watch.call, [{ type, object }]);
  }
}
