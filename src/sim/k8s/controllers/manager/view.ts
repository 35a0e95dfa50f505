/** What a controller sees of the manager's memory. */

import type { Io } from '../../../kernel/io.ts';
import { flagText } from '../../../lib/flags/flag-table.ts';
import type { ApiReply } from '../../client/api-client.ts';
import { indexed } from '../../client/informer.ts';
import { klog } from '../../client/klog.ts';
import type { Controller, View, WriteFailure } from '../controller.ts';
import { type ObjectOf, type ResourceName, resources } from '../resources.ts';
import type { ControllerManager } from './memory.ts';

export function viewOf(me: ControllerManager, io: Io, controller: Controller, id = '', readReply?: ApiReply): View {
  return new CacheView(me, io, controller.name, id, readReply);
}

/** Created for every controller a change may concern, so it is cheap: one object, with lookups only on demand. */
class CacheView implements View {
  readonly #me: ControllerManager;
  readonly #io: Io;
  readonly #controller: string;
  readonly #id: string;
  readonly readReply: ApiReply | undefined;

  constructor(me: ControllerManager, io: Io, controller: string, id: string, readReply: ApiReply | undefined) {
    this.#me = me;
    this.#io = io;
    this.#controller = controller;
    this.#id = id;
    this.readReply = readReply;
  }

  get nowMs(): number {
    return this.#io.wallMs();
  }
  get monotonicMs(): number {
    return Math.floor(this.#io.now / 1_000);
  }
  get isSynced(): boolean {
    return resources.synced(this.#me.caches);
  }
  get failure(): WriteFailure | undefined {
    return this.#me.failures.get(this.#id);
  }
  get own(): unknown {
    return this.#me.own.get(this.#controller);
  }
  get<Name extends ResourceName>(resource: Name, key: string): ObjectOf<Name> | undefined {
    return this.#me.caches[resource]?.objects.get(key);
  }
  list<Name extends ResourceName>(resource: Name): Iterable<ObjectOf<Name>> {
    return this.#me.caches[resource]?.objects.values() ?? [];
  }
  byIndex<Name extends ResourceName>(resource: Name, index: string, value: string): readonly ObjectOf<Name>[] {
    const cache = this.#me.caches[resource];
    return cache === undefined ? [] : indexed(cache, index, value);
  }
  flag(name: string): string {
    return this.#me.flags === undefined ? '' : flagText(this.#me.flags, name);
  }
  readFile(path: string): string | undefined {
    return this.#io.readFile(path);
  }
  log(message: string): void {
    klog(this.#io, 'I', `${this.#controller}.go:1`, message);
  }
}
