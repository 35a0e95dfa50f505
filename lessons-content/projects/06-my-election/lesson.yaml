id: my-election
track: projects
level: 3
mode: learn
minutes: 30
concepts: [etcd, leader election, Lease, transaction, revision]
world:
  cluster: "{ controlPlanes: 3, workers: 0 }"
picture: [etcd]
project:
  programs: [{ file: election.sh, hosts: [cp-1, cp-2, cp-3] }]
  draw:
    first: [cp-1, cp-2, cp-3]
  functions: |
    # field HOST NAME: a field of the key /work, or of the answer about it
    field() { ssh "$1" etcdctl get /work -w fields | awk -v name="\"$2\"" '$1 == name { print $3 }'; }
    # writers HOST REVISION: the name in each write to /work after that revision
    writers() { ssh "$1" timeout 1 etcdctl watch /work --rev=$(($2 + 1)) | grep -o 'cp-[0-9]' || true; }
    # Prints the writers, and fails if there is more than one.
    at_most_one() {
      names=$(writers "$@" | sort -u)
      echo $names | sed 's/ /, /g'
      test "$(echo $names | wc -w)" -le 1
    }
    last_writer() { ssh "$1" etcdctl get /work --print-value-only | grep -o 'cp-[0-9]' | head -n 1 | grep .; }
    others() { printf 'cp-%s\n' 1 2 3 | grep -v "$1"; }
    # successor HOST OLD
    successor() { last_writer "$1" | grep -v "$2"; }
    # wrote HOST VERSION COUNT: prints how many writes /work has had since that version, and fails if they are fewer
    wrote() { writes=$(($(field "$1" Version) - $2)); echo $writes; test $writes -ge "$3"; }
  invariant:
    - doing: { en: Exactly one copy must keep working, es: Una sola copia debe seguir trabajando }
      run: field cp-1 Revision; field cp-1 Version
      keep: since version
    - until: wrote cp-1 <version> 3
      keep: count
      within: 40s
      failure:
        en: "A leader must keep working. Writes to /work in the last 40 s: <count>."
        es: "Un líder debe seguir trabajando. Escrituras en /work en los últimos 40 s: <count>."
    - run: at_most_one cp-1 <since>
      keep: names
      failure:
        en: Only one copy may work, but the last writes to /work came from <names>.
        es: Solo una copia puede trabajar, pero las últimas escrituras en /work vinieron de <names>.
steps:
  - { id: welcome }

  - id: claim
    stage:
      title: { en: Only one may work, es: Solo uno puede trabajar }
      hints: [{ say: gap }, { say: until }]
      wrong:
        - sed -i 's|^until .*|until [ -z "$(etcdctl get /leader)" ] \&\& etcdctl put /leader "$me"; do|' election.sh
      trial:
        # The worst moment: each copy has read all that it wants, and none has written yet.
        - doing: { en: Three copies start at once, es: Arrancan tres copias a la vez }
          program: { do: pause, before: '"Put"' }
          caught: true
          within: 30s
          failure:
            en: In 30 s, no copy has tried to write to etcd.
            es: En 30 s, ninguna copia ha intentado escribir en etcd.
        - run: field cp-1 Revision
          keep: since
          program: { do: resume, host: <first> }
          wait: 2s
        - program: { do: resume }
        - &leader
          until: last_writer cp-1
          keep: leader
          within: 30s
          failure:
            en: After 30 s, no copy has written its machine's name to /work. One of them must lead, and do that work.
            es: Después de 30 s, ninguna copia ha escrito el nombre de su máquina en /work. Una debe ser líder y hacer ese trabajo.
        - run: sleep 6; at_most_one cp-1 <since>
          keep: names
          failure:
            en: "More than one copy acts as the leader. These have written to /work: <names>. See it with ssh cp-1 etcdctl watch /work."
            es: "Más de una copia actúa como líder. Estas han escrito en /work: <names>. Míralo con ssh cp-1 etcdctl watch /work."

  - id: lease
    stage:
      title: { en: The leader dies, es: El líder muere }
      hints: [{ say: attach }, { say: grant }, { say: renew }]
      wrong: ["sed -i /keep-alive/d election.sh"]
      trial:
        - *leader
        # As long as a takeover may last, so that a long lease cannot replace the renewals.
        - doing: { en: A leader works undisturbed, es: Un líder trabaja sin que nadie lo moleste }
          run: since=$(field cp-1 ModRevision); sleep 30; at_most_one cp-1 $((since - 1))
          keep: names
          failure:
            en: "Nothing happened to the leader on <leader>, but within 30 s these wrote to /work: <names>. A leader that lives must keep its place."
            es: "Al líder de <leader> no le pasó nada, pero en 30 s escribieron en /work: <names>. Un líder vivo debe conservar su puesto."
        - doing: { en: The leader is killed for good, es: El líder muere para siempre }
          program: { do: stop, host: <leader> }
          until: successor cp-1 <leader>
          within: 30s
          failure:
            en: The leader on <leader> was killed 30 s ago, and no other copy has written to /work since. See who holds the key with ssh cp-1 etcdctl get /leader.
            es: El líder de <leader> murió hace 30 s y ninguna otra copia ha escrito en /work desde entonces. Mira quién tiene la clave con ssh cp-1 etcdctl get /leader.
        - run: since=$(field cp-1 ModRevision); sleep 5; at_most_one cp-1 $((since - 1))
          keep: names
          failure:
            en: "The leader on <leader> was killed, and more than one copy has written to /work since: <names>."
            es: "El líder de <leader> murió, y desde entonces más de una copia ha escrito en /work: <names>."

  - id: lost
    stage:
      title: { en: The old leader returns, es: Vuelve el líder anterior }
      hints: [{ say: status }, { say: exit }]
      trial:
        - *leader
        - run: others <leader>
          keep: second third
        - doing: { en: The leader's machine is cut off, es: La máquina del líder queda aislada }
          fault: { kind: partition, hosts: [<leader>] }
          until: successor <second> <leader>
          keep: next
          within: 40s
          failure:
            en: <leader> has been cut off for 40 s, and no other copy has written to /work.
            es: <leader> lleva 40 s aislado y ninguna otra copia ha escrito en /work.
        # A write that was on its way may still arrive. That is the subject of the next stage.
        - doing: { en: The network is repaired, es: Se repara la red }
          heal: { kind: partition, hosts: [<leader>] }
          wait: 12s
        - run: since=$(field <second> Revision); sleep 6; at_most_one <second> $since
          keep: names
          failure:
            en: "<leader> was cut off, and <next> took over. The network has been back for 18 s, and more than one copy writes to /work: <names>."
            es: "<leader> quedó aislado y <next> tomó el relevo. La red volvió hace 18 s y más de una copia escribe en /work: <names>."
        - doing: { en: The other two copies are killed, es: Mueren las otras dos copias }
          program: { do: stop, host: <second> }
        - program: { do: stop, host: <third> }
          until: test "$(last_writer <second>)" = <leader>
          within: 40s
          failure:
            en: Only the copy on <leader> is left, and it has not written to /work for 40 s.
            es: Solo queda la copia de <leader> y lleva 40 s sin escribir en /work.

  - id: fence
    stage:
      title: { en: The leader freezes, es: El líder se congela }
      hints: [{ say: together }, { say: term }]
      wrong:
        - |
          sed -i '/put \/work/c printf "value(\\"/leader\\") = \\"$me\\"\\n\\nput /work $me\\n\\n\\n" | etcdctl txn' election.sh
        - sed -i '/put \/work/s/ || exit 1//' election.sh
      trial:
        - *leader
        - doing: { en: The leader freezes just before a write, es: El líder se congela justo antes de escribir }
          program: { do: pause, host: <leader>, before: &write '"key":"/work","value"' }
          caught: true
          within: 15s
          failure:
            en: The leader on <leader> has not tried to write to /work for 15 s.
            es: El líder de <leader> lleva 15 s sin intentar escribir en /work.
        - until: successor cp-1 <leader>
          keep: next
          within: 35s
          failure:
            en: The leader on <leader> has been frozen for 35 s, and no other copy has written to /work.
            es: El líder de <leader> lleva 35 s congelado y ninguna otra copia ha escrito en /work.
        - doing: { en: It wakes up, es: Se despierta }
          run: field cp-1 Revision
          keep: since
          program: { do: resume, host: <leader> }
          wait: 2s
        - run: test -z "$(writers cp-1 <since> | grep <leader>)"
          failure:
            en: The leader on <leader> froze just before a write, and <next> took over. Then <leader> woke up, and etcd accepted its write to /work, over that of <next>.
            es: El líder de <leader> se congeló justo antes de escribir y <next> tomó el relevo. Luego <leader> despertó y etcd aceptó su escritura en /work, encima de la de <next>.
        - run: others <next>
          keep: second third
          program: { do: stop, host: <second> }
        - program: { do: stop, host: <third> }
        - doing: { en: Somebody deletes /leader, es: Alguien borra /leader }
          run: ssh cp-1 etcdctl del /leader > /dev/null; field cp-1 Version
          keep: version
        - until: wrote cp-1 <version> 1
          within: 40s
          failure:
            en: Only the copy on <next> is left. The key /leader was deleted 40 s ago, and /work has had no write since.
            es: Solo queda la copia de <next>. La clave /leader se borró hace 40 s y /work no ha recibido escrituras desde entonces.
        - &freezes
          doing: { en: The new leader freezes too, es: El nuevo líder también se congela }
          program: { do: pause, host: <next>, before: *write }
          caught: true
          within: 15s
          failure:
            en: The leader on <next> has not tried to write to /work for 15 s.
            es: El líder de <next> lleva 15 s sin intentar escribir en /work.
        - run: field cp-1 Version
          keep: count
        - doing: { en: A second copy starts on its machine, es: Arranca una segunda copia en su máquina }
          program: { do: start, host: <next> }
          until: wrote cp-1 <count> 1
          within: 30s
          failure:
            en: The leader on <next> is frozen. A second copy has run there for 30 s, and has not written to /work.
            es: El líder de <next> está congelado. Una segunda copia lleva 30 s corriendo ahí y no ha escrito en /work.
        # Both copies have the same name, so each may send one write, and the writes are counted.
        - *freezes
        # This pause only keeps a second write out of the count, so it need not catch a copy.
        - run: field cp-1 Version
          keep: count
          program: { do: resume, host: <next>, before: *write }
          wait: 1s
        - run: test "$(field cp-1 Version)" -le $((<count> + 1))
          program: { do: resume, host: <next> }
          failure:
            en: The leader on <next> froze, and a second copy on <next> took over. The first woke up, and etcd accepted the writes of both.
            es: El líder de <next> se congeló y una segunda copia en <next> tomó el relevo. La primera despertó y etcd aceptó las escrituras de ambas.

  - { id: real, picture: [close-up/etcd] }
