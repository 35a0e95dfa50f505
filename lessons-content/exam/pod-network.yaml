title: { en: Install a pod network, es: Instalar una red de pods }
certs: [CKA/extension-interfaces, CKA/pod-connectivity]
weight: 6
study: [hand-pod-network, lost-network]
skills: [pod-network]
cluster: "{ network: none, workers: 1 }"
namespace: <ns>
settle: 2s
setup: |
  curl -fsSLo /opt/flannel.yaml https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
  curl -fsSLo /opt/calico.yaml https://raw.githubusercontent.com/projectcalico/calico/v3.31.0/manifests/calico.yaml
  k run <app> --image=nginx:1.27
  k expose pod <app> --port=80
  k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: The cluster has no CNI plugin. `/opt` holds the manifests of two.
  es: El clúster no tiene plugin CNI. En `/opt` están los manifiestos de dos.
goals:
  network:
    en: Install a plugin. Both nodes must be Ready, and the pod `<client>` must reach `http://<app>`.
    es: Instala un plugin. Los dos nodos deben quedar listos, y el pod `<client>` debe llegar a `http://<app>`.
    check: { nodesReady: 2, and: [{ reach: { from: pod/<ns>/<client>, to: "http://<app>/" } }] }
  policies:
    en: The plugin must enforce NetworkPolicies.
    es: El plugin debe hacer cumplir las NetworkPolicies.
    check:
      succeeds: |
        get() { kubectl -n <ns> exec <client> -- wget -q -T 2 -O - http://<app>; }
        get ||
          found "The pod <client> does not reach http://<app> at all: %s." "El pod <client> ni siquiera llega a http://<app>: %s."
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: probe}, spec: {podSelector: {}}}' |
          kubectl -n <ns> apply -f - && sleep 5 && ! get ||
            found "With a NetworkPolicy that denies all traffic, <client> still reaches http://<app>." \
              "Con una NetworkPolicy que niega todo el tráfico, <client> todavía llega a http://<app>."
solutions: [kubectl apply -f /opt/calico.yaml]
alsoWrong: { calico: flannel }
# Calico’s manifest has a role with all verbs.
shortCuts: { allRights: right }
note:
  en: By itself, flannel connects pods but ignores NetworkPolicies.
  es: Por sí solo, flannel conecta los pods, pero ignora las NetworkPolicies.
