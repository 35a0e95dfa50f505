/** Says which files are for `kubectl apply`, and which object one holds. */
import { linesAt, linesIn } from '../../../../lessons/run/manifests/lines.ts';

/** An empty YAML file counts, because it is about to become one. Helm, kustomize and the components read their own files. */
export function isManifest(text: string, path: string): boolean {
  if (
    !/\.ya?ml$/.test(path) ||
    /^\/(etc|var)\/|\/(templates\/.*|kustomization|Chart|[^/]*values[^/]*)\.ya?ml$/.test(path)
  )
    return false;
  return (
    text.trim() === '' || (/^(apiVersion|kind):/m.test(text) && !/^kind: *(Config|\w*Configuration) *$/m.test(text))
  );
}

/** @returns the kind, namespace and name of the object in the text; empty if it has none */
export function objectIn(text: string): string {
  const lines = linesIn(text.split('\n'));
  const valueAt = (path: string) => linesAt(lines, path)[0]?.value.replace(/["']/g, '');
  return ['kind', 'metadata.namespace', 'metadata.name'].map(valueAt).join(' ').trim();
}
