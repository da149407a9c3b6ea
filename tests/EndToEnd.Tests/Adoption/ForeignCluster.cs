using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster that a script of the lab has made on the first hosts, with a Secret and a workload.</summary>
internal sealed class ForeignCluster(Scenario scenario, HttpClient api, int nodes)
{
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    // All but logs, the data of running programs, and the folder that the first backup uses.
    private const string Files = """
        find / -xdev \( -path /var/log -o -path /var/lib/etcd -o -path /var/lib/containerd -o -path /var/lib/docker \
          -o -path /var/lib/dockershim -o -path /var/lib/cni -o -path /var/lib/kubelet/pods -o -path /var/lib/systemd -o -path /tmp \
          -o -path /etc/cni -o -path /var/lib/clusterpanel \) -prune -o -type f -printf '%p %s %T@\n' | sort
        """;

    private const string Layout = """
        cat /etc/hosts; grep -h server: /etc/kubernetes/*.conf; ls /etc/systemd/system /etc/systemd/system/kubelet.service.d
        cat /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env 2> /dev/null | sha256sum
        """;

    private const string Pods = $"{Life.Kubectl} get pods -l app=shop -o 'jsonpath={{..containerID}} {{..restartCount}}'";

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>Runs commands, also before the cluster is adopted.</summary>
    public Doctor User { get; private set; } = new(scenario, api, Guid.Empty);

    private LabHosts Lab => scenario.Lab;

    public static async Task<ForeignCluster> CreateAsync(Scenario scenario, HttpClient api, string layout, string package, int nodes)
    {
        await LabPackage.MakeAsync("real/by-kubeadm", layout, package, $"{nodes}");
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} apply -f -", Life.Deployment("shop", 2, ""));
        var cluster = new ForeignCluster(scenario, api, nodes);
        await cluster.HasSurvivedAsync();
        return cluster;
    }

    public Task<string[]> ReadFilesAsync() => OnAllAsync(Files);

    public Task<string[]> ReadLayoutAsync() => OnAllAsync(Layout);

    /// <summary>Lets all certificates expire, adopts the cluster on the command line, and renews them.</summary>
    /// <param name="expected">A pattern of the report.</param>
    public async Task ReviveAsync(string expected)
    {
        await BadDay.ExpireAllAsync(Lab, nodes);
        await Lab.DoAsync("reboot", "h1");
        var (files, key) = (await ReadFilesAsync(), await LabPackage.MakeAsync("hosts", "key"));
        string[] adopt = ["adopt", "--master", Lab.Hosts[0].Address, "--pk", key, "--accept-new-host-keys"];
        var report = await SucceedsAsync([.. adopt, "--dry-run"]);
        Assert.Matches($@"(?s)Made by: +kubeadm\nKubernetes: +v1\.33.*{expected}", report);
        Assert.Matches($@"(?s)h1 +master.*h{nodes} +worker.*expired on.*No API server responds", report);
        Assert.Empty(await scenario.Backend.Clusters.ListAsync(None));
        await SucceedsAsync([.. adopt, "--yes"]);
        await IsAdoptedAsync(files);

        await User.FindsAsync("^h.: the certificate in .* expired", "RenewCertificates");
        await User.NoteAsync($"renewed in {await User.HealsAsync():0} s");
        await User.IsHealthyAsync();
        await Lab.RunAsync("h1", "kubectl --kubeconfig /root/.kube/config get nodes");
    }

    /// <summary>The panel has the cluster.</summary>
    public async Task IsAdoptedAsync() => User = new(scenario, api, Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Id);

    /// <summary>The same, and its hosts still have these files.</summary>
    public async Task IsAdoptedAsync(string[] files)
    {
        await IsAdoptedAsync();
        Assert.All((await ReadFilesAsync()).Zip(files), host =>
        {
            var (now, then) = (host.First.Split('\n'), host.Second.Split('\n'));
            Assert.Empty(now.Except(then).Concat(then.Except(now)));
        });
    }

    /// <summary>Deletes the Secret, and restores the newest backup.</summary>
    public async Task IsRestoredAsync()
    {
        var backup = (await scenario.Backend.Backups.ListAsync(User.Id, None))[0];
        Assert.NotNull(backup.VerifiedAt);
        await Lab.RunAsync("h1", $"{Life.Kubectl} delete secret kept");
        await SucceedsAsync("backups", "restore", $"{backup.Id}", "--yes");
        await HasSurvivedAsync();
        await User.IsHealthyAsync();
    }

    /// <summary>No pod of the workload restarts, the old kubeconfig works, and nothing remains that counts as an edit by hand.</summary>
    public async Task TakeOverAsync(Func<Task> takeOver)
    {
        await HasSurvivedAsync();
        var pods = await Lab.RunAsync("h1", $"cp /etc/kubernetes/admin.conf /root/old.conf; {Pods}");

        await takeOver();

        Assert.Equal(pods, await Lab.RunAsync("h1", Pods));
        await Lab.RunAsync("h1", "kubectl --kubeconfig /root/old.conf get secret kept");
        await User.IsHealthyAsync();
        await OwnersEdits.AreNoneAsync(scenario, User.Id);
        var file = Path.Combine(scenario.DataDirectory, "exported.yaml");
        await File.WriteAllTextAsync(file, await SucceedsAsync("export"), None);
        await SucceedsAsync("diff", "-f", file);
    }

    public async Task HasSurvivedAsync(string master = "h1")
    {
        await scenario.UntilHostAsync(master, $"{Life.Kubectl} wait --for condition=Ready pods -l app=shop --timeout 10s", Limit / 4);
        Assert.Equal("b", await Lab.RunAsync(master, $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.a}}' | base64 -d"));
    }

    public async Task<string> SucceedsAsync(params string[] command)
    {
        var (code, output) = await User.RunAsync(command);
        Assert.True(code == 0, output);
        return output;
    }

    private Task<string[]> OnAllAsync(string script) => Task.WhenAll(Lab.Hosts.Take(nodes).Select(h => Lab.RunAsync(h.Name, script)));
}
