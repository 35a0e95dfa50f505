id: whose-pod
track: controllers
level: 2
prerequisites: [controllers]
concepts: [ownerReferences, adoption, garbage collection, selectors]
skills: [controllers]
needs:
  commands: [kubectl get, kubectl describe, kubectl label, kubectl delete, kubectl apply, kubectl -l, kubectl -o, nano]
  terms: [controller, Deployment, kubectl, label, manifest, node, pod, replica, ReplicaSet, rollout, selector, Service, watch]
certs: [CKA/components]
mode: learn
sources:
  - "kubernetes/kubernetes, pkg/controller/controller_ref_manager.go: ClaimObject"
  - "kubernetes/kubernetes, pkg/controller/controller_utils.go: ActivePodsWithRanks"
  - "kubernetes/kubernetes, pkg/controller/replicaset/replica_set.go: syncReplicaSet, getPodsRankedByRelatedPodsOnSameNode"
  - "kubernetes/kubernetes, pkg/controller/garbagecollector/garbagecollector.go: attemptToDeleteItem, isDangling, attemptToOrphanWorker"
  - "kubernetes/kubernetes, pkg/controller/deployment/deployment_controller.go: getReplicaSetsForDeployment"
  - "kubernetes/kubernetes, pkg/controller/deployment/util/deployment_util.go: FindNewReplicaSet"
  - "kubernetes/kubernetes, pkg/controller/deployment/deployment_controller.go: syncDeployment ignores a Deployment that is gone"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
  files: [web.yaml]
picture: [close-up/controller, deployment/web, deployment/site]
requests: visitor
steps:
  - { id: owner, ask: { options: [restores, replaces, releases], answer: releases, observeAt: release } }
  - id: release
    slowly: true
    goals: [released]
    solution: ["kubectl label $(kubectl get pods -l app=web -o name | head -1) app-"]
  - { id: returns, ask: { options: [ignores, keeps, trims], answer: trims, observeAt: adopt } }
  - id: adopt
    slowly: true
    goals: [labelled]
    solution: ["kubectl label pods -l 'pod-template-hash,!app' app=web"]
    decoys:
      - ["kubectl delete pods -l 'pod-template-hash,!app'"]
      - ["kubectl label pods -l 'pod-template-hash,!app' app=web pod-template-hash-"]
  - { id: who-deletes, ask: { options: [kubectl, deployment, collector], answer: collector, observeAt: collect, testedBy: [{ notRun: "--cascade=orphan" }] } }
  - { id: collect, slowly: true, goals: [collected], solution: ["kubectl delete deployment web"] }
  - { id: restore, slowly: true, goals: [restored], solution: ["kubectl apply -f web.yaml"], decoys: [["kubectl create deployment web --image=redis --replicas=3"]] }
  - { id: orphans, ask: { options: [nobody, replicaset, service], answer: replicaset, observeAt: orphan } }
  - { id: orphan, slowly: true, goals: [orphaned], solution: ["kubectl delete deployment web --cascade=orphan"] }
  - id: rename
    shortCuts: { untilRestart: right }
    slowly: true
    goals: [renamed]
    solution: ["sed -i '4s/web/site/' web.yaml", "kubectl apply -f web.yaml"]
    decoys:
      - ["kubectl create deployment site --image=nginx:1.27 --replicas=3"]
      - ["sed '4s/web/site/; s/1.27/1.29/' web.yaml | kubectl apply -f -"]
      - ["kubectl apply -f web.yaml"]
      - ["sed '4s/web/site/; s/replicas: 3/replicas: 5/' web.yaml | kubectl apply -f -"]
  - { id: debrief }
goals:
  released: { objects: { kind: pods, selector: "pod-template-hash,app!=web", count: 1 }, stableFor: 2s }
  # With `objects`, the open goal would call the orphan surplus.
  labelled:
    succeeds: |
      kubectl get pods -l 'pod-template-hash,app!=web' -o name | grep -q web && exit 1
      kubectl get events | grep -q SuccessfulDelete && exit 0
      kubectl get pods -l '!pod-template-hash' -o name | grep -q pod/web- && found \
        'A pod of web lacks pod-template-hash, which the selector needs too. undo brings it back.' \
        'A un pod de web le falta pod-template-hash, que el selector también pide. undo lo repone.'
      found \
        'The orphan is gone, and never got its label back. undo brings it back.' \
        'El huérfano ya no existe, y no recuperó su etiqueta. undo lo recupera.'
    stableFor: 2s
  collected:
    objects: { kind: deployments, count: 0 }
    and: [{ containers: { pods: default/web-, count: 0 } }]
    stableFor: 1s
  restored:
    podsReady: { selector: app=web, count: 3, of: deployment/web }
    and: [{ reach: { from: node-1, to: "http://10.96.0.80/", status: 200 } }]
    stableFor: 1s
  orphaned:
    objects: { kind: deployments, count: 0 }
    and: [{ objects: { kind: replicasets, where: { spec: { replicas: 3 } }, count: 1 } }]
    stableFor: 2s
  renamed:
    like: { target: deployment/site, ready: true, has: { spec: { replicas: 3 } } }
    and:
      - { containers: { pods: default/site-, count: 0 } }
      - { podsReady: { selector: app=web, count: 3, of: deployment/site } }
    stableFor: 3s
hints:
  - { say: one, goals: [released] }
  - { say: label, goals: [labelled] }
  - { when: { exists: deployment/web }, say: delete, goals: [collected] }
  - { when: { exists: deployment/web, met: false }, say: leftover, goals: [collected] }
  - { say: apply, goals: [restored] }
  - { say: cascade, goals: [orphaned] }
  - { when: { containers: { pods: default/site-, count: 0 }, met: false }, say: again, goals: [renamed], unasked: true }
  - { when: { exists: deployment/web }, say: owned, goals: [renamed] }
  - { say: match, goals: [renamed] }
  - { say: file, goals: [renamed] }
shortCuts: { respelled: refuse }
