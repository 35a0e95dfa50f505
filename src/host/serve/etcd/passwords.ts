/**
 * The passwords that real clients have set or used. The simulation keeps only fast hashes, but the database file of a snapshot needs bcrypt's.
 */
import { hashSync } from 'bcryptjs';
import type { Fields } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import { type EtcdUser, isPasswordOf } from '../../../sim/k8s/etcd/store/auth.ts';
import type { LiveWorld } from '../live-world.ts';

/** The lowest that bcrypt allows. */
const COST = 4;

const known = new WeakMap<LiveWorld, Map<unknown, string>>();

/** @param request  one that has succeeded */
export function rememberPassword(live: LiveWorld, { name, password }: Fields): void {
  if (typeof password === 'string') known.set(live, (known.get(live) ?? new Map()).set(name, password));
}

/** @returns undefined if no real client has sent the user's password */
export function realHashOf(live: LiveWorld, name: string, user: EtcdUser): string | undefined {
  if (user.noPassword) return user.password;
  const password = known.get(live)?.get(name);
  return password !== undefined && isPasswordOf(user, password) ? hashSync(password, COST) : undefined;
}
