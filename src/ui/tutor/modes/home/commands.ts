/** Commands of the first screen and of the lists behind it. */

import { CERTIFICATES } from '../../../../lessons/exam/certificates.ts';
import { promptWords } from '../../prompt/words.ts';
import { arrange } from '../course/lesson-order.ts';
import { taughtStage } from '../course/project-route.ts';
import { learningWords } from '../lesson/words/learning-words.ts';
import { PLACEMENT, TODAY } from '../practice/ids.ts';
import type { WelcomeWebsite } from '../website/welcome-website.ts';
import { websiteWords } from '../website/words.ts';
import type { LessonProvider } from '../workspaces/lesson-provider.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import { firstEntry } from './lists/entries.ts';
import type { RowPath } from './lists/folding.ts';
import { leadsToList, listAbove, rowsInSight } from './lists/list.ts';
import type { Destination } from './lists/row.ts';
import type { HomeChannel } from './model.ts';
import { nextRowIn, showList, showRow } from './show-list.ts';
import { selectedSkill } from './skills/skill-map.ts';

interface HomeParts {
  readonly workspaces: Workspaces;
  readonly website: WelcomeWebsite | undefined;
  readonly nextIncident: LessonProvider['nextIncident'];
  /** Starts a lesson as a talk. */
  readonly present: (id: string, minutes: number | undefined) => void;
}

export function homeCommands(tutor: HomeChannel, { nextIncident, present, website, workspaces }: HomeParts) {
  const goTo = (to: Destination) => {
    if (to.kind === 'lesson') tutor.begin(to.id);
    else if (to.kind === 'list') showList(tutor, to.list);
    else if (to.kind === 'talk') present(to.id, to.minutes);
    else if (to.kind === 'exam') tutor.give('exam', '', to.certificate);
    else if (to.kind === 'glossary') tutor.give('word', '', to.term);
    else if (to.kind === 'sandbox') workspaces.beginWithWebsite();
    else if (to.kind === 'incident') tutor.begin(nextIncident(to.level));
    else tutor.give(to.kind);
  };
  const selected = () => rowsInSight(tutor.model())[tutor.state.homeRow];
  const select = (path: RowPath) => showList(tutor, tutor.state.arrangement, path);
  /** Goes up to the list that leads to this one, with its row selected. */
  const listBack = () => {
    const above = listAbove(tutor.state, tutor.model(), tutor.state.language);
    if (!showRow(tutor, [above], leadsToList(tutor.state.arrangement))) showList(tutor, above);
  };
  /** Goes into the selected group, or to where the selected row leads. */
  const unfold = () => {
    const { path = [], row } = selected() ?? {};
    if (row?.kind === 'group') select([...path, nextRowIn(row.rows)]);
    else if (row) goTo(row.leadsTo);
  };
  /** Folds the selected group, or the one around the selected row; without either, goes back. */
  const fold = () => {
    const { isUnfolded, path = [] } = selected() ?? {};
    if (isUnfolded) select(path);
    else if (path.length > 1) select(path.slice(0, -1));
    else listBack();
  };
  return {
    breakWebsite() {
      const { preparing } = websiteWords[tutor.state.language];
      const flipNext = () => void website?.opened?.flipNext().then(tutor.onChange, tutor.onBug);
      if (tutor.model().isLoading) return;
      if (website && !website.opened) void tutor.load(website.open().then(flipNext), preparing);
      else flipNext();
    },
    incident: () => goTo({ kind: 'incident' }),
    start: () => goTo(firstEntry(tutor.model(), tutor.state.language).leadsTo),
    today: () => tutor.begin(TODAY),
    recommended() {
      const model = tutor.model();
      const next =
        model.screen === 'skills' ? selectedSkill(model)?.nextLesson : model.allLessons.find(({ isNext }) => isNext);
      if (next) tutor.begin(next.id);
      else showList(tutor, 'course');
    },
    project() {
      const project = tutor.model().allLessons.find((each) => !each.isNext && taughtStage(each));
      if (project) tutor.begin(project.id);
      else showList(tutor, 'projects');
    },
    list: () => showList(tutor, 'course'),
    listBack,
    fold,
    unfold,
    choose: () => (selected()?.isUnfolded ? fold() : unfold()),
    /** Cycles through the certificates and back to the course. */
    certificate() {
      const { allLessons, state } = tutor.model();
      const lists: readonly string[] = CERTIFICATES;
      const next = CERTIFICATES[lists.indexOf(state.arrangement) + 1];
      if (next && arrange(allLessons, next).length === 0) tutor.say(learningWords[state.language].noLessonsFor(next));
      else showList(tutor, next ?? 'course');
    },
    placement: () => tutor.begin(PLACEMENT),
    sandbox: () => tutor.begin(undefined),
    /** Esc is also pressed out of habit, so it asks first. It may lead back to the first screen, but the word always shows a list. */
    lessons(how: string) {
      if (how === 'esc' && !tutor.confirms('lessons', promptWords[tutor.state.language].escAgain)) return;
      workspaces.leave();
      if (how !== 'esc' && ['welcome', 'examResult'].includes(tutor.model().screen)) showList(tutor, 'course');
    },
  };
}
