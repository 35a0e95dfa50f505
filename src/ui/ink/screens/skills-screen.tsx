/** The map of skills. */
import { Framed } from '../components/framed.tsx';
import { Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { skillRows } from '../parts/skills/skills.ts';

export function SkillsScreen() {
  const { title, language, lines } = useTutor((model) => ({
    title: model.text.skills.title,
    language: model.state.language.toUpperCase(),
    lines: skillRows(model).map(({ text }) => text),
  }));
  return (
    <Framed title={title} right={language}>
      <Lines lines={lines} />
    </Framed>
  );
}
