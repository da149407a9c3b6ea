using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>One worker cannot rewrite the record, and an older record does not overwrite the passwords of nodes.</summary>
[Slow]
public sealed class OddNodeTests
{
    private const string Loaded = "/var/lib/clusterpanel/images/loaded";
    private const string Gateway = "/etc/clusterpanel/gateway-ip.conf";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(12);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Record_WorkerIsEditedAndTheDatabaseIsRestored_KeepsAddressImageAndPasswords()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var lab = scenario.Lab;
        var package = Path.Combine(scenario.DataDirectory, "kube-with-gateway.tar.gz");
        await using (var upstream = await LabUpstream.WithGatewayAsync(await RealPackage.OfAsync("1.34")))
        {
            File.Move(await upstream.BuildWithGatewayAsync(), package);
        }

        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, package);
        var (address, other) = (new SharedAddress(lab, 160).Address, new SharedAddress(lab, 161).Address);
        request.Settings = WithPassword(request.Settings, "first") with { GatewayIp = address };
        request.AddOns = ["traefik"];
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var doctor = new Doctor(scenario, api, id);
        await LoadImageAsync(scenario, doctor);
        var recorded = await RecordAsync();

        await lab.RunAsync("h2", $"sed -i 's/^ADDRESS=.*/ADDRESS={other}/' {Gateway} && sed -i 's/^[0-9a-f]*/aaaa/' {Loaded}");
        await lab.RunAsync("h2", "sed -i 's/auth = \".*/auth = \"b3RoZXI=\"/' /etc/containerd/config.toml");
        var ofHonest = (await scenario.Backend.Changes.PreviewAsync(new RepairNodes(id, [hosts[2].Id]), None)).Plan.Spec;
        Assert.Equal((address, recorded.Images![0]), (ofHonest.GatewayIp, ofHonest.Images!.Single()));
        await doctor.HasAsync("differs from h2.*shop.*gateway IP.*registry settings", "Repair");
        await doctor.HealsAsync();
        await lab.RunAsync("h2", $"grep -qx ADDRESS={address} {Gateway} && grep -q ^{recorded.Images[0].Piece} {Loaded}");
        await doctor.IsHealthyAsync();

        var database = Path.Combine(scenario.DataDirectory, "older.backup");
        await SqliteBackup.TakeAsync(Path.Combine(scenario.DataDirectory, "clusterpanel.db"), database);
        await scenario.DoAsync(new ChangeSettings(id, WithPassword(recorded, "second")), Limit);
        await scenario.RestorePanelAsync(database);
        await lab.RunAsync("h1", "echo '# by the owner' >> /etc/containerd/config.toml");

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => scenario.StartAsync(new RebuildNode(id, hosts[2].Id, new())));
        Assert.Equal(["older-registries", "older-proxy"], refusal.Risks.Select(r => r.Name));
        await scenario.DoAsync(new ChangeSettings(id, recorded with { WorkloadsOnMasters = true }), Limit);
        await scenario.DoAsync(new RepairNodes(id, [hosts[2].Id]), Limit);
        var login = Convert.ToBase64String("me:second"u8);
        var hasSecond = $"grep -q {login} /etc/containerd/config.toml && grep -q me:second@ /etc/systemd/system/containerd.service.d/*.env";
        await Task.WhenAll(lab.Hosts.Select(h => lab.RunAsync(h.Name, hasSecond)));

        await scenario.DoAsync(new ChangeSettings(id, WithPassword(await RecordAsync(), "second")), Limit);
        await scenario.Backend.Changes.PreviewAsync(new RebuildNode(id, hosts[2].Id, new()), None);

        async Task<ClusterSpec> RecordAsync() => (await scenario.Backend.ClusterStore.FindAsync(id, None))!.Spec;
    }

    // Nothing is pulled, so neither server exists.
    private static ClusterSettings WithPassword(ClusterSettings settings, string password) =>
        settings with
        {
            Registries = [new("127.0.0.1:5000") { User = "me", Password = ClusterSecret.Of(Encoding.UTF8.GetBytes(password)) }],
            ImageProxy = new("http://127.0.0.1:3128") { User = "me", Password = ClusterSecret.Of(Encoding.UTF8.GetBytes(password)) },
        };

    private static async Task LoadImageAsync(Scenario scenario, Doctor doctor)
    {
        await doctor.SucceedsAsync("images", "upload", await SequenceRequests.ExportAsync(scenario));
        await scenario.DoAsync(new ChangeImages(doctor.Id, [SequenceRequests.Image], []), Limit);
    }
}
