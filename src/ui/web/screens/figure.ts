/** The scene as blocks of the page. */

import type { PictureControl } from '../../pictures/controls/control.ts';
import type { ByNodeScene } from '../../pictures/scene/cluster-scene.ts';
import { describeScene } from '../../pictures/scene/describe-scene.ts';
import type { Caption, CloseUpScene, Scene } from '../../pictures/scene/scene.ts';
import { paneWords } from '../../pictures/xray/pane-words.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import type { TrialView } from '../../tutor/modes/project/project-view.ts';
import { chartBlock } from '../chart/blocks.ts';
import type { Button } from '../frame/controls.ts';
import type { Block } from '../frame/frame.ts';
import type { CaptionBlock, CloseUpBlock } from '../frame/picture-blocks.ts';
import { element } from '../frame/rich.ts';
import { commandButton, type PageModel, widePixels } from './parts.ts';

const widestChart = 900;
/** How long a thing travels in a hop of a replay. */
const hopTravelMs = 800;
/** A step of a motion leaves the rest of its time to the receiver. */
const travelShare = 0.75;

/** The scene of the pane. A follower sees the speaker's until they run a command. */
export function figureOf(model: PageModel): Block[] {
  const { cluster, follower, lesson, policy, state } = model;
  const isSwitched = state.overlays.includes('map');
  if (!policy.hasScene && !isSwitched && !state.isSlowly) return [];
  const speakers = isSwitched ? undefined : follower?.scenery();
  if (speakers?.stage) return stageBlocks(model, speakers.stage);
  if (speakers?.scene) return sceneBlocks(model, speakers.scene);
  const trial = drawnTrialOf(model);
  const scene = (trial?.drawings ?? cluster).scene(state.language, isSwitched);
  if (scene.kind === 'empty' && policy.withholdsScene && lesson && !lesson.isSolved && !lesson.isFinished)
    return [{ kind: 'text', text: [element('small', paneWords[state.language].withheld)] }];
  const options = {
    controls: offeredControls(model),
    link: switchButton(scene, model),
    trial,
    isStory: storyCaption(model) !== undefined,
  };
  return sceneBlocks(model, scene, options);
}

export function storyCaption({ cluster, state: { language } }: PageModel): CaptionBlock | undefined {
  const hop = cluster.slowly?.shownKind === 'story' ? cluster.traffic().replayed : undefined;
  const replayed = hop && { index: hop.index, count: hop.count, sentence: hop.sentence };
  return replayed && { kind: 'caption', language, notes: [], visits: [], replayed, isStory: true };
}

function switchButton({ kind }: Scene, { state }: PageModel): Button {
  const { showByNode, showByOwner } = paneWords[state.language];
  return commandButton('map', kind === 'byNode' ? showByOwner : showByNode);
}

/** @returns the width inside the pane, in CSS pixels. `work.css` gives the pane its share of the window */
function widthOf({ pixels, screen }: PageModel): number {
  const pane = pixels < widePixels || screen === 'sandbox' ? pixels : 0.63 * pixels;
  return Math.min(widestChart, Math.floor(pane - (pixels < widePixels ? 30 : 60)));
}

interface SceneOptions {
  readonly controls?: readonly PictureControl[];
  readonly link?: Button;
  readonly isStory?: boolean;
  /** Set if the scene is a trial's. */
  readonly trial?: TrialView | undefined;
}

export function sceneBlocks(
  model: PageModel,
  scene: Scene,
  { controls = [], isStory = false, link, trial }: SceneOptions = {},
): Block[] {
  const description = describeScene(scene).join(' ');
  const width = widthOf(model);
  const bar: Block[] = controls.length === 0 ? [] : [{ kind: 'controls', controls }];
  const heading = trial && { state: trial.state, text: model.text.project.drawnTrial[trial.state](trial.stage) };
  switch (scene.kind) {
    case 'byOwner':
    case 'byNode': {
      const traffic = trial || scene.kind === 'byOwner' ? undefined : model.cluster.traffic();
      return [{ kind: 'scene', scene, room: { controls, isStory, traffic }, description, link, heading }];
    }
    case 'closeUp':
      return closeUpFigure(scene, controls, heading);
    case 'chart':
      return [chartBlock(scene.chart, width), ...bar, captionOf(scene)];
    case 'empty':
      return scene.notes.length === 0 ? [] : [{ kind: 'scene', scene, room: {}, description }];
  }
}

export function closeUpFigure(
  scene: CloseUpScene,
  controls: readonly PictureControl[],
  heading?: CloseUpBlock['heading'],
): Block[] {
  const { closeUp, moving, replayed } = scene;
  const travel = replayed
    ? { index: replayed.index, ms: hopTravelMs }
    : moving && { index: moving.index, ms: moving.ms * travelShare };
  return [{ kind: 'closeUp', closeUp, isCompact: true, controls, heading, travel }, captionOf(scene)];
}

function captionOf({ language, notes, replayed, visits }: Caption): Block {
  return { kind: 'caption', language, notes, replayed, visits };
}

/** The stage of a talk, with the close-up of its step. */
export function stageBlocks(model: PageModel, stage: ByNodeScene): Block[] {
  const { beat, closeUp } = stage;
  const text = beat && `${beat.index + 1}/${beat.count} · ${beat.sentence}`;
  const notes = text ? [{ moment: 'beat', health: 'unrevealed', at: undefined, text } as const] : [];
  const scene = { ...stage, notes, closeUp: undefined };
  const room = { isLarge: true, traffic: model.cluster.traffic() };
  return [
    { kind: 'scene', scene, room, description: describeScene(scene).join(' ') },
    ...(closeUp ? [{ kind: 'closeUp', closeUp, isCompact: true } as const] : []),
  ];
}
