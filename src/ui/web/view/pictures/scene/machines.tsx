/** The machines: the panorama with the notes below their places, or cards where the panorama does not fit. */

import {
  type Component,
  type MachinesScene,
  type NodePlace,
  type Note,
  placesOf,
} from '../../../../pictures/scene/scene.ts';
import { toneSigns } from '../../../../pictures/scene/signs.ts';
import { bottomOf, type Drawing, elbow, topOf } from '../../../frame/drawing.ts';
import { LoadBar } from '../close-ups/scheduler.tsx';
import { Opener } from '../close-ups/shapes.tsx';
import { DrawingView } from '../drawing.tsx';
import { isSentence, Notes, notesApartFrom, notesAt } from './notes.tsx';
import { looksOf, PillView } from './places.tsx';
import { PodSigns } from './pods.tsx';
import { type AreaOf, type SceneWire, Wires, wayBetween } from './wires.tsx';

type Holder = NodePlace & Partial<Component>;

export function PanoramaView({ drawing, scene }: { readonly drawing: Drawing; readonly scene: MachinesScene }) {
  const { apiServer, controllers, etcd, scheduler } = scene;
  const stations = [scheduler, controllers, apiServer, etcd];
  // The panorama shows the pods that a symptom counts.
  const isDrawn = ({ moment, text }: Note) => moment === 'symptom' && /^\d+ /.test(text);
  const notes = scene.notes.filter((note) => !isDrawn(note) && !isSentence(note));
  return (
    <div className="sc-panorama" style={{ width: drawing.width + 6 }}>
      {scene.nodes.some(({ cpu }) => cpu) && (
        <div className="sc-holders">
          {scene.nodes.map(({ cpu, key, name }) => (
            <Cpu key={key} cpu={cpu} name={name} />
          ))}
        </div>
      )}
      <DrawingView drawing={drawing} />
      <div className="sc-stations">
        {stations.map((station) => (
          <div key={station.key}>
            <Notes notes={notesAt(notes, station)} />
          </div>
        ))}
      </div>
      <Notes className="sc-apart" notes={notesApartFrom(notes, stations)} places={placesOf(scene)} />
    </div>
  );
}

export function MachineCards({ scene }: { readonly scene: MachinesScene }) {
  const { apiServer, controllers, etcd, nodes, notes, scheduler, you } = scene;
  const labels = notes.filter((note) => !isSentence(note));
  const apart = notesApartFrom(labels, [controllers, scheduler, ...nodes]);
  const cardsOf = (some: readonly Holder[]) =>
    some.map((place) => <HolderView key={place.key} place={place} notes={notesAt(notes, place)} />);
  return (
    <div className="sc-machines">
      <div className="sc-parts">
        <Wires measure={(parent, areaOf) => wiresOf(parent, areaOf)} />
        <div className="sc-plane">
          <PillView place={you} notes={notesAt(notes, you)} />
          {[apiServer, etcd].map((place) => (
            <PillView key={place.key} place={place} notes={notesAt(notes, place)}>
              <Copies {...place} />
            </PillView>
          ))}
        </div>
        <div className="sc-holders">{cardsOf([controllers, scheduler])}</div>
        <div className="sc-holders">{cardsOf(nodes)}</div>
      </div>
      <Notes className="sc-apart" notes={apart} places={placesOf(scene)} />
    </div>
  );
}

function HolderView({ notes, place }: { readonly place: Holder; readonly notes: readonly Note[] }) {
  const { copies = [], id = '', name, pods } = place;
  return (
    <div className={`sc-holder ${looksOf(place, notes)}`}>
      <Opener id={id} className="sc-title">
        <strong>
          {name}
          <Copies copies={copies} />
        </strong>
        <PodSigns pods={pods} />
      </Opener>
      <Cpu cpu={place.cpu} name="" />
      <Notes notes={notes.filter((note) => !isSentence(note))} />
    </div>
  );
}

function Cpu({ cpu, name }: Pick<NodePlace, 'cpu' | 'name'>) {
  return (
    cpu && (
      <div className="sc-cpu">
        {name}
        <LoadBar {...cpu} />
        <span>{cpu.text} CPU</span>
      </div>
    )
  );
}

function Copies({ copies }: Pick<Component, 'copies'>) {
  return copies.map(({ isLeader, tone }, index) => (
    <i key={index} className={`sc-copy sc-${tone}`}>
      {isLeader && tone === 'well' ? '◆' : toneSigns[tone] || '○'}
    </i>
  ));
}

/** Every card hangs on the API server, because no component calls another. */
function wiresOf(parent: Element, areaOf: AreaOf): SceneWire[] {
  const [you, apiServer, etcd, ...cards] = [...parent.querySelectorAll('.sc-place')].map(areaOf);
  if (!you || !apiServer || !etcd) return [];
  return [
    { state: 'meant', points: wayBetween(you, apiServer) },
    { state: 'meant', points: wayBetween(apiServer, etcd) },
    ...cards.map(
      (card): SceneWire => ({ state: 'plain', points: elbow(bottomOf(apiServer), topOf(card), card.y - 8) }),
    ),
  ];
}
