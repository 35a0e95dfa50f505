/** The path of a request: the visitor, then a column for each tier, with a pill above the card of its pods. */
import { type Note, type Path, placesOfTier, type Tier } from '../../../../pictures/scene/scene.ts';
import { useSceneWords } from '../../parts/host.ts';
import { variables } from '../close-ups/shapes.tsx';
import { Dots } from './dots.tsx';
import { Notes, notesAt } from './notes.tsx';
import { PillView, WorkloadView } from './places.tsx';
import { podsWithRows } from './pods.tsx';
import type { SceneLayout } from './use-layout.ts';
import { Headline, VisitorView } from './visitor.tsx';
import { type AreaOf, type SceneWire, Wires, wayBetween } from './wires.tsx';

interface PathProps {
  readonly form: SceneLayout['form'];
  readonly notes: readonly Note[];
  readonly path: Path;
  readonly showsNodes: boolean;
}

/** Half the height of the highest pill in `scene.css`, in em. */
const wireDrop = 1.6;

export function PathView({ form, notes, path, showsNodes }: PathProps) {
  const { tiers, visitor } = path;
  return (
    <div className="sc-path" style={variables({ '--tiers': tiers.length + (visitor ? 0.4 : 0) })}>
      {visitor && <Headline visitor={visitor} />}
      <div className="sc-tiers">
        <Wires measure={(parent, areaOf) => (form === 'line' ? [] : wiresOf(tiers, parent, areaOf, form === 'down'))}>
          {(wires) => visitor && <Dots tiers={tiers} visitor={visitor} wires={wires} />}
        </Wires>
        {visitor && (
          <div className="sc-start">
            <VisitorView visitor={visitor} notes={notesAt(notes, visitor)} />
            <Notes notes={notesAt(notes, visitor)} />
          </div>
        )}
        {tiers.map((tier) => (
          <TierView key={placesOfTier(tier)[0]?.key} notes={notes} showsNodes={showsNodes} tier={tier} />
        ))}
      </div>
    </div>
  );
}

function TierView({ notes, showsNodes, tier }: Pick<PathProps, 'notes' | 'showsNodes'> & { readonly tier: Tier }) {
  const { box, pill, wire = 'none' } = tier;
  const [ofPill, ofBox] = [notesAt(notes, pill), notesAt(notes, box)];
  const rows = box ? podsWithRows({ pods: box.pods, showsNodes }) : [];
  const statuses = rows.map(useSceneWords().status).filter((status) => status !== '');
  const isInRow = ({ moment, text }: Note) =>
    (moment === 'symptom' || moment === 'fact') && statuses.some((status) => text.endsWith(status));
  return (
    <div className="sc-tier" data-wire={wire}>
      {box && <Notes className="sc-above" notes={ofPill} />}
      <div className="sc-column">
        {pill && <PillView place={pill} notes={ofPill} />}
        {box && <WorkloadView place={box} notes={ofBox} showsNodes={showsNodes} />}
        <Notes className="sc-repeated" notes={ofBox.filter(isInRow)} />
        <Notes notes={box ? ofBox.filter((note) => !isInRow(note)) : ofPill} />
      </div>
    </div>
  );
}

/** A wire leaves the pods of one tier for the pill of the next. If the path runs downwards, it joins whole tiers. */
function wiresOf(tiers: readonly Tier[], parent: Element, areaOf: AreaOf, isDown: boolean): SceneWire[] {
  const drop = wireDrop * Number.parseFloat(getComputedStyle(parent).fontSize);
  // Downwards, the wires run near the left margin, below the names.
  const endOf = (element: Element) => ({ ...areaOf(element), ...(isDown && { width: 3 * drop }) });
  const wires: SceneWire[] = [];
  const headline = isDown ? parent.previousElementSibling : null;
  let before = headline ?? parent.querySelector(isDown ? '.sc-visitor' : '.sc-visitor svg');
  for (const [tier, element] of [...parent.querySelectorAll('.sc-tier')].entries()) {
    const [first, second] = isDown ? [element] : element.querySelectorAll('.sc-place');
    const state = tiers[tier]?.wire;
    if (before && first && state) wires.push({ state, tier, points: wayBetween(endOf(before), endOf(first), drop) });
    if (first && second) wires.push({ state: 'meant', tier, points: wayBetween(areaOf(first), areaOf(second)) });
    before = second ?? first ?? null;
  }
  return wires;
}
