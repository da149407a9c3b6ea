using System.Collections.Concurrent;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Tests.Runtime;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PreflightServiceTests
{
    private readonly FakeSessions _sessions = new()
    {
        Respond = (host, _, _) => Task.FromResult(FakeSessions.Ok($"hostname {host.Name}\nmachine x86_64\nend ok\n")),
    };
    private readonly FakePackageStore _packages = new(Samples.Package());
    private readonly PreflightService _service;
    private readonly ClusterRequest _request = new()
    {
        Name = "blue",
        PackageId = Samples.PackageId,
        MasterHostIds = [Samples.HostId(1)],
        WorkerHostIds = [Samples.HostId(2), Samples.HostId(3)],
    };

    public PreflightServiceTests() =>
        _service = new PreflightService(
            new FakeAccess(),
            new HostService(
                new FakeAccess(),
                new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)),
                new FakeCredentialStore(Samples.CredentialId),
                _sessions,
                new FakeTryLimits(),
                new FakeTimeProvider(Samples.Now)
            ),
            _sessions,
            _packages
        );

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RunAsync_SelectedHosts_AreRefreshedAndCheckedByRole()
    {
        var report = await _service.RunAsync(_request, null, Stop);

        Assert.Equal(["h1", "h2", "h3"], report.Rows.Select(r => r.HostName));
        Assert.Equal(3, _sessions.Ran.Count(r => r.Command.Summary == HostFactsScript.Command.Summary));
        Assert.All(report.Rows, r => Assert.Equal(PreflightChecks.All, r.Findings.Select(f => f.Check)));
        Assert.Equal([Verdict.Ok, Verdict.Failed, Verdict.Failed], report.Rows.Select(r => r["load-balancer"].Verdict));
        Assert.False(report.Passed);
    }

    // The part for the network contains the name of the node, and first runs with that of the inventory.
    [Theory]
    [InlineData("", 1)]
    [InlineData("-renamed", 2)]
    public async Task RunAsync_HostWithItsNameOrAnother_NeedsOneCommandOrTwo(string suffix, int commands)
    {
        _sessions.Respond = (host, _, _) =>
            Task.FromResult(FakeSessions.Ok($"hostname {host.Name}{suffix}\naddress eth0 {host.Address}\nnameserver 10.0.0.2\nend ok\n"));

        var report = await _service.RunAsync(_request, null, Stop);

        Assert.Equal(commands, _sessions.Ran.Count(r => r.Host == "h2"));
        Assert.All(report.Readings, r => Assert.Equal(["10.0.0.2"], r.Network.Nameservers));
    }

    [Fact]
    public async Task RunAsync_KubeadmConfigurationMountsFiles_LooksForThemOnMasters()
    {
        const string Path = "/etc/kubernetes/audit.yaml";
        _request.Settings = _request.Settings with
        {
            KubeadmConfiguration =
                "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\napiServer:\n  extraVolumes:\n"
                + $"    - {{name: audit, hostPath: {Path}, mountPath: {Path}, pathType: File}}\n",
        };
        var respond = _sessions.Respond;
        _sessions.Respond = (host, command, stop) =>
            command.Script.Contains(Path, StringComparison.Ordinal)
                ? Task.FromResult(FakeSessions.Ok(Path + "\n"))
                : respond(host, command, stop);

        var report = await _service.RunAsync(_request, null, Stop);

        Assert.Equal([Verdict.Failed, Verdict.Ok, Verdict.Ok], report.Rows.Select(r => r["files"].Verdict));
    }

    [Fact]
    public async Task RunAsync_MistakeInTheKubeadmConfiguration_IsRefusedBeforeAHostIsRead()
    {
        _request.Settings = _request.Settings with { KubeadmConfiguration = "kind: Deployment" };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.RunAsync(_request, null, Stop));

        Assert.Equal("kubeadmConfiguration", Assert.Single(e.Errors).Field);
        Assert.Empty(_sessions.Ran);
    }

    [Fact]
    public async Task RunAsync_HostUnreachable_HasARowThatSaysSo()
    {
        _sessions.OnOpen = host =>
        {
            if (host.Name == "h2")
            {
                throw new HostUnreachableException("h2", "h2 does not respond at 10.0.0.12:22.");
            }
        };

        var report = await _service.RunAsync(_request, null, Stop);

        var row = report.Rows.Single(r => r.HostName == "h2");
        Assert.Equal(
            (Verdict.Failed, "unreachable", "h2 does not respond at 10.0.0.12:22."),
            (row.Findings[0].Verdict, row.Findings[0].Measured, row.Findings[0].Fix)
        );
        Assert.All(row.Findings.Skip(1), r => Assert.Equal(("not checked", false), (r.Measured, r.IsChecked)));
        Assert.Equal(Verdict.Ok, report.Rows[0].Findings[0].Verdict);
    }

    [Fact]
    public async Task RunAsync_SeveralHostsAreUnreachable_ShareAnIssue()
    {
        _sessions.OnOpen = host =>
            throw new HostUnreachableException(host.Name, $"{host.Name} does not respond at {host.Endpoint}. Is it on?");

        var report = await _service.RunAsync(_request, null, Stop);

        var issue = Assert.Single(PreflightIssue.Of(report.Rows));
        Assert.Equal(["h1", "h2", "h3"], issue.Rows.Select(r => r.HostName));
        Assert.Equal("h1 does not respond at 10.0.0.11. Is it on?", issue.Fix);
    }

    [Fact]
    public async Task RunAsync_EachHost_IsReportedAfterItsChecks()
    {
        var rows = new ConcurrentBag<PreflightRow>();

        var report = await _service.RunAsync(_request, rows.Add, Stop);

        Assert.Equal(
            report.Rows.OrderBy(r => r.HostName).SelectMany(r => r.Findings),
            rows.OrderBy(r => r.HostName).SelectMany(r => r.Findings)
        );
    }

    // The inventory still has the names that the hosts had before.
    [Fact]
    public async Task RunAsync_HostsAreCompared_WithTheFactsThatWereJustRead()
    {
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok("hostname clone\nend ok\n"));

        var report = await _service.RunAsync(_request, null, Stop);

        Assert.All(report.Rows, r => Assert.Equal((Verdict.Failed, "clone"), (r["hostname"].Verdict, r["hostname"].Measured)));
    }

    [Fact]
    public async Task RunAsync_ChecksWithALimit_SayItByRole()
    {
        var report = await _service.RunAsync(_request, null, Stop);

        Assert.Equal(["2 CPUs", null, null], report.Rows.Select(r => r["cpu"].Limit));
    }

    [Fact]
    public async Task RunAsync_EtcdsDisk_IsMeasuredOnMasters()
    {
        var respond = _sessions.Respond;
        _sessions.Respond = (host, command, stop) =>
            command == EtcdDiskScript.For(null) ? Task.FromResult(FakeSessions.Ok("sync 0.025\nend ok\n")) : respond(host, command, stop);

        var report = await _service.RunAsync(_request, null, Stop);

        Assert.Equal(["25.0 ms", "not needed", "not needed"], report.Rows.Select(r => r["etcd-disk"].Measured));
        Assert.Equal(Verdict.Warning, report.Rows[0]["etcd-disk"].Verdict);
    }

    [Fact]
    public async Task CheckAgainAsync_OneHost_ReadsOnlyThisOneAndComparesAll()
    {
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok("hostname clone\nend ok\n"));
        var earlier = await _service.RunAsync(_request, null, Stop);
        _sessions.Ran.Clear();
        _sessions.Respond = (host, _, _) => Task.FromResult(FakeSessions.Ok($"hostname {host.Name}\nend ok\n"));
        var again = new ConcurrentBag<string>();

        var report = await _service.CheckAgainAsync(_request, earlier, [Samples.HostId(2)], row => again.Add(row.HostName), Stop);

        Assert.Equal(["h2"], again);
        Assert.All(_sessions.Ran, r => Assert.Equal("h2", r.Host));
        Assert.Equal(["h1", "h2", "h3"], report.Rows.Select(r => r.HostName));
        Assert.Equal([Verdict.Failed, Verdict.Ok, Verdict.Failed], report.Rows.Select(r => r["hostname"].Verdict));
    }

    [Fact]
    public async Task RunAsync_HostIsSlow_OthersAreReportedFirst()
    {
        var gate = new TaskCompletionSource<CommandResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        var respond = _sessions.Respond;
        _sessions.Respond = (host, command, stop) => host.Name == "h1" ? gate.Task : respond(host, command, stop);
        var early = new ConcurrentBag<string>();

        var running = _service.RunAsync(_request, row => early.Add(row.HostName), Stop);
        Assert.Equal(["h2", "h3"], early.Order());
        Assert.False(running.IsCompleted);
        gate.SetResult(FakeSessions.Ok("hostname h1\nend ok\n"));

        Assert.Equal(3, (await running).Rows.Count);
    }

    [Fact]
    public async Task RunAsync_NoPackage_NamesTheField()
    {
        _packages.Packages.Clear();

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.RunAsync(_request, null, Stop));

        Assert.Equal("package", Assert.Single(e.Errors).Field);
        Assert.Empty(_sessions.Ran);
    }

    [Fact]
    public async Task RunAsync_RegistryConflictsWithAFileOfOneHost_FailsThatHost()
    {
        _request.Settings = _request.Settings with { Registries = [RegistrySamples.Hub] };
        var others = _sessions.Respond;
        _sessions.Respond = (host, command, stop) =>
            command.Summary == RegistryMessages.Compare
                ? Task.FromResult(FakeSessions.Ok(host.Name == "h2" ? "owned /a\n" : "differs\n"))
                : others(host, command, stop);

        var row = Assert.Single((await _service.RunAsync(_request, null, Stop)).Rows, r => r["runtime"].Blocks);

        Assert.Equal(("h2", RegistryMessages.OwnedByOthers("/a")), (row.HostName, row["runtime"].Fix));
    }

    [Fact]
    public async Task RunAsync_RegistryIsInvalid_ReachesNoHost()
    {
        _request.Settings = _request.Settings with { Registries = [RegistrySamples.Hub with { Host = "a b" }] };

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.RunAsync(_request, null, Stop));

        Assert.Equal("registries", Assert.Single(e.Errors).Field);
        Assert.Empty(_sessions.Ran);
    }

    [Theory]
    [InlineData(Verdict.Ok, true)]
    [InlineData(Verdict.Warning, true)]
    [InlineData(Verdict.Failed, false)]
    public void Passed_WorstResult_Decides(Verdict worst, bool expected)
    {
        var row = new PreflightRow(Guid.Empty, "h1", [new SwapCheck().Found("a"), new CpuCheck().Found("b") with { Verdict = worst }]);

        Assert.Equal(expected, new PreflightReport([row]).Passed);
    }
}
