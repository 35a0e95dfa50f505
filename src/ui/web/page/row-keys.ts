/** The arrows move the focus through the entries of the first page and the rows of a list, and fold its groups. */

const steps: Readonly<Record<string, number>> = { down: 1, up: -1 };
/** A row in a folded group, or the copy of the learner's place below an open one. */
const hiddenRow = 'details:not([open]) > .list *, details[open] + .list *';

/** @returns whether the key was used */
export function moveInRows(key: string): boolean {
  const rows = [...document.querySelectorAll<HTMLElement>(':is(.home, .list-panels) .list-row')].filter(
    (row) => !row.matches(hiddenRow),
  );
  const focused = rows.find((row) => row === document.activeElement);
  const step = steps[key];
  if (step === undefined) return focused !== undefined && fold(focused, key);
  const selected = rows.find((row) => row.closest('[data-selected]'));
  // Enter already opens the first entry of the first page, so an arrow goes on from there.
  const from = focused ?? rows.find((row) => row.matches('.home .highlighted *'));
  const next = from ? rows[rows.indexOf(from) + step] : (selected ?? rows[0]);
  next?.focus();
  return next !== undefined;
}

function fold(row: HTMLElement, key: string): boolean {
  if (key !== 'left' && key !== 'right') return false;
  const group = row.closest<HTMLDetailsElement>(key === 'left' ? 'details[open]' : 'details:not([open])');
  if (!group) return false;
  group.open = !group.open;
  group.querySelector('summary')?.focus();
  return true;
}
