/** The generated end of a pod's name. */
const longestEnd = 5;

/** Names differ at their ends, so one that is too long loses its middle. It never gets a second gap. */
export function shortened(name: string, width: number): string {
  if (name.length <= width || width < 3) return name;
  const end = name.endsWith('…') ? '' : name.slice(-Math.min(longestEnd, Math.floor(width / 2)));
  return `${name.slice(0, width - end.length - 1).replace(/….*/, '')}…${end}`;
}
