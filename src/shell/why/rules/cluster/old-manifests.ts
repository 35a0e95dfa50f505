/** Finds manifests on the laptop that no API server accepts any more. kubectl refuses them, so the cluster knows nothing of them. */
import { type Finding, finding, type Investigation, withRetired } from '../../core/finding.ts';
import { retiredNamedIn } from '../../retired/then-and-now.ts';

export function whyOldManifests({ state }: Investigation): readonly Finding[] {
  return [...(state.hosts.get('laptop')?.files ?? [])].flatMap(([path, { content }]) => {
    // Templates of charts name old versions for old clusters.
    if (!/^\/root\/[^/]+\.ya?ml$/.test(path) || content.includes('{{')) return [];
    const retired = retiredNamedIn((content.match(/^(apiVersion|kind):.*/gm) ?? []).join(' '));
    return retired.length === 0 ? [] : withRetired(finding({ kind: 'oldManifest', path }), retired);
  });
}
