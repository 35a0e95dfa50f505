/** The add-ons that a cluster file can install. */

import type { Capability, Installation } from '../../addons/addon.ts';
import { allAddons } from '../../addons/addons.lazy.ts';

/** A key below `addons` in a cluster file. */
export type OptionalAddon = NonNullable<ReturnType<typeof allAddons>[number]['install']>['key'];

export type ChosenAddons = Readonly<Partial<Record<OptionalAddon, boolean>>>;

/** The keys below `addons` for what kubeadm itself installs. */
const KUBEADM_ADDONS: readonly string[] = ['coredns', 'kubeProxy'];

/** In the order of installation. */
function installations(): Installation<OptionalAddon>[] {
  return allAddons()
    .map(({ install }) => install)
    .filter((install) => install !== undefined);
}

export function optionalAddons(): OptionalAddon[] {
  return installations()
    .map(({ key }) => key)
    .sort();
}

/** Whether `addons` of a spec or a cluster file has other keys than kubeadm's. If not, the add-ons need not be loaded. */
export function namesOtherAddons(addons: object): boolean {
  return Object.keys(addons).some((key) => !KUBEADM_ADDONS.includes(key));
}

/** The chosen add-ons and those that they need, in the order of installation. */
export function installationsOf(addons: ChosenAddons): Installation<OptionalAddon>[] {
  if (!namesOtherAddons(addons)) return [];
  const chosen: readonly string[] = optionalAddons().filter((key) => addons[key] === true);
  return installations().filter(({ key, neededBy = '' }) => chosen.includes(key) || chosen.includes(neededBy));
}

export function isProvided(addons: ChosenAddons, capability: Capability): boolean {
  return installationsOf(addons).some(({ provides }) => provides === capability);
}
