/** Commands of the first screen and of the lists behind it. */
import { CERTIFICATES } from '../../../../lessons/exam/certificates.ts';
import { folderOf } from '../../../../platform/path.ts';
import type { Tutor } from '../../app/tutor.ts';
import { shownAs } from '../../core/tutor-words.ts';
import { isGraded } from '../../saving/exam/sitting-file.ts';
import { arrange } from '../course/lesson-order.ts';
import { taughtStage } from '../course/project-route.ts';
import { PLACEMENT, TODAY } from '../practice/ids.ts';
import { firstEntry } from './lists/entries.ts';
import type { RowPath } from './lists/folding.ts';
import { leadsToList, listAbove, rowsInSight } from './lists/list.ts';
import type { Destination } from './lists/row.ts';
import { nextRowIn, showList, showRow } from './lists/show-list.ts';
import { selectedSkill } from './skills/skill-map.ts';

export function homeCommands(tutor: Tutor) {
  const selected = () => rowsInSight(tutor.model())[tutor.state.homeRow];
  const select = (path: RowPath) => showList(tutor, tutor.state.arrangement, path);
  /** Goes up to the list that leads to this one, with its row selected. */
  const listBack = () => {
    const above = listAbove(tutor.state, tutor.model(), tutor.text());
    if (!showRow(tutor, [above], leadsToList(tutor.state.arrangement))) showList(tutor, above);
  };
  /** Goes into the selected group, or to where the selected row leads. */
  const unfold = () => {
    const { path = [], row } = selected() ?? {};
    if (row?.kind === 'group') select([...path, nextRowIn(row.rows)]);
    else if (row) goTo(tutor, row.leadsTo);
  };
  /** Folds the selected group, or the one around the selected row; without either, goes back. */
  const fold = () => {
    const { isUnfolded, path = [] } = selected() ?? {};
    if (isUnfolded) select(path);
    else if (path.length > 1) select(path.slice(0, -1));
    else listBack();
  };
  return {
    breakDemo() {
      const { demo, options, view } = tutor;
      const flipNext = () => void demo?.opened?.flipNext().then(view.onChange, options.onBug);
      if (tutor.model().isLoading) return;
      if (demo && !demo.opened) void tutor.load(demo.open().then(flipNext), tutor.text().website.preparing);
      else flipNext();
    },
    incident: () => goTo(tutor, { kind: 'incident' }),
    start: () => goTo(tutor, firstEntry(tutor.model(), tutor.text()).leadsTo),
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
      const { allLessons, state, text } = tutor.model();
      const lists: readonly string[] = CERTIFICATES;
      const next = CERTIFICATES[lists.indexOf(state.arrangement) + 1];
      if (next && arrange(allLessons, next, text).length === 0) tutor.say(text.learning.noLessonsFor(next));
      else showList(tutor, next ?? 'course');
    },
    placement: () => tutor.begin(PLACEMENT),
    sandbox: () => tutor.begin(undefined),
    /** Throws away an unfinished exam or an interrupted talk. It has its own key, because Enter is easily pressed twice. */
    discard() {
      if (tutor.model().screen === 'examStart') replaceExam(tutor);
      else discardTalk(tutor).catch((error) => tutor.fail(error));
    },
    /** Esc is also pressed out of habit, so it asks first. It may lead back to the first screen, but the word always shows a list. */
    lessons(how: string) {
      if (how === 'esc' && !tutor.confirms('lessons', tutor.text().prompt.escAgain)) return;
      tutor.workspaces.leave();
      if (how !== 'esc' && ['welcome', 'examResult'].includes(tutor.model().screen)) showList(tutor, 'course');
    },
    /** The word and Ctrl-Q quit at once, unless that interrupts a talk or an exam; a key that may be a slip asks first. */
    quit(how: string) {
      const { present, quitAgain, quitUnsaved } = tutor.text();
      const usualWarning = tutor.options.lessons.saveProgress?.() === false ? quitUnsaved : quitAgain;
      const warning = tutor.options.talk ? present.quitAgain : tutor.exam.warningBeforeQuit(shownAs(how));
      const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
      if ((warning === undefined && !isSlip) || tutor.confirms('quit', warning ?? usualWarning(shownAs(how))))
        tutor.options.onQuit(0);
    },
  };
}

function replaceExam(tutor: Tutor): void {
  const last = tutor.options.exams?.refresh();
  if (!last || isGraded(last) || tutor.confirms('discard', tutor.text().exam.askToDiscard))
    tutor.send({ type: 'exam.started' });
}

async function discardTalk(tutor: Tutor): Promise<void> {
  const { forgetTalk, recentTalk } = await import('../talk/player/saved-talk.ts');
  const { askToDiscard, discarded, noneInterrupted } = tutor.text().present;
  const [{ files }, directory] = [tutor.options.platform, folderOf(tutor.options.progressPath)];
  if (!recentTalk(files, directory, Date.now())) return tutor.say(noneInterrupted);
  if (!tutor.confirms('discard', askToDiscard)) return;
  forgetTalk(files, directory);
  tutor.say(discarded);
}

function goTo(tutor: Tutor, to: Destination): void {
  if (to.kind === 'lesson') tutor.begin(to.id);
  else if (to.kind === 'list') showList(tutor, to.list);
  else if (to.kind === 'talk') tutor.present(to.id, to.minutes);
  else if (to.kind === 'exam') tutor.give('exam', '', to.certificate);
  else if (to.kind === 'glossary') tutor.give('word', '', to.term);
  else if (to.kind === 'sandbox') tutor.workspaces.beginWithWebsite();
  else if (to.kind === 'incident') {
    const id = tutor.options.lessons.nextIncident?.(to.level);
    if (id !== undefined) tutor.begin(id);
  } else tutor.give(to.kind);
}
