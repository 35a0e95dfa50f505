export function changedContent(
  changed: readonly string[],
  read: (path: string) => string | undefined,
): { lessons: string[]; proofs: string[][] };
