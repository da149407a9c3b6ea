using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>What the facts script prints on a typical host. The panel uses the first value of a key, so a test's own lines precede it.</summary>
public static class SampleFacts
{
    private static readonly string[] NotInstalled = ["kubeadm", "kubelet", "docker", "dockerd", "containerd", "crictl"];

    public static string Of(string name, string address) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""
            hostname {name}
            os "Debian GNU/Linux 12 (bookworm)"
            kernel 6.1.0-28-amd64
            machine x86_64
            cpus 4
            memory 8127488
            free /var/lib/containerd 83886080
            free /var/lib/kubelet 83886080
            free /var/lib/etcd 83886080
            free /var/lib/clusterpanel 83886080
            free /usr/bin 83886080
            machine-id {address}
            boot-id 7f1a
            cgroup cgroup2fs
            systemd 252
            address eth0 {address}/24
            default-interface eth0
            nftables yes
            {string.Join('\n', HostFactsScript.SearchedCommands.Except(NotInstalled).Select(c => $"command {c}"))}
            end ok
            """
        );
}
