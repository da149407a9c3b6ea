using System.Security.Cryptography;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>What owners edit by hand in a real cluster, as tutorials show it.</summary>
internal static class OwnersEdits
{
    public const string InKubeSystem = $"{Life.Kubectl} -n kube-system";

    // From 1.26 on, an upgrade replaces a containerd that reports this version.
    public const string EditContainerd = """
        set -e
        sed -i 's/max_concurrent_downloads = .*/max_concurrent_downloads = 7/' /etc/containerd/config.toml
        cd /usr/local/bin
        mv containerd containerd.real
        printf '#!/bin/sh\n[ "$1" != --version ] || exec echo containerd x v1.5.0 x\nexec containerd.real "$@"\n' > containerd
        chmod +x containerd
        """;

    private const string Keys = "/etc/kubernetes/keys";

    private const string RunsEdited = $"""
        pgrep -a kube-apiserver | grep -e --profiling=false | grep -q encryption-provider-config && {Life.Kubectl} get --raw /readyz
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    /// <summary>Flags and encryption for the API servers, more pods on a worker, more memory for CoreDNS, and then a Secret.</summary>
    public static async Task MakeAsync(Scenario scenario, IReadOnlyList<string> masters, string worker)
    {
        var key = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
        await scenario.Lab.RunAsync(worker, "echo 'maxPods: 200' >> /var/lib/kubelet/config.yaml && systemctl restart kubelet");
        await scenario.Lab.RunAsync(masters[0], $"{InKubeSystem} set resources deployment coredns --limits memory=512Mi");
        foreach (var master in masters)
        {
            await scenario.Lab.RunAsync(
                master,
                $$$"""
                mkdir {{{Keys}}} && cat > {{{Keys}}}/secrets.yaml <<KEYS
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers: [{secretbox: {keys: [{name: a, secret: "{{{key}}}"}]}}, {identity: {}}]
                KEYS
                """
            );
            await EditAsync(
                scenario,
                master,
                "kube-apiserver",
                $$$"""
                s|^    - kube-apiserver$|&\n    - --profiling=false\n    - --encryption-provider-config={{{Keys}}}/secrets.yaml|
                s|^    volumeMounts:|&\n    - {name: keys, mountPath: {{{Keys}}}, readOnly: true}|
                s|^  volumes:|&\n  - {name: keys, hostPath: {path: {{{Keys}}}, type: DirectoryOrCreate}}|
                """
            );
            // The old API server would wait half a minute for its watches.
            await scenario.UntilHostAsync(master, $"ss -ltn | grep -q :6443 || ss -K 'sport = :6443' > /dev/null; {RunsEdited}", Limit);
        }

        await scenario.Lab.RunAsync(masters[0], $"{Life.Kubectl} create secret generic encrypted --from-literal=a=b");
        await scenario.UntilHostAsync(masters[0], "grep -rqa k8s:enc:secretbox /var/lib/etcd/member/wal", Limit);
        await SettlesAsync(scenario, masters[0]);
    }

    /// <summary>Waits until the pods are ready again, as the upgrade checks demand.</summary>
    public static Task SettlesAsync(Scenario scenario, string master) =>
        scenario.UntilHostAsync(
            master,
            $"{InKubeSystem} rollout status deployment/coredns --timeout 10s && "
                + $"{InKubeSystem} wait --for condition=Ready pods -l tier=control-plane --timeout 10s && "
                + $"{Life.Kubectl} wait --for condition=Ready nodes --all --timeout 10s",
            Limit
        );

    public static async Task AreThereAsync(Scenario scenario, IReadOnlyList<string> masters, string worker)
    {
        foreach (var master in masters)
        {
            await scenario.UntilHostAsync(master, RunsEdited, Limit);
            Assert.Equal("Yg==", await GetAsync(master, "secret encrypted", ".data.a"));
            Assert.Equal("110", await GetAsync(master, $"node {master}", ".status.capacity.pods"));
        }

        Assert.Equal("200", await GetAsync(masters[0], $"node {worker}", ".status.capacity.pods"));
        Assert.Equal("512Mi", await GetAsync(masters[0], "-n kube-system deployment coredns", ".spec..limits.memory"));

        async Task<string> GetAsync(string master, string what, string path) =>
            (await scenario.Lab.RunAsync(master, $"{Life.Kubectl} get {what} -o 'jsonpath={{{path}}}'")).Trim();
    }

    // Not in place, because kubelet would read sed's temporary file.
    public static Task EditAsync(Scenario scenario, string master, string component, string sed) =>
        scenario.Lab.RunAsync(
            master,
            $"cd /etc/kubernetes && sed '{sed}' manifests/{component}.yaml > new && mv new manifests/{component}.yaml"
        );

    /// <summary>The edits that the panel finds once it can compare all nodes.</summary>
    public static async Task<IReadOnlyList<HandEdit>> ReadAsync(Scenario scenario, Guid id)
    {
        var (backend, stop) = (scenario.Backend, TestContext.Current.CancellationToken);
        var cluster = (await backend.Clusters.FindAsync(id, stop))!;
        HandEdits? edits = null;
        await Poll.UntilAsync(
            async () =>
                (edits = await new EditWatch().ReadAsync(cluster, backend.Members, backend.ClusterStore, default, stop)).Unread is [],
            () => Task.FromResult(string.Join('\n', edits!.Unread)),
            TimeSpan.FromMinutes(2)
        );
        return edits!.All;
    }

    public static async Task AreNoneAsync(Scenario scenario, Guid id)
    {
        var edits = await ReadAsync(scenario, id);
        Assert.True(edits.Count == 0, string.Join('\n', edits.Select(e => e.Text)));
    }
}
