/** Shortens the name of a pod. The hash of its template tells a reader nothing, so it is left out first. */
import { shortened } from './shortened.ts';

/** Kubernetes generates the end of a name, and a template's hash, without vowels. A CronJob has a number of minutes in the hash's place. */
const generatedName = /^(.+?)(-[bcdfghj-np-tv-z2-9]{6,10}|-\d{8})?(-[bcdfghj-np-tv-z\d]{5}|-\d+)$/;

/** `web-7d4b9c6f5-jw7zc` has the owner `web`, the gap `-…` and the end `-jw7zc`. A name that was not generated is all owner. */
export function splitPodName(name: string): { readonly owner: string; readonly gap: string; readonly end: string } {
  const [, owner = name, hash, end = ''] = generatedName.exec(name) ?? [];
  return { owner, gap: hash ? '-…' : '', end };
}

/** `web-…-jw7zc`. If that is wider than `width`, it loses the node at the end of a static pod's name, or else its middle. */
export function shortPodName(whole: string, width = Number.POSITIVE_INFINITY): string {
  const { end, gap, owner } = splitPodName(whole);
  const name = `${owner}${gap}${end}`;
  const withoutNode = name.replace(/-(cp|node)-\d+$/, '-…');
  return name.length > width && withoutNode.length <= width ? withoutNode : shortened(name, width);
}
