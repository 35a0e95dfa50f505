/** Leaves out a part of a name: the node at the end of a static pod's, or else the middle. */
export function shortened(name: string, width: number): string {
  if (name.length <= width) return name;
  const withoutNode = name.replace(/(-(cp|node)-\d+|…)$/, '');
  if (withoutNode !== name) return `${withoutNode.slice(0, width - 1)}…`;
  return `${name.slice(0, width - 6).replace(/….*/, '')}…${name.slice(-5)}`;
}
