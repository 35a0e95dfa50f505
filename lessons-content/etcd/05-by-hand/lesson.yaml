id: etcd-by-hand
track: etcd
level: 3
minutes: 18
prerequisites: [etcd-quorum]
concepts: [etcd, static cluster, discovery, SRV records]
skills: [etcd]
teaches: { commands: [ssh, journalctl, etcdctl put, etcdctl get, systemctl restart], terms: [etcd] }
needs: { terms: [node, Service] }
certs: [CKA/high-availability]
mode: learn
sources:
  - "talk 10: Etcd"
  - "talk 12: Static cluster"
  - "talk 13: Discovery: URL"
  - "talk 14: Discovery: reverse DNS"
  - "etcd-io/etcd#4820"
world:
  cluster: small
  breaks:
    - at: 0s
      run: |
        cat > member <<'END'
        # member CLUSTER NODE PORT FLAGS…: starts an etcd on that node, as the systemd unit CLUSTER
        cluster=$1 node=$2 port=$3; shift 3
        ip=192.168.56.2$node client=$((port - 1))
        printf '[Service]\nExecStart=/usr/bin/etcd %s\n' "--name m$node --data-dir /var/lib/$cluster --listen-peer-urls http://$ip:$port --initial-advertise-peer-urls http://$ip:$port --listen-client-urls http://$ip:$client,http://127.0.0.1:$client --advertise-client-urls http://$ip:$client $*" | ssh node-$node "cat > /etc/systemd/system/$cluster.service"
        ssh node-$node systemctl daemon-reload
        ssh node-$node systemctl restart $cluster
        END
picture: [none]
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [one, two, three], answer: two, observeAt: static, testedBy: [{ notRun: "member add" }] } }
  - { id: first }
  - { id: static, goals: [static] }
  - { id: token }
  - { id: meeting, goals: [meeting] }
  - { id: records }
  - { id: names, goals: [names] }
  - { id: debrief }
goals:
  static: { etcdUnit: { unit: static, members: 3 }, stableFor: 3s }
  meeting:
    etcdUnit: { unit: meeting, members: 3 }
    and:
      - { setting: { of: node-1/meeting, name: --discovery-token, not: <none> } }
      - { setting: { of: node-2/meeting, name: --discovery-token, not: <none> } }
      - { setting: { of: node-3/meeting, name: --discovery-token, not: <none> } }
    stableFor: 3s
  names:
    etcdUnit: { unit: names, members: 3 }
    and:
      - { setting: { of: node-1/names, name: --discovery-srv, not: <none> } }
      - { setting: { of: node-2/names, name: --discovery-srv, not: <none> } }
      - { setting: { of: node-3/names, name: --discovery-srv, not: <none> } }
    stableFor: 3s
hints:
  - { when: { goal: static, met: false }, say: static }
  - { when: { goal: meeting, met: false }, say: meeting }
  - { when: { goal: names, met: false }, say: names }
  - { say: log }
solutions:
  - - all=m1=http://192.168.56.21:2380,m2=http://192.168.56.22:2380,m3=http://192.168.56.23:2380; for n in 1 2 3; do bash member static $n 2380 --initial-cluster $all; done
    - sleep 3; ssh node-1 etcdctl put /_etcd/registry/talk/_config/size 3
    - for n in 1 2 3; do bash member meeting $n 3380 --discovery-token talk --discovery-endpoints http://192.168.56.21:2379; done
    - for n in 1 2 3; do echo "host-record=m$n.lab.example,192.168.56.2$n"; echo "srv-host=_etcd-server._tcp.lab.example,m$n.lab.example,4380"; done >> /etc/dnsmasq.conf; systemctl restart dnsmasq
    - for n in 1 2 3; do bash member names $n 4380 --discovery-srv lab.example; done
  - - bash member static 1 2380 --initial-cluster m1=http://192.168.56.21:2380; sleep 3
    - ssh node-1 etcdctl member add m2 --peer-urls=http://192.168.56.22:2380; bash member static 2 2380 --initial-cluster-state existing --initial-cluster m1=http://192.168.56.21:2380,m2=http://192.168.56.22:2380; sleep 10
    - ssh node-1 etcdctl member add m3 --peer-urls=http://192.168.56.23:2380; bash member static 3 2380 --initial-cluster-state existing --initial-cluster m1=http://192.168.56.21:2380,m2=http://192.168.56.22:2380,m3=http://192.168.56.23:2380; sleep 3
    - ssh node-1 etcdctl put /_etcd/registry/second/_config/size 3
    - for n in 3 2 1; do bash member meeting $n 3380 --discovery-token second --discovery-endpoints http://192.168.56.22:2379; done
    - for n in 1 2 3; do printf "address=/etcd$n.lan/192.168.56.2$n\nsrv-host=_etcd-server._tcp.lan,etcd$n.lan,4380\n"; done >> /etc/dnsmasq.conf; systemctl restart dnsmasq
    - for n in 1 2 3; do bash member names $n 4380 --discovery-srv lan; done
decoys:
  - - for n in 1 2 3; do bash member static $n 2380; done
  - - for n in 1 2 3; do bash member static $n 2380 --initial-cluster m$n=http://192.168.56.2$n:2380; done
    - sleep 3; ssh node-1 etcdctl put /_etcd/registry/talk/_config/size 2
    - for n in 1 2 3; do bash member meeting $n 3380 --discovery-token talk --discovery-endpoints http://192.168.56.21:2379; done
presenter: { notes: true, checkpoints: [look, first, token, records] }
