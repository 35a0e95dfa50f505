export function entriesOfXRay(_: unknown) {
  return undefined;
}
