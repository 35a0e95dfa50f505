# Installs kubelet and kubectl 1.37 on this machine and restarts the kubelet.
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update > /dev/null
apt-get install -y --allow-change-held-packages kubelet=1.37.3-* kubectl=1.37.3-* > /dev/null
apt-mark hold kubelet kubectl > /dev/null
systemctl daemon-reload
systemctl restart kubelet
kubelet --version
