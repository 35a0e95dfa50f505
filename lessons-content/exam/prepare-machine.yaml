title: { en: Prepare a machine for kubeadm, es: Preparar una máquina para kubeadm }
certs: [CKA/infrastructure]
weight: 4
study: [after-the-reboot, missing-node]
skills: [kubeadm]
draw: { node: [node-1, node-2], max: [131072, 196608, 393216, 524288] }
cluster: bare
host: <node>
settle: 1s
setup: |
  ssh <node> 'rm /etc/sysctl.d/k8s.conf; sysctl -w net.ipv4.ip_forward=0; sed -i /swap/d /etc/fstab; sed -i /Swap/d /etc/fstab'
  ssh <node> 'echo "/swapfile none swap sw 0 0" >> /etc/fstab; swapon -a'
text:
  en: This machine will join a cluster. Each change must apply now, and also after a reboot.
  es: Esta máquina se va a unir a un clúster. Cada cambio debe valer ahora y también después de un reinicio.
goals:
  swap:
    en: Turn swap off.
    es: Desactiva el swap.
    check:
      succeeds: |
        ssh <node> 'test -z "$(swapon --show)"' ||
          found "The node <node> still uses swap." "El swap sigue activo en <node>."
        ssh <node> 'swapon -a && test -z "$(swapon --show)"' ||
          found "Swap is off, but /etc/fstab turns it on again at the next boot." \
            "El swap está desactivado, pero /etc/fstab lo activa en el próximo arranque."
        ssh <node> grep -q ^/dev/vda1 /etc/fstab ||
          found "The file /etc/fstab lost the line of the root file system, /dev/vda1." \
            "El archivo /etc/fstab perdió la línea del sistema de archivos raíz, /dev/vda1."
  forwarding:
    en: Set the kernel parameter `net.ipv4.ip_forward` to 1.
    es: Pon el parámetro del kernel `net.ipv4.ip_forward` en 1.
    check:
      succeeds: |
        on() { seen=$(ssh <node> sysctl -n net.ipv4.ip_forward); [ "$seen" = 1 ]; }
        on ||
          found "On <node>, sysctl gives %s for net.ipv4.ip_forward, not 1." \
            "En <node>, sysctl da %s para net.ipv4.ip_forward, no 1." "$seen"
        ssh <node> 'sysctl -w net.ipv4.ip_forward=0; sysctl --system' ||
          found "The command sysctl --system says %s." "El comando sysctl --system dice %s."
        on ||
          found "It is 1 now, but $seen after a reboot, which reads /etc/sysctl.d/*.conf." \
            "Ahora vale 1, pero $seen tras un reinicio, que lee /etc/sysctl.d/*.conf."
    diagnosis: |
      files=$(ssh <node> "grep -rl '^[^#]*ip_forward' /etc/sysctl.d")
      [ -z "$files" ] || echo "$files" | grep -q '\.conf$' ||
        found "The setting is in %s, which is not read at boot: its name must end in .conf." \
          "El ajuste está en %s, que no se lee al arrancar: su nombre debe terminar en .conf." "$files"
  connections:
    en: Set `net.netfilter.nf_conntrack_max` to <max>.
    es: Pon `net.netfilter.nf_conntrack_max` en <max>.
    check:
      succeeds: |
        on() { seen=$(ssh <node> sysctl -n net.netfilter.nf_conntrack_max); [ "$seen" = <max> ]; }
        on ||
          found "On <node>, sysctl gives %s for nf_conntrack_max, not <max>." \
            "En <node>, sysctl da %s para nf_conntrack_max, no <max>." "$seen"
        ssh <node> 'sysctl -w net.netfilter.nf_conntrack_max=65536; sysctl --system' ||
          found "The command sysctl --system says %s." "El comando sysctl --system dice %s."
        on ||
          found "It is <max> now, but not after a reboot, which reads /etc/sysctl.d/*.conf." \
            "Ahora vale <max>, pero no tras un reinicio, que lee /etc/sysctl.d/*.conf."
    diagnosis: |
      files=$(ssh <node> "grep -rl '^[^#]*nf_conntrack_max' /etc/sysctl.d")
      [ -z "$files" ] || echo "$files" | grep -q '\.conf$' ||
        found "The setting is in %s, which is not read at boot: its name must end in .conf." \
          "El ajuste está en %s, que no se lee al arrancar: su nombre debe terminar en .conf." "$files"
solutions:
  - |
    ssh <node>
    swapoff -a
    sed -i /swap/d /etc/fstab
    echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/k8s.conf
    echo 'net.netfilter.nf_conntrack_max = <max>' >> /etc/sysctl.d/k8s.conf
    sysctl --system
    exit
alsoWrong: { "/swap/d": "d", "sed -i /swap/d /etc/fstab": "", "sysctl --system": "sysctl --system; rm /etc/sysctl.d/k8s.conf" }
note:
  en: On a real machine, `nf_conntrack_max` exists only while the module `nf_conntrack` is loaded. To set it at boot, also list that module in `/etc/modules-load.d`.
  es: En una máquina real, `nf_conntrack_max` solo existe mientras el módulo `nf_conntrack` está cargado. Para fijarlo al arrancar, añade también ese módulo a `/etc/modules-load.d`.
