# Prints the machine whose etcd member says that it leads.
for machine in cp-1 cp-2 cp-3; do
  # The ninth value is the column IS LEADER of `-w table`.
  leads=$(ssh $machine etcdctl endpoint status 2>/dev/null | cut -d, -f9)
  if [ "$leads" = " true" ]; then echo $machine; fi
done
