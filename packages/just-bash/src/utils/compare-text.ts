/** The order of the locale C.UTF-8, and of jq. `localeCompare` would follow the language of the user's own machine. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
