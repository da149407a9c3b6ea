using ClusterPanel.Web.Commands;

namespace ClusterPanel.Web.Tests.Commands;

public sealed class CommandLineTests : IDisposable
{
    private const string Setting = "--Panel:DataDirectory=/srv/clusterpanel";

    private readonly string _folder = Directory.CreateTempSubdirectory("clusterpanel-commands-").FullName;
    private readonly List<PanelCommand> _commands = [];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("")]
    [InlineData("--Panel:Listen=http://localhost:8080")]
    [InlineData("--Panel:Listen", "http://localhost:8080")]
    [InlineData("urls=http://localhost:8080")]
    public void NameOf_CommandLineOfAPanel_IsNoCommand(params string[] args) => Assert.Null(CommandLine.NameOf(args));

    [Fact]
    public async Task Run_Version_PrintsOnlyThat() => Assert.Equal((0, $"{PanelVersion.Current}\n"), await RunAsync("--version", Setting));

    [Theory]
    [InlineData("setup-code", "")]
    [InlineData("backup", "/backup/clusterpanel.db")]
    [InlineData("backup", "@daily")]
    [InlineData("backup", "backup")]
    [InlineData("restore", "package")]
    [InlineData("restore", "-")]
    [InlineData("listen", "192.0.2.5:443")]
    [InlineData("listen", "[::]")]
    [InlineData("rotate-master-key", "")]
    [InlineData("rotate-master-key", "--prepare")]
    public async Task Run_Command_HasItsArgumentAndTheSettings(string name, string argument)
    {
        await RunAsync(argument.Length > 0 ? [name, Setting, argument] : [name, Setting]);

        var command = Assert.Single(_commands);
        Assert.Equal((name, argument), (command.Name, command.Argument));
        Assert.Equal([Setting], command.Settings);
        Assert.Contains(name, (await RunAsync("--help")).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'backupp'", "backupp")]
    [InlineData("argument 'FILE' missing", "backup")]
    [InlineData("argument 'FILE' missing", "restore", Setting)]
    [InlineData("argument 'ADDRESS' missing", "listen")]
    [InlineData("'--force'", "restore", "--force", "/backup/clusterpanel.db")]
    [InlineData("'--force'", "backup", "--force")]
    [InlineData("'/backup/2'", "backup", "/backup/1", "/backup/2")]
    [InlineData("'now'", "setup-code", "now")]
    [InlineData("'--prepar'", "rotate-master-key", "--prepar")]
    [InlineData("'prepare'", "rotate-master-key", "prepare")]
    [InlineData("'--Panel:DataDirectory'", "rotate-master-key", "--Panel:DataDirectory")]
    [InlineData("--version takes no command", "--version", "rotate-master-key")]
    [InlineData("--version 1.34", "package", "build")]
    [InlineData("Leave out --arch", "package", "build", "--from", "/dev/null", "--arch", "arm64")]
    public async Task Run_UnknownCommand_IsRefusedAndNamed(string named, params string[] args)
    {
        var refused = await Assert.ThrowsAsync<WrongSettingException>(() => RunAsync(args));

        Assert.Contains(named, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--image=Bad:1", "--image: \"Bad:1\"")]
    [InlineData("--ca=/dev/null", "--ca: ")]
    [InlineData("--auth-file=/dev/null", "--auth-file: ")]
    [InlineData("--mirror=japan", "--mirror: ")]
    [InlineData("--list", "Kubernetes 1.34 is not at file:")]
    public async Task Run_BuildCannotStart_SaysWhyInOneLine(string option, string reason)
    {
        var (code, text) = await RunAsync(
            "package",
            "build",
            "--version=1.34",
            $"--cache={_folder}",
            $"--mirror=files={_folder}",
            $"--mirror=images={_folder}",
            option
        );

        Assert.Equal(1, code);
        Assert.Matches($"^package build stopped: {reason}.*\n$", text);
    }

    [Theory]
    [InlineData("backup", "--yes", "a.db")]
    [InlineData("restore", "a.db", "-y")]
    public async Task Run_YesBesideTheArgument_IsNotTheArgument(params string[] args)
    {
        await RunAsync(args);

        Assert.Equal("a.db", Assert.Single(_commands).Argument);
    }

    [Fact]
    public async Task Commands_All_AreKnownToTheScriptOfAnInstalledPanel()
    {
        var script = await File.ReadAllLinesAsync(Path.Combine(SourceTree.Root(), "build/package/clusterpanel"), CancellationToken.None);
        var known = script.SelectMany(line => line.Split(')')[0].Split('|', StringSplitOptions.TrimEntries));

        var commands = (await RunAsync("completion", "--line", "clusterpanel ")).Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Contains("init", commands);
        Assert.Empty(commands.Except(known));
    }

    private async Task<(int Code, string Text)> RunAsync(params string[] args)
    {
        await using var text = new StringWriter();
        var code = await CommandLine.RunAsync(
            args,
            Record,
            settings => new(settings, _ => new(_folder, IsUsed: false, IsPostgres: false), (_, _) => throw new NotSupportedException()),
            new FakePackageReader(() => throw new NotSupportedException()),
            text,
            text
        );
        return (code, text.ToString());

        Task<int> Record(PanelCommand command)
        {
            _commands.Add(command);
            return Task.FromResult(0);
        }
    }
}
