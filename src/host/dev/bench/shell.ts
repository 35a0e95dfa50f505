/** Speed of the shell in containers, and of `why`, whose cost is mostly that of its experiments. */

import { bootedWorld, readyWorld } from '../../../shell/boot/booted-world.ts';
import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../shell/laptop/prompt/shell.ts';
import { NAMED_CLUSTERS } from '../../../sim/cluster/world.ts';
import { atMost, type Benchmark, cpuMs, median } from './benchmark.ts';

const warmUpRounds = 50;
const rounds = 15;

const shellLines: Benchmark = {
  name: 'shell-lines',
  what: 'CPU time to run a script of 1,000 lines in a container with `kubectl exec`; median of 15 different scripts, after V8 has compiled the interpreter.',
  async run() {
    const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
    const shell = createShell(createGateway(world));
    await shell.runScript(
      'kubectl run box --image=busybox:1.36 -- sleep 1d; kubectl wait --for=condition=Ready pod/box',
    );
    const times: number[] = [];
    for (let round = 0; round < warmUpRounds + rounds; round++) {
      await shell.runScript(
        `cat > script.sh <<'END'\n${longScript(round)}END\nkubectl cp script.sh box:/tmp/script.sh`,
      );
      times.push(await cpuMs(() => shell.runScript('kubectl exec box -- sh /tmp/script.sh')));
    }
    return atMost('shell-lines', median(times.slice(warmUpRounds)), 'ms', 20);
  },
};

const APPLICATION = `kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80
kubectl create ingress web --rule='shop.example/*=web:80'; sleep 60`;

const FAULTS = [
  'kubectl set image deployment/web nginx=nginx:1.72',
  'kubectl set selector service web app=wbe',
  'kubectl set resources deployment web --requests=cpu=64',
  `kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]'`,
  'kubectl create quota none --hard=pods=0; kubectl rollout restart deployment web',
  'ssh node-1 iptables -I FORWARD -j DROP',
  'ssh node-2 systemctl stop kubelet',
  `ssh cp-1 "sed -i s/leader-elect/leader-elekt/ /etc/kubernetes/manifests/kube-scheduler.yaml"`,
];

/** Wrong from the first `apply`. A small edit cures the first; the last has many fields to try, and none helps. */
const MISTAKES = [
  `kubectl create deployment api --image=nginx --dry-run=client -o json |
    jq '.spec.template.spec.containers[0].readinessProbe = {httpGet: {port: 8080}}' | kubectl apply -f -`,
  'kubectl create deployment worker --image=busybox -- false',
  `kubectl create deployment db --image=postgres:16 --dry-run=client -o json |
    jq '.spec.template.spec |= . + {hostname: "db", automountServiceAccountToken: false, enableServiceLinks: false}
      | .spec.template.spec.containers[0] += {workingDir: "/tmp", resources: {limits: {memory: "512Mi", cpu: "1"}},
        securityContext: {runAsUser: 999, allowPrivilegeEscalation: false},
        env: [{name: "POSTGRES_USER", value: "shop"}, {name: "POSTGRES_DB", value: "shop"}, {name: "TZ", value: "UTC"}]}' |
    kubectl apply -f -`,
];

const why: Benchmark = {
  name: 'why',
  what: 'CPU time until the first line of `why` on `lab`, two simulated minutes after a fault; the slowest of 11 faults of objects, nodes and the control plane.',
  run: async () => atMost('why', await slowestWhy([...FAULTS, ...MISTAKES].map(aged), 'first line'), 'ms', 300),
};

const whyTrials: Benchmark = {
  name: 'why-trials',
  what: 'CPU time until `why` has ended its trials in copies of `lab`; the slowest of 3 mistakes in a first `apply`.',
  run: async () => atMost('why-trials', await slowestWhy(MISTAKES.map(aged), 'end'), 'ms', 5_000),
};

/** The kubelet rejects each pod, and the ReplicaSet creates ten more a second. */
const FLOOD = `kubectl create deployment big --image=nginx --dry-run=client -o json |
  jq '.spec.template.spec |= (.nodeName = "node-1" | .containers[0].resources.limits.cpu = "64")' | kubectl apply -f -`;

const whyFlood: Benchmark = {
  name: 'why-flood',
  what: 'CPU time for the whole answer of `why` on `lab` with 150 and with 1,500 failed pods; the slower of the two.',
  run: async () =>
    atMost('why-flood', await slowestWhy([`${FLOOD}; sleep 15`, `${FLOOD}; sleep 150`], 'end'), 'ms', 5_000),
};

function aged(fault: string): string {
  return `${fault}; sleep 120`;
}

async function slowestWhy(faults: readonly string[], until: 'first line' | 'end'): Promise<number> {
  const healthy = await readyWorld(NAMED_CLUSTERS.lab, 1);
  await createShell(createGateway(healthy)).runScript(APPLICATION);
  const times: number[] = [];
  for (const fault of faults) {
    const shell = createShell(createGateway(healthy.fork()));
    await shell.runScript(fault);
    const interrupt = new AbortController();
    const write = () => {
      if (until === 'first line') interrupt.abort();
    };
    times.push(await cpuMs(() => shell.run('why', write, interrupt.signal)));
  }
  return Math.max(...times);
}

export const shellBenchmarks: readonly Benchmark[] = [shellLines, why, whyTrials, whyFlood];

/** 100 times ten lines of ordinary shell. */
function longScript(round: number): string {
  return Array.from(
    { length: 100 },
    (_, i) => `# Part ${i} of script ${round}
name="service-${i}" port=$((8000 + ${i}))
if [ -z "$name" ]; then
  echo "no name" >&2
fi
case "$name" in
  *-1*) kind=first ;;
  *) kind=other ;;
esac
printf '%s %s %d\\n' "$kind" "\${name#service-}" "$port"
`,
  ).join('');
}
