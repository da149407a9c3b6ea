using System.Diagnostics;
using System.Text.Json.Nodes;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>An owner brings a pod network, a default StorageClass and many volumes to a cluster with the default add-ons.</summary>
[Slow]
public sealed class OwnStorageTests
{
    private const string Kubectl = Life.Kubectl;
    private const string DefaultClasses = $"{Kubectl} get storageclasses --no-headers | awk '/default/ {{ print $1 }}'";

    private const string OwnClass = """
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: own, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
        provisioner: kubernetes.io/no-provisioner
        """;

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task LocalPath_BesideTheOwnersNetworkAndClass_WaitsAndYields()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var upstream = await LabUpstream.WithAddOnsAsync(await RealPackage.OfAsync("1.34"));
        var package = await upstream.BuildByCommandAsync();
        await using var scenario = await Scenario.BeginAsync(1);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = new Doctor(scenario, api, Guid.Empty);

        var creation = await user.SucceedsAsync("init", "--master", lab.Hosts[0].Address, "--pkg-url", package, "--without-cni", "--yes");

        Assert.Contains("takes workloads: local-path", creation, StringComparison.Ordinal);
        user = new(scenario, api, (await scenario.Backend.Clusters.ListAsync(None)).Single().Id);
        var (_, findings) = await user.RunAsync("doctor");
        Assert.DoesNotContain("local-path", findings, StringComparison.Ordinal);

        await lab.ApplyAsync("h1", await File.ReadAllTextAsync(upstream.Option("pod-network"), None));
        await lab.RunAsync("h1", $"{Kubectl} -n local-path-storage rollout status deployment --timeout 100s");
        await user.IsHealthyAsync();
        Assert.Equal("local-path", (await lab.RunAsync("h1", DefaultClasses)).Trim());

        await lab.RunAsync("h1", $"{Kubectl} delete storageclass local-path");
        await lab.ApplyAsync("h1", OwnClass);
        await user.SucceedsAsync("add-ons", "local-path", "--yes");
        await lab.RunAsync("h1", $"{Kubectl} get storageclass local-path");
        Assert.Equal("own", (await lab.RunAsync("h1", DefaultClasses)).Trim());

        await ListVolumesAsync(scenario, api, user, 1, 5);
        await ListVolumesAsync(scenario, api, user, 6, 1000);
    }

    private static async Task ListVolumesAsync(Scenario scenario, HttpClient api, Doctor user, int first, int last)
    {
        await scenario.Lab.RunAsync("h1", MakeVolumes(first, last));
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        var watch = Stopwatch.StartNew();
        var volumes = await api.GetFromJsonAsync<JsonArray>($"api/v1/clusters/{user.Id}/volumes", None);
        Durations.Record($"{last} volumes: API", watch.Elapsed.TotalSeconds);
        Assert.Equal(last, volumes!.Count);
        Assert.NotNull(volumes[0]!["usedBytes"]);

        watch.Restart();
        var lines = await user.SucceedsAsync("get", "volumes");
        Durations.Record($"{last} volumes: command", watch.Elapsed.TotalSeconds);
        Assert.Contains($"/srv/volumes/{last} ", lines, StringComparison.Ordinal);

        await browser.Page.GotoAsync($"/clusters/{user.Id}");
        watch.Restart();
        await browser.OpenTabAsync("Nodes");
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Table, new() { Name = "Volumes on nodes" })).ToContainTextAsync("MiB");
        Durations.Record($"{last} volumes: page", watch.Elapsed.TotalSeconds);
        await browser.ShootAsync($"volumes-{last}", whole: true);
    }

    private static string MakeVolumes(int first, int last) =>
        $$"""
            for number in $(seq {{first}} {{last}}); do
              mkdir -p /srv/volumes/$number
              cat <<END
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: own-$number}
            spec:
              accessModes: [ReadWriteOnce]
              capacity: {storage: 1Gi}
              local: {path: /srv/volumes/$number}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [h1]}]
            END
            done | {{Kubectl}} create -f - > /dev/null
            """;
}
