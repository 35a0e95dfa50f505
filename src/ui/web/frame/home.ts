/** The first page. */
import type { DemoView } from '../../tutor/demo/demo.ts';
import { demoSwitches } from '../../tutor/demo/demo-world.ts';
import { sizeOf } from '../../tutor/lessons/describe-choice.ts';
import { type HomeLists, isNewLearner, todayOn } from '../../tutor/lessons/home-choices.ts';
import { clip, withoutColours } from '../../tutor/line.ts';
import { capitalized } from '../../tutor/text/capitalized.ts';
import { type Language, textFor } from '../../tutor/text/language.ts';
import { pageText } from '../../tutor/text/page.ts';
import type { ClusterProvider } from '../../tutor/view.ts';
import { drawPicture } from '../drawing/draw-picture.ts';
import type { PageAction } from './controls.ts';
import type { Home } from './frame.ts';
import { commandButton } from './parts.ts';

type Learner = Pick<HomeLists, 'allLessons' | 'overview'>;

const longestOutput = 110;

/**
 * @param pixels   the width of the window; absent in a static page
 * @param cluster  absent until the demo runs
 */
export function homeOf(
  demo: DemoView,
  learner: Learner,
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
    ...offersTo(learner, language),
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

function offersTo(learner: Learner, lang: Language): Pick<Home, 'begin' | 'second'> {
  const [text, words] = [textFor(lang), pageText[lang]];
  const next = learner.allLessons.find(({ isNext }) => isNext);
  const today = todayOn(learner);
  const isNew = isNewLearner(learner);
  const action: PageAction = { kind: 'open', link: next ? { lesson: next.id, lang } : { view: 'lessons', lang } };
  if (today)
    return {
      begin: {
        label: text.skills.today.title,
        about: sizeOf(today, text),
        action: { kind: 'open', link: { view: 'practice', lang } },
      },
      second: next && { label: capitalized(text.prompt.nextLesson(next.title)), action },
    };
  if (!next) return { begin: { label: words.lessons, action } };
  const [label] = text.skills.places[isNew ? 'placement' : 'skills'];
  return {
    begin: {
      label: isNew ? words.begin : words.goOn,
      about: `${next.title} · ${text.home.minutes(next.minutes)}`,
      action,
    },
    second: { label, action: { kind: 'open', link: { view: isNew ? 'placement' : 'skills', lang } } },
  };
}
