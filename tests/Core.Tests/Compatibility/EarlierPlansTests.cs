using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Engine;

namespace ClusterPanel.Core.Tests.Compatibility;

public sealed class EarlierPlansTests
{
    private const string FormatLine = "# format ";

    private static readonly Frozen Stages = new("Core.Tests/Compatibility", "stages.txt");

    public static TheoryData<string> Releases => [.. Stages.Releases];

    private static IEnumerable<string> PartTestKeys => AllParts.InOrder.Select(part => $"test-{part.Key}");

    // If this fails, a step has got a command that stored plans lack. Raise Plan.CurrentFormat, and add a placeholder to EarlierCommands.
    [Theory]
    [MemberData(nameof(Releases))]
    public void Runnable_StagesOfARelease_HaveEveryCommandOfTheirSteps(string release) => Assert.All(Stored(release), plan =>
        {
            var stage = EarlierPlans.Catalog.Runnable(plan).Stages[0];
            var package = stage.Step == "update-etcd" ? Samples.PackageWithEtcdUpdate() : Samples.Package(plan.Spec.Version.ToString());

            var needed = Commands(stage, new PlanInput(Samples.ClusterId, plan.Spec, package));

            // Their steps run these commands only if the plan has them, or if a test that came with them fails.
            var required = needed
                .Where(c => (stage.Step, c.Key) is not (("save-backup", "joined") or ("verify-node", "trial-pod" or "policy")))
                .Where(c => (stage.Step, c.Key) is not ("repair-part-pod-network", "attach"))
                .Where(c => stage.Step is not ("test-parts" or "test-repaired-parts") || !PartTestKeys.Contains(c.Key));
            Assert.Empty(Names(required).Except(Names(stage.Hosts[0].Commands)));
        });

    [Theory]
    [MemberData(nameof(Releases))]
    public void Runnable_StagesOfARelease_GetOnlyPlaceholders(string release) => Assert.All(Stored(release), plan =>
        {
            var commands = EarlierPlans.Catalog.Runnable(plan).Stages[0].Hosts[0].Commands;

            Assert.Equal(plan.Stages[0].Hosts[0].Commands, commands.Where(c => !Placeholder.Is(c) && c != GuardedCleanHost.Check));
        });

    [Fact]
    public void RunAsync_PlanOfALaterFormat_IsRefusedBeforeAnyStep()
    {
        var bench = new RunnerBench { Format = Plan.CurrentFormat + 1 };

        bench.Stage("first", 1, 1, RunnerBench.Pause).Run();

        Assert.Empty(bench.Events);
        Assert.Equal(DeploymentStatus.Interrupted, bench.Store.Outcome);
        Assert.EndsWith(EngineMessages.PlanTooNew(bench.Store.Plans[Samples.DeploymentId]).English, bench.Store.Reason);
    }

    [Fact]
    public void Stages_OfARelease_AreFrozen()
    {
        var stages =
            from version in (string[])[Samples.OldVersion, Samples.NewVersion, Samples.DockerVersion]
            from stage in Samples.Stages(version)
            from host in stage.Hosts
            let keys = Enum.GetValues<CommandKind>().Select(k => string.Join(' ', host.Commands.Where(c => c.Kind == k).Select(c => c.Key)))
            let content = $"{string.Join(" | ", keys)} | {Arguments(stage, version)}"
            group $"{stage.Step} | {version} | {host.Member.HostName} | {content}" by (stage.Step, host.Member.Role, content) into same
            select same.First();
        string[] lines =
        [
            $"{FormatLine}{Plan.CurrentFormat}",
            "# step | version | host | reads | changes | background commands | uploads | arguments",
            .. stages,
        ];

        Stages.Require(string.Join('\n', lines) + "\n", Lines);
    }

    // Unlike in real plans, some sample stages lack their arguments.
    private static string Arguments(Stage stage, string version)
    {
        var step = AllSteps.Catalog.Find(stage.Step);
        var defaults = step.GetType().GetInterface(typeof(IStep<>).Name)?.GetMethod(nameof(IStep<>.DefaultArguments));
        return JsonSerializer.Serialize(stage.Arguments ?? defaults?.Invoke(step, [Samples.Input(version)]), JsonSerializerOptions.Web);
    }

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<(string, CommandKind)> Names(IEnumerable<PlannedCommand> commands) => commands.Select(c => (c.Key, c.Kind));

    // What the step would plan today, with the stage's arguments.
    private static IReadOnlyList<PlannedCommand> Commands(Stage stage, PlanInput input)
    {
        var (step, host) = (EarlierPlans.Catalog.Find(stage.Step), stage.Hosts[0].Member);
        if (step.GetType().GetInterface(typeof(IStep<>).Name) is not { } typed)
        {
            return step.Commands(input, host);
        }

        if (step is SendPackage && stage.Hosts[0].Commands.Any(c => c.Key == "unpacked"))
        {
            // Earlier plans send the whole package, and have a download only if it has a URL.
            return [.. WholePackage.Commands(input, host, "https://files.example", withPrograms: true).Where(c => c.Key != "fetch")];
        }

        var arguments = stage.Arguments?.Deserialize(typed.GenericTypeArguments[0], JsonSerializerOptions.Web);
        Assert.NotNull(arguments);
        return (IReadOnlyList<PlannedCommand>)typed.GetMethod(nameof(IStep.Commands))!.Invoke(step, [input, host, arguments])!;
    }

    // A plan for each line.
    private static IEnumerable<Plan> Stored(string release)
    {
        var lines = Lines(Stages.Read(release));
        var format = int.Parse(lines[0][FormatLine.Length..], CultureInfo.InvariantCulture);
        foreach (var line in lines.Where(l => l[0] != '#'))
        {
            var columns = line.Split('|', StringSplitOptions.TrimEntries);
            var spec = Samples.Spec(columns[1]) with
            {
                EtcdQuotaGiB = columns[0].Contains("quota", StringComparison.Ordinal) ? 4 : null,
                DataDirectory = columns[0] == "data-directory" ? "/data" : null,
                FloatingIp = columns[0].Contains("floating-ip", StringComparison.Ordinal) ? Samples.FloatingIp : null,
                GatewayIp = columns[0].Contains("gateway-ip", StringComparison.Ordinal) ? Samples.GatewayIp : null,
                ImageProxy = columns[0] == "image-proxy" ? new("http://proxy.example:3128") : null,
            };
            var commands = Enum.GetValues<CommandKind>()
                .SelectMany(
                    kind => columns[3 + (int)kind].Split(' ', StringSplitOptions.RemoveEmptyEntries),
                    (kind, key) => new PlannedCommand(key, kind, key, "")
                );
            var stage = new Stage("stage", columns[0], "", 1, [new(spec.Members.Single(m => m.HostName == columns[2]), [.. commands])])
            {
                Arguments = JsonSerializer.Deserialize<JsonElement?>(columns[7]),
            };
            yield return new Plan(line, [stage], spec) { Format = format };
        }
    }
}
