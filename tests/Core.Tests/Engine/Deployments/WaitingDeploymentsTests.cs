using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class WaitingDeploymentsTests
{
    private readonly SteppingTime _time = new();
    private readonly FakeDeploymentStore _store;
    private readonly WaitingDeployments _waiting;

    public WaitingDeploymentsTests()
    {
        _store = new FakeDeploymentStore(_time);
        _waiting = new WaitingDeployments(_store, _time);
    }

    private DeploymentStatus Status => _store.Deployments[Samples.DeploymentId].Status;

    [Fact]
    public async Task CheckAsync_WindowOpens_QueuesTheDeployment()
    {
        Add(new DeploymentStart(new MaintenanceWindow([DayOfWeek.Friday], new TimeOnly(4, 0), new TimeOnly(5, 0), "UTC"), false));

        await CheckAsync();
        Assert.Equal(DeploymentStatus.Waiting, Status);
        _time.Advance(TimeSpan.FromHours(1));
        await CheckAsync();

        Assert.Equal(DeploymentStatus.Queued, Status);
    }

    [Fact]
    public async Task CheckAsync_ApprovedByAUser_QueuesTheDeployment()
    {
        Add(new DeploymentStart(null, true));

        await CheckAsync();
        Assert.Equal(DeploymentStatus.Waiting, Status);
        _store.Ask(RequestKind.Approve);
        await CheckAsync();

        Assert.Equal(DeploymentStatus.Queued, Status);
    }

    [Fact]
    public async Task CheckAsync_ApprovedBeforeTheWindow_WaitsOnlyForTheWindow()
    {
        Add(new DeploymentStart(new MaintenanceWindow([DayOfWeek.Friday], new TimeOnly(4, 0), new TimeOnly(5, 0), "UTC"), true));

        await CheckAsync();
        var before = _store.Deployments[Samples.DeploymentId].Reason?.English;
        _store.Ask(RequestKind.Approve);
        await CheckAsync();

        Assert.StartsWith("Waits for the approval of another user", before, StringComparison.Ordinal);
        Assert.Equal("Waits for its maintenance window: Friday, 04:00 to 05:00 (UTC).", _store.Deployments[Samples.DeploymentId].Reason);
        Assert.Equal(DeploymentStatus.Waiting, Status);
    }

    [Fact]
    public async Task CheckAsync_StoppedByAUser_NeverStarts()
    {
        Add(new DeploymentStart(null, true));
        _store.Ask(RequestKind.Approve);
        _store.Ask(RequestKind.Cancel);

        await CheckAsync();

        Assert.Equal(DeploymentStatus.Canceled, Status);
        Assert.Equal("Stopped by olga. Use Resume to continue.", _store.Deployments[Samples.DeploymentId].Reason);
    }

    [Fact]
    public async Task CheckAsync_PlanOfAnotherVersion_IsLeftToTheRunner()
    {
        Add(null);
        _store.Plans.Clear();

        await CheckAsync();

        Assert.Equal(DeploymentStatus.Queued, Status);
    }

    private Task CheckAsync() => _waiting.CheckAsync(TestContext.Current.CancellationToken);

    private void Add(DeploymentStart? start) =>
        _store.Add(
            new Deployment
            {
                Id = Samples.DeploymentId,
                ClusterId = Samples.ClusterId,
                ClusterName = "blue",
                Kind = DeploymentKind.MaintainNodes,
                CreatedBy = "peter",
                Status = DeploymentStatus.Waiting,
            },
            new Plan("Test", [], Samples.Spec()) { Start = start }
        );
}
