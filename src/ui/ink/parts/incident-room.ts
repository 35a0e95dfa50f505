/** The projector of a room that plays an incident: the invitation, how far the room has come, and the post-mortem. */

import type { Incident } from '../../../lessons/incidents/incident.ts';
import { roomPostMortem } from '../../../lessons/incidents/post-mortem/post-mortem.ts';
import { LINKS, linkNumber } from '../../../lessons/incidents/trail.ts';
import { incidentWords } from '../../../lessons/incidents/words.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import type { LinkSlide } from '../../tutor/modes/talk/big-screen/big-screen-state.ts';
import type { Tally } from '../../tutor/modes/talk/room/room.ts';
import { block, cells, ends, toWidth, wrap } from '../../words/line.ts';
import { composeMarkdown } from '../../words/markdown-lines.ts';
import { paintBar, type Theme } from '../theme.ts';
import { composeLastSlide } from './last-slide.ts';

export interface RoomScreen {
  readonly incident: Incident;
  readonly invitation: LinkSlide;
  readonly tally: Tally;
  readonly language: Language;
  readonly theme: Theme;
  readonly width: number;
  readonly height: number;
}

/** @returns the invitation, the progress, and the pages of the post-mortem, each as a whole screen */
export function roomPages(screen: RoomScreen): string[][] {
  const { incident, invitation, tally, language, theme, width, height } = screen;
  const text = textFor(language);
  const { room } = text.incident;
  const title = incidentWords[language].title(incident.plan.seed, incident.plan.level);
  const head = ends(theme.paint('heading', ` ${title}`), `${room.players(tally.followers)} `, width);
  const rows = Math.max(1, height - 3);
  const page = (lines: readonly string[], keys: string) =>
    [
      head,
      '',
      ...block(
        lines.map((line) => ` ${line}`),
        width,
        rows,
      ),
      theme.paint('dim', toWidth(` ${keys}`, width)),
    ].slice(0, height);
  const markdown = roomPostMortem(incident, language, (link) => room.foundBy(tally.found?.[link] ?? 0));
  const debrief = composeMarkdown(markdown, width - 2, theme);
  const count = Math.ceil(debrief.length / rows);
  const slide = composeLastSlide({ ...invitation, followers: tally.followers }, width, height - 1, theme, text);
  return [
    [...slide, theme.paint('dim', ` ${room.keys.invitation}`)],
    page(progressLines(screen), room.keys.progress),
    ...Array.from({ length: count }, (_, at) => page(debrief.slice(at * rows), room.keys.debrief(at + 1, count))),
  ];
}

/** These lines name no link to the cause, because the room is still searching. */
function progressLines({ incident, invitation, tally, language, theme, width }: RoomScreen): string[] {
  const words = incidentWords[language];
  const { room } = textFor(language).incident;
  const { causes, symptom, system } = incident;
  const labelOf = (index: number, kind: (typeof LINKS)[number]) =>
    `${causes.length === 1 ? '' : toWidth(kind === LINKS[0] ? room.cause(index + 1) : '', 9)}${words.links[kind]}`;
  const bars = causes.flatMap((_, index) =>
    LINKS.map((kind) => ({ label: labelOf(index, kind), count: tally.found?.[linkNumber(index, kind)] ?? 0 })),
  );
  const labelWidth = Math.max(...bars.map(({ label }) => cells(label))) + 2;
  const length = Math.max(1, width - labelWidth - 8);
  const finished = tally.finished ?? [];
  const most = Math.max(1, tally.followers, ...bars.map(({ count }) => count));
  const names = finished.map((name, place) => `${place + 1}.\u00a0${name}`).join('  ');
  return [
    ...composeMarkdown(words.ticket(symptom, system), width - 2, theme),
    theme.paint('accent', invitation.link),
    '',
    ...bars.map(({ label, count }) => {
      const full = Math.round((length * count) / most);
      return `${toWidth(label, labelWidth)}${paintBar('good', full, length, theme)} ${count}`;
    }),
    '',
    theme.paint('bold', `${room.finished}: ${finished.length || room.nobody}`),
    ...wrap(names, width - 2),
  ];
}
