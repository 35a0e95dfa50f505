sed -i s/kubeconfig/kube-config/ /etc/systemd/system/kube-scheduler.service
systemctl daemon-reload
systemctl restart kube-scheduler
echo maintenance finished
