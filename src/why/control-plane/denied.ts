/** Explains requests denied by the API server. */
import { latest } from '../../addons/diagnosis.ts';
import { newestFirst } from '../../kernel/trace.ts';
import { type Finding, finding, type Investigation } from '../finding.ts';
import { inputOnObject } from '../past-inputs.ts';

const kinds = ['rolebindings', 'roles', 'clusterrolebindings', 'clusterroles'];

/** A pod that still needs a right asks again within the longest back-off of its container. */
const STILL_ASKING_US = 360_000_000;

/** Recent denied requests of service accounts and people, one finding each. */
export function whyDeniedLately(context: Investigation): readonly (Finding | undefined)[] {
  const users = new Map<string, string>();
  for (const { notes, row } of newestFirst(context.kernel.trace))
    for (const note of row.at < context.state.now - STILL_ASKING_US ? [] : notes) {
      const [, user = '', namespace = ''] =
        /^denied by .*User "(system:serviceaccount:([^:"]+):[^"]+|(?!system:)[^"]+)"/.exec(note) ?? [];
      if (user !== '') users.set(user, namespace || (/in the namespace "([^"]+)"/.exec(note)?.[1] ?? ''));
    }
  return [...users].map(([user, namespace]) => whyDenied(context, user, namespace));
}

/** The last denied request of a user, and the input that removed the permission. */
export function whyDenied(context: Investigation, user: string, namespace: string): Finding | undefined {
  for (const { notes, row } of newestFirst(context.kernel.trace)) {
    const note = notes.find((each) => each.startsWith('denied by ') && each.includes(`"${user}"`));
    if (note === undefined) continue;
    const scopeOf = (resource: string) => (resource.startsWith('cluster') ? '' : namespace);
    const change = latest(
      ...kinds.map((resource) => inputOnObject(context, { resource, namespace: scopeOf(resource) })),
    );
    // RBAC has changed since; only the next attempt shows whether that was enough.
    if ((change?.atUs ?? -1) > row.at) return undefined;
    const message = note.replace(/^denied by \S+: /, '');
    const inputs = kinds.map((resource) =>
      inputOnObject(context, {
        resource,
        namespace: scopeOf(resource),
        // A new binding removes no permissions, but a changed role may.
        isDeletion: resource.endsWith('bindings'),
      }),
    );
    return finding((words) => words.denied(message), latest(...inputs) ?? finding((words) => words.neverAllowed(user)));
  }
  return undefined;
}
