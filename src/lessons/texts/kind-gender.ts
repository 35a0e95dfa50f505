/** The gender that Spanish texts give to the English name of a kind. */

/** The lessons say "la NetworkPolicy", "la ServiceAccount", "la StorageClass" and "la ResourceQuota". */
export function isFeminineKind(kind: string): boolean {
  return /(Policy|Account|Class|Quota|Configuration)$/.test(kind);
}

/** @returns `el Deployment`, `la NetworkPolicy` */
export function withArticle(kind: string): string {
  return `${isFeminineKind(kind) ? 'la' : 'el'} ${kind}`;
}
