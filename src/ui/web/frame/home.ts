/** The first page. */
import type { DemoView } from '../../tutor/demo/demo.ts';
import { demoSwitches } from '../../tutor/demo/demo-world.ts';
import { clip, withoutColours } from '../../tutor/line.ts';
import { type Language, textFor } from '../../tutor/text/language.ts';
import { pageText } from '../../tutor/text/page.ts';
import type { ClusterProvider, LessonSummary } from '../../tutor/view.ts';
import { drawPicture } from '../drawing/draw-picture.ts';
import type { Card } from './controls.ts';
import type { Home } from './frame.ts';
import { commandButton } from './parts.ts';

const longestOutput = 110;

/**
 * @param pixels   the width of the window; absent in a static page
 * @param cluster  absent until the demo runs
 */
export function homeOf(
  demo: DemoView,
  lessons: readonly LessonSummary[],
  language: Language,
  pixels?: number,
  cluster?: ClusterProvider,
): Home {
  const words = pageText[language];
  // A machine without power has no kubelet to switch.
  const all = demoSwitches.filter((id) => !demo.off.some((machine) => id.startsWith(`${machine}/`)));
  const draw = (width: number) =>
    drawPicture(demo.picture, { width, traffic: cluster?.traffic(), switches: { all, off: demo.off } });
  const stopped = demo.off.at(-1);
  const lastLine = withoutColours(demo.output).trim().split('\n').at(-1) ?? '';
  return {
    begin: beginning(lessons, language),
    incident: { label: words.toIncident, action: { kind: 'open', link: { incident: 'new', lang: language } } },
    narrow: pixels === undefined || !isWide(pixels) ? draw(358) : undefined,
    wide: pixels === undefined || isWide(pixels) ? draw(640) : undefined,
    buttons: [
      { label: words.demo.deletePod, action: { kind: 'deletePod' } },
      commandButton('pause', cluster?.clock().isPaused ? words.resume : words.pause),
    ],
    advice: stopped === undefined ? words.demo.invitation : (words.demo.about[stopped.split('/')[1] ?? 'node'] ?? ''),
    command: demo.line === '' ? '' : `$ ${demo.line}\n${clip(lastLine, longestOutput)}`,
  };
}

/** From 900 pixels on, the text stands beside the drawing and takes its room. `home.css` has the same numbers. */
function isWide(pixels: number): boolean {
  return (pixels >= 660 && pixels < 900) || pixels >= 1_200;
}

function beginning(lessons: readonly LessonSummary[], lang: Language): Card {
  const words = pageText[lang];
  const next = lessons.find(({ isNext }) => isNext);
  if (!next)
    return { label: words.lessons, action: { kind: 'open', link: { view: 'lessons', lang } }, isPrimary: true };
  return {
    label: lessons.every(({ standing }) => standing === 'new') ? words.begin : words.goOn,
    about: `${next.title} · ${textFor(lang).home.minutes(next.minutes)}`,
    action: { kind: 'open', link: { lesson: next.id, lang } },
    isPrimary: true,
  };
}
