/** Draws the entries of the first page and every list. `page/row-keys.ts` moves through them. */
import { useEffect, useRef } from 'react';
import { type Standing, standingSigns } from '../../../tutor/modes/course/lesson-summary.ts';
import type { GroupRow, LinkRow, PageRow } from '../../frame/page-blocks.ts';
import { Control } from '../parts/controls.tsx';
import { rich } from '../parts/text.tsx';
import { ChapterPictureView } from './chapter-picture.tsx';

/** A list as a page of its own, with a panel for each section. */
export function ListPanels({ rows }: { readonly rows: readonly PageRow[] }) {
  const panels = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // A visitor may have scrolled the static page already.
    if (scrollY === 0) panels.current?.querySelector('[data-selected]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const starts = rows.flatMap(({ startsSection }, index) => (index === 0 || startsSection ? [index] : []));
  return (
    <div ref={panels} className="list-panels">
      {starts.map((start, index) => (
        <Rows key={start} rows={rows.slice(start, starts[index + 1])} />
      ))}
    </div>
  );
}

export function Rows({ rows }: { readonly rows: readonly PageRow[] }) {
  return (
    <ul className="list">
      {rows.map((row, index) =>
        row.kind === 'group' ? <Group key={index} {...row} /> : <Choice key={index} {...row} />,
      )}
    </ul>
  );
}

/** The description is outside the link, so that a command in it can be selected. */
function Choice(row: LinkRow) {
  const { about, action, advice, figure, isHighlighted, isSelected, standing, standingName } = row;
  return (
    <li
      className={isHighlighted ? 'choice highlighted' : 'choice'}
      data-standing={standing}
      data-selected={isSelected || undefined}
    >
      <Control className="list-row" action={action}>
        {standing && <Sign standing={standing} />}
        <Names {...row} />
        <small>
          {advice && <b>{advice} </b>}
          {figure}
        </small>
        {standingName && <span className="hidden">{standingName}</span>}
      </Control>
      {about.length > 0 && <p className="prose">{rich(about)}</p>}
    </li>
  );
}

/** A folded group still shows the learner's place in it. */
function Group(group: GroupRow) {
  const { about, figure, isOpen, isSelected, picture, rows, standings } = group;
  const place = highlightedIn(rows);
  return (
    <li className={picture ? 'list-group pictured' : 'list-group'}>
      <details open={isOpen}>
        <summary className="list-row" data-selected={isSelected || undefined}>
          <Names {...group} />
          <small className={standings.length > 0 ? 'hidden' : undefined}>{figure}</small>
          {standings.map((standing, index) => (
            <Sign key={index} standing={standing} />
          ))}
        </summary>
        <p>{rich(about)}</p>
        <Rows rows={rows} />
      </details>
      {picture && <ChapterPictureView picture={picture} />}
      {place.length > 0 && <Rows rows={place} />}
    </li>
  );
}

function highlightedIn(rows: readonly PageRow[]): LinkRow[] {
  return rows
    .flatMap((row) => (row.kind === 'group' ? highlightedIn(row.rows) : row))
    .filter((row) => row.isHighlighted);
}

function Names({ name, note }: PageRow) {
  return (
    <span className="list-names">
      <strong>{name}</strong> {note && <span>{note}</span>}
    </span>
  );
}

function Sign({ standing }: { readonly standing: Standing }) {
  return (
    <i className="list-sign" data-standing={standing} aria-hidden="true">
      {(standing === 'solved' || standing === 'placed') && standingSigns[standing]}
    </i>
  );
}
