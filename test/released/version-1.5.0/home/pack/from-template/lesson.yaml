# yaml-language-server: $schema=./lesson.schema.json
# This lesson passes verify as it is. Change it step by step. ✎ marks what to change.
id: from-template
# The chapter: a name of your own, or one of basics, at-work, tour, talk, by-hand, etcd, kubelet, pod-network, proxy, apiserver, scheduler, controllers, network, storage, addons, nodes, packaging, incidents, projects
track: proxy
level: 1                  # 1 easy, 2, 3 hard
minutes: 6
concepts: [Service, EndpointSlice, labels]
# ✎ the commands and terms that it introduces, and those that earlier lessons must have taught
teaches: { commands: [], terms: [EndpointSlice] }
needs: { commands: [kubectl get, kubectl -o, kubectl exec, kubectl edit, kubectl set], terms: [kubectl, label, pod, selector, Service, Deployment] }
certs: [CKA/services]
mode: fix                 # learn: the learner builds · worked: the solution is shown · faded: except its last part · fix: guided · symptom, incident: the symptom alone
world:
  cluster: small          # single small ha big lab bare cloud pair
  seed: 1
  manifests: [web.yaml]   # applied before the lesson starts
  breaks:                 # ✎ what breaks: a command, or a fault (fault: pause, …)
    - { at: 5s, run: "kubectl patch service web -p '{\"spec\":{\"selector\":{\"app\":\"wbe\"}}}'" }
picture: [pod/client, service/web]   # ✎ what is drawn; without it, that follows from the goals
marks:                    # ✎ the place of the cause in the scene, and at most eight words about it
  - { at: service/web, en: selector says app=wbe, es: el selector dice app=wbe }
changeLog:                # ✎ recent changes, as an on-call engineer would be told: true, but not the answer
  - { en: "11:30 service manifests cleaned up", es: "11:30 limpieza en los manifiestos de los Services" }
steps:
  - { id: look, show: [cluster, shell] }
  # ✎ evidence: command output that supports the answer
  - { id: suspect, ask: { options: [dns, selector, pod], answer: selector, evidence: ["app=wbe", "<unset> <unset>"] } }
  - { id: fix, goals: [reachable] }
  - { id: debrief }
goals:                    # ✎ the outcome, never the command: any fix that works counts
  reachable: { reach: { from: pod/client, to: "http://web/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/web }]
shortCuts: { recreate: remark, impostor: refuse }   # ✎ general wrong fixes that verify tries: refuse, remark or right
hints:                    # ✎ where to look, which field, which tool; goals: not given while these hold
  - { when: { run: "rollout restart" }, say: restarted }   # shown after this command
  - { say: where }
  - { say: field, goals: [reachable] }
solutions:                # ✎ at least two, where two exist
  - ["kubectl get service web -o wide", "kubectl set selector service web app=web"]
  - ["kubectl patch service web -p '{\"spec\":{\"selector\":{\"app\":\"web\"}}}'"]
weak:                     # ✎ fixes that work but leave a problem: the remark is shown
  - say: orphans
    keepsOpen: reachable  # the goal's sentence stays false; without this line, the fix counts
    when: [{ object: { target: service/web, path: spec.selector.app, equals: wbe } }]
    run: ["kubectl label pods -l app=web app=wbe --overwrite"]
decoys:                   # ✎ what people try first, and does not help
  - ["kubectl rollout restart deployment web"]
  - ["kubectl delete pod -l app=web --wait=false"]
