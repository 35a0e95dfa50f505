/** The words for a row of the lists, which all views share. */
import { CERTIFICATES, coverage } from '../../../lessons/exam/certificates.ts';
import type { Text } from '../text/en.ts';
import { type HomeChoice, progressIn, type TodayChoice } from './home-choices.ts';

/** @returns name, facts and description */
export function describeChoice(choice: HomeChoice, text: Text): readonly [string, string, string] {
  const { home, learning, skills, tracks } = text;
  switch (choice.kind) {
    case 'today':
      return [skills.today.title, sizeOf(choice, text), skills.today.about];
    case 'lesson': {
      const { level, minutes, summary, title, track } = choice.lesson;
      return [title, `${tracks[track] ?? track} · ${home.level(level)} · ${home.minutes(minutes)}`, summary];
    }
    case 'path': {
      const { done, minutesLeft } = progressIn(choice.lessons);
      const facts = `${home.done(done, choice.lessons.length)} · ${learning.timeLeft(minutesLeft)}`;
      const certificate = CERTIFICATES.find((name) => name === choice.path);
      const competences = certificate && coverage(choice.lessons, certificate);
      const covers = competences ? ` ${learning.covers(competences.covered, competences.all)}` : '';
      return [learning.arrangements[choice.path], facts, `${learning.about[choice.path]}${covers}`];
    }
    case 'word':
      return [choice.name, '', choice.about];
    case 'incident':
      return [text.incident.level(choice.level), '', text.incident.about(choice.level)];
    case 'place':
      if (choice.place === 'exam') return [text.exam.title, skills.briefly.exam, text.exam.about];
      if (choice.place === 'sandbox') return [home.sandbox, skills.briefly.sandbox, home.sandboxAbout];
      return skills.places[choice.place];
  }
}

/** @returns `4 exercises, 6 minutes` */
export function sizeOf({ exercises, minutes }: TodayChoice, { skills }: Text): string {
  return skills.today.size(exercises, minutes);
}
