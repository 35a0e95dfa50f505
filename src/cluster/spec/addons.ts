/** The add-ons that a cluster file can install. */

import type { Capability, Installation } from '../../addons/addon.ts';
import { ADDONS } from '../../addons/addons.ts';

/** A key below `addons` in a cluster file. */
export type OptionalAddon = NonNullable<(typeof ADDONS)[number]['install']>['key'];

export type ChosenAddons = Readonly<Partial<Record<OptionalAddon, boolean>>>;

/** In the order of installation. */
export const INSTALLATIONS: readonly Installation<OptionalAddon>[] = ADDONS.map(({ install }) => install).filter(
  (install) => install !== undefined,
);

export const OPTIONAL_ADDONS: readonly OptionalAddon[] = INSTALLATIONS.map(({ key }) => key).sort();

/** The chosen add-ons and those that they need, in the order of installation. */
export function installationsOf(addons: ChosenAddons): Installation<OptionalAddon>[] {
  const chosen: readonly string[] = OPTIONAL_ADDONS.filter((key) => addons[key] === true);
  return INSTALLATIONS.filter(({ key, neededBy = '' }) => chosen.includes(key) || chosen.includes(neededBy));
}

export function isProvided(addons: ChosenAddons, capability: Capability): boolean {
  return installationsOf(addons).some(({ provides }) => provides === capability);
}
