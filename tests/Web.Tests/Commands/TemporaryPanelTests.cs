using System.Diagnostics;
using System.Text.RegularExpressions;
using ClusterPanel.Web.Commands;
using ClusterPanel.Web.Hosting;
using Microsoft.Data.Sqlite;

namespace ClusterPanel.Web.Tests.Commands;

/// <summary>The program itself, for a user who has no panel. <c>tests/package/one-file</c> does the same with hosts.</summary>
public sealed class TemporaryPanelTests : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("clusterpanel-home-").FullName;

    public TemporaryPanelTests() => Assert.SkipWhen(File.Exists(InstalledSettings.SettingsFile), "a panel is installed on this machine");

    private string Data => Path.Combine(_home, ".local/share/clusterpanel");

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Theory]
    [InlineData("get clusters", "no data of one in .*init or apply")]
    [InlineData("join --node 127.0.0.2", "no data of one in")]
    [InlineData("init --master 127.0.0.2 --detach", "--detach: No panel runs here")]
    [InlineData("init --node 127.0.0.2", "Name at least one master")]
    [InlineData("apply -f missing.yaml", "--file: ")]
    [InlineData("init --master 127.0.0.2 --Database:ConnectionString=Host=localhost", "finds no running panel")]
    public async Task Command_NothingToCreate_ExitsWith2AndMakesNoDirectory(string line, string reason)
    {
        var (code, _, error) = await RunAsync(line);

        Assert.Matches(reason, error);
        Assert.Equal(2, code);
        Assert.False(Directory.Exists(Data));
    }

    [Fact]
    public async Task Commands_TwoAtOnceAndALaterOne_ShareTheDataDirectory()
    {
        var first = await Task.WhenAll(RunAsync("backups new-key --yes"), RunAsync("backups new-key --yes"));
        var later = await RunAsync("get clusters -o json --Panel:Listen=0.0.0.0");

        Assert.All([.. first, later], run =>
        {
            Assert.Matches($"^No panel runs here.* {Data}.\nHealth, schedules and notifications need a running panel: .*\n$", run.Error);
            Assert.Equal(0, run.Code);
        });
        Assert.Equal("[]\n", later.Output);
        Assert.False(File.Exists(Path.Combine(Data, "panel-certificate.pem")), "it has listened at the address of the settings");
    }

    [Fact]
    public async Task Command_DatabaseIsDeleted_NamesTheRestoreThatBringsItBack()
    {
        var key = (await RunAsync("backups new-key --yes")).Output.Trim();
        var database = Path.Combine(Data, "clusterpanel.db");
        await using (var connection = new SqliteConnection($"Data Source={database};Pooling=false"))
        {
            await connection.OpenAsync(Xunit.TestContext.Current.CancellationToken);
            await using var makeDue = new SqliteCommand("UPDATE BackupSchedules SET DueAt = 1", connection);
            await makeDue.ExecuteNonQueryAsync(Xunit.TestContext.Current.CancellationToken);
        }

        // A command that may change something ends with the backup that is due.
        await RunAsync("join --node 127.0.0.2");
        Array.ForEach(Directory.GetFiles(Data, "clusterpanel.db*"), File.Delete);
        var advice = Regex.Match((await RunAsync("get clusters")).Error, "The database is empty.*\n.* run: clusterpanel (restore .*)");

        Assert.True(advice.Success);
        Assert.EndsWith($" {key}\n", (await RunAsync("recovery-keys")).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await RunAsync(advice.Groups[1].Value)).Code);
        Assert.DoesNotContain("The database is empty", (await RunAsync("get clusters")).Error, StringComparison.Ordinal);
    }

    private async Task<(int Code, string Output, string Error)> RunAsync(string line)
    {
        var stop = Xunit.TestContext.Current.CancellationToken;
        var start = new ProcessStartInfo("dotnet", [typeof(CommandLine).Assembly.Location, .. line.Split(' ')])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["HOME"] = _home,
                ["XDG_CONFIG_HOME"] = null,
                ["XDG_DATA_HOME"] = null,
                ["CLUSTERPANEL_URL"] = null,
            },
        };
        using var process = Process.Start(start)!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(stop), process.StandardError.ReadToEndAsync(stop));
        await process.WaitForExitAsync(stop);
        return (process.ExitCode, await output, await error);
    }
}
