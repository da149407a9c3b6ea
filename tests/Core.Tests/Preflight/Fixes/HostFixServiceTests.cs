using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class HostFixServiceTests : IDisposable
{
    private const string Offered = "chattr -i /etc/hosts";

    private readonly FakeSessions _sessions = new();
    private readonly FakeAudit _audit = new();
    private readonly Sandbox _box = new();
    private readonly HostFixService _service;

    public HostFixServiceTests()
    {
        var host = Samples.Host(1);
        host.Facts = Samples.Facts(1) with { ImmutablePaths = ["/etc/hosts"] };
        _service = new HostFixService(new FakeAccess(), new FakeHostStore(host), new FakeClusterStore(), _sessions, _audit);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    // The sandbox replaces the folder in scripts, and not in their input.
    private HostFix Fix => new("echo new > /etc/name", $"echo old > {_box.Folder.Path}/etc/name");

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task FixAsync_Host_RunsTheShownCommandAndIsAudited()
    {
        await _service.FixAsync(Samples.HostId(1), "files", Offered, null, Stop);

        var (_, command) = Assert.Single(_sessions.Ran);
        Assert.EndsWith(Offered, command.Script, StringComparison.Ordinal);
        Assert.Equal("chattr +i /etc/hosts\n", Encoding.UTF8.GetString(command.Input.Span));
        Assert.Equal([AuditEntry.AskedFor, AuditEntry.Done], _audit.Entries.Select(e => e.Result));
        Assert.Equal(
            ("host.fix", "host h1, Files", Offered),
            (_audit.Entries[1].Action, _audit.Entries[1].Target, _audit.Entries[1].After)
        );
    }

    [Fact]
    public async Task FixAsync_CommandFails_SaysWhyAndIsAudited()
    {
        _sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Result(1, "", "chattr: not permitted\n"));

        var e = await Assert.ThrowsAsync<CommandFailedException>(() => _service.FixAsync(Samples.HostId(1), "files", Offered, null, Stop));

        Assert.Contains("chattr: not permitted", e.Message, StringComparison.Ordinal);
        Assert.StartsWith(AuditEntry.NotDone, _audit.Entries[^1].Result, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("files", "reboot")]
    [InlineData("files", Offered + "; reboot")]
    [InlineData("files", "chattr -i /etc/fstab")]
    [InlineData("hostname", Offered)]
    public async Task FixAsync_CommandThatTheCheckDoesNotOffer_IsRefusedBeforeAnythingHappens(string check, string command)
    {
        await Assert.ThrowsAsync<ConflictException>(() => _service.FixAsync(Samples.HostId(1), check, command, null, Stop));

        Assert.Empty(_sessions.Ran);
        Assert.Empty(_audit.Entries);
    }

    // Hosts that earlier versions have fixed keep files with these names.
    [Theory]
    [InlineData("Files", "files")]
    [InlineData("Hostname", "hostname")]
    [InlineData("Pod traffic", "pod-traffic")]
    [InlineData("Runtime", "runtime")]
    [InlineData("Tools", "tools")]
    [InlineData("Load balancer", "load-balancer")]
    public async Task UndoAsync_TitleAndFileOfAnEarlierVersion_RunsTheFile(string title, string file)
    {
        _box.Folder.Write("etc/name", "new\n");
        _box.Folder.Write($"var/lib/clusterpanel/fixes/{file}", Fix.Undo);

        await _service.UndoAsync(Samples.HostId(1), EarlierCheckNames.KeyOf(title, PreflightChecks.All), Stop);

        Assert.Equal((0, ""), await RunAsync(Assert.Single(_sessions.Ran).Command));
        Assert.Equal("old\n", _box.Folder.Read("etc/name"));
    }

    // Its name would become that of a file on the host.
    [Fact]
    public async Task UndoAsync_UnknownCheck_IsRefused()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _service.UndoAsync(Samples.HostId(1), "../lease", Stop));

        Assert.Equal("check", Assert.Single(e.Errors).Field);
        Assert.Empty(_sessions.Ran);
    }

    [Fact]
    public async Task Scripts_FixTwiceAndUndo_LeaveTheHostAsItWas()
    {
        _box.Folder.Write("etc/name", "first\n");
        var first = new HostFix("echo second > /etc/name", $"echo first > {_box.Folder.Path}/etc/name");
        var second = new HostFix("echo third > /etc/name", $"echo second > {_box.Folder.Path}/etc/name");

        Assert.Equal((0, ""), await RunAsync(HostFixService.FixCommand(new FilesCheck(), first)));
        Assert.Equal((0, ""), await RunAsync(HostFixService.FixCommand(new FilesCheck(), second)));
        Assert.Equal("third\n", _box.Folder.Read("etc/name"));
        Assert.Equal((0, ""), await RunAsync(HostFixService.UndoCommand(new FilesCheck())));

        Assert.Equal("first\n", _box.Folder.Read("etc/name"));
        Assert.False(Directory.Exists(_box.Folder["var/lib/clusterpanel"]));
    }

    [Fact]
    public async Task Scripts_HostBelongsToACluster_ChangeNothing()
    {
        _box.Folder.Write("var/lib/clusterpanel/lease", "panel cluster 7 writer\n");

        Assert.Equal((1, "this host belongs to a cluster\n"), await RunAsync(HostFixService.FixCommand(new FilesCheck(), Fix)));

        Assert.False(File.Exists(_box.Folder["etc/name"]));
    }

    private async Task<(int, string)> RunAsync(HostCommand command)
    {
        var result = await _box.RunAsync(command.Script, Encoding.UTF8.GetString(command.Input.Span));
        return (result.ExitCode, result.Error);
    }
}
