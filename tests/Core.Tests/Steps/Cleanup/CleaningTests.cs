using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the functions in the folder <c>Cases</c>, each on a master of its own that the planned commands clean.</summary>
public sealed partial class CleaningTests(CleaningTests.Master machine) : IClassFixture<CleaningTests.Master>
{
    private static readonly string Folder = PrivateMachine.Beside("Cases");

    public static TheoryData<string, string> Cases =>
        [
            .. from file in Directory.GetFiles(Folder)
            from name in CaseName().Matches(File.ReadAllText(file))
            select (Path.GetFileName(file), name.Value),
        ];

    public static MatrixTheoryData<string, int> Seeds => new(["dash", "bash"], Enumerable.Range(1, 6));

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Case_OnAPrivateMachine_Passes(string file, string name) => RunAsync("dash", file, name);

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task Clean_RandomTreesWithOddNamesLinksAndMounts_ChangesNothingOutside(string shell, int seed) =>
        RunAsync(shell, "random-trees.sh", $"clean_random_trees {seed}");

    private Task RunAsync(string shell, string file, string call) => machine.RunAsync(shell, $". /test/node.sh\n. /test/{file}\n{call}");

    private static IEnumerable<(string, string)> Scripts()
    {
        var commands =
            from stage in Samples.Stages()
            from host in stage.Hosts.Where(h => h.Member.HostName == "h1")
            from command in host.Commands
            select ($"{stage.Step}.{command.Key}", command.Kind == CommandKind.Read ? command.Script : Samples.Fence.Guard(command.Script));
        var (first, facts) = (Samples.Host(1), Samples.Facts(1) with { HostName = "localhost" });
        var fixes =
            from check in new PreflightCheck[] { new DnsCheck(), new HostNameCheck() }
            select ($"preflight.{check.Key}", HostFixService.FixCommand(check, check.Fixes(first, facts).Single()).Script);
        return commands
            .Concat(fixes)
            .Append(("keep", Core.Hosts.ShellScript.Text("keep-function")))
            .Append(("worker.reset", Sandbox.Planned("clean-host", "h4", "reset")))
            .Append(("docker.reset", Sandbox.Planned("clean-host", "h1", "reset", Samples.DockerVersion)))
            .Concat(ShellTexts.All.Where(t => !t.Key.Contains('/', StringComparison.Ordinal)).Select(t => (t.Key, t.Value)))
            .Concat(Directory.GetFiles(Folder).Select(f => (Path.GetFileName(f), File.ReadAllText(f))))
            .DistinctBy(f => f.Item1);
    }

    [GeneratedRegex(@"^[A-Z]\w+(?=\(\))", RegexOptions.Multiline)]
    private static partial Regex CaseName();

    public sealed class Master() : PrivateMachine(Scripts());
}
