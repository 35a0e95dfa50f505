/** A tier in one row: `( Service menu ) ─▸ ● ●  Deployment menu`. */
import { isFault } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import { needsWord } from '../../../pictures/scene/signs.ts';
import { type Block, largest } from '../parts/block.ts';
import { firstThatFits, isEmpty, type Phrase, separated, span, twoSpaces, widthOf } from '../parts/phrase.ts';
import { podName, podSign, podWord } from '../parts/pods.ts';
import { titleOf } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';
import { stationGap } from './shelf.ts';
import { stopOf } from './station.ts';
import { linksBetween } from './wires.ts';

const mostSigns = 5;

interface Words {
  readonly pills: Phrase;
  readonly names: Phrase;
  readonly signs: Phrase;
  /** Of the pod that is worst off; empty if all are Ready. */
  readonly state: Phrase;
  readonly title: Phrase;
  readonly briefTitle: Phrase;
}

/** The rows of a scene share their columns. The pods have their names where there is room, and a state takes the place of the workload's name. */
export function tierRow(tier: Tier, pen: Pen): Block {
  const { groups, links } = pen.scene;
  const all = groups.flatMap(({ tiers }) => tiers.map((each) => wordsOf(each, pen)));
  const most = (part: keyof Words) => largest(all.map((each) => widthOf(each[part])));
  const words = wordsOf(tier, pen);
  const left = most('pills') + stationGap;
  const widest = left + most('names') + 2 + most('title');
  return {
    width: left + most('signs'),
    widest,
    height: 1,
    draw(sheet, { width, x, y }) {
      const pods = widest <= width ? 'names' : 'signs';
      const start = left + most(pods) + 2;
      const title = most('title') <= width - start ? words.title : words.briefTitle;
      const labels = isEmpty(words.state) ? [title] : [words.state];
      sheet.phrase(x, y, words.pills);
      sheet.phrase(x + left, y, words[pods]);
      sheet.phrase(x + start, y, firstThatFits(labels, width - start));
      const services = tier.services.map(({ key }) => key);
      for (const key of services) sheet.areas.set(key, { x, y, width: widthOf(words.pills), height: 1 });
      const own = linksBetween(links, services, keysOfCore(tier));
      const points = [x + widthOf(words.pills) + 1, x + left - 2].map((column) => ({ x: column, y }));
      if (own.length > 0) pen.wires.push({ links: own, head: '▸', points });
    },
  };
}

function wordsOf(tier: Tier, pen: Pen): Words {
  const { listed, total } = allPodsOf(tier);
  const present = listed.filter(({ lifecycle }) => lifecycle !== 'gone');
  const ranked = present.toSorted((a, b) => Number(isFault(b)) - Number(isFault(a)));
  const shown = present.filter((pod) => ranked.indexOf(pod) < mostSigns);
  const { more, noPods } = partWordsIn[pen.scene.language];
  const rest = [span(shown.length === 0 ? noPods : total > mostSigns ? more(total - shown.length) : '', 'dim')];
  const titleWith = (hasKind: boolean) =>
    separated(
      tier.owners.map((owner) => titleOf(owner, pen, { isBrief: true, hasKind })),
      twoSpaces,
    );
  return {
    pills: separated(tier.services.map((service) => stopOf(service, pen))),
    names: separated([...shown.map((pod) => podName(pod, pen, { hasRevision: true })), rest], twoSpaces),
    signs: separated([...shown.map((pod) => podSign(pod, pen)), rest]),
    state: ranked.filter(needsWord).slice(0, 1).flatMap(podWord),
    title: titleWith(true),
    briefTitle: titleWith(false),
  };
}
