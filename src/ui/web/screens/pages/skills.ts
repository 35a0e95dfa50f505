/** Puts the map of skills on a sheet. */
import { skillMapOn } from '../../../tutor/modes/home/skills/skill-map.ts';
import { skillsViewOf } from '../../../tutor/modes/home/skills/view.ts';
import type { Sheet } from '../../frame/frame.ts';
import { type PageModel, widePixels } from '../parts.ts';
import { backTo } from './list.ts';

export function skillsSheet(model: PageModel): Sheet {
  const view = skillsViewOf(skillMapOn(model), model.state.language);
  return {
    id: 'skills',
    title: view.title,
    remark: `${view.progress}. ${view.rule}`,
    back: backTo(model.state.arrangement, model.state.language),
    blocks: [{ kind: 'skills', view, areAreasOpen: model.pixels >= widePixels }],
  };
}
