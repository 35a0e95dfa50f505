/** The map of skills as a page. */
import { describeState, type MappedSkill, SKILL_STATES, skillMapOn } from '../../../tutor/skills/skill-map.ts';
import { capitalized } from '../../../tutor/text/capitalized.ts';
import { pageText } from '../../../tutor/text/page.ts';
import type { Button } from '../controls.ts';
import type { Sheet } from '../frame.ts';
import type { SkillCard } from '../page-blocks.ts';
import { type PageModel, widePixels } from '../parts.ts';
import { shortCard } from './list.ts';

export function skillsOf(model: PageModel): Sheet {
  const { skills: words } = model.text;
  const lang = model.state.language;
  const map = skillMapOn(model);
  const all = map.areas.flatMap(({ skills }) => skills);
  const card = (skill: MappedSkill) => skillCard(skill, model);
  return {
    id: 'skills',
    title: words.title,
    remark: words.rule,
    buttons: [{ label: `‹ ${pageText[lang].lessons}`, action: { kind: 'open', link: { view: 'lessons', lang } } }],
    blocks: [
      {
        kind: 'skillTotals',
        states: SKILL_STATES.map((state) => ({
          state,
          label: words.states[state],
          count: all.filter((skill) => skill.state === state).length,
        })),
        exams: map.exams.map(({ all: of, name, solid }) => ({
          name,
          remark: words.solid(solid, of),
          share: of === 0 ? 0 : solid / of,
        })),
      },
      map.weakest.length > 0
        ? { kind: 'weakSkills', title: words.weakest, skills: map.weakest.map(card) }
        : { kind: 'text', text: [words.allSolid] },
      {
        kind: 'skillAreas',
        title: words.byArea,
        isOpen: model.pixels >= widePixels,
        areas: map.areas.map(({ all: of, area, skills, solid }) => ({
          title: words.areas[area],
          remark: words.solid(solid, of),
          skills: skills.map(card),
        })),
      },
    ],
  };
}

function skillCard(skill: MappedSkill, { state: { language: lang }, text }: PageModel): SkillCard {
  const { id, lessonFirst, lessons, nextLesson, state, title } = skill;
  const practise: Button = {
    label: capitalized(text.skills.practise),
    action: { kind: 'open', link: { view: 'practice', practice: id, lang } },
  };
  return {
    title,
    state,
    stateName: text.skills.states[state],
    remark: capitalized(describeState(skill, text)),
    practise: { ...practise, isPrimary: !lessonFirst },
    next: lessonFirst
      ? {
          label: capitalized(text.skills.lesson(lessonFirst.title)),
          action: { kind: 'open', link: { lesson: lessonFirst.id, lang } },
        }
      : practise,
    lessons: lessons.map((lesson) => ({
      ...shortCard({ ...lesson, isNext: false }, lang),
      isPrimary: lesson === nextLesson && lesson.standing !== 'solved',
    })),
  };
}
