using System.Runtime.CompilerServices;
using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Engine;

namespace ClusterPanel.Core.Tests.Compatibility;

public sealed class EarlierPlansTests
{
    // If this fails, a step has got a command that stored plans lack. Raise Plan.CurrentFormat, and add a placeholder to EarlierCommands.
    [Fact]
    public void Runnable_StagesOf4534669_HaveEveryCommandOfTheirSteps() => Assert.All(Stored(), plan =>
        {
            var stage = EarlierPlans.Catalog.Runnable(plan).Stages[0];
            var input = Samples.Input(plan.Spec.Version.ToString());

            var needed = Commands(stage, new PlanInput(input.ClusterId, plan.Spec, input.Package));

            Assert.Empty(Names(needed).Except(Names(stage.Hosts[0].Commands)));
        });

    [Fact]
    public void Runnable_StagesOf4534669_GetOnlyPlaceholders() => Assert.All(Stored(), plan =>
        {
            var commands = EarlierPlans.Catalog.Runnable(plan).Stages[0].Hosts[0].Commands;

            Assert.Equal(plan.Stages[0].Hosts[0].Commands, commands.Where(c => !Placeholder.Is(c)));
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

    private static IEnumerable<(string, CommandKind)> Names(IEnumerable<PlannedCommand> commands) => commands.Select(c => (c.Key, c.Kind));

    // What the step would plan today, with the stage's arguments.
    private static IReadOnlyList<PlannedCommand> Commands(Stage stage, PlanInput input)
    {
        var (step, host) = (EarlierPlans.Catalog.Find(stage.Step), stage.Hosts[0].Member);
        if (step.GetType().GetInterface(typeof(IStep<>).Name) is not { } typed)
        {
            return step.Commands(input, host);
        }

        if (step is SendPackage)
        {
            // Earlier plans send the whole package, and have a download only if it has a URL.
            return [.. WholePackage.Commands(input, host, "https://files.example", withPrograms: true).Where(c => c.Key != "fetch")];
        }

        var arguments = stage.Arguments?.Deserialize(typed.GenericTypeArguments[0], JsonSerializerOptions.Web);
        Assert.NotNull(arguments);
        return (IReadOnlyList<PlannedCommand>)typed.GetMethod(nameof(IStep.Commands))!.Invoke(step, [input, host, arguments])!;
    }

    // A plan for each line.
    private static IEnumerable<Plan> Stored([CallerFilePath] string file = "")
    {
        foreach (var line in File.ReadLines(Path.Combine(Path.GetDirectoryName(file)!, "4534669.stages.txt")).Where(l => l[0] != '#'))
        {
            var columns = line.Split('|', StringSplitOptions.TrimEntries);
            var spec = Samples.Spec(columns[1]) with { EtcdQuotaGiB = columns[0].Contains("quota", StringComparison.Ordinal) ? 4 : null };
            var commands = Enum.GetValues<CommandKind>()
                .SelectMany(
                    kind => columns[3 + (int)kind].Split(' ', StringSplitOptions.RemoveEmptyEntries),
                    (kind, key) => new PlannedCommand(key, kind, key, "")
                );
            var stage = new Stage("stage", columns[0], "", 1, [new(spec.Members.Single(m => m.HostName == columns[2]), [.. commands])])
            {
                Arguments = JsonSerializer.Deserialize<JsonElement?>(columns[7]),
            };
            yield return new Plan(line, [stage], spec) { Format = 0 };
        }
    }
}
