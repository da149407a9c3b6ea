using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class WriteMasterFilesTests
{
    [Theory]
    [InlineData("right", true, true, null)]
    [InlineData("missing", false, false, "")]
    [InlineData("foreign", false, true, null)]
    [InlineData("foreign", true, true, "/var/lib/clusterpanel/settings/files")]
    [InlineData("outdated", true, false, "/var/lib/clusterpanel/settings/files")]
    public void Run_InAChange_WritesMissingFilesAndStagesChangedOnes(string state, bool changed, bool inUse, string? folder)
    {
        var bench = Bench(state, changed, inUse);

        bench.Run();

        Assert.Equal("h1 unstage", bench.Did[0]);
        Assert.Equal(folder is null ? null : $"{Hash("new")} /srv/a {folder}\nnew", bench.Inputs.GetValueOrDefault("write"));
    }

    [Fact]
    public void Run_AnotherFileHasThePath_FailsWithoutReplacingIt()
    {
        var bench = Bench("foreign", changed: true, inUse: false);

        Assert.Contains(FileStepMessages.MasterFileForeign("/srv/a").English, bench.RunFails().Message, StringComparison.Ordinal);
        Assert.DoesNotContain("h1 write", bench.Did);
    }

    [Fact]
    public async Task Scripts_FromWritingToCleaning_KnowThePanelsFiles()
    {
        using var box = new Sandbox();
        box.Folder.Program("sync", ":");
        var (path, owners) = (box.Folder["srv/own/a"], box.Folder.Write("srv/b", "old"));

        Assert.Equal(1, (await WriteAsync(path, "ne")).ExitCode);
        Assert.Equal("missing\n", await StateAsync(path, "new"));
        await WriteAsync(path, "new");
        Assert.Equal("right\n", await StateAsync(path, "new"));
        Assert.Equal("outdated\n", await StateAsync(path, "newer"));
        Assert.Equal("600\n", (await box.RunAsync($"stat -c %a {path}")).Output);

        await WriteAsync($"{owners} {box.Folder["staged"]}", "new");
        Assert.Equal("new", box.Folder.Read("staged" + owners));
        Assert.Equal("foreign\n", await StateAsync(owners, "new"));

        await box.RunAsync(ShellScript.Text("remove-setting-files"));
        Assert.Equal([owners], Directory.GetFileSystemEntries(box.Folder["srv"]));

        Task<ToolResult> WriteAsync(string to, string sent) =>
            box.RunPlannedAsync("master-files", "h1", "write", $"{Hash("new")} {to}\n{sent}");

        async Task<string> StateAsync(string of, string wanted) =>
            (await box.RunPlannedAsync("master-files", "h1", "state", $"{Hash(wanted)} {of}\n")).Output;
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static StepBench Bench(string state, bool changed, bool inUse)
    {
        var bench = new StepBench("master-files", "h1", s => s with { Files = [new("/srv/a", new("id"))] });
        bench.Clusters.Secrets["id"] = [.. "new"u8];
        return bench
            .With(new WriteMasterFiles(), new FileDelivery(changed ? ["/srv/a"] : [], inUse ? ["/srv/a"] : [], Stages: true))
            .On("h1", "state", state);
    }
}
