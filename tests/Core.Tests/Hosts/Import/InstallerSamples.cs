namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>The same cluster as each installer describes it. SECRET stands for a password.</summary>
internal static class InstallerSamples
{
    public static readonly Dictionary<string, string> Files = new()
    {
        ["sealos3"] = """
            masters:
            - 10.0.0.1:22
            nodes:
            - 10.0.0.2:2222
            apiservercertsans:
            - 127.0.0.1
            user: ops
            passwd: SECRET
            pkpassword: "SECRET"
            podcidr: 10.8.0.0/16
            svccidr: 10.9.0.0/16
            """,
        ["sealos4"] = """
            apiVersion: apps.sealos.io/v1beta1
            kind: Cluster
            spec:
              ssh: {user: ops, passwd: SECRET, port: 2222}
              hosts:
              - ips: ["10.0.0.1:22"]
                roles: [master, amd64]
              - ips: [10.0.0.2]
                roles: [node, amd64]
            ---
            apiVersion: kubeadm.k8s.io/v1beta3
            kind: ClusterConfiguration
            Networking:
              PodSubnet: 10.8.0.0/16
              ServiceSubnet: 10.9.0.0/16
            """,
        ["ansible-ini"] = """
            [kube_control_plane]
            n1 ansible_host=10.0.0.1 ansible_password='a SECRET' ansible_port=22
            [rack]
            n2 ansible_ssh_host="10.0.0.2" ansible_become_pass=SECRET
            n[1:2]
            [kube_node:children]
            rack
            [rack:vars]
            ansible_port = 2222
            [kube_node:vars]
            ansible_port=1
            [all:vars]
            ansible_user=ops
            ansible_ssh_pass=SECRET
            kube_pods_subnet=10.8.0.0/16
            kube_service_addresses=10.9.0.0/16
            """,
        ["ansible-yaml"] = """
            all:
              hosts:
                n1: &first
                  ansible_host: 10.0.0.1
                  ansible_user: ops
                  ansible_password: SECRET
                n2:
                  <<: *first
                  ansible_host: 10.0.0.2
              vars:
                kube_pods_subnet: 10.8.0.0/16
                kube_service_addresses: 10.9.0.0/16
                ansible_become_password: !vault |
                  SECRET
              children:
                kube-master:
                  hosts:
                    n1:
                kube-node:
                  vars: {ansible_port: 2222}
                  hosts:
                    n2:
                calico_rr:
                  hosts: {}
            """,
        ["k0sctl"] = """
            apiVersion: k0sctl.k0sproject.io/v1beta1
            kind: Cluster
            spec:
              hosts:
              - role: controller+worker
                hostname: n1
                ssh: {address: 10.0.0.1, user: ops}
                environment: {TOKEN: SECRET}
              - role: worker
                hostname: n2
                openSSH: {address: 10.0.0.2, user: ops, port: 2222}
              k0s:
                version: 1.30
                config:
                  spec:
                    network: {podCIDR: 10.8.0.0/16, serviceCIDR: 10.9.0.0/16}
            """,
        ["kubekey"] = """
            apiVersion: kubekey.kubesphere.io/v1alpha2
            kind: Cluster
            spec:
              hosts:
              - {name: n1, address: 10.0.0.1, internalAddress: 10.1.0.1, user: ops, password: SECRET}
              - {name: n2, address: 10.0.0.2, password: "SECRET", port: 2222, user: ops}
              roleGroups:
                etcd: [n1]
                control-plane: [n1]
                worker:
                - n[1:2]
              network:
                kubePodsCIDR: fd00::/64,10.8.0.0/16
                kubeServiceCIDR: 10.9.0.0/16
            """,
        ["kubekey4"] = """
            apiVersion: kubekey.kubesphere.io/v1
            kind: Inventory
            spec:
              vars:
                connector: {user: ops, password: SECRET}
              hosts:
                n1: {internal_ipv4: 10.0.0.1}
                n2:
                  connector: {host: 10.0.0.2, port: 2222}
              groups:
                kube_control_plane: {hosts: [n1]}
                kube_worker: {groups: [rack]}
                rack: {hosts: [n2]}
            """,
        ["document"] = """
            **Masters:**
            1. `n1` 10.0.0.1 ops password=SECRET
            Workers:
            • n2 10.0.0.2 2222.0 ops
            - **SSH root password:** SECRET
            passwd: |
              SECRET
            Pod CIDR: 10.8.0.0/16
            Service CIDR: 10.9.0.0/16
            """,
        ["table"] = """
            Name;IP;Password;Note;Port;User;Role
            n1;10.0.0.1;SECRET;;22.0;ops;Control plane
            n2;10.0.0.2;"a;SECRET";token: SECRET;2222,00;ops;worker
            Pod CIDR: 10.8.0.0/16
            Service CIDR: 10.9.0.0/16
            """,
    };
}
