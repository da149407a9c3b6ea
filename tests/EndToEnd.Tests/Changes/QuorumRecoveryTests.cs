using System.Net;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The power fails while clients write, and two of three masters return without their disks.</summary>
[Slow]
public sealed class QuorumRecoveryTests
{
    private const string Acknowledged = "/root/acknowledged";
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Recover_TwoOfThreeDisksAreDestroyed_KeepsEveryAcknowledgedWrite()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(4);
        var (lab, limit) = (scenario.Lab, TimeSpan.FromMinutes(20));
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var created = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, await RealPackage.AnyAsync()));
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, limit);
        var cluster = $"api/v1/clusters/{created.ClusterId}";
        var early = await api.PostAsync($"{cluster}/etcd/recover?dryRun=true", JsonContent.Create(new { }), None);

        const string Written = """apiVersion: v1\nkind: ConfigMap\nmetadata: {name: write-%s}\n""";
        await lab.RunAsync(
            "h1",
            $$"""
            cat > /root/write <<'END'
            i=0
            while :; do
              i=$((i + 1))
              printf '{{Written}}' "$i" | {{Life.Kubectl}} apply -f - && echo "write-$i" >> {{Acknowledged}}
            done
            END
            systemd-run -q sh /root/write
            """
        );
        await scenario.UntilHostAsync("h1", $"[ \"$(wc -l < {Acknowledged})\" -ge 30 ]", limit);
        await Task.WhenAll(lab.DoAsync("kill", "h1"), lab.DoAsync("kill", "h2"), lab.DoAsync("kill", "h3"));
        await lab.DoAsync("wipe", "h2");
        await lab.DoAsync("wipe", "h3");
        await lab.DoAsync("start", "h1");
        await Poll.UntilAsync(
            async () =>
                (await api.GetFromJsonAsync<JsonElement>($"{cluster}/etcd", None)).GetProperty("recoverableFrom").GetString() == "h1",
            "the panel to offer the recovery",
            TimeSpan.FromMinutes(5)
        );
        var plan = await SendAsync(api, $"{cluster}/etcd/recover?dryRun=true", new { });
        var started = await SendAsync(
            api,
            $"{cluster}/etcd/recover",
            new { planHash = plan.GetProperty("hash").GetString(), name = created.ClusterName }
        );
        var recovery = (await scenario.Backend.Journal.FindAsync(started.GetProperty("id").GetGuid(), None))!;
        await scenario.EndsAsync(recovery, DeploymentStatus.Succeeded, limit);

        var acknowledged = Lines(await lab.RunAsync("h1", $"cat {Acknowledged}"));
        var kept = Lines(await lab.RunAsync("h1", $"{Life.Kubectl} get configmaps -o name")).Select(n => n.Split('/')[^1]);
        Assert.Equal(HttpStatusCode.Conflict, early.StatusCode);
        Assert.Empty(acknowledged.Except(kept));
        Assert.Single(Lines(await lab.RunAsync("h1", $"{LabHosts.Etcdctl} member list")));
        Assert.Single(Lines(await lab.RunAsync("h1", $"{LabHosts.Etcdctl} get /clusterpanel/restored --keys-only")));
        Assert.Contains(await scenario.LogAsync(recovery), l =>
            l.Text.StartsWith("The previous data is kept in /var/lib/etcd/before-recovery-", StringComparison.Ordinal)
        );
        var spec = (await scenario.Backend.Clusters.FindAsync(created.ClusterId, None))!.Spec;
        Assert.Equal(["h1", "h4"], spec.Members.Select(m => m.HostName));
        Assert.Equal(["h2", "h3"], spec.NotCleaned.Select(m => m.HostName));
    }

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static async Task<JsonElement> SendAsync(HttpClient api, string path, object body)
    {
        using var answer = await api.PostAsJsonAsync(path, body, None);
        var text = await answer.Content.ReadAsStringAsync(None);
        Assert.True(answer.IsSuccessStatusCode, $"{path} answers {answer.StatusCode}: {text}");
        return JsonElement.Parse(text);
    }
}
