/** Commands of the map of skills. */

import { returnToList } from '../../course/list-state.ts';
import { practiceOf } from '../../practice/ids.ts';
import type { Workspaces } from '../../workspaces/workspaces.ts';
import type { HomeChannel } from '../model.ts';
import { firstRowOf, type MappedSkill, nextStepOf, selectedSkill, skillMapOn } from './skill-map.ts';

export function skillCommands(tutor: HomeChannel, workspaces: Workspaces, hasShell: () => boolean) {
  const withSelected = (action: (skill: MappedSkill) => void) => () => {
    const skill = selectedSkill(tutor.model());
    if (skill) action(skill);
  };
  return {
    skills() {
      // A lesson or the sandbox is left as for the list, so that its cluster is kept.
      if (hasShell()) workspaces.leave();
      if (hasShell()) return;
      tutor.send({ type: 'screen.opened', screen: 'skills' });
      tutor.send({ type: 'row.selected', list: 'skills', row: 0 });
    },
    skillsBack: () => returnToList(tutor),
    skillSelect: (_how: string, row: string) => tutor.send({ type: 'row.selected', list: 'skills', row: Number(row) }),
    skillNext: withSelected((skill) => tutor.begin(nextStepOf(skill))),
    skillPractice: withSelected(({ id }) => tutor.begin(practiceOf(id))),
    /** Selects the first skill of the next or the previous area. The weakest skills count as the first area. */
    skillArea(key: string) {
      const map = skillMapOn(tutor.model());
      const { skills } = tutor.state;
      const starts = [0, ...map.areas.map(({ area }) => firstRowOf(area, map))];
      const at = starts.findLastIndex((start) => start <= skills.row);
      const step = key === 'left' || key === 'shift+tab' ? -1 : 1;
      tutor.send({ type: 'row.selected', list: 'skills', row: starts.at((at + step) % starts.length) ?? 0 });
    },
  };
}
