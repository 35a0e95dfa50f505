/** `incident --room`: everybody plays the same incident in their own browser, and this terminal is the projector. */
import type { Catalogue, Incident } from '../../../lessons/incidents/incident.ts';
import { incidentId } from '../../../lessons/incidents/plan.ts';
import { LINKS } from '../../../lessons/incidents/trail.ts';
import { roomPages } from '../../../ui/ink/parts/incident-room.ts';
import { plainFrame } from '../../../ui/ink/plain-frame.ts';
import { asciiLine } from '../../../ui/ink/theme.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { invitationTo } from '../../../ui/tutor/modes/talk/room/room-link.ts';
import { type Listening, servePage } from '../../serve/page/page-server.ts';
import { openRoom } from '../../serve/page/room.ts';
import { createSite } from '../../serve/page/site.ts';
import { createSiteSnapshots } from '../../serve/page/site-snapshots.ts';
import { type CommandContext, complain, exitStatus } from '../command.ts';
import { type Settled, themeFor } from '../commands/tutor.ts';

const DRAW_EVERY_MS = 500;
const FORWARD = ['\r', '\n', ' ', '\x1b[C', '\x1bOC', '\x1b[6~'];
const BACK = ['\x1b[D', '\x1bOD', '\x1b[5~', '\x7f'];
const END = ['q', '\x03', '\x04'];

/** @returns the exit status, when the host has ended it */
export async function hostIncident(
  incident: Incident,
  catalogue: Catalogue,
  listening: Listening,
  { language, hasAlternateScreen }: Settled & { ok: true },
  context: CommandContext,
): Promise<number> {
  const { platform, environment, stdout } = context;
  const site = await createSite(platform.files, { language, catalogue, hasRoom: true });
  const served = await servePage(site, listening, createSiteSnapshots([], 1));
  if (typeof served === 'string') return complain(context, served, exitStatus.failed);
  const room = openRoom(served);
  const place = { lesson: incidentId(incident.plan), step: 0, stepCount: 1, isOver: false };
  room.moveTo(place, incident.causes.length * LINKS.length);
  const { present } = textFor(language);
  stdout.write(`${served.address}\n${served.isPublic ? present.roomIsPublic : present.roomIsLocal}\n`);

  const [theme, invitation] = [themeFor(environment), invitationTo(room)];
  let [page, drawn] = [0, ''];
  const frameOf = (width: number, height: number) => {
    const pages = roomPages({ incident, invitation, tally: room.tally(), language, theme, width, height });
    page = Math.max(0, Math.min(page, pages.length - 1));
    const frame = plainFrame(pages[page] ?? []);
    return theme.isAscii ? asciiLine(frame) : frame;
  };
  const status = await new Promise<number>((end) => {
    const device = platform.openDevice({ hasAlternateScreen, onSignal: end }, frameOf);
    const draw = () => {
      const frame = frameOf(device.width, device.height);
      if (frame !== drawn) device.write(`\x1b[2J${frame}`);
      drawn = frame;
    };
    const timer = setInterval(draw, DRAW_EVERY_MS).unref();
    device.onResize(draw);
    device.onResume(() => device.write(`\x1b[2J${drawn}`));
    device.onTyped((key) => {
      page += Number(FORWARD.includes(key)) - Number(BACK.includes(key));
      if (!END.includes(key)) return draw();
      clearInterval(timer);
      device.leave();
      end(exitStatus.good);
    });
  });
  room.close();
  served.close();
  // The terminal's input would keep the process alive.
  platform.program.exit(status);
  return status;
}
