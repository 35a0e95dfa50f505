# Prints the machine on which a component leads: sh leader.sh etcd|kube-scheduler|kube-controller-manager
if [ "$1" = etcd ]; then
  for machine in cp-1 cp-2 cp-3; do
    # The ninth column says whether this member is the leader.
    if ssh $machine etcdctl endpoint status | cut -d, -f9 | grep -q true; then echo $machine; fi
  done
else
  kubectl -n kube-system get lease "$1" -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1
fi
