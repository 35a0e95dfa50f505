/** Commands of the map of skills. */
import { practiceOf } from '../practice/ids.ts';
import type { Session } from '../session.ts';
import { firstRowOf, type MappedSkill, nextStepOf, selectedSkill, skillMapOn } from './skill-map.ts';

export function skillCommands(session: Session) {
  const withSelected = (action: (skill: MappedSkill) => void) => () => {
    const skill = selectedSkill(session.scene());
    if (skill) action(skill);
  };
  return {
    skills() {
      const from = session.scene().screen === 'welcome' ? 'welcome' : 'list';
      // A lesson or the sandbox is left as for the list, so that its cluster is kept.
      if (session.shell) session.leave();
      if (!session.shell) session.send({ type: 'screen.open', screen: 'skills', to: { skills: { row: 0, from } } });
    },
    skillsBack: () => session.send({ type: 'screen.open', screen: session.state.skills.from }),
    skillSelect: (_how: string, row: string) => session.move({ skills: { ...session.state.skills, row: Number(row) } }),
    skillNext: withSelected((skill) => session.begin(nextStepOf(skill))),
    skillPractice: withSelected(({ id }) => session.begin(practiceOf(id))),
    /** Selects the first skill of the next or the previous area. The weakest skills count as the first area. */
    skillArea(key: string) {
      const map = skillMapOn(session.scene());
      const { skills } = session.state;
      const starts = [0, ...map.areas.map(({ area }) => firstRowOf(area, map))];
      const at = starts.findLastIndex((start) => start <= skills.row);
      const step = key === 'left' || key === 'shift+tab' ? -1 : 1;
      session.move({ skills: { ...skills, row: starts.at((at + step) % starts.length) ?? 0 } });
    },
  };
}
