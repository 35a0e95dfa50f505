/** The icons of the pane, as strokes on a grid of 20. They are decoration: their button has the name. */

const lens = 'M14 8.5a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0zM12.5 12.5L17 17';

const paths = {
  scene: 'M10 2.5l6.5 3.75v7.5L10 17.5l-6.5-3.75v-7.5z',
  xray: lens,
  timeline: 'M2.5 14h15M6 14V8M10 14V4.5M14 14v-4',
  clock: 'M17.5 10a7.5 7.5 0 1 1-15 0 7.5 7.5 0 0 1 15 0zM10 6v4l3 2',
  trace: 'M3 6.5h13l-3-3M17 13.5H4l3 3',
  why: 'M6.5 7a3.5 3.5 0 1 1 5.3 3c-1.2.7-1.8 1.3-1.8 2.7M10 16.3v.2',
  editor: 'M3.5 16.5l1-4 9-9 3 3-9 9zM11.5 5.5l3 3',
  pause: 'M7 4.5v11M13 4.5v11',
  resume: 'M6 4l10 6-10 6z',
  oneEvent: 'M5 5l7 5-7 5zM15 5v10',
  seek: 'M3 5.5L9.5 10 3 14.5zM10.5 5.5L17 10l-6.5 4.5z',
  rewind: 'M4 4v4h4M4.3 8a6.2 6.2 0 1 1 .2 4.5',
  minus: 'M5 10h10',
  plus: 'M5 10h10M10 5v10',
  zoomOut: `${lens}M6.5 8.5h4`,
  zoomIn: `${lens}M6.5 8.5h4M8.5 6.5v4`,
  enlarge: 'M12 3h5v5M17 3l-5.5 5.5M8 17H3v-5M3 17l5.5-5.5',
  shrink: 'M16.5 8.5h-5v-5M17 3l-5.5 5.5M3.5 11.5h5v5M3 17l5.5-5.5',
  command: 'M5 6l4 4-4 4M11 14h4',
  fault: 'M6 6l8 8M14 6l-8 8',
  healed: 'M5 10h10M10 5v10',
  goal: 'M5 10.5l3.5 3.5L15 6.5',
};

export type IconName = keyof typeof paths;

export function Icon({ name }: { readonly name: IconName }) {
  return (
    <svg className="icon" viewBox="0 0 20 20" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
