using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A cluster without hardening, as the command line of version 1.2 made it.</summary>
[Slow]
public sealed class PlainSecretsTests
{
    [Fact]
    public async Task Harden_ClusterWithPlainSecrets_EncryptsThemAndEndsTheNote()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        string[] login = ["--pk", await LabPackage.MakeAsync("hosts", "key"), "--accept-new-host-keys", "--yes"];
        string[] init = ["init", "--master", scenario.Lab.Hosts[0].Address, "--pkg-url", await RealPackage.OfAsync("1.34"), .. login];
        await new Doctor(scenario, api, Guid.Empty).SucceedsAsync([.. init, "--hardening", "none"]);
        var user = new Doctor(scenario, api, Assert.Single(await scenario.Backend.Clusters.ListAsync(CancellationToken.None)).Id);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic word --from-literal=word=made-up");
        Assert.False(await scenario.Lab.TryAsync("h1", "grep -rqa k8s:enc: /var/lib/etcd"));
        await user.HasAsync("Secrets are stored in plain text", "Harden");
        Assert.Contains("clusterpanel harden", await user.SucceedsAsync("doctor"), StringComparison.Ordinal);

        await user.SucceedsAsync("harden", "--yes");

        await scenario.Lab.RunAsync("h1", $"grep -rqa k8s:enc: /var/lib/etcd && {Life.Kubectl} get secret word");
        Assert.DoesNotContain("plain text", (await user.RunAsync("doctor")).Output, StringComparison.Ordinal);
    }
}
