/** The first page. */

import type { Language } from '../../../sim/lib/language.ts';
import { buttonOf, type Switch } from '../../pictures/controls/control.ts';
import { describeScene } from '../../pictures/scene/describe-scene.ts';
import type { ClusterProvider } from '../../tutor/live-cluster/cluster-provider.ts';
import { entriesOf } from '../../tutor/modes/home/lists/entries.ts';
import type { Learner } from '../../tutor/modes/home/lists/row.ts';
import type { WebsiteView } from '../../tutor/modes/website/website.ts';
import { clip, withoutColours } from '../../words/line.ts';
import { drawByNode } from '../drawing/by-node/draw-by-node.ts';
import type { Drawing, Flight, Shape, ShapeButton } from '../frame/drawing.ts';
import type { Home } from '../frame/frame.ts';
import { pageWords } from '../words/page-words.ts';
import { openerButton } from './opener.ts';
import { linkRowOf } from './pages/list.ts';
import { commandButton } from './parts.ts';

const longestOutput = 110;

/**
 * @param pixels   the width of the window; absent in a static page
 * @param cluster  absent until the website runs
 */
export function homeOf(
  website: WebsiteView,
  learner: Learner,
  language: Language,
  pixels?: number,
  cluster?: ClusterProvider,
): Home {
  const words = pageWords[language];
  const { switches, touched } = website;
  // The visitor calls the Service by its address.
  const picture = { ...website.picture, dns: undefined };
  const draw = (width: number): Drawing => {
    const drawing = drawByNode(picture, { width, isLarge: true, traffic: cluster?.traffic(), controls: switches });
    return {
      ...withFlips(drawing, switches),
      flights: cluster ? drawing.flights : drawing.flights.map(asRecorded),
      // The static page does not know its room, so the style sheet scales the drawing.
      zoom: undefined,
      description: describeScene(picture).join(' '),
    };
  };
  const off = switches.filter(({ isOn }) => !isOn);
  const stopped = off.find(({ at }) => at === touched) ?? off.at(-1);
  const [, program] = stopped?.at.split('/') ?? [];
  const lastLine = withoutColours(website.output).trim().split('\n').at(-1) ?? '';
  return {
    entries: entriesOf(learner, language).map((entry, index) => ({
      ...linkRowOf(entry, language),
      about: [],
      isHighlighted: index === 0,
    })),
    isReturning: learner.allLessons.some(({ standing }) => standing !== 'new'),
    narrow: pixels === undefined || !isWide(pixels) ? draw(352) : undefined,
    wide: pixels === undefined || isWide(pixels) ? draw(640) : undefined,
    buttons: [
      { label: words.website.deletePod, action: { kind: 'deletePod' } },
      commandButton('pause', cluster?.clock().isPaused ? words.resume : words.pause),
    ],
    advice: stopped === undefined ? words.website.invitation : (words.website.about[program ?? 'node'] ?? ''),
    // The cluster knows of a machine only through its kubelet.
    opener: stopped && openerButton(program ?? 'kubelet', learner, language)[0],
    isRunning: cluster !== undefined,
    command: website.line === '' ? '' : `$ ${website.line}\n${clip(lastLine, longestOutput)}`,
  };
}

/** The running website sends the same requests under the same keys. */
function asRecorded(flight: Flight, turn: number): Flight {
  return { ...flight, key: `recorded ${flight.key}`, turn, isRecorded: true };
}

/** The first page has no shell, so its switches go to the website. */
function withFlips(drawing: Drawing, switches: readonly Switch[]): Drawing {
  const flipping = (button: ShapeButton): ShapeButton => {
    const own = switches.find((each) => button.action?.kind === 'touch' && button.action.key === buttonOf(each).key);
    return own ? { ...button, action: { kind: 'flip', id: own.at, isOn: !own.isOn } } : button;
  };
  return {
    ...drawing,
    shapes: drawing.shapes.map((shape): Shape => ({ ...shape, buttons: shape.buttons?.map(flipping) })),
  };
}

/** From 900 pixels on, the text stands beside the drawing and takes its room. `home.css` has the same numbers. */
function isWide(pixels: number): boolean {
  return (pixels >= 660 && pixels < 900) || pixels >= 1_200;
}
