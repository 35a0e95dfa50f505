/** The cluster of the first screen and of the site's first page: a website whose pods answer with their names, and a visitor that keeps asking for it. */
import type { TaskWorld } from '../../../../lessons/format/task/task.ts';

/** The pods leave a lost node after 10 s instead of five minutes, so that visitors see it. */
const website = `apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data:
  default.conf: 'server { listen 80; access_log off; location / { return 200 "$hostname"; } }'
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe: { httpGet: { path: /, port: 80 }, initialDelaySeconds: 3, periodSeconds: 5 }
          lifecycle: { preStop: { sleep: { seconds: 4 } } }
          volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
      volumes: [{ name: config, configMap: { name: web } }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  clusterIP: 10.96.0.80
  selector: { app: web }
  ports: [{ port: 80 }]
`;

/** The visitor runs on the control plane's machine, which has no switch on the first screen. It logs `ok` or `failed` once a second, so each cell of its strip is one request. */
const visitor = `apiVersion: v1
kind: Pod
metadata: { name: visitor }
spec:
  nodeName: cp-1
  tolerations: [{ operator: Exists }]
  containers:
    - name: visitor
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          ask() { wget -q -T 1 -O /dev/null http://10.96.0.80/ 2>/dev/null; }
          until ask; do sleep 1; done
          while true; do
            sleep 1 &
            if ask; then echo ok; else echo failed; fi
            wait
          done
`;

export const websiteLesson: { readonly id: string; readonly world: TaskWorld } = {
  id: 'demo',
  world: {
    cluster: 'small',
    seed: 1,
    manifests: [
      { name: 'web.yaml', text: website },
      { name: 'visitor.yaml', text: visitor },
    ],
    files: {},
    settleSeconds: 30,
    timeline: [],
  },
};

/** In the sandbox every machine has a switch, and a visitor's pod would stop with its machine. This script moves the visitor to the laptop, and waits until its strip is as long as on the first screen. */
export const visitFromLaptop = `kubectl delete pod visitor --now
kubectl patch service web -p '{"spec": {"type": "NodePort", "ports": [{"port": 80, "nodePort": 30080}]}}'
cat > /etc/systemd/system/visitors.service <<'END'
[Service]
ExecStart=/usr/bin/visitors --hurried node-1,node-2,node-3,cp-1:30080
END
systemctl daemon-reload
sleep 1
systemctl enable --now visitors
sleep 55`;

/** The parts and machines that a visitor can switch off. */
export const websiteSwitches = [
  ...['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-proxy', 'kube-scheduler'].map(
    (name) => `cp-1/${name}`,
  ),
  ...['node-1', 'node-2', 'node-3'].flatMap((node) => [node, `${node}/kubelet`]),
];

/** Simulated seconds per real second. A lost node is then noticed after about twelve real seconds. */
export const websiteSpeed = 4;

/** The file in which the build keeps the website's first view in each language, for the static page. */
export const WEBSITE_ASSET = 'demo.json';
