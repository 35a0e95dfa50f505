/** The traits of the accounts inside the SQL servers, which no object and no file of settings shows. */
import { accountsOf } from '../../../../sim/cluster/observe/databases.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { risk, type Trait } from './trait.ts';

const LOCAL = ['localhost', '127.0.0.1', '::1'];

export function accountTraits(state: KernelState): Trait[] {
  const accounts = [...state.processes.values()].flatMap(accountsOf).filter(({ host }) => !LOCAL.includes(host));
  return accounts.flatMap(({ name, needsNoPassword, hasAllDatabases }) => [
    ...(needsNoPassword ? [risk('checksOff', `account ${name}`, (words) => words.openAccount(name))] : []),
    ...(hasAllDatabases ? [risk('allRights', `account ${name}`, (words) => words.wideAccount(name))] : []),
  ]);
}
