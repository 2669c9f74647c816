# The first process of the virtual machine. It never runs anywhere else.
# /mnt has this file, the kubeconfig, and `settings` with SERVER and REGISTRY. The test's ports are on 10.0.2.100 (machine.ts).
set -eu
export PATH=/usr/local/bin:/usr/sbin:/usr/bin
. /mnt/settings

mount -t cgroup2 none /sys/fs/cgroup
mount --make-rshared /
modprobe -a virtio_net overlay veth bridge
hostname node
echo '127.0.0.1 localhost node' >/etc/hosts
: >/etc/resolv.conf
echo 0123456789abcdef0123456789abcdef >/etc/machine-id

ip link set lo up
card=$(ls /sys/class/net | grep '^e')
ip address add 10.0.2.15/24 dev "$card"
ip link set "$card" up
ip route add default via 10.0.2.2

forward() {
  ip address add "$1/32" dev lo
  socat "TCP-LISTEN:443,bind=$1,fork,reuseaddr,nodelay,backlog=128" "TCP:10.0.2.100:$2,nodelay" &
}
# The Service `kubernetes`, so that no kube-proxy is needed.
forward 10.96.0.1 6443
forward "$SERVER" 8443

# The way in: the first line of a connection is the address of a pod or of the kubelet.
printf '#!/bin/sh\nread -r to && exec socat - "TCP:$to"\n' >/usr/local/bin/dial
chmod +x /usr/local/bin/dial
socat TCP-LISTEN:7000,bind=10.0.2.15,fork,reuseaddr,nodelay,backlog=128 EXEC:/usr/local/bin/dial,nofork &

mkdir -p /etc/cni/net.d
cat >/etc/cni/net.d/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
END

cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "example.com/pause:1"
  cni.bin_dir = "/usr/lib/cni"
  registry.config_path = "/etc/containerd/hosts"
END
for host in example.com registry.example ghcr.io "$REGISTRY"; do
  mkdir -p "/etc/containerd/hosts/$host"
  printf 'server = "http://10.0.2.100:5000"\n[host]\n' >"/etc/containerd/hosts/$host/hosts.toml"
done
containerd --log-level warn &

cat >/etc/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [10.96.0.10]
makeIPTablesUtilChains: false
volumeStatsAggPeriod: 10s
END
until [ -S /run/containerd/containerd.sock ]; do sleep 0.2; done
kubelet --config /etc/kubelet.yaml --kubeconfig /mnt/kubeconfig --node-ip 10.0.2.15 --housekeeping-interval 60s &
wait
