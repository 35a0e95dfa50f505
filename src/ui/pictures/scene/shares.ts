/** How every medium says the shares of the versions that answer a visitor. */
import { isTrouble, type Share, type Visitor } from '../facts/thing.ts';

/** `■ 1.0 80 %` */
export function textOfShare({ percent, revision: { name, sign } }: Share, hasName = true): string {
  return `${sign}${hasName ? ` ${name}` : ''} ${percent} %`;
}

/** Whether the shares say more than the last answer. Versions of one image differ in their settings, which only the answer shows. */
export function leadsWithShares(visitor: Visitor): boolean {
  const { shares = [] } = visitor;
  return !isTrouble(visitor) && shares.length > 1 && shares.every(({ revision }) => revision.image !== '');
}
