/** The switches of machines and components. The position of a switch is read from the cluster, so it also follows typed commands and `undo`. */

import { processOf } from '../../../sim/cluster/observe/processes.ts';
import type { Host, KernelState } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { PictureControl, Switch } from './control.ts';
import { controlWords } from './words.ts';

const manifests = '/etc/kubernetes/manifests';
/** A switch moves the manifest of a static pod here. */
const parked = '/root';
/** A picture has room for three switches of a program's copies. */
const machines = ['cp-1', 'cp-2', 'cp-3'];

type Position = Pick<Switch, 'isOn' | 'line'>;

/**
 * @param id  a machine (`node-1`), or a component on it (`node-1/kubelet`, `node-1/kube-proxy`, `cp-1/etcd`)
 * @returns   no switch or one. A component has none while its machine is off
 */
export function switchOf(state: KernelState, id: string, language: Language): Switch[] {
  const [hostName = '', program] = id.split('/');
  const host = state.hosts.get(hostName);
  if (!host) return [];
  const words = controlWords[language];
  if (program === undefined) {
    const line = `fault ${host.powered ? 'inject' : 'heal'} power ${hostName}`;
    const verb = switchVerb('machine', hostName, host.powered, language);
    return [{ kind: 'switch', at: id, name: hostName, label: words.power(hostName), verb, isOn: host.powered, line }];
  }
  const position = host.powered ? positionOf(state, host, program) : undefined;
  if (!position) return [];
  const verb = switchVerb('program', program, position.isOn, language);
  return [{ kind: 'switch', at: id, name: program, label: words.component(program, hostName), verb, ...position }];
}

/** `power off node-1`, `start kubelet`, `cut route back`. A link is a cable or a route. */
export function switchVerb(
  what: 'link' | 'machine' | 'program',
  name: string,
  isOn: boolean,
  language: Language,
): string {
  return `${controlWords[language][isOn ? 'switchOff' : 'switchOn'][what]} ${name}`;
}

/** In the picture of one program, the switches of its copies differ by their machines: `stop on cp-2`. */
export function namedByHost(control: Switch, host: string, language: Language): Switch {
  const verb = switchVerb('program', controlWords[language].onHost(host), control.isOn, language);
  return { ...control, name: host, verb };
}

function positionOf(state: KernelState, { files, name }: Host, program: string): Position | undefined {
  const process = processOf(state, `${name}/${program}`);
  const isRunning = process !== undefined;
  if (program === 'kubelet')
    return { isOn: isRunning, line: `ssh ${name} systemctl ${isRunning ? 'stop' : 'start'} kubelet` };
  // The kubelet would restart a killed kube-proxy, and removing its DaemonSet needs the control plane.
  if (program === 'kube-proxy')
    return isRunning
      ? { isOn: !process.paused, line: `ssh ${name} pkill -${process.paused ? 'CONT' : 'STOP'} kube-proxy` }
      : undefined;
  const isOn = files.has(`${manifests}/${program}.yaml`);
  const [from, to] = isOn ? [manifests, parked] : [parked, manifests];
  return files.has(`${from}/${program}.yaml`)
    ? { isOn, line: `ssh ${name} mv ${from}/${program}.yaml ${to}/` }
    : undefined;
}

/** @returns one switch for each copy, because another copy takes over from one that is stopped */
export function copySwitchesOf(state: KernelState, program: string, language: Language): Switch[] {
  const switches = machines.flatMap((machine) => switchOf(state, `${machine}/${program}`, language));
  return toldApart(switches, language);
}

/** The switches of one program on several machines say which is meant: `stop kubelet on node-1`. */
export function toldApart<Control extends PictureControl>(controls: readonly Control[], language: Language): Control[] {
  return controls.map((control) => {
    const hasTwin = controls.some(
      (other) => other !== control && other.kind === 'switch' && other.name === control.name,
    );
    if (control.kind !== 'switch' || !hasTwin) return control;
    return { ...control, verb: `${control.verb} ${controlWords[language].onHost(control.at.replace(/\/.*/, ''))}` };
  });
}
