id: first-overlay
track: at-work
level: 1
mode: learn
prerequisites: [first-chart]
minutes: 9
concepts: [Kustomize, overlay, patch]
skills: [kustomize]
certs: [CKAD/kustomize, CKA/helm-kustomize]
teaches:
  commands: [kubectl kustomize, kubectl diff, kubectl apply -k]
  terms: [Kustomize]
needs:
  commands: [kubectl apply, kubectl get, kubectl scale, nano]
  terms: [manifest, Deployment, namespace, replica, image, kubectl, pod]
world:
  cluster: |
    workers: 1
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "Menu 1.0\n" } }
      cafe/menu:1.1: { listens: [5000], logs: [listening on port 5000], http: { /: "Menu 1.1\n" } }
      cafe/menu:2.0: { listens: [5000], logs: [listening on port 5000], http: { /: "Menu 2.0\n" } }
  files: [menu.yaml, base.yaml, staging.yaml, prod.yaml, pods.yaml]
  breaks:
    - { at: 0s, run: "mkdir base staging prod && for folder in base staging prod; do mv $folder.yaml $folder/kustomization.yaml; done && mv menu.yaml base && mv pods.yaml prod" }
    - { at: 0s, run: "kubectl create namespace staging && kubectl create namespace prod" }
picture: [file/base/kustomization.yaml]
controls: []
steps:
  - { id: base }
  - { id: overlay, picture: [file/base/kustomization.yaml, file/staging/kustomization.yaml] }
  - { id: build }
  - { id: apply, creates: [deployment/staging/menu] }
  - id: patch
    picture: [file/base/kustomization.yaml, file/staging/kustomization.yaml, file/prod/kustomization.yaml]
  - id: open
    goals: [serving]
    solution: ["kubectl kustomize prod", "kubectl apply -k prod"]
    decoys: [["kubectl apply -f prod"], ["kubectl apply -k base -n prod"], ["kubectl kustomize prod"]]
  - id: predict
    ask: { options: [both, prod, neither], answer: prod, observeAt: change, shownBy: ["cafe/menu:1.1"] }
  - { id: change }
  - { id: diff }
  - { id: alone, goals: [released, doubled] }
  - { id: helm }
  - { id: debrief }
goals:
  serving:
    podsReady: { namespace: prod, selector: app=menu, count: 2, of: deployment/prod/menu, runs: cafe/menu }
    and:
      - succeeds: >-
          kubectl diff -k ~/prod
          || found 'The cluster does not have what the folder prod builds.' 'El clúster no tiene lo que genera la carpeta prod.'
    stableFor: 1s
  released:
    like: { target: deployment/prod/menu, ready: true, has: { spec: { replicas: 2, template: { spec: { containers: [{ image: "cafe/menu:2.0" }] } } } } }
    and:
      - succeeds: >-
          kubectl kustomize ~/prod | grep 'namespace: prod' && kubectl diff -k ~/prod
          || found 'The folder prod builds something else than what runs.' 'La carpeta prod genera algo distinto de lo que corre.'
      - succeeds: >-
          kubectl kustomize ~/base | grep 'cafe/menu:1\.'
          || found 'The image in the base has changed.' 'La imagen de la base ha cambiado.'
    stableFor: 1s
  doubled:
    like: { target: deployment/staging/menu, ready: true, has: { spec: { replicas: 3, template: { spec: { containers: [{ image: "cafe/menu:2.0" }] } } } } }
    and:
      - succeeds: >-
          kubectl kustomize ~/staging | grep 'namespace: staging' && kubectl diff -k ~/staging
          || found 'The folder staging builds something else than what runs.' 'La carpeta staging genera algo distinto de lo que corre.'
      - succeeds: >-
          kubectl kustomize ~/base | grep 'replicas: 1$'
          || found 'The replicas in the base have changed.' 'Las réplicas de la base han cambiado.'
    stableFor: 1s
shortCuts: { recreate: remark }
hints:
  - { say: flag, goals: [serving], when: { failed: "apply … -f" } }
  - { say: folder, goals: [serving] }
  - { say: command, goals: [serving] }
  - { say: files, goals: [released, doubled], when: { run: "kubectl scale" } }
  - { say: images, goals: [released] }
  - { say: quotes, goals: [released] }
  - { say: copy, goals: [doubled] }
  - { say: list, goals: [doubled] }
solutions:
  - - grep -A2 images staging/kustomization.yaml >> prod/kustomization.yaml
    - "sed 's/replicas: 2/replicas: 3/' prod/pods.yaml > staging/pods.yaml"
    - grep -A1 patches prod/kustomization.yaml >> staging/kustomization.yaml
    - kubectl apply -k prod
    - kubectl apply -k staging
  - - "printf 'images: [{name: cafe/menu, newTag: \"2.0\"}]\\n' >> prod/kustomization.yaml"
    - "printf 'replicas: [{name: menu, count: 3}]\\n' >> staging/kustomization.yaml"
    - kubectl kustomize prod | kubectl apply -f -
    - kubectl apply -k staging
decoys:
  - ["kubectl set image deployment/menu menu=cafe/menu:2.0 -n prod", "kubectl scale deployment menu --replicas=3 -n staging"]
  - ["sed -i 's/menu:1.1/menu:2.0/; s/replicas: 1/replicas: 3/' base/menu.yaml", "kubectl apply -k prod", "kubectl apply -k staging"]
  - ["grep -A2 images staging/kustomization.yaml >> prod/kustomization.yaml", "sed 's/replicas: 2/replicas: 3/' prod/pods.yaml > staging/pods.yaml", "kubectl apply -k prod", "kubectl apply -k staging"]
