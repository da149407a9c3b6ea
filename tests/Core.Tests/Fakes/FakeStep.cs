using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Fakes;

/// <summary>A step that runs code of the test.</summary>
internal sealed class FakeStep(string key, Func<StepContext, CancellationToken, Task> work) : IStep
{
    public static readonly ReadCommand Look = new("look");
    public static readonly ChangeCommand Change = new("change");
    public static readonly BackgroundCommand LongChange = new("long");
    public static readonly BackgroundCommand Undo = new("undo");

    public string Key => key;

    public Message Title => $"Title of {key}";

    public StepImpact Impact { get; init; }

    public string? ReliesOn => key == "overwrite" ? "check" : null;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Look.Plan($"Look for {key}", $"echo look {key}"),
            Change.Plan($"Change for {key}", $"echo change {key}"),
            .. key == "undoes" ? new[] { Undo.Plan("Undo", "echo undo", 30) } : [],
            LongChange.Plan($"Long change for {key}", $"echo long {key}", 30),
            .. key == "sends" ? new[] { new PlannedCommand("send", CommandKind.Upload, "Send the package", "") } : [],
        ];

    public Task RunAsync(StepContext context) => work(context, context.Stopped);

    public Task AfterStopAsync(StepContext context) => key == "undoes" ? context.ChangeAsync(Change) : Task.CompletedTask;
}
