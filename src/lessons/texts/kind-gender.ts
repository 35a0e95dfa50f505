/** The gender that Spanish texts give to the English name of a kind. */

/** The lessons say "la NetworkPolicy", "la ServiceAccount", "la StorageClass", "la ResourceQuota" and "la release". */
export function isFeminineKind(kind: string): boolean {
  return /(Policy|Account|Class|Quota|Configuration|^release)$/.test(kind);
}

/** @returns `el Deployment`, `la NetworkPolicy` */
export function withArticle(kind: string): string {
  return `${isFeminineKind(kind) ? 'la' : 'el'} ${kind}`;
}
