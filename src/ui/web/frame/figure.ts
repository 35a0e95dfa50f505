/** The scene as blocks of the page. */

import type { Panorama } from '../../tutor/panorama/panorama.ts';
import { chartBlock } from '../chart/blocks.ts';
import { drawPicture, drawStrip } from '../drawing/draw-picture.ts';
import type { Block } from './frame.ts';
import { type PageModel, widePixels } from './parts.ts';

/** The lesson's subject; the whole cluster in the sandbox, and where a step asks for it. */
export function figureOf(model: PageModel): Block[] {
  const { lesson, policy } = model;
  if (!policy.hasScene) return [];
  return pictureBlocks(model, pictureOf(model, lesson?.show.includes('map') === true));
}

export function wholeFigureOf(model: PageModel): Block[] {
  return pictureBlocks(model, model.cluster.panorama(model.state.language, true));
}

function pictureOf({ cluster, follower, state }: PageModel, isWhole: boolean): Panorama {
  return follower?.picture() ?? cluster.panorama(state.language, isWhole);
}

/** The drawing is scaled to its pane, so a smaller width gives larger print. */
function widthOf({ pixels, screen }: PageModel): number {
  if (pixels < widePixels) return Math.min(pixels - 24, 720);
  return screen === 'sandbox' && pixels >= 1_200 ? 900 : 720;
}

export function stripBlocks({ language, requests }: Panorama, width: number): Block[] {
  return requests ? [{ kind: 'drawing', drawing: drawStrip(requests, width, language) }] : [];
}

export function pictureBlocks(model: PageModel, picture: Panorama, width = widthOf(model)): Block[] {
  if (picture.chart) return [...stripBlocks(picture, width), chartBlock(picture.chart, width)];
  const { closeUp } = picture;
  return [
    { kind: 'drawing', drawing: drawPicture(picture, { width, traffic: model.cluster.traffic() }) },
    ...(closeUp ? [{ kind: 'closeUp', closeUp, isCompact: true } as const] : []),
  ];
}
