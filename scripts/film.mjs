// Cuts the power of a node in the cluster of the site's first page, and turns what follows into an animated SVG.
// Only simulated time passes, so each run gives the same film.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server.edge';
import { openDemo } from '../src/ui/tutor/demo/demo.ts';
import { drawPanorama } from '../src/ui/web/drawing/draw-panorama.ts';
import { DrawingView } from '../src/ui/web/view/drawing.tsx';

const NODE = 'node-2';
const SECONDS = 8;
const STILL_SECONDS = 1.5;
const WIDTH = 420;
const CAPTION_HEIGHT = 44;
const MARGIN = 12;
const FRAME_US = 2_000_000;
const MOST_FRAMES = 100;

const pods = ({ nodes }) => nodes.flatMap((node) => node.pods).filter(({ group }) => group === 'web');
const wiresOf = ({ service }) => service.wires.filter(({ health }) => health === 'good');
const isNew = (pod, first) => !pods(first).some(({ key }) => key === pod.key);

/** Each act lasts until its `until` holds for the picture, and is played in `seconds`. Together they take `SECONDS`. */
const acts = [
  {
    flips: true,
    tone: 'broken',
    en: `${NODE} loses power: requests fail`,
    es: `${NODE} se apaga: fallan peticiones`,
    seconds: 3,
    until: (picture, first) => wiresOf(picture).length < wiresOf(first).length,
  },
  {
    tone: 'working',
    en: 'Kubernetes replaces its pod',
    es: 'Kubernetes reemplaza su pod',
    seconds: 2,
    until: (picture, first) => pods(picture).some((pod) => isNew(pod, first) && pod.lifecycle === 'ready'),
  },
  {
    flips: true,
    tone: 'good',
    en: 'Every request is answered again',
    es: 'La web vuelve a responder siempre',
    seconds: 3,
    until: ({ requests }) => !requests.answered.slice(-30).includes(false),
  },
];

const files = { en: 'docs/film.svg', es: 'docs/film.es.svg' };

/** @param style  the page's style sheets for a drawing. @returns pairs of a path and its content */
export async function recordFilms(style) {
  const frames = await record();
  return Object.entries(files).map(([language, path]) => [path, filmOf(frames, language, style)]);
}

/** @returns the frames, each with the second at which the film shows it */
async function record() {
  const { cluster, flip, view } = await openDemo();
  const pass = (us) => {
    cluster.letPass(us);
    cluster.arrive();
  };
  const shoot = (language) => drawPanorama(view(language).picture, { width: WIDTH, traffic: cluster.traffic() });
  // This fills the visitor's strip.
  pass(30 * FRAME_US);
  const first = view('en').picture;
  const frames = [];
  let start = 0;
  for (const act of acts) {
    if (act.flips) await flip(NODE);
    const shots = [];
    do {
      if (shots.length === MOST_FRAMES) throw new Error(`The cluster does not get past “${act.en}”.`);
      pass(FRAME_US);
      shots.push({ en: shoot('en'), es: shoot('es') });
    } while (!act.until(view('en').picture, first));
    // The last frame of an act stays longer.
    const each = (act.seconds - 0.4) / shots.length;
    frames.push(...shots.map((shot, index) => ({ ...shot, act, at: start + index * each })));
    start += act.seconds;
  }
  return frames;
}

const percent = (seconds) => `${Number(((100 * seconds) / SECONDS).toFixed(1))}%`;

function filmOf(frames, language, style) {
  const height = Math.max(...frames.map((frame) => frame[language].height));
  const animations = new Map();
  /** Each distinct element is in the film once, and is shown during the frames that have it. */
  const layer = (elementsOf) => {
    const shown = frames.map((frame) => elementsOf(frame[language], frame.act));
    const groups = new Map();
    for (const element of new Set(shown.flat())) {
      const steps = frames
        .flatMap(({ at }, index) => {
          const isShown = shown[index].includes(element);
          return isShown === shown[index - 1]?.includes(element) ? [] : `${percent(at)}{opacity:${Number(isShown)}}`;
        })
        .join('');
      groups.set(steps, [...(groups.get(steps) ?? []), element]);
    }
    return [...groups].map(([steps, elements]) => {
      if (steps === '0%{opacity:1}') return elements.join('');
      if (!animations.has(steps)) animations.set(steps, `a${animations.size}`);
      // Without motion, the film stands still in the first act.
      const isStill = shown[frames.findIndex(({ at }) => at > STILL_SECONDS)].includes(elements[0]);
      return `<g class="cut" style="--cut:${animations.get(steps)}" opacity="${Number(isStill)}">${elements.join('')}</g>`;
    });
  };
  const body = [
    layer((_, act) => [
      `<text class="caption ${act.tone}" x="${WIDTH / 2}" y="${-CAPTION_HEIGHT / 2 - 4}">${act[language]}</text>`,
    ]),
    layer(({ frames: boxes }) => boxes.map(markupOf)),
    layer(({ wires }) => wires.map(({ health, kind, path }) => `<path class="wire ${kind} ${health}" d="${path}"/>`)),
    dotsOf(frames, language),
    layer(({ shapes }) => shapes.map(markupOf)),
  ];
  const box = [-MARGIN, -MARGIN - CAPTION_HEIGHT, WIDTH + 2 * MARGIN, height + CAPTION_HEIGHT + 2 * MARGIN];
  const css = `${style.replace(/\/\*[\s\S]*?\*\//g, '').replace(/\s+/g, ' ')}
svg{font-family:-apple-system,"Segoe UI",Roboto,Inter,system-ui,sans-serif}
.drawing .caption{fill:var(--tone);font-size:21px;font-weight:700;text-anchor:middle}
.drawing .shape.node.off .body{fill:color-mix(in srgb,var(--broken) 12%,var(--panel));stroke:var(--broken);stroke-width:2.5}
.dot{fill:none;stroke:var(--tone);stroke-width:12;stroke-linecap:round;stroke-dasharray:0 200;opacity:0}
@media (prefers-reduced-motion:no-preference){.cut{animation:var(--cut) ${SECONDS}s step-end infinite}.dot{animation:dot ${SECONDS}s linear var(--at) infinite}}
@keyframes dot{0%{opacity:1}7%{opacity:1;stroke-dashoffset:-99}9%,to{opacity:0;stroke-dashoffset:-99}}
${[...animations].map(([steps, name]) => `@keyframes ${name}{${steps}}`).join('')}`;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${box.join(' ')}" width="${box[2]}" height="${box[3]}" lang="${language}">
<style><![CDATA[${css}]]></style>
<rect x="${box[0]}" y="${box[1]}" width="${box[2]}" height="${box[3]}" rx="14" style="fill:var(--back)"/>
<g class="drawing">${body.flat().join('\n')}</g>
</svg>
`;
}

/** One dot for each request. The messages between the components would hide them. */
function dotsOf(frames, language) {
  const flights = frames.flatMap((frame) => frame[language].flights.map((flight) => ({ ...flight, at: frame.at })));
  return flights
    .filter(({ health, key }, index) => health !== 'working' && flights.findIndex((each) => each.key === key) === index)
    .map(
      ({ at, health, path }) =>
        `<path class="dot ${health}" style="--at:${at.toFixed(2)}s" pathLength="100" d="${path}"/>`,
    );
}

/** @returns the shape as the page draws it, without its button and its tooltip */
function markupOf({ action: _action, name: _name, ...shape }) {
  const drawing = { width: 0, height: 0, frames: [shape], wires: [], shapes: [], flights: [] };
  return /^<svg[^>]*><g>(.*?)<\/g>(<g><\/g>)+<\/svg>$/.exec(
    renderToStaticMarkup(createElement(DrawingView, { drawing })),
  )[1];
}
