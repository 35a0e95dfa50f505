/** A pack with one lesson whose steps replay their commands in three pictures. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const REPLAY_LESSON = 'replays';

const lesson = `id: ${REPLAY_LESSON}
track: etcd
level: 1
minutes: 5
mode: learn
world:
  cluster: ha
  breaks:
    - { at: 0s, run: "for n in 1 2; do ssh cp-$n etcdctl move-leader $(ssh cp-3 etcdctl endpoint status | cut -d, -f2); done" }
    - { at: 0s, run: "kubectl create deployment web --image=nginx:1.27 --replicas=3; sleep 10" }
picture: [close-up/etcd]
steps:
  - { id: write, slowly: true }
  - { id: delete, slowly: true, picture: [close-up/controller, deployment/web] }
  - { id: stop, slowly: true, picture: [close-up/kubelet, node/node-1] }
  - { id: bet, ask: { options: [members, flags, api-server], answer: members, observeAt: elect } }
  - { id: elect, slowly: true, picture: [chart/etcd], goals: [elected], solution: ["fault inject power cp-3"] }
  - { id: heal, goals: [whole], solution: ["fault heal power cp-3"] }
  - { id: debrief }
goals:
  elected: { etcdLeader: { machine: cp-3, leads: false }, stableFor: 0s }
  whole: { etcdHealthy: 3 }
solutions: [["fault inject power cp-3", "fault heal power cp-3"]]
`;

const text = `# Replays

Watch three components.

## write
Add an entry, and watch.

## delete
Delete a pod.

## stop
Stop a kubelet.

## bet
Who chooses the next leader?

- **members**: the other members
- **flags**: the order of the flags
- **api-server**: the API server

## replies bet
- **flags**: The flags give no rank.

## elect
Cut the power of the leader.

## heal
Switch it on.

## debrief
That was all.

## goal elected
Another member leads.

## goal whole
All members are healthy.
`;

/** @returns the pack's folder */
export function writeReplayPack(): string {
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-pack-'));
  mkdirSync(join(pack, REPLAY_LESSON));
  for (const [name, content] of Object.entries({ 'lesson.yaml': lesson, 'en.md': text, 'es.md': text }))
    writeFileSync(join(pack, REPLAY_LESSON, name), content);
  return pack;
}
