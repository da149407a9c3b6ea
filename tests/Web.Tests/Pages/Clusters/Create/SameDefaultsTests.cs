using System.CommandLine;
using System.Text.Json;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Commands;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

/// <summary>The four ways in make the same cluster from the same few inputs.</summary>
public sealed class SameDefaultsTests : WebTestContext
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Spec_FromOnlyHostsAndVersion_IsTheSameHardenedOneInEveryWayIn(int workerCount)
    {
        var hosts = await AddUsableHostsAsync();
        var sample = Samples.Package();
        var package = new Core.Packages.OfflinePackage
        {
            FileName = sample.FileName,
            Path = sample.Path,
            Size = sample.Size,
            Sha256 = sample.Sha256,
            Manifest = sample.Manifest with { AddOns = [new("local-path", []), new("metrics-server", []), new("shop", [])] },
        };
        Packages.Packages.Add(package);
        var version = package.Manifest.Version.ToString();
        string[] masters = [hosts[0].Name];
        string[] workers = [.. hosts.Skip(1).Take(workerCount).Select(h => h.Name)];

        var wizard = new CreateClusterModel { Packages = [package], Request = { Name = "new" } };
        wizard.SetHosts(hosts);
        wizard.ChoosePackage(package.Id);
        wizard.Choose(hosts[0].Id, Core.Kubernetes.NodeRole.ControlPlane);
        hosts.Skip(1).Take(workerCount).ToList().ForEach(h => wizard.Choose(h.Id, Core.Kubernetes.NodeRole.Worker));

        var json = JsonSerializer.Serialize(
            new
            {
                name = "new",
                package = version,
                masters,
                workers,
            }
        );
        var body = JsonSerializer.Deserialize<ClustersApi.CreateCluster>(json, JsonSerializerOptions.Web)!;
        var api = await Services.GetRequiredService<ClusterResolver>().ResolveAsync(null, body, Token);

        Dictionary<string, object?> fields = new()
        {
            ["version"] = version,
            ["masters"] = Nodes(masters),
            ["workers"] = Nodes(workers),
        };
        var file = await ReadAsync(fields);
        await AddFlagsOfInitAsync(fields, version);
        var init = await ReadAsync(fields);

        var specs = new[] { wizard.Request, api, file, init }.Select(r => ClusterSpecBuilder.Build(r, hosts, package, [])).ToList();
        Assert.Single(specs.Select(spec => JsonSerializer.Serialize(spec)).Distinct());
        Assert.True(specs[0] is { Hardening.Level: HardeningLevel.Standard, EncryptsSecrets: true, AuditLog: not null });
        Assert.Equal(workerCount == 0, specs[0].WorkloadsOnMasters);
        Assert.Equal(["local-path", "metrics-server"], specs[0].AddOns!.Select(a => a.Name));

        static object Nodes(string[] names) => names.Select(host => new { host });
    }

    [Theory]
    [InlineData("""{"hardening": "None"}""", false)]
    [InlineData("""{"kubeadmConfiguration": "encryption-provider-config audit-policy-file"}""", true)]
    public void Settings_OwnersChoice_WinsOverTheDefaults(string json, bool isHardened)
    {
        var body = JsonSerializer.Deserialize<ClustersApi.CreateCluster>(json, PanelClient.Json)!;

        var settings = body.ApplyTo(ClusterDefaults.For(new(), Samples.Package()));

        Assert.Equal((isHardened, false, null), (settings.Hardening is not null, settings.EncryptsSecrets, settings.AuditLog));
    }

    private static async Task AddFlagsOfInitAsync(Dictionary<string, object?> fields, string version)
    {
        var flags = new Flags();
        var init = new InitFlags(flags);
        var command = new Command("init");
        init.Options.ToList().ForEach(command.Add);
        using var client = new PanelClient(() => new("http://localhost", "", null), Token);
        await init.AddToAsync(fields, new(client, command.Parse(["--version", version]), flags), []);
    }

    private async Task<ClusterRequest> ReadAsync(Dictionary<string, object?> fields)
    {
        var spec = fields.Where(f => f.Value is not null).ToDictionary();
        var text = JsonSerializer.Serialize(
            new
            {
                apiVersion = "clusterpanel/v1",
                kind = "Cluster",
                metadata = new { name = "new" },
                spec,
            }
        );
        return (await Services.GetRequiredService<ClusterFileService>().ReadDraftAsync(text, Token)).Request;
    }
}
