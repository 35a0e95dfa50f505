/** The icons of the menu, as lines in a square of 24. */

const ring = 'M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18';
const download = 'M12 4v11M7 10l5 5l5-5M5 20h14';
const paths: Readonly<Record<string, string>> = {
  try: `${ring}M8 12.5l3 3l5-6`,
  look: 'M2 12c5-9 15-9 20 0c-5 9-15 9-20 0M12 9.5a2.5 2.5 0 1 0 0 5a2.5 2.5 0 0 0 0-5',
  download,
  goal: 'M6 21V4h12l-3 4.5l3 4.5H6',
  undo: 'M9 5L4 10l5 5M4 10h10a5 5 0 0 1 0 10h-3',
  next: 'M4 12h16M14 6l6 6l-6 6',
  solution: 'M9 17v-2a6.5 6.5 0 1 1 6 0v2zM10 21h4',
  map: 'M12 3l8 4.5v9L12 21l-8-4.5v-9z',
  timeline: 'M3 17h18M7 17v-7M12 17V5M17 17v-5',
  xray: 'M4 8V4h4M16 4h4v4M20 16v4h-4M8 20H4v-4M12 9a3 3 0 1 0 0 6a3 3 0 0 0 0-6',
  trace: 'M4 8h15M15 4l4 4l-4 4M20 16H5M9 12l-4 4l4 4',
  slowly: 'M6 5l10 7l-10 7zM19 5v14',
  pause: 'M9 5v14M15 5v14',
  faults: 'M13 3L5 14h6l-1 7l9-11h-6z',
  sandboxMenu: download,
  search: 'M10.5 4a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13M15.5 15.5L20 20',
  word: 'M5 19l7-15l7 15M8 14h8',
  help: `${ring}M9.5 9.5a2.5 2.5 0 1 1 2.5 2.5v1.5M12 17v.1`,
  lessons: 'M9 6h11M9 12h11M9 18h11M4.5 6h.1M4.5 12h.1M4.5 18h.1',
  skills: 'M5 20v-6M12 20V9M19 20V4',
  sandbox: 'M5 7l5 5l-5 5M12 18h7',
  docs: 'M12 6c-2-2-6-2-9-1v14c3-1 7-1 9 1c2-2 6-2 9-1V5c-3-1-7-1-9 1v14',
  language: `${ring}M3 12h18M12 3c-5 5-5 13 0 18c5-5 5-13 0-18`,
  invite: 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14v6h6v-6',
  end: 'M6 6h12v12H6z',
};

export function Icon({ name }: { readonly name: string }) {
  const path = paths[name];
  return (
    path && (
      <svg className="menu-icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={path} />
      </svg>
    )
  );
}
