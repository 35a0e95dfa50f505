id: first-manifest
track: basics
level: 1
mode: learn
prerequisites: [inside-a-pod]
minutes: 8
concepts: [manifest, YAML, Pod]
skills: [manifests]
certs: [KCNA/core-concepts, CKAD/images, CKAD/debugging]
teaches:
  commands: [kubectl apply, kubectl explain, kubectl -o, --dry-run=client -o yaml, nano]
  terms: [manifest]
needs:
  commands: [kubectl get, kubectl run, kubectl describe, kubectl delete]
  terms: [pod, container, image, event, kubectl]
world:
  cluster: single
  files: [cache.yaml, menu.yaml]
picture: [file/cache.yaml, pod/cache, containers]
controls: []
steps:
  - { id: read }
  - { id: apply }
  - { id: differ }
  - { id: again }
  - id: write
    picture: [file/web.yaml, pod/web, containers]
    goals: [written]
    solution:
      - |-
        cat > web.yaml <<EOF
        apiVersion: v1
        kind: Pod
        metadata:
          name: web
        spec:
          containers:
          - name: web
            image: nginx:1.27
        EOF
      - kubectl apply -f web.yaml
    decoys:
      - ["echo 'image: nginx:1.27' > web.yaml", "kubectl run web --image=nginx:1.27"]
      - ["kubectl run web --image=nginx:1.27 --dry-run=client -o yaml > web.yaml"]
  - { id: fields }
  - { id: draft }
  - { id: sam, picture: [file/menu.yaml, pod/menu, containers] }
  - id: fix
    symptomOnly: true
    goals: [menu]
    marks: { at: pod/menu, en: no image is named htpd, es: ninguna imagen se llama htpd }
  - { id: debrief }
goals:
  written:
    object: { target: pod/web, path: status.phase, equals: Running }
    and:
      - { like: { target: pod/web, has: { spec: { containers: [{ image: { $has: "nginx:1.27" }, command: null }] } }, ready: true } }
      - { reach: { from: pod/web, to: "http://localhost/" } }
      - { manifest: { path: /root/web.yaml, target: pod/web, applied: true } }
    stableFor: 1s
  menu:
    object: { target: pod/menu, path: status.phase, equals: Running }
    and:
      - { like: { target: pod/menu, ready: true } }
      - { reach: { from: pod/menu, to: "http://localhost/" } }
    stableFor: 1s
hints:
  - { say: indent, goals: [written], when: { failed: "apply … web.yaml", exists: pod/web, met: false } }
  - { say: change, goals: [written] }
  - { say: apply, goals: [written] }
  - { say: events, goals: [menu] }
  - { say: image, goals: [menu] }
  - { say: edit, goals: [menu] }
solutions:
  - ["sed -i 's/htpd/httpd/' menu.yaml", "kubectl apply -f menu.yaml"]
weak:
  - say: file
    when:
      - { like: { target: pod/menu, has: { spec: { containers: [{ image: { $has: httpd } }] } } } }
      - { manifest: { path: /root/menu.yaml, target: pod/menu, has: { spec: { containers: [{ image: { $has: httpd } }] } } }, met: false }
    run: ["kubectl delete pod menu", "kubectl run menu --image=httpd:2.4"]
  - say: other
    keepsOpen: menu
    when: [{ like: { target: pod/menu, has: { spec: { containers: [{ image: { $has: httpd }, command: null }] } } }, met: false }]
    run: ["kubectl delete pod menu", "kubectl run menu --image=nginx:1.27"]
decoys:
  - ["kubectl delete pod menu", "kubectl apply -f menu.yaml"]
  - ["sed -i 's/htpd/httpd/' menu.yaml"]
  - ["kubectl delete pod menu", "kubectl run menu --image=httpd:2.4 -- sleep 3600"]
