/** The words of all features in one language, for the views that put features together and for the media. A feature reads its own words instead. */

import { whyWords } from '../../../../shell/why/words/words.ts';
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import { spokenWords } from '../../../cluster/describe/spoken-words.ts';
import { stateWords } from '../../../cluster/describe/state-words.ts';
import { traceWords } from '../../../cluster/describe/trace-words.ts';
import { clockWords } from '../../../cluster/time/clock-words.ts';
import { timelineWords } from '../../../cluster/time/timeline-words.ts';
import { xrayWords } from '../../../pictures/xray/words.ts';
import { aboutWords } from '../../core/about-words.ts';
import { trackWords } from '../../modes/course/track-words.ts';
import { courseWords } from '../../modes/course/words.ts';
import { examWords } from '../../modes/exam/words.ts';
import { homeWords } from '../../modes/home/lists/words.ts';
import { skillsWords } from '../../modes/home/skills/words.ts';
import { onCallWords } from '../../modes/incident/words.ts';
import { learningWords } from '../../modes/lesson/words/learning-words.ts';
import { lessonWords } from '../../modes/lesson/words/lesson-words.ts';
import { reviewWords } from '../../modes/lesson/words/review-words.ts';
import { practiceWords } from '../../modes/practice/words.ts';
import { projectWords } from '../../modes/project/words.ts';
import { sandboxWords } from '../../modes/sandbox/words.ts';
import { talkWords } from '../../modes/talk/words.ts';
import { websiteWords } from '../../modes/website/words.ts';
import { findWords } from '../../prompt/find-words.ts';
import { glossaryWords } from '../../prompt/glossary-words.ts';
import { shellWords } from '../../prompt/shell/words.ts';
import { outsideEditorWords } from '../../prompt/text-editor/outside-words.ts';
import { promptWords } from '../../prompt/words.ts';
import { saveWords } from '../../saving/save-words.ts';
import { helpWords } from './help-words.ts';
import { appWords } from './words.ts';

function collect(language: Language) {
  return {
    language,
    ...appWords[language],
    ...helpWords[language],
    clock: clockWords[language],
    cluster: stateWords[language],
    course: courseWords[language],
    website: websiteWords[language],
    exam: examWords[language],
    find: findWords[language],
    glossary: glossaryWords[language],
    home: homeWords[language],
    incident: onCallWords[language],
    learning: learningWords[language],
    lesson: lessonWords[language],
    outsideEditor: outsideEditorWords[language],
    practice: practiceWords[language],
    present: talkWords[language],
    project: projectWords[language],
    prompt: promptWords[language],
    review: reviewWords[language],
    sandbox: sandboxWords[language],
    save: saveWords[language],
    shell: shellWords[language],
    skills: skillsWords[language],
    time: timelineWords[language],
    trace: traceWords[language],
    tracks: trackWords[language],
    why: whyWords[language],
    words: spokenWords[language],
    wordsAbout: aboutWords[language],
    xray: xrayWords[language],
  };
}

export type Text = ReturnType<typeof collect>;

const texts: Bilingual<Text> = { en: collect('en'), es: collect('es') };

export function textFor(language: Language): Text {
  return texts[language];
}
