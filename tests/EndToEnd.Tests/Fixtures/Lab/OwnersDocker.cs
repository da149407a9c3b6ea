namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A Docker that the owner had on a host before the panel, with the systemd driver and a container.</summary>
internal static class OwnersDocker
{
    private const string Unit =
        """[Service]\nType=notify\nExecStart=/usr/bin/dockerd\nDelegate=yes\nKillMode=process\n"""
        + """[Install]\nWantedBy=multi-user.target\n""";

    private const string Start = $$"""
        set -e
        mkdir -p /etc/docker
        echo '{ "exec-opts": ["native.cgroupdriver=systemd"] }' > /etc/docker/daemon.json
        printf '{{Unit}}' > /etc/systemd/system/docker.service
        systemctl daemon-reload
        systemctl enable -q --now docker
        # Docker forbids forwarding. Calico and Flannel let the packets of their pods through all the same; the lab's pod network does not.
        iptables -I DOCKER-USER -j ACCEPT
        tar -C / -chf - usr/bin/sleep lib64/ld-linux-x86-64.so.2 lib/x86_64-linux-gnu/libc.so.6 | docker import - own/sleeper:1 >/dev/null
        # From the first container on the host's own network on, Docker keeps a mount for them: it is here already when kubelet's come.
        docker run --rm --network host own/sleeper:1 /usr/bin/sleep 0
        docker run -d --name own --restart=always own/sleeper:1 /usr/bin/sleep 100000 >/dev/null
        """;

    /// <summary>Installs it, with the programs of a package with Docker.</summary>
    public static async Task InstallAsync(LabHosts lab, string host, string package)
    {
        var tool = Path.Combine(Repository.Root, "lab", "hosts");
        await Shell.RunAsync(
            "sh",
            ["-c", $"tar -xzOf '{package}' kube/docker/docker.tgz | '{tool}' exec {host} tar -C /usr/bin --strip-components=1 -xzf -"],
            TimeSpan.FromMinutes(2)
        );
        await lab.RunAsync(host, Start);
    }

    /// <summary>The start time of the owner's container. Fails if it does not run.</summary>
    public static Task<string> RunsSinceAsync(LabHosts lab, string host) =>
        lab.RunAsync(host, "docker inspect -f '{{.State.Running}} {{.State.StartedAt}} {{.RestartCount}}' own | grep '^true '");
}
